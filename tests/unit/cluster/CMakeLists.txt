if(TARGET raftarium_cluster)
  raftarium_test(
    NAME cluster
    SOURCES client_test.cpp plan_test.cpp
    DEPENDS cluster)
endif()
