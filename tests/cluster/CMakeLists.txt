if(TARGET raftarium-cluster)
  raftarium_executable(NAME raftarium-history SOURCES history.cpp DEPENDS sim EXCEPTIONS)
  add_library(raftarium-slow-syncs MODULE slow_syncs.cpp)
  target_link_libraries(raftarium-slow-syncs PRIVATE ${CMAKE_DL_LIBS})
  set_target_properties(raftarium-slow-syncs PROPERTIES PREFIX "" LIBRARY_OUTPUT_DIRECTORY
                                                                  ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  # The library's example, which tests/consumer/bank_test.py runs.
  raftarium_executable(NAME raftarium-example-bank SOURCES ../consumer/bank.cpp DEPENDS member EXCEPTIONS)
  find_package(Threads REQUIRED)
  target_link_libraries(raftarium-example-bank PRIVATE Threads::Threads)
  target_compile_options(raftarium-example-bank PRIVATE -O0)
endif()
