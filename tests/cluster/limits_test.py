"""The limits and deadlines of a member's two ports and of its event log."""
import contextlib
import http.client
import re
import select
import signal
import socket
import struct
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from support.real_cluster import MIB, NO_REPLY, Cluster, eventually, reserved_ports

OPEN_FILES = 256
TOKEN = b"Authorization: Bearer t\r\n"
STATUS = b"GET /status HTTP/1.1\r\nHost: a\r\n" + TOKEN + b"\r\n"


def start_alone(cluster, **settings):
    cluster.headers = {"Authorization": "Bearer t"}
    cluster.launch("--members", 1, "--token", "t", **settings)
    cluster.ready((1,))
    return cluster


@pytest.fixture(scope="module")
def member(programs):
    """A cluster of one member, with a token and few descriptors."""
    with tempfile.TemporaryDirectory() as folder, reserved_ports() as port:
        with Cluster(programs, Path(folder, "cluster"), port) as cluster:
            process = start_alone(cluster, open_files=OPEN_FILES).members()[1][1]
            yield cluster
            assert cluster.members()[1][1] == process, "the member was restarted"


@pytest.fixture
def connect():
    """connect(port, data) returns a connection that has sent the data, as far as it was accepted."""
    with contextlib.ExitStack() as connections:
        def open_one(port, data=b""):
            connection = connections.enter_context(socket.create_connection(("127.0.0.1", port), timeout=20))
            with contextlib.suppress(ConnectionError):
                connection.sendall(data)
            return connection
        yield open_one


def client_port(cluster):
    return cluster.members()[1][0]


def plan_value(cluster, pattern):
    return re.search(pattern, (cluster.data / "cluster").read_text(), re.MULTILINE)[1]


def member_port(cluster):
    return int(plan_value(cluster, r"^member 1 \S+?:(\d+) "))


def greeting(cluster, word="raftarium"):
    number, secret = plan_value(cluster, r"^cluster (\S+)"), plan_value(cluster, r"^secret (\S+)")
    return f"{word} 1 {number} {secret} 1\n".encode()


def put_head(size, headers=TOKEN):
    return b"PUT /kv/x HTTP/1.1\r\nHost: a\r\n%sContent-Length: %d\r\n\r\n" % (headers, size)


def reply(connection):
    response = http.client.HTTPResponse(connection)
    response.begin()
    return response.status, response.read().decode()


def is_closed(connection):
    """Whether the member has closed it. Reads nothing."""
    poll = select.poll()
    poll.register(connection, select.POLLRDHUP)
    return bool(poll.poll(0))


def count_open(connections):
    return sum(not is_closed(connection) for connection in connections)


def peak_mib(cluster):
    status = Path(f"/proc/{cluster.members()[1][1]}/status").read_text()
    return int(re.search(r"VmHWM:\s*(\d+)", status)[1]) // 1024


@pytest.mark.parametrize("data, status, words", [
    (b"GET /" + b"a" * 4 * MIB, 414, "expected a request line of at most 4194304 bytes, got 419"),
    (b"GET /kv/x?" + b"read=lease&revision=0&" * 40_000 + b" HTTP/1.0\r\n\r\n", 400, "64 parameters, got 80000"),
    (b"GET / HTTP/1.1\r\n" + b"a\n" * 2_000_000, 431, "expected at most 256 headers, got 257"),
    (b"GET / HTTP/1.1\r\na: " + b"b" * 70_000, 431, "expected headers of at most 65536 bytes, got 6"),
    (b"GET /kv/x?" + b"%01" * MIB + b" HTTP/1.0\r\n" + TOKEN + b"\r\n", 400, "...: unknown parameter"),
], ids=["line", "parameters", "headers", "header bytes", "long name"])
def test_an_oversized_request_gets_a_short_refusal(member, connect, data, status, words):
    got, body = reply(connect(client_port(member), data))
    assert got == status and words in body and len(body) < 1000


def test_the_largest_key_and_expected_value_are_accepted(member):
    path = "/kv/" + "%FF" * 4096
    assert member.ask(1, "PUT", path, b"\xff" * MIB)[0] == 200
    assert member.ask(1, "PUT", path + "?version=1&client=9&sequence=1&expected=" + "%FF" * MIB, "new")[0] == 200
    assert member.ask(1, "GET", path) == (200, "new")


def test_the_token_is_checked_before_the_body(member, connect):
    client = connect(client_port(member), put_head(MIB, headers=b""))
    assert reply(client)[0] == 401
    client.sendall(b"x" * MIB + STATUS)
    assert reply(client)[0] == 200
    asking = connect(client_port(member), put_head(MIB, headers=b"Expect: 100-continue\r\n"))
    assert asking.recv(12) == b"HTTP/1.1 401"


