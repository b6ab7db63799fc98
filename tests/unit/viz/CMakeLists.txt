if(NOT TARGET raftarium_viz)
  return()
endif()

raftarium_test(
  NAME viz
  SOURCES
    acts_test.cpp agreement_test.cpp causality_test.cpp conflicts_test.cpp controls_test.cpp exercise_test.cpp
    forms_test.cpp frame_json_test.cpp frame_test.cpp geometry_test.cpp health_test.cpp layout_test.cpp lessons_test.cpp
    linearization_test.cpp metrics_test.cpp palette_test.cpp panels_test.cpp playback_test.cpp progress_test.cpp
    quorum_test.cpp sample_frame.cpp screen.cpp screen_chance_test.cpp screen_dock_test.cpp
    screen_faults_test.cpp screen_forms_test.cpp screen_keys_test.cpp screen_link_test.cpp screen_look_test.cpp
    screen_pointer_test.cpp screen_sessions_test.cpp screen_test.cpp screen_timeline_test.cpp screen_touch_test.cpp
    screen_walk_test.cpp screen_world_test.cpp task_set_test.cpp theme_test.cpp walk_test.cpp everyday_test.cpp
    pointing_test.cpp screen_welcome_test.cpp screen_edit_test.cpp overlap_test.cpp text_faults.cpp
    screen_layout_test.cpp allocations_test.cpp incident_test.cpp screen_cards_test.cpp screen_menus_test.cpp
    screen_moments_test.cpp screen_released_test.cpp screen_search_test.cpp course.cpp impatient_test.cpp
    languages_test.cpp evidence_test.cpp reopening_test.cpp opener_test.cpp
    listing_test.cpp video_test.cpp screen_logs_test.cpp two_stages_test.cpp frame_source_test.cpp names_test.cpp
    screen_settings_test.cpp mechanisms_test.cpp screen_sites_test.cpp screen_experiment_test.cpp screen_rules_test.cpp
    screen_changed_rules_test.cpp screen_code_test.cpp screen_answers_test.cpp
    screen_presenting_test.cpp screen_rounds_test.cpp reading_test.cpp routes.cpp
    log_editor_test.cpp manual_links_test.cpp maker_test.cpp known_bugs_test.cpp document_test.cpp
    exercise_card_test.cpp
    repair_exercise_test.cpp log_question_test.cpp game_test.cpp counted_work_test.cpp student.cpp
    auto_speed_test.cpp marks_test.cpp stage_test.cpp step_faults.cpp calm_stage_test.cpp cells_test.cpp
    ring_layout_test.cpp label_placer_test.cpp focus_test.cpp random_visits_test.cpp shown_callouts_test.cpp
    disks_test.cpp first_sight_test.cpp screen_board_test.cpp pace_test.cpp homework_test.cpp loading_test.cpp
    new_assignment_test.cpp
    limits_test.cpp record_test.cpp replay_test.cpp by_hand_test.cpp waiting_test.cpp room_test.cpp
    browser_tab.cpp own_work_test.cpp move_list_test.cpp
  DEPENDS gradebook hunt incident watch viz measure check logs bench_heap)
target_compile_definitions(raftarium-test-viz PRIVATE
  RAFTARIUM_RELEASED="${PROJECT_SOURCE_DIR}/tests/released"
  RAFTARIUM_RECORDING="${PROJECT_SOURCE_DIR}/tests/fuzz/corpus/recording/vote_not_saved.ndjson")

# Each visit is a process of its own.
if(RAFTARIUM_HAS_PROCESSES)
  raftarium_test(
    NAME anything
    SOURCES browser_tab.cpp gestures.cpp screen.cpp screen_anything_test.cpp visit_process.cpp visitor.cpp
    DEPENDS hunt incident watch viz measure check logs)
endif()
