"""No test file can be left out of the suites, and no suite can be empty."""

import re
from pathlib import Path

import pytest

TESTS = Path(__file__).resolve().parent


@pytest.fixture(scope="module")
def registered(build):
    return (build / "tests/CTestTestfile.cmake").read_text()


def files(pattern):
    return [path for path in TESTS.rglob(pattern) if "node_modules" not in path.parts]


def test_the_suites_have_exactly_the_test_files(registered):
    python = [path for path in files("*.py") if re.search(r"^(def test_|class Test)", path.read_text(), re.M)]
    existing = {str(path.relative_to(TESTS)) for path in python + files("*_test.py") + files("*_test.mjs")}
    assert set(re.findall(r'"tests/([\w/]+\.(?:py|mjs))"', registered)) == existing, "see tests/suites.cmake"


def test_every_cpp_test_is_compiled():
    assert [path for path in files("*_test.cpp")
            if not re.search(rf"\b{path.name}\b", path.with_name("CMakeLists.txt").read_text())] == []


def test_every_suite_has_a_test(registered):
    suites = " ".join(re.findall(r"^set\(\w+_suites ([^)]*)", (TESTS / "suites.cmake").read_text(), re.M)).split()
    assert set(re.findall(r'LABELS "([\w-]+)', registered)) == {*suites, "build"}
