# The list of lessons, which an assignment may name too.
raftarium_embed(NAME lesson_list FILES ${PROJECT_SOURCE_DIR}/assets/lessons/README.md)

raftarium_module(
  NAME gradebook
  SOURCES
    assignment.cpp class_results.cpp collector.cpp csv.cpp documents.cpp grade.cpp grade_report.cpp grade_table.cpp
    grade_cells.cpp ids.cpp lms_names.cpp roster.cpp roster_search.cpp seating.cpp turns.cpp
  HEADERS collector.h csv.h grade.h grade_table.h lms_names.h roster.h
  DEPENDS archive formats classroom lab base lesson_list
  PRECOMPILE <nlohmann/json.hpp> [["sim/world.h"]])
target_compile_options(raftarium_gradebook PRIVATE ${RAFTARIUM_SMALL_FLAGS})
