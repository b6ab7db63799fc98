#!/usr/bin/env python3
"""results.py PROGRAM: checks that the results of `run` are honest.

It may print "ok" and exit with 0 only if every action took place and all data could be stored. Otherwise the story,
--quiet and --json must say what failed. Plays small scenarios, some with --data. Prints "N passed, N failed" last.
"""
import json
import os
import pathlib
import resource
import signal
import subprocess
import sys
import tempfile

LEADERS = [{"eventually": "leaders == 1"}]
# Scenarios in `reported`, and the bug that each of them hits at version 7.
KNOWN_BUGS = {
    "leads_twice": "campaign_before_sync", "removal_forgotten": "change_before_sync",
    "joiner_hears_old_commit": "mistaken_identity", "read_context_after_wipe": "mistaken_identity",
    "old_messages_after_wipe": "mistaken_identity", "lease_after_restart": "broken_lease",
    "lease_term_zero": "broken_lease", "session_expires": "expired_session", "change_applied_twice": "repeated_change",
}


def scenario(*actions, **fields):
    return {"raftarium": 1, "title": "T", "seed": 7, "duration_ms": 2000, "cluster": {"members": 3},
            "actions": list(actions), **fields}


class Results:
    def __init__(self, program, folder):
        self.program = program
        self.folder = folder
        self.passed = self.failed = 0

    def check(self, ok, what, shown=""):
        self.passed += bool(ok)
        self.failed += not ok
        if not ok:
            print(f"FAIL {what}\n{shown}")

    def run(self, content, *options, **more):
        file = self.folder / "s.json"
        file.write_text(content if isinstance(content, str) else json.dumps(content))
        return subprocess.run([self.program, "run", *options, str(file)], capture_output=True, text=True, check=False,
                              **more)

    def told_everywhere(self, what, content, status, sentence, field):
        """Checks that all forms of output report the same."""
        story, quiet, outcome = (self.run(content, *options) for options in ([], ["--quiet"], ["--json"]))
        told = json.loads(outcome.stdout)
        self.check({story.returncode, quiet.returncode, outcome.returncode} == {status}, f"{what}: exit {status}",
                   story.stdout)
        self.check(told["ok"] == (status == 0), f"{what}: ok", outcome.stdout)
        self.check(sentence in story.stdout, f"{what}: the story has \"{sentence}\"", story.stdout)
        self.check(any(sentence in deed["what"] + ": " + deed["why"] for deed in told[field]),
                   f"{what}: --json has it as \"{field}\"", outcome.stdout)
        count = f"{len(told[field])} {field}"
        self.check(count in quiet.stdout.splitlines()[-1], f"{what}: --quiet counts \"{count}\"", quiet.stdout)
        if status:
            self.check(sentence in quiet.stdout, f"{what}: --quiet says why", quiet.stdout)

    def actions(self):
        crash = {"do": "crash", "node": "leader"}
        self.told_everywhere("a trigger that never comes",
                             scenario({"when": {"leader_elected": {"term": 99}}, **crash}), 1,
                             "its trigger never fired", "undone")
        self.told_everywhere("an action after the end",
                             scenario({"when": "leaders == 1", "after_ms": 5000, **crash}), 1,
                             "it is due after the end at 2.000 s", "undone")
        self.told_everywhere("a restart of who runs", scenario({"at_ms": 1000, "do": "restart", "node": "S1"}), 1,
                             "S1 is not crashed", "undone")
        self.told_everywhere("a change that Raft's rules refuse",
                             scenario({"at_ms": 1000, "do": "leave_joint"}), 0,
                             "there is no joint configuration to leave", "refused")

    def schemas(self):
        wanted = scenario({"at_ms": 1000, "do": "put", "key": "x", "value": "1"},
                          expect=[{"that": "requests(committed) == 1", "at_ms": 2000}])
        played = self.run({"$schema": "./schema.json", **wanted}, "--quiet")
        self.check(played.returncode == 0 and played.stdout.startswith("ok s digest"), "a scenario may name its schema",
                   played.stdout + played.stderr)
        skipped = self.run({"$schema": "https://json-schema.org/draft/2020-12/schema"}, "--quiet")
        self.check(skipped.returncode == 0 and skipped.stdout.startswith("skip"), "a schema is none", skipped.stdout)

    def data(self):
        put = {"at_ms": 1000, "do": "put", "key": "x", "value": "1"}
        nowhere = self.run(scenario(put), "--quiet", "--data", "")
        self.check(nowhere.returncode == 2 and "expected a directory" in nowhere.stderr, "--data \"\" is refused",
                   nowhere.stdout + nowhere.stderr)
        data = str(self.folder / "data")
        never = scenario(put, expect=[{"eventually": "leaders == 3"}])
        first = self.run(never, "--quiet", "--data", data)
        self.check(first.returncode == 1, "an expectation that is not met fails", first.stdout)
        told = self.run(never, "--quiet", "--data", data, "--resume")
        self.check(told.returncode == 0 and "1 not judged" in told.stdout,
                   "--resume says that it does not judge expectations", told.stdout)
        told = json.loads(self.run(never, "--json", "--data", data, "--resume").stdout)
        self.check("leaders == 3" in told["unjudged"][0]["what"], "and which", told)
        other = self.run(scenario(put, seed=8), "--quiet", "--data", data, "--resume")
        self.check(other.returncode == 2 and "\"seed\": 7" in other.stderr and "got seed 8" in other.stderr,
                   "another seed is named", other.stderr)

    def full_disk(self):
        """Limits the size of files, so that writes fail as on a full disk."""
        load = scenario({"at_ms": 500, "do": "put", "key": "x", "value": "1"},
                        {"at_ms": 1000, "do": "put", "key": "y", "value": "v" * 150_000}, duration_ms=4000)
        data = str(self.folder / "full")

        def limit():
            resource.setrlimit(resource.RLIMIT_FSIZE, (100_000, 100_000))
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)

        full = self.run(load, "--quiet", "--data", data, preexec_fn=limit)
        self.check(full.returncode == 1 and " stopped at " in full.stdout, "a disk that takes no more fails the run",
                   full.stdout + full.stderr)
        again = self.run(scenario(), "--quiet", "--data", data, "--resume")
        self.check(again.returncode == 0, "with room again everything acknowledged is there",
                   again.stdout + again.stderr)

    def memory(self):
        load = scenario({"at_ms": 500, "do": "load", "key": "k" * 4000, "count": 20_000, "clients": 1000, "keys": 1000},
                        duration_ms=20_000)

        def limit():
            resource.setrlimit(resource.RLIMIT_AS, (200_000_000, 200_000_000))

        done = self.run(load, "--quiet", preexec_fn=limit)
        self.check(done.returncode == 2 and "out of memory" in done.stderr,
                   "without enough memory it says what to do", str(done.returncode) + done.stderr[-500:])

    def reported(self):
        """Scenarios of problems that users of real clusters have reported."""
        files = sorted((pathlib.Path(__file__).parent / "reported").glob("*.json"))
        done = subprocess.run([self.program, "run", "--quiet", *files], capture_output=True, text=True, check=False)
        went_well = {line.split()[1] for line in done.stdout.splitlines() if line.startswith("ok ")}
        for file in files:
            self.check(file.stem in went_well, f"{file.name}: as expected", done.stdout + done.stderr)

    def old_versions(self):
        """A fault that a later version fixes must not look like a fault of today's engine."""
        for version, noted in ((6, True), (7, True), (8, False)):
            done = self.run(scenario(raftarium=version, expect=[{"never": "leaders == 1"}]))
            self.check(done.returncode == 1 and ("without the engine's later fixes" in done.stdout) == noted,
                       f"a failed run of version {version} says whether fixes are missing", done.stdout)

    def known_bugs(self):
        def load(name):
            return json.loads((pathlib.Path(__file__).parent / "reported" / f"{name}.json").read_text())

        for name, bug in KNOWN_BUGS.items():
            for version, bugs in ((7, [bug]), (8, [])):
                told = json.loads(self.run({**load(name), "raftarium": version}, "--json").stdout)
                self.check([hit["bug"] for hit in told["known_bugs"]] == bugs and told["ok"] == (not bugs),
                           f"{name} at version {version} hits {bugs}", told["known_bugs"])
        old = {**load("removal_forgotten"), "raftarium": 7}
        for content, options, status in ((old, [], 1), (old, ["--quiet"], 1), ({**old, "expect": []}, [], 0)):
            done = self.run(content, *options)
            self.check(done.returncode == status and "S1 hit the known bug change_before_sync" in done.stdout
                       and 'set "raftarium": 8' in done.stdout, f"a note with {options}, exit {status}", done.stdout)

    def snapshots(self):
        """A store too large for one message: its snapshot is copied from disk to disk."""
        loads = [{"at_ms": 500, "do": "load", "key": chr(ord("a") + i) * 4000, "count": 1000, "clients": 1000,
                  "keys": 1000} for i in range(24)]
        big = scenario({"at_ms": 400, "do": "crash", "node": "S3"}, *loads,
                       *({"at_ms": 9_500, "do": "snapshot", "node": node} for node in ("S1", "S2")),
                       {"at_ms": 9_700, "do": "restart", "node": "S3"}, duration_ms=11_000,
                       expect=[{"eventually": "S3.applied == S1.applied", "from_ms": 10_000}])
        done = self.run(big)
        self.check(done.returncode == 0 and "S3 installs a snapshot through index 24002" in done.stdout,
                   "a large store reaches a server that was away", done.stdout[-2000:])


def main():
    program = os.path.abspath(sys.argv[1])
    with tempfile.TemporaryDirectory() as folder:
        results = Results(program, pathlib.Path(folder))
        for group in (results.actions, results.schemas, results.data, results.full_disk, results.memory,
                      results.old_versions, results.known_bugs, results.snapshots, results.reported):
            group()
    print(f"{results.passed} passed, {results.failed} failed")
    return 1 if results.failed else 0


if __name__ == "__main__":
    sys.exit(main())
