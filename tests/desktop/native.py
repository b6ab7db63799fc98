"""Sessions for what makes the window a desktop program: dialogs, recent files, its size, its icon and the manual.

The desktop's services are stand-ins: portal.py on a D-Bus of the session's own, and scripts for zenity and xdg-open.
"""

import json
import re
import select
import shutil
import subprocess
import sys
from pathlib import Path

import incident
from driver import PATIENCE_S, ROOT, Failed

BUS = """<busconfig><type>session</type><listen>unix:path={}</listen><policy context="default">
<allow send_destination="*"/><allow receive_sender="*"/><allow own="*"/></policy></busconfig>"""
COURSE = "Übung 1 #100%"
SCENARIOS = ROOT / "assets" / "scenarios"


def expect(what, got, wanted):
    if got != wanted:
        raise Failed(f"{what}: expected {wanted!r}, got {got!r}")


def line_of(process):
    if not select.select([process.stdout], [], [], PATIENCE_S)[0]:
        raise Failed(f"{process.args[:2]} said nothing for {PATIENCE_S} s")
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
    raise Failed("install python3-jeepney (Debian's name)")


def with_a_course(_program, memory, folder):
    memory["course"] = course = folder.resolve() / COURSE
    course.mkdir()
    for name in ("split_brain", "leader_crash"):
        shutil.copy(SCENARIOS / f"{name}.json", course)
    script(folder, "zenity", "exit 1")
    return ["--dialogs", "--gallery", "--still"]


def with_a_portal(program, memory, folder):
    started = []

    def start(*words, errors=None):
        started.append(subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, text=True))
        return line_of(started[-1]).strip()

    def end():
        for process in reversed(started):
            process.kill()
            process.communicate()

    memory["end"] = end
    (folder / "bus.conf").write_text(BUS.format(folder / "bus"))
    address = start("dbus-daemon", "--nofork", "--print-address", f"--config-file={folder}/bus.conf",
                    errors=subprocess.DEVNULL)  # it warns if it may not raise its limits
    expect("the portal", start(python_with_jeepney(), Path(__file__).with_name("portal.py"), address), "ready")
    memory["portal"] = started[-1]
    return with_a_course(program, memory, folder)


def asked(memory, **wanted):
    request = json.loads(line_of(memory["portal"]))
    if "current_folder" in request:
        request["current_folder"] = Path(request["current_folder"])
    expect("the dialog", {name: request.get(name) for name in wanted}, wanted)


def answer(memory, *paths):
    print(json.dumps([str(path) for path in paths]), file=memory["portal"].stdin, flush=True)


def click_for_dialog(desktop, region):
    """Does not wait for a picture, because there is none while a dialog is open."""
    desktop.xdotool("mousemove", *desktop.place(region), "click", 1)


def shows(desktop, name):
    desktop.until(f"{name} is open", lambda s: s["view"]["scenario"] == name and "export" in s["regions"])


def tells(desktop, start):
    desktop.until(f'the notice "{start}"', lambda s: s["view"]["notice"].startswith(start))


def recent(desktop):
    lines = (desktop.folder / "state/raftarium/window").read_text().splitlines()
    return [Path(line).name for line in lines if line.startswith("recent ")]


def export(desktop, word):
    desktop.click("export")
    click_for_dialog(desktop, f"exports.{word}")


# --- the portal's dialogs ------------------------------------------------------------------------------------------


def a_file_is_chosen(desktop, memory):
    click_for_dialog(desktop, "gallery.open")
    asked(memory, method="OpenFile", multiple=True, current_folder=desktop.folder.resolve())
    answer(memory, memory["course"] / "split_brain.json")
    shows(desktop, "split_brain")


def keys_do_nothing_while_a_dialog_is_open(desktop, memory):
    dark = desktop.state()["view"]["dark"]
    handled = desktop.state()["handled"]
    desktop.xdotool("key", "ctrl+o")
    asked(memory, method="OpenFile", current_folder=memory["course"])
    desktop.xdotool("key", "d", "sleep", 0.2)
    answer(memory, memory["course"] / "leader_crash.json")
    shows(desktop, "leader_crash")
    state = desktop.until("the keys have arrived", lambda s: s["handled"] == handled + 3)
    expect("the theme is dark", state["view"]["dark"], dark)


