raftarium_module(
  NAME output
  SOURCES files.cpp temporary.cpp
  HEADERS files.h temporary.h
  DEPENDS base)
target_compile_options(raftarium_output PRIVATE ${RAFTARIUM_SMALL_FLAGS})
if(NOT EMSCRIPTEN)
  find_package(Threads REQUIRED)
  target_link_libraries(raftarium_output PRIVATE Threads::Threads)
endif()
