"""Tests that a stage finds each planted mistake, and that the verdict shows where it acts and suggests it."""
import ast
import re

import pytest

from check_support import HERE, PAPER, assert_verdict, long_except
from check_test import MISTAKES as SEARCHED_MISTAKES

# Mistake: the directed scenario that shows it, and the rule that it breaks there.
MISTAKES = {
    "vote_reset_in_term": ("election_06_two_candidates", "one vote a term"),
    "indexes_from_zero": ("replication_01_one_write", "indexes start at 1"),
    "error_after_append": ("replication_05_next_goes_back", "linearizability"),
    "match_from_next": ("replication_06_minority_write", "commit by a majority"),
    "commit_past_new_entries": ("replication_07_conflict", "state machine safety"),
    "logs_compared_by_length": ("replication_08_old_log_stands", "leader completeness"),
    "always_truncates": ("replication_11_old_appends", "committed entries stay"),
    "stale_reply_counts": ("replication_12_many_splits", "commit by a majority"),
    "read_before_commit": ("reads_09_new_leader", "linearizability"),
    "never_compacts": ("snapshots_01_first", "logs are compacted"),
    "snapshot_of_whole_log": ("snapshots_02_uncommitted", "snapshots hold committed entries"),
    "snapshot_never_sent": ("snapshots_03_follower_behind", "requests are answered"),
    "snapshot_not_applied": ("snapshots_04_installed_state", "snapshots agree"),
    "snapshot_state_not_saved": ("snapshots_05_power_fails", "snapshots agree"),
    "old_snapshot_installed": ("snapshots_07_late_snapshot", "snapshots only move forward"),
    "snapshot_term_forgotten": ("snapshots_08_empty_log_votes", "leader completeness"),
    "snapshot_shares_state": ("snapshots_11_writes_go_on", "snapshots agree"),
}
# The same mistakes in Raftarium's engine, which has no-op entries and heartbeats of their own.
SAME_IN_ENGINE = {
    "stale_answer_counts": "stale_reply_counts", "commit_not_clamped": "commit_past_new_entries",
    "read_before_commit": "read_before_commit", "vote_forgotten": "vote_reset_in_term",
}
# Mistake of paper_raft.py: the guilty lines, as patterns in their order, and words of the cause.
GUILTY = {
    "vote_not_saved": (["crash n3", "n3 starts in term 1", "n3 votes for n2 in term 1  <- has voted for n1"],
                       "Likely cause: the vote is not persisted"),
    "vote_reset_in_term": ([r"n3 gets from n1: append_entries \(term 2", "n3 is a follower in term 2",
                            "n3 votes for n2 in term 2  <- has voted for itself"],
                           "Likely cause: the vote is cleared within a term"),
    "timer_reset_by_any_message": (["n2 gets from n3: request_vote", r"granted false.*n2 has rejected \d+ candidates"],
                                   "Likely cause: the election timer is reset by every message"),
    "logs_compared_by_length": (["partition", r"n3 votes for n1 .*entry 2 of term 3, but .* entry 7 of term 1"],
                                "Likely cause: a voter does not compare logs by their last term first"),
    "old_entries_counted": (["n1 commits entry 1  <- the entry is of term 1, but n1 leads term", "partition"],
                            "Likely cause: an entry of an older term is committed by counting"),
    "next_never_lowered": ([r"n2 gets from n3: append_reply \(success false",
                            "n3 gets from n2: append_entries.*begins at the same index"],
                           "Likely cause: the leader does not decrement nextIndex"),
    "always_truncates": (["n3 gets from n1: append_entries.*<- late", r"n3 ends its log at entry \d+  <- removes entr"],
                         "Likely cause: a follower truncates its log without a conflict"),
    "match_from_next": ([r"n1 gets from n2: append_reply \(success true, index 2,",
                         "n1 commits entry 3  <- n2 and n3 do not have"], "matchIndex is set from nextIndex"),
    "stale_reply_counts": ([r"n1 gets from n2: append_reply \(success true.*term 1\)  <- stale: n1 is in term 3"],
                           "Likely cause: a reply of an older term counts"),
    "commit_past_new_entries": (["n2 gets from n3: append_entries", r"n2 commits entry \d+  <- its entry is of term 2"],
                                "Likely cause: a follower commits beyond the last entry"),
    "answer_before_commit": (["gets from n1: write_ok  <- before it has committed the request"],
                             "Likely cause: the leader replies before the entry is committed"),
    "error_after_append": ([r"c3 gets from n1: error \(code 11\)  <- but the request is entry 3"],
                           "Likely cause: a write gets a definite error"),
    "read_before_commit": (["n2 leads term 2", "gets from n2: read_ok.*<- it has committed no entry of term 2"],
                           "Likely cause: a new leader serves reads before it has committed"),
    "indexes_from_zero": (["n1 ends its log at entry 0"], "a position in an array"),
    "never_compacts": (["n1 commits entry 15"], "snapshot_entries of init is ignored"),
    "snapshot_of_whole_log": (["n1 commits entry 3", "n1 takes a snapshot up to entry 8"],
                              "the snapshot ends at the last entry of the log"),
    "snapshot_never_sent": (["n1 takes a snapshot", "append_entries.*n3 needs entries that only the snapshot"],
                            "Likely cause: the leader does not send its snapshot"),
    "snapshot_not_applied": (["n3 gets from n1: install_snapshot", "n3 restores a snapshot .* with state {}"],
                             "an installed snapshot does not replace the state"),
    "snapshot_state_not_saved": (["n1 takes a snapshot", "crash n1", "n1 restores a snapshot .* with state {}"],
                                 "the state is not persisted with the snapshot"),
    "old_snapshot_installed": (["n3 commits entry 20", "n3 gets from n1: install_snapshot.*<- late",
                                "n3 restores a snapshot up to entry 12"], "a late or repeated InstallSnapshot"),
    "snapshot_term_forgotten": (["n2 takes a snapshot up to entry 5", "n2 votes for n3 .*own log ends at entry 5"],
                                "Likely cause: a voter whose log is empty does not compare"),
    "snapshot_shares_state": (["n2 takes a snapshot up to entry 8", "n2 commits entry 11",
                               "n2 restores a snapshot up to entry 8"], "the snapshot shares its data"),
}
# Bug switch of Raftarium's engine, whose messages have other names: the same for a random run that is not shrunk.
SWITCHES = {
    "old_term_commits": (["partition", r"commits entry .*<- the entry is of term \d+, but"],
                         "Likely cause: an entry of an older term is committed by counting"),
    "ack_before_sync": (["crash n", r"lost from n\d to disk", "<- has lost entr"],
                        "Likely cause: entries are acknowledged or counted before they are persisted"),
    "late_votes_count": (["MsgVoteResp.*<- stale", "counts the vote .*<- the vote is of term"],
                         "Likely cause: a vote of an older term counts"),
}


