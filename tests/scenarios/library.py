"""Checks that every built-in scenario is complete and can be shared."""
import re

import pytest

from command_line import BUILT_IN, ROOT, read_json, write
from twins import TWINS

SHORT = 2000


@pytest.mark.parametrize("name", BUILT_IN)
def test_scenario_is_complete(call, name):
    file = BUILT_IN[name]
    scenario = read_json(file)
    assert len(scenario["description"]) >= 100, "it does not say what it teaches"
    assert all(scenario["sources"])
    assert scenario["expect"]
    assert 2 <= len(scenario["moments"]) <= 3
    told = [scenario["title"], scenario["description"]]
    told += [text for moment in scenario["moments"] for text in (moment["name"], moment["say"])]
    assert not [text for text in told if re.search(r"\bmembers?\b", text)], "people read of servers, not members"
    outcome = call.json(["run", "--json", file])
    wanted = {"crash": "crashed", "wipe": "wiped", "pause": "paused", "drift": "clock drift", "isolate": "link cut",
              "drop": "taken off", "jump": "clock jump", "set_process": "slowed"}
    for action in scenario.get("actions", []):
        fault = wanted.get(action["do"])
        assert not fault or outcome["faults"].get(fault), f"\"{action['do']}\" is not counted as \"{fault}\""
    write("opened.json", call(["open", call(["share", file]).stdout.strip()]).stdout)
    assert call.json("run --json opened.json")["digest"] == outcome["digest"], "its link holds something else"


def test_nine_links_of_ten_are_short(call):
    too_long = [name for name, file in BUILT_IN.items() if len(call(["share", file]).stdout.strip()) > SHORT]
    assert 10 * len(too_long) <= len(BUILT_IN)


def test_titles_differ():
    titles = [read_json(file)["title"] for file in BUILT_IN.values()]
    assert not {title for title in titles if titles.count(title) > 1}


def test_readme_lists_all_scenarios():
    """The gallery takes its groups from this list."""
    readme = (ROOT / "assets/scenarios/README.md").read_text(encoding="utf-8")
    listed = re.findall(r"^( *)- \[(.*)\]\((.*)\): (.+)$", readme, re.M)
    titles = {(file.name, read_json(file)["title"]) for file in BUILT_IN.values()}
    assert {(file, title) for _, title, file, _ in listed} == titles
    twins = {mended + ".json": wrong + ".json" for wrong, mended, _ in TWINS}
    before = None
    for indent, _, file, line in listed:
        assert len(line) <= 60, file
        assert bool(indent) == (file in twins and twins[file] == before), f"indent {file} only below its twin"
        before = file
