"""Compares the results of another build with those of --build.

    RAFTARIUM_OTHER_CLI="node build/wasm/bin/raftarium-cli.js" pytest tests/determinism
"""
import os
import shlex

import pytest

from command_line import BUILT_IN, CommandLine
from workloads import EXPERIMENTS, PROFILES, experiment, passing_digest, play_scenarios, random_runs


@pytest.fixture(scope="module")
def other():
    words = shlex.split(os.environ.get("RAFTARIUM_OTHER_CLI", ""))
    if not words:
        pytest.skip("RAFTARIUM_OTHER_CLI is not set; set it to the command of another build")
    return CommandLine(*(os.path.abspath(word) if os.path.isfile(word) else word for word in words))


@pytest.fixture(scope="module")
def outcomes(other, cli):
    return play_scenarios(other), play_scenarios(CommandLine(cli))


@pytest.mark.parametrize("name", BUILT_IN)
def test_scenario(outcomes, name):
    got, expected = (passing_digest(of_build[name]) for of_build in outcomes)
    assert got == expected


@pytest.mark.parametrize("profile", PROFILES)
def test_random_runs(other, call, long, profile):
    assert random_runs(other, profile, long) == random_runs(call, profile, long)


@pytest.mark.parametrize("question", EXPERIMENTS)
def test_experiment(other, call, question):
    assert experiment(other, question) == experiment(call, question)
