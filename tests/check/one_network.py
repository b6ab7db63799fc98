"""The same link faults and nemeses act alike on our members and on a foreign program, and old scenarios play as before.

Each scenario is played twice: by a world, and by `check` with a program that greets its peers every 10 ms. The two send
different messages at different times, so the tests compare what the link from S1 to S2 does to them.
"""
import hashlib
import json
import re
from typing import NamedTuple

LATENCY_US = 5000
LINK = {"from": "S1", "to": "S2"}
PLAIN = {"latency_min_us": LATENCY_US, "latency_mean_us": 0, "loss_per_million": 0}
DELAY = {"when": {"message_sent": {**LINK, "nth": 10}}, "do": "delay", "delay_us": 2_000_000}
NEMESIS = {"at_ms": 0, "do": "nemesis", "strikes": 30, "between_us": 20_000, "lasts_us": 30_000}
ALL_FAULTS = ["crash", "pause", "partition", "cut", "clog", "delay", "drift", "jump"]

# The recordings that the last release before version 7 made of old_scenario(), by seed, without their first line.
RELEASED = {1: "a65946426505918f", 2: "5ea904e5e36bf6cd"}


class Packet(NamedTuple):
    sent_us: int
    ended_us: int
    loss: str  # empty if it arrived


def packets_of_world(checks):
    sent, ended = {}, {}
    for event in map(json.loads, checks.run("export alike.json -f events").stdout.splitlines()):
        if event["kind"] == "sent" and (event["node"], event["peer"]) == (1, 2):
            sent[event["message"]] = event["time_us"]
        elif event["kind"] in ("delivered", "lost"):
            ended[event["message"]] = (event["time_us"], event.get("loss", ""))
    return [Packet(time_us, *ended[number]) for number, time_us in sent.items() if number in ended]


def record(checks, name, program):
    """Returns the first line of the recording, and the other lines."""
    checks.run(f"check {name}.json --record {name}.ndjson", program)
    head, *lines = map(json.loads, checks.text(f"{name}.ndjson").splitlines())
    return head, lines


def packets_of_program(checks, program):
    sent, ended = {}, {}
    for line in record(checks, "alike", program)[1]:
        if line["is"] == "note":  # the ending repairs the links
            break
        if line["is"] == "sent" and (line["from"], line["to"]) == ("n1", "n2"):
            sent[line["number"]] = line["time_us"]
        elif line["is"] in ("arrived", "lost"):
            ended[line["number"]] = (line["time_us"], line.get("text", ""))
    return [Packet(time_us, *ended[number]) for number, time_us in sent.items() if number in ended]


def play_both(checks, program, *actions, **cluster):
    """S1 leads the world and sends a heartbeat every 10 ms. Its followers wait long enough for any fault here."""
    cluster = {**PLAIN, "heartbeat_ticks": 1, "election_ticks": 100, "check_quorum": False, **cluster}
    checks.scenario("alike", {"at_ms": 0, "do": "timeout", "node": "S1"}, *actions,
                    raftarium=7, duration_ms=900, cluster=cluster)
    return packets_of_world(checks), packets_of_program(checks, program)


def in_order(packets):
    ends = [packet.ended_us for packet in packets]
    return ends == sorted(ends)


def waits_for_heal(packets, from_us):
    """Whether the packets that were due from `from_us` until the heal at 600 ms arrive then, and all others on time."""
    due = [packet.sent_us + LATENCY_US for packet in packets]
    expected = [600_000 if from_us <= time_us < 600_000 else time_us for time_us in due]
    return expected.count(600_000) > 10 and [packet.ended_us for packet in packets] == expected


def lost_while_cut(packets):
    hit = [packet.sent_us + LATENCY_US >= 300_000 and packet.sent_us < 600_000 for packet in packets]
    return hit.count(True) > 10 and [packet.loss != "" for packet in packets] == hit


