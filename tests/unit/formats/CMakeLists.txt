raftarium_test(
  NAME formats
  SOURCES csv_test.cpp html_test.cpp quoted_printable_test.cpp
  DEPENDS formats base)
