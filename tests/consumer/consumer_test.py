"""The installed programs, and other projects that use the library, installed or from its sources."""
import contextlib
import os
import pathlib
import re
import shutil
import subprocess

import pytest

from support.real_cluster import NO_REPLY, eventually, request, reserved_ports
from support.user_program import compile_as_user

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
LAST_RELEASE = "8af23080"
THREE_NODES = """member 3 leads in term 1
member 1 applied: hello world
member 2 applied: hello world
member 3 applied: hello world
"""


def call(*words, status=0):
    done = subprocess.run(list(map(str, words)), capture_output=True, text=True, timeout=900)
    assert done.returncode == status, done.stdout[-4000:] + done.stderr[-4000:]
    return done.stdout


def build_project(source, tree, *settings):
    """Configures and builds a project as its author would, without extra options."""
    call("cmake", "--fresh", "-S", source, "-B", tree, *(["-G", "Ninja"] if shutil.which("ninja") else []), *settings)
    call("cmake", "--build", tree, "--parallel", os.cpu_count())


@pytest.fixture(scope="module")
def prefix(build, tmp_path_factory):
    folder = tmp_path_factory.mktemp("installed")
    call("cmake", "--install", build, "--prefix", folder)
    return folder


@pytest.fixture(scope="module")
def program(prefix):
    return prefix / "bin/raftarium"


@pytest.fixture(scope="module")
def headers(prefix):
    include = prefix / "include/raftarium"
    return sorted(str(path.relative_to(include)) for path in include.rglob("*.h"))


@pytest.fixture(scope="module")
def grader(build, cli):
    """A program for `grade --gradescope`. The launcher builds the autograder on demand, but only in its own tree."""
    if build == ROOT / "build/release":
        return ROOT / "raftarium"
    call("cmake", "--build", build, "--target", "raftarium-autograder")
    return cli


def test_the_guide_asks_for_this_version():
    """A lower number would also accept an older installed library, with its faults."""
    version = re.search(r"project\(\s*\w+\s+VERSION (\d+\.\d+)", (ROOT / "CMakeLists.txt").read_text())[1]
    for file in ("assets/docs/engineers/library.md", "tests/consumer/CMakeLists.txt"):
        assert f"find_package(raftarium {version} REQUIRED)" in (ROOT / file).read_text(encoding="utf-8"), file


def test_the_program_has_the_version_of_the_launcher(program):
    assert call(program, "--version") == call(ROOT / "raftarium", "--version")


def test_the_program_plays_an_installed_scenario(program, prefix):
    assert "S1" in call(program, "run", prefix / "share/raftarium/scenarios/split_brain.json")


def test_the_program_knows_its_commands(program):
    for command in ("logs", "lesson", "exercise", "grade"):
        call(program, command, "--help")
    call(program, "fly", status=2)


def test_the_program_has_a_man_page_an_icon_and_a_menu_entry(prefix):
    for path in ("man/man1/raftarium.1", "applications/raftarium.desktop", "icons/hicolor/scalable/apps/raftarium.svg"):
        assert (prefix / "share" / path).is_file()


@pytest.mark.skipif(not shutil.which("desktop-file-validate"), reason="desktop-file-utils is not installed")
def test_the_menu_entry_has_no_warnings_or_hints(prefix):
    assert not call("desktop-file-validate", prefix / "share/applications/raftarium.desktop").strip()


def test_the_program_runs_a_cluster(program, tmp_path):
    def writes(address):
        with contextlib.suppress(*NO_REPLY):
            return request(address, "PUT", "/kv/greeting", "hello")[0] == 200

    with reserved_ports() as port, subprocess.Popen([program, "cluster", "--data", tmp_path / "cluster", "--port",
                                                     str(port)], stdout=subprocess.PIPE, text=True) as supervisor:
        try:
            url = next(line.split()[2] for line in supervisor.stdout if line.startswith("member 1"))
            address = url.removeprefix("http://")
            assert eventually(lambda: writes(address))
            assert request(address, "GET", "/kv/greeting") == (200, "hello")
        finally:
            supervisor.terminate()
        assert supervisor.wait(20) == 0


def test_the_autograder_runs_without_any_library(grader, tmp_path):
    call(grader, "grade", "--gradescope", tmp_path, "--set", "?set=longest_log")
    place = tmp_path / "autograder"
    shutil.unpack_archive(tmp_path / "autograder.zip", place)
    licences = (place / "licences.txt").read_text(encoding="utf-8")
    assert all(f"==== {part}\n" in licences for part in ("Raftarium", "Snowball", "CLI11", "The GNU C Library"))
    assert (place / "set.txt").read_text(encoding="utf-8") == "?set=longest_log"
    (place / "raftarium").chmod(0o755)
    (place / "submission").mkdir()
    (place / "submission/essay.txt").write_text("hello", encoding="utf-8")
    if os.geteuid() != 0:
        pytest.skip("chroot needs root")
    call("chroot", place, "/raftarium", "grade", "/submission", "--results", "/results.json", status=1)
    assert "Nothing was submitted that can be graded" in (place / "results.json").read_text(encoding="utf-8")


