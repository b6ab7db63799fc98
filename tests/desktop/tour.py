#!/usr/bin/env python3
"""Retakes every screenshot and animation of the manual and the README, in assets/docs.

    tour.py path/to/raftarium-desktop [--only NAME]

The picture "attached" needs raftarium-cluster in the same folder. Look at the pictures before you commit them.
"""

import argparse
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from driver import ROOT, Desktop, leader_of

sys.path.insert(0, str(ROOT / "tests"))
from support.real_cluster import Cluster, reserved_ports  # noqa: E402

FOLDER = ROOT / "assets" / "docs" / "students" / "tour"
COLOURS = 192
WIDE = (1280, 800)
LINK_PREVIEW = (1280, 670)  # sites crop a preview to 1.91:1
NEW_USER = ""  # in place of a scenario: the welcome page


def turns(*answers):
    """The steps of a game of "Be the server", up to the verdict on its last answer."""
    steps = []
    for answer in answers:
        steps += ["click card.next", "await card.choice.0"]
        steps += [f"click card.choice.{choice}" for choice in answer.split()] + ["click card.next"]
    return steps


# Name, scenario or link, virtual second, window size, steps, regions to keep (empty: the whole window).
PICTURES = [
    ("first_play", NEW_USER, 0.0, WIDE,
     ["lead 1", "click card.leave", "click stage.write", "reach 1.8", "click try.crash", "lead 2", "key space"], []),
    ("open_board", "?answer=invent-attack&moves=put.S1-isolate.S3-put.S1-crash.S1-heal.S3-timeout.S3", 0.0, WIDE,
     ["await card.move"], []),
    ("ask", "?answer=longest-log&without&step=5", 0.0, LINK_PREVIEW, [], []),
    ("stage", "split_brain", 2.809, WIDE, [], ["stage", "panel.caption"]),
    ("replay", "?scenario=split_brain&t=2.83s&paused&side=moves&controls=few", 0.0, WIDE, [], []),
    ("exercise", "?exercise=stale_read", 0.0, WIDE,
     ["key space", "reach 0.6", "key space", "key 1", "key i", "key Escape", "key space", "reach 1.2",
      "key space"], []),
    ("torn_write", "?answer=wal&step=2", 0.0, WIDE, [], ["stage", "panel.caption"]),
    ("rules", "?answer=longest-log&step=4&code", 0.0, WIDE, ["click tab.rules"], ["tab.rules", "panel.rules"]),
    ("code", "?answer=longest-log&step=4&code", 0.0, WIDE, [], []),
    ("counterexample", "?scenario=leader_crash&paused", 0.0, WIDE,
     ["click tab.rules", "click rules.section.leaders", "click rule.no_op", "click rules.switch",
      "click rules.breaks.no_own_entry", "away"], []),
    ("whatif", "first_election", 0.0, WIDE,
     ["click tab.rules", "click rules.change", "settle", "click rules.try.0", "await rules.verdict.replay", "settle",
      "click rules.verdict.replay", "await your_rule.", "key space", "key End", "key shift+o", "away"], []),
    ("game", "?exercise=play_elections", 0.0, WIDE,
     [*turns("1 2", "1 2", "1", "2", "1 2 4", "1 2", "1 3", "1 3", "1 2", "1 2"), "away"], []),
    ("settings", "first_election", 1.0, WIDE, ["click settings.all", "away"], []),
    ("comparison", "disruptive_returner", 5.1, WIDE, ["click view.compare", "away"], []),
    ("experiment", "three_sites", 0.0, WIDE,
     ["click view.measure", "finish", "click experiment.variants",
      "click experiment.vary.election_timeout", "finish"], []),
    ("edit_logs", "first_election", 1.0, WIDE, ["click view.logs", "click table.figure_7", "click table.elect"], []),
]


# The README's animation: the user pauses, writes, and drops one AppendEntries. Each click is a region, and the
# seconds for which its result is shown.
BY_HAND = "?scenario=new_cluster&t=2s&paused", (1100, 760)
BY_HAND_CLICKS = [("transport.play", 0.8), ("member.{leader}", 0.5), ("offer.propose", 1.0), ("deliver_next", 1.5),
                  ("waiting.{leader}.{follower}", 1.0), ("offer.message.drop", 2.5), ("deliver_all", 5.0)]
RUNNING_FRAMES = 8  # before the pause
POINTER_FRAMES, POINTER_FRAME_S = 5, 0.07  # on the way to each click
POINTER = "path 'M 0,0 L 0,22 6,17 10,26 14,24 10,16 17,16 Z'"  # a screenshot has no pointer, so one is drawn

