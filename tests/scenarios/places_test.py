"""Commands that change the settings of a recording keep its actions between the same simultaneous events."""
import json
import subprocess

import pytest

# S1 asks four servers for their votes. S2 and S3 have granted theirs when three servers crash, so S1 wins.
RECORDING = {
    "raftarium": 8, "title": "Five servers", "seed": 1, "duration": "2s",
    "cluster": {"election_timeout": ["400ms", "900ms"], "heartbeat": "200ms", "pre_vote": False,
                "latency_min": "80ms", "latency_mean": "0s", "request_timeout": "1s"},
    "actions": [{"at": "555.371ms", "step": 280 + i, "do": "crash", "node": f"S{5 - i}"} for i in range(3)],
    "recording": {"at": "905.371ms", "digest": "fa05e2410be777b3", "events": 18},
}


@pytest.fixture
def on_recording(cli, tmp_path):
    file = tmp_path / "votes.json"
    file.write_text(json.dumps(RECORDING))
    return lambda *words: subprocess.run([cli, *words, file], capture_output=True, text=True, check=True)


def test_an_unused_setting_makes_no_difference(on_recording):
    done = on_recording("compare", "--set=request_timeout=2s", "--json")
    result = json.loads(done.stdout)
    assert result["a"] == result["b"] and result["first_difference"] is None
    assert "keeps its time" not in done.stderr


def test_a_lost_place_is_reported(on_recording):
    done = on_recording("compare", "--set=latency_min=90ms", "--json")
    assert ('"crash S5" keeps its time, but the run has changed: it used to come right after a message from S1 to S3'
            in done.stderr)


def test_measure_plays_the_recorded_run_for_its_seed(on_recording):
    done = on_recording("measure", "time", "--until", "leader_elected", "--seeds", "1..1",
                        "--vary", "request_timeout=1s,2s", "--scenario")
    rows = [line for line in done.stdout.splitlines() if line.lstrip().startswith(("1 s", "2 s"))]
    assert rows and all("635 ms" in row for row in rows[:2]), done.stdout
