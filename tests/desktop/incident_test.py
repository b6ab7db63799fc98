"""Logs of a cluster, dropped into the window: their story, the log lines behind it, and a replay in the laboratory.
Also logs that grow while they are shown, and a running cluster with faults from the window.
"""

import json
import signal
import subprocess
import time

import pytest

from driver import PATIENCE_S
from support.real_cluster import Cluster, eventually, reserved_ports


def lines_of_a_crash():
    """Logs of three members: the leader a disappears without a log line, and b is elected."""
    def said(second, member, event, **more):
        return json.dumps({"time": f"2026-03-01T10:00:{second:06.3f}Z", "member": member, "event": event, **more})

    members = ["a", "b", "c"]
    lines = [said(0, member, "started", election_timeout="1s", pre_vote=True, voters=members) for member in members]
    lines += [said(1, "a", "leader", term=1), *(said(1.01, m, "follows", leader="a", term=1) for m in "bc")]
    lines += [said(9, m, "peer_down", peer="a", reason="closed") for m in "bc"]
    lines += [said(10.3, "b", "candidate", term=2), said(10.31, "b", "leader", term=2)]
    lines += [said(14, "a", "started"), *(said(14.2, m, "peer_up", peer="a") for m in "bc")]
    return [*lines, said(30, "c", "peer_up", peer="b")]


def test_dropped_logs_are_explained_and_reproduced(open_window):
    desktop = open_window("--speed", "10")
    path = desktop.folder / "cluster.log"
    path.write_text("\n".join(lines_of_a_crash()), encoding="utf-8")
    desktop.drop(path, "stage")
    desktop.until("what the logs tell", lambda s: {"incident.story.3", "incident.why.0"} <= s["regions"].keys())
    desktop.picture("desktop_incident")

    desktop.click("incident.story.1")
    desktop.picture("desktop_incident_line")

    leads = "incident.server.{}.leads".format
    desktop.until("a leads", lambda s: leads("a") in s["regions"])
    head = desktop.place("incident.playhead")
    desktop.drag([head, (desktop.place("incident.close")[0], head[1])])
    desktop.until("b leads", lambda s: leads("b") in s["regions"] and leads("a") not in s["regions"])
    desktop.picture("desktop_incident_stage")
    for _ in range(40):
        if leads("a") in desktop.state()["regions"]:
            break
        desktop.key("Left")
    assert leads("a") in desktop.state()["regions"]

    desktop.click("incident.reproduce")
    state = desktop.until("the scenario is open", lambda s: s["view"]["scenario"] == "incident")
    assert len(state["frame"]["members"]) == 3
    desktop.until("the second leader", lambda s: any(
        member["id"] == 2 and member["role"] == "leader" for member in s["frame"]["members"]))


def sentences(state):
    return sum(name.startswith("incident.story.") for name in state["regions"])


def test_a_growing_log_is_followed_unless_the_user_looks_elsewhere(open_window, tmp_path):
    path = tmp_path / "growing.log"
    path.write_text("\n".join(lines_of_a_crash()[:8]) + "\n", encoding="utf-8")
    desktop = open_window("--follow", "growing.log")
    before = sentences(desktop.until("the first sentences", lambda s: sentences(s) > 1))
    with path.open("a", encoding="utf-8") as log:
        log.write("\n".join(lines_of_a_crash()[8:]) + "\n")
    desktop.until("more sentences", lambda s: sentences(s) > before)
    desktop.picture("desktop_growing")

    assert "incident.newest" not in desktop.state()["regions"]
    desktop.click("incident.story.1")
    desktop.until("a way back to the newest moment", lambda s: "incident.newest" in s["regions"])
    desktop.picture("desktop_growing_away")
    desktop.click("incident.newest")
    desktop.until("the newest moment", lambda s: "incident.newest" not in s["regions"])


@pytest.fixture
def cluster(programs, tmp_path):
    with reserved_ports() as port, Cluster(programs, tmp_path / "three", port) as cluster:
        cluster.start("--members", 3)
        yield cluster


def test_a_running_cluster_is_shown_and_controlled(open_window, cluster):
    desktop = open_window("--attach", "three")
    first = cluster.leader()
    desktop.until("who leads", lambda s: f"server.S{first}.leads" in s["regions"])
    desktop.picture("desktop_attached")

    desktop.click("server.value")
    desktop.xdotool("type", "--delay", 20, "colour=green")
    desktop.key("Return")
    assert eventually(lambda: cluster.ask(1, "GET", "/kv/colour") == (200, "green"), PATIENCE_S)

    desktop.click(f"server.S{first}")
    desktop.click("server.crash")
    others = [f"server.S{member}.leads" for member in (1, 2, 3) if member != first]
    desktop.until("another one leads", lambda s: any(name in s["regions"] for name in others))
    # A restart by mistake would show by now, because it is quicker than an election.
    assert not cluster.replies(first)
    desktop.picture("desktop_attached_crash")

    desktop.click("server.restart")
    assert eventually(lambda: cluster.replies(first), PATIENCE_S)

    def leads_again():
        if cluster.leader() != first and "server.lead" in desktop.state()["regions"]:
            desktop.click("server.lead")  # refused while it is too far behind
            time.sleep(0.5)
        return cluster.leader() == first

    assert eventually(leads_again, PATIENCE_S)
    desktop.until("it is shown", lambda s: f"server.S{first}.leads" in s["regions"])

    desktop.click("server.pause")
    assert eventually(lambda: cluster.leader() != first, PATIENCE_S)
    desktop.picture("desktop_attached_pause")
    desktop.click("server.pause")
    assert eventually(lambda: cluster.replies(first), PATIENCE_S)

    cluster.stop(signal.SIGINT)
    for folder, why in ((".", 'found no file "cluster"'), ("three", "is not running"), ("nowhere", "No such file")):
        tried = subprocess.run([desktop.program.args[0], "--attach", folder], env=desktop.environment,
                               cwd=desktop.folder, capture_output=True, text=True, timeout=PATIENCE_S)
        assert tried.returncode == 1 and why in tried.stderr
