"""A real cluster's memory and disk usage follow its data, not its history. Clusters of earlier releases still start."""
import json
import re
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from random_clients import assert_linearizable, assert_members_agree
from support.real_cluster import MIB, eventually

RELEASED = Path(__file__).resolve().parents[1] / "released"
MAX_MB = 300


def assert_bounded_costs(cluster):
    """Checks the peak memory of each member, and the current size of its files."""
    for member, (_, process) in sorted(cluster.members().items()):
        memory = int(re.search(r"VmHWM:\s*(\d+)", Path(f"/proc/{process}/status").read_text())[1]) * 1024 // 10**6
        used = subprocess.run(["du", "-s", "-B1", cluster.data / f"S{member}"], capture_output=True).stdout
        disk = int(used.split()[0]) // 10**6
        print(f"S{member}: {memory} MB of memory, {disk} MB of disk")
        assert max(memory, disk) <= MAX_MB


def test_overwrites_of_one_large_value(cluster, long):
    leader = cluster.start("--members", 3)

    def write(_):
        return eventually(lambda: cluster.ask(leader, "PUT", "/kv/large", b"x" * MIB, timeout=30)[0] == 200, 60)

    with ThreadPoolExecutor(2) as pool:
        assert all(pool.map(write, range(10_000 if long else 400)))
    assert_members_agree(cluster)
    assert_bounded_costs(cluster)
    newest = cluster.status(leader)["revision"]
    assert cluster.ask(leader, "GET", f"/kv/large?revision={newest - 3}")[0] == 200
    assert cluster.ask(leader, "GET", "/kv/large?revision=1")[0] == 410


@pytest.mark.long
def test_kills_pauses_and_slow_syncs(cluster, seconds):
    cluster.start("--members", 3, sync_us=30_000)
    assert_linearizable(cluster, seconds)
    assert_members_agree(cluster)
    assert_bounded_costs(cluster)


@pytest.mark.parametrize("name, members", [
    *((f"{release}/cluster", (1, 2, 3)) for release in ("second", "third", "fourth", "fifth", "sixth", "seventh")),
    ("sixth/cluster_replaced", (1, 2, 3)), ("sixth/cluster_forced", (2, 4, 5)), ("seventh/cluster_forced", (2, 4, 5))])
def test_a_cluster_of_an_earlier_release_starts(cluster, name, members):
    """Its members were killed. It has event logs, logs, snapshots, and a plan with ports from 18701 to 18933."""
    shutil.unpack_archive(RELEASED / f"{name}.tar.gz", cluster.data.parent)
    assert "leads in term" in cluster.story().stdout
    cluster.launch()
    cluster.ready(members)
    for path, value in json.loads((RELEASED / f"{name}.json").read_text(encoding="utf-8")).items():
        assert [cluster.ask(member, "GET", path) for member in members] == [(200, value)] * 3, path
    revision = cluster.status(members[2])["revision"]
    assert cluster.ask(members[1], "PUT", "/kv/once?client=7&sequence=1", "once")[0] == 200
    assert cluster.ask(members[1], "PUT", "/kv/once?client=7&sequence=1", "twice")[0] in (412, 504)  # after a snapshot
    assert cluster.ask(members[2], "GET", "/kv/once") == (200, "once")
    assert cluster.status(members[2])["revision"] == revision
