raftarium_module(
  NAME hunt
  SOURCES
    whatif/verdicts.cpp whatif/summary.cpp
    common/failure.cpp common/shards.cpp common/workers.cpp random_runs/coverage.cpp random_runs/fault_loop.cpp
    random_runs/fuzz.cpp random_runs/generators.cpp random_runs/health.cpp random_runs/injector.cpp
    random_runs/profile.cpp random_runs/sequences.cpp random_runs/shorten.cpp random_runs/simpler.cpp
    random_runs/random_run.cpp random_runs/swarm.cpp random_runs/tally.cpp random_runs/trial.cpp
    explore/cluster_space.cpp explore/explore.cpp explore/members.cpp explore/replay.cpp explore/rules.cpp
    explore/counterexample.cpp explore/search.cpp bugs/bug_hunt.cpp bugs/bug_searches.cpp
    goals/goal_search.cpp whatif/harm.cpp whatif/script.cpp whatif/standstill.cpp whatif/whatif.cpp
    whatif/hazards.cpp whatif/moves.cpp whatif/parts.cpp
    whatif/aftermath.cpp
  HEADERS
    common/failure.h common/shard_fields.h common/shards.h common/workers.h random_runs/coverage.h
    random_runs/fault_loop.h random_runs/fault_target.h random_runs/fuzz.h random_runs/injector.h random_runs/profile.h
    random_runs/shorten.h random_runs/random_run.h random_runs/tally.h explore/counterexample.h explore/explore.h
    explore/search.h bugs/bug_hunt.h goals/goal_search.h whatif/whatif.h
  DEPENDS lab json sim member storage raft kv base)
if(EMSCRIPTEN)
  target_compile_options(raftarium_hunt PRIVATE ${RAFTARIUM_SMALL_FLAGS})  # the worlds take the time
else()
  find_package(Threads REQUIRED)
  target_link_libraries(raftarium_hunt PUBLIC Threads::Threads)
endif()
