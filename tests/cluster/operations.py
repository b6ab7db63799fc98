#!/usr/bin/env python3
"""operations.py BIN: tests what operators do with a real cluster: edit its plan, remove members, stop and start it.

All addresses are on the loopback interface. Prints "N passed, N failed" last.
"""
import contextlib
import http.client
import os
import pathlib
import resource
import shutil
import signal
import subprocess
import sys
import tempfile

from cluster import Checks, Cluster, eventually
from http_clients import HOST, sent

PLAN = """\ufeff# this cluster is in frankfurt
raftarium-cluster 1
cluster 7
secret abc
first 3
member 1 localhost:18711 localhost:18611
#old: member 2 localhost:18732 localhost:18632
member\t2\tlocalhost:18712\tlocalhost:18612  # moved
member 3 localhost:18713 localhost:18613
""".replace("\n", "\r\n")


class Operated(Cluster):
    port = "18600"


def write_plan(data, text):
    data.mkdir(exist_ok=True)
    (data / "cluster").write_bytes(text.encode())


def run(program, data, *options, **settings):
    return subprocess.run([program, "--data", data, *options], capture_output=True, text=True, timeout=20, check=False,
                          **settings)


def process_files(data):
    return sorted(file.name for file in data.glob("*.process"))


def a_wrong_plan(program, data, checks):
    write_plan(data, PLAN.replace("member 3", "memebr 3"))
    for options in ([], ["--member", "1"]):
        done = run(program, data, *options)
        checks.check(done.returncode == 2 and 'cluster:9: unknown line "memebr"' in done.stderr,
                     f"a wrong plan is refused with its line {options}", done.stderr)


def a_failed_write(program, data, checks):
    def limit_files():
        signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
        resource.setrlimit(resource.RLIMIT_FSIZE, (64, 64))

    write_plan(data, PLAN)
    done = run(program, data, "--members", "4", "--plan", preexec_fn=limit_files)
    checks.check(done.returncode == 2 and "File too large" in done.stderr, "a failed write has its reason", done.stderr)
    checks.check((data / "cluster").read_bytes() == PLAN.encode() and not list(data.glob("*.tmp")),
                 "and leaves the plan as it was", list(data.iterdir()))


def an_edited_plan(program, data, checks):
    write_plan(data, PLAN)
    cluster = Operated(program, data)
    try:
        eventually(lambda: all(cluster.answers(member) for member in (1, 2, 3)))
        cluster.leader()
        members = cluster.ask(1, "GET", "/members")[1]
        checks.check('"voters":[1,2,3]' in members, "a plan with comments and host names starts three voters", members)
        checks.check(cluster.ask(3, "PUT", "/kv/a", "1")[0] == 200, "which take writes", cluster.said())
        checks.check("# moved" in (data / "cluster").read_text(encoding="utf-8"), "its comments are kept")
        os.kill(cluster.members()[3][1], signal.SIGTERM)
        checks.check(eventually(lambda: process_files(data) == ["S1.process", "S2.process"]),
                     "a member that is shut down leaves no process file", process_files(data))
        (data / "S2.down").touch()
        os.kill(cluster.members()[2][1], signal.SIGKILL)
        checks.check(eventually(lambda: process_files(data) == ["S1.process"]), "nor does one that is killed",
                     process_files(data))
    finally:
        cluster.stop()
    checks.check(process_files(data) == [], "nor does a stopped cluster", process_files(data))


def a_removed_member(program, data, checks):
    """It is paused during its removal, so it never learns of it."""
    cluster = Operated(program, data, "--members", "3")
    try:
        eventually(lambda: all(cluster.answers(member) for member in (1, 2, 3)))
        leader = cluster.leader()
        removed = 2 if leader == 1 else 1
        process = cluster.members()[removed][1]
        os.kill(process, signal.SIGSTOP)
        cluster.ask(leader, "DELETE", f"/members?id={removed}")
        eventually(lambda: f'"{removed}":' not in cluster.ask(leader, "GET", "/members")[1])
        os.kill(process, signal.SIGKILL)
        checks.check(eventually(lambda: "removed from the cluster and is not restarted" in cluster.said()),
                     "a removed member that is killed is not restarted", cluster.said())
    finally:
        cluster.stop()
    done = run(program, data, "--member", str(removed))
    checks.check(done.returncode == 2 and "was removed" in done.stderr, "it does not start by itself", done.stderr)
    data.with_suffix(".log").unlink()
    cluster = Operated(program, data)
    try:
        leader = cluster.leader()
        checks.check(removed not in cluster.members() and f"member {removed} was removed" in cluster.said(),
                     "nor with its cluster", cluster.said())
        cluster.ask(leader, "POST", f"/members?id={removed}")
        checks.check(eventually(lambda: cluster.answers(removed)), "until it is added again", cluster.said())
    finally:
        cluster.stop()


