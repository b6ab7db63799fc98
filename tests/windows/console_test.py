"""raftarium.exe under Wine, in a folder with a space and an umlaut.

Its digests, output and files must equal those of the Linux build, byte for byte.
"""
import os
import pty
import re
import select
import shlex
import shutil
import signal
import subprocess

import pytest

from command_line import ROOT, CommandLine
from workloads import passing_digest, play_scenarios

SCENARIO = "Wahl ä 日本 😀.json"
INPUTS = {
    SCENARIO: "assets/scenarios/first_election.json",
    "Abgaben ü/ada.json": "tests/grading/files/ada.json",
    "Abgaben ü/Ben Ö/ben.json": "tests/grading/files/ben_0012345.json",
    "blackboard.zip": "tests/grading/files/blackboard.zip",
    "canvas.csv": "tests/grading/files/canvas.csv",
    "link.txt": "tests/grading/files/share_link.txt",
    "Störung": "tests/logs/inputs/leader_cut_off",
    "logs.tar.gz": "tests/logs/inputs/archives/made_on_macos.tar.gz",
    "run.ndjson": "tests/fuzz/corpus/recording/vote_not_saved.ndjson",
    "exercise.json": "assets/exercises/split_vote.json",
}
# Command line, the file on its standard input, and the exit code.
SAME_AS_ON_LINUX = [
    (f"run '{SCENARIO}'", None, 0),
    ("run --json -", SCENARIO, 0),
    ("run 'fehlt ü.json'", None, 2),
    (f"compare '{SCENARIO}' --set seed=5", None, 0),
    (f"export '{SCENARIO}' -f svg -o 'Bild ß 😀.svg'", None, 0),
    (f"export '{SCENARIO}' -f events -o /dev/stdout", None, 0),
    (f"export '{SCENARIO}' -f story -o '{SCENARIO}'", None, 2),
    (f"export '{SCENARIO}' -f story -o Störung", None, 2),
    ("export run.ndjson -f markdown -o 'neu ö/tief/Lauf.md'", None, 0),
    (f"share '{SCENARIO}'", None, 0),
    ("share exercise.json --title 'Übung 😀'", None, 0),
    ("open -", "link.txt", 0),
    ("ask --logs '1 2; 1; 1' --save-history 'Frage ä.json'", None, 0),
    ("measure failover --runs 50 --jobs 2 --json --out Maß.svg --out Maß.csv", None, 0),
    ("fuzz --seeds 1..50 --jobs 2 --json", None, 0),
    ("fuzz --profile calm --seeds 2 --bug vote_not_persisted --shrink-time 0s --json --out Fünde", None, 1),
    ("exercise check exercise.json --students 2", None, 0),
    ("grade 'Abgaben ü' --roster canvas.csv --out Noten.csv", None, 0),
    ("grade blackboard.zip --out json", None, 0),
    ("logs Störung --report Bericht.md --reproduce Störung.json", None, 0),
    ("logs Störung --json", None, 0),
    ("logs -", "logs.tar.gz", 0),
    ("logs --follow -", "logs.tar.gz", 0),
]
LEFT_OUT = {"check -- ./node": "check", "cluster --members 3": "cluster", "wal verify d": "wal",
            "run a.json --data=d": "run --data", "grade --programs d": "grade --programs",
            "grade --gradescope d": "grade --gradescope"}


