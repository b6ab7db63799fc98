"""Tests that the stages of the course kit fail the programs that they should, and only those."""
import json

import pytest

from check_support import FORWARDING, KIT, PAPER, QUIET, edited, grading, long_except

# The events or fields that a correct program leaves out, a scenario, and words of the verdict.
OMISSIONS = (
    ("cast_vote", "election_01_first", "no majority has reported cast_vote"),
    ("got_vote", "election_01_first", "has not reported got_vote"),
    ("candidate", "election_01_first", "has not reported candidate"),
    ("leader", "replication_01_one_write", "no server reports leader"),
    ("appended,committed", "replication_01_one_write", "no server reports committed"),
    ("appended", "replication_01_one_write", "has not reported it with its term in appended"),
    ("appended,@follower", "replication_01_one_write", "has not reported it with its term in appended"),
    ("committed,@follower", "replication_01_one_write", "never reports committed"),
    ("entry", "replication_01_one_write", "no reported entry has its text"),
    ("started", "persistence_02_leader_restarts", "has not reported started"),
    ("snapshot_restored", "snapshots_03_follower_behind", "nor a snapshot_restored"),
    ("state", "snapshots_01_first", "reports snapshot_taken without state"),
)


def test_a_candidate_has_voted_for_itself(space):
    found = space.play("election_06_two_candidates", [*QUIET, "got_vote", "vote_reset_in_term"])
    assert "for itself and for n2" in found.get("why", ""), found


@pytest.mark.parametrize("omitted, name, words", OMISSIONS, ids=[case[0] for case in OMISSIONS])
def test_omissions(space, omitted, name, words):
    found = space.play(name, [*QUIET, omitted])
    assert found.get("rule") == "events are reported" and words in found["why"], found.get("verdict")


@pytest.mark.parametrize("retry_ms", long_except(["20", "100", "1000"], "100"))
def test_write_that_is_forwarded_again(space, retry_ms):
    found = space.play("replication_03_cas", [*FORWARDING, retry_ms])
    assert found.get("rule") == "linearizability" and "forwarded again" in found["verdict"], found


@pytest.mark.parametrize("how", long_except(["0", "100 deduplicates"], "100 deduplicates"))
def test_correct_forwarding(space, how):
    found = space.play("replication_03_cas", [*FORWARDING, *how.split()])
    assert found.get("ok"), found.get("verdict")


def test_only_stages_demand_events(space):
    space.call(f"check {KIT}/stages/replication_01_one_write.json", [*QUIET, "appended,@follower"], 0, "ok: 1 run")


def test_correct_program_ignores_a_late_snapshot(space):
    found = space.play("snapshots_07_late_snapshot", PAPER)
    assert found.get("ok"), found.get("verdict")


def test_random_runs_have_snapshots(space):
    space.call("check --stage snapshots --seed 1 --record snapshots.ndjson", PAPER, 0, "ok: 1 run")
    recorded = space.text("snapshots.ndjson")
    assert all(word in recorded for word in ("snapshot_entries", "snapshot_taken"))


@pytest.mark.long
def test_whole_stage_of_snapshots(space):
    told = space.call("check --stage snapshots --no-earlier-stages", PAPER, 0, "ok: 50 runs")
    assert told.count("ok   ") == 12, told


def test_points(space):
    """Without --stage, the four stages of earlier releases count."""
    (space.folder / "nothing").mkdir()
    (space.folder / "nothing/notes.txt").write_text("soon", encoding="utf-8")
    for option, stages in (("", ["election", "replication", "persistence", "reads"]),
                           ("--stage snapshots", ["snapshots"])):
        space.run(f"{grading()} nothing {option} --results points.json")
        tests = json.loads(space.text("points.json"))["tests"]
        assert [(test["name"], test["max_score"]) for test in tests] == [(stage, 16) for stage in stages]


# Skeleton: a statement that runs at the start, and a replacement that reports a snapshot.
SNAPSHOT_EDITS = {
    "python/raft.py": ('self.log("started with", init["saved"])',
                       'self.tell_snapshot("snapshot_taken", 7, 2, {"b": 1, 10: 2})'),
    "go/raft.go": ('log.Println("started with", init["saved"])',
                   'tellSnapshot("snapshot_taken", 7, 2, Body{"b": 1, "10": 2})'),
    "cpp/raft.cpp": ("std::cerr << \"started with \" << init[\"saved\"] << '\\n'",
                     'tell_snapshot("snapshot_taken", 7, 2, {{"b", 1}, {"10", 2}})'),
}


@pytest.mark.parametrize("source", long_except(SNAPSHOT_EDITS, "python/raft.py"))
def test_skeleton_reports_a_snapshot_with_sorted_keys(space, source):
    file = space.folder / source.split("/")[1]
    file.write_text(edited((KIT / source).read_text(encoding="utf-8"), SNAPSHOT_EDITS[source]), encoding="utf-8")
    found = space.result("--no-scenarios --record told.ndjson", space.program(file))
    assert "a snapshot up to entry 7, but its commit index is 0" in found.get("why", ""), found.get("verdict")
    assert '{\\"10\\":2,\\"b\\":1}' in space.text("told.ndjson").replace(" ", "")