def a_file_is_saved_under_the_chosen_name(desktop, memory):
    export(desktop, "session")
    asked(memory, method="SaveFile", current_name="leader_crash.json", current_folder=memory["course"])
    answer(memory, memory["course"] / "größer.json")
    tells(desktop, f"Saved {memory['course']}/größer.json")
    expect("the recent files", recent(desktop), ["größer.json", "leader_crash.json", "split_brain.json"])


def cancelling_saves_nothing(desktop, memory):
    before = sorted(desktop.folder.rglob("*.svg"))
    export(desktop, "svg")
    asked(memory, method="SaveFile", current_name="leader_crash.svg")
    answer(memory)
    tells(desktop, "Cancelled")
    expect("the diagrams", sorted(desktop.folder.rglob("*.svg")), before)


def a_completed_name_replaces_no_file(desktop, memory):
    older = memory["course"] / "diagram.svg"
    older.write_text("mine")
    export(desktop, "svg")
    asked(memory, method="SaveFile")
    answer(memory, memory["course"] / "diagram")
    tells(desktop, f"Saved {memory['course']}/diagram_2.svg")
    expect("the older file", older.read_text(), "mine")
    expect("the number of recent files", len(recent(desktop)), 3)


def an_image_is_saved_under_the_chosen_name(desktop, memory):
    desktop.click("export")
    desktop.click("exports.film")
    click_for_dialog(desktop, "film.save")
    asked(memory, method="SaveFile", current_name="leader_crash.png")
    answer(memory, memory["course"] / "slide.png")
    desktop.until("the image is saved", lambda s: "film.saved" in s["regions"])
    expect("the image's start", (memory["course"] / "slide.png").read_bytes()[:4], b"\x89PNG")


def the_window_closes_although_a_dialog_is_open(desktop, memory):
    desktop.xdotool("key", "ctrl+o")
    asked(memory, method="OpenFile")
    desktop.quit()
    answer(memory)


def recent_files_outlast_the_program(desktop, memory):
    (memory["course"] / "leader_crash.json").unlink()
    desktop.start_again(["--dialogs", "--gallery", "--still"])
    desktop.click("gallery.open")
    desktop.place("open.recent.3")
    desktop.picture(memory["pictures"], "desktop_open")
    desktop.click("open.recent.2")
    desktop.until("the missing file is named", lambda s: "leader_crash.json" in s["view"]["notice"])
    desktop.click("open.recent.3")
    shows(desktop, "split_brain")
    expect("the recent files", recent(desktop), ["split_brain.json", "größer.json", "leader_crash.json"])


def the_list_is_cleared(desktop, memory):
    desktop.palette("open files", "open")
    desktop.click("open.clear")
    desktop.until("no recent file", lambda s: "open.recent.1" not in s["regions"])
    expect("the recent files", recent(desktop), [])


def a_folder_of_logs_is_chosen(desktop, memory):
    logs = memory["course"] / "logs"
    logs.mkdir()
    (logs / "cluster.log").write_text("\n".join(incident.lines_of_a_crash()))
    click_for_dialog(desktop, "open.folder")
    asked(memory, method="OpenFile", directory=True)
    answer(memory, logs)
    desktop.until("what the logs tell", lambda s: "incident.story.3" in s["regions"])
    expect("the recent files", recent(desktop), ["logs"])


# --- no portal -----------------------------------------------------------------------------------------------------


def a_path_is_typed(desktop, memory):
    click_for_dialog(desktop, "gallery.open")
    shutil.copy(SCENARIOS / "split_brain.json", desktop.folder)
    desktop.click("open.path")
    desktop.xdotool("type", "--delay", 20, "split_brain.json")
    desktop.settled()
    desktop.picture(memory["pictures"], "desktop_open_without_dialogs")
    desktop.key("Return")
    shows(desktop, "split_brain")


