"""`raftarium check --lab 6.5840`, with the solution in lab_raft."""
import json
import os
import shutil
import subprocess

import pytest

from check_support import HERE, KIT, assert_verdict, edited, grade, grading, long_except, tarred, write

STAND_INS = KIT / "6.5840"
SOLUTION = (HERE / "lab_raft/raft.go").read_text(encoding="utf-8")
TESTED_GO = ("go1.25", "go1.26")
ADVICE = "install Go 1.26 from https://go.dev/dl/"
DRAW = "rand.Intn(300)"

LOGS = {"state machine safety", "linearizability"}
# Mistake: the rules that it may break first, its guilty lines as patterns in their order, and its cause.
MISTAKES = {
    "logs_not_compared": (LOGS, [r"RequestVote \(", "<- a vote for a log that .* has acknowledged entry"],
                          "Likely cause: a voter does not compare logs"),
    "entries_not_saved": (LOGS, [r"AppendEntriesReply .*<- entry \d+ is not saved", r"restart n\d", "<- .*has acknow"],
                          "Likely cause: entries are acknowledged or counted before they are persisted"),
    "conflict_kept": (LOGS, [r"AppendEntries \(.*<- has entry .* keeps its own"],
                      "Likely cause: a follower keeps a conflicting entry"),
    "next_never_lowered": ({"requests are answered", "followers catch up"},
                           ["Success false", r"AppendEntries \(.*<- begins at the same index"],
                           "Likely cause: the leader does not decrement nextIndex"),
    "snapshot_erased": ({"entries are applied in order"}, ["Save is called without the snapshot", r"restart n\d"],
                        "Likely cause: Save is called without the current snapshot"),
}
# Further mistakes that the messages reveal: the edits that plant them, the guilty lines and the cause.
EDITED_MISTAKES = {
    "always_truncates": ([("\tindex, isChanged := args.PrevIndex, false\n",
                           "index, isChanged := args.PrevIndex, true\n"
                           "if index >= rf.commit {\nrf.Log = rf.Log[:index-rf.Base+1]\n}\n")],
                         ["<- late", "<- .*has acknowledged entry"],
                         "Likely cause: a follower truncates its log without a conflict"),
    "previous_not_compared": ([(" || args.PrevIndex > rf.Base && rf.termAt(args.PrevIndex) != args.PrevTerm", "")],
                              [r"AppendEntries \(.*<- accepted, although the logs differ"],
                              "Likely cause: a follower accepts an AppendEntries without comparing"),
    "commit_too_far": ([("prev, end := rf.next[peer]-1, rf.last()\n",
                         "prev, end := rf.next[peer]-1, rf.last()\nif rand.Intn(2) == 0 {\nend = prev\n}\n"),
                        ("rf.Log[prev-rf.Base+1:]", "rf.Log[prev-rf.Base+1:end-rf.Base+1]"),
                        ("if args.Commit < index {", "if index = rf.last(); args.Commit < index {")],
                       ["commits entry .*<- the AppendEntries reaches only"],
                       "Likely cause: a follower commits beyond the last entry"),
}


def with_imports(text, *imports):
    return edited(text, ('\t"os"\n', '\t"os"\n' + "".join(f"\t{one}\n" for one in imports)))


def starting_with(statements):
    return edited(SOLUTION, ("go rf.ticker()", f"{statements}\ngo rf.ticker()"))


def contents(folder):
    return {path: (path.stat().st_mtime_ns, path.is_file() and path.read_bytes()) for path in folder.rglob("*")}


def lab_of_2025(space, name, solution=SOLUTION):
    """The other files stand for the lab's own. They do not compile, so they must be left out."""
    write(space.folder / name / "src", {
        "go.mod": "module 6.5840\n\ngo 1.22\n\nrequire example.com/unused v1.0.0\n",
        "raft1/raft.go": solution,
        "raft1/server.go": "package raft\n\ntype rfsrv struct{ missing }\n",
        "raft1/test.go": 'package raft\n\nimport "testing"\n\nvar _ = missing\n',
        "raft1/raft_test.go": "package raft\n\nvar _ = missing\n",
        "labrpc/labrpc.go": "package labrpc\n\nvar _ = missing\n"})
    return f"--lab 6.5840 {name}"


