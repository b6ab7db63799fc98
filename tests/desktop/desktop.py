"""Uses the desktop program like a person: a window under Xvfb, with a real pointer and real keys through xdotool.

Checks the engine's state, which the program writes to a file (driver.py), and never pixels. Pictures are only kept
for people to look at. A test is a window and its steps; each step continues where the one before ended.
"""

import json
import os
import subprocess
import time
from pathlib import Path

from driver import PATIENCE_S, leader_of, member_of, pause, scenario

# --- a first session: pointer and keys, while time runs ---------------------------------------------------------


def crashes_the_leader_and_undoes_it(desktop):
    desktop.until("a leader", leader_of)
    desktop.picture("desktop_leader")
    first = leader_of(pause(desktop))

    node = first["id"]
    before = desktop.state()["frame"]
    desktop.click(f"member.{node}", button=3)
    desktop.until("the menu", lambda s: s["view"]["popup"])
    desktop.picture("desktop_menu")
    desktop.click("menu.crash")
    desktop.until("a crash", lambda s: member_of(s, node)["process"] == "crashed")

    desktop.key("space")

    def another(state):
        leader = leader_of(state)
        return leader and leader["id"] != first["id"] and leader["term"] > first["term"]

    desktop.until("another leader in a higher term", another)
    pause(desktop)

    desktop.key("u")
    desktop.until("the state before the crash", lambda s: s["frame"]["digest"] == before["digest"])