# The manual's animation of a round. It begins in the challenge, after the first move and with S1's moves offered.
# Then come the winning move and the repair.
ROUND = "?answer=invent-better-log&moves=", (1100, 690)
ROUND_OPENING = ["click member.1", "click offer.heal", "await card.made.1 card.move", "settle", "click member.1",
                 "await offer.timeout"]
ROUND_CLICKS = ["offer.timeout", "card.choice.1", "card.choice.0", "card.next"]
FRAME_S = 0.25  # with more frames, ImageMagick runs out of the memory that Debian's policy gives it


def perform(desktop, act):
    verb, _, what = act.partition(" ")
    if verb == "settle":  # so that the next click does not aim at a panel that is still moving
        desktop.settled()
        return
    pictures = desktop.state()["view"]["pictures"]
    if verb == "click":
        desktop.click(what)
    elif verb == "away":  # so that no tooltip is shown
        desktop.xdotool("mousemove", 2, 2)
    elif verb == "finish":
        desktop.until("all runs", lambda s: "experiment.cancel" not in s["regions"])
        desktop.xdotool("mousemove", 3, 3)
    elif verb == "await":
        desktop.until(what, lambda s: all(any(region.startswith(start) for region in s["regions"])
                                          for start in what.split()))
        desktop.xdotool("mousemove", 3, 3)
    elif verb == "reach":  # a virtual second, while time runs
        desktop.until(f"{what} s", lambda s: s["frame"]["time_us"] >= float(what) * 1e6)
    elif verb == "lead":  # a term, while time runs
        desktop.until(f"a leader of term {what}", lambda s: leader_of(s) and leader_of(s)["term"] >= int(what))
    else:
        desktop.key(what)
    desktop.until(f"after {act}", lambda s: s["view"]["pictures"] > pictures + 1 and s["view"]["drawn"])


def save(desktop, path, crop=()):
    whole = desktop.folder / "whole.png"
    subprocess.run(["import", "-window", "root", whole], env=desktop.environment, check=True)
    subprocess.run(["convert", whole, *crop, "-strip", "+dither", "-colors", str(COLOURS), "-define",
                    "png:compression-level=9", f"PNG8:{path}"], check=True)
    print(f"{path}: {path.stat().st_size // 1024} KiB", flush=True)


def take(program, picture):
    name, scenario, at_s, size, acts, kept = picture
    with tempfile.TemporaryDirectory() as folder:
        arguments = [str(ROOT / "assets" / "scenarios" / f"{scenario}.json"), "--at", str(at_s), "--paused"]
        if scenario == NEW_USER or scenario.startswith("?"):
            arguments = [scenario] if scenario else []
        desktop = Desktop(program, arguments, size, folder, all_controls=scenario != NEW_USER)
        try:
            if scenario == NEW_USER:
                (Path(folder) / "state" / "raftarium" / "met").unlink()
                desktop.start_again()
            desktop.until("a first picture", lambda s: s["frame"])
            desktop.focus()
            for act in acts:
                perform(desktop, act)
            desktop.xdotool("mousemove", 2, 2)
            state = desktop.settled()
            crop = []
            if kept:
                areas = [state["regions"][region] for region in kept]
                left, top = min(a[0] for a in areas), min(a[1] for a in areas)
                right, bottom = max(a[0] + a[2] for a in areas), max(a[1] + a[3] for a in areas)
                crop = ["-crop", f"{right - left:.0f}x{bottom - top:.0f}+{left:.0f}+{top:.0f}", "+repage"]
            save(desktop, FOLDER / f"{name}.png", crop)
        finally:
            desktop.close()


def save_animation(frames, name):
    """`frames`: ImageMagick's arguments for each frame and its delay."""
    path = ROOT / "assets" / "docs" / name
    # One palette for all frames. With -colors each gets its own, and unchanged pixels then differ between frames.
    subprocess.run(["convert", *frames, "-alpha", "off", "+dither", "+remap", "-layers", "optimize", path], check=True)
    print(f"{path}: {path.stat().st_size // 1024} KiB", flush=True)