def lab_before_2025(space, name, module):
    solution = edited(SOLUTION, ('\t"6.5840/raftapi"\n\ttester "6.5840/tester1"\n', '\t"6.5840/timing"\n'),
                      ('"6.5840/', f'"{module}/'), ("raftapi.Raft", "*Raft"), ("raftapi.", ""), ("tester.", ""),
                      ("100 * time.Millisecond", "timing.Heartbeat"))
    write(space.folder / name / "src", {
        "go.mod": f"module {module}\n\ngo 1.15\n",
        "raft/raft.go": solution,
        "raft/server.go": "package raft\n\ntype ApplyMsg struct {\nOwnField, CommandValid, SnapshotValid bool\n"
                          "Command interface{}\nSnapshot []byte\nCommandIndex, SnapshotIndex, SnapshotTerm int\n}\n",
        "raft/config.go": 'package raft\n\nimport "testing"\n\nvar _ = missing\n',
        "raft/persister.go": "package raft\n\ntype Persister struct{ missing }\n",
        "timing/timing.go": 'package timing\n\nimport "time"\n\nconst Heartbeat = 100 * time.Millisecond\n'})
    return f"--lab 6.5840 {name}"


def go_env(name):
    return subprocess.run(["go", "env", name], capture_output=True, text=True, check=False).stdout.strip()


@pytest.fixture
def go(conda, monkeypatch):
    """Puts a Go on the PATH with which virtual time is known to work."""
    if not (shutil.which("go") and go_env("GOVERSION").startswith(TESTED_GO)):
        monkeypatch.setenv("PATH", str(conda("go") / "bin"), prepend=os.pathsep)


@pytest.fixture
def go_claims(space, monkeypatch):
    """Returns a function that puts a `go` on the PATH that lies about its version, and otherwise runs the real one."""
    def claim(version, root="$(go env GOROOT)"):
        write(space.folder, {"bin/go": f'#!/bin/sh\nPATH="${{PATH#*:}}"\n[ "$1" = env ] || exec go "$@"\n'
                             f'echo {version}; echo "{root}"\n'})
        (space.folder / "bin/go").chmod(0o755)
        monkeypatch.setenv("PATH", str(space.folder / "bin"), prepend=os.pathsep)

    return claim


def test_bad_input(space, go_claims):
    lab = lab_of_2025(space, "lab")
    (space.folder / "no_lab").mkdir()
    space.call("check --lab 6.006 lab", [], 2, '--lab: expected 6.5840, got "6.006"')
    space.call("check --lab 6.5840 nowhere", [], 2, "nowhere: No such file")
    space.call("check --lab 6.5840 no_lab", [], 2, "no_lab: expected a folder with the lab's src/raft1")
    space.call(f"check {lab}", ["true"], 2, "expected no program after --")
    go_claims("go1.17.2", "/")
    space.call(f"check {lab}", [], 2, "expected Go 1.18 or newer on the PATH, got go1.17.2")


def test_solution_passes_and_is_not_changed(space, long, go):
    lab = lab_of_2025(space, "new")
    before = contents(space.folder / "new")
    runs = 500 if long else 4
    space.call(f"check {lab} --seeds 1..{runs} {'' if long else '--no-scenarios'}", [], 0,
               "Building src/raft1", "in virtual time", f"ok: {runs} runs")
    assert contents(space.folder / "new") == before


def test_layout_before_2025(space, go):
    space.call(f"check {lab_before_2025(space, 'old', '6.5840')} --no-scenarios --seeds 1..2", [], 0,
               "in virtual time", "ok: 2 runs")


