# `raftarium cluster`, which is also the library's example: it uses only public headers, and Asio for networking.
if(NOT RAFTARIUM_HAS_PROCESSES)
  return()
endif()
# For tests, and for other programs that watch a cluster: its plan, its connections, and a client for its members.
raftarium_module(
  NAME cluster
  SOURCES addresses.cpp client.cpp connections.cpp http_request.cpp http_text.cpp limits.cpp plan.cpp plan_text.cpp
          removals.cpp snapshot_transfers.cpp sockets.cpp
  HEADERS addresses.h client.h connections.h frames.h http_request.h http_text.h limits.h plan.h plan_text.h
          removals.h snapshot_transfers.h sockets.h
  DEPENDS storage raft base
  EXCEPTIONS)
target_compile_definitions(raftarium_cluster PUBLIC ASIO_STANDALONE ASIO_HAS_CO_AWAIT ASIO_HAS_STD_COROUTINE)

raftarium_executable(
  NAME raftarium-cluster
  SOURCES admission.cpp api.cpp backup.cpp event_log.cpp http.cpp http_receiver.cpp http_response.cpp introductions.cpp
          links.cpp main.cpp node.cpp roster.cpp server.cpp supervisor.cpp
  DEPENDS cluster member storage raft kv base
  EXCEPTIONS)
# g++ inlines only the operator delete of Asio's coroutines, and then takes its free() for a mismatch.
target_compile_options(raftarium-cluster PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-mismatched-new-delete>)
find_package(Threads REQUIRED)
target_link_libraries(raftarium_cluster PUBLIC Threads::Threads)
