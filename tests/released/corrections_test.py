"""Checks that a recording that replays differently points to the changelog, unless this very release made it."""
import pathlib

import pytest

from command_line import read_json, write

CORRECTED = sorted(pathlib.Path(__file__).resolve().parent.glob("*/corrected/*"))
SCENARIO = {"raftarium": 8, "title": "Calm", "duration": "1s", "expect": [{"always": "leaders == 3"}]}
HINT = "correction of the engine may explain the difference: see CHANGELOG.md."


def note_on(call, file):
    """Returns the story's note on corrections, which the JSON output must have too if it excuses the difference."""
    notes = [line for line in call(["run", "--quiet", file], 1).stdout.splitlines() if "correction" in line]
    corrections = [one["what"] for one in call.json(["run", "--json", file], 1)["corrections"]]
    assert corrections == [note.removeprefix("  note  ") for note in notes if note.endswith(HINT)]
    return "".join(notes)


def recording_of(release):
    return write("recording.json", {**SCENARIO, "recording": {"digest": "0123456789abcdef", "release": release}})


@pytest.mark.parametrize("file", CORRECTED, ids=lambda file: file.stem)
def test_recording_of_a_bug_differs_and_points_to_the_changelog(call, file):
    assert call.json(["run", "--json", file], None)["digest"] != read_json(file)["recording"]["digest"]
    assert note_on(call, file).endswith(f"If another release recorded it, a {HINT}")


def test_note_names_the_release_and_excuses_only_another_one(call):
    own = call(["--version"]).stdout.split()[1]
    assert note_on(call, recording_of("0.1.2")).endswith(f"by release 0.1.2, and this is {own}. A {HINT}")
    assert note_on(call, recording_of(own)).endswith(f"{own}, so no correction of the engine explains the difference.")


def test_unmet_expectation_is_no_sign_of_a_correction(call):
    assert note_on(call, write("scenario.json", SCENARIO)) == ""
