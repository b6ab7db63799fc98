"""The command `film`: makes images and videos without a screen, and reads them with ImageMagick."""

import json
import os
import re
import shutil
import signal
import subprocess
import xml.etree.ElementTree as xml

import pytest

from driver import ROOT
from output import failures

SPLIT_BRAIN = ROOT / "assets/scenarios/split_brain.json"
GROUND = "0E1217"  # of the dark theme


class Studio:
    """Runs the command in a folder of its own, without a display."""

    def __init__(self, program, folder):
        self.program = program
        self.folder = folder
        self.environment = {name: value for name, value in os.environ.items() if "DISPLAY" not in name}

    def call(self, *words):
        return subprocess.run([self.program, "film", *map(str, words)], cwd=self.folder, env=self.environment,
                              capture_output=True, text=True, timeout=600)

    def make(self, out, *words):
        done = self.call(*words, "--out", out)
        assert done.returncode == 0, done
        return self.folder / out

    def texts(self, *words):
        return [node.text for node in xml.parse(self.make("a.svg", *words)).iter("{http://www.w3.org/2000/svg}text")]


@pytest.fixture
def studio(program, tmp_path):
    return Studio(program, tmp_path)


def magick(*words):
    if shutil.which("convert") is None:
        pytest.skip("ImageMagick is not installed")
    return subprocess.run(["convert", *map(str, words)], capture_output=True, text=True, check=True).stdout


def difference(*images):
    """The mean difference of the pixels of two images, 0..1."""
    return float(magick(*images, "-compose", "difference", "-composite", "-format", "%[fx:mean]", "info:"))


def test_a_replay_has_its_range_automatic_speed_and_captions(studio, programs):
    recording = studio.folder / "run.json"
    recording.write_text(json.dumps({
        "raftarium": 8, "title": "Run", "duration": "5s", "cluster": {"members": 3},
        "actions": [{"at": "900ms", "do": "crash", "node": "S2"}], "recording": {"at": "901ms", "digest": "0" * 16}}))
    run = subprocess.check_output([programs / "raftarium-cli", "share", recording], text=True).strip()

    def video(*words):
        return studio.make("a.gif", *words, "--size", "400x240", "--rate", 2).read_bytes()

    replay, span = f"?replay=Crash&from=899000{run}", ("--from", "899ms", "--to", "901ms")
    assert video(replay) == video(f"?replay=Crash{run}", *span, "--speed", "auto", "--captions")
    assert video(replay) != video(replay.replace("=Crash", "=Other"))  # it shows the title
    assert video(replay, "--speed", 0.2, "--captions=false") == video(run, *span)


def test_a_link_names_the_step_of_a_lesson(studio):
    third = studio.texts(ROOT / "assets/lessons/elections.md", "--step", 3)
    assert studio.texts("?lesson=elections&step=3") == third != studio.texts("?lesson=elections&step=1")


def test_a_document_is_drawn_like_its_link(studio):
    saved = json.loads((ROOT / "tests/released/fifth/documents.json").read_text(encoding="utf-8"))
    link = next(one["link"] for one in saved if one["link"].startswith("?compare="))
    assert studio.texts("#d=" + link.split("&d=")[1]) == studio.texts(link)
    assert "S1" in studio.texts(ROOT / "tests/released/fifth/branches.json")


def test_an_image_has_twice_the_pixels(studio):
    image = studio.make("a.png", SPLIT_BRAIN, "--at", "2,8", "--size", "480x320")
    width, height, corner, colours = magick(image, "-format", "%w %h %[hex:p{1,1}] %k", "info:").split()
    assert (width, height, corner) == ("960", "640", GROUND) and int(colours) > 200, (width, height, corner, colours)


