raftarium_test(
  NAME member
  SOURCES
    admission_test.cpp beside_test.cpp disk_guards_test.cpp guards_test.cpp joiner_snapshot_test.cpp
    large_state_test.cpp lost_log_test.cpp member_test.cpp membership_guard_test.cpp overlapping_work_test.cpp
    own_machine_test.cpp released_test.cpp requests_test.cpp safety_test.cpp snapshot_policy_test.cpp
    strangers_test.cpp upgrade_test.cpp
  DEPENDS member raft kv base)
target_compile_definitions(raftarium-test-member PRIVATE RAFTARIUM_RELEASED="${PROJECT_SOURCE_DIR}/tests/released")