def random_faults(checks, program):
    """The nth packet on a link has the same luck on both sides. Copies count as packets, so they must agree too."""
    chances = {"loss_per_million": 200_000, "duplicate_per_million": 300_000, "replay_per_million": 300_000}
    for name, link in {"no latency": {"latency_min_us": 0}, "jitter": {"latency_mean_us": 8000},
                       "loss, duplicates and replays": {"latency_mean_us": 8000, **chances}}.items():
        ours, theirs = ([(packet.ended_us - packet.sent_us, packet.loss) for packet in packets[:50]]
                        for packets in play_both(checks, program, ordered_links=False, **link))
        yield len(ours) == 50 and ours == theirs, f"{name}: the same for 50 packets", f"{ours}\n{theirs}"


def timed_faults(checks, program):
    heal = {"at_ms": 600, "do": "heal", **LINK}
    narrow = {"at_ms": 0, "do": "set_link", **LINK, **PLAIN, "latency_mean_us": 20_000, "bytes_per_second": 100_000}
    for what, holds, actions, cluster in (
            ("a cut loses what is in flight and what is sent", lost_while_cut,
             [{"at_ms": 300, "do": "cut", **LINK}, heal], {}),
            ("a clog holds packets until the heal", lambda packets: waits_for_heal(packets, 300_000),
             [{"at_ms": 300, "do": "set_link", **LINK, **PLAIN, "clogged": True}, heal], {}),
            ("a delayed packet holds up the others until the heal",
             lambda packets: waits_for_heal(packets, packets[9].sent_us + LATENCY_US), [DELAY, heal], {}),
            ("a link with limited bandwidth keeps order", lambda packets: len(packets) > 50 and in_order(packets),
             [narrow], {"ordered_links": False})):
        for side, packets in zip(("members", "program"), play_both(checks, program, *actions, **cluster)):
            yield holds(packets), f"{what} ({side})", packets


def nemesis(checks, program):
    """`delay` is left out, because the two sides have different messages in flight."""
    faults = [fault for fault in ALL_FAULTS if fault != "delay"]
    checks.scenario("nemesis", {**NEMESIS, "faults": faults}, raftarium=7, duration_ms=1500, cluster={"members": 5})
    events = map(json.loads, checks.run("export nemesis.json -f events").stdout.splitlines())
    ours = [(event["time_us"], event["text"]) for event in events if event["kind"] == "acted"][1:]
    times = [line["time_us"] for line in record(checks, "nemesis", program)[1] if line["is"] == "act"]
    yield len(ours) > 40 and [time_us for time_us, _ in ours] == times, "a nemesis strikes at the same times", ours
    story = re.sub(r"\bn(\d)\b", r"S\1", checks.run("export nemesis.ndjson -f story").stdout)
    missing = [text for _, text in ours if text not in story]
    yield not missing, "and hits the same servers in the same way", f"{missing}\n{story}"


def old_scenario(checks, seed):
    chances = {"loss_per_million": 100_000, "duplicate_per_million": 200_000, "replay_per_million": 200_000}
    checks.scenario(
        "old", {**NEMESIS, "faults": ALL_FAULTS, "strikes": 60, "between_us": 10_000}, {**DELAY, "delay_us": 50_000},
        {"at_ms": 0, "do": "load", "key": "1", "count": 10, "clients": 2, "keys": 3, "every_us": 9000, "through": "S2"},
        {"when": {"message_sent": {"nth": 40}}, "do": "duplicate"},
        {"when": {"message_sent": {"nth": 50}}, "do": "deliver"}, {"when": {"message_sent": {"nth": 60}}, "do": "drop"},
        {"at_ms": 300, "do": "set_link", **PLAIN, "duplicate_per_million": 200_000, "bytes_per_second": 2000},
        {"at_ms": 500, "do": "set_link", **PLAIN, "latency_min_us": 0, "replay_per_million": 200_000},
        raftarium=6, seed=seed, duration_ms=800,
        cluster={"members": 3, "ordered_links": seed % 2 == 0, "sync_mean_us": 9000, **chances})


def old_scenarios(checks, program):
    for seed, expected in RELEASED.items():
        old_scenario(checks, seed)
        digest = hashlib.sha256(json.dumps(record(checks, "old", program)[1]).encode()).hexdigest()[:16]
        yield digest == expected, f"a scenario of version 6 with every fault plays as released (seed {seed})", digest


def results(checks, program):
    """Yields whether a check passed, what it checks, and what to show if it failed."""
    for part in (random_faults, timed_faults, nemesis, old_scenarios):
        yield from part(checks, program)
