import pytest

import history
from source import ROOT


@pytest.fixture(scope="session")
def added_since():
    """Returns the paths that were added after a commit, or skips the test."""
    def added(commit):
        paths = history.added_since(ROOT, commit)
        if paths is None:
            pytest.skip(f"only files added after commit {commit} are checked, and this tree lacks that history")
        return set(paths)

    return added
