# Built-in scenarios and exercises.
file(GLOB scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/scenarios/*.json)
list(FILTER scenarios EXCLUDE REGEX "/schema\\.json$")
raftarium_embed(NAME scenarios FILES ${scenarios})
file(GLOB exercises CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/exercises/*.json)
raftarium_embed(NAME exercises FILES ${exercises})
# Exercises of earlier releases (NAME.NUMBER.json), needed to grade work that was done with them.
file(GLOB former CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/exercises/former/*.json)
raftarium_embed(NAME former_exercises FILES ${former})
# The list of lessons, which a set may name too.
raftarium_embed(NAME lesson_list FILES ${PROJECT_SOURCE_DIR}/assets/lessons/README.md)

raftarium_module(
  NAME classroom
  SOURCES
    exercise_own.cpp exercise_read.cpp hand_in.cpp judge.cpp lesson_check.cpp library.cpp own_tasks.cpp questions.cpp
    questions_clients.cpp questions_elections.cpp questions_logs.cpp task_set.cpp trial.cpp
    assignment.cpp class_results.cpp collector.cpp csv.cpp documents.cpp fairness.cpp grade.cpp grade_report.cpp
    grade_table.cpp ids.cpp roster.cpp roster_search.cpp seating.cpp
  HEADERS
    collector.h csv.h exercise.h fairness.h grade.h grade_table.h hand_in.h lesson_check.h library.h own_tasks.h
    questions.h roster.h task_set.h trial.h
  DEPENDS archive lab sim member raft kv base exercises former_exercises lesson_list scenarios
  PRECOMPILE <nlohmann/json.hpp> [["sim/world.h"]])
target_compile_options(raftarium_classroom PRIVATE ${RAFTARIUM_SMALL_FLAGS})