def test_pipelined_requests_are_answered_in_order(member, connect):
    pairs = (put_head(4) + b"%04d" % n + b"GET /kv/x HTTP/1.1\r\nHost: a\r\n" + TOKEN + b"\r\n" for n in range(50))
    client = connect(client_port(member), b"".join(pairs) + b"GET / HTTP/1.0\r\n\r\n")
    with client.makefile("rb") as replies:
        assert re.findall(rb"\r\n\r\n(\d{4})", replies.read()) == [b"%04d" % n for n in range(50)]


@pytest.mark.parametrize("method, name, below", [("GET", "revision", 400), ("PUT", "version", 412)])
def test_numbers_of_the_store_are_below_two_to_the_63(member, method, name, below):
    status, body = member.ask(1, method, f"/kv/x?{name}={2**63}")
    assert status == 400 and f"{name}: expected a number below 2^63, got {2**63}" in body
    status, body = member.ask(1, method, f"/kv/x?{name}={2**63 - 1}")
    assert status == below and "2^63" not in body


def test_an_outdated_sequence_is_named(member):
    replies = [member.ask(1, "PUT", f"/kv/s?client=5&sequence={n}", str(n)) for n in (1, 2, 1)]
    assert [status for status, _ in replies] == [200, 200, 412]
    assert "sequence: outdated" in replies[2][1]
    assert member.ask(1, "GET", "/kv/s") == (200, "2")


def test_a_forwarded_write_whose_session_may_have_expired_is_unknown(cluster, connect):
    cluster.headers = {"Authorization": "Bearer t"}
    leader = cluster.start("--members", 3, "--token", "t")
    follower = leader % 3 + 1
    assert cluster.ask(follower, "GET", "/kv/x")[0] == 404
    client = connect(cluster.members()[follower][0], STATUS)
    assert reply(client)[0] == 200
    put = b"PUT /kv/x%s HTTP/1.1\r\nHost: a\r\n" + TOKEN + b"Content-Length: 0\r\n\r\n"

    def begin_sessions(first):
        connection = connect(cluster.members()[leader][0])
        for number in range(first, first + 500):
            if number % 50 == 1:
                since = cluster.status(leader)["applied"]
            connection.sendall(put % (b"?client=%d&sequence=1&since=%d" % (number, since)))
            assert reply(connection)[0] == 200

    cluster.kill(follower, signal.SIGSTOP)
    try:
        with ThreadPoolExecutor(22) as pool:
            list(pool.map(begin_sessions, range(1, 11_000, 500)))  # the store remembers 10,000
        client.sendall(put % b"")
    finally:
        cluster.kill(follower, signal.SIGCONT)
    assert reply(client)[0] == 504
    status, why = cluster.ask(leader, "PUT", "/kv/x?client=1&sequence=1", "")
    assert status == 504 and "?since=N" in why


def test_silent_connections_displace_neither_clients_nor_members_nor_files(member, connect):
    client = connect(client_port(member), STATUS)
    assert reply(client)[0] == 200
    peer = connect(member_port(member), greeting(member))
    for port in (client_port(member), member_port(member)):
        for _ in range(OPEN_FILES):
            connect(port)
    client.sendall(STATUS)
    assert reply(client)[0] == 200
    for _ in range(40):  # a new segment of the log, and a snapshot
        assert member.ask(1, "PUT", "/kv/large", b"x" * MIB, timeout=30)[0] == 200
    assert eventually(lambda: member.status(1)["snapshot"] > 1)
    assert not is_closed(peer)


def test_idle_clients_and_members_make_room(member, connect):
    clients = []
    for _ in range(OPEN_FILES):
        clients.append(connect(client_port(member), STATUS))
        assert reply(clients[-1])[0] == 200
    assert eventually(lambda: count_open(clients) == 130) and not is_closed(clients[-1])
    peers = [connect(member_port(member), greeting(member)) for _ in range(100)]
    assert eventually(lambda: count_open(peers) <= 29) and not is_closed(peers[-1])


@pytest.mark.parametrize("word, size", [("raftarium", 8 * MIB + 1), ("raftarium-snapshot", MIB + 1)])
def test_an_oversized_frame_ends_its_connection(member, connect, word, size):
    peer = connect(member_port(member), greeting(member, word) + struct.pack("<I", size))
    assert eventually(lambda: is_closed(peer))


