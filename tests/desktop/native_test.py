"""What makes the window a desktop program: dialogs, recent files, its size, its icon and the manual.

The desktop's services are stand-ins: portal.py on a D-Bus of the test's own, and scripts for zenity and xdg-open.
"""

import json
import re
import select
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from driver import PATIENCE_S, ROOT, scenario
from incident_test import lines_of_a_crash

BUS = """<busconfig><type>session</type><listen>unix:path={}</listen><policy context="default">
<allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/></policy></busconfig>"""
COURSE = "Übung 1 #100%"
WITH_DIALOGS = ("--dialogs", "--gallery", "--still")


def line_of(process):
    assert select.select([process.stdout], [], [], PATIENCE_S)[0], f"no output from {process.args[:2]}"
    return process.stdout.readline()


def script(folder, name, body):
    file = folder / "bin" / name
    file.parent.mkdir(exist_ok=True)
    file.write_text(f"#!/bin/sh\n{body}\n")
    file.chmod(0o755)


def python_with_jeepney():
    for python in (sys.executable, "/usr/bin/python3"):
        if subprocess.run([python, "-c", "import jeepney"], capture_output=True).returncode == 0:
            return python
    pytest.skip("install python3-jeepney (Debian's name)")


@pytest.fixture
def course(tmp_path):
    """A folder with two scenarios."""
    folder = tmp_path / COURSE
    folder.mkdir()
    for name in ("split_brain", "leader_crash"):
        shutil.copy(scenario(name), folder)
    return folder


@pytest.fixture(autouse=True)
def no_zenity(tmp_path):
    script(tmp_path, "zenity", "exit 1")


@pytest.fixture
def portal(tmp_path, request):
    def start(*words, errors=None):
        process = subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, text=True)
        request.addfinalizer(process.communicate)
        request.addfinalizer(process.kill)
        return process

    if not shutil.which("dbus-daemon"):
        pytest.skip("dbus-daemon is not installed")
    (tmp_path / "bus.conf").write_text(BUS.format(tmp_path / "bus"))
    bus = start("dbus-daemon", "--nofork", "--print-address", f"--config-file={tmp_path}/bus.conf",
                errors=subprocess.DEVNULL)  # it warns if it may not raise its limits
    process = start(python_with_jeepney(), Path(__file__).with_name("portal.py"), line_of(bus).strip())
    assert line_of(process) == "ready\n"
    return process


def asked(portal, **wanted):
    request = json.loads(line_of(portal))
    if "current_folder" in request:
        request["current_folder"] = Path(request["current_folder"])
    assert {name: request.get(name) for name in wanted} == wanted


def answer(portal, *paths):
    print(json.dumps([str(path) for path in paths]), file=portal.stdin, flush=True)


def click_for_dialog(desktop, region):
    """Does not wait for a picture, because there is none while a dialog is open."""
    desktop.xdotool("mousemove", *desktop.aim(region), "click", 1)


def shows(desktop, name):
    desktop.until(f"{name} is open", lambda s: s["view"]["scenario"] == name and "share" in s["regions"])


def tells(desktop, start):
    desktop.until(f'the notice "{start}"', lambda s: s["view"]["notice"].startswith(start))


def recent(desktop):
    lines = (desktop.folder / "state/raftarium/window").read_text().splitlines()
    return [Path(line).name for line in lines if line.startswith("recent ")]


def export(desktop, word):
    desktop.click("share")
    desktop.click("share.exports")
    click_for_dialog(desktop, f"exports.{word}")


# --- the portal's dialogs ------------------------------------------------------------------------------------------


def a_file_is_chosen(desktop, portal, course):
    click_for_dialog(desktop, "gallery.open")
    asked(portal, method="OpenFile", multiple=True, current_folder=desktop.folder.resolve())
    answer(portal, course / "split_brain.json")
    shows(desktop, "split_brain")


def keys_do_nothing_while_a_dialog_is_open(desktop, portal, course):
    dark = desktop.state()["view"]["dark"]
    handled = desktop.state()["handled"]
    desktop.xdotool("key", "ctrl+o")
    asked(portal, method="OpenFile", current_folder=course)
    desktop.xdotool("key", "d", "sleep", 0.2)
    answer(portal, course / "leader_crash.json")
    shows(desktop, "leader_crash")
    state = desktop.until("the keys have arrived", lambda s: s["handled"] == handled + 3)
    assert state["view"]["dark"] == dark


