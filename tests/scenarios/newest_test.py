"""Checks that everything built in plays the newest version of the scenario format.

An older version runs the engine without its later fixes. That is only for what users have stored, and for the former
copies that their links and submissions refer to.
"""
import re

from command_line import ROOT

FOLDERS = ("assets", "engine", "viz", "web")
ENDINGS = {".json", ".md", ".html", ".cpp", ".h", ".mjs", ".js"}
# Former copies, and the compression dictionary of links, which never changes.
FROZEN = ("assets/former/", "engine/world/lab/scenario/link.cpp")
VERSION = re.compile(r"""\braftarium\\?["']?\s*:\s*(\d+)""")


def test_built_in_scenarios_have_the_newest_version():
    header = (ROOT / "engine/world/sim/world_config.h").read_text(encoding="utf-8")
    newest = re.search(r"kNewestVersion = (\d+)", header)[1]
    files = [path for folder in FOLDERS for path in (ROOT / folder).rglob("*") if path.suffix in ENDINGS]
    found = set()
    for path in sorted([*files, *ROOT.glob("*.md")]):
        name = path.relative_to(ROOT).as_posix()
        if name.startswith(FROZEN) or "node_modules" in path.parts:
            continue
        found |= {(name, version) for version in VERSION.findall(path.read_text(encoding="utf-8"))}
    assert found
    assert not {(name, version) for name, version in found if version != newest}, f"expected version {newest}"