def test_a_video_ends_with_the_image_of_its_last_moment(studio):
    usual = [SPLIT_BRAIN, "--size", "480x320", "--scale", "1", "--captions"]
    done = studio.call(*usual, "--from", "2.6", "--to", "2.7", "--out", "a.gif")
    assert done.stdout == "a.gif: 480x320, 11 frames from 2.600 s to 2.700 s\n", done
    assert done.stderr.endswith("film: 100 %\n") and done.stderr.count("\n") > 5, done.stderr
    video = studio.folder / "a.gif"
    assert magick(video, "-format", "%T ", "info:").split() == ["5"] * 10 + ["150"]
    magick(video, "-coalesce", studio.folder / "%d.png")
    last = studio.make("last.png", *usual, "--at", "2.7")
    near, far = (difference(studio.folder / name, last) for name in ("10.png", "0.png"))
    assert near < far / 3, (near, far)
    assert magick(studio.folder / "10.png", "-format", "%[hex:p{1,1}]", "info:").startswith(GROUND)


def test_the_speed_auto_gives_a_power_failure_and_the_restart_their_captions(studio):
    """A GIF has no text, so the top line of each frame's caption is compared with that of an image."""
    (studio.folder / "s.json").write_text("""{"raftarium": 8, "title": "T", "seed": 5, "duration": "2s",
        "cluster": {"dialect": "paper", "members": 3, "sync_min": "5ms"}, "actions": [
        {"at": "0s", "do": "timeout", "node": "S1"}, {"at": "200ms", "do": "put", "key": "x", "value": "1"},
        {"at": "500ms", "do": "tear_write", "node": "S3"}, {"at": "600ms", "do": "put", "key": "x", "value": "2"},
        {"at": "1.2s", "do": "restart", "node": "S3"}]}""")
    usual = ["s.json", "--size", "720x320", "--captions"]
    top_line = ["-crop", "300x24+0+268", "+repage"]
    done = studio.call(*usual, "--from", "0.55", "--to", "1.35", "--speed", "auto", "--rate", 1, "--out", "a.gif")
    assert done.returncode == 0, done
    for at, caption in (("0.681", "S3 loses power in the middle of a write."),
                        ("1.2", "S3 cuts the torn tail off its log.")):
        assert caption in studio.texts(*usual, "--at", at)
        image = studio.make("a.png", *usual, "--scale", 1, "--at", at)
        differences = magick(studio.folder / "a.gif", "-coalesce", *top_line, "null:", "(", image, *top_line, ")",
                             "-compose", "difference", "-layers", "composite", "-format", "%[fx:mean] ",
                             "info:").split()
        seconds = sum(float(one) < 0.01 for one in differences)
        assert 2 <= seconds <= 6, (caption, differences)
    assert done.stdout == f"a.gif: 720x320, {len(differences)} frames from 0.550 s to 1.350 s\n"


def test_each_panel_is_drawn_with_its_texts(studio):
    expected = {"stage": "minority: 2 of 5", "stage_and_logs": "x=5", "logs": "x=5", "space_time": "S5",
                "story": "S4 wins term 2 with votes from S3, S4, S5.", "server": "leader",
                "rules": " at 2.", "disk": "00000001.wal", "clients": "write y=1", "metrics": "ms"}
    listed = re.search(r"one of (.*); got", studio.call(SPLIT_BRAIN, "--panel", "?", "-o", "a.svg").stderr)[1]
    assert listed.split(", ") == list(expected), listed
    for panel, text in expected.items():
        texts = studio.texts("?scenario=split_brain&v=8&t=2800000", "--panel", panel)
        assert any(text in one for one in texts), (panel, texts)
        assert not any("drag a server" in one for one in texts), texts


def test_settings_change_the_cluster(studio):
    usual = [SPLIT_BRAIN, "--at", "0.5", "--panel", "stage"]
    assert "S7" not in studio.texts(*usual) and "S7" in studio.texts(*usual, "--set", "members=7", "--preset", "etcd")
    done = studio.call(*usual, "--set", "members=6", "-o", "a.svg")
    assert done.returncode == 0 and "warning: members: " in done.stderr, done
    for wrong in (["--set", "members=99"], ["--preset", "etdc"], ["--preset", ""]):
        done = studio.call(*usual, *wrong, "-o", "b.svg")
        assert done.returncode == 2 and "expected" in done.stderr and not (studio.folder / "b.svg").exists(), done