def a_file_is_saved_under_the_chosen_name(desktop, portal, course):
    export(desktop, "session")
    asked(portal, method="SaveFile", current_name="leader_crash.json",
          current_file=str(course / "leader_crash.json"))
    answer(portal, course / "größer.json")
    tells(desktop, f"Saved {course}/größer.json")
    assert recent(desktop) == ["größer.json", "leader_crash.json", "split_brain.json"]


def cancelling_saves_nothing(desktop, portal, course):
    before = sorted(desktop.folder.rglob("*.svg"))
    export(desktop, "svg")
    asked(portal, method="SaveFile", current_name="leader_crash.svg", current_folder=course)
    answer(portal)
    tells(desktop, "Cancelled")
    assert sorted(desktop.folder.rglob("*.svg")) == before


def a_completed_name_replaces_no_file(desktop, portal, course):
    older = course / "diagram.svg"
    older.write_text("mine")
    export(desktop, "svg")
    asked(portal, method="SaveFile")
    answer(portal, course / "diagram")
    tells(desktop, f"Saved {course}/diagram_2.svg")
    assert older.read_text() == "mine"
    assert len(recent(desktop)) == 3


def an_image_is_saved_under_the_chosen_name(desktop, portal, course):
    desktop.click("share")
    desktop.click("share.film")
    click_for_dialog(desktop, "film.save")
    asked(portal, method="SaveFile", current_name="leader_crash.png")
    answer(portal, course / "slide.png")
    desktop.until("the image is saved", lambda s: "film.saved" in s["regions"])
    assert (course / "slide.png").read_bytes()[:4] == b"\x89PNG"


def the_window_closes_although_a_dialog_is_open(desktop, portal):
    desktop.xdotool("key", "ctrl+o")
    asked(portal, method="OpenFile")
    desktop.quit()
    answer(portal)


def recent_files_outlast_the_program(desktop, course):
    (course / "leader_crash.json").unlink()
    desktop.start_again(WITH_DIALOGS)
    desktop.click("gallery.open")
    desktop.place("open.recent.3")
    desktop.picture("desktop_open")
    desktop.click("open.recent.2")
    desktop.until("the missing file is named", lambda s: "leader_crash.json" in s["view"]["notice"])
    desktop.click("open.recent.3")
    shows(desktop, "split_brain")
    assert recent(desktop) == ["split_brain.json", "größer.json", "leader_crash.json"]


def the_list_is_cleared(desktop):
    desktop.palette("open files", "open")
    desktop.click("open.clear")
    desktop.until("no recent file", lambda s: "open.recent.1" not in s["regions"])
    assert recent(desktop) == []


def a_folder_of_logs_is_chosen(desktop, portal, course):
    logs = course / "logs"
    logs.mkdir()
    (logs / "cluster.log").write_text("\n".join(lines_of_a_crash()))
    click_for_dialog(desktop, "open.folder")
    asked(portal, method="OpenFile", directory=True)
    answer(portal, logs)
    desktop.until("what the logs tell", lambda s: "incident.story.3" in s["regions"])
    assert recent(desktop) == ["logs"]


def test_the_dialogs_of_the_portal_and_recent_files(open_window, portal, course):
    desktop = open_window(*WITH_DIALOGS)
    a_file_is_chosen(desktop, portal, course)
    keys_do_nothing_while_a_dialog_is_open(desktop, portal, course)
    a_file_is_saved_under_the_chosen_name(desktop, portal, course)
    cancelling_saves_nothing(desktop, portal, course)
    a_completed_name_replaces_no_file(desktop, portal, course)
    an_image_is_saved_under_the_chosen_name(desktop, portal, course)
    the_window_closes_although_a_dialog_is_open(desktop, portal)
    recent_files_outlast_the_program(desktop, course)
    the_list_is_cleared(desktop)
    a_folder_of_logs_is_chosen(desktop, portal, course)


