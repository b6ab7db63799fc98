#!/usr/bin/env python3
"""incidents.py PROGRAM [--seed N] [--way NAME] [--keep FOLDER]: tests `PROGRAM logs` on a broken etcd cluster.

Starts five members of Debian's etcd-server in their own network namespaces and causes one fault, chosen by the seed.
`PROGRAM logs` must name the leaders before and after it and the reason, and write a scenario that reproduces the
incident. All processes and namespaces end with this program. Without --seed, a random seed is used and printed. The
test is skipped, with a message, if namespaces are not allowed or etcd is missing. Prints "N passed, N failed" last.

An overloaded machine causes faults of its own. If one of them spoils a run, the run is repeated.
"""
import argparse
import collections
import json
import os
import pathlib
import random
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request

MEMBERS = 5
RUNS = 3  # at most, if the machine spoils them
PATIENCE = 40  # seconds to wait for something that must happen
STALL = 0.5  # seconds; a machine that stalls for longer may cause an election
INSIDE = "RAFTARIUM_INCIDENT"  # set inside the namespaces
UNSHARE = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def sh(command):
    subprocess.run(command, shell=True, check=True, capture_output=True, text=True)


def address(member):
    return f"10.99.0.{member}"


class Spoiled(Exception):
    """The run did not go as planned, so it says nothing about the program."""


class Stalls(threading.Thread):
    """Measures the longest time for which the machine did not run a thread that was due."""

    def __init__(self):
        super().__init__(daemon=True)
        self.longest = 0.0
        self.start()

    def run(self):
        while True:
            before = time.monotonic()
            time.sleep(0.05)
            self.longest = max(self.longest, time.monotonic() - before)


def wait_for(what, condition):
    until = time.monotonic() + PATIENCE
    while not condition():
        if time.monotonic() > until:
            raise Spoiled(f"waited {PATIENCE} s for {what}")
        time.sleep(0.2)


def make_network():
    """Gives each member a namespace on one bridge. Members that are cut off are on another bridge."""
    sh("mount -t tmpfs none /run; ip link set lo up; ip link add br0 type bridge; ip link add br1 type bridge; "
       "ip link set br0 up; ip link set br1 up; ip addr add 10.99.0.254/24 dev br0")
    for member in range(1, MEMBERS + 1):
        inside = f"ip netns exec m{member}"
        sh(f"ip netns add m{member}; ip link add v{member} type veth peer name eth0 netns m{member}; "
           f"ip link set v{member} master br0 up; {inside} ip link set lo up; {inside} ip link set eth0 up; "
           f"{inside} ip addr add {address(member)}/24 dev eth0")


