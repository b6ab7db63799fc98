"""A real cluster: its HTTP API, and its behaviour while members are killed, paused, added and removed."""
import contextlib
import re
import resource
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from http_clients import CASES, OPEN, sent
from random_clients import assert_linearizable, assert_members_agree
from support.real_cluster import MIB, Cluster, eventually, reserved_ports


def stop_and_read_story(cluster):
    assert cluster.stop() == 0
    story = cluster.story()
    assert "\n3 members, " in story.stdout
    assert not story.stderr, "a line of the event logs was not understood"
    return story.stdout


@pytest.fixture(scope="module")
def shared_cluster(programs):
    with tempfile.TemporaryDirectory() as folder, reserved_ports() as port:
        with Cluster(programs, Path(folder, "cluster"), port) as cluster:
            cluster.start("--members", 3)
            assert cluster.ask(1, "PUT", "/kv/http", "a b")[0] == 200
            yield cluster
            stop_and_read_story(cluster)


@pytest.fixture
def running(shared_cluster):
    """The shared cluster, once it has recovered from the previous test."""
    shared_cluster.ready()
    return shared_cluster


def test_a_key_with_a_space_is_written_read_and_compared(running):
    assert running.ask(1, "PUT", "/kv/a%20b", "one")[0] == 200
    assert running.ask(2, "GET", "/kv/a%20b") == (200, "one")
    assert running.ask(3, "PUT", "/kv/a%20b?expected=two", "x")[0] == 412
    assert running.ask(2, "DELETE", "/kv/a%20b?expected=two")[0] == 412
    assert running.ask(1, "PUT", "/kv/a%20b?expcted=two", "x")[0] == 400
    assert running.ask(1, "GET", "/kv/a%20b") == (200, "one")


@pytest.mark.parametrize("value", ["v" * 100_000, "a b"], ids=["long", "with a space"])
def test_a_swap_finds_its_expected_value(running, value):
    running.ask(1, "PUT", "/kv/swapped", value)
    assert running.ask(1, "PUT", "/kv/swapped?expected=" + value.replace(" ", "+"), "a+b")[0] == 200


def test_a_key_is_created_once_and_deleted_by_version(running):
    assert [running.ask(member, "PUT", "/kv/lock?version=0", f"{member}")[0] for member in (1, 2)] == [200, 412]
    assert running.ask(2, "DELETE", "/kv/lock?version=1")[0] == 200


def test_bad_requests_are_rejected(running):
    assert running.ask(3, "GET", "/kv/nothing")[0] == 404
    assert running.ask(1, "GET", "/kv/a?read=sometimes")[0] == 400
    assert running.ask(1, "PUT", "/kv/a?client=me&sequence=1", "x")[0] == 400
    assert running.ask(1, "GET", "/")[0] == 404


def test_a_value_has_at_most_one_mib(running):
    assert running.ask(1, "PUT", "/kv/large", "x" * MIB)[0] == 200
    assert running.ask(1, "PUT", "/kv/large", "x" * (MIB + 1))[0] == 400
    size = 12 * MIB  # more than the buffers of a connection hold
    assert str(size) in running.ask(1, "PUT", "/kv/large", b"x" * size, timeout=10)[1]


def test_a_retried_write_takes_effect_once(running):
    first, retry, other = (running.ask(2, "PUT", "/kv/once?client=77&sequence=1", value) for value in "112")
    assert first[0] == 200 and retry == first
    assert other[0] == 412 and "for another command" in other[1]
    assert running.ask(1, "GET", "/kv/once")[1] == "1"


@pytest.mark.parametrize("message, parts", [pytest.param(*case, id=name) for name, *case in CASES])
def test_http(running, message, parts):
    response, is_open = sent(running.members()[1][0], message)
    for part in parts:
        assert part in response
    assert is_open == (parts[-1] == OPEN)
    if parts[-1] == b"\r\n\r\n":
        assert response.endswith(parts[-1])


