# The page and Windows have no PosixDisk, so their members use a MemoryDisk.
set(posix)
set(posix_header)
if(RAFTARIUM_HAS_REAL_DISK)
  set(posix posix_disk.cpp file_system_${RAFTARIUM_PLATFORM}.cpp)
  set(posix_header posix_disk.h)
endif()
raftarium_module(
  NAME storage
  SOURCES
    disk.cpp
    memory_disk.cpp
    memory_file.cpp
    wal.cpp
    ${posix}
  SELDOM
    durable_storage.cpp
    recovery.cpp
    segment_reader.cpp
    snapshot_file.cpp
    snapshot_head.cpp
    snapshot_store.cpp
    vote_file.cpp
    wal_format.cpp
    wal_reader.cpp
    wal_repair.cpp
    wal_replay.cpp
  HEADERS
    disk.h durable_storage.h memory_disk.h memory_file.h snapshot_file.h vote_file.h wal.h wal_format.h
    wal_reader.h wal_replay.h
    ${posix_header}
  INNER_HEADERS recovery.h snapshot_store.h wal_repair.h
  DEPENDS raft base)