def a_file_is_saved_in_the_working_folder(desktop, memory):
    export(desktop, "session")
    tells(desktop, f"Saved {desktop.folder.resolve()}/split_brain_2.json")


def zenity_is_used_if_it_is_there(desktop, memory):
    script(desktop.folder, "zenity", f"echo '{memory['course']}/leader_crash.json'")
    desktop.start_again(["--dialogs", "--gallery"])
    desktop.xdotool("key", "ctrl+o")
    shows(desktop, "leader_crash")


def help_opens_the_manual_beside_the_program(desktop, memory):
    program = shutil.copy(desktop.program.args[0], memory["course"])
    (memory["course"] / "manual").mkdir()
    (memory["course"] / "manual" / "index.html").touch()
    opened = desktop.folder / "opened"
    script(desktop.folder, "xdg-open", f"echo \"$1\" >'{opened}.part' && mv '{opened}.part' '{opened}'")
    desktop.start_again([SCENARIOS / "split_brain.json", "--paused"], program)
    desktop.click("help")
    desktop.click("help.manual")
    desktop.until("the browser", lambda _: opened.exists())
    expect("the address", opened.read_text(),
           f"file://{desktop.folder.resolve()}/Übung%201%20%23100%25/manual/index.html\n")


def output_of(desktop, *words):
    return subprocess.run(words, env=desktop.environment, check=True, capture_output=True, text=True).stdout


def the_window_has_an_icon_and_the_class_of_its_menu_entry(desktop, memory):
    entry = (ROOT / "engine/cmake/package/raftarium.desktop").read_text()
    name = re.search(r"^StartupWMClass=(.+)$", entry, re.MULTILINE)[1]
    expect("the windows of its class", output_of(desktop, "xdotool", "search", "--class", f"^{name}$").split(),
           [desktop.window])
    icon = output_of(desktop, "xprop", "-id", desktop.window, "-len", "1200", "-notype", "32c", "_NET_WM_ICON")
    width, height, *pixels = map(int, re.findall(r"\d+", icon))
    expect("the smallest icon", (width, height), (16, 16))
    expect("the opacity of its corner and of its middle", (pixels[0] >> 31, pixels[8 * 16 + 8] >> 24), (0, 255))


def size_of(desktop):
    return re.search(r"Geometry: (\S+)", output_of(desktop, "xdotool", "getwindowgeometry", desktop.window))[1]


def the_size_fits_the_monitor_and_is_remembered(desktop, memory):
    at = desktop.options.index("--size")
    del desktop.options[at:at + 2]
    desktop.start_again(["--gallery"])
    expect("the first size, on a monitor of 1280x800", size_of(desktop), "1264x752")
    desktop.xdotool("windowsize", "--sync", desktop.window, 1000, 600)
    desktop.quit()
    desktop.start_again(["--gallery", "--size", "640x480"])
    expect("the given size", size_of(desktop), "640x480")
    desktop.quit()
    desktop.start_again(["--gallery"])
    expect("the remembered size", size_of(desktop), "1000x600")
    (desktop.folder / "state/raftarium/window").write_text("size 2000000000x700\n")
    desktop.start_again(["--gallery"])
    expect("the size from a wider monitor", size_of(desktop), "1264x700")


SESSIONS = [
    ("file dialogs", with_a_portal,
     [a_file_is_chosen, keys_do_nothing_while_a_dialog_is_open, a_file_is_saved_under_the_chosen_name,
      cancelling_saves_nothing, a_completed_name_replaces_no_file, an_image_is_saved_under_the_chosen_name,
      the_window_closes_although_a_dialog_is_open, recent_files_outlast_the_program, the_list_is_cleared,
      a_folder_of_logs_is_chosen]),
    ("a desktop without a portal", with_a_course,
     [a_path_is_typed, a_file_is_saved_in_the_working_folder, zenity_is_used_if_it_is_there,
      help_opens_the_manual_beside_the_program, the_window_has_an_icon_and_the_class_of_its_menu_entry,
      the_size_fits_the_monitor_and_is_remembered]),
]
