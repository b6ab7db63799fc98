#!/usr/bin/env python3
"""examples.py COMMAND...: checks that the examples in the documentation work and print what it shows.

Runs the first example of each format. Prints "N passed, N failed" last.
"""
import pathlib
import re
import subprocess
import sys
import tempfile
import textwrap

NAMES = ["first_leader", "mine", "week_3", "a"]  # the variant of an exercise depends on its name


def text_of(document):
    return pathlib.Path(document).read_text(encoding="utf-8")


def json_in(document):
    return re.search(r"^```json\n(.*?)^```", text_of(document), re.M | re.S)[1]


def shown_in(document, begins):
    """The indented block with this beginning, without its indentation."""
    lines = text_of(document).split("\n")
    first = next(at for at, line in enumerate(lines) if line.startswith("    " + begins))
    end = next(at for at in range(first, len(lines)) if lines[at] and not lines[at].startswith("    "))
    return textwrap.dedent("\n".join(lines[first:end])).rstrip() + "\n"


def main():
    command = [str(pathlib.Path(word).resolve()) if pathlib.Path(word).exists() else word for word in sys.argv[1:]]
    passed = failed = 0

    def tries(what, arguments, expected=()):
        nonlocal passed, failed
        done = subprocess.run([*command, *arguments], cwd=folder, capture_output=True, text=True, check=False)
        said = done.stdout + done.stderr
        missing = [line for line in expected if line not in said]
        ok = not missing if expected else done.returncode == 0
        passed += ok
        failed += not ok
        if not ok:
            print(f"FAIL {what}: exit {done.returncode}\n{said[:2000]}" + "".join(f"\nmissing: {m}" for m in missing))

    with tempfile.TemporaryDirectory() as name:
        folder = pathlib.Path(name)

        def file(called, text):
            (folder / called).write_text(text, encoding="utf-8")
            return called

        scenario = json_in("assets/docs/authors/scenario_format.md")
        tries("a scenario", ["run", "--quiet", file("scenario.json", scenario)])
        for called in NAMES:
            exercise = file(f"{called}.json", json_in("assets/docs/teachers/exercise_format.md"))
            tries(f"an exercise, called {called}", ["exercise", "check", exercise])
        tries("a lesson", ["lesson", "check", file("lesson.md", shown_in("assets/lessons/README.md", "# My lesson"))])
        log = shown_in("assets/docs/operators/log_format.md", '{"time_ms":410')
        lines, told = log.split("$ raftarium logs trace.ndjson\n")
        expected = [line.strip() for line in told.splitlines() if line.strip() != "..."]
        tries("a log of one's own", ["logs", file("trace.ndjson", lines)], expected)
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
