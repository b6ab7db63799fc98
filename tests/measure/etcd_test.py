"""Compares `measure` with a real etcd. Both get the same latency, sync time and load, and nothing is fitted."""
import asyncio
import math
import os
import random
import re
import signal
import time

import pytest

from command_line import wait_for
from delaying_proxy import mean_jitter_us
from real_etcd import MEMBERS, real_etcd

pytestmark = pytest.mark.long

ETCD = f"--preset etcd --set members={MEMBERS} --json"
LOAD_SECONDS = 20
# The 90th percentile of 400 failovers has a standard error of 1.5 %, and that of 100 of 3 %.
KILLS = int(os.environ.get("RAFTARIUM_ETCD_KILLS") or 400)
BODY = b'{"key": "eA==", "value": "MQ=="}'
PUT = b"POST /v3/kv/put HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: %d\r\n\r\n%s" % (len(BODY), BODY)


def percentile(values, percent):
    return sorted(values)[math.ceil(len(values) * percent / 100) - 1]


def compared(name, ours_ms, theirs_ms):
    """Prints both times, and returns our relative error."""
    print(f"{name}: {ours_ms:.1f} ms simulated, {theirs_ms:.1f} ms real ({ours_ms / theirs_ms - 1:+.1%})")
    return abs(ours_ms / theirs_ms - 1)


def steady_leader(cluster):
    while True:
        leader = wait_for("a leader that all members know", cluster.settled_leader)
        time.sleep(0.5)  # a restarted member first connects, and advances its election timer
        if cluster.settled_leader() == leader:
            return leader


def failover_ms(cluster, how):
    """Stops the leader at a random moment between two heartbeats, and restarts it after the election."""
    leader = steady_leader(cluster)
    time.sleep(random.uniform(0, 0.1))
    stopped = time.time()
    cluster.stop(leader, how)
    elected = wait_for("the next leader", lambda: cluster.elected_after(stopped))
    time.sleep(random.uniform(0, 0.1))  # so that its ticks are not in phase with the new leader's
    cluster.start(leader)
    return (elected - stopped) * 1000


async def write_ms(port, idle):
    """The time of one write, or infinity if etcd reports a failure. `idle` is a pool of connections."""
    reader, writer = idle.pop() if idle else await asyncio.open_connection("127.0.0.1", port)
    began = time.monotonic()
    writer.write(PUT)
    head = await reader.readuntil(b"\r\n\r\n")
    took_ms = (time.monotonic() - began) * 1000
    length = re.search(rb"Content-Length: (\d+)", head)
    await (reader.readexactly(int(length[1])) if length else reader.readuntil(b"\r\n\r\n"))
    idle.append((reader, writer))
    return took_ms if head.startswith(b"HTTP/1.1 200") else math.inf


async def open_load(port, per_second):
    """Sends writes at random times, without waiting for replies, as the simulated clients do."""
    idle, writes, times = [], [], random.Random(1)
    due = began = time.monotonic()
    while (due := due + times.expovariate(per_second)) < began + LOAD_SECONDS:
        await asyncio.sleep(due - time.monotonic())
        writes.append(asyncio.create_task(write_ms(port, idle)))
    took_ms = await asyncio.gather(*writes)
    for _, writer in idle:
        writer.close()
    return took_ms


def real_writes_ms(latency_ms, sync_ms, per_second, via):
    with real_etcd(latency_ms, sync_ms) as cluster:
        member = (steady_leader(cluster) + (via == "follower")) % MEMBERS
        # A simulated client has the same latency as a member, and the real one is not behind the proxy.
        return [one + 2 * latency_ms for one in asyncio.run(open_load(cluster.clients[member], per_second))]


def links(latency_ms):
    return f"--set latency_min={latency_ms}ms --set latency_mean={mean_jitter_us(latency_ms)}us"


def test_simulated_failovers_match_real_ones(call):
    simulated = call.json(f"measure failover {ETCD} --set latency=0.5ms --runs 2000")["variants"][0]
    with real_etcd() as cluster:
        real = [failover_ms(cluster, signal.SIGKILL) for _ in range(KILLS)]
    assert max(compared(f"p{one}", simulated[f"p{one}_ms"], percentile(real, one)) for one in (50, 90)) <= 0.10


def test_a_graceful_stop_matches_a_real_one(call):
    simulated = call.json(f"measure failover --fault graceful {ETCD} {links(20)}")["variants"][0]
    with real_etcd(latency_ms=20) as cluster:
        real = [failover_ms(cluster, signal.SIGTERM) for _ in range(15)]
    assert compared("median", simulated["p50_ms"], percentile(real, 50)) <= 0.25


@pytest.mark.parametrize("latency_ms, sync_ms, per_second, via", [
    (2, 10, 10, "leader"), (2, 10, 150, "leader"), (2, 10, 300, "leader"), (2, 10, 150, "follower"),
    (20, 2, 150, "leader"), (2, 50, 50, "leader"), (2, 50, 50, "follower"), (2, 200, 20, "leader")])
def test_writes_under_load_match_real_ones(call, latency_ms, sync_ms, per_second, via):
    options = f"{ETCD} {links(latency_ms)} --set sync_median={sync_ms}ms --writes-per-second {per_second} --via {via}"
    latency = call.json(f"measure latency {options} --runs 100")["variants"][0]
    writes = call.json(f"measure stability {options} --limit {LOAD_SECONDS}s --runs 3")["variants"][0]["writes"]
    real = real_writes_ms(latency_ms, sync_ms, per_second, via)
    acknowledged = [one for one in real if one <= 4000]  # the simulated clients' deadline
    print(f"acknowledged: {writes['share_acknowledged']:.1%} simulated, {len(acknowledged) / len(real):.1%} real")
    compared("p99", writes["p99_ms"], percentile(acknowledged, 99))
    median = percentile(acknowledged, 50)
    assert max(compared("stability", writes["p50_ms"], median), compared("latency", latency["p50_ms"], median)) <= 0.25
    assert abs(writes["share_acknowledged"] - len(acknowledged) / len(real)) <= 0.05