def test_a_member_recovers_from_running_out_of_descriptors(running):
    port, process = running.members()[2]
    before = resource.prlimit(process, resource.RLIMIT_NOFILE)
    resource.prlimit(process, resource.RLIMIT_NOFILE, (48, before[1]))
    with contextlib.ExitStack() as clients:
        for _ in range(64):
            clients.enter_context(socket.create_connection(("127.0.0.1", port)))
        assert eventually(lambda: len(list(Path(f"/proc/{process}/fd").iterdir())) >= 48)
    assert running.ask(2, "GET", "/kv/http") == (200, "a b")
    resource.prlimit(process, resource.RLIMIT_NOFILE, before)


def test_tcp_keep_alive_watches_a_silent_client(running):
    port = running.members()[1][0]
    with socket.create_connection(("127.0.0.1", port)) as client:
        client.sendall(b"GET /status HTTP/1.1\r\nHost: localhost\r\n\r\n")
        client.recv(1)
        line = rf":{port:04X} \w+:{client.getsockname()[1]:04X} \S+ \S+ 02:"  # 2: the keep-alive timer
        assert eventually(lambda: re.search(line, Path("/proc/net/tcp").read_text()), 15)


def test_a_cluster_cannot_run_twice(running):
    again = running.run()
    assert again.returncode == 2 and "in use by process" in again.stderr


def test_a_write_waits_for_the_next_leader(running):
    """The member that gets the write does not know of the failure yet."""
    leader = running.leader()
    running.kill(leader)
    assert running.ask(leader % 3 + 1, "PUT", "/kv/passed-on", "1")[0] == 200


def test_a_member_that_keeps_crashing_is_restarted_with_a_delay(running):
    for _ in range(3):
        before = running.members()[2]
        running.kill(2, signal.SIGABRT)
        assert eventually(lambda: running.members()[2] != before, 15, interval=0.01), running.output()
    assert eventually(lambda: running.replies(2), 15), running.output()
    assert "crashed (signal 6); starting it again in " in running.output()


def test_a_paused_follower_logs_its_stall(running):
    """A paused follower keeps its connections, but notices the pause by its clock."""
    leader = running.leader()
    member = 2 if leader == 1 else 1
    # A pause in the middle of a sync is logged as a slow disk. A member applies only entries that it has synced.
    last = running.status(leader)["last"]
    eventually(lambda: running.status(member)["applied"] >= last)
    time.sleep(1.5)  # a slow sync just before the pause would explain it too
    running.kill(member, signal.SIGSTOP)
    time.sleep(1.5)
    running.kill(member, signal.SIGCONT)
    assert eventually(lambda: f"The process of S{member} stalls." in running.story().stdout, 15), running.story().stdout


@pytest.mark.parametrize("attempt", range(4))
def test_a_member_that_is_killed_during_its_first_start_restarts(cluster, attempt):
    """The member has a snapshot but no log yet, so it has promised nothing."""
    cluster.launch("--members", 3)
    assert eventually(lambda: list(cluster.data.glob("S1/*.snap*")) and 1 in cluster.members(), 15, interval=0.0002)
    cluster.kill(1)
    cluster.ready()
    assert "gave up" not in cluster.output()


def write_until_compacted(cluster):
    """A log always keeps 10,000 entries, and only large writes cause a snapshot soon."""
    with ThreadPoolExecutor(16) as pool:
        list(pool.map(lambda _: cluster.ask(1, "PUT", "/kv/small", "x"), range(cluster.status(1)["last"], 10_500)))
        for _ in range(20):
            list(pool.map(lambda number: cluster.ask(1, "PUT", f"/kv/large{number}", "x" * MIB), range(40)))
            first = [cluster.status(member)["first"] for member in cluster.members()]
            if min(first) > 2:
                break
    assert min(first) > 2


