#!/usr/bin/env python3
"""newest.py: checks that everything built in plays the newest version of the scenario format.

An older version runs the engine without its later fixes. That is only for what users have stored, and for the former
copies that their links and submissions refer to. Prints one line per outdated scenario, and "N passed, N failed" last.
"""
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
FOLDERS = ("assets", "engine", "viz", "web")
ENDINGS = {".json", ".md", ".html", ".cpp", ".h", ".mjs", ".js"}
# Former copies, and the compression dictionary of links, which never changes.
FROZEN = ("assets/former/", "engine/world/lab/scenario/link.cpp")
VERSION = re.compile(r"""\braftarium\\?["']?\s*:\s*(\d+)""")


def main():
    header = (ROOT / "engine/world/sim/world_config.h").read_text(encoding="utf-8")
    newest = re.search(r"kNewestVersion = (\d+)", header)[1]
    files = [path for folder in FOLDERS for path in (ROOT / folder).rglob("*") if path.suffix in ENDINGS]
    passed = failed = 0
    for path in sorted([*files, *ROOT.glob("*.md")]):
        name = path.relative_to(ROOT).as_posix()
        if name.startswith(FROZEN) or "node_modules" in path.parts:
            continue
        versions = set(VERSION.findall(path.read_text(encoding="utf-8")))
        if versions - {newest}:
            failed += 1
            print(f"FAIL {name}: expected version {newest}, got {', '.join(sorted(versions))}")
        elif versions:
            passed += 1
    print(f"{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
