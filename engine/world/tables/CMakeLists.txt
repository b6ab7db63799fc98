raftarium_module(
  NAME tables
  SOURCES
    commits.cpp
    contradictions.cpp
    contradictions_votes.cpp
    elections.cpp
    history.cpp
    history_plan.cpp
    history_scenario.cpp
    log_tree.cpp
    loss.cpp
    reader/caveats.cpp
    reader/cells.cpp
    reader/discards.cpp
    reader/entries.cpp
    reader/groups.cpp
    reader/header.cpp
    reader/label.cpp
    reader/layout.cpp
    reader/lines.cpp
    reader/markup.cpp
    reader/servers.cpp
    reader/signs.cpp
    reader/state_columns.cpp
    reader/words.cpp
    reading.cpp
    repair.cpp
    run_script.cpp
    safety.cpp
    table.cpp
    table_link.cpp
    table_scenario.cpp
  HEADERS commits.h contradictions.h elections.h history.h loss.h reading.h repair.h safety.h table.h table_link.h
  DEPENDS lab json sim member raft base
  PRECOMPILE <nlohmann/json.hpp> [["sim/world.h"]])
if(EMSCRIPTEN)
  target_compile_options(raftarium_tables PRIVATE ${RAFTARIUM_SMALL_FLAGS})
endif()
