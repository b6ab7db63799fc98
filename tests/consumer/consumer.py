#!/usr/bin/env python3
"""consumer.py BUILD [--long]: tests that other projects can use the library, installed or from its sources.

Installs BUILD into a new folder, and builds programs outside this checkout, with find_package and with FetchContent.
The programs in first/ and second/ were written against earlier releases, and must still build and run unchanged.
Prints "N passed, N failed" last.
"""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
import urllib.request

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
THREE_NODES = """member 3 leads in term 1
member 1 applied: hello world
member 2 applied: hello world
member 3 applied: hello world
"""


class Consumer:
    def __init__(self, build, folder):
        self.build = build
        self.folder = folder
        self.prefix = folder / "installed"
        self.passed = self.failed = self.skipped = 0

    def check(self, ok, what, shown=""):
        self.passed += bool(ok)
        self.failed += not ok
        print(f"{'ok  ' if ok else 'FAIL'} {what}" + ("" if ok else f"\n{shown}"), flush=True)
        return ok

    def call(self, what, *words, expected=0):
        done = subprocess.run(list(map(str, words)), capture_output=True, text=True, check=False, timeout=900)
        shown = f"exit {done.returncode}\n{done.stdout[-4000:]}{done.stderr[-4000:]}"
        self.check(done.returncode == expected, what, shown)
        return done.stdout

    def project(self, what, source, *settings):
        """Configures and builds a project as its author would, without extra options."""
        built = self.folder / what.replace(" ", "-")
        self.call(f"{what}: configured", "cmake", "-S", source, "-B", built, "-G", "Ninja", *settings)
        self.call(f"{what}: built", "cmake", "--build", built)
        return built

    def installs(self):
        self.call("installed", "cmake", "--install", self.build, "--prefix", self.prefix)
        program = self.prefix / "bin/raftarium"
        version = self.call("it says its version", program, "--version")
        launcher = self.call("the launcher does", ROOT / "raftarium", "--version")
        self.check(version == launcher, "which is the same", version)
        scenario = self.prefix / "share/raftarium/scenarios/split_brain.json"
        self.check("S1" in self.call("it plays a scenario", program, "run", scenario), "and tells the story")
        for command in ("logs", "lesson", "exercise", "grade"):
            self.call(f"it has {command}", program, command, "--help")
        self.call("an unknown command is refused", program, "fly", expected=2)
        for path in ("share/man/man1/raftarium.1", "share/applications/raftarium.desktop",
                     "share/icons/hicolor/scalable/apps/raftarium.svg"):
            self.check((self.prefix / path).is_file(), path)
        told = self.call("the menu entry is valid", "desktop-file-validate",
                         self.prefix / "share/applications/raftarium.desktop")
        self.check(not told.strip(), "without a warning or a hint", told)

    def runs_a_cluster(self):
        with subprocess.Popen([self.prefix / "bin/raftarium", "cluster", "--data", self.folder / "cluster"],
                              stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as keeper:
            address = next((line.split()[2] for line in keeper.stdout if line.startswith("member 1")), None)
            shown = "no member"
            for _ in range(50):
                try:
                    wanted = urllib.request.Request(f"{address}/kv/greeting", b"hello", method="PUT")
                    shown = urllib.request.urlopen(wanted, timeout=5).read()
                    shown = urllib.request.urlopen(f"{address}/kv/greeting", timeout=5).read()
                    break
                except OSError as error:
                    shown = error
                    time.sleep(0.2)
            keeper.terminate()
            self.check(shown == b"hello", "it runs a cluster", shown)
            self.check(keeper.wait(20) == 0, "and stops it")

    def grades_elsewhere(self):
        """Runs the autograder's program alone, as root, in a folder without any libraries."""
        self.call("the autograder is written", ROOT / "raftarium", "grade", "--gradescope", self.folder)
        place = self.folder / "autograder"
        shutil.unpack_archive(self.folder / "autograder.zip", place)
        program = place / "raftarium"
        program.chmod(0o755)
        (place / "submission").mkdir()
        (place / "submission/essay.txt").write_text("hello", encoding="utf-8")
        if os.geteuid() == 0:
            self.call("it runs without any library", "chroot", place, "/raftarium", "grade", "/submission",
                      "--results", "/results.json", expected=1)
            results = (place / "results.json").read_text(encoding="utf-8")
            self.check("Nothing was submitted that can be graded" in results, "and writes results", results)
        else:
            print("skipped the autograder without any library: chroot needs root")
            self.skipped += 1

    def grades_programs(self):
        """Runs the autograder for programs as Gradescope does, on a hand-in that does not build."""
        place = self.folder / "programs"
        self.call("the autograder for programs is written", ROOT / "raftarium", "grade", "--programs", "--gradescope",
                  place)
        shutil.unpack_archive(place / "autograder.zip", place / "source")
        for name, text in (("source/stages", "reads\r\n"), ("submission/run.sh", ""), ("results/.keep", ""),
                           ("submission/build.sh", "echo raft.c:1: expected a semicolon; exit 1")):
            (place / name).parent.mkdir(exist_ok=True)
            (place / name).write_text(text, encoding="utf-8")
        self.call("it runs", "env", f"AUTOGRADER={place}", "sh", place / "source/run_autograder")
        results = (place / "results/results.json").read_text(encoding="utf-8")
        self.check("expected a semicolon" in results and "election" not in results, "and says why", results)

    def headers(self):
        include = self.prefix / "include/raftarium"
        return ";".join(sorted(str(path.relative_to(include)) for path in include.rglob("*.h")))

    def used_today(self):
        headers = f"-DHEADERS={self.headers()}"
        self.check("raft/raft.h" in headers and "base/check.h" not in headers, "public headers alone", headers)
        for what, setting in (("with find_package", f"-DCMAKE_PREFIX_PATH={self.prefix}"),
                              ("with FetchContent", f"-DRAFTARIUM_SOURCE={ROOT}")):
            built = self.project(what, HERE, setting, headers)
            said = self.call(f"{what}: runs", built / "consumer", self.folder / f"data-{built.name}")
            self.check(said == "hello\n", f"{what}: has what it wrote", said)

    def builds_alone(self, optimised):
        """The library without the laboratory, with all warnings as errors."""
        self.project("alone", ROOT, "-DRAFTARIUM_LAB=OFF", "-DCMAKE_COMPILE_WARNING_AS_ERROR=ON",
                     *([] if optimised else ["-DCMAKE_BUILD_TYPE=None"]))

    def used_as_first(self):
        built = self.project("as first offered", HERE / "first", f"-DRAFTARIUM={ROOT}")
        said = self.call("three members run", built / "three_nodes")
        self.check(said == THREE_NODES, "and agree", said)
        for value, version in (("one", 6), ("two", 12)):
            said = self.call("a kept store runs", built / "kept_store", self.folder / "kept", "key", value)
            wanted = f"read: {value}\n" + "".join(f"member {i}: {value}, version {version}\n" for i in (1, 2, 3))
            self.check(said == wanted, "and has everything", said)

    def used_as_second(self):
        """Continues on the files that the same program has written with the second release."""
        built = self.project("as in the second release", HERE / "second", f"-DCMAKE_PREFIX_PATH={self.prefix}")
        data = shutil.copytree(ROOT / "tests/released/second/counter", self.folder / "counter")
        for life, total in ((2, 110), (3, 165)):
            said = self.call("a state machine of its own runs", built / "counter", data, life)
            self.check(said == f"{total}\n", "and has everything", said)


def main():
    if len(sys.argv) < 2 or sys.argv[2:] not in ([], ["--long"]):
        sys.exit("consumer.py: expected one folder, of a build, and perhaps --long")
    with tempfile.TemporaryDirectory() as folder:
        consumer = Consumer(pathlib.Path(os.path.abspath(sys.argv[1])), pathlib.Path(folder))
        consumer.installs()
        consumer.runs_a_cluster()
        consumer.grades_elsewhere()
        consumer.grades_programs()
        consumer.used_today()
        consumer.builds_alone(optimised="--long" in sys.argv)
        consumer.used_as_first()
        consumer.used_as_second()
    skipped = f", {consumer.skipped} skipped" if consumer.skipped else ""
    print(f"{consumer.passed} passed, {consumer.failed} failed{skipped}")
    sys.exit(consumer.failed > 0)


if __name__ == "__main__":
    main()
