"""Pinned downloads, and macOS's calls for real disks. The mirrors and repositories are local folders."""

import hashlib
import io
import pathlib
import re
import shutil
import subprocess
import tarfile

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[2]
MODULE = ROOT / "engine/cmake/RaftariumPins.cmake"
PINS = {name: row.split() for name, row in re.findall(r"^set\(RAFTARIUM_PIN_(\S+)([^)]+)", MODULE.read_text(), re.M)}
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
    """A project with our CMake module, and two mirrors of which only the second has a package of two fonts."""

    def __init__(self, folder):
        self.folder = folder / "a project"
        self.build = folder / "a build"
        self.fetched = self.build / "_deps/fonts-test"
        self.header = self.build / "_deps/lib/lib.h"
        self.archive = folder / "archive"
        self.package = self.archive / "second/pool/main/f/fonts-test/fonts-test_1~b+ds-1_all.deb"
        url = self.archive.as_uri()
        self.options = [f"-DRAFTARIUM_DEBIAN_MIRRORS={url}/first;{url}/second",
                        f"-DRAFTARIUM_DEBIAN_SNAPSHOTS={url}/snapshots"]
        tree = folder / "tree"
        write(tree / "DEBIAN/control", "Package: fonts-test\nVersion: 1\nArchitecture: all\n")
        for name in ("a.otf", "b.otf"):
            write(tree / "usr/share/fonts/test" / name, name)
        self.package.parent.mkdir(parents=True)
        run("dpkg-deb", "-Zxz", "--build", tree, self.package)
        self.sha256 = hashlib.sha256(self.package.read_bytes()).hexdigest()

    def publish(self, text, upstream=""):
        """Puts the sources of a library on the second mirror. Returns CMake code that pins and uses them."""
        file = self.archive / "second/pool/main/lib.tar.gz"
        entry = tarfile.TarInfo("lib-1/lib.h")
        entry.size = len(text)
        with tarfile.open(file, "w:gz") as archive:
            archive.addfile(entry, io.BytesIO(text.encode()))
        return (f"set(RAFTARIUM_PIN_lib lib.tar.gz {hashlib.sha256(file.read_bytes()).hexdigest()} none {upstream})\n"
                'raftarium_sources(lib lib LIB_DIR lib.h)\nmessage(STATUS "found in ${lib}.")')

    def configure(self, text=FIND, *options, lab="ON"):
        """Returns the exit status, and the output in one line."""
        write(self.folder / "CMakeLists.txt", f"""cmake_minimum_required(VERSION 4.4)
project(Test NONE)
set(RAFTARIUM_LAB {lab})
include("{MODULE}")
set(RAFTARIUM_PIN_fonts-test f/fonts-test/{self.package.name} {self.sha256} address)
{text}
""")
        done = subprocess.run(["cmake", "-GNinja", "-S", self.folder, "-B", self.build, *self.options, *options],
                              capture_output=True, text=True)
        return done.returncode, " ".join((done.stdout + done.stderr).split())


@pytest.fixture
def project(tmp_path):
    if not shutil.which("dpkg-deb"):
        pytest.skip("there is no dpkg-deb")
    return Project(tmp_path)


@pytest.fixture(params=["default", "without_apt"])
def downloader(request, project):
    if request.param == "without_apt":
        project.options.append("-DRAFTARIUM_APT_HELPER=")


def test_installed_fonts_are_taken(project):
    for name in ("a.otf", "b.otf"):
        write(project.folder / "installed" / name, "")
    status, said = project.configure()
    assert status == 0 and f"found in {project.folder}/installed." in said and not project.fetched.exists(), said


def test_another_version_of_a_font_is_not_taken(project):
    find = FIND.replace("FILES", f"SHA256 {hashlib.sha256(b'a.otf').hexdigest()} FILES")
    for text, taken in (("a.otf", project.folder / "installed"), ("newer", project.fetched / "usr/share/fonts/test")):
        for name in ("a.otf", "b.otf"):
            write(project.folder / "installed" / name, text)
        status, said = project.configure(find, "--fresh")
        assert status == 0 and f"found in {taken}." in said, said


