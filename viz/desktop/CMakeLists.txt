if(NOT TARGET raftarium_viz)
  return()
endif()

raftarium_executable(
  NAME raftarium-desktop
  SOURCES follower.cpp live_program.cpp local_cluster.cpp main.cpp searcher.cpp servers.cpp
  DEPENDS cluster hunt incident watch viz check logs imgui_glfw
  EXCEPTIONS)
find_package(Threads REQUIRED)
target_link_libraries(raftarium-desktop PRIVATE Threads::Threads)
target_compile_definitions(raftarium-desktop PRIVATE RAFTARIUM_VERSION="${PROJECT_VERSION}")
target_compile_options(raftarium-desktop PRIVATE ${RAFTARIUM_ONCE_FLAGS})
