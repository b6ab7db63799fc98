raftarium_module(
  NAME raft
  SOURCES
    core.cpp election.cpp timers.cpp proposals.cpp replication.cpp heartbeats.cpp commit.cpp snapshots.cpp reads.cpp
    leadership.cpp membership.cpp
    log.cpp memory_storage.cpp message.cpp packed_entries.cpp progress.cpp quorum.cpp raw_node.cpp tail.cpp types.cpp
  SELDOM
    bugs.cpp changed_rules.cpp confchange.cpp config.cpp encoding.cpp fingerprint.cpp inspection.cpp reporter.cpp
    startup.cpp
  HEADERS
    bugs.h decision.h dialect.h fixes.h inspection.h message.h packed_entries.h raft.h raw_node.h rule_hook.h
    storage.h types.h
  INNER_HEADERS core.h rules.h
  DEPENDS base)
# Built as one translation unit with high optimisation, because each step calls many small functions of the core.
# -mtune does not change the instruction set. g++'s default clears a message with `rep stos`, which is slow. Two
# adjacent pointers are not moved as one vector, because the processor stalls if one of them was written just before.
# Without inline-unit-growth, g++ stops inlining once the unit has grown by 40 %. Without aligned functions, any
# change elsewhere can move them and cost up to a fifth of their speed.
set_target_properties(raftarium_raft PROPERTIES
  UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0 DISABLE_PRECOMPILE_HEADERS ON)
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  target_compile_options(raftarium_raft PRIVATE -O3)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
    target_compile_options(raftarium_raft PRIVATE -mtune=skylake -fno-tree-slp-vectorize -falign-functions=64
      --param=inline-unit-growth=300)
  endif()
endif()