def test_missing_fonts_are_fetched_once(project, downloader):
    write(project.folder / "installed/a.otf", "")  # one face is not enough
    for fetches in (True, False, True):
        if fetches:
            shutil.rmtree(project.fetched.parent, ignore_errors=True)
        status, said = project.configure()
        assert status == 0 and f"found in {project.fetched}/usr/share/fonts/test." in said, said
        assert ("fetching" in said) == fetches, said
        assert (project.fetched / "usr/share/fonts/test/b.otf").read_text() == "b.otf"


def test_a_changed_package_is_refused_and_the_snapshot_is_taken(project, downloader):
    good = project.package.read_bytes()
    project.package.write_bytes(good + b"\n")
    status, said = project.configure()
    assert status != 0 and f"expected the SHA-256 {project.sha256}, got" in said and "-DFACES=FOLDER" in said, said
    assert [path.name for path in project.fetched.parent.iterdir()] == ["cmake.lock"]
    (project.archive / "snapshots").mkdir()
    (project.archive / "snapshots/address").write_bytes(good)
    status, said = project.configure()
    assert status == 0 and project.fetched.exists(), said


def test_the_library_alone_fetches_nothing(project):
    status, said = project.configure(lab="OFF")
    assert status != 0 and "a.otf was not found: install fonts-test" in said, said
    assert not project.fetched.parent.exists()


def test_sources_come_from_upstream_once_debian_has_another_version(project, downloader):
    upstream = project.archive / "upstream"
    git = ("git", "-C", upstream, "-c", "user.name=Test", "-c", "user.email=test@localhost")
    for text in ("pinned", "later"):
        write(upstream / "lib.h", text)
        for words in (["init"], ["add", "."], ["commit", "-m", text]):
            run(*git, *words)
    pin = project.publish("pinned", f"{upstream} {run(*git, 'rev-parse', 'HEAD~').strip()}")
    project.publish("Debian's next version")
    status, said = project.configure(pin)
    assert status == 0 and project.header.read_text() == "pinned", said


def test_a_changed_pin_is_fetched_and_makes_objects_stale(project):
    assert project.configure(project.publish("old"))[0] == 0
    write(project.header.with_name("dropped.h"), "")
    write(project.build / "lib.o", "")
    status, said = project.configure(project.publish("new"))
    assert status == 0 and project.header.read_text() == "new", said
    assert not project.header.with_name("dropped.h").exists()
    assert project.header.stat().st_mtime >= (project.build / "lib.o").stat().st_mtime


def test_a_failed_fetch_names_every_address_and_takes_no_other_version(project, downloader):
    write(project.header, "of an unknown version")
    pin = project.publish("pinned", f"{project.archive}/gone {'1' * 40}")
    project.publish("Debian's next version")
    status, said = project.configure(pin)
    assert status != 0 and "-DLIB_DIR=FOLDER" in said, said
    assert all(f"/archive/{place}" in said for place in ("first", "second", "snapshots", "gone")), said


def test_a_named_source_tree_replaces_the_pin(project, tmp_path):
    pin = project.publish("pinned")
    status, said = project.configure(pin, f"-DLIB_DIR={tmp_path}")
    assert status != 0 and "has no lib.h" in said, said
    write(tmp_path / "lib.h", "")
    status, said = project.configure(pin, f"-DLIB_DIR={tmp_path}")
    assert status == 0 and f"found in {tmp_path}." in said and not project.header.exists(), said


def test_build_trees_share_downloads_outside_the_sources(project, tmp_path):
    pin = project.publish("pinned")
    for name in ("first", "second"):
        project.build = tmp_path / name
        status, said = project.configure(pin, f"-DRAFTARIUM_DEPS_DIR={tmp_path}/downloads")
        assert status == 0 and f"found in {tmp_path}/downloads/lib." in said, said
        assert ("fetching" in said) == (name == "first"), said
    assert [path.name for path in project.folder.iterdir()] == ["CMakeLists.txt"]


def test_every_pin_has_checksums_and_sources_have_a_commit():
    assert "imgui" in PINS
    for path, *rest in PINS.values():
        upstream = "" if path.endswith(".deb") else r" https://\S+ [0-9a-f]{40}"
        assert re.fullmatch("[0-9a-f]{64} [0-9a-f]{40}" + upstream, " ".join(rest)), path


