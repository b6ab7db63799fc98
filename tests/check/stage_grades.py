"""Tests that the stages of the course kit fail the programs that they should, and only those."""
import functools
import json
import pathlib
import shutil
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
SCENARIOS = HERE.parents[1] / "assets/kit/stages"
PAPER = [sys.executable, "-S", str(HERE / "paper_raft.py")]
QUIET = [sys.executable, "-S", str(HERE / "quiet_raft.py")]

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
SWITCHES = {
    "stale_answer_counts": "stale_reply_counts", "commit_not_clamped": "commit_past_new_entries",
    "read_before_commit": "read_before_commit", "vote_forgotten": "vote_reset_in_term",
}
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


def play(checks, name, program):
    return play_once(checks, name, tuple(program))


@functools.cache
def play_once(checks, name, program):
    """guilty_steps.py reads the verdicts of the same runs."""
    return checks.result(f"{SCENARIOS}/{name}.json --stage {name.split('_')[0]}", program)


def mistakes(checks):
    for mistake, (name, rule) in MISTAKES.items():
        found = play(checks, name, [*PAPER, mistake])
        checks.check(found.get("rule") == rule, f"{name} shows {mistake}", found.get("verdict"))
    for switch, mistake in SWITCHES.items():
        name, rule = MISTAKES[mistake]
        found = play(checks, name, [checks.engine, switch])
        checks.check(found.get("rule") == rule, f"{name} shows the switch {switch}", found.get("verdict"))
    found = play(checks, "election_06_two_candidates", [*QUIET, "got_vote", "vote_reset_in_term"])
    checks.check("for itself and for n2" in found.get("why", ""), "a candidate has voted for itself", found)


def omissions(checks):
    for omitted, name, words in OMISSIONS:
        found = play(checks, name, [*QUIET, omitted])
        checks.check(found.get("rule") == "events are reported" and words in found["why"],
                     f"{name} demands {omitted}", found.get("verdict"))
    checks.call(f"check {SCENARIOS}/replication_01_one_write.json", [*QUIET, "appended,@follower"], 0, "ok: 1 run")


def correct_program(checks):
    found = play(checks, "snapshots_07_late_snapshot", PAPER)
    checks.check(found.get("ok"), "a correct program ignores a late snapshot", found.get("verdict"))
    checks.call("check --stage snapshots --seed 1 --record snapshots.ndjson", PAPER, 0, "ok: 1 run")
    recorded = checks.text("snapshots.ndjson")
    checks.check(all(word in recorded for word in ("snapshot_entries", "snapshot_taken")), "random runs have snapshots")
    if checks.long:
        told = checks.call("check --stage snapshots", PAPER, 0, "ok: 50 runs")
        checks.check(told.count("ok   ") == 12, "snapshots has a dozen scenarios", told)


def points(checks):
    """Without --stage, the four stages of earlier releases count."""
    (checks.folder / "nothing").mkdir()
    (checks.folder / "nothing/notes.txt").write_text("soon", encoding="utf-8")
    for option, stages in (("", ["election", "replication", "persistence", "reads"]),
                           ("--stage snapshots", ["snapshots"])):
        checks.run(f"grade --programs nothing {option} --results points.json")
        tests = json.loads(checks.text("points.json"))["tests"]
        checks.check([(test["name"], test["max_score"]) for test in tests] == [(stage, 16) for stage in stages],
                     f"grade {option} counts {len(stages)} of the stages", tests)


def skeletons(checks):
    """Each skeleton reports equal states as equal texts, whatever the order of their keys."""
    kit, folder = SCENARIOS.parent, checks.folder
    for source, old, new, build in (
            ("python/raft.py", 'self.log("started with", init["saved"])',
             'self.tell_snapshot("snapshot_taken", 7, 2, {"b": 1, 10: 2})', None),
            ("go/raft.go", 'log.Println("started with", init["saved"])',
             'tellSnapshot("snapshot_taken", 7, 2, Body{"b": 1, "10": 2})', ["go", "build"]),
            ("cpp/raft.cpp", "std::cerr << \"started with \" << init[\"saved\"] << '\\n'",
             'tell_snapshot("snapshot_taken", 7, 2, {{"b", 1}, {"10", 2}})', ["g++", "-std=c++20"])):
        if build and not checks.long:
            continue
        if build and not shutil.which(build[0]):
            checks.skip(f"{source}: {build[0]} is not installed")
            continue
        file = folder / f"snapshot_{source.split('/')[1]}"
        file.write_text((kit / source).read_text(encoding="utf-8").replace(old, new), encoding="utf-8")
        if build:
            subprocess.run([*build, "-o", f"{file}.out", str(file)], check=True)
        found = checks.result("--record told.ndjson", [f"{file}.out"] if build else [sys.executable, "-S", str(file)])
        checks.check("a snapshot up to entry 7, but its commit index is 0" in found.get("why", ""),
                     f"{source} reports a snapshot", found.get("verdict"))
        checks.check('{\\"10\\":2,\\"b\\":1}' in checks.text("told.ndjson").replace(" ", ""),
                     f"{source} sorts the state's keys", checks.text("told.ndjson")[-600:])


def run(checks):
    for test in (mistakes, omissions, correct_program, points, skeletons):
        test(checks)
