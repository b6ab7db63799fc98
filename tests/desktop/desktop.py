#!/usr/bin/env python3
"""Uses the desktop program like a person: a window under Xvfb, with a real pointer and real keys through xdotool.

    desktop.py path/to/raftarium-desktop [--pictures FOLDER] [--only TEXT]

Checks the engine's state, which the program writes to a file (driver.py), and never pixels. Pictures are only kept
for people to look at. A session is a window and its steps; each step continues where the one before ended. The last
line is "N passed, N failed", with ", N skipped" if tools are missing.
"""

import argparse
import os
import shutil
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import incident
import native
import programs
from driver import NEEDED, ROOT, Desktop, Failed, leader_of, member_of, pause

# Sessions wait most of the time, for elections and for pictures.
SESSIONS_AT_ONCE = 2

# --- a first session: pointer and keys, while time runs ---------------------------------------------------------


def elects_a_leader(desktop, memory):
    desktop.until("a leader", leader_of)
    desktop.picture(memory["pictures"], "desktop_leader")
    memory["first"] = leader_of(pause(desktop))


def crashes_the_leader_with_the_right_button(desktop, memory):
    node = memory["first"]["id"]
    memory["before"] = desktop.state()["frame"]
    desktop.click(f"member.{node}", button=3)
    desktop.until("the menu", lambda s: s["view"]["popup"])
    desktop.picture(memory["pictures"], "desktop_menu")
    desktop.click("menu.crash")
    desktop.until("a crash", lambda s: member_of(s, node)["process"] == "crashed")


def elects_another_leader_in_a_higher_term(desktop, memory):
    desktop.key("space")
    first = memory["first"]

    def another(state):
        leader = leader_of(state)
        return leader and leader["id"] != first["id"] and leader["term"] > first["term"]

    desktop.until("another leader in a higher term", another)
    pause(desktop)


def undoes_it(desktop, memory):
    desktop.key("u")
    desktop.until("the state before the crash", lambda s: s["frame"]["digest"] == memory["before"]["digest"])


