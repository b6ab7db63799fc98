"""Options and fixtures of all tests in Python."""

import os
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parent.parent


def pytest_addoption(parser):
    parser.addoption("--build", default=ROOT / "build/release", help="the build tree to test; default: build/release")
    parser.addoption("--long", action="store_true", default=bool(os.environ.get("RAFTARIUM_LONG")),
                     help="use the longest sizes, and run the tests marked long; RAFTARIUM_LONG=1 does the same")


def pytest_collection_modifyitems(config, items):
    if not config.getoption("long"):
        config.hook.pytest_deselected(items=[item for item in items if item.get_closest_marker("long")])
        items[:] = [item for item in items if not item.get_closest_marker("long")]


@pytest.fixture(scope="session")
def long(pytestconfig):
    return pytestconfig.getoption("long")


@pytest.fixture(scope="session")
def build(pytestconfig):
    return Path(pytestconfig.getoption("build")).resolve()


@pytest.fixture(scope="session")
def programs(build):
    """The folder of the built programs."""
    return build / "bin"


@pytest.fixture(scope="session")
def cli(programs):
    return programs / "raftarium-cli"
