# The front end without a window. The desktop program and the page share it.

if(NOT TARGET raftarium_lab)
  return()
endif()

file(GLOB headers CONFIGURE_DEPENDS */*.h */*/*.h)
list(FILTER headers EXCLUDE REGEX "/(desktop|incident|watch)/")  # modules of their own
raftarium_module(
  NAME viz
  SOURCES
    drawing/column.cpp drawing/draw.cpp drawing/geometry.cpp drawing/icons.cpp drawing/layout.cpp
    drawing/line_breaks.cpp drawing/listing.cpp drawing/mentions.cpp drawing/prose.cpp drawing/shortened.cpp
    drawing/style.cpp drawing/system_font.cpp drawing/theme.cpp drawing/ui.cpp drawing/words.cpp
    frame/action_labels.cpp frame/causality.cpp frame/conflicts.cpp frame/disk_view.cpp frame/entry_words.cpp
    frame/find.cpp frame/frame.cpp frame/frame_json.cpp frame/health.cpp frame/linearization.cpp frame/lit_rules.cpp
    frame/log_past.cpp frame/mechanisms.cpp frame/message_words.cpp frame/metrics.cpp frame/next.cpp frame/origin.cpp
    frame/progress.cpp frame/quorum.cpp frame/step_weight.cpp frame/stored_log.cpp frame/summary.cpp frame/veil.cpp
    frame/marks/callouts.cpp frame/marks/caption.cpp frame/marks/causes.cpp frame/marks/decision.cpp
    frame/marks/focus_timer.cpp frame/marks/evidence.cpp frame/marks/focus.cpp frame/marks/focus_words.cpp
    frame/marks/disk_words.cpp frame/marks/harm.cpp frame/marks/verdicts.cpp frame/waiting.cpp
    actions/acts.cpp actions/auto_speed.cpp actions/commands.cpp actions/controls.cpp actions/exports.cpp
    actions/forms.cpp actions/held_keys.cpp actions/keyboard.cpp actions/library.cpp actions/link_view.cpp
    actions/log_table.cpp actions/offers.cpp actions/offers_chance.cpp actions/palette.cpp actions/playback.cpp
    actions/script_forms.cpp actions/search_results.cpp actions/site_acts.cpp actions/round_look.cpp
    actions/shown_callouts.cpp actions/step_look.cpp actions/suggestions.cpp actions/walk.cpp actions/moves.cpp
    stage/annotations.cpp stage/arrangement.cpp stage/badges.cpp stage/buttons.cpp stage/callouts.cpp stage/caption.cpp
    stage/cells.cpp stage/clients.cpp stage/ideas.cpp
    stage/input.cpp stage/keys.cpp stage/labels.cpp stage/legend.cpp stage/links.cpp
    stage/logs.cpp stage/logs_beside.cpp
    stage/logs_columns.cpp stage/logs_notes.cpp stage/logs_row.cpp stage/members.cpp stage/messages.cpp
    stage/offers.cpp stage/plates.cpp stage/pointers.cpp stage/regions.cpp stage/ring_layout.cpp stage/label_placer.cpp
    stage/rows.cpp stage/shapes.cpp stage/site_layout.cpp stage/sites.cpp stage/stage.cpp stage/tally.cpp
    stage/disks.cpp stage/words.cpp stage/outlook.cpp stage/waiting.cpp stage/waiting_places.cpp
    stage/figures.cpp stage/roles.cpp stage/side_layout.cpp
    stage/sequence/arrows.cpp stage/sequence/causes.cpp stage/sequence/lines.cpp stage/sequence/round_trips.cpp
    stage/sequence/sequence.cpp
    panels/bars/caption.cpp panels/bars/more.cpp panels/bars/notice.cpp panels/bars/suggestions.cpp
    panels/bars/topbar.cpp panels/bars/transport.cpp
    panels/cards/answer.cpp panels/cards/card.cpp panels/cards/card_game.cpp
    panels/cards/card_body.cpp panels/cards/sheet.cpp panels/cards/task_card.cpp
    panels/cards/round.cpp panels/cards/step_bar.cpp panels/cards/puzzle.cpp panels/cards/welcome.cpp
    panels/compare/comparison.cpp panels/compare/side_by_side.cpp
    panels/dialogs/details.cpp
    panels/dialogs/fields.cpp panels/dialogs/file_prompt.cpp panels/dialogs/form.cpp panels/dialogs/help.cpp
    panels/dialogs/manual_links.cpp panels/dialogs/menu.cpp panels/dialogs/palette.cpp panels/dialogs/report.cpp
    panels/dock/clients.cpp panels/dock/disk.cpp panels/dock/dock.cpp panels/dock/metrics.cpp panels/dock/stores.cpp
    panels/maker/maker_panel.cpp panels/moves/move_menu.cpp panels/moves/move_rows.cpp panels/moves/moves_panel.cpp
    panels/gallery/assignment.cpp panels/gallery/course.cpp panels/gallery/gallery.cpp panels/gallery/gallery_tiles.cpp
    panels/gallery/making_set.cpp panels/gallery/submission.cpp
    panels/inspector/inspector.cpp panels/inspector/link_sheet.cpp panels/inspector/member_sheet.cpp
    panels/inspector/member_tables.cpp panels/inspector/message_sheet.cpp panels/inspector/overview.cpp
    panels/inspector/request_sheet.cpp panels/inspector/sheet.cpp panels/inspector/value_links.cpp
    panels/rules/code.cpp panels/rules/code_rows.cpp panels/rules/rule_card.cpp panels/rules/rule_column.cpp
    panels/rules/rule_editor.cpp panels/rules/rules.cpp
    panels/settings/settings_bar.cpp panels/settings/settings_controls.cpp panels/settings/settings_sheet.cpp
    panels/settings/settings_sites.cpp
    panels/story/properties.cpp panels/story/story.cpp
    panels/timeline/branches.cpp panels/timeline/timeline.cpp
    panels/timeline/timeline_actions.cpp panels/timeline/timeline_branches.cpp
    panels/timeline/timeline_leaders.cpp panels/timeline/timeline_scale.cpp
    screen/cluster_screen.cpp screen/full_screen_view.cpp screen/panel_set.cpp screen/pointing.cpp
    screen/run_preview.cpp screen/side_by_side.cpp screen/timeline_source.cpp
    experiment/answer_panel.cpp experiment/chart_panel.cpp experiment/experiment_popups.cpp
    experiment/experiment_view.cpp experiment/losses_panel.cpp experiment/question_list.cpp experiment/study.cpp
    log_editor/answers_panel.cpp log_editor/grid_panel.cpp log_editor/log_editor.cpp log_editor/paste_report.cpp
    log_editor/table_draft.cpp
    app/app.cpp app/dispatcher.cpp app/laboratory_panels.cpp app/notices.cpp
    app/activities/activity.cpp app/activities/answer_activity.cpp app/activities/answer_rounds.cpp
    app/activities/answer_runner.cpp app/activities/assigned_scenario_activity.cpp app/activities/chapter_checker.cpp
    app/activities/counterexample_activity.cpp app/activities/exercise_activity.cpp app/activities/exercising.cpp
    app/activities/free_play.cpp app/activities/game_activity.cpp app/activities/known_bugs.cpp
    app/activities/lesson_activity.cpp app/activities/level_activity.cpp app/activities/question_activity.cpp
    app/activities/round_card.cpp app/activities/search_activity.cpp app/activities/step_player.cpp
    app/activities/submission_activity.cpp app/activities/task_runner.cpp app/activities/decision_card.cpp
    app/activities/answer_demonstration.cpp app/activities/replay.cpp app/activities/taken_over.cpp
    app/activities/welcome_activity.cpp
    app/document/changed_settings.cpp app/document/document.cpp app/document/opener.cpp app/document/opening.cpp
    app/document/run_loader.cpp app/document/session_manager.cpp app/document/session_store.cpp app/document/sharing.cpp
    app/document/bookmark.cpp app/document/session_list.cpp
    app/document/view_json.cpp app/document/view_manager.cpp app/document/workbench.cpp
    app/editors/comparer.cpp app/editors/rule_runner.cpp app/editors/scenario_editor.cpp app/editors/settings_editor.cpp
    app/editors/exercise_maker.cpp app/editors/verdict_seeker.cpp
    app/student/catalog.cpp app/student/imported_tasks.cpp app/student/student_rounds.cpp app/student/student_work.cpp
    app/student/record_store.cpp app/student/student_record.cpp app/student/submission_desk.cpp
    figure/figure.cpp figure/figure_step.cpp figure/parts.cpp
    video/answer_video.cpp video/camera.cpp video/capture_options.cpp video/capture_renderer.cpp video/colour_table.cpp
    video/gif.cpp video/vectors.cpp
  HEADERS ${headers}
  DEPENDS cgif classroom search tables measure lab json imgui fonts
  PRECOMPILE <imgui.h> [["viz/frame/frame.h"]] [["lab/timeline/timeline.h"]])
target_compile_options(raftarium_viz PRIVATE ${RAFTARIUM_SMALL_FLAGS})
target_compile_definitions(raftarium_viz PUBLIC RAFTARIUM_VERSION="${PROJECT_VERSION}")
