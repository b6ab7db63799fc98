"""The files in the zip for Windows, and what its programs ask of the system. Needs no Wine."""
import re
import subprocess

import wine

# Every Windows 10 has these, and the Universal C Runtime.
SYSTEM_LIBRARIES = {"advapi32.dll", "gdi32.dll", "imm32.dll", "kernel32.dll", "ole32.dll", "opengl32.dll",
                    "setupapi.dll", "shell32.dll", "user32.dll", "version.dll", "winmm.dll"}
# A part of the programs, and words that only its licence has.
LICENCES = {"Dear ImGui": "Omar Cornut", "cgif": "Daniel Löbl", "MD4C": "Martin Mitáš", "zlib": "Mark Adler",
            "nlohmann/json": "Niels Lohmann", "PCG": "Melissa O'Neill", "Inter": "Open Font License",
            "JetBrains Mono": "Open Font License", "CLI11": "University of Cincinnati", "GLFW": "Marcus Geelnard",
            "libpng": "PNG Reference Library", "MinGW-w64, with winpthreads": "Lockless Inc",
            "libgcc and libstdc++": "GCC RUNTIME LIBRARY EXCEPTION", "SDL": "Sam Lantinga"}


def headers(program):
    return subprocess.check_output(["x86_64-w64-mingw32-objdump", "-p", program], text=True)


def test_it_has_two_programs_and_no_libraries(unpacked):
    assert sorted(path.name for path in unpacked.folder.iterdir()) == [
        "LICENSE.txt", "README.txt", "assets", "licences.txt", "manual", "raftarium-desktop.exe", "raftarium.exe"]
    assert not list(unpacked.folder.rglob("*.dll"))


def test_the_programs_import_only_libraries_of_windows(unpacked):
    for program in (unpacked.cli, unpacked.window):
        imported = {name.lower() for name in re.findall(r"DLL Name: (\S+)", headers(program))
                    if not name.startswith("api-ms-win-crt-")}
        assert "kernel32.dll" in imported and imported <= SYSTEM_LIBRARIES, (program, imported - SYSTEM_LIBRARIES)


def test_only_the_command_line_opens_a_console(unpacked):
    assert "(Windows CUI)" in headers(unpacked.cli) and "(Windows GUI)" in headers(unpacked.window)


def test_the_window_has_an_icon_and_both_have_the_manifest(unpacked):
    manifest = (wine.ROOT / "engine/cmake/windows/program.manifest").read_bytes()
    assert all(manifest in program.read_bytes() for program in (unpacked.cli, unpacked.window))
    assert "GLFW_ICON" in headers(unpacked.window)


def test_each_part_has_its_licence(unpacked):
    sections = re.split(r"^==== (.*)\n", (unpacked.folder / "licences.txt").read_text("utf-8"), flags=re.MULTILINE)
    texts = dict(zip(sections[1::2], sections[2::2]))
    for part, words in LICENCES.items():
        assert words.lower() in texts[part].lower(), part
    assert (unpacked.folder / "LICENSE.txt").read_bytes() == (wine.ROOT / "LICENSE").read_bytes()


def test_the_files_that_the_readme_names_exist(unpacked):
    named = re.findall(r"\b(?:assets|manual)\\\S+", (unpacked.folder / "README.txt").read_text())
    assert len(named) >= 2 and all((unpacked.folder / path.replace("\\", "/")).is_file() for path in named), named


def test_every_name_is_allowed_on_windows(unpacked):
    paths = [str(path.relative_to(unpacked.top)) for path in unpacked.top.rglob("*")]
    assert len({path.lower() for path in paths}) == len(paths)
    # Explorer unpacks no path of more than 260 characters, and the user's own folders come first.
    assert not [path for path in paths if len(path) > 150 or not re.fullmatch(r"[\w./-]+", path, re.ASCII)]
