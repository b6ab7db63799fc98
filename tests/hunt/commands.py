#!/usr/bin/env python3
"""commands.py PROGRAM: uses `fuzz`, `explore` and `bugs` as people and batch systems do.

Prints "N passed, N failed" last.
"""
import json
import os
import pathlib
import re
import resource
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
THREE = {"raftarium": 7, "title": "Three", "duration_ms": 1000,
         "cluster": {"members": 3, "pre_vote": False, "check_quorum": False}}


class Commands:
    def __init__(self, program, folder):
        self.program = program
        self.folder = folder
        self.passed = self.failed = self.skipped = 0
        (folder / "three.json").write_text(json.dumps(THREE), encoding="utf-8")

    def check(self, ok, what, shown=""):
        self.passed += bool(ok)
        self.failed += not ok
        print(f"ok   {what}" if ok else f"FAIL {what}\n{shown}", flush=True)

    def call(self, line, status, *said, given=None):
        done = subprocess.run([self.program, *shlex.split(line)], capture_output=True, text=True, check=False,
                              cwd=self.folder, input=given)
        told = done.stdout + done.stderr
        self.check(done.returncode == status and all(words in told for words in said), line,
                   f"expected exit {status} and {said}, got exit {done.returncode}:\n{told[-3000:]}")
        return done.stdout

    def shards(self):
        """The lines of assets/docs/engineers/hunting.md."""
        if not shutil.which("parallel"):
            print("skipped four shards: GNU parallel is not installed")
            self.skipped += 1
            return
        search = "fuzz --profile liveness --seeds 1..22 --bug vote_not_persisted --shorten-seconds 0 --json"
        line = f"{shlex.quote(self.program)} {search} --jobs 1 --shard {{}}/4 > shard_{{}}.json"
        subprocess.run(["parallel", line, ":::", "1", "2", "3", "4"], cwd=self.folder, check=False,
                       capture_output=True, env={**os.environ, "HOME": str(self.folder)})
        joined = json.loads(self.call("fuzz --json --merge shard_3.json shard_1.json shard_4.json shard_2.json", 1))
        whole = json.loads(self.call(search, 1))
        whole.update(of_shards=4, shards=[1, 2, 3, 4])
        self.check(joined == whole, "four shards make the whole", f"{joined}\n{whole}")
        self.call("fuzz --merge shard_1.json shard_3.json", 1, "Missing shards of 4: 2 and 4")
        self.call("fuzz --merge shard_1.json shard_1.json", 2, "shard_1.json: expected each shard once")
        self.call("fuzz --merge three.json", 2, "three.json:1:1", "expected the output of")

    def storms(self):
        self.call("fuzz --seeds 1..2", 0, "Storms: 2 (profile storm)", "Nothing was found.", "seeds a minute")
        self.call("fuzz --profile calm --seeds 1", 0, "WARNING, never", "torn crash")
        said = self.call("fuzz --profile calm --seeds 2 --bug vote_not_persisted --out found/here", 1,
                         "seed 2: one vote a term", "VIOLATED", "raftarium desktop found/here/calm_2.json")
        self.check(re.search(r"shortened from \d+ to 0 actions", said), "an election is all that it takes", said)
        self.call("run --quiet found/here/calm_2.json", 1, "VIOLATED one vote a term")
        self.call("fuzz --bug log_not_compared --seeds 1..5", 1, "BUG log_not_compared: ")
        self.call("fuzz --scenario three.json --from-ms 900 --profile clocks --goal 'leaders == 2' --shorten-seconds 1",
                  1, "FOUND goal in 1", "none was checked")
        for wrong, words in (("--seeds 5..1", "FIRST..LAST"), ("--shard 5/4", "I from 1 to N"), ("--shard 2", "I/N"),
                             ("--profile strom", '"storm"'), ("--bug second_vot", '"second_vote"'),
                             ("--goal 'leaders =='", "--goal: "), ("--scenario none.json", "none.json"),
                             ("--scenario three.json --from-ms 2000", "at most 1s")):
            self.call(f"fuzz {wrong}", 2, words)

    def interruption(self):
        words = ["fuzz", "--profile", "liveness", "--minutes", "5", "--bug", "vote_not_persisted", "--json"]
        with subprocess.Popen([self.program, *words], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True,
                              cwd=self.folder) as process:
            process.stderr.readline()  # the first seed that fails
            process.send_signal(signal.SIGINT)
            result = process.communicate(timeout=120)[0]
        finding = json.loads(result)["findings"][0]
        self.check((self.folder / finding["file"]).exists(), "Ctrl+C keeps what was found", finding)
        self.call("fuzz --merge -", 1, "interrupted: not all seeds were played", given=result)

    def exploration(self):
        self.call("explore three.json --writes 2", 0, "3 members, ordered links; timeouts 1, writes 2", " distinct, ",
                  "Finished: no schedule within these budgets breaks a rule.")
        found = json.loads(self.call("explore three.json --goal 'S3.commit == 2' --json", 1))["found"]
        self.call(f"run {found['file']}", 0, "S3 commits entry 2")
        cut = {**THREE, "actions": [{"at": "1ms", "do": "isolate", "node": "S3"}]}
        self.call("explore - --from 5ms --goal 'S3.role == leader' --keep-cuts", 0, "cuts kept", given=json.dumps(cut))
        said = self.call("explore - --timeouts 2 --writes 0 --out wrong.json", 1, "The search begins",
                         "BUG log_not_compared: S1 grants S2 its vote", given=self.call("bugs log_not_compared", 0))
        self.check("clock stands still" not in said and "link changes" not in said, "no setup is printed", said)
        self.call("explore three.json --out three.json", 2, "expected another file")
        self.call("explore three.json --goal 'time_ms > 3'", 2, "about the members' states")
        self.call("explore three.json --timeouts 16", 2, "from 0 to 15")

    def memory_limit(self):
        most_mb = 80
        words = f"explore three.json --timeouts 4 --writes 3 --crashes 1 --memory-mb {most_mb} --json".split()
        with subprocess.Popen([self.program, *words], stdout=subprocess.PIPE, cwd=self.folder) as process:
            result = json.load(process.stdout)
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
        self.check(process.returncode == 3 and result["end"] == "out_of_memory", "a search says that it ends", result)
        self.check(usage.ru_maxrss <= most_mb * 1024, f"and kept to {most_mb} MB", f"{usage.ru_maxrss} KB")

        def limit():
            resource.setrlimit(resource.RLIMIT_AS, (200_000_000, 200_000_000))

        done = subprocess.run([self.program, *words[:-3], "--jobs", "1"], capture_output=True, text=True, check=False,
                              cwd=self.folder, preexec_fn=limit)
        self.check(done.returncode == 2 and "--memory-mb" in done.stderr and "duration" not in done.stderr,
                   "without memory it names its own options", done.stderr)

    def bugs(self):
        listed = [json.loads(line)["switch"] for line in self.call("bugs --json", 0).splitlines()]
        page = (ROOT / "assets/bugs/README.md").read_text(encoding="utf-8")
        self.check(listed == re.findall(r"^\| `(\w+)` \|", page, re.MULTILINE), "their page lists all bugs", listed)
        self.call("run -", 1, "VIOLATED election safety", given=self.call("bugs half_is_enough", 0))
        self.call("bugs --check vote_kept vote_not_persisted", 0, "2 by direction, 2 by seeds, 2 by exploration")
        self.call("bugs nothing", 2, 'unknown bug "nothing"')


def main():
    with tempfile.TemporaryDirectory() as folder:
        commands = Commands(os.path.abspath(sys.argv[1]), pathlib.Path(folder))
        for part in (commands.shards, commands.storms, commands.interruption, commands.exploration,
                     commands.memory_limit, commands.bugs):
            part()
    skipped = f", {commands.skipped} skipped" if commands.skipped else ""
    print(f"{commands.passed} passed, {commands.failed} failed{skipped}")
    return 1 if commands.failed else 0


if __name__ == "__main__":
    sys.exit(main())
