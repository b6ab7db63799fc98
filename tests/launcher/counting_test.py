"""`./raftarium test` with the real CMake, CTest, pytest and node, in a project whose suites are stand-ins."""

import json
import shutil
import sys

import pytest
from place import ROOT

GROUPS = """# The groups.
set(quick_suites first)
set(default_suites second)
set(full_suites third)
set(long_suites fourth)
set(named_suites fifth)
set(early_suites first)
include(../engine/cmake/RaftariumSuites.cmake)
add_custom_target(raftarium-good COMMAND echo "9 passed, 0 failed")
add_custom_target(raftarium-broken COMMAND false)
"""
PASSES = 'COMMAND echo "2 passed, 0 failed"'
PYTEST = """import pytest
def test_passes(): pass
def test_fails(): print("70 passed, 0 failed"); assert False
def test_errs(no_such_fixture): pass
def test_skips(): pytest.skip("no data")
"""
NODE = """import test from 'node:test';
test('passes', () => {});
test('fails', () => { throw new Error(); });
test('skips', { skip: 'no data' }, () => {});
test('hangs', { timeout: 100 }, () => new Promise(() => {}));
"""


@pytest.fixture
def run(place):
    """A function of a table of suites and the arguments of `test`, which returns the lines of its output."""
    (place.tools / "bash").unlink(missing_ok=True)  # the suites run only on Linux, with its bash
    place.remove("cmake", "ninja", "node")
    place.environment = {name: value for name, value in place.environment.items() if not name.startswith("RAFTARIUM_")}
    presets = [{"name": name, "generator": "Ninja", "binaryDir": f"build/{name}",
                "cacheVariables": {"RAFTARIUM_PYTHON": sys.executable}} for name in ("release", "other")]
    shutil.rmtree(place.repository / "build")
    files = {name: (ROOT / name).read_text() for name in (
        "pytest.ini", "engine/cmake/RaftariumSuites.cmake", "tests/conftest.py", "tests/count_cases.py",
        "tests/run_test.sh", "tests/suites.sh")}
    files.update({
        "CMakeLists.txt": "cmake_minimum_required(VERSION 4.4)\nproject(A NONE)\nenable_testing()\n"
                          "add_subdirectory(tests)",
        "CMakePresets.json": json.dumps({"version": 6, "configurePresets": presets}),
        "tests/CMakeLists.txt": "include(suites.cmake)", "tests/a/a_test.py": PYTEST, "a.mjs": NODE})
    for name, text in files.items():
        (place.repository / name).parent.mkdir(exist_ok=True)
        (place.repository / name).write_text(text)

    def run_table(table, *words):
        (place.repository / "tests/suites.cmake").write_text(GROUPS + table)
        done = place.call("test", *words)
        assert done.returncode == (0 if done.stdout.endswith(" 0 failed\n") else 1), done
        return done.stdout.splitlines()

    return run_table


@pytest.mark.parametrize("test", [
    pytest.param("PYTEST a", id="pytest"),
    pytest.param("NAME a COMMAND node --test-reporter=spec a.mjs", id="node-spec"),
    pytest.param("NAME a COMMAND node --test-reporter=tap a.mjs", id="node-tap"),
    pytest.param(r'NAME a COMMAND printf [[skipped "a": no data\n1 passed, 2 failed, 1 skipped\n]]', id="doctest")])
def test_cases_are_added_up_and_skips_are_no_passes(run, test):
    lines = run(f"suite(first {test})\nsuite(second NAME b {PASSES})")
    assert lines[-2:] == ["1 skipped", "3 passed, 2 failed"]
    assert lines[-4].startswith("skip first/a") and lines[-4].endswith("no data")
    assert lines[-3].startswith("FAIL first/a")


