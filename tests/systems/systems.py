#!/usr/bin/env python3
"""Tests what the build does on systems other than Debian: fetching, and macOS's calls for real disks.

    tests/systems/systems.py [--long]

The mirrors and repositories are local folders. --long also fills one with the pinned packages, through apt, which needs
Debian 12. The last line is "N passed, N failed".
"""

import hashlib
import os
import pathlib
import re
import shutil
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.dont_write_bytecode = True
sys.path.insert(0, str(ROOT / "tests/launcher"))

from place import run_checks  # noqa: E402

FIND = """raftarium_find_or_fetch(FACES PACKAGE fonts-test FOLDER usr/share/fonts/test FILES a.otf b.otf
  PATHS ${PROJECT_SOURCE_DIR}/installed)
message(STATUS "found in ${FACES}.")"""
# macOS's numbers
EIO, EINVAL, ENOTTY, ENOSPC, ENOTSUP, EOPNOTSUPP = 5, 22, 25, 28, 45, 102


def run(*words, **options):
    return subprocess.run(words, capture_output=True, text=True, check=True, **options).stdout


def write(path, text):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


class Project:
    """A project with our CMake modules, and two mirrors of which only the second has a package of two fonts."""

    def __init__(self, folder):
        self.folder = folder / "a project"
        self.fetched = self.folder / "build/_deps/fonts-test"
        self.archive = folder / "archive"
        self.package = self.archive / "second/pool/main/f/fonts-test/fonts-test_1~b+ds-1_all.deb"
        shutil.copytree(ROOT / "engine/cmake", self.folder / "engine/cmake")
        tree = folder / "tree"
        write(tree / "DEBIAN/control", "Package: fonts-test\nVersion: 1\nArchitecture: all\n")
        for name in ("a.otf", "b.otf"):
            write(tree / "usr/share/fonts/test" / name, name)
        self.package.parent.mkdir(parents=True)
        run("dpkg-deb", "-Zxz", "--build", tree, self.package)
        self.sha256 = hashlib.sha256(self.package.read_bytes()).hexdigest()

    def configure(self, text=FIND, lab="ON", path=os.environ["PATH"]):
        """Returns the exit status, and the output in one line."""
        write(self.folder / "CMakeLists.txt", f"""cmake_minimum_required(VERSION 3.25)
project(Test NONE)
set(RAFTARIUM_LAB {lab})
include(engine/cmake/RaftariumPackages.cmake)
include(engine/cmake/RaftariumSources.cmake)
set(RAFTARIUM_PIN_fonts-test f/fonts-test 1~b+ds-1 address {self.sha256})
{text}
""")
        url = self.archive.as_uri()
        done = subprocess.run(["cmake", "-GNinja", "-S", self.folder, "-B", self.folder / "build/one",
                               f"-DRAFTARIUM_DEBIAN_MIRRORS={url}/first;{url}/second",
                               f"-DRAFTARIUM_DEBIAN_SNAPSHOTS={url}/snapshots"],
                              capture_output=True, text=True, env={**os.environ, "PATH": path})
        return done.returncode, " ".join((done.stdout + done.stderr).split())


def installed_fonts_are_taken(project):
    for name in ("a.otf", "b.otf"):
        write(project.folder / "installed" / name, "")
    status, said = project.configure()
    assert status == 0 and f"found in {project.folder}/installed." in said and not project.fetched.exists(), said


def missing_fonts_are_fetched_once(project):
    write(project.folder / "installed/a.otf", "")  # one face is not enough
    for fetches in (True, False, True):
        if fetches:
            shutil.rmtree(project.folder / "build/_deps", ignore_errors=True)
        status, said = project.configure()
        assert status == 0 and f"found in {project.fetched}/usr/share/fonts/test." in said, said
        assert ("fetching" in said) == fetches, said
        assert (project.fetched / "usr/share/fonts/test/b.otf").read_text() == "b.otf"


def a_changed_package_is_refused_and_the_snapshot_is_taken(project):
    good = project.package.read_bytes()
    project.package.write_bytes(good + b"\n")
    status, said = project.configure()
    assert status != 0 and f"expected the SHA-256 {project.sha256}, got" in said and "-DFACES=FOLDER" in said, said
    assert [path.name for path in project.fetched.parent.iterdir()] == ["cmake.lock"]
    (project.archive / "snapshots").mkdir()
    (project.archive / "snapshots/address").write_bytes(good)
    status, said = project.configure()
    assert status == 0 and project.fetched.exists(), said


def the_library_alone_fetches_nothing(project):
    status, said = project.configure(lab="OFF")
    assert status != 0 and "a.otf was not found: install fonts-test" in said, said
    assert not project.fetched.parent.exists()