def partitions_with_a_stroke(desktop, memory):
    stage_left = desktop.place("stage", 0.01)[0]
    stage_right = desktop.place("stage", 0.99)[0]
    y = (desktop.place("member.2")[1] + desktop.place("member.3")[1]) // 2
    desktop.drag([(stage_left, y), ((stage_left + stage_right) // 2, y + 6), (stage_right, y)])
    state = desktop.until("two islands", lambda s: len(s["frame"]["islands"]) == 2)
    if state["frame"]["islands"] != [[1, 2, 5], [3, 4]]:
        raise Failed(f"the islands are {state['frame']['islands']}")
    desktop.picture(memory["pictures"], "desktop_partition")
    desktop.click("cut.0")
    desktop.until("one island", lambda s: len(s["frame"]["islands"]) == 1 and not s["frame"]["links_cut"])


def understands_every_kind_of_key(desktop, memory):
    """Letters, digits, signs, arrows and the keys around them, alone and with Shift or Ctrl."""
    desktop.key("2", "Menu")
    desktop.until("the menu of S2", lambda s: "menu.crash" in s["regions"] and s["view"]["selected"] == 2)
    desktop.key("Down", "Return")
    desktop.until("S2 has crashed", lambda s: member_of(s, 2)["process"] == "crashed")
    desktop.key("Home")
    desktop.until("the beginning", lambda s: s["frame"]["event"] == 0)
    desktop.key("Right")
    desktop.until("one event on", lambda s: s["frame"]["event"] == 1)
    desktop.key("shift+Right")
    desktop.until("the first election", leader_of)
    desktop.key("Tab")
    focus = desktop.until("something has the focus", lambda s: s["view"]["focus"])["view"]["focus"]
    desktop.key("Tab", "shift+Tab")
    desktop.until("the focus comes back", lambda s: s["view"]["focus"] == focus)
    desktop.key("Escape", "question")
    desktop.until("the keys are shown", lambda s: "help.close" in s["regions"])
    desktop.picture(memory["pictures"], "desktop_help")
    desktop.key("Escape", "bracketright")
    desktop.until("] is faster", lambda s: s["view"]["speed"] == "2×")
    desktop.key("Prior", "ctrl+Right")
    desktop.until("the stage is enlarged and moved", lambda s: s["view"]["zoom"] > 1 and s["view"]["pan"][0] < 0)


def finds_an_action_by_its_words(desktop, memory):
    desktop.key("ctrl+k")
    desktop.until("the palette", lambda s: "palette.field" in s["regions"])
    desktop.xdotool("type", "--delay", 20, "light")
    desktop.until("one action", lambda s: "palette.theme" in s["regions"] and "palette.undo" not in s["regions"])
    desktop.picture(memory["pictures"], "desktop_palette")
    desktop.key("Return")
    desktop.until("light colours", lambda s: not s["view"]["dark"] and not s["view"]["popup"])


# --- the window: its wheel, files and clipboard -----------------------------------------------------------------


def begins_with_the_gallery(desktop, memory):
    if desktop.until("the gallery", lambda s: "gallery.field" in s["regions"])["frame"] is not None:
        raise Failed("something is open")
    desktop.picture(memory["pictures"], "desktop_gallery")
    desktop.find_scenario("leader_crash")
    desktop.until("it is open", lambda s: s["frame"] and s["view"]["scenario"] == "leader_crash")
    desktop.until("an election", leader_of)
    pause(desktop)


def the_wheel_enlarges_and_shift_with_a_drag_moves(desktop, memory):
    desktop.wheel("stage", up=True)
    desktop.wheel("stage", up=True)
    before = desktop.until("the wheel enlarges", lambda s: s["view"]["zoom"] > 1.3)["view"]["pan"]
    x, y = desktop.place("stage", 0.5, 0.55)
    desktop.xdotool("keydown", "shift")
    desktop.drag([(x, y), (x - 30, y - 20)])
    desktop.xdotool("keyup", "shift")
    desktop.until("Shift and a drag move", lambda s: s["view"]["pan"] != before)


def files_are_saved(desktop, memory):
    def saved(word, name):
        desktop.click("export")
        desktop.click(f"exports.{word}")
        path = desktop.folder / name
        told = f"Saved {path.resolve()}"
        desktop.until(f"{name} is told of", lambda s: s["view"]["notice"].split(". It has only this")[0] == told)
        return path

    diagram = saved("svg", "leader_crash.svg").read_text()
    if not diagram.startswith("<svg") or "leads term" not in diagram or not diagram.rstrip().endswith("</svg>"):
        raise Failed(f"this is no diagram: {diagram[:200]}")
    if saved("svg", "leader_crash_2.svg").read_text() != diagram:
        raise Failed("the second diagram differs")
    memory["session"] = saved("session", "leader_crash.json")


def a_film_is_saved(desktop, memory):
    desktop.click("export")
    desktop.click("exports.film")
    for choice in ("stage_and_logs", "gif", "2×", "save"):
        desktop.click(f"film.{choice}")
    desktop.until("the film is saved", lambda s: "film.saved" in s["regions"])
    desktop.picture(memory["pictures"], "desktop_film")
    (film,) = desktop.folder.glob("*.gif")
    if not film.read_bytes().startswith(b"GIF89a\x20\x03\x6c\x02"):  # 800 by 620
        raise Failed(f"{film} is no GIF of the usual size")
    desktop.click("film.back")
    desktop.until("the cluster", lambda s: "export" in s["regions"])


def a_cancelled_film_leaves_no_file(desktop, memory):
    before = sorted(desktop.folder.glob("*.gif"))
    desktop.click("export")
    desktop.click("exports.film")
    for region in ("film.gif", "film.1/100×", "film.save", "film.cancel"):
        desktop.click(region)
    desktop.until("the button Save", lambda s: "film.save" in s["regions"] and "film.saved" not in s["regions"])
    desktop.click("film.back")
    desktop.until("the cluster", lambda s: "export" in s["regions"])
    if sorted(desktop.folder.glob("*.gif")) != before:
        raise Failed("the cancelled film was saved")


def files_are_dropped_in(desktop, memory):
    path, digest = memory["session"], desktop.state()["frame"]["digest"]
    desktop.key("Home")
    desktop.until("the beginning", lambda s: s["frame"]["event"] == 0)
    desktop.drop(path, "stage")
    desktop.until("the session is where it was", lambda s: s["frame"]["digest"] == digest)
    broken = path.with_name("broken.json")
    broken.write_text("{")
    desktop.drop(broken, "stage")
    state = desktop.until("it says what is wrong", lambda s: "broken.json" in s["view"]["notice"])
    if state["frame"]["digest"] != digest:
        raise Failed("a file that could not be read changed what is open")


def the_link_goes_to_the_clipboard(desktop, memory):
    desktop.click("share")
    desktop.until("it is copied", lambda s: "copied" in s["view"]["notice"])
    desktop.key("g")
    desktop.click("gallery.field")
    desktop.key("ctrl+v")
    desktop.until("it is pasted", lambda s: s["view"]["search"].startswith("#s="))


# --- left alone, and left for good ------------------------------------------------------------------------------


def idles_when_nothing_moves(desktop, memory):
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
    found = f"{drawn} pictures and {used:.1%} of a core in 2 s"
    if drawn != 0 or used > 0.01:
        raise Failed(f"idle, it took {found}")
    return found


def comes_back_with_all_branches(desktop, memory):
    """After the program was killed, it opens as it was left."""
    pause(desktop)
    desktop.key("1", "c")
    desktop.until("S1 is down", lambda s: member_of(s, 1)["process"] == "crashed")
    desktop.key("Home", "2", "c")
    before = desktop.until("S2 is down on another branch", lambda s: len(s["frame"]["branches"]) == 2
                           and member_of(s, 2)["process"] == "crashed")["frame"]
    desktop.start_again()
    after = desktop.until("both branches", lambda s: len(s["frame"]["branches"]) == 2)["frame"]
    if (after["digest"], after["branches"]) != (before["digest"], before["branches"]):
        raise Failed(f"it was at {before['time_us']} us and came back at {after['time_us']} us")


def scenario(name):
    return str(ROOT / "assets" / "scenarios" / f"{name}.json")


def searches_for_two_leaders(desktop, memory):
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
    desktop.picture(memory["pictures"], "desktop_search")


def runs_an_experiment(desktop, memory):
    desktop.click("settings.measure")
    desktop.until("all runs", lambda s: "experiment.median" in s["regions"] and "experiment.cancel" not in s["regions"])
    desktop.picture(memory["pictures"], "desktop_experiment")
    desktop.click("experiment.highest")
    desktop.until("its longest run", lambda s: "run.title" in s["regions"])
    desktop.click("run.open")
    desktop.until("that run in the laboratory", lambda s: "settings.measure" in s["regions"])


def types_a_table_of_logs(desktop, memory):
    desktop.click("table.clear")
    desktop.xdotool("type", "1 1 3; 1 2 3")
    desktop.until("a contradiction", lambda s: "table.wrong.2.3" in s["regions"])
    desktop.key("BackSpace")
    desktop.until("a history", lambda s: "table.history" in s["regions"])
    desktop.picture(memory["pictures"], "desktop_table")
    desktop.click("table.play")
    desktop.until("the cluster in the laboratory", lambda s: "edit_logs" in s["regions"])


# The longest first, so that none of them runs alone at the end.
SESSIONS = [
    *incident.SESSIONS,
    *programs.SESSIONS,
    *native.SESSIONS,
    ("a first session", ["--speed", "1"],
     [elects_a_leader, crashes_the_leader_with_the_right_button, elects_another_leader_in_a_higher_term, undoes_it,
      partitions_with_a_stroke, understands_every_kind_of_key, finds_an_action_by_its_words]),
    ("the window", ["--gallery", "--still"],
     [begins_with_the_gallery, the_wheel_enlarges_and_shift_with_a_drag_moves, files_are_saved, a_film_is_saved,
      a_cancelled_film_leaves_no_file, files_are_dropped_in, the_link_goes_to_the_clipboard]),
    ("a search", [scenario("first_election"), "--at", "0.6", "--paused"], [searches_for_two_leaders]),
    ("an experiment", [scenario("three_sites"), "--paused"], [runs_an_experiment]),
    ("a table of logs", ["--logs", "figure_8"], [types_a_table_of_logs]),
    ("at rest", [scenario("fifty_clients"), "--at", "2", "--paused"], [idles_when_nothing_moves]),
    ("left and come back", [scenario("first_election"), "--at", "1"], [comes_back_with_all_branches]),
]


def run(program, session, pictures):
    """Runs one session. Returns its report and the number of steps that passed."""
    title, arguments, steps = session
    report = [title if callable(arguments) else f"{title}: {' '.join(arguments)}"]
    passed = 0
    memory = {"pictures": pictures}
    with tempfile.TemporaryDirectory() as folder:
        desktop = None
        try:
            if callable(arguments):  # prepares something before the window opens
                arguments = arguments(program, memory, Path(folder))
            desktop = Desktop(program, arguments, (1280, 800), folder)
            desktop.until("a first picture", lambda s: s["view"]["pictures"] > 0)
            desktop.focus()
            for step in steps:
                begun = time.monotonic()
                found = step(desktop, memory)
                passed += 1
                took = f"{time.monotonic() - begun:.1f} s"
                report.append(f"ok      {step.__name__.replace('_', ' ')} ({took}){': ' + found if found else ''}")
        except Exception as failure:  # an error in a step counts as its failure
            # The later steps depend on this one, so they cannot be judged.
            report.append(f"FAILED  {steps[passed].__name__.replace('_', ' ')}: {type(failure).__name__}: {failure}")
            if desktop is not None and desktop.program.poll() is None:
                name = f"desktop_failed_{title.replace(' ', '_')}"
                desktop.picture(pictures, name)
                report.append(f"        the picture is {pictures / name}.png")
            report += [f"FAILED  {later.__name__.replace('_', ' ')}: not reached" for later in steps[passed + 1:]]
        finally:
            if desktop is not None:
                desktop.close()
            memory.get("end", lambda: None)()
    return report, passed


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("program", help="raftarium-desktop")
    parser.add_argument("--pictures", type=Path, default=ROOT / "build" / "pictures", help="folder for the pictures")
    parser.add_argument("--only", default="", help="sessions whose title has this text")
    options = parser.parse_args()
    sessions = [session for session in SESSIONS if options.only in session[0]]
    count = sum(len(steps) for _, _, steps in sessions)
    missing = [package for tool, package in NEEDED.items() if shutil.which(tool) is None]
    if missing:
        print(f"desktop test skipped: install {' '.join(missing)} (Debian's names)")
        print(f"0 passed, 0 failed, {count} skipped")
        return 0
    if shutil.which("import") is None:
        print("no pictures are kept: install imagemagick (Debian's name)")
    start = time.monotonic()
    program = str(Path(options.program).resolve())
    passed = 0
    with ThreadPoolExecutor(SESSIONS_AT_ONCE) as workers:
        for report, steps in workers.map(lambda session: run(program, session, options.pictures), sessions):
            print(*report, sep="\n", flush=True)
            passed += steps
    print(f"{time.monotonic() - start:.0f} s; pictures in {options.pictures}")
    print(f"{passed} passed, {count - passed} failed")
    return 0 if passed == count and count > 0 else 1


if __name__ == "__main__":
    sys.exit(main())
