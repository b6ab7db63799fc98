raftarium_executable(NAME raftarium-engine-node SOURCES engine_node.cpp DEPENDS check raft)