def take_by_hand(program):
    """Takes a screenshot after each click, and moves a drawn pointer over it to the next click."""
    link, size = BY_HAND
    with tempfile.TemporaryDirectory() as folder:
        desktop = Desktop(program, [link], size, folder, all_controls=False)
        frames = []

        def screenshot():
            file = f"{folder}/{len(frames)}.ppm"
            subprocess.run(["import", "-window", "root", file], env=desktop.environment, check=True)
            return file

        def show(file, pointer, seconds):
            frames.extend(["(", "-delay", str(round(100 * seconds)), file, "-fill", "white", "-stroke", "black",
                           "-draw", f"translate {pointer[0]:.0f},{pointer[1]:.0f} {POINTER}", ")"])

        def between(start, end, share):
            return [a + (b - a) * share for a, b in zip(start, end)]

        try:
            desktop.until("a first picture", lambda s: s["frame"])
            desktop.focus()
            leader = leader_of(desktop.settled())["id"]
            follower = (leader + 2) % 5 + 1  # across the ring, where the link has room for the buttons
            start, pointer = desktop.place("stage", 0.4, 0.9), desktop.place(BY_HAND_CLICKS[0][0])
            perform(desktop, "away")
            perform(desktop, "key space")
            for frame in range(1, RUNNING_FRAMES + 1):
                shown = screenshot()
                show(shown, between(start, pointer, frame / RUNNING_FRAMES), FRAME_S)
            for region, seconds in BY_HAND_CLICKS:
                region = region.format(leader=leader, follower=follower)
                start, pointer = pointer, desktop.place(region, 0.7, 0.7)  # off centre, so that the label stays legible
                for frame in range(1, POINTER_FRAMES + 1):
                    show(shown, between(start, pointer, frame / POINTER_FRAMES),
                         POINTER_FRAME_S if frame < POINTER_FRAMES else FRAME_S)
                desktop.click(region)
                perform(desktop, "away")
                desktop.settled()
                shown = screenshot()
                show(shown, pointer, seconds)
        finally:
            desktop.close()
        save_animation(frames, "by_hand.gif")


def take_round(program):
    """Records the window at its own pace, and holds each stop for a reader."""
    link, size = ROUND
    with tempfile.TemporaryDirectory() as folder:
        desktop = Desktop(program, [link], size, folder)
        frames = []

        def record():
            is_last = False
            while not is_last:
                began, state = time.monotonic(), desktop.state()
                is_unfolding = "card.show" in state["regions"] and "card.move" not in state["regions"]
                is_last = state["view"]["settled"] and not state["view"]["playing"] and not is_unfolding
                file = f"{folder}/{len(frames)}.ppm"
                subprocess.run(["import", "-window", "root", file], env=desktop.environment, check=True)
                time.sleep(max(0.0, began + FRAME_S - time.monotonic()))
                reading_s = 6 if "card.choice.0" in state["regions"] else 3.5
                frames.extend(["-delay", str(round(100 * (reading_s if is_last else time.monotonic() - began))), file])

        try:
            desktop.until("a first picture", lambda s: s["frame"])
            desktop.focus()
            desktop.settled()
            for act in ROUND_OPENING:
                perform(desktop, act)
            desktop.settled()
            record()
            for region in ROUND_CLICKS:
                desktop.click(region)
                desktop.xdotool("mousemove", 2, 2)
                record()
        finally:
            desktop.close()
        save_animation(frames, "invent_raft.gif")


def take_attached(program):
    """A real cluster in the window, after its first leader has crashed."""
    with (tempfile.TemporaryDirectory() as folder, reserved_ports() as port,
          Cluster(program.parent, Path(folder) / "three", port) as cluster):
        cluster.start("--members", 3)
        desktop = Desktop(program, ["--attach", "three"], WIDE, folder)
        try:
            desktop.focus()
            first = cluster.leader()
            desktop.click(f"server.S{first}")
            desktop.click("server.crash")
            desktop.xdotool("mousemove", 2, 2)
            others = [f"server.S{member}.leads" for member in (1, 2, 3) if member != first]
            desktop.until("another leader", lambda s: any(name in s["regions"] for name in others))
            time.sleep(2)  # the story follows the members' log files, which lag behind
            save(desktop, FOLDER.parent / "attached.png")
        finally:
            desktop.close()


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("program", help="raftarium-desktop")
    parser.add_argument("--only", default="", help="pictures whose name has this text")
    options = parser.parse_args()
    program = Path(options.program).resolve()
    FOLDER.mkdir(parents=True, exist_ok=True)
    for picture in PICTURES:
        if options.only in picture[0]:
            take(program, picture)
    if options.only in "attached":
        take_attached(program)
    if options.only in "by_hand":
        take_by_hand(program)
    if options.only in "round":
        take_round(program)
    return 0


if __name__ == "__main__":
    sys.exit(main())
