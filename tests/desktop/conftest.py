import pytest

from driver import NEEDED, Desktop, missing


@pytest.fixture(scope="session")
def program(programs):
    return programs / "raftarium-desktop"


@pytest.fixture
def open_window(program, build, tmp_path, request):
    """Starts the program in tmp_path, on a new screen. Screenshots, also of a failure, go to BUILD/pictures."""
    if missing(NEEDED):
        pytest.skip(missing(NEEDED))

    def start(*arguments, size=(1280, 800), all_controls=True):
        desktop = Desktop(program, arguments, size, tmp_path, all_controls=all_controls)
        return desktop.for_test(request, build / "pictures")

    return start
