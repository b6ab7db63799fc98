raftarium_test(
  NAME cli
  SOURCES available_cores_test.cpp files_test.cpp hand_in_files_test.cpp usage_test.cpp
  DEPENDS archive cli classroom gradebook lab base zlib)