def test_full_screen_gives_way_to_a_dialog(open_window, portal):
    desktop = open_window(*WITH_DIALOGS)

    def width():
        told = subprocess.check_output(["xdotool", "getwindowgeometry", desktop.window], env=desktop.environment)
        return int(re.search(rb"Geometry: (\d+)", told)[1])

    desktop.xdotool("windowsize", desktop.window, 1000, 700)
    desktop.until("a small window", lambda s: width() == 1000)
    desktop.key("F11")
    desktop.until("the whole screen", lambda s: width() == 1280)
    desktop.xdotool("key", "ctrl+o")
    asked(portal, method="OpenFile")
    desktop.until("the window again", lambda s: width() == 1000)
    answer(portal)
    desktop.until("the whole screen again", lambda s: width() == 1280)


# --- no portal -----------------------------------------------------------------------------------------------------


def test_without_dialogs_a_path_is_typed_and_files_are_saved_in_the_working_folder(open_window):
    desktop = open_window(*WITH_DIALOGS)
    click_for_dialog(desktop, "gallery.open")
    shutil.copy(scenario("split_brain"), desktop.folder)
    desktop.click("open.path")
    desktop.xdotool("type", "--delay", 20, "split_brain.json")
    desktop.settled()
    desktop.picture("desktop_open_without_dialogs")
    desktop.key("Return")
    shows(desktop, "split_brain")

    export(desktop, "session")
    tells(desktop, f"Saved {desktop.folder.resolve()}/split_brain_2.json")


def test_zenity_is_used_if_it_is_there(open_window, course, tmp_path):
    script(tmp_path, "zenity", f"echo '{course}/leader_crash.json'")
    desktop = open_window("--dialogs", "--gallery")
    desktop.xdotool("key", "ctrl+o")
    shows(desktop, "leader_crash")


def test_help_opens_the_manual_beside_the_program(open_window, course):
    desktop = open_window("--gallery", "--still")
    program = shutil.copy(desktop.program.args[0], course)
    (course / "manual").mkdir()
    (course / "manual" / "index.html").touch()
    opened = desktop.folder / "opened"
    script(desktop.folder, "xdg-open", f"echo \"$1\" >'{opened}.part' && mv '{opened}.part' '{opened}'")
    desktop.start_again([scenario("split_brain"), "--paused"], program)
    desktop.click("help")
    desktop.click("help.manual")
    desktop.until("the browser", lambda _: opened.exists())
    assert opened.read_text() == f"file://{desktop.folder.resolve()}/Übung%201%20%23100%25/manual/index.html\n"


def output_of(desktop, *words):
    return subprocess.run(words, env=desktop.environment, check=True, capture_output=True, text=True).stdout


@pytest.mark.skipif(not shutil.which("xprop"), reason="xprop is not installed")
def test_the_window_has_an_icon_and_the_class_of_its_menu_entry(open_window):
    desktop = open_window("--gallery", "--still")
    entry = (ROOT / "engine/cmake/package/raftarium.desktop").read_text()
    name = re.search(r"^StartupWMClass=(.+)$", entry, re.MULTILINE)[1]
    assert output_of(desktop, "xdotool", "search", "--class", f"^{name}$").split() == [desktop.window]
    icon = output_of(desktop, "xprop", "-id", desktop.window, "-len", "1200", "-notype", "32c", "_NET_WM_ICON")
    width, height, *pixels = map(int, re.findall(r"\d+", icon))
    assert (width, height) == (16, 16)
    assert (pixels[0] >> 31, pixels[8 * 16 + 8] >> 24) == (0, 255)  # the opacity of a corner and of the middle


def size_of(desktop):
    return re.search(r"Geometry: (\S+)", output_of(desktop, "xdotool", "getwindowgeometry", desktop.window))[1]


def test_the_size_fits_the_monitor_and_is_remembered(open_window):
    desktop = open_window("--gallery", "--still")
    at = desktop.options.index("--size")
    del desktop.options[at:at + 2]
    desktop.start_again(["--gallery"])
    assert size_of(desktop) == "1264x752"  # on a monitor of 1280x800
    desktop.xdotool("windowsize", "--sync", desktop.window, 1000, 600)
    desktop.xdotool("windowmove", "--sync", desktop.window, 70, 90)
    desktop.quit()
    desktop.start_again(["--gallery", "--size", "640x480"])
    assert size_of(desktop) == "640x480"
    desktop.quit()
    desktop.start_again(["--gallery"])
    assert (size_of(desktop), desktop.first_position) == ("1000x600", (70, 90))
    (desktop.folder / "state/raftarium/window").write_text("size 2000000000x700\nposition -3000,50\n")
    desktop.start_again(["--gallery"])
    assert (size_of(desktop), desktop.first_position) == ("1264x700", (8, 66))  # that monitor is gone


