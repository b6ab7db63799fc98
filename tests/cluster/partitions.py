#!/usr/bin/env python3
"""partitions.py BIN [--seconds N]: tests a real cluster while its network is partitioned.

Each member of raftarium-cluster runs in its own network namespace, as if on its own machine. The test itself runs in a
namespace, too, so nothing is left behind. It cuts off one member, or one direction between two members, while clients
write and read (cluster.py). Prints "N passed, N failed" last. It skips itself if it may not create namespaces.
"""
import argparse
import http.client
import os
import pathlib
import subprocess
import sys
import tempfile
import time

from cluster import Checks, agree, under_fire, Cluster

TOKEN = "of-this-test"
MEMBERS = (1, 2, 3)


def run(*words):
    subprocess.run(list(map(str, words)), check=True, capture_output=True, text=True)


def address(member):
    return f"10.77.0.{member}"


class Machines(Cluster):
    """Members that the test starts itself, with a plan that it has written."""

    headers = {"Authorization": f"Bearer {TOKEN}"}

    def __init__(self, program, data):  # pylint: disable=super-init-not-called
        self.program = program
        self.data = data
        self.log = open(data / "said", "a+", encoding="utf-8")  # noqa: SIM115
        places = "".join(f"member {member} {address(member)}:8201 {address(member)}:8101\n" for member in MEMBERS)
        (data / "cluster").write_text(f"raftarium-cluster 1\ncluster 7\nsecret of-members\nfirst 3\n{places}")
        run("ip", "link", "add", "hub", "type", "bridge")
        run("ip", "address", "add", "10.77.0.100/24", "dev", "hub")
        run("ip", "link", "set", "hub", "up")
        self.homes = {member: self.home(member) for member in MEMBERS}
        self.processes = {member: self.start(member) for member in MEMBERS}

    def home(self, member):
        """Starts a process that only keeps a network namespace open."""
        home = subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; exec sleep 1d"], stdout=subprocess.PIPE)
        home.stdout.readline()
        run("ip", "link", "add", f"to{member}", "type", "veth", "peer", "name", "eth0", "netns", home.pid)
        run("ip", "link", "set", f"to{member}", "master", "hub", "up")
        for words in (f"address add {address(member)}/24 dev eth0", "link set eth0 up", "link set lo up"):
            run("nsenter", "-t", home.pid, "--net", "ip", *words.split())
        return home

    def start(self, member):
        return subprocess.Popen(["nsenter", "-t", str(self.homes[member].pid), "--net", self.program, "--data",
                                 self.data, "--member", str(member)], stdout=self.log, stderr=subprocess.STDOUT,
                                env={**os.environ, "RAFTARIUM_TOKEN": TOKEN})

    def members(self):
        return {member: (8101, process.pid) for member, process in self.processes.items()}

    def connect(self, member, timeout):
        return http.client.HTTPConnection(address(member), 8101, timeout=timeout)

    def cut(self, sender, receiver, verb="add"):
        """Loses everything that `sender` sends to `receiver`; with "del", it arrives again."""
        run("nsenter", "-t", self.homes[sender].pid, "--net", "ip", "route", verb, "blackhole", address(receiver))

    def stop(self):
        for process in [*self.processes.values(), *self.homes.values()]:
            process.terminate()
        return max(process.wait(20) for process in self.processes.values())


def part(cluster, until, chance):
    done = {"cut off": 0, "cut in one direction": 0}
    while time.monotonic() < until - 6:
        time.sleep(chance.uniform(0.5, 2))
        one, other = chance.sample(MEMBERS, 2)
        what = chance.choice(list(done))
        done[what] += 1
        cuts = [(one, other)]
        if what == "cut off":
            cuts = [pair for peer in MEMBERS if peer != one for pair in ((one, peer), (peer, one))]
        for pair in cuts:
            cluster.cut(*pair)
        time.sleep(chance.uniform(0.3, 5))
        for pair in cuts:
            cluster.cut(*pair, "del")
    return done


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", type=pathlib.Path)
    parser.add_argument("--seconds", type=int, default=30)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)  # runs in its own namespace already
    options = parser.parse_args()
    if not options.inside:
        if subprocess.run(["unshare", "--net", "ip", "link"], capture_output=True, check=False).returncode != 0:
            print("skipped: no right to make network namespaces\n0 passed, 0 failed, 1 skipped")
            return
        os.execvp("unshare", ["unshare", "--net", sys.executable, __file__, "--inside", *sys.argv[1:]])
    programs = options.programs.resolve()
    checks = Checks()
    with tempfile.TemporaryDirectory(prefix="raftarium-partitions-") as folder:
        cluster = Machines(programs / "raftarium-cluster", pathlib.Path(folder))
        try:
            cluster.leader()
            under_fire(cluster, checks, programs, options.seconds, options.seed, part)
            agree(cluster, checks)
        finally:
            checks.check(cluster.stop() == 0, "they stop when they are told to", cluster.said())
    print(f"{checks.passed} passed, {checks.failed} failed")
    sys.exit(checks.failed > 0)


if __name__ == "__main__":
    main()
