"""Kills a cluster on real files at random moments, and checks that no acknowledged write is lost.

Each round starts raftarium-cli under load on the same directory and kills it with SIGKILL. Then it starts the program
without load, which must find all writes that were acknowledged in any round. At the end, the disks are reset to an
earlier round, and the program must detect that. RAFTARIUM_KILL_ROUNDS sets the number of rounds, and
RAFTARIUM_KILL_SEED repeats the moments of a failed run.
"""

import json
import os
import random
import shutil
import signal
import subprocess
import time

import pytest

from command_line import read_json, wait_for, write

CLUSTER = {
    "members": 3, "latency_min_us": 200, "latency_mean_us": 100, "request_timeout_us": 100_000,
    "snapshot_entries": 40, "snapshot_keep_entries": 10, "wal_segment_bytes": 16_384,
}


def scenario(path, title, duration_ms, writes, reads=0):
    """Creates a scenario with `writes` writes, one each millisecond, and then `reads` reads."""
    actions = [{"at_ms": 400 + i, "do": "put", "key": f"k{i % 17}", "value": f"{i} " + "v" * (i * 37 % 400)}
               for i in range(writes)]
    actions += [{"at_ms": 1_000 + i, "do": "read", "key": f"k{i % 17}"} for i in range(reads)]
    path.write_text(json.dumps({"raftarium": 1, "title": title, "seed": 7, "duration_ms": duration_ms,
                                "cluster": CLUSTER, "actions": actions}))
    return path


def acknowledged(data):
    """Counts acknowledged writes. Ignores an incomplete last line, because its client had no answer yet."""
    lines = (data / "acknowledged.ndjson").read_text().splitlines(keepends=True)
    return sum('"revision"' in line and line.endswith("\n") for line in lines)


PATIENCE_S = 120  # on a busy machine, many runs are killed before the first acknowledged write


@pytest.fixture
def load(tmp_path):
    return scenario(tmp_path / "load.json", "Load", 60_000, 4000)


@pytest.fixture
def look(tmp_path):
    return scenario(tmp_path / "look.json", "A look", 1_500, 1, reads=17)


def command(file, data):
    resume = ["--resume"] if (data / "acknowledged.ndjson").exists() else []
    return ["run", file, "--data", data, *resume]


def kill_after(seconds, words):
    """Returns whether the program was still running."""
    with subprocess.Popen(words) as process:
        time.sleep(seconds)
        ended = process.poll()
        process.send_signal(signal.SIGKILL)
    assert ended in (None, 0), "the run under load failed by itself"
    return ended is None


def test_no_acknowledged_write_is_lost(call, cli, long, tmp_path, load, look):
    rounds = int(os.environ.get("RAFTARIUM_KILL_ROUNDS") or (200 if long else 20))
    seed = int(os.environ.get("RAFTARIUM_KILL_SEED") or random.SystemRandom().randrange(1, 1_000_000))
    print(f"RAFTARIUM_KILL_SEED={seed}")
    chance = random.Random(seed)
    data, earlier = tmp_path / "data", tmp_path / "earlier"
    count = number = killed = 0
    end = time.monotonic() + PATIENCE_S
    while number < rounds or (count < rounds and time.monotonic() < end):
        number += 1
        killed += kill_after(chance.uniform(0.02, 0.6), [cli, *command(load, data), "--quiet"])
        if (data / "acknowledged.ndjson").exists():
            count = acknowledged(data)
            story = call(command(look, data)).stdout
            assert f"met     all {count} writes that were acknowledged before are there" in story, f"round {number}"
        if number == rounds // 2:
            shutil.copytree(data, earlier)
    assert killed > number / 2, "most runs must be killed"
    assert count >= rounds, "they must be killed while they write"
    # Check that a loss is detected.
    shutil.copy(data / "acknowledged.ndjson", earlier)
    assert "are lost, the first: " in call(command(look, earlier), 1).stdout


def test_wrong_arguments_are_refused(call, tmp_path, load, look):
    call("run look.json --data data")
    call.refused("run -q look.json --data data", "--resume continues it")
    (tmp_path / "empty").mkdir()
    call.refused("run -q look.json --data empty --resume", "expected a cluster to resume, found none")
    call.refused("run -q look.json --resume", "--resume requires --data")
    call.refused(["run", look, load, "--data", "data"], "expected one scenario, got 2")
    write("other.json", {**read_json(look), "seed": 8})
    call.refused("run -q other.json --data data --resume", 'expected a scenario with "seed": 7')


def test_a_resumed_cluster_is_locked(call, cli, tmp_path, load, look):
    data = tmp_path / "data"
    call(command(look, data))
    with subprocess.Popen([cli, *command(load, data), "--quiet"]) as process:
        try:
            wait_for("the lock", lambda: (data / "lock").read_text().strip() == str(process.pid), PATIENCE_S)
            call.refused([*command(look, data), "-q"], f"in use by process {process.pid}")
        finally:
            process.kill()