# --- the File menu -------------------------------------------------------------------------------------------------


def has_title(desktop, name):
    desktop.until(f"the title {name}", lambda _: output_of(
        desktop, "xdotool", "getwindowname", desktop.window) == f"{name} - Raftarium\n")


def test_a_document_is_saved_and_reopened(open_window, portal, course):
    file = course / "leader_crash.json"
    desktop = open_window(file, "--dialogs", "--still", "--paused", "--at", "1")
    has_title(desktop, "Leader crash (leader_crash.json)")
    desktop.key("2", "c", "ctrl+s")
    desktop.click("file_prompt.replace")  # the scenario expects only one crash
    tells(desktop, f"Saved {file}")
    saved = json.loads(file.read_text())
    assert [action["do"] for action in saved["actions"]].count("crash") == 2 and 0 < len(saved["expect"]) < 5
    assert not desktop.state()["view"]["slow_motion"]  # S alone would turn it on
    desktop.key("Home", "3", "c")
    has_title(desktop, "*Leader crash (leader_crash.json)")

    desktop.press_close_button()
    desktop.place("file_prompt.quit")
    desktop.picture("desktop_quit")
    desktop.key("Return")
    desktop.place("file_prompt.replace")  # a scenario has only one branch
    desktop.picture("desktop_replace")
    desktop.key("Escape")
    desktop.xdotool("key", "ctrl+shift+s")
    asked(portal, method="SaveFile", current_name="leader_crash.branches.json")
    answer(portal, course / "doc.json")
    has_title(desktop, "Leader crash (doc.json)")
    digest = desktop.state()["frame"]["digest"]
    desktop.xdotool("key", "ctrl+q")
    desktop.wait_for_end()

    desktop.start_again([course / "doc.json"])
    state = desktop.state()
    assert (state["frame"]["digest"], len(state["frame"]["branches"]), state["view"]["playing"]) == (digest, 2, False)
    desktop.key("ctrl+n")
    shows(desktop, "new_cluster")
    desktop.click("file")
    desktop.place("file.recent.2")
    desktop.picture("desktop_file_menu")
    desktop.click("file.recent.2")
    has_title(desktop, "Leader crash (leader_crash.json)")


def test_files_that_were_only_opened_come_back(open_window, course):
    desktop = open_window(course / "split_brain.json", "--paused", "--at", "2")
    (desktop.folder / "state/raftarium/met").unlink()
    desktop.click("tab.disk")
    digest = desktop.until("the disks", lambda s: s["view"]["tab"] == "disk")["frame"]["digest"]
    (course / "cluster.log").write_text("\n".join(lines_of_a_crash()))
    desktop.drop(course / "cluster.log", "stage")
    has_title(desktop, "cluster.log")
    desktop.quit()
    desktop.start_again()
    desktop.click("incident.close")
    has_title(desktop, "Split brain (split_brain.json)")
    state = desktop.state()
    assert (state["frame"]["digest"], state["view"]["tab"], state["view"]["playing"]) == (digest, "disk", False)


def test_an_author_returns_from_the_editor_and_clicks_without_moving(open_window, tmp_path):
    lesson = '\n\n## Step\n\nText.\n\n```raftarium\n{"open": "first_election", "button": "Done"}\n```\n'
    file = tmp_path / "mine.md"
    file.write_text("# Before" + lesson)
    desktop = open_window("--gallery", "--still")
    desktop.drop(file, "gallery.open")
    has_title(desktop, "Before (mine.md)")
    file.write_text("# After" + lesson)
    has_title(desktop, "After (mine.md)")

    desktop.xdotool("mousemove", *desktop.place("file"))
    root = output_of(desktop, "xdotool", "search", "--maxdepth", "0", "--name", "").strip()
    for window in (root, desktop.window):
        before = desktop.settled()["view"]["pictures"]
        desktop.xdotool("windowfocus", window)
        desktop.until("the change of focus", lambda s, before=before: s["view"]["pictures"] > before)
    desktop.settled()
    desktop.press(1, "click", 1)
    desktop.place("file.new")