def test_the_autograder_for_programs_reports_a_failed_build(grader, tmp_path):
    place = tmp_path / "programs"
    call(grader, "grade", "--programs", "--gradescope", place)
    shutil.unpack_archive(place / "autograder.zip", place / "source")
    for name, text in (("source/stages", "reads\r\n"), ("submission/run.sh", ""), ("results/.keep", ""),
                       ("submission/build.sh", "echo raft.c:1: expected a semicolon; exit 1")):
        (place / name).parent.mkdir(exist_ok=True)
        (place / name).write_text(text, encoding="utf-8")
    call("env", f"AUTOGRADER={place}", "sh", place / "source/run_autograder")
    results = (place / "results/results.json").read_text(encoding="utf-8")
    assert "expected a semicolon" in results and "election" not in results


def test_only_public_headers_are_installed(headers):
    assert "raft/raft.h" in headers and not {"base/check.h", "member/machine.h"} & set(headers)


@pytest.mark.parametrize("use", ["find_package(raftarium REQUIRED)", f'add_subdirectory("{ROOT}" raftarium)'])
def test_an_old_compiler_is_refused_before_the_build(prefix, tmp_path, use):
    (tmp_path / "CMakeLists.txt").write_text("cmake_minimum_required(VERSION 4.4)\nproject(Old CXX)\n"
                                             f"set(CMAKE_CXX_COMPILER_VERSION 14.2.0)\n{use}\n")
    done = subprocess.run(["cmake", "-S", tmp_path, "-B", tmp_path / "build", f"-DCMAKE_PREFIX_PATH={prefix}"],
                          capture_output=True, text=True)
    assert done.returncode == 1 and re.search(r"GCC 16 or newer.* got 14\.2\.0", " ".join(done.stderr.split()))


def test_a_project_uses_find_package(prefix, headers, tmp_path):
    build_project(HERE, tmp_path, f"-DCMAKE_PREFIX_PATH={prefix}", "-DHEADERS=" + ";".join(headers))
    assert call(tmp_path / "consumer", tmp_path / "data") == "hello\n"
    call(tmp_path / "counter", 7, tmp_path / "sum", status=1)
    assert call(tmp_path / "counter", 7, tmp_path / "sum", "--new") == "55\n"
    assert call(tmp_path / "counter", 7, tmp_path / "sum") == "110\n"
    call(tmp_path / "counter", 7, tmp_path / "sum", "--new", status=1)
    call(tmp_path / "counter", 8, tmp_path / "sum", status=1)
    for folder, cluster in (("second/counter", 42), ("tenth/library/cluster_0", 0)):
        data = shutil.copytree(ROOT / "tests/released" / folder, tmp_path / folder)
        assert [call(tmp_path / "counter", cluster, data) for _ in range(2)] == ["110\n", "165\n"]


def test_a_project_uses_fetch_content(headers, tmp_path):
    build_project(HERE, tmp_path / "tree", f"-DRAFTARIUM_SOURCE={ROOT}", "-DHEADERS=" + ";".join(headers))
    assert call(tmp_path / "tree/consumer", tmp_path / "data") == "hello\n"


def test_the_library_builds_alone_without_warnings(tmp_path, long):
    build_project(ROOT, tmp_path, "-DRAFTARIUM_LAB=OFF", "-DCMAKE_COMPILE_WARNING_AS_ERROR=ON",
                  *([] if long else ["-DCMAKE_BUILD_TYPE=None"]))


def test_the_examples_of_the_last_release_run_or_name_their_upgrade_step(build, tmp_path):
    def compile_example(path):
        shown = subprocess.run(["git", "show", f"{LAST_RELEASE}:{path}"], cwd=ROOT, capture_output=True)
        if shown.returncode != 0:
            pytest.skip(f"this tree lacks commit {LAST_RELEASE}")
        source = tmp_path / pathlib.Path(path).name
        source.write_bytes(shown.stdout)
        return compile_as_user("g++", source, build, tmp_path)

    assert call(compile_example("tests/unit/raft/three_nodes.cpp")) == THREE_NODES
    counter = compile_example("tests/consumer/counter.cpp")
    data = shutil.copytree(ROOT / "tests/released/tenth/library/cluster_0", tmp_path / "sum")
    assert call(counter, 0, data) == "110\n"
    founded = subprocess.run([counter, "7", tmp_path / "new", "--new"], capture_output=True, text=True)
    assert founded.returncode == 1 and "expected FirstStart::Found to begin a new cluster" in founded.stderr