def add_member(cluster, member):
    added = cluster.run("--members", member)
    assert added.returncode == 0 and f"/members?id={member}" in added.stdout, added.stderr
    eventually(lambda: cluster.replies(member), 15)
    assert cluster.ask(2, "POST", f"/members?id={member}")[0] == 202
    voters = f'"voters":{list(range(1, member + 1))}'.replace(" ", "")
    assert eventually(lambda: voters in cluster.ask(member, "GET", "/members")[1], 60)


def transfer_leadership(cluster, member):
    def leads():
        if cluster.leader() != member:
            cluster.ask(member, "POST", f"/transfer?to={member}")
            time.sleep(0.5)
        return cluster.leader() == member

    assert eventually(leads, 30)


def remove_leader(cluster):
    """A removed leader transfers leadership once the others know of the change, so there is no election timeout."""
    leader = cluster.leader()
    assert cluster.ask(leader, "DELETE", f"/members?id={leader}")[0] == 202
    eventually(lambda: cluster.leader() != leader, 15)
    story = cluster.story().stdout
    assert f"S{leader} is removed from the cluster." in story and f"S{leader} transfers leadership to" in story


def tear(directory):
    """Damages the log as if the end of the last write had never reached the disk."""
    log = max(file for file in directory.glob("*.wal") if file.read_bytes().rstrip(b"\0"))
    with log.open("r+b") as file:
        file.seek(len(log.read_bytes().rstrip(b"\0")) - 1)
        file.write(b"\0")


def test_a_cluster_survives_faults_membership_changes_and_damaged_disks(cluster, seconds):
    """Each phase needs the data of the one before: new members, for example, must catch up from a snapshot."""
    cluster.start("--members", 3)
    assert cluster.ask(1, "PUT", "/kv/a%20b", "one")[0] == 200
    faults = assert_linearizable(cluster, seconds)
    assert_members_agree(cluster)
    write_until_compacted(cluster)
    story = stop_and_read_story(cluster)
    assert faults["killed"] == 0 or "restarts, after" in story

    cluster.start()
    assert cluster.ask(1, "GET", "/kv/a%20b") == (200, "one")
    add_member(cluster, 4)
    # A snapshot's configuration is known before its store is on the disk.
    assert eventually(lambda: cluster.ask(4, "GET", "/kv/a%20b?read=serializable") == (200, "one"), 5)
    transfer_leadership(cluster, 4)
    add_member(cluster, 5)  # knows only the addresses of the first members, but must reply to S4
    remove_leader(cluster)
    cluster.stop()

    for file in (cluster.data / "S2").iterdir():
        file.unlink()
    tear(cluster.data / "S3")
    cluster.launch()
    cluster.leader()
    assert eventually(lambda: "member 2: expected its log, got an empty disk" in cluster.output())
    assert eventually(lambda: re.search("member 3 finds term .*; .*torn", cluster.output()))
    cluster.stop()
    assert "without its log" in start_from_copied_plan(cluster)


def start_from_copied_plan(cluster, *options):
    """Starts member 2 with only a copy of the plan, as on another machine. Returns its error, or "it runs"."""
    with tempfile.TemporaryDirectory() as folder:
        shutil.copy(cluster.data / "cluster", folder)
        member = subprocess.Popen(cluster.command("--member", 2, *options, data=folder), stderr=subprocess.PIPE,
                                  text=True)
        runs = eventually(lambda: member.poll() is not None or Path(folder, "S2").exists()) and member.poll() is None
        member.kill()
        error = member.communicate()[1]
        return "it runs" if runs else error


def test_a_copied_plan_starts_a_member_only_with_its_token(cluster):
    planned = cluster.run("--port", cluster.port, "--token", "t", "--plan")
    assert planned.returncode == 0 and not (cluster.data / "S1").exists(), planned.stderr
    assert start_from_copied_plan(cluster, "--token", "t") == "it runs"
    assert "needs its token" in start_from_copied_plan(cluster)
