#!/usr/bin/env python3
"""costs.py BIN [--overwrites N] [--seconds N]: tests that a real cluster's cost follows its data, not its history.

It also starts the clusters that earlier releases have left in tests/released. Prints "N passed, N failed" last.
"""
import argparse
import concurrent.futures
import json
import os
import pathlib
import re
import subprocess
import sys
import tarfile
import tempfile

from cluster import Checks, Cluster, agree, eventually, under_fire
from disks import MIB, started, story

RELEASED = pathlib.Path(__file__).resolve().parents[1] / "released"
MOST_MB = 300


class Measured(Cluster):
    port = "18700"

    def check_costs(self, checks, when):
        """The most memory that each process has had, and what its files take now."""
        for member, (_, process) in sorted(self.members().items()):
            status = pathlib.Path(f"/proc/{process}/status").read_text(encoding="utf-8")
            memory = int(re.search(r"VmHWM:\s*(\d+)", status)[1]) * 1024 // 10**6
            used = subprocess.run(["du", "-s", "-B1", self.data / f"S{member}"], capture_output=True, text=True,
                                  check=False).stdout
            disk = int(used.split()[0]) // 10**6
            checks.check(max(memory, disk) <= MOST_MB, f"{when}, S{member}: {memory} MB of memory, {disk} MB of disk")


def one_large_value(programs, folder, checks, overwrites):
    cluster = Measured(programs / "raftarium-cluster", folder / "large", "--members", "3")
    try:
        started(cluster)
        leader = cluster.leader()
        value = b"x" * MIB

        def write(_):
            return eventually(lambda: cluster.ask(leader, "PUT", "/kv/large", value, timeout=30)[0] == 200, 60)

        with concurrent.futures.ThreadPoolExecutor(2) as pool:
            checks.check(all(pool.map(write, range(overwrites))), f"1 MiB is overwritten {overwrites} times")
        agree(cluster, checks)
        cluster.check_costs(checks, "after that")
        newest = json.loads(cluster.ask(leader, "GET", "/status")[1])["revision"]
        checks.check(cluster.ask(leader, "GET", f"/kv/large?revision={newest - 3}")[0] == 200, "a recent value is read")
        answer = cluster.ask(leader, "GET", "/kv/large?revision=1")
        checks.check(answer[0] == 410, "and the first is said to be gone", answer)
    finally:
        cluster.stop()


def kills_pauses_and_slow_syncs(programs, folder, checks, seconds):
    class Slowed(Measured):
        environment = {**os.environ, "LD_PRELOAD": str(programs / "raftarium-slow-syncs.so"), "SLOW_SYNCS_US": "30000"}

    cluster = Slowed(programs / "raftarium-cluster", folder / "harmed", "--members", "3")
    try:
        started(cluster)
        cluster.leader()
        under_fire(cluster, checks, programs, seconds, seed=1)
        started(cluster)
        agree(cluster, checks)
        cluster.check_costs(checks, f"after {seconds} s with syncs of 30 ms")
    finally:
        cluster.stop()


def a_released_cluster(programs, release, folder, checks):
    """Its members were killed. It has a plan, event logs, logs and snapshots."""
    with tarfile.open(release / "cluster.tar.gz") as archive:
        archive.extractall(folder)
    data = folder / "cluster"
    checks.check("leads in term" in story(programs, data), "the event logs of an earlier release are read")
    cluster = Measured(programs / "raftarium-cluster", data)
    try:
        started(cluster)
        cluster.leader()
        for path, value in json.loads((release / "cluster.json").read_text(encoding="utf-8")).items():
            answers = [cluster.ask(member, "GET", path) for member in (1, 2, 3)]
            checks.check(answers == [(200, value)] * 3, f"its cluster answers {path}", answers)
        repeated = cluster.ask(2, "PUT", "/kv/once?client=7&sequence=1", "twice")
        checks.check(repeated[0] == 200 and cluster.ask(3, "GET", "/kv/once") == (200, "once"), "and knows sessions")
    finally:
        cluster.stop()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=pathlib.Path)
    parser.add_argument("--overwrites", type=int, default=400)
    parser.add_argument("--seconds", type=int, default=0, help="of kills, pauses and slow syncs")
    options = parser.parse_args()
    programs = options.programs.resolve()
    checks = Checks()
    with tempfile.TemporaryDirectory(prefix="raftarium-costs-") as name:
        folder = pathlib.Path(name)
        if options.seconds > 0:
            kills_pauses_and_slow_syncs(programs, folder, checks, options.seconds)
        one_large_value(programs, folder, checks, options.overwrites)
        for release in ("second", "third", "fourth"):
            a_released_cluster(programs, RELEASED / release, folder / release, checks)
    print(f"{checks.passed} passed, {checks.failed} failed")
    sys.exit(checks.failed > 0)


if __name__ == "__main__":
    main()
