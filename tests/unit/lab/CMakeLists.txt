raftarium_test(
  NAME lab
  SOURCES
    action_tracker_test.cpp causes_test.cpp did_you_mean_test.cpp export_test.cpp fields_test.cpp
    given_text_test.cpp glossary_test.cpp json_text_test.cpp kept_session_test.cpp lesson_test.cpp
    lesson_markdown_test.cpp link_test.cpp long_timeline_test.cpp
    membership_test.cpp moments_test.cpp narration_test.cpp play_test.cpp predicate_test.cpp run_test.cpp
    kept_settings_test.cpp names_test.cpp pending_triggers_test.cpp scenario_test.cpp timeline_test.cpp times_test.cpp
    comparison_test.cpp revision_test.cpp settings_test.cpp
    rollout_test.cpp sites_test.cpp action_order_test.cpp action_words_test.cpp present_cluster_test.cpp
    reference_tables_test.cpp place_test.cpp
  DEPENDS lab hunt classroom counterexamples)

# The story of the library's scenarios and of many random runs, held to the facts.
raftarium_test(
  NAME story
  SOURCES
    narration_facts.cpp narration_facts_clients.cpp narration_facts_core.cpp narration_facts_messages.cpp
    narration_facts_test.cpp narration_facts_violations.cpp narration_facts_waits.cpp narration_facts_world.cpp
    narration_fold_test.cpp narration_names_test.cpp narration_past_test.cpp narration_truth_test.cpp
    narration_waits_test.cpp narration_facts_backlogs.cpp narration_facts_snapshots.cpp
    narration_facts_commits.cpp narration_facts_recoveries.cpp narration_forecasts.cpp narration_recoveries_test.cpp
    narration_facts_mistakes.cpp narration_facts_probes.cpp narration_facts_settings.cpp narration_mistakes_test.cpp
    narration_moves_test.cpp
  DEPENDS lab scenarios counterexamples)

raftarium_test(NAME rules SOURCES rulebook_test.cpp changed_rules_test.cpp code_test.cpp published_mistakes_test.cpp
  DEPENDS lab scenarios counterexamples)
