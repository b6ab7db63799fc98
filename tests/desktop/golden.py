"""Golden pictures: compares ten scenarios at fixed moments, wide and narrow, dark and light, with the pictures
in golden/.

RAFTARIUM_MAKE=1 replaces them: look at each before you commit it. If a picture differs, the new one and the difference
are left in BUILD/pictures. The pictures are skipped if the program was built with other versions of the fonts
(golden/fonts.sha256), because those draw every text slightly differently.
"""

import hashlib
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from driver import missing, scenario

GOLDEN = Path(__file__).resolve().parent / "golden"
FONTS = GOLDEN / "fonts.sha256"
MAKE = os.environ.get("RAFTARIUM_MAKE") == "1"
MISSING = missing(dict.fromkeys(("import", "convert", "compare"), "imagemagick"))
pytestmark = pytest.mark.skipif(bool(MISSING), reason=MISSING)
WIDE, NARROW = (1280, 800), (390, 844)
# Keeps the files small: wide pictures at half their size, and few colours.
SCALE = {WIDE: "50%", NARROW: "100%"}
COLOURS = 256
# Drivers round colours differently, so a pixel counts as different only if it differs by more than this...
FUZZ = "12%"
# ...and a picture only if more than this share of its pixels do. A single button is more than that.
SHARE = 0.0005

# Scenario, virtual second, tab on a wide window, tab on a narrow one; or the sequence diagram.
# None: only the main controls are shown.
MOMENTS = [
    ("first_election", 0.33, None, None),
    ("split_brain", 2.8, "sequence", "logs"),
    ("leader_crash", 2.0, "logs", "sequence"),
    ("split_vote", 0.06, None, None),
    ("snapshot_catch_up", 3.0, "clients", "logs"),
    ("slow_disk", 2.0, "disk", "disk"),
    ("fifty_clients", 2.0, "metrics", "metrics"),
    ("lying_sync", 6.0, "logs", "clients"),
    ("partial_partition", 2.0, "sequence", "member"),
    ("figure_8_overwritten", 2.0, "logs", "story"),
]


def fonts(program):
    """The output of sha256sum for the fonts of this build, or None if the program is not in its build folder."""
    cache = Path(program).parent.parent / "CMakeCache.txt"
    if not cache.exists():
        return None
    folders = dict(re.findall(r"^RAFTARIUM_(\w+)_DIR:PATH=(.+)$", cache.read_text(), re.MULTILINE))
    files = [Path(folders["INTER"], "Inter-Regular.otf"),
             Path(folders["JETBRAINS_MONO"], "JetBrainsMono-Regular.ttf")]
    return "".join(f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.name}\n" for file in files)


def take(desktop, path, scale):
    desktop.settled()
    subprocess.run(["import", "-window", "root", "-resize", scale, str(path)], env=desktop.environment, check=True)


def shots(open_window, moment, size):
    """Takes the dark and the light picture of a moment, and yields their paths."""
    name, at_s, wide_tab, narrow_tab = moment
    tab = wide_tab if size == WIDE else narrow_tab
    desktop = open_window(scenario(name), "--at", str(at_s), "--paused", "--still", size=size, all_controls=bool(tab))
    desktop.until("the scenario", lambda s: s["frame"])
    if tab == "sequence":
        for arrangement in ["sequence"] if size == WIDE else ["rows", "sequence"]:
            desktop.click(f"stage.{arrangement}")
        desktop.until("the diagram", lambda s: s["view"]["stage"] == "sequence")
    elif tab:
        desktop.click(f"tab.{tab}")
        desktop.until(f"the tab {tab}", lambda s: s["view"]["tab"] == tab)
    desktop.xdotool("mousemove", 2, 2)
    for colours in ("dark", "light"):
        if colours == "light":
            desktop.key("d")
            desktop.until("light colours", lambda s: not s["view"]["dark"])
        path = desktop.folder / f"{name}_{'wide' if size == WIDE else 'narrow'}_{colours}.png"
        take(desktop, path, SCALE[size])
        yield path


def differing(one, other, difference="null:"):
    """The share of pixels that differ, or 1 if the sizes do."""
    told = subprocess.run(["compare", "-metric", "AE", "-fuzz", FUZZ, str(one), str(other), str(difference)],
                          capture_output=True, text=True, check=False)
    if told.returncode == 2:
        return 1.0
    size = subprocess.run(["identify", "-format", "%w %h", str(one)], capture_output=True, text=True, check=True)
    width, height = map(int, size.stdout.split())
    return float(told.stderr.split()[0]) / (width * height)


def test_changes_are_found(tmp_path):
    """Tests the comparison: it finds changes of the size of a mistake, and none in an unchanged picture."""
    good = GOLDEN / "split_brain_wide_dark.png"
    changed = tmp_path / "changed.png"
    mistakes = {
        "a panel moved by four pixels": ["(", "-clone", "0", "-crop", "200x240+427+46", "+repage", ")", "-geometry",
                                         "+423+46", "-composite"],
        "a button in another colour": ["-fill", "#F0645A", "-draw", "rectangle 304,5 320,19"],
        "a missing label": ["-fill", "#151B23", "-draw", "rectangle 430,48 520,68"],
    }
    for what, change in mistakes.items():
        subprocess.run(["convert", str(good), *change, str(changed)], check=True)
        assert differing(good, changed) > SHARE, what
    assert differing(good, good) == 0


@pytest.fixture(scope="module")
def same_fonts(program):
    built_with = fonts(program)
    if MAKE:
        assert built_with, f"expected {program} in its build tree, which tells its fonts"
        FONTS.write_text(built_with)
    elif built_with not in (None, FONTS.read_text()):
        pytest.skip("the program was built with other versions of Inter or JetBrains Mono than the pictures")


@pytest.mark.parametrize("size", [WIDE, NARROW], ids=["wide", "narrow"])
@pytest.mark.parametrize("moment", MOMENTS, ids=lambda moment: moment[0])
def test_pictures(same_fonts, open_window, build, moment, size):
    kept = build / "pictures"
    changed = []
    for seen in shots(open_window, moment, size):
        golden = GOLDEN / seen.name
        if MAKE:
            subprocess.run(["convert", seen, "-strip", "+dither", "-colors", str(COLOURS), "-define",
                            "png:compression-level=9", f"PNG8:{golden}"], check=True)
        assert golden.exists(), "RAFTARIUM_MAKE=1 takes a missing picture"
        if (share := differing(golden, seen)) > SHARE:
            kept.mkdir(exist_ok=True)
            shutil.copy(seen, kept / f"seen_{seen.name}")
            differing(golden, seen, kept / f"difference_{seen.name}")
            changed.append(f"{seen.name}: {share:.3%} of the pixels differ")
    assert not changed, f"see seen_* and difference_* in {kept}"
