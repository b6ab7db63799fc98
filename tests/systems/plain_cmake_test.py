"""`cmake -B build`, without a preset and without the launcher, in a source archive."""

import json
import os
import pathlib
import shlex
import shutil
import subprocess

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[2]


def run(folder, *words, strict=""):
    # The inner tests take their usual sizes, because the outer run has the long ones already.
    usual = {name: value for name, value in os.environ.items() if name not in ("RAFTARIUM_LONG", "CMAKE_CONFIG_TYPE")}
    usual["RAFTARIUM_STRICT"] = strict
    done = subprocess.run(words, cwd=folder, env=usual, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def sources(tmp_path_factory, deps):
    folder = tmp_path_factory.mktemp("archive")
    for name in (".github", "assets", "engine", "tests", "viz", "web"):
        shutil.copytree(ROOT / name, folder / name, ignore=shutil.ignore_patterns("node_modules"))
    for file in filter(pathlib.Path.is_file, ROOT.glob("[!.]*")):
        shutil.copy(file, folder)
    for words in (["-B", "plain", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON"], ["-B", "preset", "--preset", "release"]):
        run(folder, "cmake", *words, f"-DRAFTARIUM_DEPS_DIR={deps}")
    return folder


def compilations(tree):
    """Each unit with its optimisation and its -Werror."""
    return {unit["file"].removeprefix(str(tree)):
            [word for word in shlex.split(unit["command"]) if word.startswith("-O") or word == "-Werror"]
            for unit in json.loads((tree / "compile_commands.json").read_text())}


def test_it_compiles_what_the_preset_does_and_both_allow_warnings(sources):
    preset = compilations(sources / "preset")
    assert compilations(sources / "plain") == preset
    assert not [unit for unit, words in preset.items() if "-Werror" in words]


def test_warnings_are_errors_on_request(sources, deps):
    configure = ["cmake", "-B", "preset", "--preset", "release", f"-DRAFTARIUM_DEPS_DIR={deps}"]
    run(sources, *configure, strict="1")
    strict = compilations(sources / "preset")
    run(sources, *configure)
    assert not any("-Werror" in words for words in compilations(sources / "preset").values())
    compiler = next(sources.glob("preset/CMakeFiles/*/CMakeCXXCompiler.cmake")).read_text()
    if 'CMAKE_CXX_COMPILER_VERSION "16.' not in compiler:
        pytest.skip("only the warnings of tested compilers are errors")
    assert all("-Werror" in words for unit, words in strict.items() if unit.startswith("/engine/core/")), strict


def test_ctest_has_all_suites(sources):
    labels = run(sources, "ctest", "--test-dir", "plain", "--print-labels").split()
    assert {"unit", "scenarios", "kill", "cluster", "desktop", "web", "wasm"} <= set(labels)
    named = run(sources, "ctest", "--test-dir", "plain", "-C", "named", "--print-labels").split()
    assert {"asan", "fuzz"} <= set(named) - set(labels)


@pytest.mark.parametrize("target, tests", [
    ("raftarium-test-base", ["-R", "unit/base"]), pytest.param("all", ["-L", "quick"], marks=pytest.mark.long)])
def test_it_builds_and_passes(sources, target, tests):
    run(sources, "cmake", "--build", "plain", "--parallel", "2", "--target", target)
    run(sources, "ctest", "--test-dir", "plain", "--no-tests=error", "--output-on-failure", *tests)
    assert not (sources / "build").exists()
