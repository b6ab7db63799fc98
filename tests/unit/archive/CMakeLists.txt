raftarium_test(
  NAME archive
  SOURCES tar_test.cpp zip_test.cpp
  DEPENDS archive base zlib)