class Cluster:
    """Members of etcd, each in its namespace. They do not sync, so a busy disk does not disturb them."""

    def __init__(self, logs):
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
                ["ip", "netns", "exec", f"m{member}", "etcd", "--name", f"n{member}", "--data-dir",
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
        sh(f"ip link set v{member} master br1")

    def heal(self, member):
        sh(f"ip link set v{member} master br0")

    def ask(self, member, path, request=None):
        """The member's answer, or None if it refuses or does not answer."""
        try:
            with DIRECT.open(f"http://{address(member)}:2379/v3/{path}", json.dumps(request or {}).encode(),
                             timeout=2) as answer:
                return json.load(answer)
        except (OSError, ValueError):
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


def play(logs, what, chance):
    """Causes an incident. Returns (incident, member, leader and term before, leader and term after)."""
    way = WAYS[what]
    cluster = Cluster(logs)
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


def judge(program, logs, happened):
    """Returns one line for each difference between the report and what happened."""
    what, member, before, after = happened
    reproduced = logs.with_suffix(".json")
    run = subprocess.run([program, "logs", "--json", logs], capture_output=True, text=True, check=False)
    if run.returncode != 0:
        return [f"logs ended with {run.returncode}: {run.stderr.strip()}"]
    told = json.loads(run.stdout)
    leaders = [(leader["member"], leader["term"]) for leader in told["leaders"]]
    wrong = [f"n{leader} led in term {term}; told are {leaders}"
             for leader, term in (before, after) if (f"n{leader}", term) not in leaders]
    way = WAYS[what]
    expected = way.stays if before == after else way.falls
    first = told["findings"][0] if told["findings"] else {"cause": "healthy", "members": []}
    if first["cause"] != expected or f"n{member}" not in first["members"]:
        wrong.append(f"expected {expected} of n{member}, got {first['cause']} of "
                     f"{', '.join(first['members'])}: {told['summary']}")
    if "cut off" not in what:
        wrong += [f"nobody touched the network: {finding['what']}" for finding in told["findings"]
                  if finding["cause"] in NETWORK]
    if "force-new-cluster" in run.stdout:
        wrong.append("it advises --force-new-cluster, though a majority is alive")
    again = subprocess.run([program, "logs", "--reproduce", reproduced, logs], capture_output=True, text=True,
                           check=False)
    if "as in the logs" not in again.stdout:
        wrong.append(f"it does not happen again: {again.stdout}{again.stderr}")
    if f"n{member} {way.fault}" not in again.stdout or "does not show the real cause" in again.stdout:
        wrong.append(f"expected a scenario in which n{member} {way.fault}, got: {again.stdout}")
    played = subprocess.run([program, "run", "--quiet", reproduced], capture_output=True, text=True, check=False)
    if played.returncode != 0:
        wrong.append(f"the scenario fails: {played.stdout}{played.stderr}")
    return wrong


def since_its_start(logs, member):
    """Copies the logs, but keeps this member's only from its last start on, like `kubectl logs`."""
    later = logs.with_name(logs.name + "_later")
    shutil.copytree(logs, later, dirs_exist_ok=True)
    log = later / f"n{member}.log"
    lines = log.read_text(encoding="utf-8").splitlines(keepends=True)
    start = max(i for i, line in enumerate(lines) if "starting an etcd server" in line)
    log.write_text("".join(lines[start:]), encoding="utf-8")
    return later


def why_not():
    """The reason why this machine cannot run the test, or None."""
    for program in ("etcd", "ip", "unshare"):
        if shutil.which(program) is None:
            return f"{program} is missing (apt-get install etcd-server iproute2)"
    tried = subprocess.run([*UNSHARE, "sh", "-c", "mount -t tmpfs none /run && ip netns add try"], capture_output=True,
                           text=True, check=False)
    return f"namespaces are not allowed here: {tried.stderr.strip()}" if tried.returncode else None


def remove(logs):
    """Removes the logs and the scenario that was made from them."""
    shutil.rmtree(logs)
    logs.with_suffix(".json").unlink(missing_ok=True)
    logs.with_name(logs.name + "_mended.json").unlink(missing_ok=True)


def run_once(program, logs, what, chance):
    """Returns what the program got wrong. Raises Spoiled if the machine may be to blame."""
    stalls = Stalls()
    happened = play(logs, what, chance)
    stalled = stalls.longest
    _, member, before, after = happened
    print(f"n{member} was hit; n{before[0]} led in term {before[1]}, then n{after[0]} in term {after[1]}")
    wrong = judge(program, logs, happened)
    if what.startswith("kill"):
        later = since_its_start(logs, member)
        wrong += [f"without what was before its start: {line}" for line in judge(program, later, happened)]
        if not wrong:
            remove(later)
    if wrong and stalled > STALL:
        raise Spoiled(f"the machine stalled for {stalled:.1f} s, and then: {wrong[0]}")
    return wrong


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program", type=pathlib.Path)
    parser.add_argument("--seed", type=int, default=random.randrange(1_000_000))
    parser.add_argument("--way", choices=sorted(WAYS), help="the fault, instead of the one that the seed chooses")
    parser.add_argument("--keep", type=pathlib.Path, help="leave the logs here; a failure leaves them in any case")
    options = parser.parse_args()
    if INSIDE not in os.environ:
        if reason := why_not():
            print(f"skipped: {reason}\n0 passed, 0 failed, 1 skipped")
            return 0
        os.environ[INSIDE] = "1"
        return subprocess.run([*UNSHARE, sys.executable, __file__, *sys.argv[1:]], check=False).returncode
    logs = options.keep or pathlib.Path(tempfile.mkdtemp(prefix="raftarium-incident-"))
    logs.mkdir(parents=True, exist_ok=True)
    chance = random.Random(options.seed)
    what = options.way or chance.choice(sorted(WAYS))
    print(f"seed {options.seed}: {what}")
    make_network()
    for _ in range(RUNS):
        try:
            wrong = run_once(options.program.resolve(), logs, what, chance)
            break
        except Spoiled as reason:
            print(f"this run is spoiled: {reason}")
    else:
        wrong = [f"all {RUNS} runs were spoiled"]
    for line in wrong:
        print("FAIL " + line)
    if wrong:
        print(f"The logs are in {logs}")
    elif not options.keep:
        remove(logs)
    print(f"{0 if wrong else 1} passed, {1 if wrong else 0} failed")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
