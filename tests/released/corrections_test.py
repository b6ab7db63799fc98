"""Checks that a recording that replays differently names the corrections that concern its run, and no others."""
import pathlib

import pytest

from command_line import read_json, write

CORRECTED = {file.stem: file for file in pathlib.Path(__file__).resolve().parent.glob("*/corrected/*")}
MEMBERSHIP = {"stranded_joiner", "outdated_joiner", "sole_voter_read"}
# The corrections that concern each recording.
RECORDINGS = {
    "force_new_cluster_paper": {"forced_cluster"},
    "offered_snapshot_strands_joiner": MEMBERSHIP,
    "replaced_then_forced_alone": {"wipe_before_removal", "forced_cluster", *MEMBERSHIP},
    "sole_voter_joint_read": MEMBERSHIP,
    "torn_overwrite": {"torn_entry"},
    "torn_snapshot": {"torn_entry"},
    "wipe_before_removal": {"wipe_before_removal", *MEMBERSHIP},
}
OTHER_DIGEST = "0123456789abcdef"
SENTENCE = "The engine has been corrected since release {}. If that release or an earlier one recorded this run"


def action(at, do, **fields):
    return {"at": at, "do": do, **fields}


def failing_write(at, node):
    return action(at, "fail_disk", node=node, call="write", fault="error")


START = [action("10ms", "timeout", node="S1"), action("90ms", "isolate", node="S3"),
         action("100ms", "put", key="x", value="1")]
# Actions after START, and the corrections that concern them.
RUNS = {
    "no_faults": ([], set()),
    "plain_wipe": ([action("500ms", "crash", node="S3"), action("600ms", "wipe", node="S3"),
                    action("700ms", "restart", node="S3")], set()),
    "add_server": ([action("500ms", "add_server")], MEMBERSHIP),
    "change_after_the_end": ([action("2500ms", "remove_server")], set()),
    "change_without_its_trigger": ([{"when": "leaders == 3", "do": "remove_server"}], set()),
    "log_fails_after_snapshot": ([action("500ms", "snapshot", node="S1"), failing_write("600ms", "S1"),
                                  action("700ms", "put", key="x", value="2")], set()),
    "own_snapshot_fails": ([failing_write("500ms", "S1"), action("600ms", "snapshot", node="S1")],
                           {"failed_snapshot"}),
    "received_snapshot_fails": ([action("500ms", "snapshot", node="S1"), failing_write("600ms", "S3"),
                                 action("700ms", "heal_all")], {"failed_snapshot"}),
}


def check_message(call, file, expected):
    corrections = call.json(["run", "--json", file], None)["corrections"]
    assert sorted(one["name"] for one in corrections) == sorted(expected)
    story = call(["run", "--quiet", file], None).stdout
    assert (SENTENCE.format(9 if "torn_entry" in expected else 5) in story) == bool(expected)
    assert all(one["what"] in story for one in corrections)


def test_every_recording_is_listed():
    assert set(CORRECTED) == set(RECORDINGS)


@pytest.mark.parametrize("name", RECORDINGS)
def test_recording_of_a_bug_differs_and_names_the_corrections(call, name):
    file = CORRECTED[name]
    assert call.json(["run", "--json", file], None)["digest"] != read_json(file)["recording"]["digest"]
    check_message(call, file, RECORDINGS[name])


@pytest.mark.parametrize("name", RUNS)
def test_only_what_happens_in_the_run_counts(call, name):
    actions, expected = RUNS[name]
    scenario = {"raftarium": 8, "title": name, "duration": "3s", "actions": START + actions,
                "cluster": {"members": 3, "snapshot_keep_entries": 0}, "expect": [{"always": "leaders == 3"}]}
    # An unmet expectation alone is no sign of a correction.
    check_message(call, write("scenario.json", scenario), set())
    scenario["recording"] = {"at": "2s", "digest": OTHER_DIGEST}
    check_message(call, write("recording.json", scenario), expected)
