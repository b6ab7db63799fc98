"""Clients that write, swap, erase and read through all members while faults are injected."""
import contextlib
import http.client
import random
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

from support.real_cluster import NO_REPLY, eventually

CLIENTS = 8
KEYS = 24


class Client:
    """Sends one request after the other, and records when each was sent and answered."""

    def __init__(self, cluster, number, until):
        self.cluster = cluster
        self.chance = random.Random(number)
        self.number = number
        self.until = until
        self.history = []
        self.connections = {}

    def run(self):
        members = list(self.cluster.members())
        count = 0
        while time.monotonic() < self.until:
            count += 1
            key = f"k{self.chance.randrange(KEYS)}"
            kind = self.chance.choices(["read", "write", "swap", "erase"], [5, 4, 2, 1])[0]
            value = f"{self.number}.{count}" if kind in ("write", "swap") else ""
            expected = self.last(key) if kind == "swap" else ""
            member = self.chance.choice(members)
            called = time.monotonic_ns()
            outcome, found = self.ask(member, kind, key, value, expected)
            if outcome != "never":
                self.history.append([kind, key, found if kind == "read" else value, expected, outcome, called,
                                     time.monotonic_ns()])
        return self.history

    def last(self, key):
        return next((entry[2] for entry in reversed(self.history) if entry[1] == key and entry[2]), "nothing")

    def ask(self, member, kind, key, value, expected):
        method = {"read": "GET", "erase": "DELETE"}.get(kind, "PUT")
        path = f"/kv/{key}" + (f"?expected={expected}" if kind == "swap" else "")
        try:
            if member not in self.connections:
                self.connections[member] = http.client.HTTPConnection(self.cluster.address(member), timeout=7)
            connection = self.connections[member]
            connection.request(method, path, value or None, self.cluster.headers)
            answer = connection.getresponse()
            text = answer.read().decode()
        except NO_REPLY:
            self.connections.pop(member).close()
            time.sleep(0.05)
            return ("never" if kind == "read" else "unknown"), ""
        if answer.status == 503:  # refused or dropped: no effect
            time.sleep(0.02)
            return "never", ""
        if answer.status == 504:
            return ("never" if kind == "read" else "unknown"), ""
        if answer.status == 200:
            return "yes", text
        assert answer.status in (404, 412), f"{method} {path}: {answer.status} {text}"
        return "no", ""


def disturb(cluster, until, chance):
    """Kills or pauses one member at a time, and transfers leadership."""
    done = {"killed": 0, "paused": 0, "handed over": 0}
    while time.monotonic() < until - 3:
        time.sleep(chance.uniform(0.3, 1.5))
        members = cluster.members()
        member = chance.choice(list(members))
        process = members[member][1]
        what = chance.choice(list(done))
        done[what] += 1
        if what == "handed over":
            with contextlib.suppress(*NO_REPLY):
                cluster.ask(member, "POST", f"/transfer?to={chance.choice(list(members))}", timeout=2)
        elif what == "killed":
            subprocess.run(["kill", "-9", str(process)], check=False)
        else:
            subprocess.run(["kill", "-STOP", str(process)], check=False)
            time.sleep(chance.uniform(0.2, 2.5))
            subprocess.run(["kill", "-CONT", str(process)], check=False)
    return done


def assert_linearizable(cluster, seconds, inject=disturb):
    """Runs the clients and the faults, and returns the number of faults of each kind."""
    until = time.monotonic() + seconds
    with ThreadPoolExecutor(CLIENTS) as pool:
        clients = [pool.submit(Client(cluster, number, until).run) for number in range(1, CLIENTS + 1)]
        faults = inject(cluster, until, random.Random(1))
    cluster.ready()
    history = [entry for client in clients for entry in client.result()]
    completed = sum(entry[4] != "unknown" for entry in history)
    print(f"{completed} of {len(history)} operations completed; faults: {faults}")
    verdict = subprocess.run([cluster.programs / "raftarium-history"], capture_output=True, text=True,
                             input="".join("\t".join(map(str, entry)) + "\n" for entry in history))
    assert verdict.returncode == 0, verdict.stdout + verdict.stderr
    assert completed > 20 * seconds, f"only {completed} operations completed"
    return faults


def assert_members_agree(cluster):
    def states():
        return {(one["applied"], one["revision"], one["keys"]) for one in map(cluster.status, cluster.members())}

    assert eventually(lambda: len(states()) == 1, 10), states()
