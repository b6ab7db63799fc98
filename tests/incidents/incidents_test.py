"""`raftarium logs` on the logs of a real etcd cluster with one fault.

Five members of Debian's etcd-server run in their own network namespaces. The report must name the leaders before and
after the fault and its cause, and its scenario must reproduce the incident. The logs stay in BUILD/incident.

RAFTARIUM_INCIDENT_SEED chooses the fault; the default is a random seed. RAFTARIUM_INCIDENT_FAULT names one of WAYS.
An overloaded machine causes faults of its own. If one of them spoils a run, the run is repeated.
"""
import collections
import json
import os
import pathlib
import random
import shutil
import signal
import subprocess
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.namespaces import address, private_network, run
from support.real_cluster import NO_REPLY, eventually, request

MEMBERS = 5
RUNS = 3  # at most, if the machine spoils them
PATIENCE = 40  # seconds to wait for something that must happen
STALL = 0.5  # seconds; a machine that stalls for longer may cause an election


class Spoiled(Exception):
    """The run did not go as planned, so it says nothing about the program."""


def longest_stall(done):
    """The longest time for which the machine did not run this thread, until the event `done`."""
    longest = 0.0
    while not done.is_set():
        before = time.monotonic()
        time.sleep(0.05)
        longest = max(longest, time.monotonic() - before)
    return longest


def wait_for(what, condition):
    if not eventually(condition, PATIENCE, interval=0.2):
        raise Spoiled(f"waited {PATIENCE} s for {what}")


class Cluster:
    """Members of etcd, each in its namespace. They do not sync, so a busy disk does not disturb them."""

    def __init__(self, inside, logs):
        self.inside = inside
        self.logs = logs
        self.data = pathlib.Path(tempfile.mkdtemp(prefix="raftarium-etcd-"))
        self.running = {}
        for member in range(1, MEMBERS + 1):
            (logs / f"n{member}.log").write_text("")
            self.heal(member)

    def start(self, member, state="new"):
        peer = f"http://{address(member)}:2380"
        client = f"http://{address(member)}:2379"
        everybody = ",".join(f"n{m}=http://{address(m)}:2380" for m in range(1, MEMBERS + 1))
        with open(self.logs / f"n{member}.log", "a", encoding="utf-8") as log:
            self.running[member] = subprocess.Popen(
                [*self.inside[member], "etcd", "--name", f"n{member}", "--data-dir",
                 self.data / f"n{member}", "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                 "--listen-client-urls", client, "--advertise-client-urls", client, "--initial-cluster", everybody,
                 "--initial-cluster-state", state, "--unsafe-no-fsync", "--logger=zap"], stdout=log, stderr=log)

    def end(self, member):
        self.running[member].kill()
        self.running[member].wait()

    def wait_for_end(self, member):
        wait_for(f"the end of n{member}", lambda: self.running[member].poll() is not None)

    def wipe(self, member):
        self.end(member)
        shutil.rmtree(self.data / f"n{member}")

    def signal(self, member, which):
        self.running[member].send_signal(which)

    def cut_off(self, member):
        run("ip", "link", "set", f"to{member}", "master", "away")

    def heal(self, member):
        run("ip", "link", "set", f"to{member}", "master", "hub")

    def ask(self, member, path, body=None):
        """The member's answer, or None if it refuses or does not answer."""
        try:
            status, reply = request(f"{address(member)}:2379", "POST", f"/v3/{path}", json.dumps(body or {}), timeout=2)
            return json.loads(reply) if status == 200 else None
        except (*NO_REPLY, ValueError):
            return None

    def status(self, member):
        """(the member's id, the leader that it knows, its term), or None if it does not answer."""
        said = self.ask(member, "maintenance/status")
        return said and (said["header"]["member_id"], said.get("leader", "0"), int(said.get("raftTerm", 0)))

    def leader(self, calm=2.0):
        """(leader, term), once most members have agreed on them for `calm` seconds."""
        until = time.monotonic() + PATIENCE
        since, before = time.monotonic(), None
        while time.monotonic() < until:
            said = {member: self.status(member) for member in self.running}
            known = {status[0]: member for member, status in said.items() if status}
            views = [(known.get(status[1]), status[2]) for status in said.values() if status]
            now = max(views, key=views.count, default=None)
            if now is None or now[0] is None or views.count(now) <= MEMBERS // 2:
                now = None
            if now is None or now != before:
                since, before = time.monotonic(), now
            elif time.monotonic() - since >= calm:
                return now
            time.sleep(0.1)
        raise Spoiled(f"waited {PATIENCE} s for a leader")


