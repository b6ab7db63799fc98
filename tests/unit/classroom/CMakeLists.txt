raftarium_test(
  NAME classroom
  SOURCES
    answers_test.cpp invent_raft_test.cpp
    puzzle_test.cpp
    open_board_test.cpp exercises_test.cpp exhaustive.cpp fairness_test.cpp former_test.cpp
    generated_test.cpp interpreter_test.cpp
    lesson_check_test.cpp own_tasks_test.cpp questions_test.cpp repair_test.cpp trial_test.cpp
    game_test.cpp making_test.cpp
  DEPENDS classroom hunt
  SWEEPS)
target_compile_definitions(raftarium-test-classroom PRIVATE
  RAFTARIUM_CLASSROOM_README="${PROJECT_SOURCE_DIR}/assets/docs/teachers/exercise_format.md"
  RAFTARIUM_EXERCISES_README="${PROJECT_SOURCE_DIR}/assets/exercises/README.md")
