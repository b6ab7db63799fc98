# Built-in scenarios, exercises and lessons.
file(GLOB scenarios CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/scenarios/*.json)
list(FILTER scenarios EXCLUDE REGEX "/schema\\.json$")
raftarium_embed(NAME scenarios FILES ${scenarios})
file(GLOB exercises CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/exercises/*.json)
raftarium_embed(NAME exercises FILES ${exercises})
file(GLOB lessons CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/lessons/*.md)
list(FILTER lessons EXCLUDE REGEX "/README\\.md$")
raftarium_embed(NAME lessons FILES ${lessons})
# The same in earlier releases (former.h).
file(GLOB former CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/former/exercises/*.json)
raftarium_embed(NAME former_exercises FILES ${former})
file(GLOB former CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/former/lessons/*.md)
raftarium_embed(NAME former_lessons FILES ${former})
file(GLOB former CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/former/scenarios/*.json)
raftarium_embed(NAME former_scenarios FILES ${former})
# The chapters of answers, in the order of their numbers.
file(GLOB chapters CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/answers/[0-9]*.md)
raftarium_embed(NAME chapters FILES ${chapters})

raftarium_module(
  NAME classroom
  SOURCES
    board.cpp outlook.cpp puzzle.cpp puzzle_check.cpp puzzle_words.cpp answer_position.cpp played_answer.cpp
    answers.cpp answer_check.cpp answer_moves.cpp answer_run.cpp content.cpp content_runs.cpp course.cpp
    exercise_own.cpp exercise_read.cpp submission.cpp judge.cpp lesson_check.cpp library.cpp own_tasks.cpp questions.cpp
    questions_clients.cpp questions_elections.cpp questions_logs.cpp task_set.cpp trial.cpp fairness.cpp former.cpp
    generated_case.cpp repair.cpp director.cpp game.cpp level.cpp level_episodes.cpp shortcuts.cpp turn.cpp
    turn_prompts.cpp turn_rules.cpp reading.cpp retries.cpp mistakes.cpp safeguards.cpp assigned_rounds.cpp
  HEADERS
    board.h outlook.h puzzle.h puzzle_words.h answer_position.h played_answer.h event_budget.h
    exercise.h fairness.h former.h generated_case.h submission.h lesson_check.h library.h own_tasks.h questions.h
    repair.h task_set.h trial.h game.h level.h shortcuts.h turn.h content.h content_runs.h mistakes.h
    answers.h answer_check.h answer_moves.h answer_run.h course.h handbook.h reading.h assigned_rounds.h
  DEPENDS tables lab sim member raft kv base exercises former_exercises former_lessons former_scenarios scenarios
    chapters lessons
  PRECOMPILE <nlohmann/json.hpp> [["sim/world.h"]])
target_compile_options(raftarium_classroom PRIVATE ${RAFTARIUM_SMALL_FLAGS})
