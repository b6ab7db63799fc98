raftarium_module(
  NAME output
  SOURCES files.cpp temporary.cpp
  HEADERS files.h temporary.h
  DEPENDS platform base)
target_compile_options(raftarium_output PRIVATE ${RAFTARIUM_SMALL_FLAGS})
