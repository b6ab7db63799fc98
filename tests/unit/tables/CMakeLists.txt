raftarium_test(
  NAME tables
  SOURCES
    ambiguity_test.cpp
    answers_test.cpp
    discards_test.cpp
    explored_test.cpp
    explorer.cpp
    figure_2_test.cpp
    history_test.cpp
    reading_test.cpp
    state_columns_test.cpp
    table_test.cpp
  DEPENDS tables hunt)
