"""Searches for every bug switch."""
import subprocess

import pytest


@pytest.mark.long
def test_every_bug_is_found(cli, tmp_path):
    assert subprocess.call([cli, "bugs", "--check"], cwd=tmp_path) == 0