def sources_come_from_upstream_without_apt(project):
    upstream = project.archive / "upstream"
    git = ("git", "-C", upstream, "-c", "user.name=Test", "-c", "user.email=test@localhost")
    for text in ("pinned", "later"):
        write(upstream / "lib.h", text)
        for words in (["init"], ["add", "."], ["commit", "-m", text]):
            run(*git, *words)
    tools = project.archive / "tools"
    write(tools / "apt-get", "#!/bin/sh\nexit 100\n")
    (tools / "apt-get").chmod(0o755)
    status, said = project.configure(f"raftarium_sources(NAME lib PROBE lib.h DEBIAN 1 sid "
                                     f"UPSTREAM {upstream} {run(*git, 'rev-parse', 'HEAD~').strip()})",
                                     path=f"{tools}:{os.environ['PATH']}")
    assert status == 0 and (project.folder / "build/_deps/lib/lib.h").read_text() == "pinned", said


def the_licences_are_those_of_the_fetched_fonts_and_the_used_emscripten(project):
    build, emscripten = project.folder / "build", project.folder / "emsdk"
    write(build / "page/CMakeCache.txt", f"RAFTARIUM_EMSCRIPTEN_DIR:INTERNAL={emscripten}\n")
    files = [build / "_deps/fonts-inter/usr/share/doc/fonts-inter/copyright", emscripten / "LICENSE",
             emscripten / "system/lib/libc/musl/COPYRIGHT", emscripten / "system/lib/libcxx/LICENSE.TXT"]
    for file in files:
        write(file, f"the text of {file}")
    done = subprocess.run(["node", "--input-type=module", "-e", "import { licences } from './web/licences.mjs';"
                           "console.log(licences(process.argv[1]))", build / "page/bin"],
                          cwd=ROOT, capture_output=True, text=True)
    assert all(f"the text of {file}\n" in done.stdout for file in files), done.stderr
    assert "The licence of Dear ImGui was not found" in done.stderr, done.stderr


def macos_flushes_the_drive_and_hides_no_failure(project):
    program = project.folder / "macos_disk"
    run("g++", "-std=c++20", "-I", ROOT / "engine/core", ROOT / "tests/systems/macos_disk.cpp", "-o", program)
    cases = {
        ("sync", 0, EIO): "F_FULLFSYNC = 0, errno 0, 10",
        ("sync", EIO, 0): f"F_FULLFSYNC = -1, errno {EIO}, 10",
        ("sync", ENOSPC, 0): f"F_FULLFSYNC = -1, errno {ENOSPC}, 10",
        **{("sync", error, 0): "F_FULLFSYNC fsync = 0, errno 0, 10" for error in (ENOTSUP, EINVAL, ENOTTY)},
        ("sync", ENOTSUP, EIO): f"F_FULLFSYNC fsync = -1, errno {EIO}, 10",
        ("sync", ENOTSUP, ENOTSUP): f"F_FULLFSYNC fsync = -1, errno {EOPNOTSUPP}, 10",
        ("reserve", 0, 100): "F_PREALLOCATE+90 = 0, errno 0, 100",
        ("reserve", 0, 5): "= 0, errno 0, 10",
        ("reserve", ENOSPC, 100): f"F_PREALLOCATE+90 = -1, errno {ENOSPC}, 10",
        ("reserve", ENOTSUP, 100): f"F_PREALLOCATE+90 = -1, errno {EOPNOTSUPP}, 10",
    }
    for words, expected in cases.items():
        said = run(program, *map(str, words))
        assert said == f"{expected} bytes\n", (words, said)


def the_pins_are_debians_packages(project):
    pins = re.findall(r"^set\(RAFTARIUM_PIN_(\S+) (\S+) (\S+) (\w+)",
                      (ROOT / "engine/cmake/RaftariumPackages.cmake").read_text(), re.M)
    assert pins
    for package, pool, version, sha1 in pins:
        shown = run("apt-cache", "show", f"{package}={version}")
        assert f"Filename: pool/main/{pool}/{package}_{version}_all.deb\n" in shown, shown
        folder = project.archive / "second/pool/main" / pool
        folder.mkdir(parents=True)
        run("apt-get", "download", f"{package}={version}", cwd=folder)
        assert [hashlib.sha1(file.read_bytes()).hexdigest() for file in folder.iterdir()] == [sha1], package
        status, said = project.configure(f"_raftarium_unpack({package} ${{CMAKE_BINARY_DIR}}/{package} NONE)")
        licence = project.folder / f"build/one/{package}/usr/share/doc/{package}/copyright"
        assert status == 0 and licence.exists(), said


CHECKS = (installed_fonts_are_taken, missing_fonts_are_fetched_once,
          a_changed_package_is_refused_and_the_snapshot_is_taken, the_library_alone_fetches_nothing,
          sources_come_from_upstream_without_apt, the_licences_are_those_of_the_fetched_fonts_and_the_used_emscripten,
          macos_flushes_the_drive_and_hides_no_failure)


def main():
    if sys.argv[1:] not in ([], ["--long"]):
        sys.exit("usage: systems.py [--long]")
    return run_checks(CHECKS + ((the_pins_are_debians_packages,) if sys.argv[1:] else ()), Project)


if __name__ == "__main__":
    sys.exit(main())