def test_unfinished_requests_share_a_limit_of_memory(cluster, connect):
    port = client_port(start_alone(cluster))
    strangers = [connect(port, b"GET /" + b"a" * 3 * MIB) for _ in range(100)]
    assert eventually(lambda: count_open(strangers) <= 256 // 3)
    uploads = [connect(port, put_head(2 * MIB)) for _ in range(200)]
    assert eventually(lambda: count_open(uploads) <= 128 and count_open(strangers) == 0)
    assert cluster.ask(1, "PUT", "/kv/small", "x")[0] == 200

    def write_large():
        with contextlib.suppress(*NO_REPLY):
            return cluster.ask(1, "PUT", "/kv/large", b"x" * MIB)[0] == 200

    assert eventually(write_large)


@pytest.mark.parametrize("header", ['If-Match: "1"', "If-None-Match: *", "Content-Range: bytes 0-0/9",
                                    "If-Unmodified-Since: Sat, 29 Oct 1994 19:43:31 GMT"])
def test_a_condition_in_a_header_is_refused_and_not_ignored(member, connect, header):
    assert member.ask(1, "PUT", "/kv/guarded", "old")[0] == 200
    for method in ("PUT", "DELETE", *["GET"] * header.startswith("If-Match")):
        head = f"{method} /kv/guarded HTTP/1.0\r\n{header}\r\nContent-Length: 0\r\n".encode()
        reply = connect(client_port(member), head + TOKEN + b"\r\n").makefile("rb").read()
        assert reply.startswith(b"HTTP/1.1 400") and b"?version=" in reply
    assert member.ask(1, "GET", "/kv/guarded") == (200, "old")


def test_an_upload_that_is_turned_away_gets_its_503(cluster, connect):
    port = client_port(start_alone(cluster, open_files=64, sync_us=300_000))
    # Each connection stays busy with its queue of writes. With 64 descriptors, 22 are allowed.
    for _ in range(22):
        connect(port, (put_head(1) + b"x") * 100)
    assert eventually(lambda: connect(port, (put_head(1) + b"x") * 100).recv(12) == b"HTTP/1.1 503")
    replies = []
    for _ in range(10):
        with connect(port) as upload:
            upload.sendall(put_head(MIB) + bytes(MIB))
            replies.append(upload.recv(12))
    assert b"HTTP/1.1 503" in replies and set(replies) <= {b"HTTP/1.1 503", b"HTTP/1.1 200"}


def test_unread_replies_share_a_limit_of_memory(cluster, connect):
    port = client_port(start_alone(cluster))
    cluster.ask(1, "PUT", "/kv/x", b"x" * MIB)
    before = peak_mib(cluster)
    cluster.kill(1, signal.SIGSTOP)  # so that all reads arrive at once
    readers = [connect(port, b"GET /kv/x HTTP/1.0\r\n" + TOKEN + b"\r\n") for _ in range(800)]
    cluster.kill(1, signal.SIGCONT)
    assert {reader.recv(12) for reader in readers} <= {b"HTTP/1.1 200", b"HTTP/1.1 503"}
    assert peak_mib(cluster) - before < 700


def test_unfinished_messages_share_a_limit_of_memory(member, connect):
    begun = greeting(member) + struct.pack("<I", 8 * MIB) + bytes(7 * MIB)
    peers = [connect(member_port(member), begun) for _ in range(40)]
    assert eventually(lambda: 16 <= count_open(peers) <= 256 // 7)


def test_the_event_log_is_rotated_and_read_as_one(cluster):
    start_alone(cluster).stop()
    log, rotated = cluster.data / "logs/S1.log", cluster.data / "logs/S1.log.1"
    rotated.write_text("the oldest lines\n")
    with log.open("a") as file:
        file.write("\n" * (4 * MIB - log.stat().st_size - 10))
    full = log.read_text()
    start_alone(cluster).stop()
    assert rotated.read_text() == full and log.stat().st_size < MIB
    story = cluster.story()
    assert story.stdout.count("S1 leads in term") == 2 and "S1 restarts" in story.stdout and not story.stderr


@pytest.mark.long
def test_repeated_pre_votes_are_mostly_left_out(cluster):
    cluster.start("--members", 3)
    for other in (2, 3):
        cluster.kill(other, signal.SIGTERM)
    time.sleep(60)  # at least 60 pre-votes
    assert 17 <= (cluster.data / "logs/S1.log").read_text().count('"pre_candidate"') <= 30
    assert "No writes from" in cluster.story().stdout


@pytest.mark.long
def test_every_wait_for_a_peer_has_a_deadline(cluster, connect):
    clients, members = client_port(start_alone(cluster)), member_port(cluster)
    cluster.ask(1, "PUT", "/kv/large", b"x" * MIB)
    idle_client, idle_member = connect(clients, STATUS), connect(members, greeting(cluster))
    late = {
        "no request": connect(clients),
        "a head": connect(clients, STATUS + b"GET /"),
        "a body": connect(clients, put_head(10) + b"x"),
        "replies": connect(clients, (b"GET /kv/large HTTP/1.1\r\nHost: a\r\n" + TOKEN + b"\r\n") * 100),
        "a greeting": connect(members, b"raftarium"),
        "an introduction": connect(members, greeting(cluster, "raftarium-from")),
        "a message": connect(members, greeting(cluster) + struct.pack("<I", 10)),
        "a snapshot": connect(members, greeting(cluster, "raftarium-snapshot")),
    }
    eventually(lambda: count_open(late.values()) == 0, 55)
    assert [name for name, connection in late.items() if not is_closed(connection)] == []
    assert not is_closed(idle_client)
    assert eventually(lambda: is_closed(idle_client), 150)
    assert not is_closed(idle_member)
