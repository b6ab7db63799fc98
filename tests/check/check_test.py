"""Uses `raftarium check` and `grade --programs` as students and teachers do."""
import json
import os
import subprocess
import xml.dom.minidom
import zipfile

import pytest

from check_support import HERE, KIT, ODD, PAPER, SKELETONS, grading, long_except, needs_system_python, write

STAGES = ("election", "replication", "persistence", "reads")
SCENARIOS = [file.stem for stage in STAGES for file in sorted((KIT / "stages").glob(f"{stage}_*.json"))]

VOTES = {"one vote a term", "election safety"}
LOGS = {"leader completeness", "state machine safety", "linearizability", "committed entries stay",
        "commit by a majority"}
STUCK = {"a leader is elected", "requests are answered", "followers catch up", "exchanges end"}
# The rules that each bug switch breaks first. engine/tools/check/README.md says why the other switches are missing.
BUGS = {
    "old_term_commits": LOGS, "vote_not_persisted": VOTES, "vote_forgotten": VOTES, "second_vote": VOTES,
    "log_not_compared": {"leader completeness"}, "late_votes_count": VOTES | {"election by a majority"},
    "half_is_enough": {"election by a majority"}, "ack_before_sync": LOGS | VOTES | {"monotonic term"},
    "stale_append_truncates": LOGS | {"followers catch up"}, "read_before_commit": {"linearizability"},
    "read_without_quorum": {"linearizability"}, "vote_kept": STUCK, "equal_log_refused": STUCK,
    "own_not_durable": LOGS, "conflict_kept": LOGS, "commit_not_clamped": LOGS | {"followers catch up"},
    "match_from_hint": LOGS, "stale_answer_counts": LOGS, "probe_stays_put": STUCK, "window_not_freed": STUCK,
}
# Mistake: its rules, and the directed scenario that shows it.
MISTAKES = {
    "vote_not_saved": (VOTES, "persistence_05_vote"),
    "old_entries_counted": (LOGS, "replication_10_figure_8"),
    "timer_reset_by_any_message": ({"a leader is elected"}, "replication_09_fast_laggard"),
    "next_never_lowered": (STUCK, "replication_05_next_goes_back"),
    "answer_before_commit": ({"linearizability"}, "replication_06_minority_write"),
}


def test_our_engine(space, engine, long):
    runs = 2000 if long else 50
    space.call(f"check --no-scenarios --seeds 1..{runs}", [engine], 0, f"ok: {runs:,} runs")


@pytest.mark.long
@pytest.mark.parametrize("profile", ["calm", "network", "clocks", "disks", "liveness"])
def test_our_engine_in_a_profile(space, engine, profile):
    space.call(f"check --no-scenarios --seeds 1..200 --profile {profile}", [engine], 0, "ok: 200 runs")


@pytest.mark.parametrize("name", long_except(SCENARIOS, *SCENARIOS[::6]))
def test_our_engine_in_a_stage(space, engine, name):
    space.call(f"check {KIT}/stages/{name}.json --stage {name.split('_')[0]}", [engine], 0, "ok: 1 run")


@pytest.mark.parametrize(
    "bug", long_except(BUGS, "second_vote", "log_not_compared", "read_without_quorum", "probe_stays_put"))
def test_bug_switch(space, engine, bug):
    found = space.result("--no-scenarios --seeds 1..3000 --shrink-time 0s", [engine, bug])
    assert found.get("rule") in BUGS[bug], found.get("verdict")


def test_paper_raft(space, long):
    space.call("check --seeds 1..300" if long else "check --no-scenarios --seeds 1..4", PAPER, 0, "ok: ")


@pytest.mark.parametrize("stage", long_except(STAGES, "election"))
def test_paper_raft_in_a_stage(space, long, stage):
    told = space.call(f"check --stage {stage}" + (" --no-earlier-stages" if long else " --seed 1"), PAPER, 0, "ok: ")
    assert not long or told.count("ok   ") == 12, told


@pytest.mark.parametrize("mistake", MISTAKES)
def test_scenario_shows_mistake(space, mistake):
    rules, name = MISTAKES[mistake]
    found = space.result(f"{KIT}/stages/{name}.json", [*PAPER, mistake])
    assert found.get("rule") in rules, found.get("verdict")


@pytest.mark.parametrize("bug", long_except([*MISTAKES, "log_not_compared"], "log_not_compared"))
def test_bug_is_found_shrunk_and_replayed(space, engine, bug):
    program, rules = ([*PAPER, bug], MISTAKES[bug][0]) if bug in MISTAKES else ([engine, bug], BUGS[bug])
    found = space.result("--no-scenarios --seeds 1..500 --shrink-time 3600s", program)
    assert found.get("rule") in rules and found["actions"] <= 12, found.get("verdict")
    space.call(f"check {found.get('scenario')}", program, 1, f"Broken: {found.get('rule')}.")
    space.call(f"check --seed {found.get('seed')}", program, 1, f"Broken: {found.get('rule')}.")


