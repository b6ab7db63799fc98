"""Builds the published page with a recent Emscripten and CMake, as other systems have them."""

import os
import pathlib
import shlex
import subprocess
import sys

import pytest

pytestmark = pytest.mark.long

ROOT = pathlib.Path(__file__).resolve().parents[2]


def run(*words, **variables):
    subprocess.run(words, cwd=ROOT, env={**os.environ, **variables}, check=True)


@pytest.fixture(scope="module")
def tree(conda, build, deps):
    variables = {"PATH": f"{conda('emsdk')}/bin:{os.environ['PATH']}"}
    folder = build / "conda"
    run("cmake", "--preset", "wasm", "-B", folder, f"-DRAFTARIUM_DEPS_DIR={deps}", **variables)
    run("cmake", "--build", folder, "--target", "raftarium-page", "raftarium-cli", **variables)
    return folder


def test_a_visit_to_the_page(tree, cli):
    run("bash", "tests/web/run.sh", tree / "page", ROOT / "tests/web/visit_test.mjs", RAFTARIUM_CLI=cli)


def test_digests_equal_the_native_ones(tree, build):
    run(sys.executable, "-m", "pytest", "tests/determinism/digests_test.py", f"--build={build}", "--long",
        RAFTARIUM_OTHER_CLI=shlex.join(["node", str(tree / "bin/raftarium-cli.js")]))
