# Recordings can be read everywhere. Only Linux can run the programs.
set(native)
set(native_headers)
set(native_modules)
if(RAFTARIUM_HAS_PROCESSES)
  file(GLOB stage_scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/kit/stages/*.json)
  raftarium_embed(NAME stage_scenarios FILES ${stage_scenarios})
  file(GLOB_RECURSE lab_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/kit/6.5840/*.go)
  raftarium_embed(NAME lab_sources FILES ${lab_sources})
  set(native
    judge/event_audit.cpp judge/event_judge.cpp judge/log_judge.cpp
    course/go_source.cpp course/go_toolchain.cpp course/lab_module.cpp course/lab_solution.cpp run/command.cpp
    run/fit.cpp run/process.cpp run/recording_file.cpp run/run.cpp run/run_acts.cpp run/run_clients.cpp
    run/run_ending.cpp run/run_servers.cpp run/run_traffic.cpp run/services.cpp
    course/lab_persister.cpp run/confinement.cpp run/private_root.cpp run/time_limit.cpp run/usage.cpp
    search/search.cpp search/stages.cpp search/random_run.cpp)
  set(native_headers
    run/private_root.h run/time_limit.h
    course/lab_solution.h run/command.h
    run/fit.h run/process.h run/recording_file.h run/run.h search/search.h search/stages.h search/random_run.h)
  set(native_modules hunt logs output lab_sources stage_scenarios)
elseif(NOT EMSCRIPTEN)
  set(native run/recording_file.cpp)
  set(native_headers run/recording_file.h)
endif()

raftarium_module(
  NAME check
  SOURCES
    record/clues.cpp record/evidence.cpp record/faults.cpp record/hidden_logs.cpp record/last_words.cpp
    record/steps.cpp
    record/outcome.cpp record/exports.cpp record/recording.cpp record/rules.cpp record/reported_event.cpp
    record/saved_objects.cpp record/verdict.cpp record/words.cpp judge/history.cpp ${native}
  HEADERS
    record/evidence.h record/exports.h record/recording.h record/rules.h record/reported_event.h record/verdict.h
    record/outcome.h record/words.h judge/history.h ${native_headers}
  DEPENDS lab json sim raft base ${native_modules}
  PRECOMPILE [["lab/scenario/scenario.h"]])
target_compile_options(raftarium_check PRIVATE ${RAFTARIUM_SMALL_FLAGS})
