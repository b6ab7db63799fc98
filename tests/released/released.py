#!/usr/bin/env python3
"""released.py PROGRAM: checks that this build can open and play files of released builds.

This folder has files written by an earlier build: scenarios with every kind of action, links made from them by `share`,
recordings with their digests, clusters on disk, and the fields of all output for programs. Everything must open and
play, no acknowledged write may be missing, and every field must still exist with its type.

If a recording's digest differs, behaviour has changed. That is allowed only for recordings listed in changed.json with
a reason, and only if they do differ. Prints "N passed, N failed" last.

second/ has what the second release wrote: links of every kind, hand-ins, and recordings of scenarios.
The recordings have many faults of disks, because the words of their errors are part of the digest.
Other tests open the rest of it: a device's store (unit/viz), a cluster (cluster/costs.py) and a library user's files
(consumer). --make leaves that folder alone, and also third/ and fourth/, which release_files.py opens.

    released.py PROGRAM --make    writes all these files again with PROGRAM, for a release
"""
import json
import pathlib
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
from release_files import check_release_files  # noqa: E402

HERE = pathlib.Path(__file__).resolve().parent
SCENARIOS = HERE / "scenarios"
RECORDINGS = HERE / "recordings"
DATA = HERE / "data"
LINKS = HERE / "links.json"
FIELDS = HERE / "fields.json"
CHANGED = HERE / "changed.json"
SECOND = HERE / "second"


def output_of(program, *arguments):
    done = subprocess.run([program, *map(str, arguments)], capture_output=True, text=True, check=False)
    return done.returncode, done.stdout, done.stderr


def files(folder):
    return sorted(folder.glob("*.json"))


def fields_of(value, path=""):
    """All fields as "path: type". The items of a list count as one."""
    if isinstance(value, dict):
        return {found for name, item in value.items() for found in fields_of(item, f"{path}.{name}")}
    if isinstance(value, list):
        return {f"{path}: list"} | {found for item in value for found in fields_of(item, f"{path}[]")}
    return {f"{path}: {type(value).__name__}"}


def programs_read(program, folder):
    """The fields of all output for programs: --json of `run` and `wal dump`, and every event."""
    found = {"run": set(), "events": set(), "wal": set()}
    for file in files(SCENARIOS):
        for kind, arguments in {"run": ["run", "--json", file], "events": ["export", file, "-f", "events"]}.items():
            for line in output_of(program, *arguments)[1].splitlines():
                record = json.loads(line)
                if kind == "run":  # one for each kind of fault
                    record["faults"] = sorted(record["faults"].values())
                found[kind] |= fields_of(record)
    for member in sorted(folder.glob("*/S*")):
        for line in output_of(program, "wal", "dump", "--json", member)[1].splitlines():
            found["wal"] |= fields_of(json.loads(line))
    return {kind: sorted(fields) for kind, fields in found.items()}


class Released:
    def __init__(self, program):
        self.program = program
        self.passed = self.failed = 0

    def check(self, ok, what, shown=""):
        self.passed += bool(ok)
        self.failed += not ok
        if not ok:
            print(f"FAIL {what}\n{shown}")

    def scenarios_play(self):
        links = json.loads(LINKS.read_text(encoding="utf-8"))
        for file in files(SCENARIOS):
            status, out, err = output_of(self.program, "run", "--quiet", file)
            self.check(status == 0, f"{file.name} is played as it was meant", out + err)
            status, opened, err = output_of(self.program, "open", links[file.stem])
            same = status == 0 and json.loads(opened)["actions"] == json.loads(
                output_of(self.program, "open", output_of(self.program, "share", file)[1].strip())[1])["actions"]
            self.check(same, f"the link of {file.name} opens", err)

    def recordings_play(self):
        changed = json.loads(CHANGED.read_text(encoding="utf-8"))
        for file in files(RECORDINGS):
            status, out, err = output_of(self.program, "run", "--json", file)
            self.check(status in (0, 1) and out, f"{file.name} is played", err)
            if not out:
                continue
            verdicts = [v for v in json.loads(out)["expectations"] if "recorded digest" in v["expectation"]]
            self.check(len(verdicts) == 1, f"{file.name} is compared", out)
            same = all(v["met"] for v in verdicts)
            self.check(same != (file.stem in changed), f"{file.name} goes as recorded, or changed.json says why not",
                       f"changed.json: {changed.get(file.stem, 'nothing')}\nfound: {verdicts}")
        self.check(all((RECORDINGS / f"{name}.json").exists() for name in changed), "changed.json names recordings")

    def clusters_go_on(self, folder):
        look = HERE / "look.json"
        for data in sorted(folder.iterdir()):
            status, out, err = output_of(self.program, "run", look, "--data", data, "--resume")
            told = (DATA / data.name / "acknowledged.ndjson").read_text().splitlines()
            count = sum('"revision"' in line for line in told)
            self.check(status == 0 and f"all {count} writes that were acknowledged before are there  (they are)" in out,
                       f"{data.name}: all {count} acknowledged writes are there", out + err)

    def second_release(self, folder):
        for file in files(SECOND / "recordings"):
            status, out, err = output_of(self.program, "run", file)
            self.check(status < 2 and "(it is the same)" in out, f"{file.name} goes as recorded", out[-2000:] + err)
        status, out, err = output_of(self.program, "export", SECOND / "recordings/faults_36.json", "-f", "events")
        self.check(status == 0 and '"kind":"snapshot_refused"' in out, "a refused snapshot is exported", err)
        links = json.loads((SECOND / "links.json").read_text(encoding="utf-8"))
        for name in ("session", "hand_in"):
            (folder / f"{name}.txt").write_text("https://example.org/" + links[name], encoding="utf-8")
        status, out, err = output_of(self.program, "run", folder / "session.txt")
        self.check(status == 0 and "(it is the same)" in out, "a shared session goes as recorded", out + err)
        status, out, err = output_of(self.program, "open", links["own_tasks"])
        self.check(status == 0 and "==> cut_in_half.json <==" in out, "a link with own tasks opens", out + err)
        for path, solved in ((SECOND / "hand_in.json", 1), (folder / "hand_in.txt", 1), (SECOND / "all_27.json", 27)):
            status, out, err = output_of(self.program, "grade", path, "--out", "json")
            self.check(status == 0 and out.count('"solved": true') == solved, f"{path.name} is graded", out + err)

    def fields_are_there(self, folder):
        now = programs_read(self.program, folder)
        for kind, fields in json.loads(FIELDS.read_text(encoding="utf-8")).items():
            missing = sorted(set(fields) - set(now[kind]))
            self.check(not missing, f"every field of {kind} is there with its type", "\n".join(missing))


