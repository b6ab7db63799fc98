# The glossary is written for people and built in.
raftarium_embed(NAME glossary FILES ${PROJECT_SOURCE_DIR}/assets/docs/students/glossary.md)
# The sources that the Code tab shows, and the counterexamples of the Rules tab.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS code/sources.txt)
file(STRINGS code/sources.txt shown_sources)
list(TRANSFORM shown_sources PREPEND ${PROJECT_SOURCE_DIR}/engine/core/)
file(GLOB counterexamples CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/assets/bugs/*.json)
raftarium_embed(NAME code FILES code/marks.txt code/sources.txt ${shown_sources})
raftarium_embed(NAME counterexamples FILES ${counterexamples})

raftarium_module(
  NAME lab
  SOURCES
    scenario/link.cpp scenario/predicate.cpp scenario/predicate_bounds.cpp
    scenario/predicate_parser.cpp scenario/predicate_sense.cpp scenario/scenario_cluster.cpp
    scenario/scenario_command.cpp scenario/scenario_read.cpp scenario/scenario_words.cpp
    scenario/scenario_write.cpp scenario/servers.cpp scenario/sites.cpp scenario/timers.cpp scenario/trigger.cpp
    telling/glossary.cpp telling/leases.cpp telling/memory.cpp telling/narration.cpp telling/narration_acts.cpp
    telling/narration_damage.cpp telling/narration_fold.cpp telling/narration_raft.cpp telling/narration_restart.cpp
    telling/narration_waits.cpp telling/rules.cpp
    telling/backlogs.cpp telling/campaigns.cpp telling/ground_truth.cpp telling/livelock.cpp
    telling/recoveries.cpp telling/stalls.cpp telling/decision_words.cpp timeline/action_report.cpp
    telling/grounds.cpp telling/message_words.cpp timeline/move_edits.cpp timeline/move_list.cpp
    telling/narration_messages.cpp telling/narration_reads.cpp telling/narration_snapshots.cpp
    timeline/action_tracker.cpp timeline/causes.cpp timeline/compare.cpp timeline/kept_session.cpp timeline/moments.cpp
    timeline/pending_triggers.cpp timeline/play.cpp timeline/run.cpp timeline/timeline.cpp
    timeline/timeline_restore.cpp timeline/trace.cpp
    scenario/given_settings.cpp scenario/overriding_actions.cpp timeline/difference.cpp timeline/outcomes.cpp
    timeline/leader_changes.cpp scenario/release.cpp
    scenario/link_parts.cpp timeline/document_link.cpp timeline/outdated_texts.cpp timeline/failed_expectations.cpp
    exports/export.cpp exports/export_svg.cpp exports/export_tla.cpp
    scenario/settings.cpp scenario/settings_actions.cpp scenario/settings_table.cpp scenario/settings_text.cpp
    scenario/cluster_editor.cpp scenario/regions.cpp scenario/settings_order.cpp timeline/recording.cpp
    timeline/action_marks.cpp timeline/branch.cpp timeline/history.cpp timeline/replay_settings.cpp
    scenario/action.cpp scenario/rollout.cpp scenario/typed_goal.cpp telling/narration_mistakes.cpp
    telling/rulebook.cpp telling/rule_values.cpp telling/counterexamples.cpp timeline/decisions.cpp
    telling/rules_in_force.cpp telling/action_words.cpp timeline/action_order.cpp timeline/present_cluster.cpp
    scenario/formula.cpp scenario/changeable_rules.cpp scenario/changeable_rules_table.cpp scenario/rule_equivalence.cpp
    telling/rule_verdict.cpp scenario/scripted_cluster.cpp code/source_index.cpp code/code_page.cpp
  HEADERS
    scenario/scenario_parts.h scenario/typed_goal.h scenario/servers.h
    telling/grounds.h telling/decision_words.h timeline/action_report.h telling/message_words.h
    timeline/move_edits.h timeline/move_list.h timeline/position.h
    scenario/link.h scenario/nested.h scenario/predicate.h scenario/scenario.h scenario/validation.h
    scenario/scenario_json.h scenario/settings.h timeline/action_marks.h
    scenario/action.h scenario/regions.h scenario/rollout.h scenario/sites.h scenario/trigger.h
    telling/glossary.h telling/leases.h telling/memory.h telling/narration.h telling/narration_fold.h
    telling/backlogs.h telling/campaigns.h telling/livelock.h telling/narration_waits.h telling/rules.h
    telling/ground_truth.h telling/recoveries.h telling/stalls.h
    timeline/action_tracker.h timeline/causes.h timeline/kept_session.h timeline/moments.h timeline/play.h
    timeline/pending_triggers.h timeline/run.h timeline/timeline.h timeline/trace.h
    scenario/sheet_rules.h scenario/given_settings.h scenario/overriding_actions.h
    timeline/difference.h timeline/outcomes.h timeline/history.h timeline/replay_settings.h timeline/leader_changes.h
    telling/rulebook.h telling/counterexamples.h timeline/decisions.h
    telling/action_words.h timeline/action_order.h timeline/present_cluster.h scenario/bug_labels.h
    scenario/formula.h scenario/changeable_rules.h telling/rule_verdict.h scenario/scripted_cluster.h
    telling/search_coverage.h
    scenario/link_parts.h timeline/document_link.h timeline/failed_expectations.h
    exports/export.h exports/export_svg.h exports/export_text.h scenario/release.h timeline/resumable.h
    timeline/event_counter.h timeline/records.h code/source_index.h code/code_page.h
  DEPENDS json sim member raft kv base glossary code counterexamples zlib
  PRECOMPILE <nlohmann/json.hpp> [["sim/world.h"]])
target_compile_definitions(raftarium_lab PRIVATE RAFTARIUM_VERSION="${PROJECT_VERSION}")
target_compile_options(raftarium_lab PRIVATE ${RAFTARIUM_SMALL_FLAGS})