def partitions_with_a_stroke(desktop):
    stage_left = desktop.place("stage", 0.01)[0]
    stage_right = desktop.place("stage", 0.99)[0]
    y = (desktop.place("member.2")[1] + desktop.place("member.3")[1]) // 2
    desktop.drag([(stage_left, y), ((stage_left + stage_right) // 2, y + 6), (stage_right, y)])
    state = desktop.until("two islands", lambda s: len(s["frame"]["islands"]) == 2)
    assert state["frame"]["islands"] == [[1, 2, 5], [3, 4]]
    desktop.picture("desktop_partition")
    desktop.click("cut.0")
    desktop.until("one island", lambda s: len(s["frame"]["islands"]) == 1 and not s["frame"]["links_cut"])


def understands_every_kind_of_key(desktop):
    """Letters, digits, signs, arrows and the keys around them, alone and with Shift or Ctrl."""
    desktop.key("2", "Menu")
    desktop.until("the menu of S2", lambda s: "menu.crash" in s["regions"] and s["view"]["selected"] == 2)
    desktop.key("Down", "Return")
    desktop.until("S2 has crashed", lambda s: member_of(s, 2)["process"] == "crashed")
    desktop.key("Home")
    desktop.until("the beginning", lambda s: s["frame"]["event"] == 0)
    desktop.key("greater")
    desktop.until("one event on", lambda s: s["frame"]["event"] == 1)
    desktop.key("Right")
    desktop.until("the next change", lambda s: s["frame"]["event"] > 1)
    desktop.key("shift+Right")
    desktop.until("the first election", leader_of)
    desktop.key("Tab")
    focus = desktop.until("something has the focus", lambda s: s["view"]["focus"])["view"]["focus"]
    desktop.key("Tab", "shift+Tab")
    desktop.until("the focus comes back", lambda s: s["view"]["focus"] == focus)
    desktop.key("Escape", "question")
    desktop.until("the keys are shown", lambda s: "help.close" in s["regions"])
    desktop.picture("desktop_help")
    desktop.key("Escape", "bracketright")
    desktop.until("] is faster", lambda s: s["view"]["speed"] == "2×")
    desktop.key("Prior", "ctrl+Right")
    desktop.until("the stage is enlarged and moved", lambda s: s["view"]["zoom"] > 1 and s["view"]["pan"][0] < 0)


def finds_an_action_by_its_words(desktop):
    desktop.key("ctrl+k")
    desktop.until("the palette", lambda s: "palette.field" in s["regions"])
    desktop.xdotool("type", "--delay", 20, "light")
    desktop.until("one action", lambda s: "palette.theme" in s["regions"] and "palette.undo" not in s["regions"])
    desktop.picture("desktop_palette")
    desktop.key("Return")
    desktop.until("light colours", lambda s: not s["view"]["dark"] and not s["view"]["popup"])


def test_a_first_session(open_window):
    desktop = open_window("--speed", "1")
    crashes_the_leader_and_undoes_it(desktop)
    partitions_with_a_stroke(desktop)
    understands_every_kind_of_key(desktop)
    finds_an_action_by_its_words(desktop)


# --- the window: its wheel, files and clipboard -----------------------------------------------------------------


def begins_with_the_gallery(desktop):
    assert desktop.until("the gallery", lambda s: "gallery.field" in s["regions"])["frame"] is None
    desktop.picture("desktop_gallery")
    desktop.find_scenario("leader_crash")
    desktop.until("it is open", lambda s: s["frame"] and s["view"]["scenario"] == "leader_crash")
    desktop.until("an election", leader_of)
    pause(desktop)


def the_wheel_enlarges_and_shift_with_a_drag_moves(desktop):
    desktop.wheel("stage", up=True)
    desktop.wheel("stage", up=True)
    before = desktop.until("the wheel enlarges", lambda s: s["view"]["zoom"] > 1.3)["view"]["pan"]
    x, y = desktop.place("stage", 0.5, 0.55)
    desktop.xdotool("keydown", "shift")
    desktop.drag([(x, y), (x - 30, y - 20)])
    desktop.xdotool("keyup", "shift")
    desktop.until("Shift and a drag move", lambda s: s["view"]["pan"] != before)


def files_are_saved(desktop):
    def saved(word, name):
        desktop.click("share")
        desktop.click("share.exports")
        desktop.click(f"exports.{word}")
        path = desktop.folder / name
        told = f"Saved {path.resolve()}"
        desktop.until(f"{name} is told of", lambda s: s["view"]["notice"].split(". It contains only this")[0] == told)
        return path

    diagram = saved("svg", "leader_crash.svg").read_text()
    assert diagram.startswith("<svg") and "leads term" in diagram and diagram.rstrip().endswith("</svg>")
    assert saved("svg", "leader_crash_2.svg").read_text() == diagram
    return saved("session", "leader_crash.json")


def a_film_is_saved(desktop):
    desktop.click("share")
    desktop.click("share.film")
    for choice in ("stage_and_logs", "gif", "2×", "save"):
        desktop.click(f"film.{choice}")
    desktop.until("the film is saved", lambda s: "film.saved" in s["regions"])
    desktop.picture("desktop_film")
    (film,) = desktop.folder.glob("*.gif")
    assert film.read_bytes().startswith(b"GIF89a\x20\x03\x6c\x02")  # 800 by 620
    desktop.click("film.back")
    desktop.until("the cluster", lambda s: "share" in s["regions"])


def a_cancelled_film_leaves_no_file(desktop):
    before = sorted(desktop.folder.glob("*.gif"))
    desktop.click("share")
    desktop.click("share.film")
    for region in ("film.gif", "film.1/100×", "film.save", "film.cancel"):
        desktop.click(region)
    desktop.until("the button Save", lambda s: "film.save" in s["regions"] and "film.saved" not in s["regions"])
    desktop.click("film.back")
    desktop.until("the cluster", lambda s: "share" in s["regions"])
    assert sorted(desktop.folder.glob("*.gif")) == before


def files_are_dropped_in(desktop, path):
    digest = desktop.state()["frame"]["digest"]
    desktop.key("Home")
    desktop.until("the beginning", lambda s: s["frame"]["event"] == 0)
    desktop.drop(path, "stage")
    desktop.until("the session is where it was", lambda s: s["frame"]["digest"] == digest)
    broken = path.with_name("broken.json")
    broken.write_text("{")
    desktop.drop(broken, "stage")
    state = desktop.until("it says what is wrong", lambda s: "broken.json" in s["view"]["notice"])
    assert state["frame"]["digest"] == digest


def the_link_goes_to_the_clipboard(desktop, start):
    desktop.click("share")
    desktop.click("share.share")
    state = desktop.until("it is copied", lambda s: "Link copied. To open it, paste" in s["view"]["notice"])
    desktop.key("Home")
    desktop.until("the beginning", lambda s: s["frame"]["event"] == 0)
    desktop.key("ctrl+v")
    desktop.until("the link opens", lambda s: s["frame"]["digest"] == state["frame"]["digest"])
    desktop.key("g")
    desktop.click("gallery.field")
    desktop.key("ctrl+v")
    desktop.until("it is pasted", lambda s: s["view"]["search"].startswith(start))


def test_the_wheel_files_and_the_clipboard(open_window):
    desktop = open_window("--gallery", "--still")
    begins_with_the_gallery(desktop)
    the_wheel_enlarges_and_shift_with_a_drag_moves(desktop)
    session = files_are_saved(desktop)
    a_film_is_saved(desktop)
    a_cancelled_film_leaves_no_file(desktop)
    files_are_dropped_in(desktop, session)
    the_link_goes_to_the_clipboard(desktop, "#s=")


def busy_link(programs, folder, seconds):
    end = seconds * 1_000_000
    busy = {"raftarium": 8, "title": "Busy", "duration": "600s", "cluster": {"members": 15, "tick": "1ms"}}
    document = folder / "busy.json"
    document.write_text(json.dumps({
        "session": 1, "name": "busy", "scenario": busy, "at": 0, "time_us": end, "event": 0, "digest": "0",
        "branches": [{"parent": 0, "name": "main", "end_us": end, "end_event": 0, "acts": []}]}))
    link = folder / f"busy_{seconds}.txt"
    link.write_text(subprocess.check_output([programs / "raftarium-cli", "share", document], text=True))
    return link


def test_a_speed_does_not_cancel_the_way_to_the_end_of_a_recording(open_window, tmp_path):
    recording = tmp_path / "long.json"
    recording.write_text(json.dumps({
        "raftarium": 8, "title": "Long", "duration": "3599s",
        "cluster": {"members": 3, "dialect": "paper", "election_timeout": "3s", "heartbeat": "1s", "tick": "100ms"},
        "recording": {"at": "3599s", "digest": "b3e04f8b2ea0e430", "events": 17984}}))
    desktop = open_window(recording, "--speed", "10")
    desktop.until("its end", lambda s: s["frame"]["time_us"] >= 3_599_000_000)


def test_responds_while_a_long_link_opens(open_window, programs, tmp_path):
    def opening():
        return desktop.until("its progress", lambda s: "opening.progress" in s["regions"])

    too_long = Path(__file__).parents[1] / "support/too_long_link.txt"  # 600 busy seconds, which `share` refuses
    desktop = open_window(too_long.read_text().strip())
    opening()
    # All these events are simulated first, a few in each picture.
    desktop.until("the refusal", lambda s: "at most 2,000,000 events" in s["view"]["notice"], seconds=6 * PATIENCE_S)
    desktop.drop(too_long, "gallery.field")
    opening()
    desktop.picture("desktop_opening")
    desktop.drop(scenario("split_brain"), "opening.progress")
    desktop.until("the work ends", lambda s: s["view"]["scenario"] == "split_brain" and "member.1" in s["regions"])
    desktop.drop(too_long, "member.1")
    opening()
    desktop.click("opening.cancel")
    assert desktop.until("it is cancelled", lambda s: "member.1" in s["regions"])["view"]["scenario"] == "split_brain"
    desktop.drop(busy_link(programs, tmp_path, 10), "member.1")
    desktop.until("it is open", lambda s: s["frame"]["title"] == "Busy" and s["frame"]["time_us"] == 10_000_000)


# --- left alone, and left for good ------------------------------------------------------------------------------


def test_idles_when_nothing_moves(open_window):
    desktop = open_window(scenario("fifty_clients"), "--at", "2", "--paused")

    def jiffies():
        fields = Path(f"/proc/{desktop.program.pid}/stat").read_text().rsplit(")", 1)[1].split()
        return int(fields[11]) + int(fields[12])

    def rests():  # hover effects and tooltips have ended
        before = desktop.settled()["view"]["pictures"]
        time.sleep(0.5)
        view = desktop.state()["view"]
        return view["settled"] and view["pictures"] == before

    desktop.until("no picture is drawn", lambda _: rests())
    shown = desktop.state()["view"]["pictures"]
    before = jiffies()
    time.sleep(2)  # the time that is measured
    used = (jiffies() - before) / os.sysconf("SC_CLK_TCK") / 2
    drawn = desktop.state()["view"]["pictures"] - shown
    print(f"{drawn} pictures and {used:.1%} of a core in 2 s")
    assert drawn == 0 and used <= 0.01


def test_comes_back_with_all_branches(open_window):
    """After the program was killed, it opens as it was left."""
    desktop = open_window(scenario("first_election"), "--at", "1")
    pause(desktop)
    desktop.key("1", "c")
    desktop.until("S1 is down", lambda s: member_of(s, 1)["process"] == "crashed")
    desktop.key("Home", "2", "c")
    before = desktop.until("S2 is down on another branch", lambda s: len(s["frame"]["branches"]) == 2
                           and member_of(s, 2)["process"] == "crashed")["frame"]
    desktop.start_again()
    after = desktop.until("both branches", lambda s: len(s["frame"]["branches"]) == 2)["frame"]
    assert (after["digest"], after["branches"]) == (before["digest"], before["branches"])


def test_comes_back_with_its_assignment(open_window):
    desktop = open_window("?set=chapter:invent_raft&turns=points")
    desktop.click("gallery.start")
    desktop.until("the first round", lambda s: s["view"]["answer"] == "invent-copies")
    desktop.settled()
    desktop.start_again()
    desktop.until("that round again", lambda s: s["view"]["answer"] == "invent-copies")
    desktop.click("scenarios")
    desktop.until("the assignment", lambda s: "gallery.hand_in" in s["regions"])


def test_fills_the_screen(open_window):
    desktop = open_window(scenario("first_election"), "--paused")

    def is_wide(width):
        return lambda s: round(s["regions"]["panel.top_bar"][2] * s["scale"]) == width

    desktop.xdotool("windowsize", desktop.window, 1000, 700)
    desktop.until("a small window", is_wide(1000))
    desktop.key("F11")
    desktop.until("the whole screen", is_wide(1280))
    desktop.key("F11")
    desktop.until("the window again", is_wide(1000))


def test_remembers_all_controls(open_window):
    desktop = open_window(scenario("first_election"), "--paused", all_controls=False)
    assert "settings.all" not in desktop.until("the suggestions", lambda s: "try.crash" in s["regions"])["regions"]
    desktop.click("controls")
    desktop.start_again([scenario("split_brain"), "--paused"])
    desktop.until("the settings bar", lambda s: "settings.all" in s["regions"])


def test_searches_for_two_leaders(open_window):
    desktop = open_window(scenario("first_election"), "--at", "0.6", "--paused")

    def card(state):
        return state["view"].get("card", {})

    desktop.palette("break this", "search")
    desktop.until("the goals", lambda s: card(s).get("title") == "Break this")
    desktop.click("card.choice.1")
    desktop.until("a find", lambda s: card(s).get("button") == "Show me")
    desktop.click("card.next")
    desktop.until("it is shown", lambda s: card(s).get("button") == "Replay")
    desktop.click("card.hint")
    desktop.until("two leaders", lambda s: [m["role"] for m in s["frame"]["members"]].count("leader") == 2)
    desktop.picture("desktop_search")


def test_runs_an_experiment(open_window):
    desktop = open_window(scenario("three_sites"), "--paused")
    desktop.click("view.measure")
    desktop.until("all runs", lambda s: "experiment.median" in s["regions"] and "experiment.cancel" not in s["regions"])
    desktop.picture("desktop_experiment")
    desktop.click("experiment.highest")
    desktop.until("its longest run", lambda s: "run.title" in s["regions"])
    desktop.click("run.open")
    desktop.until("that run in the laboratory", lambda s: s["view"]["view"] == "watch")


def test_types_a_table_of_logs(open_window):
    desktop = open_window("--logs", "figure_8")
    desktop.click("table.clear")
    desktop.xdotool("type", "1 1 3; 1 2 3")
    desktop.until("a contradiction", lambda s: "table.wrong.2.3" in s["regions"])
    desktop.key("BackSpace")
    desktop.until("a history", lambda s: "table.history" in s["regions"])
    desktop.picture("desktop_table")
    desktop.click("table.play")
    desktop.until("the cluster in the laboratory", lambda s: "tab.logs" in s["regions"])
    desktop.click("tab.logs")
    desktop.until("the way back to the table", lambda s: "take_logs" in s["regions"])
