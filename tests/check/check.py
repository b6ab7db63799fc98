#!/usr/bin/env python3
"""check.py BIN [--long] [--only WORD]: uses `raftarium check` and `grade --programs` as students and teachers do.

BIN is the folder with raftarium-cli and raftarium-engine-node. Prints "N passed, N failed" last.
"""
import argparse
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import xml.dom.minidom
import zipfile

import fair_grades
import go_lab
import guilty_steps
import one_network
import stage_grades
import verdicts

HERE = pathlib.Path(__file__).resolve().parent
KIT = HERE.parents[1] / "assets/kit"
STAGES = ("election", "replication", "persistence", "reads")
PAPER = [sys.executable, "-S", str(HERE / "paper_raft.py")]
ODD = [sys.executable, "-S", str(HERE / "odd_node.py")]

VOTES = {"one vote a term", "election safety"}
LOGS = {"leader completeness", "state machine safety", "linearizability", "committed entries stay",
        "commit by a majority"}
STUCK = {"a leader is elected", "requests are answered", "followers catch up", "exchanges end"}
# The rules that each bug switch breaks first. assets/docs/students/checking.md says why the other switches are missing.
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


class Checks:
    def __init__(self, options, folder):
        self.cli = os.path.abspath(f"{options.bin}/raftarium-cli")
        self.engine = os.path.abspath(f"{options.bin}/raftarium-engine-node")
        self.long, self.folder = options.long, folder
        self.passed = self.failed = self.skipped = 0

    def check(self, ok, what, shown=""):
        self.passed += bool(ok)
        self.failed += not ok
        print(f"ok   {what}" if ok else f"FAIL {what}\n{shown}", flush=True)

    def skip(self, why):
        print("skipped", why)
        self.skipped += 1

    def run(self, line, program=()):
        words = [self.cli, *line.split(), *(["--", *program] if program else [])]
        return subprocess.run(words, capture_output=True, text=True, check=False, cwd=self.folder)

    def call(self, line, program, status, *said):
        done = self.run(line, program)
        told = done.stdout + done.stderr
        self.check(done.returncode == status and all(words in told for words in said) and "\x1b" not in told,
                   f"{line} {os.path.basename(program[-1]) if program else ''}",
                   f"expected exit {status} and {said}, got exit {done.returncode}:\n{told[-4000:]}")
        return done.stdout

    def result(self, line, program):
        done = self.run(f"check --json {line}", program)
        return json.loads(done.stdout) if done.stdout else {"verdict": done.stderr}

    def scenario(self, name, *actions, **more):
        cluster = {"members": 3, **more.pop("cluster", {})}
        text = {"raftarium": 3, "title": name, "duration_ms": 600, "cluster": cluster, "actions": actions, **more}
        (self.folder / f"{name}.json").write_text(json.dumps(text), encoding="utf-8")

    def text(self, name):
        return (self.folder / name).read_text(encoding="utf-8")

    def test_our_engine(self):
        storms = 2000 if self.long else 50
        self.call(f"check --seeds 1..{storms}", [self.engine], 0, f"ok: {storms:,} runs")
        for profile in ("calm", "network", "clocks", "disks", "liveness") if self.long else ():
            self.call(f"check --seeds 1..200 --profile {profile}", [self.engine], 0, "ok: 200 runs")
        for stage in STAGES:
            for file in sorted((KIT / "stages").glob(f"{stage}_*.json"))[:: 1 if self.long else 6]:
                self.call(f"check {file} --stage {stage}", [self.engine], 0, "ok: 1 run")

    def test_bug_switches(self):
        for bug, rules in BUGS.items():
            if self.long or bug in ("second_vote", "log_not_compared", "read_without_quorum", "probe_stays_put"):
                found = self.result("--seeds 1..3000 --shorten-seconds 0", [self.engine, bug])
                self.check(found.get("rule") in rules, f"{bug}: {found.get('rule')}, seed {found.get('seed')}",
                           found.get("verdict"))

    def test_paper_raft(self):
        self.call(f"check --seeds 1..{300 if self.long else 4}", PAPER, 0, "ok: ")
        for stage in STAGES if self.long else ("election",):
            told = self.call(f"check --stage {stage}" + ("" if self.long else " --seed 1"), PAPER, 0, "ok: ")
            self.check(not self.long or told.count("ok   ") == 12, f"{stage} has a dozen scenarios", told)

    def test_mistakes(self):
        for mistake, (rules, name) in MISTAKES.items():
            found = self.result(f"{KIT}/stages/{name}.json", [*PAPER, mistake])
            self.check(found.get("rule") in rules, f"{name} shows {mistake}", found.get("verdict"))

    def test_stage_grades(self):
        stage_grades.run(self)

    def test_hunts(self):
        hunted = [([*PAPER, mistake], rules) for mistake, (rules, _) in MISTAKES.items() if self.long]
        for program, rules in [*hunted, ([self.engine, "log_not_compared"], BUGS["log_not_compared"])]:
            found = self.result("--seeds 1..500 --shorten-seconds 3600", program)
            self.check(found.get("rule") in rules and found["actions"] <= 12,
                       f"{program[-1]}: seed {found.get('seed')}, {found.get('actions')} actions", found.get("verdict"))
            self.call(f"check {found.get('scenario')}", program, 1, f"Broken: {found.get('rule')}.")
            self.call(f"check --seed {found.get('seed')}", program, 1, f"Broken: {found.get('rule')}.")

    def test_verdict(self):
        told = self.call(f"check {KIT}/stages/persistence_05_vote.json", [*PAPER, "vote_not_saved"], 1)
        wanted = ("n3 votes in term 1 for n1 and for n2", "n3 gets from n1: request_vote", "crash n3",
                  "n3 | found term 1 and vote None", "n3 gets from n2: request_vote", "the vote is not persisted")
        places = [told.find(words) for words in wanted]
        self.check(-1 not in places and places == sorted(places), "the verdict tells it in order", told)
        guide = (KIT / "students.md").read_text(encoding="utf-8")
        shown = [line.strip() for line in told.split("\n") if " s  " in line]
        self.check(all(line in guide for line in shown), "the students' page shows this verdict", told)
        recording = "check_persistence_05_vote.ndjson"
        self.call(f"check {recording}", [], 1, told[told.index("Broken"): told.index("Usual")])
        self.call(f"check {recording}", PAPER, 0, "ok: 1 run")
        self.call(f"export {recording} -f story", [], 0, "n2 leads term 1", "Broken: ")
        self.call(f"export {recording} -f markdown", [], 0, "\n    Broken: ")
        self.call(f"export {recording} -f shiviz", [], 0, 'n3 {"n1":')
        self.call(f"export {recording} -f etcd-tla", [], 2, "inner state")
        svg = xml.dom.minidom.parseString(self.call(f"export {recording} -f svg", [], 0, "S1 to S3: request_vote"))
        self.check(sum(g.getAttribute("class") == "leader" for g in svg.getElementsByTagName("g")) >= 2, "two leaders")
        self.call(f"export {recording} -f events -o events.ndjson", [], 0)
        self.call("logs events.ndjson", [], 1, "both lead term 1")
        (self.folder / "cut.ndjson").write_text("".join(self.text(recording).splitlines(True)[:20]), encoding="utf-8")
        self.call("export cut.ndjson -f story", [], 2, "cut.ndjson: expected", "got 19")

    def test_verdicts(self):
        verdicts.run(self)

    def test_guilty_steps(self):
        guilty_steps.run(self, {mistake: name for mistake, (_, name) in MISTAKES.items()})

    def test_same_bytes(self):
        """More runs than cores at once are each other's load."""
        count = 2 + (os.cpu_count() or 1) if self.long else 3
        words = [self.cli, "check", "--seed", "5", "--record"]
        runs = [subprocess.Popen([*words, f"same{i}.ndjson", "--", *PAPER], cwd=self.folder, stdout=subprocess.DEVNULL)
                for i in range(count)]
        statuses = {run.wait() for run in runs}
        self.check(statuses == {0} and len({self.text(f"same{i}.ndjson") for i in range(count)}) == 1, "the same bytes")
        self.call("check --seed 1 --profile calm", [*ODD, "chance"], 0, "does not repeat exactly", "differ at line",
                  "hello")

    def test_odd_programs(self):
        self.scenario("quiet", {"at_ms": 200, "do": "put", "key": "1", "value": "7", "through": "S3"})
        for how, options, *said in (
                ("prints", "", "Line 3 of the standard output of n2 is not JSON", "n2 | about to prints"),
                ("hangs", "--answer-seconds 3", "n2 has not printed tick_ok within 3 s", "n2 | about to hangs"),
                ("dies", "", "n2 ended with exit status 1", "KeyError: 'no such peer'"),
                ("eats", "--memory-mb 200", "n2 ended with exit status 1", "MemoryError"),
                ("floods", "", "n2 prints more than 10000 lines"),
                ("long_line", "", "n2 prints a line of more than 4 MiB"),
                ("nobody", "", "has an unknown destination"),
                ("wrong_answer", "", "n1 answers c1 with done; expected write_ok or error"),
                ("definite", "", "Broken: linearizability", "error (code 14)")):
            self.call(f"check quiet.json {options}", [*ODD, how], 1, *said)
        for how in ("indefinite", "no_code"):
            self.call("check quiet.json", [*ODD, how], 0, "ok: 1 run")
        self.call("check --seed 1", [*ODD, "service"], 0, "only the clients' results")
        self.call("check", ["./missing"], 2, "./missing cannot be started: No such file")
        self.call("check", ["true"], 1, "n1 ended with exit status 0")
        self.call("check", [], 2, "expected a program after --")
        self.call("check --stage elections", PAPER, 2, 'did you mean "election"')

    def test_folder(self):
        put = {"at_ms": 10, "do": "put", "key": "x", "value": "5", "through": "S1"}
        crash, wipe, restart = ({"at_ms": 50, "do": do, "node": "S1"} for do in ("crash", "wipe", "restart"))
        self.scenario("restart", put, crash, restart)
        self.scenario("wipe", put, crash, wipe, restart)
        self.call("check restart.json", [*ODD, "folder"], 0)
        self.call("check restart.json", [*ODD, "memory"], 1, "Broken: linearizability")
        self.call("check wipe.json", [*ODD, "folder"], 1, "Broken: linearizability")

    def test_real_time(self):
        self.scenario("real", {"at_ms": 10, "do": "load", "key": "1", "count": 20, "clients": 2, "through": "S2"},
                      {"at_ms": 200, "do": "pause", "node": "S3"}, {"at_ms": 300, "do": "crash", "node": "S2"})
        self.call("check real.json --record real.ndjson", [*ODD, "real"], 0, "ok: 1 run")
        self.check('"real_time":true' in self.text("real.ndjson"), "the recording is of real time")
        self.scenario("stale", {"at_ms": 0, "do": "put", "key": "1", "value": "5", "through": "S1"},
                      {"at_ms": 0, "do": "read", "key": "2", "through": "S3"},
                      {"when": {"request_done": {"request": 1}}, "do": "read", "key": "1", "through": "S2"},
                      duration_ms=2000)
        self.call("check stale.json", [*ODD, "real_stale"], 1, "Broken: linearizability", "does not repeat")
        self.scenario("clock", {"at_ms": 0, "do": "timeout", "node": "S1"})
        self.call("check clock.json", [*ODD, "real"], 2, "actions[0]: timeout: a program in real time has")

    def test_scenarios(self):
        self.scenario("unfit", {"at_ms": 1, "do": "damage", "node": "S1", "file": "a.wal", "offset": 0, "bit": 1},
                      {"when": "leaders == 1", "do": "heal_all"}, cluster={"bugs": ["second_vote"]})
        self.call("check unfit.json", PAPER, 2, "actions[0]: damage: a program's files", "actions[1].when",
                  "cluster.bugs")
        self.call(f"check {KIT}/../scenarios/leader_crash.json --story", PAPER, 0, "restart n", "leads term 2",
                  "so it is not judged")

    def test_hung_sync(self):
        self.scenario("hung", {"at_ms": 0, "do": "set_disk", "sync_min": "1m"}, {"at_ms": 500, "do": "set_disk"},
                      raftarium=7)
        self.call("check hung.json", PAPER, 0, "ok: 1 run")

    def test_go_lab(self):
        go_lab.run(self)

    def test_one_network(self):
        for ok, what, shown in one_network.results(self, [*ODD, "chatter"]):
            self.check(ok, what, shown)

    def test_timeout_range(self):
        self.scenario("range", raftarium=7, cluster={"election_timeout": ["200ms", "260ms"]})
        self.call("check range.json --record range.ndjson", [*ODD, "plain"], 0, "ok: 1 run")
        self.check('"election_timeout_ms":200,"election_timeout_max_ms":260' in self.text("range.ndjson"),
                   "init suggests the range of election timeouts", self.text("range.ndjson")[:1000])

    def test_fair_grades(self):
        fair_grades.run_all(self)

    def test_skeletons(self):
        programs = {"python/raft.py": [sys.executable, str(KIT / "python/raft.py")]}
        for source, build in (("cpp/raft.cpp", ["g++", "-std=c++20"]), ("go/raft.go", ["go", "build"])):
            self.check((KIT / source).read_text(encoding="utf-8").count("\n") <= 80, f"{source} is short")
            if self.long and shutil.which(build[0]):
                programs[source] = [str(self.folder / build[0])]
                subprocess.run([*build, "-o", programs[source][0], str(KIT / source)], check=True)
            elif self.long:
                self.skip(f"{source}: {build[0]} is not installed")
        self.scenario("empty")
        for program in programs.values():
            self.call("check empty.json", program, 1, "Broken: requests are answered", "not the leader")
        self.check((KIT / "python/raft.py").read_text(encoding="utf-8").count("\n") <= 80, "python/raft.py is short")

    def test_grades(self):
        """The programs run as another user, who needs a Python of the system."""
        hand_ins = self.folder / "class"
        for name, files in {
            "=empty": {"notes.txt": "soon"},
            "broken": {"run.sh": "", "build.sh": "echo raft.c:1: expected a semicolon; exit 1"},
            "limits": {"run.sh": 'echo "uid $(id -u) files $(ulimit -f) home $HOME. $GRADER_ONLY." >&2'},
        }.items():
            (hand_ins / name).mkdir(parents=True)
            for file, text in files.items():
                (hand_ins / name / file).write_text(text, encoding="utf-8")
        os.environ["GRADER_ONLY"] = "visible"
        told = self.call("grade --programs class --explain --out grades.csv", [], 1, "broken: 0 of 64",
                         "expected a semicolon", "expected one of the files run.sh", "files 524288", "/n1. .")
        self.check("uid 0 " not in told, "a hand-in does not run as root", told)
        self.check("'=empty,0,0,0,0,0,64" in self.text("grades.csv"), "the table", self.text("grades.csv"))
        self.call("grade class --stage reads", [], 2, "--programs")
        if not os.path.exists("/usr/bin/python3"):
            self.skip("grading a whole program: there is no /usr/bin/python3")
            return
        with zipfile.ZipFile(self.folder / "ada.zip", "w") as ada:
            ada.write(KIT / "python/raft.py", "work/raft.py")
            ada.write(HERE / "paper_raft.py", "work/paper_raft.py")
            ada.writestr("work/run.sh", "exec /usr/bin/python3 -S paper_raft.py answer_before_commit")
        stages = "--stage replication" + (" --stage election" if self.long else "")
        self.call(f"grade --programs ada.zip {stages} --results results.json", [], 0)
        replication, *election = json.loads(self.text("results.json"))["tests"]
        self.check(0 < replication["score"] < replication["max_score"] == 16 and all(e["score"] == 16 for e in election)
                   and "Broken: linearizability" in replication["output"], "results for Gradescope", replication)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("bin")
    parser.add_argument("--long", action="store_true")
    parser.add_argument("--only", default="")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        checks = Checks(options, pathlib.Path(folder))
        for name, test in vars(Checks).items():
            if name.startswith("test_") and options.only in name:
                test(checks)
    skipped = f", {checks.skipped} skipped" if checks.skipped else ""
    print(f"{checks.passed} passed, {checks.failed} failed{skipped}")
    return checks.failed > 0


if __name__ == "__main__":
    sys.exit(main())
