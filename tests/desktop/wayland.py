"""The window under Wayland: Weston shows two monitors side by side on a screen of Xvfb."""

import os
import shutil
import subprocess
import tempfile
import time

import pytest

from driver import NEEDED, Desktop, missing, scenario

WIDTH, HEIGHT = 1100, 760  # of each monitor
BACKGROUND = "#ff00ff"
SETTINGS = f"""[core]
idle-time=0
[shell]
background-color=0xff{BACKGROUND[1:]}
panel-position=none
startup-animation=none
"""


class TwoMonitors(Desktop):
    """The program starts on `monitor`, because Weston opens a window where the pointer is."""

    def __init__(self, program, folder, glfw, monitor):
        self.glfw, self.monitor, self.weston = glfw, monitor, None
        self.sockets = tempfile.TemporaryDirectory()  # a socket's path has to be short
        super().__init__(program, [scenario("first_election"), "--paused"], (2 * WIDTH, HEIGHT), folder)

    def start(self, program, arguments):
        (self.folder / "weston.ini").write_text(SETTINGS)
        self.environment["XDG_RUNTIME_DIR"] = self.sockets.name
        self.weston = subprocess.Popen(
            ["weston", "--backend=x11-backend.so", "--use-pixman", "--output-count=2", f"--width={WIDTH}",
             f"--height={HEIGHT}", "--socket=monitors", f"--config={self.folder}/weston.ini"], env=self.environment)
        self.outputs = []
        while len(self.outputs) < 2:
            self.outputs = sorted(subprocess.check_output(["xdotool", "search", "--sync", "--class", "weston"],
                                                          env=self.environment, text=True, timeout=30).split())
        self.xdotool("windowmove", "--sync", self.outputs[1], WIDTH, 0)
        time.sleep(1)  # nothing tells when Weston's shell has drawn the background
        self.xdotool("mousemove", self.monitor * WIDTH + WIDTH // 2, HEIGHT // 2)
        environment = dict(self.environment, WAYLAND_DISPLAY="monitors", XDG_SESSION_TYPE="wayland",
                           LD_LIBRARY_PATH=str(self.glfw))
        del environment["DISPLAY"]
        options = ["--size", "900x600", "--automation", str(self.state_file)]
        return subprocess.Popen([program, *options, *arguments], env=environment, cwd=self.folder)

    def focus(self):
        """On a busy machine, Weston may miss the first change of focus."""
        def has_keyboard(state):
            if state["handled"] > 0:
                return True
            for output in (self.outputs[1 - self.monitor], self.outputs[self.monitor]):
                self.xdotool("windowfocus", "--sync", output)
            self.xdotool("key", "shift", "sleep", 0.5)
            return False

        self.until("the window has the keyboard", has_keyboard)

    def close(self):
        self.program.terminate()
        self.weston.terminate()
        self.weston.wait()
        super().close()
        self.sockets.cleanup()

    def covered(self, monitor):
        """The share of a monitor on which the background cannot be seen."""
        return float(subprocess.check_output(
            ["convert", "x:root", "-crop", f"{WIDTH}x{HEIGHT}+{monitor * WIDTH}+0", "-fill", "white", "+opaque",
             BACKGROUND, "-fill", "black", "-opaque", BACKGROUND, "-format", "%[fx:mean]", "info:"],
            env=self.environment))


@pytest.fixture(scope="module")
def glfw(tmp_path_factory):
    """A folder with a GLFW that speaks Wayland, which that of Debian 12 does not."""
    if reason := missing({**NEEDED, "weston": "weston", "convert": "imagemagick"}):
        pytest.skip(reason)
    prefix, alone = tmp_path_factory.mktemp("conda") / "glfw", tmp_path_factory.mktemp("glfw")
    subprocess.run(["micromamba", "create", "--quiet", "--yes", "--no-deps", "--prefix", prefix, "--override-channels",
                    "--channel", "conda-forge", "glfw>=3.4"], check=True,
                   env=dict(os.environ, MAMBA_ROOT_PREFIX=str(prefix.parent)))
    shutil.copy(prefix / "lib/libglfw.so.3", alone)
    return alone


@pytest.mark.parametrize("monitor", [0, 1])
def test_full_screen_stays_on_its_monitor(program, glfw, build, tmp_path, request, monitor):
    desktop = TwoMonitors(program, tmp_path, glfw, monitor).for_test(request, build / "pictures")

    def wait_until(what, least, most):
        desktop.until(what, lambda _: least <= desktop.covered(monitor) <= most and desktop.covered(1 - monitor) < 0.01)

    wait_until("a window on its monitor", 0.5, 0.8)
    desktop.key("F11")
    wait_until("all of that monitor, and nothing of the other", 0.999, 1)
    desktop.picture(f"wayland_full_screen_{monitor}")
    desktop.key("F11")
    wait_until("the window again", 0.5, 0.8)
