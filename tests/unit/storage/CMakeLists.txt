# The real disk is native only.
set(posix)
if(NOT EMSCRIPTEN)
  set(posix posix_disk_test.cpp)
endif()
raftarium_test(
  NAME storage
  SOURCES
    bit_rot_test.cpp
    crash_test.cpp
    durable_storage_test.cpp
    field_bugs_test.cpp
    history.cpp
    io_failure_test.cpp
    memory_disk_test.cpp
    recovery_test.cpp
    segment_reader_test.cpp
    snapshot_file_test.cpp
    torn_write_test.cpp
    vote_file_test.cpp
    wal_format_test.cpp
    wal_repair_test.cpp
    ${posix}
  DEPENDS storage raft base
  SWEEPS)
target_compile_definitions(raftarium-test-storage PRIVATE
  RAFTARIUM_FORMAT_FILE="${PROJECT_SOURCE_DIR}/engine/core/storage/FORMAT.md")