def a_replaced_member(program, data, checks):
    """Member 4 runs in a folder of its own, as on another machine. A fresh folder then takes its place."""
    for members in ("3", "4"):
        run(program, data, "--members", members, "--plan", *(["--port", Operated.port] if members == "3" else []))
    plan = [line.split() for line in (data / "cluster").read_text(encoding="utf-8").splitlines()]
    places = {int(words[1]): words[3] for words in plan if words[:1] == ["member"]}
    running = []

    def start(member, folder):
        running.append(subprocess.Popen([program, "--data", folder, "--member", str(member)],
                                        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        eventually(lambda: ask(member, "GET", "/status")[0] == 200)

    def ask(member, method, path, body=None):
        try:
            with contextlib.closing(http.client.HTTPConnection(places[member], timeout=8)) as link:
                link.request(method, path, body)
                reply = link.getresponse()
                return reply.status, reply.read().decode()
        except OSError:
            return 0, ""

    def change(method, voters, seen_by):
        def is_done():
            if f'"voters":{voters}' not in ask(1, "GET", "/members")[1]:
                ask(1, method, "/members?id=4")
            return f'"voters":{voters}' in ask(seen_by, "GET", "/members")[1]
        checks.check(eventually(is_done), f"the voters become {voters}")

    try:
        for member in (1, 2, 3):
            start(member, data)
        incarnations = []
        for machine in ("old", "new"):
            (data / machine).mkdir()
            shutil.copy(data / "cluster", data / machine)
            start(4, data / machine)
            incarnations.append(int((data / machine / "S4.starts").read_text(encoding="utf-8").split()[1]))
            change("POST", "[1,2,3,4]", 4)
            for key in (f"/kv/{machine}{number}" for number in range(3)):
                checks.check(eventually(lambda key=key: ask(4, "PUT", key, "1")[0] not in (503, 504)) and
                             eventually(lambda key=key: ask(1, "GET", key) == (200, "1")),
                             f"{key} is written through the {machine} member 4")
            change("DELETE", "[1,2,3]", 1)
            running[-1].kill()
            running[-1].wait()
        checks.check(incarnations[0] < incarnations[1], "the new machine has a later incarnation", incarnations)
        for process in running[:2]:
            process.kill()
            process.wait()
        (data / "third").mkdir()
        shutil.copy(data / "cluster", data / "third")
        with open(data / "said", "w", encoding="utf-8") as said:
            running.append(subprocess.Popen([program, "--data", data / "third", "--member", "4"], stderr=said))
        checks.check(eventually(lambda: "waits until" in (data / "said").read_text(encoding="utf-8")) and
                     ask(4, "GET", "/status")[0] == 0, "a new machine does not trust a member without a majority")
        start(1, data)
        checks.check(eventually(lambda: ask(4, "GET", "/status")[0] == 200), "and starts once there is one")
    finally:
        for process in running:
            process.kill()
            process.wait()


def a_token(program, data, checks):
    cluster = Operated(program, data, "--members", "1", "--token", "Tok")
    cluster.headers = {"Authorization": "Bearer Tok"}
    try:
        eventually(lambda: cluster.answers(1))
        for given, status in (("bearer Tok", 200), ("BEARER   Tok", 200), ("Bearer tok", 401), ("Basic Tok", 401),
                              ("Bearer", 401), ("Tok", 401), ("Bearer x\r\nAuthorization: Bearer Tok", 400)):
            request = b"GET /status HTTP/1.0\r\n" + HOST + f"authorization: {given}\r\n\r\n".encode()
            got = sent(cluster.members()[1][0], request)[0]
            checks.check(got.startswith(b"HTTP/1.1 %d " % status), f"Authorization {given!r} gets {status}", got)
    finally:
        cluster.stop()


def main():
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    program = pathlib.Path(sys.argv[1]).resolve() / "raftarium-cluster"
    checks = Checks()
    with tempfile.TemporaryDirectory(prefix="raftarium-operations-") as folder:
        for test in (a_wrong_plan, a_failed_write, an_edited_plan, a_removed_member, a_replaced_member, a_token):
            try:
                test(program, pathlib.Path(folder) / test.__name__, checks)
            except (OSError, subprocess.TimeoutExpired) as error:
                checks.check(False, test.__name__, error)
    print(f"{checks.passed} passed, {checks.failed} failed")
    sys.exit(checks.failed > 0)


if __name__ == "__main__":
    main()
