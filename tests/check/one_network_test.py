"""The same link faults and nemeses act alike on our members and on a foreign program, and old scenarios play as before.

Each scenario is played twice: by a world, and by `check` with a program that greets its peers every 10 ms. The two send
different messages at different times, so the tests compare what the link from S1 to S2 does to them.
"""
import hashlib
import json
import re
from typing import NamedTuple

import pytest

from check_support import ODD

LATENCY_US = 5000
LINK = {"from": "S1", "to": "S2"}
PLAIN = {"latency_min_us": LATENCY_US, "latency_mean_us": 0, "loss_per_million": 0}
DELAY = {"when": {"message_sent": {**LINK, "nth": 10}}, "do": "delay", "delay_us": 2_000_000}
HEAL = {"at_ms": 600, "do": "heal", **LINK}
NEMESIS = {"at_ms": 0, "do": "nemesis", "strikes": 30, "between_us": 20_000, "lasts_us": 30_000}
ALL_FAULTS = ["crash", "pause", "partition", "cut", "clog", "delay", "drift", "jump"]

# The recordings that the last release before version 7 made of the scenario "old", by seed, without their first line.
RELEASED = {1: "a65946426505918f", 2: "5ea904e5e36bf6cd"}


class Packet(NamedTuple):
    sent_us: int
    ended_us: int
    loss: str  # empty if it arrived


def packets_of_world(space):
    sent, ended = {}, {}
    for event in map(json.loads, space.run("export alike.json -f events").stdout.splitlines()):
        if event["kind"] == "sent" and (event["node"], event["peer"]) == (1, 2):
            sent[event["message"]] = event["time_us"]
        elif event["kind"] in ("delivered", "lost"):
            ended[event["message"]] = (event["time_us"], event.get("loss", ""))
    return [Packet(time_us, *ended[number]) for number, time_us in sent.items() if number in ended]


def record(space, name):
    """Returns the first line of the recording, and the other lines."""
    space.run(f"check {name}.json --record {name}.ndjson", [*ODD, "chatter"])
    head, *lines = map(json.loads, space.text(f"{name}.ndjson").splitlines())
    return head, lines


def packets_of_program(space):
    sent, ended = {}, {}
    for line in record(space, "alike")[1]:
        if line["is"] == "note":  # the ending repairs the links
            break
        if line["is"] == "sent" and (line["from"], line["to"]) == ("n1", "n2"):
            sent[line["number"]] = line["time_us"]
        elif line["is"] in ("arrived", "lost"):
            ended[line["number"]] = (line["time_us"], line.get("text", ""))
    return [Packet(time_us, *ended[number]) for number, time_us in sent.items() if number in ended]


def play_both(space, *actions, **cluster):
    """S1 leads the world and sends a heartbeat every 10 ms. Its followers wait long enough for any fault here."""
    cluster = {**PLAIN, "heartbeat_ticks": 1, "election_ticks": 100, "check_quorum": False, **cluster}
    space.scenario("alike", {"at_ms": 0, "do": "timeout", "node": "S1"}, *actions,
                   raftarium=7, duration_ms=900, cluster=cluster)
    return packets_of_world(space), packets_of_program(space)


def waits_for_heal(packets, from_us):
    """Whether the packets that were due from `from_us` until the heal at 600 ms arrive then, and all others on time."""
    due = [packet.sent_us + LATENCY_US for packet in packets]
    expected = [600_000 if from_us <= time_us < 600_000 else time_us for time_us in due]
    return expected.count(600_000) > 10 and [packet.ended_us for packet in packets] == expected


RANDOM_FAULTS = {
    "no_latency": {"latency_min_us": 0},
    "jitter": {"latency_mean_us": 8000},
    "loss_duplicates_replays": {"latency_mean_us": 8000, "loss_per_million": 200_000,
                                "duplicate_per_million": 300_000, "replay_per_million": 300_000},
}


