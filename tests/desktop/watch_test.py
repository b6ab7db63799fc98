"""A foreign program on the stage: its recording, and the program itself while it runs."""

import json
import sys
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
RECORDING = TESTS / "fuzz/corpus/recording/vote_not_saved.ndjson"


def saved_lines(desktop):
    """Saves the run, and returns the first line and the others."""
    desktop.click("watch.save")
    file = desktop.folder / "check_live.ndjson"
    desktop.until("the recording is saved", lambda _: file.exists() and file.stat().st_size > 0)
    head, *lines = map(json.loads, file.read_text(encoding="utf-8").splitlines())
    file.unlink()
    return json.loads(head["scenario"]).get("actions", []), lines


def test_a_recording_opens_at_its_violation_and_rejects_actions(open_window):
    desktop = open_window(RECORDING)
    desktop.until("the verdict and both leaders' logs", lambda s: "safety" in s["regions"]
                  and any(name.startswith("evidence.") for name in s["regions"]))
    desktop.picture("desktop_recording")
    desktop.click("safety")
    desktop.until("the violation", lambda s: "properties.words" in s["regions"])
    desktop.click("stage.sequence")
    desktop.until("the diagram", lambda s: "sequence" in s["regions"])
    desktop.click("stage.ring")
    desktop.until("the ring", lambda s: "member.3" in s["regions"])
    desktop.settled()
    desktop.click("member.3")
    desktop.picture("desktop_recording_server")

    desktop.key("c")
    desktop.until("the reason", lambda s: "--check" in s["view"]["notice"])
    desktop.click("watch.close")
    desktop.until("the gallery", lambda s: "watch.close" not in s["regions"])


def test_a_running_program_takes_actions_also_in_the_past(open_window):
    desktop = open_window("--check", "--", sys.executable, "-S", TESTS / "check/paper_raft.py")
    desktop.key("e")  # to the first election
    desktop.click("member.2")
    desktop.click("act.crash")
    desktop.until("it can be restarted", lambda s: "act.restart" in s["regions"])
    desktop.key("p", "k")  # a write, and on to its commit
    desktop.until("an entry", lambda s: any(name.startswith("log.") for name in s["regions"]))
    desktop.picture("desktop_live_program")
    actions, earlier = saved_lines(desktop)
    assert [action["do"] for action in actions] == ["crash", "put"]

    desktop.key("Home", "greater", "greater")
    desktop.click("act.isolate")
    actions, lines = saved_lines(desktop)
    assert [action["do"] for action in actions] == ["isolate"]
    assert lines[:-1] == earlier[: len(lines) - 1]