@pytest.mark.long
def test_layout_before_2023(space, go):
    space.call(f"check {lab_before_2025(space, 'older', '6.824')}/src/raft --seed 1", [], 0, "ok: 1 run")


def test_annotations_appear_in_the_story(space, go):
    calls = """var start int64 = tester.GetAnnotatorTimestamp()
               tester.AnnotatePoint("server", "made", "a point")
               tester.PostAnnotatorInfoInterval(start, "made", "an interval")"""
    space.scenario("empty")
    space.call(f"check empty.json {lab_of_2025(space, 'lab', starting_with(calls))} --story", [], 0,
               "n1 | server: made (a point)", "n1 | info: made (an interval)")


def test_newer_go_gets_virtual_time(space, go, go_claims):
    go_claims("go1.99.0")
    space.call(f"check {lab_of_2025(space, 'lab')} --no-scenarios --seeds 1..2", [], 0,
               "go1.99.0", "in virtual time", "ok: 2 runs")


@pytest.mark.long
def test_default_finds_a_forgotten_vote(space, go):
    lab = lab_of_2025(space, "lab", starting_with("rf.VotedFor = nobody"))
    replay = f"check check_persistence_05_vote.json --stage persistence {lab}"
    space.call(f"check {lab}", [], 1, "Stage replication: 12 of 12", "FAIL The vote survives", replay)
    space.call(replay, [], 1, "Broken: election safety")


def test_lowered_term_is_blamed_on_the_reply(space, go):
    adopts = "if rf.seeTerm(reply.Term); ", "rf.seeTerm(reply.Term)\nif rf.Term = reply.Term; "
    space.scenario("late", {"at_ms": 0, "do": "partition", "groups": [["S1", "S2"], ["others"]]},
                   {"at_ms": 0, "do": "set_link", "from": "S2", "to": "S1", "latency_min_us": 100_000},
                   *({"at_ms": at_ms, "do": "jump", "node": "S1", "delay_us": 600_000} for at_ms in (10, 60)),
                   raftarium=8, cluster={"members": 5})
    found = space.result(f"late.json {lab_of_2025(space, 'lab', edited(SOLUTION, adopts))}", [])
    assert_verdict(found, ["n1 gets from n2: RequestVoteReply.*<- stale", "n1 is a follower .*<- down from term"],
                   "Likely cause: the server adopts the term")


def test_forced_timeout_starts_one_election(space, go):
    space.scenario("forced", {"at_ms": 0, "do": "timeout", "node": "S1"}, raftarium=8,
                   cluster={"election_timeout": "600ms"})
    space.call(f"check forced.json {lab_of_2025(space, 'lab')} --story", [], 0, "n1 leads term 1")


PERSISTER = """package tester
type Persister struct{}
func (ps *Persister) ReadSnapshot() []byte { /* unchanged */ return ps.snapshot }
func (ps *Persister) Save(raftstate, snapshot []byte) {
    ps.raftstate = raftstate // unchanged
    if snapshot != nil {
        ps.snapshot = snapshot
    }
}
func (ps *Persister) Dump() {}
"""


def test_edited_persister_is_named(space, go):
    lab = lab_of_2025(space, "lab")
    write(space.folder, {"lab/src/tester1/persister.go": PERSISTER})
    space.scenario("empty")
    said = "warning: tester1/persister.go differs from the lab's in Save and Dump."
    space.call(f"check empty.json {lab}", [], 0, said, "Skipped your tester1/persister.go and labrpc")
    space.call(f"check {lab_of_2025(space, 'lab', starting_with('persister.Dump()'))}", [], 2, "Dump undefined", said)


def test_compile_error(space, go):
    broken = lab_of_2025(space, "broken", edited(SOLUTION, (DRAW, "draw()")))
    space.call(f"check {broken}", [], 2, "raft/raft.go:", "undefined: draw")


