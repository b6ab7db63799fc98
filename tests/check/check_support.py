"""What the tests of `check` and `grade --programs` share."""
import functools
import io
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile

import pytest

HERE = pathlib.Path(__file__).resolve().parent
KIT = HERE.parents[1] / "assets/kit"
SKELETONS = ("python/raft.py", "cpp/raft.cpp", "go/raft.go")
PAPER, QUIET, FORWARDING, ODD, FAULTY = (
    [sys.executable, "-S", str(HERE / f"{name}.py")]
    for name in ("paper_raft", "quiet_raft", "forwarding_raft", "odd_node", "faulty_node"))
PYTHON = "/usr/bin/python3"  # programs may run as another user, who needs a Python of the system
SYSTEM = {**os.environ, "PATH": "/usr/bin:/bin"}
NOBODY = {"user": 65534, "group": 65534, "extra_groups": []}
MAX_VERDICT_LINES = 50

needs_system_python = pytest.mark.skipif(not os.path.exists(PYTHON), reason=f"there is no {PYTHON}")


def long_except(values, *short):
    """Returns parameters of which only those in `short` run without --long."""
    return [value if value in short else pytest.param(value, marks=pytest.mark.long) for value in values]


class Workspace:
    """Runs the command line in a folder of its own."""

    def __init__(self, cli, folder):
        self.cli, self.folder = cli, folder

    def run(self, line, program=()):
        words = [self.cli, *line.split(), *(["--", *program] if program else [])]
        return subprocess.run(words, capture_output=True, text=True, check=False, cwd=self.folder)

    def call(self, line, program, status, *said):
        done = self.run(line, program)
        told = done.stdout + done.stderr
        assert done.returncode == status, told[-4000:]
        assert [words for words in said if words not in told] == [], told[-4000:]
        assert "\x1b" not in told
        return done.stdout

    def result(self, line, program):
        done = self.run(f"check --json {line}", program)
        return json.loads(done.stdout) if done.stdout else {"verdict": done.stderr}

    def scenario(self, name, *actions, **more):
        cluster = {"members": 3, **more.pop("cluster", {})}
        text = {"raftarium": 3, "title": name, "duration_ms": 600, "cluster": cluster, "actions": actions, **more}
        (self.folder / f"{name}.json").write_text(json.dumps(text), encoding="utf-8")

    def text(self, name):
        return (self.folder / name).read_text(encoding="utf-8")

    def play(self, name, program):
        """Plays a directed scenario by the rules of its stage."""
        return self.result(f"{KIT}/stages/{name}.json --stage {name.split('_')[0]}", program)

    def program(self, source):
        """Returns the command that runs a source file, after compiling it if necessary."""
        if source.suffix == ".py":
            return [sys.executable, "-S", source]
        compiler = ["go", "build"] if source.suffix == ".go" else ["g++", "-std=c++20"]
        if not shutil.which(compiler[0]):
            pytest.skip(f"{compiler[0]} is not installed")
        subprocess.run([*compiler, "-o", self.folder / "program", source], check=True)
        return [self.folder / "program"]


def has_namespaces():
    probe = ["unshare", "--user", "--map-root-user", "--net", "--pid", "--mount", "true"]
    return shutil.which("unshare") and subprocess.run(probe, capture_output=True, check=False, cwd="/",
                                                      **(NOBODY if os.geteuid() == 0 else {})).returncode == 0


@functools.cache
def grading():
    """The command for grading programs, also on a system that cannot confine them."""
    return "grade --programs" + ("" if has_namespaces() else " --allow-unconfined")


def write(folder, files):
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content if isinstance(content, bytes) else content.encode())


def edited(text, *changes):
    for old, new in changes:
        assert old in text, old
        text = text.replace(old, new)
    return text


def tarred(files):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        for name, text in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(text)
            archive.addfile(entry, io.BytesIO(text.encode()))
    return packed.getvalue()


def grade(space, line, cli=None, **how):
    """Returns the feedback of each submission, its score, and the standard error."""
    done = subprocess.run([cli or space.cli, *grading().split(), "--out", "json", *line.split()],
                          capture_output=True, text=True, check=False, **{"cwd": space.folder, "env": SYSTEM, **how})
    grades = json.loads(done.stdout or "[]")
    return ({one["name"]: "".join(test["output"] for test in one["tests"]) for one in grades},
            {one["name"]: one["score"] for one in grades}, done.stderr)


def assert_verdict(found, patterns, cause):
    """The verdict must have lines that match `patterns` in order, suggest `cause`, and call no other cause likely."""
    verdict = found.get("verdict", "")
    lines = [line for line in verdict.split("\n") if re.match(r"[ >]+\d+\.\d+ s ", line)]
    rest = iter(lines)
    assert [pattern for pattern in patterns if not any(re.search(pattern, line) for line in rest)] == [], verdict
    assert len(lines) <= MAX_VERDICT_LINES, verdict
    causes = [line for line in verdict.split("\n") if line.startswith(("Likely cause: ", "Usual causes: "))]
    assert any(cause in line for line in causes), verdict
    assert all(cause in line for line in causes if line.startswith("Likely")), verdict