def make_data(program):
    """Writes three clusters: one shut down normally, one killed at some moment, one with a torn last record on S3."""
    shutil.rmtree(DATA, ignore_errors=True)
    cluster = {"members": 3, "latency_min_us": 200, "latency_mean_us": 100, "request_timeout_us": 100_000,
               "snapshot_entries": 60, "snapshot_keep_entries": 10, "wal_segment_bytes": 4096}
    load = {"at_ms": 400, "do": "load", "key": "k", "count": 150, "clients": 3, "every_us": 2000, "keys": 9}
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder) / "load.json"
        scenario = {"raftarium": 1, "title": "Load", "seed": 7, "duration_ms": 2000, "cluster": cluster,
                    "actions": [load]}
        for name in ("ended", "killed", "torn"):
            if name == "killed":
                scenario["duration_ms"] = 60_000
                load.update(count=100_000, every_us=500)
            elif name == "torn":
                scenario["duration_ms"] = 2000
                load.update(count=150, every_us=2000)
            file.write_text(json.dumps(scenario))
            with subprocess.Popen([program, "run", "-q", str(file), "--data", str(DATA / name)]) as process:
                if name == "killed":
                    while not (DATA / name / "S1" / "00000003.wal").exists():
                        time.sleep(0.001)
                    process.send_signal(signal.SIGKILL)
    tail = DATA / "torn" / "S3"
    records = [json.loads(line) for line in output_of(program, "wal", "dump", "--json", tail)[1].splitlines()]
    last = [record for record in records if "offset" in record][-1]
    segment = tail / last["segment"]
    content = bytearray(segment.read_bytes())
    middle = last["offset"] + last["bytes"] // 2
    content[middle:last["offset"] + last["bytes"]] = bytes(last["bytes"] - last["bytes"] // 2)
    segment.write_bytes(content)


def make(program):
    make_data(program)
    links = {file.stem: output_of(program, "share", file)[1].strip() for file in files(SCENARIOS)}
    LINKS.write_text(json.dumps(links, indent=1) + "\n", encoding="utf-8")
    RECORDINGS.mkdir(exist_ok=True)
    chance = random.Random(1)
    for file in files(SCENARIOS):
        scenario = json.loads(file.read_text(encoding="utf-8"))
        scenario.pop("expect", None)
        # Manual actions, each between two steps.
        scenario.setdefault("actions", []).extend(
            {"at_us": 0, "step": chance.randrange(200, 2000), "do": "put", "key": "by_hand", "value": str(i)}
            for i in range(3))
        target = RECORDINGS / file.name
        target.write_text(json.dumps(scenario), encoding="utf-8")
        outcome = json.loads(output_of(program, "run", "--json", target)[1])
        scenario["recording"] = {"digest": outcome["digest"], "events": outcome["events"]}
        target.write_text(json.dumps(scenario, indent=1) + "\n", encoding="utf-8")
    FIELDS.write_text(json.dumps(programs_read(program, DATA), indent=1) + "\n", encoding="utf-8")
    CHANGED.write_text("{}\n", encoding="utf-8")


def main():
    program = str(pathlib.Path(sys.argv[1]).resolve())
    if "--make" in sys.argv:
        make(program)
    released = Released(program)
    released.scenarios_play()
    released.recordings_play()
    with tempfile.TemporaryDirectory() as folder:
        copy = pathlib.Path(folder) / "data"
        shutil.copytree(DATA, copy)
        released.fields_are_there(copy)
        released.clusters_go_on(copy)
        released.second_release(pathlib.Path(folder))
    check_release_files(program, released.check)
    print(f"{released.passed} passed, {released.failed} failed")
    return 1 if released.failed else 0


if __name__ == "__main__":
    sys.exit(main())