def test_an_earlier_recording_is_kept(space):
    (space.folder / "check_persistence_05_vote.ndjson").write_text("an earlier failure", encoding="utf-8")
    space.call(f"check {KIT}/stages/persistence_05_vote.json", [*PAPER, "vote_not_saved"], 1, ".backup-1.ndjson")
    assert space.text("check_persistence_05_vote.backup-1.ndjson") == "an earlier failure"


def test_verdict_and_exports_of_its_recording(space):
    told = space.call(f"check {KIT}/stages/persistence_05_vote.json", [*PAPER, "vote_not_saved"], 1)
    wanted = ("n3 votes in term 1 for n1 and for n2", "n3 gets from n1: request_vote", "crash n3",
              "n3 | found term 1 and vote None", "n3 gets from n2: request_vote", "the vote is not persisted")
    places = [told.find(words) for words in wanted]
    assert -1 not in places and places == sorted(places), told
    guide = (KIT / "students.md").read_text(encoding="utf-8")
    shown = [line.strip() for line in told.split("\n") if " s  " in line]
    assert all(line in guide for line in shown), told
    recording = "check_persistence_05_vote.ndjson"
    space.call(f"check {recording}", [], 1, told[told.index("Broken"): told.index("Usual")])
    space.call(f"check {recording}", PAPER, 0, "ok: 1 run")
    space.call(f"export {recording} -f story", [], 0, "n2 leads term 1", "Broken: ")
    space.call(f"export {recording} -f markdown", [], 0, "\n    Broken: ")
    space.call(f"export {recording} -f shiviz", [], 0, 'n3 {"n1":')
    space.call(f"export {recording} -f etcd-tla", [], 2, "inner state")
    svg = xml.dom.minidom.parseString(space.call(f"export {recording} -f svg", [], 0, "S1 to S3: request_vote"))
    assert sum(g.getAttribute("class") == "leader" for g in svg.getElementsByTagName("g")) >= 2
    space.call(f"export {recording} -f events -o events.ndjson", [], 0)
    space.call("logs events.ndjson", [], 1, "both lead term 1")
    (space.folder / "cut.ndjson").write_text("".join(space.text(recording).splitlines(True)[:20]), encoding="utf-8")
    space.call("export cut.ndjson -f story", [], 2, "cut.ndjson: expected", "got 19")


def test_same_bytes(space, long):
    """More runs than cores at once are each other's load."""
    count = 2 + (os.cpu_count() or 1) if long else 3
    words = [space.cli, "check", "--seed", "5", "--record"]
    runs = [subprocess.Popen([*words, f"same{i}.ndjson", "--", *PAPER], cwd=space.folder, stdout=subprocess.DEVNULL)
            for i in range(count)]
    statuses = {run.wait() for run in runs}
    assert statuses == {0} and len({space.text(f"same{i}.ndjson") for i in range(count)}) == 1


def test_warning_if_runs_differ(space):
    space.call("check --seed 1 --profile calm", [*ODD, "chance"], 0, "does not repeat exactly", "differ at line",
               "hello")


ONE_WRITE = {"at_ms": 200, "do": "put", "key": "1", "value": "7", "through": "S3"}
ODD_PROGRAMS = (
    ("prints", "", "Line 3 of the standard output of n2 is not JSON", "n2 | about to prints"),
    ("hangs", "--answer-timeout 3s", "n2 has not printed tick_ok within 3 s", "n2 | about to hangs"),
    ("dies", "", "n2 ended with exit status 1", "KeyError: 'no such peer'"),
    ("eats", "--memory-mb 200", "n2 ended with exit status 1", "MemoryError"),
    ("floods", "", "n2 prints more than 10000 lines"),
    ("long_line", "", "n2 prints a line of more than 4 MiB"),
    ("nobody", "", "has an unknown destination"),
    ("wrong_answer", "", "n1 answers c1 with done; expected write_ok or error"),
    ("definite", "", "Broken: linearizability", "error (code 14)"),
)


@pytest.mark.parametrize("case", ODD_PROGRAMS, ids=lambda case: case[0])
def test_odd_programs(space, case):
    space.scenario("quiet", ONE_WRITE)
    how, options, *said = case
    space.call(f"check quiet.json {options}", [*ODD, how], 1, *said)


@pytest.mark.parametrize("how", ["indefinite", "no_code"])
def test_indefinite_error(space, how):
    space.scenario("quiet", ONE_WRITE)
    space.call("check quiet.json", [*ODD, how], 0, "ok: 1 run")


def test_program_without_events(space):
    space.call("check --seed 1", [*ODD, "service"], 0, "only the clients' results")


def test_wrong_command_line(space):
    space.call("check", ["./missing"], 2, "./missing cannot be started: No such file")
    space.call("check", ["true"], 1, "n1 ended with exit status 0")
    space.call("check", [], 2, "expected a program after --")
    space.call("check --stage elections", PAPER, 2, 'did you mean "election"')


