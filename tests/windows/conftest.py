import os
import pathlib
import shutil
import tempfile

import pytest

import wine


@pytest.fixture(scope="module")
def unpacked():
    if not os.environ.get("RAFTARIUM_ZIP"):
        pytest.skip("RAFTARIUM_ZIP is not set; set it to the zip for Windows")
    with tempfile.TemporaryDirectory() as temporary:  # pytest would keep the large Wine prefix
        yield wine.Installation(os.environ["RAFTARIUM_ZIP"], pathlib.Path(temporary))


@pytest.fixture(scope="module")
def installation(unpacked, request):
    """The unpacked zip, with Wine running."""
    if not shutil.which("wine"):
        pytest.skip("wine is not installed")
    request.addfinalizer(unpacked.shut_down)
    unpacked.boot()
    return unpacked
