#!/usr/bin/env python3
"""twins.py COMMAND...: plays every pair of twins with COMMAND run --json and checks that their outcomes differ.

Twins are two scenarios with the same story, one of them with a remedy. They have the same seed and differ only in the
fields listed here. Neither may meet the other's expectations. Each description must mention the other's title, so that
readers find it. Prints one line per failed pair, and "N passed, N failed" last.
"""
import json
import os
import re
import subprocess
import sys
import tempfile

FOLDER = "assets/scenarios"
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
    with open(os.path.join(FOLDER, name + ".json"), encoding="utf-8") as source:
        scenario = json.load(source)
    scenario.pop("moments", None)
    return scenario


def play(command, folder, scenario):
    """The outcome, or the error if the file is refused."""
    path = os.path.join(folder, "twin.json")
    with open(path, "w", encoding="utf-8") as out:
        json.dump(scenario, out)
    done = subprocess.run(command + ["run", "--json", path], capture_output=True, text=True, check=False)
    return json.loads(done.stdout) if done.stdout else {"expectations": [], "ok": False, "error": done.stderr}


def differences(one, other):
    """The differences of two scenarios: names of fields of the cluster, "seed" and "actions"."""
    first, second = one.get("cluster", {}), other.get("cluster", {})
    found = {field for field in {*first, *second} if first.get(field) != second.get(field)}
    found |= {field for field in ("seed", "actions") if one.get(field) != other.get(field)}
    return found


def judge(command, folder, names, allowed):
    complaints = []
    scenarios = [load(name) for name in names]
    found = differences(*scenarios)
    for scenario, other in zip(scenarios, reversed(scenarios)):
        if f'"{other["title"]}"' not in scenario["description"]:
            complaints.append(f"\"{scenario['title']}\" does not name \"{other['title']}\"")
    if found != set(allowed):
        complaints.append(f"they differ in {sorted(found)}, expected {sorted(allowed)}")
    for name, scenario in zip(names, scenarios):
        if not play(command, folder, scenario)["ok"]:
            complaints.append(f"{name} does not pass")
    for (name, scenario), (other_name, other) in zip(zip(names, scenarios), reversed(list(zip(names, scenarios)))):
        longest = max(scenario["duration_ms"], other["duration_ms"])
        crossed = dict(scenario, expect=other["expect"], duration_ms=longest)
        outcome = play(command, folder, crossed)
        if all(verdict["met"] for verdict in outcome["expectations"]):
            why = outcome.get("error", "it does")
            complaints.append(f"{name} was to break what {other_name} expects: {why}")
    return complaints


def main():
    command = sys.argv[1:]
    passed = failed = 0
    with tempfile.TemporaryDirectory() as folder:
        for *names, allowed in TWINS:
            complaints = judge(command, folder, names, allowed)
            if complaints:
                failed += 1
                print(f"FAIL {' and '.join(names)}: " + "; ".join(complaints))
            else:
                passed += 1
    scenarios = {file: load(file.removesuffix(".json")) for file in sorted(os.listdir(FOLDER))
                 if file.endswith(".json") and file != "schema.json"}
    titles = {scenario["title"] for scenario in scenarios.values()}
    for file, scenario in scenarios.items():
        for named in re.findall('"([^"]+)"', scenario["description"]):
            if named not in titles:
                failed += 1
                print(f"FAIL {file} names \"{named}\", and no scenario has that title")
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
