raftarium_test(
  NAME json
  SOURCES json_view_test.cpp json_writer_test.cpp other_formats_test.cpp
  DEPENDS json base)