def test_each_planted_mistake_has_guilty_lines():
    """paper_raft.py reads its arguments when it is imported."""
    source = (HERE / "paper_raft.py").read_text(encoding="utf-8")
    assert set(GUILTY) == set(ast.literal_eval(re.search(r"^MISTAKES = (\(.*?\))", source, re.M | re.S).group(1)))


@pytest.mark.parametrize("mistake", GUILTY)
def test_mistake(space, mistake):
    name, rule = MISTAKES.get(mistake) or (SEARCHED_MISTAKES[mistake][1], None)
    found = space.play(name, [*PAPER, mistake])
    assert rule is None or found.get("rule") == rule, found.get("verdict")
    assert_verdict(found, *GUILTY[mistake])


@pytest.mark.parametrize("switch", SAME_IN_ENGINE)
def test_switch_in_a_stage(space, engine, switch):
    name, rule = MISTAKES[SAME_IN_ENGINE[switch]]
    found = space.play(name, [engine, switch])
    assert found.get("rule") == rule, found.get("verdict")


def test_no_op_entry_does_not_hide_a_forgotten_vote(space, engine):
    """A voter that has the leader's no-op entry would reject the second candidate for its shorter log."""
    found = space.play("persistence_05_vote", [engine, "vote_not_persisted"])
    assert found.get("rule") == "one vote a term", found


@pytest.mark.parametrize("switch", long_except(SWITCHES, "ack_before_sync"))
def test_switch_in_a_random_run(space, engine, switch):
    found = space.result("--no-scenarios --seeds 1..300 --shrink-time 0s", [engine, switch])
    assert_verdict(found, *SWITCHES[switch])