@pytest.mark.parametrize("name", RANDOM_FAULTS)
def test_random_faults(space, name):
    """The nth packet on a link has the same luck on both sides. Copies count as packets, so they must agree too."""
    ours, theirs = ([(packet.ended_us - packet.sent_us, packet.loss) for packet in packets[:50]]
                    for packets in play_both(space, ordered_links=False, **RANDOM_FAULTS[name]))
    assert len(ours) == 50 and ours == theirs


def test_a_cut_loses_what_is_in_flight_and_what_is_sent(space):
    for packets in play_both(space, {"at_ms": 300, "do": "cut", **LINK}, HEAL):
        hit = [packet.sent_us + LATENCY_US >= 300_000 and packet.sent_us < 600_000 for packet in packets]
        assert hit.count(True) > 10 and [packet.loss != "" for packet in packets] == hit


def test_a_clog_holds_packets_until_the_heal(space):
    for packets in play_both(space, {"at_ms": 300, "do": "set_link", **LINK, **PLAIN, "clogged": True}, HEAL):
        assert waits_for_heal(packets, 300_000), packets


def test_a_delayed_packet_holds_up_the_others_until_the_heal(space):
    for packets in play_both(space, DELAY, HEAL):
        assert waits_for_heal(packets, packets[9].sent_us + LATENCY_US), packets


def test_a_link_with_limited_bandwidth_keeps_order(space):
    narrow = {"at_ms": 0, "do": "set_link", **LINK, **PLAIN, "latency_mean_us": 20_000, "bytes_per_second": 100_000}
    for packets in play_both(space, narrow, ordered_links=False):
        ends = [packet.ended_us for packet in packets]
        assert len(ends) > 50 and ends == sorted(ends)


def test_a_nemesis_strikes_the_same_servers_at_the_same_times(space):
    """`delay` is left out, because the two sides have different messages in flight."""
    faults = [fault for fault in ALL_FAULTS if fault != "delay"]
    space.scenario("nemesis", {**NEMESIS, "faults": faults}, raftarium=7, duration_ms=1500, cluster={"members": 5})
    events = map(json.loads, space.run("export nemesis.json -f events").stdout.splitlines())
    ours = [(event["time_us"], event["text"]) for event in events if event["kind"] == "acted"][1:]
    times = [line["time_us"] for line in record(space, "nemesis")[1] if line["is"] == "act"]
    assert len(ours) > 40 and [time_us for time_us, _ in ours] == times
    story = re.sub(r"\bn(\d)\b", r"S\1", space.run("export nemesis.ndjson -f story").stdout)
    assert not [text for _, text in ours if text not in story], story


@pytest.mark.parametrize("seed", RELEASED)
def test_version_6_plays_as_released(space, seed):
    chances = {"loss_per_million": 100_000, "duplicate_per_million": 200_000, "replay_per_million": 200_000}
    space.scenario(
        "old", {**NEMESIS, "faults": ALL_FAULTS, "strikes": 60, "between_us": 10_000}, {**DELAY, "delay_us": 50_000},
        {"at_ms": 0, "do": "load", "key": "1", "count": 10, "clients": 2, "keys": 3, "every_us": 9000, "through": "S2"},
        {"when": {"message_sent": {"nth": 40}}, "do": "duplicate"},
        {"when": {"message_sent": {"nth": 50}}, "do": "deliver"}, {"when": {"message_sent": {"nth": 60}}, "do": "drop"},
        {"at_ms": 300, "do": "set_link", **PLAIN, "duplicate_per_million": 200_000, "bytes_per_second": 2000},
        {"at_ms": 500, "do": "set_link", **PLAIN, "latency_min_us": 0, "replay_per_million": 200_000},
        raftarium=6, seed=seed, duration_ms=800,
        cluster={"members": 3, "ordered_links": seed % 2 == 0, "sync_mean_us": 9000, **chances})
    assert hashlib.sha256(json.dumps(record(space, "old")[1]).encode()).hexdigest()[:16] == RELEASED[seed]
