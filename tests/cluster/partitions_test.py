"""A real cluster on a partitioned network. Each member has its own network namespace, as if on its own machine."""
import os
import shutil
import subprocess
import time

from random_clients import assert_linearizable, assert_members_agree
from support.namespaces import address, private_network, run
from support.real_cluster import Cluster

TOKEN = "of-this-test"
MEMBERS = (1, 2, 3)


class Machines(Cluster):
    """Members that the test starts itself, with a plan that it has written."""

    def __init__(self, programs, data, inside):
        super().__init__(programs, data, 8101)
        self.inside = inside
        self.headers = {"Authorization": f"Bearer {TOKEN}"}
        data.mkdir()
        places = "".join(f"member {member} {address(member)}:8201 {self.address(member)}\n" for member in MEMBERS)
        (data / "cluster").write_text(f"raftarium-cluster 1\ncluster 7\nsecret of-members\nfirst 3\n{places}")
        with self.log.open("a") as log:
            self.processes = [subprocess.Popen(inside[member] + self.command("--member", member), stdout=log,
                                               stderr=log, env={**os.environ, "RAFTARIUM_TOKEN": TOKEN})
                              for member in MEMBERS]

    def members(self):
        return {member: (self.port, process.pid) for member, process in zip(MEMBERS, self.processes)}

    def address(self, member):
        return f"{address(member)}:{self.port}"

    def cut(self, sender, receiver, verb="add"):
        """Loses everything that `sender` sends to `receiver`; with "del", it arrives again."""
        run(*self.inside[sender], "ip", "route", verb, "blackhole", address(receiver))

    def stop(self):
        for process in self.processes:
            process.terminate()
        return [process.wait(20) for process in self.processes]


def partition(cluster, until, chance):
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


def test_histories_are_linearizable_during_partitions(programs, tmp_path, seconds):
    with private_network(MEMBERS) as inside, Machines(programs, tmp_path / "cluster", inside) as cluster:
        cluster.leader()
        assert_linearizable(cluster, seconds, partition)
        assert_members_agree(cluster)
        assert cluster.stop() == [0, 0, 0]
    shutil.rmtree(cluster.data)
