"""raftarium-desktop.exe under Wine and Xvfb, with a real pointer and real keys.

Each test has a new screen and no stored sessions. Screenshots for people to look at go to BUILD/pictures/windows.
"""
import json
import os
import shutil
import subprocess
import sys
import tempfile
import urllib.parse

import pytest

import wine

sys.path.insert(0, str(wine.ROOT / "tests/desktop"))
import desktop as steps  # noqa: E402
import driver  # noqa: E402
import native_test as native  # noqa: E402
from incident_test import lines_of_a_crash  # noqa: E402
from video_test import difference  # noqa: E402

LAPTOP = (1280, 800)
SPLIT_BRAIN = r"assets\scenarios\split_brain.json"


class Screen(driver.Desktop):
    """A screen with the Windows program on it."""

    def __init__(self, installation, arguments, folder, percent):
        self.installation = installation
        super().__init__(installation.window, arguments, [side * percent // 100 for side in LAPTOP], folder)

    def start(self, program, arguments):
        self.environment.update(self.installation.variables)
        if "--size" in self.options:
            self.options[self.options.index("--size") + 1] = "{}x{}".format(*LAPTOP)  # the monitor's scale enlarges it
        return subprocess.Popen(["wine", self.installation.window, *self.options, *arguments], env=self.environment,
                                cwd=self.folder)

    def close(self):
        self.installation.shut_down()  # or Wine's services complain that their display is gone
        super().close()

    def call(self, *words):
        """Runs raftarium.exe on this screen."""
        return subprocess.run(["wine", self.installation.cli, *words], env=self.environment, cwd=self.folder,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=600, check=False)

    def look(self, name):
        self.xdotool("mousemove", 2, 2)
        if not self.state()["view"]["playing"]:
            self.settled()
        self.picture(name)

    def windows(self, title):
        return subprocess.run(["xdotool", "search", "--onlyvisible", "--name", title], env=self.environment,
                              capture_output=True, text=True, check=False).stdout.split()

    def answer_dialog(self, title, name):
        """Types a file name into a dialog of Windows."""
        self.until(f"the dialog {title}", lambda _: self.windows(title))
        self.xdotool("windowfocus", "--sync", self.windows(title)[0], "sleep", 1, "key", "Home", "shift+End")
        self.xdotool("type", "--delay", 50, name)
        self.picture(f"dialog_{title.strip('^$').split()[0].lower()}")
        self.xdotool("key", "Return")
        self.until("the dialog is gone", lambda _: not self.windows(title))
        # focus() would search all windows, and xdotool fails if one of the dialog's vanishes meanwhile.
        self.xdotool("windowfocus", "--sync", self.window)

    def card(self):
        return self.state()["view"].get("card", {})


@pytest.fixture
def open_window(installation, build, request):
    def start(*arguments, percent=100, is_new_user=False):
        """`percent` is the scale in the display settings of Windows."""
        installation.quietly("wine", "reg", "add", r"HKCU\Control Panel\Desktop", "/v", "LogPixels", "/t", "REG_DWORD",
                             "/d", str(96 * percent // 100), "/f")
        installation.shut_down()  # Wine reads the scale and chooses its X display when it starts
        installation.boot()
        shutil.rmtree(installation.state, ignore_errors=True)
        if not is_new_user:
            installation.state.mkdir()
            (installation.state / "met").touch()
            (installation.state / "controls").write_text("all")
        folder = tempfile.mkdtemp(prefix="Aufgabe ä ", dir=installation.top)
        shutil.copytree(installation.folder / "assets", f"{folder}/assets")
        return Screen(installation, arguments, folder, percent).for_test(request, build / "pictures/windows")

    return start


def on_linux(*words, cwd):
    return subprocess.check_output(words, cwd=cwd, text=True, stderr=subprocess.DEVNULL)


def test_a_new_user_takes_the_first_lesson(open_window, installation):
    screen = open_window("--still", is_new_user=True)
    screen.until("the welcome screen", lambda s: "welcome.purpose" in s["regions"])
    screen.look("welcome")
    screen.palette("first steps", "open.first_steps")
    screen.until("the lesson", lambda s: s["view"]["scenario"] == "first_steps")
    titles = []
    while "That is the core of Raft" not in titles:
        assert len(titles) < 30, titles
        state = screen.until("a card that waits", lambda s: not s["view"]["playing"] and s["view"]["settled"])
        titles.append(screen.card()["title"])
        if titles[-1] == "The write is committed":
            screen.look("lesson")
        screen.click("card.next" if "card.next" in state["regions"] else "card.choice.1")
    assert {"S2 is the leader", "The write survived", "x = 2 is overwritten"} <= set(titles), titles
    screen.until("the lesson is marked as done", lambda _: (installation.state / "met").exists())


def test_a_flipped_setting_survives_the_end_of_the_program(open_window):
    screen = open_window(SPLIT_BRAIN, "--at", "2.8", "--paused")
    before = screen.settled()["frame"]
    screen.click("settings.pre_vote")
    after = screen.until("another run", lambda s: s["frame"]["digest"] != before["digest"])["frame"]
    assert after["time_us"] == before["time_us"] == 2_800_000
    screen.look("setting")
    screen.start_again()
    again = screen.until("the session", lambda s: s["frame"])["frame"]
    assert (again["digest"], again["time_us"]) == (after["digest"], after["time_us"]), (again, after)
    screen.look("reopened")


def test_two_runs_are_compared(open_window):
    screen = open_window(r"assets\scenarios\disruptive_returner.json", "--at", "5.1", "--paused")
    screen.click("view.compare")
    screen.until("two runs", lambda s: "b.stage" in s["regions"] and "first_difference" in s["regions"])
    screen.look("comparison")


def test_an_exercise_is_solved_submitted_and_graded_on_linux(open_window, cli):
    screen = open_window("?exercise=returning_server&set=returning_server+four_servers")
    screen.click("hand_in.student")
    screen.xdotool("type", "--delay", 50, "ada@example.org")
    screen.click("hand_in.me")
    screen.until("the exercise", lambda s: "card" in s["view"] and not s["view"]["popup"])
    screen.key("space")
    state = screen.until("a leader", driver.leader_of)
    follower = next(member["id"] for member in state["frame"]["members"] if member["role"] == "follower")
    screen.click(f"member.{follower}")
    screen.click("offer.isolate")
    screen.until("its term has grown", lambda s: driver.member_of(s, follower)["term"] >= 2)
    screen.key("h")
    screen.until("it is solved", lambda s: s["view"]["card"]["button"] == "Next item")
    screen.look("exercise")
    screen.click("card.hint")
    screen.click("hand_in.file")
    file = screen.folder / "exercises_of_ada_example_org.json"
    screen.until("the submission", lambda _: file.exists())
    (grade,) = json.loads(on_linux(cli, "grade", file, "--out", "json", cwd=screen.folder))["grades"]
    assert (grade["student"], grade["exercise"], grade["solved"]) == ("ada@example.org", "returning_server", True)


@pytest.mark.parametrize("test", [steps.test_a_first_session, steps.test_searches_for_two_leaders,
                                  steps.test_runs_an_experiment, steps.test_types_a_table_of_logs])
def test_as_on_linux(open_window, test):
    """Keys, menus, and threads for searches and experiments."""
    test(open_window)


def test_a_gif_is_saved_and_a_link_is_copied(open_window):
    screen = open_window("--gallery", "--still")
    steps.begins_with_the_gallery(screen)
    steps.a_film_is_saved(screen)
    steps.the_link_goes_to_the_clipboard(screen, "?scenario=leader_crash&")


def test_files_with_any_name_are_opened_and_saved(open_window, installation):
    folder = tempfile.mkdtemp(dir=installation.top)
    given = shutil.copy(wine.ROOT / "assets/scenarios/leader_crash.json", f"{folder}/Wahl ä 日本 😀.json")
    screen = open_window("Z:" + given.replace("/", "\\"), "--at", "2", "--paused")
    screen.click("share")
    screen.click("share.exports")
    screen.click("exports.svg")
    notice = screen.until("a notice", lambda s: s["view"]["notice"].startswith("Saved"))["view"]["notice"]
    (saved,) = screen.folder.glob("*.svg")
    assert "Z:" + str(saved).replace("/", "\\") in notice and "leads term" in saved.read_text(), notice
    screen.look("saved")


def test_the_dialogs_of_windows_save_and_open(open_window):
    screen = open_window(SPLIT_BRAIN, "--at", "2.8", "--paused", "--dialogs")
    digest = screen.settled()["frame"]["digest"]
    native.export(screen, "session")
    screen.answer_dialog("^Save", "my run.json")
    native.tells(screen, "Saved Z:" + str(screen.folder / "my run.json").replace("/", "\\"))
    screen.start_again(["--dialogs", "--lesson", "elections"])
    screen.xdotool("key", "ctrl+o")
    screen.answer_dialog("^Open", "my run.json")
    screen.until("the saved moment", lambda s: s["frame"]["digest"] == digest)
    screen.start_again(["--dialogs", "--gallery"])
    screen.click("gallery.open")
    screen.place("open.recent.1")
    screen.look("recent")
    screen.click("open.recent.1")
    screen.until("the recent file", lambda s: s["frame"] and s["frame"]["digest"] == digest)

    # Several files, in a folder whose name is longer in UTF-8 than in UTF-16.
    (screen.folder / "a.log").write_text("\n".join(lines_of_a_crash()))
    (screen.folder / "b.log").touch()
    screen.xdotool("key", "ctrl+o")
    screen.answer_dialog("^Open", '"a.log" "b.log"')
    screen.until("the story of the logs", lambda s: "incident.story.3" in s["regions"])


def test_help_opens_the_manual_of_the_zip(open_window, installation):
    for key, value in ((r"HKCR\.html", "htmlfile"), (r"HKCR\htmlfile\shell\open\command", 'winebrowser.exe "%1"')):
        installation.quietly("wine", "reg", "add", key, "/ve", "/d", value, "/f")  # winebrowser calls xdg-open
    screen = open_window(SPLIT_BRAIN, "--paused")
    told = screen.folder / "address"
    native.script(screen.folder, "xdg-open", f"echo \"$1\" >'{told}.part' && mv '{told}.part' '{told}'")
    screen.click("help")
    screen.click("help.manual")
    screen.until("Wine's browser", lambda _: told.exists())
    page = urllib.parse.unquote(told.read_text().strip()).removeprefix("file://")
    assert os.path.samefile(page, installation.folder / "manual/index.html"), page


def test_the_size_fits_the_monitor_and_is_remembered(open_window):
    screen = open_window("--gallery", percent=150)
    at = screen.options.index("--size")
    del screen.options[at:at + 2]
    screen.start_again(["--gallery"])
    width, height = map(int, native.size_of(screen).split("x"))
    assert 1800 < width < screen.size[0] and 1000 < height < screen.size[1] - 30, (width, height)
    screen.xdotool("windowsize", "--sync", screen.window, 1500, 900)
    screen.settled()
    screen.xdotool("key", "alt+F4")
    assert screen.program.wait(driver.PATIENCE_S) == 0
    screen.start_again(["--gallery"])
    assert native.size_of(screen) == "1500x900", native.size_of(screen)


@pytest.mark.parametrize("percent", [150, 200])
def test_high_dpi_enlarges_everything(open_window, percent):
    screen = open_window(SPLIT_BRAIN, "--at", "2.82", "--paused", percent=percent)
    state = screen.settled()
    assert state["scale"] == percent / 100 and state["regions"]["panel.top_bar"][2] == LAPTOP[0], state["scale"]
    screen.look(f"{percent}_percent")
    screen.click("member.4")
    screen.until("the click has hit S4", lambda s: s["view"]["selected"] == 4)


def test_images_and_gifs_look_as_on_linux(open_window, programs):
    screen = open_window("--gallery")
    usual = ["film", "assets/scenarios/split_brain.json", "--size", "480x320"]
    for ending, times in (("png", ["--at", "2.8"]), ("svg", ["--at", "2.8"]),
                          ("gif", ["--from", "2.6", "--to", "2.7"])):
        ours, theirs = f"Bild ß 😀.{ending}", f"linux.{ending}"
        done = screen.call(*usual, *times, "--out", ours)
        expected = on_linux(programs / "raftarium-desktop", *usual, *times, "--out", theirs, cwd=screen.folder)
        assert (done.returncode, done.stdout) == (0, expected.replace(theirs, ours)), done
        files = screen.folder / ours, screen.folder / theirs
        if ending == "svg":
            assert files[0].read_bytes() == files[1].read_bytes()
            continue
        last = [["(", file, "-coalesce", "-delete", "0--2", ")"] if ending == "gif" else [file] for file in files]
        assert difference(*last[0], *last[1]) < 0.001, ending


def test_left_out_options_say_so(open_window):
    screen = open_window("--gallery")
    for name, words in (("--attach", ["desktop", "--attach", "d"]), ("--check", ["desktop", "--check", "--", "x"]),
                        ("WebM", ["film", SPLIT_BRAIN, "--out", "a.webm"])):
        done = screen.call(*words)
        assert done.returncode in (1, 2) and f"{name} is not available on Windows: " in done.stderr, done
    assert not list(screen.folder.glob("*.webm"))


def test_a_double_click_on_the_command_line_opens_the_window(open_window, installation):
    screen = open_window("--gallery")
    assert not screen.windows("election - Raftarium$")
    subprocess.run(["wine", "start", "/unix", installation.cli], env=screen.environment, check=True)
    screen.until("a second window", lambda _: screen.windows("election - Raftarium$"))
