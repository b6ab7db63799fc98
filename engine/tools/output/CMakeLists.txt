raftarium_module(
  NAME output
  SOURCES backups.cpp extensions.cpp files.cpp temporary.cpp
  HEADERS backups.h extensions.h files.h temporary.h
  DEPENDS platform base)
target_compile_options(raftarium_output PRIVATE ${RAFTARIUM_SMALL_FLAGS})
