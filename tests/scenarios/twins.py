"""Plays every pair of twins and checks that their outcomes differ.

Twins are two scenarios with the same story, one of them with a remedy. They have the same seed and differ only in the
fields listed here. Neither may meet the other's expectations. Each description must mention the other's title, so that
readers find it.
"""
import re

import pytest

from command_line import BUILT_IN, read_json, write

# The scenario with the problem, the one with the remedy, and the differences: fields of the cluster, or "actions".
TWINS = [
    ("applied_index_apart", "applied_index_with_store", ["bugs"]),
    ("blank_return", "blank_return_as_learner", ["actions"]),
    ("disruptive_returner", "returner_with_prevote", ["pre_vote", "check_quorum"]),
    ("impatient_and_behind", "impatient_with_prevote", ["pre_vote"]),
    ("two_deleted_at_once", "two_deleted_in_order", ["actions"]),
    ("figure_8_overwritten", "figure_8_committed", ["actions"]),
    ("leader_without_quorum", "leader_checks_quorum", ["check_quorum"]),
    ("lease_read_slow_clock", "read_index_slow_clock", ["actions", "lease_reads", "request_deadline_us"]),
    ("lock_without_fence", "lock_with_fence", ["actions"]),
    ("long_log_catch_up", "snapshot_catch_up", ["snapshot_entries", "snapshot_part_bytes"]),
    ("lying_sync", "honest_sync", ["actions"]),
    ("narrow_link", "narrow_link_small_messages", ["max_size_per_msg"]),
    ("new_cluster_forced", "new_cluster_by_the_longest", ["actions"]),
    ("no_stable_leader", "stable_with_prevote", ["pre_vote"]),
    ("partial_partition", "partial_partition_mended", ["pre_vote", "check_quorum"]),
    ("retry_without_session", "retry_with_session", ["actions"]),
    ("slow_disk", "slow_disk_handed_over", ["actions"]),
    ("slow_disk_blocks", "slow_disk_beside", ["storage"]),
    ("slow_leader", "slow_leader_handed_over", ["actions"]),
    ("stuck_behind_follower", "loyal_follower", ["own"]),
    ("two_changes_at_once", "second_change_waits", ["bugs"]),
    ("uncommitted_without_limit", "uncommitted_limit", ["max_uncommitted_size"]),
]


def load(name):
    """The scenario without its moments, which describe it but do not affect the outcome."""
    scenario = read_json(BUILT_IN[name])
    scenario.pop("moments", None)
    return scenario


def differences(one, other):
    """The differences of two scenarios: names of fields of the cluster, "seed" and "actions"."""
    first, second = one.get("cluster", {}), other.get("cluster", {})
    found = {field for field in {*first, *second} if first.get(field) != second.get(field)}
    found |= {field for field in ("seed", "actions") if one.get(field) != other.get(field)}
    return found


@pytest.mark.parametrize("problem, remedy, allowed", TWINS, ids=[names[0] for names in TWINS])
def test_twins_differ(call, problem, remedy, allowed):
    scenarios = [load(problem), load(remedy)]
    assert differences(*scenarios) == set(allowed)
    for scenario, other in zip(scenarios, reversed(scenarios)):
        assert f'"{other["title"]}"' in scenario["description"]
        longest = max(scenario["duration_ms"], other["duration_ms"])
        crossed = dict(scenario, expect=other["expect"], duration_ms=longest)
        assert call.json(["run", "--json", write("twin.json", scenario)])["ok"]
        verdicts = call.json(["run", "--json", write("twin.json", crossed)], 1)["expectations"]
        assert not all(verdict["met"] for verdict in verdicts), f"{scenario['title']}: meets its twin's expectations"


def test_descriptions_quote_only_titles():
    scenarios = [load(name) for name in BUILT_IN]
    quoted = {named for scenario in scenarios for named in re.findall('"([^"]+)"', scenario["description"])}
    assert quoted <= {scenario["title"] for scenario in scenarios}
