"""Compares `measure failover` with the failovers of a real etcd.

Starts three members of Debian's etcd-server on free loopback ports, and kills their leader with SIGKILL, 100 times or
RAFTARIUM_ETCD_KILLS times. A failover lasts until the time at which another member logs that it became leader. The
simulated median and 90th percentile must be within 10 % of the real ones.
"""
import contextlib
import datetime
import json
import math
import os
import random
import shutil
import signal
import socket
import subprocess
import time
import urllib.request

import pytest

from command_line import wait_for

MEMBERS = 3
TOLERANCE = 0.10
SIMULATED = "measure failover --preset etcd --set members=3 --set latency=0.5ms --runs 2000 --json"
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def free_urls(count):
    with contextlib.ExitStack() as stack:
        sockets = [stack.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(count)]
        return [f"http://127.0.0.1:{one.getsockname()[1]}" for one in sockets]


class Cluster:
    """Has etcd's default timers, and PreVote as the preset has. Like the simulated disks, syncs take no time."""

    def __init__(self, folder):
        self.folder = folder
        urls = free_urls(2 * MEMBERS)
        self.peers, self.clients = urls[:MEMBERS], urls[MEMBERS:]
        self.running = {}

    def start(self, member):
        everybody = ",".join(f"n{m}={url}" for m, url in enumerate(self.peers))
        peer, client = self.peers[member], self.clients[member]
        with open(self.folder / f"n{member}.log", "w", encoding="utf-8") as log:
            self.running[member] = subprocess.Popen(
                ["etcd", "--name", f"n{member}", "--data-dir", self.folder / f"n{member}", "--listen-peer-urls", peer,
                 "--initial-advertise-peer-urls", peer, "--listen-client-urls", client, "--advertise-client-urls",
                 client, "--initial-cluster", everybody, "--pre-vote", "--unsafe-no-fsync", "--logger=zap"],
                stdout=log, stderr=log)

    def kill(self, member):
        process = self.running.pop(member)
        process.kill()
        process.wait()

    def status(self, member):
        try:
            with DIRECT.open(f"{self.clients[member]}/v3/maintenance/status", b"{}", timeout=2) as reply:
                return json.load(reply)
        except (OSError, ValueError):
            return {}

    def settled_leader(self):
        """The leader, if all members agree on it and on the log. Otherwise None."""
        said = [self.status(member) for member in range(MEMBERS)]
        if len({(one.get("leader"), one.get("raftTerm"), one.get("raftIndex")) for one in said}) > 1 or not all(said):
            return None
        return next((m for m, one in enumerate(said) if one["header"]["member_id"] == one.get("leader")), None)

    def elected_after(self, moment):
        """The first time after `moment` at which a running member became leader, or None."""
        times = []
        for member in self.running:
            for line in (self.folder / f"n{member}.log").read_text(encoding="utf-8").split("\n")[:-1]:
                if "became leader at term" in line:
                    times.append(datetime.datetime.strptime(json.loads(line)["ts"], "%Y-%m-%dT%H:%M:%S.%f%z"))
        return min((one.timestamp() for one in times if one.timestamp() > moment), default=None)

    def failover_ms(self):
        """Kills the leader at a random moment between two heartbeats, and restarts it after the election."""
        while True:
            leader = wait_for("a leader that all members know", self.settled_leader)
            time.sleep(0.5)  # a restarted member first connects, and advances its election timer
            if self.settled_leader() == leader:
                break
        time.sleep(random.uniform(0, 0.1))
        killed = time.time()
        self.kill(leader)
        elected = wait_for("the next leader", lambda: self.elected_after(killed))
        time.sleep(random.uniform(0, 0.1))  # so that its ticks are not in phase with the new leader's
        self.start(leader)
        return (elected - killed) * 1000


@pytest.fixture
def cluster(tmp_path):
    if not shutil.which("etcd"):
        pytest.skip("etcd is not installed")
    handler = signal.signal(signal.SIGTERM, signal.default_int_handler)  # so that the members are stopped
    cluster = Cluster(tmp_path)
    try:
        for member in range(MEMBERS):
            cluster.start(member)
        yield cluster
    finally:
        for member in list(cluster.running):
            cluster.kill(member)
        signal.signal(signal.SIGTERM, handler)
    for member in range(MEMBERS):  # pytest keeps its folders, and etcd preallocates its logs
        shutil.rmtree(tmp_path / f"n{member}", ignore_errors=True)


@pytest.mark.long
def test_simulated_failovers_match_real_ones(call, cluster):
    simulated = call.json(SIMULATED)["variants"][0]
    real = sorted(cluster.failover_ms() for _ in range(int(os.environ.get("RAFTARIUM_ETCD_KILLS") or 100)))
    print("real failovers in ms:", *(round(one) for one in real))
    for percent in (50, 90):
        ours, theirs = simulated[f"p{percent}_ms"], real[math.ceil(len(real) * percent / 100) - 1]
        print(f"p{percent}: {ours:.0f} ms simulated, {theirs:.0f} ms real ({ours / theirs - 1:+.1%})")
        assert abs(ours - theirs) <= TOLERANCE * theirs
