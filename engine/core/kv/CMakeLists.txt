raftarium_module(
  NAME kv
  SOURCES command.cpp history.cpp sessions.cpp store.cpp types.cpp
  SELDOM snapshot.cpp
  HEADERS command.h history.h sessions.h store.h types.h
  DEPENDS base)
target_compile_options(raftarium_kv PRIVATE ${RAFTARIUM_STEP_FLAGS})