def kill(cluster, member):
    cluster.end(member)
    time.sleep(4)
    cluster.start(member)


def pause(cluster, member):
    cluster.signal(member, signal.SIGSTOP)
    time.sleep(5)
    cluster.signal(member, signal.SIGCONT)


def pause_in_turn(cluster, member):
    """Pauses this member, then another follower, long enough for the others to close their connections."""
    leader = cluster.leader()[0]
    others = [m for m in cluster.running if m not in (member, leader)]
    for one in (member, others[0]):
        cluster.signal(one, signal.SIGSTOP)
        time.sleep(10)
        cluster.signal(one, signal.SIGCONT)
        time.sleep(6)


def cut_off(cluster, member):
    cluster.cut_off(member)
    time.sleep(9)
    cluster.heal(member)


def expel(cluster, member):
    """Removes the member from the cluster. It ends by itself, and again after a restart."""
    wait_for(f"an answer of n{member}", lambda: cluster.status(member))
    other = next(m for m in cluster.running if m != member)
    listed = cluster.ask(other, "cluster/member/list") or {}
    ids = [one["ID"] for one in listed.get("members", []) if one.get("name") == f"n{member}"]
    if not ids:
        raise Spoiled(f"n{other} does not list n{member}")
    # etcd refuses a removal until all members have been connected for five seconds.
    wait_for("the removal", lambda: cluster.ask(other, "cluster/member/remove", {"ID": ids[0]})
             or cluster.running[member].poll() is not None)
    cluster.wait_for_end(member)
    time.sleep(3)
    cluster.start(member)
    cluster.wait_for_end(member)


def lose_disk(cluster, member):
    """The member joins with an empty log, and panics when the leader tells it what it has committed."""
    cluster.wipe(member)
    time.sleep(1)
    cluster.start(member, "existing")
    cluster.wait_for_end(member)


def refuse_start(cluster, member):
    """The member has no data and wants to found the cluster, but the others know it."""
    cluster.wipe(member)
    time.sleep(1)
    cluster.start(member)
    cluster.wait_for_end(member)


# `falls` and `stays` are the cause to be reported first if the leader is lost, or is not. None: that cannot follow from
# the fault. `fault` is how the scenario must describe it.
Way = collections.namedtuple("Way", "act hits_leader falls stays fault")
WAYS = {
    "kill the leader": Way(kill, True, "leader_died", None, "is down"),
    "kill a follower": Way(kill, False, None, "member_down", "is down"),
    "pause the leader": Way(pause, True, "leader_stalled", None, "is paused"),
    "pause two followers in turn": Way(pause_in_turn, False, None, "member_stalled", "is paused"),
    "cut off the leader": Way(cut_off, True, "leader_cut_off", None, "is cut off"),
    "cut off a follower": Way(cut_off, False, "returner", "member_cut_off", "is cut off"),
    "remove the leader": Way(expel, True, "member_removed", None, "is removed"),
    "remove a follower": Way(expel, False, None, "member_removed", "is removed"),
    "lose a follower's disk": Way(lose_disk, False, None, "data_lost", "loses its disk"),
    "refuse a follower's start": Way(refuse_start, False, None, "data_lost", "loses its disk"),
}

# Causes that blame the network.
NETWORK = {"leader_cut_off", "member_cut_off", "broken_link"}


