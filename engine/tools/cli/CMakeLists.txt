# left_out.cpp names the commands and options that a system lacks.
set(native)
if(NOT EMSCRIPTEN)
  set(native export_recording.cpp grade.cpp grade_options.cpp grade_output.cpp submission_files.cpp logs.cpp)
endif()
if(RAFTARIUM_HAS_REAL_DISK)
  list(APPEND native data_directory.cpp wal.cpp)
endif()
if(RAFTARIUM_HAS_PROCESSES)
  list(APPEND native check.cpp check_scope.cpp grade_programs.cpp program_access.cpp program_archives.cpp
    program_files.cpp)
endif()
if(WIN32)
  list(APPEND native launcher_windows.cpp)
else()
  list(APPEND native launcher_script.cpp)
endif()
raftarium_module(
  NAME cli
  SOURCES
    bugs.cpp compare.cpp exercise.cpp explore.cpp export.cpp fuzz.cpp hunting.cpp measure.cpp
    measure_plan.cpp measure_runs.cpp measure_text.cpp option_rules.cpp printable_stream.cpp run.cpp shards.cpp
    share.cpp stopwatch.cpp usage.cpp ask.cpp available_cores.cpp left_out.cpp whatif.cpp search.cpp ${native}
  HEADERS ask.h commands.h hunts.h measure.h measure_runs.h option_rules.h printable_stream.h programs.h usage.h
    available_cores.h launcher.h left_out.h whatif.h search.h grade_options.h
  DEPENDS archive check classroom gradebook hunt logs lab measure output platform search sim storage tables
  EXCEPTIONS)
target_compile_definitions(raftarium_cli PUBLIC
  RAFTARIUM_HAS_PROCESSES=$<BOOL:${RAFTARIUM_HAS_PROCESSES}> RAFTARIUM_HAS_REAL_DISK=$<BOOL:${RAFTARIUM_HAS_REAL_DISK}>)

raftarium_executable(NAME raftarium-cli SOURCES main.cpp DEPENDS cli EXCEPTIONS)
target_compile_definitions(raftarium-cli PRIVATE RAFTARIUM_VERSION="${PROJECT_VERSION}")
raftarium_windows_program(raftarium-cli NAME raftarium DESCRIPTION "Raftarium on the command line")

target_compile_options(raftarium_cli PRIVATE ${RAFTARIUM_ONCE_FLAGS})
target_compile_options(raftarium-cli PRIVATE ${RAFTARIUM_ONCE_FLAGS})

# The autograder for Gradescope: the same program, linked statically to run on any Linux, and two scripts.
if(RAFTARIUM_HAS_PROCESSES AND NOT RAFTARIUM_SANITIZE)
  raftarium_executable(
    NAME raftarium-autograder SOURCES main.cpp autograder/no_markdown.cpp DEPENDS cli EXCEPTIONS)
  target_compile_definitions(raftarium-autograder PRIVATE RAFTARIUM_VERSION="${PROJECT_VERSION}")
  target_compile_options(raftarium-autograder PRIVATE ${RAFTARIUM_ONCE_FLAGS})
  target_link_options(raftarium-autograder PRIVATE -static -s)
  set(folder ${CMAKE_CURRENT_BINARY_DIR}/autograder)
  raftarium_write_licences(autograder ${folder}/licences.txt)
  set_target_properties(raftarium-autograder PROPERTIES
    RAFTARIUM_STATIC ON EXCLUDE_FROM_ALL ON OUTPUT_NAME raftarium RUNTIME_OUTPUT_DIRECTORY ${folder})
  add_custom_command(TARGET raftarium-autograder POST_BUILD
    COMMAND ${CMAKE_COMMAND} -E copy ${CMAKE_CURRENT_SOURCE_DIR}/autograder/setup.sh
            ${CMAKE_CURRENT_SOURCE_DIR}/autograder/run_autograder ${folder}
    COMMAND ${CMAKE_COMMAND} -E tar cf ${CMAKE_BINARY_DIR}/bin/autograder.zip --format=zip
            setup.sh run_autograder raftarium licences.txt
    WORKING_DIRECTORY ${folder} VERBATIM)
  # The same program with the scripts for `grade --programs`.
  add_custom_command(TARGET raftarium-autograder POST_BUILD
    COMMAND ${CMAKE_COMMAND} -E copy ${CMAKE_CURRENT_SOURCE_DIR}/autograder/programs/setup.sh
            ${CMAKE_CURRENT_SOURCE_DIR}/autograder/programs/run_autograder ${folder}
    COMMAND ${CMAKE_COMMAND} -E tar cf ${CMAKE_BINARY_DIR}/bin/autograder_programs.zip --format=zip
            setup.sh run_autograder raftarium licences.txt
    WORKING_DIRECTORY ${folder} VERBATIM)
endif()
