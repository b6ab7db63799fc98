file(GLOB bug_scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/bugs/*.json)
raftarium_embed(NAME bug_scenarios FILES ${bug_scenarios})

raftarium_module(
  NAME hunt
  SOURCES
    common/failure.cpp common/shards.cpp common/workers.cpp
    storms/coverage.cpp storms/fault_loop.cpp storms/fuzz.cpp storms/generators.cpp storms/health.cpp
    storms/injector.cpp storms/profile.cpp storms/sequences.cpp storms/shorten.cpp storms/simpler.cpp storms/storm.cpp
    storms/swarm.cpp storms/tally.cpp storms/trial.cpp
    explore/cluster_space.cpp explore/explore.cpp explore/members.cpp explore/replay.cpp explore/rules.cpp
    explore/counterexample.cpp explore/search.cpp
    bugs/bug_hunt.cpp bugs/bug_searches.cpp
    goals/goals.cpp goals/goal_search.cpp
  HEADERS
    common/failure.h common/shard_fields.h common/shards.h common/workers.h
    storms/coverage.h storms/fault_loop.h storms/fault_target.h storms/fuzz.h storms/injector.h storms/profile.h
    storms/shorten.h storms/storm.h storms/tally.h
    explore/counterexample.h explore/explore.h explore/search.h
    bugs/bug_hunt.h
    goals/goal_search.h
  DEPENDS lab json sim member storage raft kv base bug_scenarios)
set_target_properties(raftarium_hunt PROPERTIES UNITY_BUILD_BATCH_SIZE 12)
if(NOT EMSCRIPTEN)
  find_package(Threads REQUIRED)
  target_link_libraries(raftarium_hunt PUBLIC Threads::Threads)
endif()