def test_what_people_write_stays_text(studio):
    (studio.folder / "s.json").write_text("""{"raftarium": 2, "title": "T", "duration_ms": 2000,
        "cluster": {"members": 3}, "actions": [{"at_ms": 1500, "do": "put", "key": "<b>&", "value": "é"}]}""")
    texts = studio.texts("s.json", "--captions", "--light")
    assert "The client's write <b>&=é is acknowledged." in texts, texts
    assert any(text.endswith("now 2.000 s") for text in texts), texts
    (studio.folder / "s.json").write_text(r"""{"raftarium": 6, "title": "t", "duration_ms": 1000,
        "actions": [{"at_ms": 500, "do": "put", "key": "k", "value": "\u001b[31m\uffff"}]}""")
    assert any("[31m" in text for text in studio.texts("s.json", "--panel", "server"))


def test_mistakes_are_named_and_leave_the_old_file(studio):
    (studio.folder / "a.gif").write_text("old")
    for words, said in ((["--from", "3", "--to", "1"], "to: expected 3 to 3600, got 1"),
                        (["--from", "soon"],
                         '--from: expected a time from 0s to 3600s, such as 1.5s or 150ms, got "soon"'),
                        (["--to", "3000"], "choose a shorter time range or a higher speed"),
                        (["--speed", "nan"], "speed: expected 0.001 to 10"),
                        (["--speed", "fast"], '--speed: expected auto, or 0.001 to 10, got "fast"'),
                        (["--size", "9000x400"], "width: expected 320 to 4096, got 9000"),
                        (["--at", "1"], "--at is for images"),
                        (["--step", "1"], "only answers and lessons have steps"),
                        (["--select", "S3"], '--select: expected server=S3, link=S1-S2'),
                        (["--select", "entry=2&sever=S3"], 'got "sever=S3"'),
                        (["--select", "server=S9"], "server: expected a server of this cluster")):
        done = studio.call(SPLIT_BRAIN, *words, "--out", "a.gif")
        assert done.returncode == 2 and said in done.stderr, done
    for out, option, value in (("a.png", "--speed", 1), ("a.svg", "--rate", 5), ("a.svg", "--scale", 2),
                               ("a.png", "--at", ""), ("a.gif", "--to", ""), ("a.gif", "--step", 0)):
        done = studio.call(SPLIT_BRAIN, option, value, "--out", out)
        assert done.returncode == 2 and option in done.stderr, done
    for out, said in (("a.mov", "one of .png, .svg, .gif, .webm"),
                      ("no/a.png", "no/a.png cannot be written: No such")):
        assert said in studio.call(SPLIT_BRAIN, "--out", out).stderr
    assert "`raftarium measure` runs it" in studio.call("?experiment=slow_disk", "--out", "a.gif").stderr
    studio.environment["PATH"] = str(studio.folder)
    assert "WebM needs ffmpeg" in studio.call(SPLIT_BRAIN, "--out", "a.webm").stderr
    assert [(file.name, file.read_text()) for file in studio.folder.iterdir()] == [("a.gif", "old")]


def test_no_part_of_a_video_is_left_behind(studio):
    for stop, status, files in ((lambda video: video.send_signal(signal.SIGHUP), 2, []),
                                (lambda video: video.stderr.close(), 0, ["a.gif"])):
        words = ["film", "?scenario=split_brain#top", "--to", "1", "--size", "320x200", "--out", "a.gif"]
        with subprocess.Popen([studio.program, *words], cwd=studio.folder, env=studio.environment,
                              stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
                              preexec_fn=lambda: signal.signal(signal.SIGHUP, signal.SIG_DFL)) as video:
            assert any(line.startswith(b"film: ") for line in video.stderr)
            stop(video)
            assert (video.wait(600), [file.name for file in studio.folder.iterdir()]) == (status, files)


