"""Fixtures of the tests of `check` and `grade --programs`."""
import pathlib
import tempfile

import pytest

pytest.register_assert_rewrite("check_support")
from check_support import Workspace  # noqa: E402


@pytest.fixture
def space(cli):
    """Not in tmp_path, whose parents are private: some tests open the folder to the user that `grade` switches to."""
    with tempfile.TemporaryDirectory() as folder:
        yield Workspace(cli, pathlib.Path(folder))


@pytest.fixture(scope="session")
def engine(programs):
    """Raftarium's own engine, behind the protocol for students' programs."""
    return programs / "raftarium-engine-node"
