"""`raftarium check --lab 6.5840`, with the solution in lab_raft. Each function takes the Checks of check.py."""
import json
import os
import pathlib
import shutil
import subprocess
from unittest import mock

from guilty_steps import check_verdict

HERE = pathlib.Path(__file__).resolve().parent
STAND_INS = HERE.parents[1] / "assets/kit/6.5840"
SOLUTION = (HERE / "lab_raft/raft.go").read_text(encoding="utf-8")
VIRTUAL_TIME_GO = ("go1.25", "go1.26")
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


def edited(text, *changes):
    for old, new in changes:
        assert old in text, old
        text = text.replace(old, new)
    return text


def with_imports(text, *imports):
    return edited(text, ('\t"os"\n', '\t"os"\n' + "".join(f"\t{one}\n" for one in imports)))


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")


def contents(folder):
    return {path: (path.stat().st_mtime_ns, path.is_file() and path.read_bytes()) for path in folder.rglob("*")}


def lab_of_2025(checks, name, solution=SOLUTION):
    """The other files stand for the lab's own. They do not compile, so they must be left out."""
    write(checks.folder / name / "src", {
        "go.mod": "module 6.5840\n\ngo 1.22\n\nrequire example.com/unused v1.0.0\n",
        "raft1/raft.go": solution,
        "raft1/server.go": "package raft\n\ntype rfsrv struct{ missing }\n",
        "raft1/test.go": 'package raft\n\nimport "testing"\n\nvar _ = missing\n',
        "raft1/raft_test.go": "package raft\n\nvar _ = missing\n",
        "labrpc/labrpc.go": "package labrpc\n\nvar _ = missing\n"})
    return f"--lab 6.5840 {name}"


def lab_before_2025(checks, name, module):
    solution = edited(SOLUTION, ('\t"6.5840/raftapi"\n\ttester "6.5840/tester1"\n', '\t"6.5840/timing"\n'),
                      ('"6.5840/', f'"{module}/'), ("raftapi.Raft", "*Raft"), ("raftapi.", ""), ("tester.", ""),
                      ("100 * time.Millisecond", "timing.Heartbeat"))
    write(checks.folder / name / "src", {
        "go.mod": f"module {module}\n\ngo 1.15\n",
        "raft/raft.go": solution,
        "raft/server.go": "package raft\n\ntype ApplyMsg struct {\nOwnField, CommandValid, SnapshotValid bool\n"
                          "Command interface{}\nSnapshot []byte\nCommandIndex, SnapshotIndex, SnapshotTerm int\n}\n",
        "raft/config.go": 'package raft\n\nimport "testing"\n\nvar _ = missing\n',
        "raft/persister.go": "package raft\n\ntype Persister struct{ missing }\n",
        "timing/timing.go": 'package timing\n\nimport "time"\n\nconst Heartbeat = 100 * time.Millisecond\n'})
    return f"--lab 6.5840 {name}"


def first_on_path(folder):
    return mock.patch.dict(os.environ, PATH=f"{folder}{os.pathsep}{os.environ['PATH']}")


def go_that_claims(checks, version, root="$(go env GOROOT)"):
    """Puts a `go` on the PATH that lies about its version, and otherwise runs the real one."""
    folder = checks.folder / f"bin_{version}"
    write(folder, {"go": f'#!/bin/sh\nPATH="${{PATH#*:}}"\n[ "$1" = env ] || exec go "$@"\n'
                         f'echo {version}; echo "{root}"\n'})
    (folder / "go").chmod(0o755)
    return first_on_path(folder)


def recent_go(checks):
    """Returns the folder of a Go that has virtual time, or None."""
    if go := shutil.which("go"):
        version = subprocess.run([go, "env", "GOVERSION"], capture_output=True, text=True, check=False).stdout
        if version.startswith(VIRTUAL_TIME_GO):
            return os.path.dirname(go)
    if checks.long and shutil.which("micromamba"):
        prefix = checks.folder / "conda_go"
        checks.folder.chmod(0o755)  # `grade` builds as another user
        done = subprocess.run(["micromamba", "create", "-y", "-q", "-p", prefix, "--override-channels", "-c",
                               "conda-forge", "go-nocgo=1.26"], capture_output=True, text=True, check=False)
        if done.returncode == 0:
            return prefix / "bin"
        print(done.stderr[-1000:])
    return None


def bad_input(checks):
    lab = lab_of_2025(checks, "lab")
    (checks.folder / "no_lab").mkdir()
    checks.call("check --lab 6.006 lab", [], 2, '--lab: expected 6.5840, got "6.006"')
    checks.call("check --lab 6.5840 nowhere", [], 2, "nowhere: No such file")
    checks.call("check --lab 6.5840 no_lab", [], 2, "no_lab: expected a folder with the lab's src/raft1")
    checks.call(f"check {lab}", ["true"], 2, "expected no program after --")
    with go_that_claims(checks, "go1.17.2", "/"):
        checks.call(f"check {lab}", [], 2, "expected Go 1.18 or newer on the PATH, got go1.17.2")