def test_a_first_verdict_comes_before_the_later_suites_are_built(run):
    lines = run(f"suite(first NAME a {PASSES})\nsuite(second NAME b TARGETS broken {PASSES})")
    assert [line.split(": ", 1)[1] for line in lines if line.startswith("First verdict")] == [
        "2 passed, 0 failed. Next: second"]
    assert lines[-1] == "2 passed, 1 failed"


def test_ctest_does_not_pass_a_file_of_skipped_cases(run):
    lines = run("suite(first PYTEST a ARGS -k skips)", "first")
    assert lines[-2:] == ["1 skipped", "0 passed, 0 failed"] and any("***Skipped" in line for line in lines)


@pytest.mark.parametrize("table, passed, failed", [
    pytest.param('suite(first NAME a COMMAND sh -c "kill -9 $$")', 0, 1, id="crash"),
    pytest.param('suite(first NAME a COMMAND sh -c "echo 2 passed, 0 failed && false")', 2, 1, id="error-at-exit"),
    pytest.param("suite(first NAME a COMMAND true)", 0, 1, id="no-cases"),
    pytest.param("suite(first PYTEST web_test.py)", 0, 1, id="no-file"),
    pytest.param("add_custom_target(suite-first)", 0, 1, id="no-tests"),
    pytest.param("suite(first NAME a COMMAND sleep 60)\nset_tests_properties(first/a PROPERTIES TIMEOUT 1)", 0, 1,
                 id="timeout"),
    pytest.param(f"suite(first NAME a TARGETS broken {PASSES})", 0, 1, id="broken-build"),
    pytest.param(f"other_build(b other TARGETS broken)\nsuite(first NAME a IN b {PASSES})", 0, 2, id="broken-fixture"),
    pytest.param(f"other_build(b other TARGETS good)\nsuite(first NAME a IN b {PASSES})", 2, 0, id="good-fixture")])
def test_totals(run, table, passed, failed):
    assert run(table, "first")[-1] == f"{passed} passed, {failed} failed"


def test_a_missing_compiler_fails_unless_skips_are_allowed(run, place):
    table = f"other_build(b other TARGETS broken NEEDS absent++)\nsuite(first NAME a IN b {PASSES})"
    assert run(table, "first")[-1] == "0 passed, 2 failed"
    place.environment["RAFTARIUM_REQUIRE_TOOLS"] = ""
    assert run(table, "first")[-3:] == ["skip first/a: absent++ is not installed", "1 skipped", "0 passed, 0 failed"]


@pytest.mark.parametrize("words, passed", [
    ("--quick", 1), ("", 11), ("--full", 100), ("--all", 111), ("--long", 101111), ("--long first", 100001),
    ("fourth fifth", 11000), pytest.param("first " * 40, 1, id="too-many-for-a-file-name")])
def test_flags_and_names_choose_suites(run, words, passed):
    suites = ("first", "second", "third", "fourth", "fifth", "first ONLY_LONG")
    table = "".join(f'suite({suite} NAME t{at} COMMAND echo "{10 ** at} passed, 0 failed")\n'
                    for at, suite in enumerate(suites))
    assert run(table, *words.split())[-1] == f"{passed} passed, 0 failed"


def test_a_long_run_has_larger_sizes_unless_they_are_set(run, place):
    table = 'suite(first NAME a SHORT SIZE=2 LONG SIZE=3 COMMAND sh -c "echo $SIZE$RAFTARIUM_LONG passed, 0 failed")'
    assert run(table, "first")[-1] == "2 passed, 0 failed"
    assert run(table, "--long", "first")[-1] == "31 passed, 0 failed"
    place.environment["SIZE"] = "4"
    assert run(table, "--long", "first")[-1] == "41 passed, 0 failed"


def test_a_long_run_has_more_time(run):
    table = """suite(first NAME a COMMAND sh -c "sleep 4 && echo 1 passed, 0 failed")
               set_tests_properties(first/a PROPERTIES TIMEOUT 3)"""
    assert run(table, "--long", "first")[-1] == "1 passed, 0 failed"
