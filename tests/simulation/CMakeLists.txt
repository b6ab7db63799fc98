# The library once more, with small size limits (base/limit.h). These objects take the place of the ordinary ones, also
# for the simulator's checks.
set(sources)
foreach(module raft storage kv member)
  get_target_property(names raftarium_${module} SOURCES)
  list(FILTER names INCLUDE REGEX "\\.cpp$")
  list(TRANSFORM names PREPEND ${PROJECT_SOURCE_DIR}/engine/core/${module}/)
  set_source_files_properties(${names} PROPERTIES UNITY_GROUP ${module})
  list(APPEND sources ${names})
endforeach()
add_library(raftarium_small_library OBJECT ${sources})
add_library(raftarium::small_library ALIAS raftarium_small_library)
set_target_properties(raftarium_small_library PROPERTIES UNITY_BUILD ${RAFTARIUM_UNITY} UNITY_BUILD_MODE GROUP)
target_compile_definitions(raftarium_small_library PUBLIC RAFTARIUM_SMALL_LIMITS)
target_compile_options(raftarium_small_library PRIVATE -O1 -fno-exceptions)
target_link_libraries(raftarium_small_library PRIVATE raftarium_options raftarium::base)

raftarium_test(
  NAME simulation SWEEPS GROUP tools
  SOURCES
    careless_run.cpp careless_test.cpp clients.cpp faults.cpp library_run.cpp library_test.cpp
    node_process.cpp operator_run.cpp operator_test.cpp options.cpp process.cpp process_disk.cpp referee.cpp run.cpp
  DEPENDS sim bench_heap)
target_link_libraries(raftarium-test-simulation PRIVATE raftarium_small_library)

# The real cluster's decisions, once more with those limits.
if(TARGET raftarium_cluster)
  set(cluster ${PROJECT_SOURCE_DIR}/engine/tools/cluster)
  target_sources(raftarium-test-simulation PRIVATE
    admission_test.cpp cluster_process.cpp cluster_run.cpp cluster_test.cpp ${cluster}/admission.cpp
    ${cluster}/node.cpp ${cluster}/roster.cpp)
  target_include_directories(raftarium-test-simulation PRIVATE ${PROJECT_SOURCE_DIR}/engine/tools)
endif()