@pytest.mark.long
@pytest.mark.parametrize("name", PINS)
def test_debian_has_the_pinned_file(project, name):
    """Downloads from the real archive."""
    path, sha256, sha1 = PINS[name][:3]
    project.options = []
    status, said = project.configure(f"_raftarium_download(${{CMAKE_BINARY_DIR}}/file {path} {sha256} {sha1})\n"
                                     f'message("${{failures}}")\nraftarium_fetch({name} NONE)')
    assert status == 0 and (project.build / "file").exists(), said
    assert hashlib.sha1((project.build / "file").read_bytes()).hexdigest() == sha1
    licences = [f"usr/share/doc/{name}/copyright"] if path.endswith(".deb") else ["LICENSE*", "COPYING"]
    assert [file for licence in licences for file in (project.build / "_deps" / name).glob(licence)]


@pytest.mark.parametrize("licence", ["emscripten/libexec/LICENSE", "emscripten/LICENSE"], ids=["emsdk", "homebrew"])
def test_the_licences_are_those_of_the_fetched_fonts_and_the_used_emscripten(tmp_path, licence):
    fetched, emscripten, own = tmp_path / "downloads", tmp_path / "emscripten/libexec", tmp_path / "own copy"
    files = [fetched / "fonts-inter/usr/share/doc/fonts-inter/copyright", own / "COPYING", tmp_path / licence,
             emscripten / "system/lib/libc/musl/COPYRIGHT", emscripten / "system/lib/libcxx/LICENSE.TXT"]
    for file in files:
        write(file, f"the text of {file}; <a@b> <c@d> ${{e}}")
    write(tmp_path / "script.cmake", f"""cmake_minimum_required(VERSION 4.4)
include("{MODULE}")
include("{MODULE.with_name('RaftariumLicences.cmake')}")
raftarium_sources(unused snowball OWN COPYING)
raftarium_write_licences(page licences.txt)""")
    done = subprocess.run(["cmake", f"-DRAFTARIUM_DEPS_DIR={fetched}", f"-DRAFTARIUM_EMSCRIPTEN_DIR={emscripten}",
                           f"-DOWN={own}", "-P", "script.cmake"], cwd=tmp_path, capture_output=True, text=True)
    assert all(f"{file.read_text()}\n" in (tmp_path / "licences.txt").read_text() for file in files), done.stderr
    assert "\nThe licence of Dear ImGui is missing." in (tmp_path / "licences.txt").read_text()


def test_macos_flushes_the_drive_and_hides_no_failure(tmp_path):
    program = tmp_path / "macos_disk"
    run("g++", "-std=c++23", "-I", ROOT / "engine/core", ROOT / "tests/systems/macos_disk.cpp", "-o", program)
    cases = {
        ("sync", 0, EIO): "F_FULLFSYNC = 0, errno 0, 10",
        ("sync", EIO, 0): f"F_FULLFSYNC = -1, errno {EIO}, 10",
        ("sync", ENOSPC, 0): f"F_FULLFSYNC = -1, errno {ENOSPC}, 10",
        **{("sync", error, 0): f"F_FULLFSYNC = -1, errno {EOPNOTSUPP}, 10" for error in (ENOTSUP, EINVAL, ENOTTY)},
        ("reserve", 0, 100): "F_PREALLOCATE+90 = 0, errno 0, 100",
        ("reserve", 0, 5): "= 0, errno 0, 10",
        ("reserve", ENOSPC, 100): f"F_PREALLOCATE+90 = -1, errno {ENOSPC}, 10",
        ("reserve", ENOTSUP, 100): f"F_PREALLOCATE+90 = -1, errno {EOPNOTSUPP}, 10",
    }
    for words, expected in cases.items():
        said = run(program, *map(str, words))
        assert said == f"{expected} bytes\n", (words, said)


def test_an_installation_has_the_licences_of_what_is_compiled_in(build):
    text = (build / "package/copyright").read_text()
    for words in ((ROOT / "LICENSE").read_text(), "University of Cincinnati", "Christopher M. Kohlhoff", "Sam Lantinga",
                  "Martin Porter", "Omar Cornut", "Open Font License"):
        assert words in text
