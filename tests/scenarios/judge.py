"""Plays every built-in scenario twice. Its expectations must hold, and both digests must be equal."""
import pytest

from command_line import BUILT_IN, CommandLine
from workloads import passing_digest, play_scenarios


@pytest.fixture(scope="module")
def plays(cli):
    return [play_scenarios(CommandLine(cli)) for _ in range(2)]


@pytest.mark.parametrize("name", BUILT_IN)
def test_scenario_passes_and_repeats(plays, name):
    first, second = (passing_digest(outcomes[name]) for outcomes in plays)
    assert first == second
