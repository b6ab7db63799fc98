raftarium_module(
  NAME tables
  SOURCES
    contradictions.cpp
    contradictions_votes.cpp
    elections.cpp
    history.cpp
    history_plan.cpp
    history_scenario.cpp
    log_tree.cpp
    loss.cpp
    repair.cpp
    run_script.cpp
    safety.cpp
    table.cpp
    table_link.cpp
    table_parser.cpp
    table_scenario.cpp
    table_text.cpp
  HEADERS contradictions.h elections.h history.h loss.h repair.h safety.h table.h table_link.h
  DEPENDS lab json sim member raft base
  PRECOMPILE <nlohmann/json.hpp> [["sim/world.h"]])
if(EMSCRIPTEN)
  target_compile_options(raftarium_tables PRIVATE ${RAFTARIUM_SMALL_FLAGS})
endif()
