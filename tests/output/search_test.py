"""`raftarium search`: what it prints, and that its links open."""
import re

from command_line import ROOT


def test_the_closest_question_is_printed_with_its_answer(call):
    call("search why not just vote for the longest log", 0,
         "Closest questions:\n\nQuestion: Why not just vote for the longest log?  ?answer=longest-log\n  ")


def test_results_about_something_else_have_the_same_heading(call):
    call("search Who won the election in France?", 0, "Closest questions:")
    assert call.json("search Who won the election in France? --json")["has_answer"]


def test_json_has_the_results_in_order(call):
    found = call.json(["search", "When is votedFor cleared?", "--json"])
    assert found["has_answer"]
    assert all(set(result) == {"kind", "title", "text", "link"} for result in found["results"])
    assert (found["results"][0]["kind"], found["results"][0]["link"]) == ("answer", "?answer=voted-for-cleared")


def test_it_says_when_nothing_is_close(call):
    call("search how do I bake a cake", 0, "Nothing is close.")
    assert call.json("search qwertzuiop --json") == {"query": "qwertzuiop", "has_answer": False, "results": []}
    call.refused(["search", " "], "expected a question or a few words")


def test_other_commands_name_the_link_of_an_answer(call):
    call.refused("ask ?answer=longest-log", "an answer")


def test_a_control_for_playback_comes_first(call):
    for query, title in [("step back", "Step back to the last change"),
                         ("How do I change the speed?", "Change the speed"), ("step down", "step down")]:
        found = call.json(["search", query, "--json"])
        assert found["has_answer"]
        assert found["results"][0]["title"] == title


def test_the_controls_have_the_keys_of_the_screen(call):
    controls = (ROOT / "viz/actions/controls.cpp").read_text(encoding="utf-8")
    for name in ("play", "step", "back", "next_event", "previous_event", "start", "end", "next_message", "next",
                 "previous"):
        [(label, key)] = re.findall(rf'Control{{"{name}", "([^"]+)",[^,]+,[^,]+,\s+"([^"]+)"', controls)
        call(["search", label], 0, f"Command: {label}", f"press {key}.")
