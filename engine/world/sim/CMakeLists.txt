raftarium_module(
  NAME sim
  SOURCES
    apply_queue.cpp arrivals.cpp checkers.cpp checkers_quorums.cpp clients.cpp event_digest.cpp
    linearizability_search.cpp network.cpp checkers_causes.cpp requests.cpp safety_rules.cpp streams.cpp tails.cpp
    exact_timers.cpp place.cpp traffic.cpp turns.cpp world.cpp
  SELDOM
    act_checks.cpp acts_in_vain.cpp command.cpp event.cpp faults.cpp fields.cpp names.cpp nemesis.cpp violations.cpp
    kept_settings.cpp new_settings.cpp operation_steps.cpp operations_plan.cpp timers.cpp
    preference.cpp world_config.cpp acts.cpp checkers_requests.cpp linearizability.cpp
    choices.cpp operation_waits.cpp quantities.cpp client_histories.cpp torn_write.cpp moves.cpp
    old_versions/frozen_texts.cpp old_versions/known_bug_hits.cpp old_versions/known_bugs.cpp old_versions/wording.cpp
  HEADERS
    agenda.h place.h checkers.h command.h event.h faults.h fields.h kept_settings.h linearizability.h names.h nemesis.h
    network.h packet_network.h packet_network_inl.h quorum.h streams.h violations.h world.h
    new_settings.h operations.h quantities.h safety_rules.h sites.h tails.h timers.h world_config.h
    apply_queue.h attempts.h changed_rules.h client_histories.h first_follower.h member_state.h placeholders.h
    moves.h read_names.h torn_write.h fixes.h
    old_versions/known_bugs.h old_versions/wording.h
  DEPENDS member storage raft kv base)