def layouts(checks):
    lab = lab_of_2025(checks, "new")
    before = contents(checks.folder / "new")
    runs = 500 if checks.long else 4
    checks.call(f"check {lab} --seeds 1..{runs}", [], 0, "Building src/raft1", "in virtual time", f"ok: {runs} runs")
    checks.check(contents(checks.folder / "new") == before, "the student's folder is not changed")
    old = lab_before_2025(checks, "old", "6.5840")
    checks.call(f"check {old} --seeds 1..2", [], 0, "in virtual time", "ok: 2 runs")
    if checks.long:
        checks.call(f"check {lab_before_2025(checks, 'older', '6.824')}/src/raft --seed 1", [], 0, "ok: 1 run")
    broken = lab_of_2025(checks, "broken", edited(SOLUTION, (DRAW, "draw()")))
    checks.call(f"check {broken}", [], 2, "raft/raft.go:", "undefined: draw")


def mistakes(checks):
    lab = lab_of_2025(checks, "lab")
    for mistake, (rules, *shown) in MISTAKES.items():
        with mock.patch.dict(os.environ, MISTAKE=mistake):
            found = checks.result(f"{lab} --seeds 1..500 --shrink-time 1h", [])
            checks.check(found.get("rule") in rules and found["actions"] <= 12,
                         f"{mistake}: {found.get('rule')}, seed {found.get('seed')}, {found.get('actions')} actions",
                         found.get("verdict"))
            check_verdict(checks, mistake, found.get("verdict", ""), *shown)
            checks.call(f"check {found.get('scenario')} {lab}", [], 1, f"Broken: {found.get('rule')}.", lab)
        checks.call(f"check {found.get('recording')}", [], 1, f"Broken: {found.get('rule')}.")


def edited_mistakes(checks):
    for mistake, (changes, *shown) in EDITED_MISTAKES.items():
        found = checks.result(f"{lab_of_2025(checks, mistake, edited(SOLUTION, *changes))} --seeds 1..500", [])
        check_verdict(checks, mistake, found.get("verdict", ""), *shown)


def duplicates(checks):
    lab = lab_of_2025(checks, "lab")
    scenario = STAND_INS.parent / "stages/election_09_repeated_votes.json"
    for stage, is_asked_for in ("--stage election", False), ("", True):
        checks.call(f"check {scenario} {lab} {stage} --record votes.ndjson", [], 0)
        lines = [json.loads(line) for line in checks.text("votes.ndjson").splitlines()[1:]]
        calls = [(line["from"], line["body"]["msg_id"]) for line in lines
                 if line["is"] == "sent" and line["body"]["type"] == "RequestVote"]
        checks.check(calls and (len(set(calls)) < len(calls)) == is_asked_for,
                     f"messages are {'' if is_asked_for else 'not '}duplicated", calls)


def sources_of_chance(checks):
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
    lab = lab_of_2025(checks, "chance", solution + helpers)
    for name in "first", "second":
        checks.call(f"check {lab} --seed 3 --record {name}.ndjson", [], 0, "in virtual time")
    checks.check(checks.text("first.ndjson") == checks.text("second.ndjson"), "a run repeats to the last byte")


def real_time(checks):
    def falls_back(lab, why):
        checks.call(f"check {lab} --answer-timeout 3s", [], 0, why, "judged in real time", "ok: 1 run")

    lab = lab_of_2025(checks, "lab")
    with go_that_claims(checks, "go1.22.2"):
        falls_back(lab, "go1.22.2 is too old")
        checks.call(f"check {lab} --stage election", [], 2, "--stage needs virtual time, but go1.22.2 is too old")
    with go_that_claims(checks, "go1.99.0"):
        falls_back(lab, "go1.99.0 is unknown")
    with go_that_claims(checks, "go1.26.0", "/nowhere"):
        falls_back(lab, "has an unknown runtime/proc.go")
    falls_back(lab_of_2025(checks, "pid", edited(SOLUTION, (DRAW, f"({DRAW}+os.Getpid())%300"))), "does not repeat")
    spin = "go func() {\nfor start := time.Now(); time.Since(start) < time.Millisecond; {\n}\n}()\n"
    falls_back(lab_of_2025(checks, "spin", edited(SOLUTION, ("go rf.ticker()", spin + "go rf.ticker()"))),
               "loops without sleeping")


def stages(checks):
    lab = lab_of_2025(checks, "lab")
    for stage in "election", "replication", "persistence", "reads", "snapshots":
        checks.call(f"check {lab} --stage {stage}", [], 0, "ok: 50 runs")
    checks.call("grade --programs lab --stage election", [], 0, "16 of 16")


def go_tools(checks):
    module = checks.folder / "module"
    shutil.copytree(STAND_INS, module)
    write(module, {"go.mod": "module 6.5840\n\ngo 1.15\n", "raft/raft.go": SOLUTION})
    commands = ["gofmt -l . _runtime"] + (["go vet ./...", "go vet -tags virtualtime ./..."] if checks.long else [])
    for command in commands:
        done = subprocess.run(command.split(), capture_output=True, text=True, check=False, cwd=module,
                              env={**os.environ, "CGO_ENABLED": "0", "GOTOOLCHAIN": "local"})
        checks.check(done.returncode == 0 and not done.stdout, command, done.stdout + done.stderr)


def run(checks):
    bad_input(checks)
    go = recent_go(checks)
    if not go:
        checks.skip("check --lab: there is no Go 1.25 or 1.26 on the PATH; --long gets one with micromamba")
        return
    with first_on_path(go):
        go_tools(checks)
        layouts(checks)
        long_tests = mistakes, edited_mistakes, duplicates, sources_of_chance, real_time, stages
        for test in long_tests if checks.long else ():
            test(checks)