class Programs:
    """Both builds, each with a folder of the same inputs."""

    def __init__(self, linux, installation):
        self.top, self.environment = installation.top, installation.environment
        self.commands = {"linux": [linux], "windows": ["wine", installation.cli]}
        for system in self.commands:
            shutil.rmtree(self.top / system, ignore_errors=True)
            for name, source in INPUTS.items():
                copy = self.top / system / name
                copy.parent.mkdir(parents=True, exist_ok=True)
                (shutil.copytree if (ROOT / source).is_dir() else shutil.copy)(ROOT / source, copy)

    def start(self, system, line, **streams):
        return subprocess.Popen(self.commands[system] + shlex.split(line), cwd=self.top / system,
                                env=self.environment, **streams)

    def run(self, system, line, given=None):
        process = self.start(system, line, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        out, err = process.communicate((self.top / system / given).read_bytes() if given else b"", timeout=300)
        return process.returncode, out, err

    def files(self, system):
        folder = self.top / system
        return {str(file.relative_to(folder)): file.read_bytes() for file in folder.rglob("*") if file.is_file()}


@pytest.fixture
def both(cli, installation):
    return Programs(cli, installation)


@pytest.mark.parametrize("line, given, status", SAME_AS_ON_LINUX, ids=[row[0] for row in SAME_AS_ON_LINUX])
def test_same_as_on_linux(both, line, given, status):
    linux, windows = both.run("linux", line, given), both.run("windows", line, given)
    assert (linux[0], windows[0]) == (status, status), (linux[0], windows[0], linux[2], windows[2])
    assert windows[1] == linux[1], f"expected {linux[1][:2000]}, got {windows[1][:2000]}"
    if status == 2:  # otherwise standard error may have rates and times
        assert windows[2] == linux[2] != b"", (linux[2], windows[2])
    expected, got = both.files("linux"), both.files("windows")
    assert got == expected, [name for name in {*expected, *got} if expected.get(name) != got.get(name)]


def test_every_scenario_has_the_digest_of_linux(both, installation, monkeypatch):
    for name, value in installation.variables.items():
        monkeypatch.setenv(name, value)
    for name in os.environ.keys() - installation.environment.keys():
        monkeypatch.delenv(name)
    linux, windows = (play_scenarios(CommandLine(*both.commands[system])) for system in ("linux", "windows"))
    for name in linux:
        assert passing_digest(windows[name]) == passing_digest(linux[name]), name


def test_backslashes_separate_folders(both):
    logs = " ".join(f"Störung/{file.name}" for file in sorted((both.top / "linux/Störung").iterdir()))
    for line in ("grade 'Abgaben ü/Ben Ö' --out json", "grade 'Abgaben ü/Ben Ö/ben.json' --out json",
                 f"logs {logs} --json", "share ./exercise.json"):
        words = shlex.join(word.replace("/", "\\") for word in shlex.split(line))
        expected = both.run("linux", line)
        assert expected[0] == 0 and both.run("windows", words) == expected, line


def test_a_path_may_begin_with_a_slash(both):
    line = f"run -q '{both.top}/linux/{SCENARIO}'"
    assert both.run("windows", line) == both.run("linux", line)


def test_wildcards_are_expanded(both, installation, tmp_path):
    probe = tmp_path / "probe.exe"
    subprocess.run(["x86_64-w64-mingw32-gcc", "-xc", "-", "-o", probe], check=True,
                   input=b"int _dowildcard = -1; int main(int n, char** words) { return *words[1] == '*'; }")
    if subprocess.call(["wine", probe, "*.exe"], cwd=tmp_path, env=installation.environment) == 1:
        pytest.skip("this Wine's Universal C Runtime expands no wildcards for any program")
    assert both.run("windows", "run -q 'Wahl*.json'") == both.run("linux", f"run -q '{SCENARIO}'")


def test_a_read_only_file_is_refused_and_kept(both):
    file = both.top / "windows/alt.svg"
    file.write_text("old")
    file.chmod(0o444)
    status, _, err = both.run("windows", f"export '{SCENARIO}' -f svg -o alt.svg")
    assert status == 2 and b"alt.svg cannot be written: Permission denied" in err, err
    assert file.read_text() == "old"


def test_left_out_commands_say_so(both):
    for line, name in LEFT_OUT.items():
        status, out, err = both.run("windows", line)
        assert (status, out) == (2, b""), line
        assert re.fullmatch(f"{name} is not available on Windows: .* Use Linux or WSL instead.\n", err.decode()), err
        *command, last = name.split()
        shown = both.run("windows", " ".join([*command, "--help"]))[1].decode()
        assert re.search(rf"^  {last}\b.*(\n {{20,}}.*)?Not available on Windows", shown, re.MULTILINE), shown


def test_the_console_shows_utf8(both):
    """The window is no console program, so it has to connect to the console itself."""
    for line, status in (("run größe.json", 2), ("desktop --size größe.json", 1)):
        ours, theirs = pty.openpty()
        process = both.start("windows", line, stdin=theirs, stdout=theirs, stderr=theirs, start_new_session=True)
        assert process.wait(60) == status
        shown = b""
        while "größe.json".encode() not in re.sub(rb"[\r\n]", b"", shown):  # the console wraps long lines
            assert select.select([ours], [], [], 30)[0], shown
            shown += os.read(ours, 65536)
        os.close(ours)
        os.close(theirs)


def test_ctrl_c_ends_a_search_with_its_report(both):
    process = both.start("windows", "fuzz --profile calm --bug vote_not_persisted --shrink-time 0s --time-limit 5m",
                             stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    assert process.stderr.readline().startswith(b"seed ")
    process.send_signal(signal.SIGINT)  # Wine turns it into Ctrl+C
    out, _ = process.communicate(timeout=60)
    assert process.returncode == 1 and b"vote_not_persisted" in out, out


def test_help_and_version_work_as_with_the_launcher(both):
    for line, same in (("help", "--help"), ("", "--help"), ("help exercise check", "exercise check --help"),
                       ("version", "--version"), ("help film", "film --help"), ("desktop -V", "--version")):
        done = both.run("windows", line)
        assert done[0] == 0 and done[1] and done == both.run("windows", same), (line, done)
    listed = both.run("windows", "help")[1].decode()
    launcher = subprocess.check_output([ROOT / "raftarium", "help"], text=True)
    for command in set(re.findall(r"^  \./raftarium (\w+)", launcher, re.MULTILINE)) - {"help"}:
        if not re.search(rf"^  {command}  ", listed, re.MULTILINE):
            assert both.run("windows", command)[2].startswith(f"{command} is not available on Windows: ".encode())
    status, _, err = both.run("windows", "help flim")
    assert status == 2 and b'did you mean "film"' in err, err


def test_the_window_gets_its_arguments_as_typed(both):
    for word in ('a "b" ü', "folder ä\\", 'x\\"y'):
        status, _, err = both.run("windows", f"desktop --size {shlex.quote(word)}")
        assert status == 1 and err.decode().endswith(f'got "{word}"\n'), err


def test_a_missing_window_is_named(both):
    alone = shutil.copy(both.commands["windows"][1], both.top / "windows")
    done = subprocess.run(["wine", alone, "desktop"], env=both.environment, capture_output=True, text=True)
    assert done.returncode == 2 and "raftarium-desktop.exe was not found: unpack the whole zip" in done.stderr, done