@pytest.mark.long
@pytest.mark.parametrize("mistake", MISTAKES)
def test_mistakes(space, go, monkeypatch, mistake):
    lab = lab_of_2025(space, "lab")
    rules, *shown = MISTAKES[mistake]
    monkeypatch.setenv("MISTAKE", mistake)
    found = space.result(f"{lab} --no-scenarios --seeds 1..500 --shrink-time 1h", [])
    assert found.get("rule") in rules and found["actions"] <= 12, found.get("verdict")
    assert_verdict(found, *shown)
    space.call(f"check {found.get('scenario')} {lab}", [], 1, f"Broken: {found.get('rule')}.", lab)
    monkeypatch.delenv("MISTAKE")
    space.call(f"check {found.get('recording')}", [], 1, f"Broken: {found.get('rule')}.")


@pytest.mark.long
@pytest.mark.parametrize("mistake", EDITED_MISTAKES)
def test_edited_mistakes(space, go, mistake):
    changes, *shown = EDITED_MISTAKES[mistake]
    lab = lab_of_2025(space, mistake, edited(SOLUTION, *changes))
    found = space.result(f"{lab} --no-scenarios --seeds 1..500", [])
    assert_verdict(found, *shown)


@pytest.mark.long
def test_duplicates(space, go):
    lab = lab_of_2025(space, "lab")
    scenario = KIT / "stages/election_09_repeated_votes.json"
    for stage, is_asked_for in ("--stage election", False), ("", True):
        space.call(f"check {scenario} {lab} {stage} --record votes.ndjson", [], 0)
        lines = [json.loads(line) for line in space.text("votes.ndjson").splitlines()[1:]]
        calls = [(line["from"], line["body"]["msg_id"]) for line in lines
                 if line["is"] == "sent" and line["body"]["type"] == "RequestVote"]
        assert calls and (len(set(calls)) < len(calls)) == is_asked_for


@pytest.mark.long
def test_sources_of_chance(space, go):
    """All that Go offers, and a sleep under the lock. Servers that drew the same timeouts would elect nobody."""
    helpers = """
var early = rand.New(rand.NewSource(time.Now().UnixNano()))

func draw() (sum int) {
    secure, _ := crand.Int(crand.Reader, big.NewInt(300))
    for key := range map[int]bool{1: true, 20: true, 40: true} {
        sum = key
    }
    ready := make(chan int)
    close(ready)
    select {
    case <-ready:
        sum += 7
    case <-ready:
    }
    time.Sleep(time.Millisecond)
    return (sum + early.Intn(300) + v2.IntN(300) + int(secure.Int64())) % 300
}
"""
    imports = 'crand "crypto/rand"', '"math/big"', 'v2 "math/rand/v2"'
    solution = with_imports(edited(SOLUTION, (DRAW, "draw()")), *imports)
    lab = lab_of_2025(space, "chance", solution + helpers)
    for name in "first", "second":
        space.call(f"check {lab} --seed 3 --record {name}.ndjson", [], 0, "in virtual time")
    assert space.text("first.ndjson") == space.text("second.ndjson")


UNREPEATABLE = edited(SOLUTION, (DRAW, f"({DRAW}+os.Getpid())%300"))
SPINNING = starting_with("go func() {\nfor start := time.Now(); time.Since(start) < time.Millisecond; {\n}\n}()")
# The year is 2000 only in virtual time, so this acts like a runtime that the edits have broken.
FATAL = starting_with("if time.Now().Year() <= 2000 {\nnew(sync.Mutex).Unlock()\n}")


