#!/usr/bin/env python3
"""commands.py PROGRAM: uses `fuzz`, `explore`, `bugs`, `compare`, `ask` and `--set` as people and batch systems do.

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

    def remote_shards(self):
        """The manual's line for other machines. In place of ssh, a script runs the command in the machine's folder."""
        if not (shutil.which("parallel") and shutil.which("rsync")):
            print("skipped shards on other machines: GNU parallel or rsync is not installed")
            self.skipped += 1
            return
        manual = (ROOT / "assets/docs/engineers/hunting.md").read_text(encoding="utf-8")
        line = re.search(r"parallel --sshlogin .*\n.*", manual)[0].replace("1..40000", "1..4 --profile calm")
        for name in ("here", "one", "two", "bin"):
            (self.folder / name).mkdir()
        (self.folder / "bin/raftarium").symlink_to(self.program)
        ssh = self.folder / "bin/ssh"
        ssh.write_text('#!/bin/sh\nexport SHELL=/bin/sh\ncd "$HOME/$1" || exit 255\n'
                       'shift\n[ "$1" != -- ] || shift\nexec sh -c "$*"\n')
        ssh.chmod(0o755)
        env = {"HOME": str(self.folder), "PARALLEL_SSH": str(ssh), "PATH": f"{ssh.parent}:{os.environ['PATH']}"}
        done = subprocess.run(line, shell=True, cwd=self.folder / "here", check=False, capture_output=True, text=True,
                              env=env)
        shards = sorted(str(path.relative_to(self.folder)) for path in self.folder.glob("*/shard_*"))
        self.check(shards == [f"here/shard_{number}.json" for number in "1234"], "the shards come back", done.stderr)
        self.call(f"fuzz --merge {' '.join(shards)}", 0)

    def settings(self):
        returner = shlex.quote(str(ROOT / "assets/scenarios/disruptive_returner.json"))
        seven = {**THREE, "cluster": {**THREE["cluster"], "members": 7, "pre_vote": True}}
        (self.folder / "seven.json").write_text(json.dumps(seven), encoding="utf-8")
        given = "--set members=7 three.json --set pre_vote=on"
        digests = [json.loads(self.call(f"run --json {one}", 0))["digest"]
                   for one in (given, "seven.json", "three.json")]
        self.check(digests[0] == digests[1] != digests[2], "--set plays as the edited file does", digests)
        events = [self.call(f"export -f events {one}", 0) for one in (given, "seven.json")]
        self.check(events[0] == events[1], "--set exports as the edited file does")
        self.call("run --json -", 0, digests[0], given=self.call(f"share {given}", 0))
        self.call("open -", 0, '"1s"', given=self.call("share three.json --preset etcd --set heartbeat=50ms", 0))
        self.call("run three.json --set latency=200ms", 0, "warning: three: election_timeout: ")
        story = self.call(f"run {returner} --set pre_vote=true", 1, "NOT MET")
        self.check("A needless election" not in story, "moments are left out", story)
        self.call(f"run {returner} --set pre_vote=false", 0, "A needless election")
        self.call(f"share {returner} --set members=3", 0, "action 3 is skipped", "expectations that name")
        for wrong, words in (("--set prevote=on", '"pre_vote"'), ("--set members=16", "members: expected"),
                             ("--set S9.pre_vote=on", "S9"), ("--set pre_vote", "NAME=VALUE"),
                             ("--preset etdc", '"etcd"'), ("--set members=5 --set members=7", "expected one value")):
            for command in ("run three.json", "compare three.json", "share three.json", "explore three.json",
                            "export three.json -f story", "fuzz --seeds 1"):
                self.call(f"{command} {wrong}", 2, words)

    def settings_of_searches(self):
        search = "fuzz --profile calm --seeds 1..3 --shrink-time 2s --json --set members=4 --set max_inflight_msgs=9"
        for more in ("--bug vote_not_persisted", "--scenario three.json --set bugs=vote_not_persisted"):
            self.call(f"{search} {more} --out kept", 1, "max_inflight_msgs=9")
        saved = [json.loads(file.read_text(encoding="utf-8"))["cluster"] for file in self.folder.glob("kept/*.json")]
        self.check(len(saved) >= 2 and all((one["members"], one["max_inflight_msgs"]) == (4, 9) for one in saved),
                   "shortened counterexamples keep the settings", saved)
        for setting in ("check_quorum=false", "lease_reads=true", "S5.pre_vote=false"):
            self.call(f"fuzz --profile calm --seeds 1..8 --set {setting}", 0, "Random runs: 8")
        self.call("fuzz --set seed=3", 2, "--seeds")
        self.call("explore three.json --set members=1 --goal 'leaders == 1' --timeouts 1 --out one.json", 1, "1 member")
        self.call("run --json one.json", 0, '"members":["S1"]')

    def comparison(self):
        returner = shlex.quote(str(ROOT / "assets/scenarios/disruptive_returner.json"))
        sentence = "At 0.050 s S1 starts an election in A, but only starts a pre-vote in B."
        table = self.call(f"compare {returner} --set pre_vote=true", 0, sentence)
        self.check(re.search(r"^PreVote +off +on\nElections won +\d+ +1$", table, re.MULTILINE), "two columns", table)
        both = json.loads(self.call(f"compare {returner} --set pre_vote=true --json", 0))
        a, b = both["a"]["outcomes"], both["b"]["outcomes"]
        self.check(both["settings"] == [{"name": "pre_vote", "a": "false", "b": "true"}] and
                   both["first_difference"] == {"time_us": 50_000, "sentence": sentence} and
                   a["elections_won"] > b["elections_won"] and a["leaderless_us"] > b["leaderless_us"] == 0,
                   "PreVote saves an election", both)
        self.call(f"run --json {returner}", 0, both["a"]["digest"])
        self.call("compare three.json -", 0, "settings are the same", "identical", given=json.dumps(THREE))
        self.call(f"compare three.json {returner}", 0, "After 8.000 s", "Servers", "First difference: At ")
        self.call("compare three.json", 2, "a second scenario")
        self.call("compare three.json three.json three.json", 2, "one or two")
        self.call("compare three.json none.json", 2, "none.json")

    def storms(self):
        self.call("fuzz --seeds 1..2", 0, "Random runs: 2 (profile swarm)", "Nothing was found.", "seeds a minute",
                  "rules, yes / no", "count_votes: ", "never fired")
        self.call("fuzz --seeds 1 --as-version 7", 0, "(profile storm, as version 7)")
        self.call("fuzz --profile calm --seeds 1", 0, "WARNING, never", "torn crash")
        said = self.call("fuzz --profile calm --seeds 2 --bug vote_not_persisted --out found/here", 1,
                         "seed 2: one vote a term", "VIOLATED", "raftarium desktop found/here/calm_2.json")
        self.check(re.search(r"shrunk from \d+ to 0 actions", said), "an election is all that it takes", said)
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
        self.check("clock stops" not in said and "link changes" not in said, "no setup is printed", said)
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

    def tables(self):
        for logs, expected in (("1 1 2; 1 1; 1", [True, ["S1", "S2"], 2]),
                               ("1 2; 1 1; 2 1", [False, ["S1", "S2", "S3"], 0]),
                               ("1 _ 2; 1; 1", [False, ["S1", "S2", "S3"], 1])):
            told = json.loads(self.call(f"ask --json --logs '{logs}'", 0))
            self.check([told["possible"], told["can_win"], told["safe_through"]] == expected, logs, told)
        self.call("ask - --leader a", 0, "b accepts prevLogIndex 1", given="(a) 1\r\n(b) 1 2\r\n(c) 1")
        self.call("ask --logs '1 2' --servers 3 --terms '2 _ _'", 0, "S1: 1 2 @2", "S3: ?", "S1 may win")
        self.call("ask --logs '1 2; 1; 1' --leader S1 --save-history h.json --save-loss l.json --entry 2:2 "
                  "--save-repair r.json", 0, "Entry 2 of term 2, on S1, can be lost")
        self.call("run h.json l.json r.json", 0, "Lost", "Repaired")
        self.call("ask --logs '1; 1; 1' --save-loss none.json", 1, "no entry is known to be unsafe")
        told = json.loads(self.call("ask --json --logs 'a: 1 _ 2; b-c: 1 @3; -; ?'", 0))
        self.check(told["link"] == "?logs=1.0.2-1.t3-empty-unknown&names=a+b-c+S3+S4", "a table is a link", told)
        self.check(json.loads(self.call(f"ask --json --logs '{told['link']}'", 0)) == told, "which ask reads", told)
        self.call("ask", 2, "expected either --logs")
        self.call("ask --logs '1; 1 x'", 2, "--logs: row 2: expected a term")
        self.call("ask --logs '1; 1' --terms 1", 2, "for each of 2 servers")
        self.call("ask --logs '1; 1' --servers 1", 2, "at least the table's 2 rows")
        self.call("ask --logs '1; 1' --leader S3", 2, "expected S1 or S2")

    def bugs(self):
        listed = [json.loads(line)["switch"] for line in self.call("bugs --json", 0).splitlines()]
        page = (ROOT / "assets/bugs/README.md").read_text(encoding="utf-8")
        self.check(listed == re.findall(r"^\| `(\w+)` \|", page, re.MULTILINE), "their page lists all bugs", listed)
        self.call("run -", 1, "VIOLATED election safety", given=self.call("bugs half_is_enough", 0))
        self.call("bugs --check vote_kept vote_not_persisted", 0, "2 by scenario, 2 by seeds, 2 by exploration")
        self.call("bugs nothing", 2, 'unknown bug "nothing"')


def main():
    with tempfile.TemporaryDirectory() as folder:
        commands = Commands(os.path.abspath(sys.argv[1]), pathlib.Path(folder))
        for part in (commands.shards, commands.remote_shards, commands.storms, commands.interruption,
                     commands.exploration, commands.memory_limit, commands.bugs, commands.settings,
                     commands.settings_of_searches, commands.comparison, commands.tables):
            part()
    skipped = f", {commands.skipped} skipped" if commands.skipped else ""
    print(f"{commands.passed} passed, {commands.failed} failed{skipped}")
    return 1 if commands.failed else 0


if __name__ == "__main__":
    sys.exit(main())
