raftarium_module(
  NAME kv
  SOURCES history.cpp sessions.cpp store.cpp
  SELDOM command.cpp snapshot.cpp types.cpp
  HEADERS command.h history.h sessions.h store.h types.h
  DEPENDS base)
