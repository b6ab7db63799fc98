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
    answers/answer_check.cpp answers/answer_moves.cpp answers/answer_position.cpp answers/answer_run.cpp
    answers/answers.cpp answers/chapter.cpp answers/played_answer.cpp
    catalog/content.cpp catalog/content_runs.cpp catalog/course.cpp catalog/former.cpp catalog/library.cpp
    catalog/own_tasks.cpp catalog/reading.cpp
    exercises/exercise_own.cpp exercises/exercise_read.cpp exercises/fairness.cpp exercises/generated_case.cpp
    exercises/judge.cpp exercises/repair.cpp exercises/retries.cpp exercises/start.cpp
    making/draft_file.cpp making/drafts.cpp making/move_search.cpp making/proofs.cpp making/table_exercise.cpp
    game/episode_builder.cpp game/game.cpp game/level.cpp game/level_episodes.cpp game/mistakes.cpp game/safeguards.cpp
    game/shortcuts.cpp game/decision_point.cpp game/decision_prompts.cpp game/decision_rules.cpp
    lessons/goal_fields.cpp lessons/lesson.cpp lessons/lesson_check.cpp lessons/lesson_fields.cpp lessons/step_point.cpp
    lessons/lesson_source.cpp lessons/lesson_text.cpp
    open_board/aftermath.cpp open_board/board.cpp open_board/moves.cpp open_board/outlook.cpp open_board/puzzle.cpp
    open_board/puzzle_check.cpp open_board/puzzle_words.cpp
    quiz/questions.cpp quiz/questions_clients.cpp quiz/questions_elections.cpp quiz/questions_logs.cpp quiz/trial.cpp
    submissions/assigned_rounds.cpp submissions/submission.cpp submissions/task_set.cpp
    tasks/challenge.cpp tasks/interpreter.cpp
  HEADERS
    answers/answer_check.h answers/answer_moves.h answers/answer_position.h answers/answer_run.h answers/answers.h
    answers/chapter.h answers/handbook.h answers/played_answer.h answers/stage_details.h
    catalog/content.h catalog/content_runs.h catalog/course.h catalog/event_budget.h catalog/former.h catalog/library.h
    catalog/own_tasks.h catalog/reading.h
    exercises/exercise.h exercises/fairness.h exercises/generated_case.h exercises/repair.h exercises/start.h
    making/drafts.h making/move_search.h making/proofs.h making/table_exercise.h
    game/game.h game/level.h game/mistakes.h game/shortcuts.h game/decision_point.h
    lessons/lesson.h lessons/lesson_check.h lessons/lesson_fields.h
    open_board/aftermath.h open_board/board.h open_board/moves.h open_board/outlook.h open_board/puzzle.h
    open_board/puzzle_words.h
    quiz/questions.h quiz/trial.h
    submissions/assigned_rounds.h submissions/submission.h submissions/task_set.h
    tasks/challenge.h tasks/interpreter.h tasks/step.h
  DEPENDS tables lab sim member raft kv base exercises former_exercises former_lessons former_scenarios scenarios
    chapters lessons json md4c
  PRECOMPILE <nlohmann/json.hpp> [["sim/world.h"]])
target_compile_options(raftarium_classroom PRIVATE ${RAFTARIUM_SMALL_FLAGS})
