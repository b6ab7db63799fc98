"""Chinese, Japanese, Korean and other scripts in the window, in images and in SVG."""

import json
import subprocess
import xml.etree.ElementTree as xml

import pytest

from video_test import Studio


@pytest.fixture
def installed_font():
    found = subprocess.run("fc-list :lang=zh-cn:lang=ko", shell=True, capture_output=True, check=False)
    if not found.stdout:
        pytest.skip("install fonts-wqy-microhei (Debian's name)")


@pytest.fixture
def studio(program, tmp_path):
    return Studio(program, tmp_path)


def remove_fonts(studio):
    (studio.folder / "fonts.conf").write_text("<fontconfig/>")
    studio.environment["FONTCONFIG_FILE"] = str(studio.folder / "fonts.conf")


def cluster(folder, *names):
    file = folder / "集群.json"
    file.write_text(json.dumps({"raftarium": 8, "title": "领导者", "duration": "1s", "cluster": {"members": names}}))
    return file


@pytest.mark.parametrize("one, other", [("北京", "上海"), ("なら", "さが"), ("서울", "부산")])
def test_an_image_draws_names_with_an_installed_font(studio, installed_font, one, other):
    def images_differ():
        first, second = (studio.make("a.png", cluster(studio.folder, name), "--size", "320x240", "--at", "0")
                         .read_bytes() for name in (one, other))
        return first != second

    assert images_differ()
    remove_fonts(studio)
    assert not images_differ(), "without a font, both are two boxes"


@pytest.mark.parametrize("has_fonts", [True, False])
def test_svg_keeps_every_script(studio, has_fonts):
    if not has_fonts:
        remove_fonts(studio)
    simple, shaped = ["北京", "서울", "𠮷"], ["قائد", "מנהיג", "नेता", "ผู้นำ", "می\u200cشود"]
    drawing = studio.make("a.svg", cluster(studio.folder, *simple, *shaped), "--size", "1600x1000", "--at", "0")
    places = {node.text: node.get("x").split() for node in xml.parse(drawing).iter("{http://www.w3.org/2000/svg}text")}
    assert {name: len(places.get(name, [])) for name in simple + shaped} == {
        **{name: len(name) for name in simple}, **dict.fromkeys(shaped, 1)}, list(places)


def test_the_window_opens_a_chinese_file_and_takes_typed_text(open_window, tmp_path):
    desktop = open_window(str(cluster(tmp_path, "北京", "なら", "서울")), "--paused")
    desktop.until("the file", lambda s: s["view"]["scenario"] == "集群")
    desktop.key("ctrl+k")
    desktop.until("the palette", lambda s: "palette.field" in s["regions"])
    desktop.environment["LC_ALL"] = "C.UTF-8"  # for xdotool
    typed = ""
    for character in "北京서울𠮷":
        # xdotool maps a spare key to the character only during the delay.
        desktop.xdotool("type", "--delay", 1000, character)
        typed += character
        desktop.until(f"{typed} is typed", lambda s: s["view"]["filter"] == typed)
    desktop.picture("desktop_languages")