@pytest.mark.parametrize("ending", ["png", "svg", "gif", "webm"])
def test_a_full_disk_and_ctrl_c_leave_the_old_file(studio, monkeypatch, ending):
    """The stand-in for ffmpeg writes its last argument, and ignores the limit of the disk."""
    encoder = studio.folder / "ffmpeg"
    encoder.write_text('#!/bin/sh\nulimit -S -f unlimited\nfor last; do :; done\ncksum >"${last#file:}"\n')
    encoder.chmod(0o755)
    monkeypatch.setenv("PATH", str(studio.folder), prepend=":")
    times = ["--at", "1"] if ending in ("png", "svg") else ["--to", "0.01"]
    failures.check_writer(studio.folder, [studio.program, "film", SPLIT_BRAIN, *times, "--size", "320x200",
                                          "--out", f"out/a.{ending}"])


def test_the_window_opens_one_thing(studio):
    for words in (["a.json", "--lesson", "elections"], ["--gallery", "--attach", "x"], ["--speed", "100"],
                  ["--automation", "no/state.json"]):
        done = subprocess.run([studio.program, *words], cwd=studio.folder, env=studio.environment, text=True,
                              capture_output=True)
        assert done.returncode != 0 and words[-2] in done.stderr, done


def test_ffmpeg_makes_webm(studio):
    if shutil.which("ffmpeg") is None:
        pytest.skip("ffmpeg is not installed")
    usual = [SPLIT_BRAIN, "--size", "480x320", "--scale", "1", "--captions"]
    video = studio.make("a.webm", *usual, "--from", "2.6", "--to", "2.7")
    subprocess.run(["ffmpeg", "-loglevel", "error", "-i", video, studio.folder / "%d.png"], check=True)
    assert len(list(studio.folder.glob("*.png"))) == 11
    assert difference(studio.folder / "11.png", studio.make("last.png", *usual, "--at", "2.7")) < 0.015


def test_a_step_of_a_lesson_is_drawn(studio):
    texts = studio.texts(ROOT / "assets/lessons/elections.md", "--captions")
    assert "S1 wins term 4 with votes from S1, S2." in texts, texts


@pytest.mark.long
@pytest.mark.parametrize("lesson", sorted(ROOT.glob("assets/lessons/[a-z]*.md")), ids=lambda lesson: lesson.stem)
def test_a_lesson_has_a_turning_point(studio, build, lesson):
    (build / "pictures").mkdir(exist_ok=True)
    video = studio.make(build / f"pictures/lesson-{lesson.stem}.gif", lesson, "--captions", "--panel", "stage_and_logs",
                        "--size", "800x600")
    assert len(magick(video, "-format", "%T ", "info:").split()) > 20


def test_an_answer_has_its_steps_and_its_switch(studio):
    link = "?answer=longest-log"
    assert re.search(r"2 of \d · .*: on", "\n".join(studio.texts(link + "&step=2")))
    assert re.search(r"(\d) of \1 · .*: off", "\n".join(studio.texts(link + "&without")))
    done = studio.call(link, "--rate", 1, "--size", "400x400", "--out", "a.gif")
    assert 6 < int(re.search(r"(\d+) frames", done.stdout)[1]) <= 36, done
    for words, said in (([link, "--at", 1], "--at does not apply to an answer"),
                        ([link, "--step", 6], "--step: expected 1 to"),
                        (["?answer=longest-lag"], 'did you mean "longest-log"'),
                        (["?answer=paxos"], "has no run")):
        done = studio.call(*words, "--out", "a.png")
        assert done.returncode == 2 and said in done.stderr, done


def test_the_guides_chapter_is_drawn_with_its_question(studio):
    guide = (ROOT / "assets/answers/README.md").read_text(encoding="utf-8")
    (studio.folder / "week3.md").write_text(guide.split("````markdown\n")[1].split("````")[0], encoding="utf-8")
    assert "Only S1 gets a majority." in " ".join(studio.texts("week3.md"))
    harm = " ".join(studio.texts("week3.md", "--answer", "1&without"))
    assert "both lead term 1" in harm and "Why does a leader need a majority?" in harm
    done = studio.call("week3.md", "--answer", "2", "--out", "a.png")
    assert done.returncode == 2 and 'expected one of 1; got "2"' in done.stderr, done