def play(cluster, what, chance):
    """Causes an incident. Returns (incident, member, leader and term before, leader and term after)."""
    way = WAYS[what]
    try:
        for member in range(1, MEMBERS + 1):
            cluster.start(member)
        before = cluster.leader()
        wait_for("all members", lambda: all(cluster.status(member) for member in cluster.running))
        member = before[0] if way.hits_leader else chance.choice([m for m in cluster.running if m != before[0]])
        way.act(cluster, member)
        time.sleep(3)
        after = cluster.leader()
        time.sleep(3)  # so that the last event is not taken for the end of the log
    finally:
        for process in cluster.running.values():  # all logs end at once, so that no member reports the end of another
            process.send_signal(signal.SIGSTOP)
        for process in cluster.running.values():
            process.kill()
            process.wait()
        shutil.rmtree(cluster.data, ignore_errors=True)
    if (way.stays if before == after else way.falls) is None:
        raise Spoiled(f"leader and term were {before}, and then {after}")
    return what, member, before, after


def assert_report(cli, logs, what, member, before, after):
    output = subprocess.check_output([cli, "logs", "--json", logs], text=True)
    report = json.loads(output)
    leaders = [(leader["member"], leader["term"]) for leader in report["leaders"]]
    for leader, term in (before, after):
        assert (f"n{leader}", term) in leaders
    way = WAYS[what]
    assert report["findings"], report["summary"]
    assert report["findings"][0]["cause"] == (way.stays if before == after else way.falls), report["summary"]
    assert f"n{member}" in report["findings"][0]["members"], report["summary"]
    if "cut off" not in what:
        assert not [finding["what"] for finding in report["findings"] if finding["cause"] in NETWORK]
    assert "force-new-cluster" not in output, "a majority is alive"
    scenario = logs.with_suffix(".json")
    replay = subprocess.run([cli, "logs", "--reproduce", scenario, logs], stdout=subprocess.PIPE, text=True).stdout
    assert "as in the logs" in replay
    assert f"n{member} {way.fault}" in replay and "does not show the real cause" not in replay
    assert subprocess.run([cli, "run", "--quiet", scenario]).returncode == 0


def since_its_start(logs, member):
    """Copies the logs, but keeps this member's only from its last start on, like `kubectl logs`."""
    later = logs.with_name(logs.name + "_later")
    shutil.copytree(logs, later, dirs_exist_ok=True)
    log = later / f"n{member}.log"
    lines = log.read_text(encoding="utf-8").splitlines(keepends=True)
    start = max(i for i, line in enumerate(lines) if "starting an etcd server" in line)
    log.write_text("".join(lines[start:]), encoding="utf-8")
    return later


def run_once(cli, cluster, what, chance):
    """Raises Spoiled if the machine may be to blame for a failure."""
    done = threading.Event()
    with ThreadPoolExecutor(1) as pool:
        stall = pool.submit(longest_stall, done)
        try:
            incident = play(cluster, what, chance)
        finally:
            done.set()
    _, member, before, after = incident
    print(f"n{member} was hit; n{before[0]} led in term {before[1]}, then n{after[0]} in term {after[1]}")
    try:
        assert_report(cli, cluster.logs, *incident)
        if what.startswith("kill"):
            assert_report(cli, since_its_start(cluster.logs, member), *incident)
    except AssertionError as failure:
        if stall.result() > STALL:
            raise Spoiled(f"the machine stalled for {stall.result():.1f} s, and then: {failure}") from failure
        raise


@pytest.mark.skipif(not shutil.which("etcd"), reason="etcd is missing: install etcd-server")
def test_a_fault_is_diagnosed_and_reproduced(cli, build):
    seed = int(os.environ.get("RAFTARIUM_INCIDENT_SEED") or random.randrange(1_000_000))
    chance = random.Random(seed)
    what = os.environ.get("RAFTARIUM_INCIDENT_FAULT") or chance.choice(sorted(WAYS))
    logs = build / "incident/logs"
    shutil.rmtree(logs.parent, ignore_errors=True)
    logs.mkdir(parents=True)
    print(f"seed {seed}: {what}; the logs are in {logs}")
    with private_network(range(1, MEMBERS + 1)) as inside:
        run("ip", "link", "add", "away", "up", "type", "bridge")  # for members that are cut off
        for _ in range(RUNS):
            try:
                run_once(cli, Cluster(inside, logs), what, chance)
                return
            except Spoiled as reason:
                print(f"this run is spoiled: {reason}")
    pytest.fail(f"all {RUNS} runs were spoiled")
