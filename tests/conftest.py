"""Options and fixtures of all tests in Python."""

import fcntl
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parent.parent
# The environments of the fixture `conda`, with their pinned packages of conda-forge.
CONDA_PINS = {
    "go": "go-nocgo=1.26.3",
    "zig": "zig=0.15.2 cli11=2.7.2 nlohmann_json=3.12.0",
}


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


@pytest.fixture(scope="session")
def deps(build):
    """The folder of the build's downloads."""
    cache = build / "CMakeCache.txt"
    found = cache.exists() and re.search(r"^RAFTARIUM_DEPS_DIR:\w+=(.+)$", cache.read_text(), re.M)
    return Path(found[1]) if found else build / "_deps"


@pytest.fixture(scope="session")
def conda(deps):
    """conda(name) returns the folder of an environment of CONDA_PINS. It installs one that is missing or outdated."""
    parent = os.environ.get("RAFTARIUM_CONDA_DIR") or deps / "conda"

    def environment(name):
        folder = Path(parent, name).resolve()
        stamp = folder / ".pin"
        folder.parent.mkdir(parents=True, exist_ok=True)
        with open(f"{folder}.lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)  # test files run in parallel
            if not stamp.exists() or stamp.read_text() != CONDA_PINS[name]:
                if not shutil.which("micromamba"):
                    pytest.skip(f"there is no micromamba to install {CONDA_PINS[name]}")
                if (folder / "conda-meta").exists():
                    shutil.rmtree(folder)
                subprocess.run(["micromamba", "create", "-y", "-q", "-p", folder, "--override-channels",
                                "-c", "conda-forge", *CONDA_PINS[name].split()], check=True)
                stamp.write_text(CONDA_PINS[name])
        return folder
    return environment


@pytest.fixture
def call(cli, tmp_path, monkeypatch):
    """Runs raftarium-cli. The test's temporary folder becomes the current one."""
    from command_line import CommandLine  # launcher/counting_test.py copies this file without its neighbours

    monkeypatch.chdir(tmp_path)
    return CommandLine(cli)
