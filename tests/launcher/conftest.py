import pytest
from place import Place


@pytest.fixture
def place(tmp_path, cli):
    return Place(tmp_path.resolve(), cli)