@pytest.mark.long
@pytest.mark.parametrize("claim, solution, said", [
    pytest.param(["go1.22.2"], SOLUTION, ["go1.22.2 is too old", ADVICE], id="old_go"),
    pytest.param(["go1.99.0", "/nowhere"], SOLUTION, ["has an unknown runtime/proc.go", ADVICE], id="unknown_runtime"),
    pytest.param(["go1.99.0"], UNREPEATABLE, ["does not repeat", "go1.99.0 is newer", ADVICE], id="newer_go_differs"),
    pytest.param(["go1.99.0"], FATAL, ["fatal error: sync", "go1.99.0 is newer", ADVICE], id="newer_go_crashes"),
    pytest.param([], UNREPEATABLE, ["does not repeat"], id="unrepeatable"),
    pytest.param([], SPINNING, ["loops without sleeping"], id="spinning")])
def test_fallback_to_real_time(space, go, go_claims, claim, solution, said):
    if claim:
        go_claims(*claim)
    lab = lab_of_2025(space, "lab", solution)
    space.call(f"check {lab} --answer-timeout 3s", [], 0, *said, "judged in real time", "ok: 1 run")


@pytest.mark.long
def test_stages_need_virtual_time(space, go, go_claims):
    go_claims("go1.22.2")
    space.call(f"check {lab_of_2025(space, 'lab')} --stage election", [], 2,
               "--stage needs virtual time, but go1.22.2 is too old")


@pytest.mark.long
@pytest.mark.parametrize("stage", ["election", "replication", "persistence", "reads", "snapshots"])
def test_stage(space, go, stage):
    space.call(f"check {lab_of_2025(space, 'lab')} --stage {stage} --no-earlier-stages", [], 0, "ok: 50 runs")


@pytest.fixture
def submissions(space):
    space.folder.chmod(0o755)  # the build may run as another user
    checkout = {"src/raft1/raft.go": SOLUTION, "src/raft1/run.sh": "go test", "notes/todo.txt": "3D"}
    write(space.folder / "class/ada", checkout)
    write(space.folder / "class", {"Ben_42_assignsubmission_file/lab3a-handin.tar.gz": tarred(checkout),
                                   "cy_883_505_raft-1.go": SOLUTION})


def test_grade_recognizes_solutions(space, submissions, go_claims):
    go_claims("go1.17.2", "/")
    for path, names in (("class", {"ada", "Ben_42", "cy_883"}), ("class/ada", {"ada"})):
        told, _, errors = grade(space, f"{path} --stage election --toolchain bin",
                                env={"PATH": f"{space.folder}/bin:/usr/bin:/bin"})
        assert told.keys() == names and all("on the PATH, got go1.17.2" in one for one in told.values()), (told, errors)


@pytest.mark.long  # a confined build has no cache, so it compiles the standard library
def test_solutions_get_their_points(space, submissions, go, monkeypatch):
    shutil.copytree(go_env("GOROOT"), space.folder / "go")  # the original may be closed to other users
    monkeypatch.setenv("PATH", f"{space.folder}/go/bin:/usr/bin:/bin")
    told, scores, errors = grade(space, "class --stage election", env={"PATH": os.environ["PATH"]})
    assert scores == {"ada": 16, "Ben_42": 16, "cy_883": 16}, (told, errors)
    lab_of_2025(space, "lab")
    space.call(f"{grading()} lab --stage election", [], 0, "16 of 16")


GO_LINTERS = {"gofmt": "gofmt -l . _runtime", "vet": "go vet ./...", "vet_virtual": "go vet -tags virtualtime ./..."}


@pytest.mark.parametrize("linter", long_except(GO_LINTERS, "gofmt"))
def test_stand_ins_are_clean(space, go, linter):
    module = space.folder / "module"
    shutil.copytree(STAND_INS, module)
    write(module, {"go.mod": "module 6.5840\n\ngo 1.15\n", "raft/raft.go": SOLUTION})
    done = subprocess.run(GO_LINTERS[linter].split(), capture_output=True, text=True, check=False, cwd=module,
                          env={**os.environ, "CGO_ENABLED": "0", "GOTOOLCHAIN": "local"})
    assert done.returncode == 0 and not done.stdout, done.stdout + done.stderr
