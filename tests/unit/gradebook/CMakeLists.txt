raftarium_test(
  NAME gradebook
  SOURCES grade_test.cpp roster_test.cpp table_exercise_test.cpp whole_class_test.cpp
  DEPENDS gradebook zlib)
