raftarium_test(
  NAME member
  SOURCES
    admission_test.cpp beside_test.cpp disk_guards_test.cpp guards_test.cpp joiner_snapshot_test.cpp
    large_state_test.cpp member_test.cpp overlapping_work_test.cpp own_machine_test.cpp requests_test.cpp
    safety_test.cpp snapshot_policy_test.cpp strangers_test.cpp upgrade_test.cpp
  DEPENDS member raft kv base)
