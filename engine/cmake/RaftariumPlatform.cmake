# The abilities of the target system. Modules choose their source files by these variables, instead of using #if.
#
#   RAFTARIUM_PLATFORM        linux, macos, windows, wasm, or unix for any other system
#   RAFTARIUM_HAS_PROCESSES   supervised child processes, sockets and signals: `check`, `cluster`, `grade --programs`
#   RAFTARIUM_HAS_REAL_DISK   storage::PosixDisk: `run --data`, `wal`
#   RAFTARIUM_FROM_SOURCES    the host's libraries do not fit the target, so they are compiled from their sources

include_guard(GLOBAL)

set(RAFTARIUM_HAS_PROCESSES OFF)
set(RAFTARIUM_HAS_REAL_DISK OFF)
set(RAFTARIUM_FROM_SOURCES ${CMAKE_CROSSCOMPILING})
if(EMSCRIPTEN)
  set(RAFTARIUM_PLATFORM wasm)
elseif(WIN32)
  set(RAFTARIUM_PLATFORM windows)
  set(RAFTARIUM_FROM_SOURCES ON)
elseif(APPLE)
  set(RAFTARIUM_PLATFORM macos)
  set(RAFTARIUM_HAS_REAL_DISK ON)
elseif(CMAKE_SYSTEM_NAME STREQUAL "Linux")
  set(RAFTARIUM_PLATFORM linux)
  set(RAFTARIUM_FROM_SOURCES OFF)  # a cross build for Linux has a sysroot with the libraries
  set(RAFTARIUM_HAS_PROCESSES ON)
  set(RAFTARIUM_HAS_REAL_DISK ON)
else()
  set(RAFTARIUM_PLATFORM unix)
endif()