def test_folder_survives_a_crash_but_not_a_wipe(space):
    put = {"at_ms": 10, "do": "put", "key": "x", "value": "5", "through": "S1"}
    crash, wipe, restart = ({"at_ms": 50, "do": do, "node": "S1"} for do in ("crash", "wipe", "restart"))
    space.scenario("restart", put, crash, restart)
    space.scenario("wipe", put, crash, wipe, restart)
    space.call("check restart.json", [*ODD, "folder"], 0)
    space.call("check restart.json", [*ODD, "memory"], 1, "Broken: linearizability")
    space.call("check wipe.json", [*ODD, "folder"], 1, "Broken: linearizability")


def test_real_time(space):
    space.scenario("real", {"at_ms": 10, "do": "load", "key": "1", "count": 20, "clients": 2, "through": "S2"},
                   {"at_ms": 200, "do": "pause", "node": "S3"}, {"at_ms": 300, "do": "crash", "node": "S2"})
    space.call("check real.json --record real.ndjson", [*ODD, "real"], 0, "ok: 1 run")
    assert '"real_time":true' in space.text("real.ndjson")


def test_stale_read_in_real_time(space):
    space.scenario("stale", {"at_ms": 0, "do": "put", "key": "1", "value": "5", "through": "S1"},
                   {"at_ms": 0, "do": "read", "key": "2", "through": "S3"},
                   {"when": {"request_done": {"request": 1}}, "do": "read", "key": "1", "through": "S2"},
                   duration_ms=2000)
    space.call("check stale.json", [*ODD, "real_stale"], 1, "Broken: linearizability", "does not repeat")


def test_real_time_has_no_forced_timeout(space):
    space.scenario("clock", {"at_ms": 0, "do": "timeout", "node": "S1"})
    space.call("check clock.json", [*ODD, "real"], 2, "actions[0]: timeout: a program in real time has")


def test_unfit_scenario(space):
    space.scenario("unfit", {"at_ms": 1, "do": "damage", "node": "S1", "file": "a.wal", "offset": 0, "bit": 1},
                   {"when": "leaders == 1", "do": "heal_all"}, cluster={"bugs": ["second_vote"]})
    space.call("check unfit.json", PAPER, 2, "actions[0]: damage: a program's files", "actions[1].when",
               "cluster.bugs")


def test_built_in_scenario(space):
    space.call(f"check {KIT}/../scenarios/leader_crash.json --story", PAPER, 0, "restart n", "leads term 2",
               "so it is not judged")


def test_hung_sync(space):
    space.scenario("hung", {"at_ms": 0, "do": "set_disk", "sync_min": "1m"}, {"at_ms": 500, "do": "set_disk"},
                   raftarium=7)
    space.call("check hung.json", PAPER, 0, "ok: 1 run")


def test_timeout_range(space):
    space.scenario("range", raftarium=7, cluster={"election_timeout": ["200ms", "260ms"]})
    space.call("check range.json --record range.ndjson", [*ODD, "plain"], 0, "ok: 1 run")
    assert '"election_timeout_ms":200,"election_timeout_max_ms":260' in space.text("range.ndjson")


@pytest.mark.parametrize("source", SKELETONS)
def test_skeleton_is_short(source):
    assert (KIT / source).read_text(encoding="utf-8").count("\n") <= 80


@pytest.mark.parametrize("source", long_except(SKELETONS, "python/raft.py"))
def test_skeleton_runs(space, source):
    space.scenario("empty")
    space.call("check empty.json", space.program(KIT / source), 1, "Broken: requests are answered", "not the leader")


def test_grades_of_broken_submissions(space, monkeypatch):
    write(space.folder / "class", {
        "=empty/notes.txt": "soon",
        "broken/run.sh": "", "broken/build.sh": "echo raft.c:1: expected a semicolon; exit 1",
        "limits/run.sh": 'echo "uid $(id -u) files $(ulimit -f) home $HOME. $GRADER_ONLY." >&2'})
    monkeypatch.setenv("GRADER_ONLY", "visible")
    told = space.call(f"{grading()} class --explain --out grades.csv", [], 1, "broken: 0 of 64",
                      "expected a semicolon", "expected one of the files run.sh", "files 524288", "/n1. .")
    assert "uid 0 " not in told, told
    assert "'=empty,0,0,0,0,0,64" in space.text("grades.csv")
    space.call("grade class --stage reads", [], 2, "--programs")


@needs_system_python
def test_results_for_gradescope(space, long):
    with zipfile.ZipFile(space.folder / "ada.zip", "w") as ada:
        ada.write(KIT / "python/raft.py", "work/raft.py")
        ada.write(HERE / "paper_raft.py", "work/paper_raft.py")
        ada.writestr("work/run.sh", "exec /usr/bin/python3 -S paper_raft.py answer_before_commit")
    stages = "--stage replication" + (" --stage election" if long else "")
    space.call(f"{grading()} ada.zip {stages} --results results.json", [], 0)
    replication, *election = json.loads(space.text("results.json"))["tests"]
    assert 0 < replication["score"] < replication["max_score"] == 16, replication
    assert all(e["score"] == 16 for e in election), replication
    assert "Broken: linearizability" in replication["output"], replication
