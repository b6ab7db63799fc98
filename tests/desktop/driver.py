"""Runs the desktop program on its own screen: a window under Xvfb, with a real pointer and real keys through xdotool.

With --automation, the program writes its frame, its view and the rectangle of every region to a file. The positions
of clicks are taken from there.
"""

import json
import math
import os
import re
import shutil
import subprocess
import time
from pathlib import Path

import drop

ROOT = Path(__file__).resolve().parents[2]
NEEDED = {"Xvfb": "xvfb", "xdotool": "xdotool"}
DOUBLE_CLICK_S = 0.5
SAME_PLACE = 10  # pixels between the clicks of a double click
# For one condition. Software rendering on a busy machine makes few pictures a second, and ThreadSanitizer far fewer.
PATIENCE_S = 300 if "TSAN_OPTIONS" in os.environ else 30


class Failed(Exception):
    pass


class Desktop:
    """A screen with the program on it."""

    def __init__(self, program, arguments, size, folder, stops=False, all_controls=True):
        """Runs at constant speed. `stops`: pauses at the moments that a scenario explains.

        `all_controls`: the user has pressed *All controls* in an earlier session.
        """
        self.size = size
        self.clicked = (-1000, -1000), 0.0  # position and time of the last click
        self.folder = Path(folder)
        self.state_file = self.folder / "state.json"
        self.state_file.unlink(missing_ok=True)
        read_end, write_end = os.pipe()
        self.server = subprocess.Popen(
            # -r: no key repeat, because releases may be late.
            ["Xvfb", "-displayfd", str(write_end), "-screen", "0", f"{size[0]}x{size[1]}x24", "-nolisten", "tcp", "-r",
             "-noreset"],
            pass_fds=[write_end], stderr=subprocess.DEVNULL)
        os.close(write_end)
        with os.fdopen(read_end) as pipe:
            display = pipe.readline().strip()
        if not display:
            raise Failed("Xvfb found no display")
        # Gives each screen its own state folder, and marks the tour for new users as done.
        kept = self.folder / "state" / "raftarium"
        kept.mkdir(parents=True, exist_ok=True)
        (kept / "met").touch()
        if all_controls:
            (kept / "controls").write_text("all")
        self.environment = dict(os.environ, DISPLAY=":" + display, LIBGL_ALWAYS_SOFTWARE="1", LP_NUM_THREADS="1",
                                XDG_STATE_HOME=str(kept.parent))
        # The program reaches only the services and helper programs that a test puts into this folder.
        self.environment.update(DBUS_SESSION_BUS_ADDRESS=f"unix:path={self.folder}/bus",
                                DBUS_SYSTEM_BUS_ADDRESS=f"unix:path={self.folder}/no_bus",
                                PATH=f"{self.folder}/bin:{os.environ['PATH']}")
        self.options = [*([] if stops else ["--nonstop"]), "--size", f"{size[0]}x{size[1]}",
                        "--automation", str(self.state_file)]
        self.program = self.start(program, arguments)

    def for_test(self, request, pictures):
        """Waits for the window, and closes it after pytest's `request`. `pictures` is the folder for screenshots."""
        self.pictures = pictures
        failures = request.session.testsfailed
        request.addfinalizer(self.close)
        request.addfinalizer(lambda: request.session.testsfailed > failures
                             and self.picture(re.sub(r"\W+", "_", f"failed_{request.node.name}")))
        self.until("a first picture", lambda s: s["view"]["pictures"] > 0)
        self.focus()
        return self

    def start(self, program, arguments):
        return subprocess.Popen([program, *self.options, *arguments], env=self.environment, cwd=self.folder)

    def start_again(self, arguments=(), program=None):
        """Kills the program and starts it again, by default without a file."""
        self.program.kill()
        self.program.wait()
        self.state_file.unlink(missing_ok=True)
        self.program = self.start(program or self.program.args[0], arguments)
        self.until("a first picture", lambda s: s["view"]["drawn"])
        self.focus()

    def press_close_button(self):
        source = drop.Source(self.environment["DISPLAY"], self.folder)
        source.ask_to_close(int(self.window))
        source.close()

    def quit(self):
        self.press_close_button()
        self.wait_for_end()

    def wait_for_end(self):
        if self.program.wait(PATIENCE_S) != 0:
            raise Failed(f"the program ended with status {self.program.returncode}")

    def close(self):
        for process in (self.program, self.server):
            process.terminate()
            try:
                process.wait(5)
            except subprocess.TimeoutExpired:
                process.kill()
                process.wait()

    def state(self):
        if self.program.poll() is not None:
            raise Failed(f"the program ended with status {self.program.returncode}")
        try:
            return json.loads(self.state_file.read_text())
        except FileNotFoundError:
            return None

    def until(self, what, condition, seconds=PATIENCE_S):
        """Waits until `condition(state)` is true and returns that state."""
        end = time.monotonic() + seconds
        state = None
        while time.monotonic() < end:
            state = self.state()
            if state is not None:
                found = condition(state)
                if found:
                    return state
            time.sleep(0.02)
        told = "nothing was shown" if state is None else f"the view was {state['view']}"
        raise Failed(f"waited {seconds} s in vain: {what}; {told}")

    def xdotool(self, *arguments):
        subprocess.run(["xdotool", *map(str, arguments)], env=self.environment, check=True,
                       stdout=subprocess.DEVNULL)

    def focus(self):
        """Gives the window the keyboard, because there is no window manager to do it."""
        found = subprocess.run(["xdotool", "search", "--sync", "--onlyvisible", "--name", "Raftarium$"],
                               env=self.environment, check=True, capture_output=True, text=True, timeout=PATIENCE_S)
        self.window = window = found.stdout.split()[0]
        geometry = subprocess.check_output(["xdotool", "getwindowgeometry", window], env=self.environment, text=True)
        self.first_position = tuple(map(int, re.search(r"Position: (-?\d+),(-?\d+)", geometry).groups()))
        self.xdotool("windowmove", window, 0, 0)
        self.xdotool("windowfocus", "--sync", window)

    def place(self, region, across=0.5, down=0.5):
        if region.startswith(("member.", "cut.", "heal.")):  # they move, or are covered, while servers change places
            self.until("the stage at rest", lambda s: s["view"]["playing"] or s["view"]["settled"])
        state = self.until(f"region {region}", lambda s: s["view"]["drawn"] and region in s["regions"])
        x, y, width, height = state["regions"][region]
        return round((x + width * across) * state["scale"]), round((y + height * down) * state["scale"])

    def press(self, presses, *arguments):
        """Presses keys or buttons and waits until a picture has taken them into account."""
        state = self.state()
        before = state["handled"] if state else 0
        self.xdotool(*arguments)
        self.until("an answer to " + " ".join(map(str, arguments)),
                   lambda s: s["handled"] >= before + presses and s["view"]["drawn"])

    def aim(self, region, across=0.5):
        """The place for a single click. Waits if it would be the second half of a double click."""
        at = self.place(region, across)
        if math.dist(at, self.clicked[0]) < SAME_PLACE:
            time.sleep(max(0, self.clicked[1] + DOUBLE_CLICK_S - time.monotonic()))
        return at

    def click(self, region, button=1, across=0.5):
        at = self.aim(region, across)
        self.press(1, "mousemove", *at, "click", button)
        self.clicked = at, time.monotonic()

    def drag(self, points):
        self.xdotool("mousemove", *points[0], "mousedown", 1)
        for (x, y), (to_x, to_y) in zip(points, points[1:]):
            for step in range(1, 9):
                self.xdotool("mousemove", round(x + (to_x - x) * step / 8), round(y + (to_y - y) * step / 8))
        self.xdotool("mouseup", 1)

    def drop(self, path, region):
        """Drags a file into the window and drops it on a region."""
        source = drop.Source(self.environment["DISPLAY"], path)
        taken = source.drop(int(self.window), self.place(region), PATIENCE_S)
        source.close()
        if not taken:
            raise Failed(f"the window did not take {path}")

    def key(self, *names):
        self.press(sum(len(name.split("+")) for name in names), "key", *names)

    def wheel(self, region, up):
        self.xdotool("mousemove", *self.place(region), "click", 4 if up else 5)

    def settled(self):
        """The state once all input has been drawn and no further picture is due."""
        return self.until("it has settled", lambda s: s["view"]["settled"])

    def palette(self, words, name):
        """Chooses a line of the command palette by its words."""
        self.until("no pop-up", lambda s: not s["view"]["popup"])
        self.key("ctrl+k")
        self.until("the palette", lambda s: "palette.field" in s["regions"])
        self.xdotool("type", "--delay", 20, words)
        self.until(f"palette.{name} is found by \"{words}\"",
                   lambda s: s["view"]["filter"] == words and f"palette.{name}" in s["regions"])
        self.click(f"palette.{name}")
        self.until("the palette closed", lambda s: "palette.field" not in s["regions"])

    def find_scenario(self, name):
        """Opens a scenario from the gallery."""
        self.click("gallery.field")
        words = name.replace("_", " ")
        self.xdotool("type", "--delay", 20, words)
        self.until(f"{name} is found", lambda s: s["view"]["search"] == words and s["view"]["drawn"]
                   and f"scenario.{name}" in s["regions"])
        self.click(f"scenario.{name}")

    def picture(self, name):
        if shutil.which("import") is None:
            return
        self.pictures.mkdir(parents=True, exist_ok=True)
        subprocess.run(["import", "-window", "root", self.pictures / f"{name}.png"], env=self.environment, check=True)


def missing(tools):
    """The reason to skip a test that needs these tools, or "". `tools` maps programs to their packages."""
    packages = sorted({package for tool, package in tools.items() if shutil.which(tool) is None})
    return f"install {' '.join(packages)} (Debian's names)" if packages else ""


def scenario(name):
    return str(ROOT / "assets" / "scenarios" / f"{name}.json")


def leader_of(state):
    leaders = [m for m in state["frame"]["members"] if m["role"] == "leader" and m["process"] == "running"]
    return max(leaders, key=lambda m: m["term"], default=None)


def member_of(state, node):
    return next(m for m in state["frame"]["members"] if m["id"] == node)


def pause(desktop):
    if desktop.state()["view"]["playing"]:
        desktop.key("space")
    return desktop.until("time stands still", lambda s: not s["view"]["playing"])
