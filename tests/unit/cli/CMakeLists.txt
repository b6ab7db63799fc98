raftarium_test(
  NAME cli
  SOURCES available_cores_test.cpp files_test.cpp submission_files_test.cpp time_limit_test.cpp usage_test.cpp
  DEPENDS archive check cli classroom gradebook lab base zlib)
