"""Tests that a program's grade depends neither on the LMS that delivers it nor on the machine that runs it."""
import hashlib
import io
import os
import re
import shutil
import subprocess
import sys
import time
import zipfile

import pytest

from check_support import (HERE, NOBODY, PYTHON, SYSTEM, grade, grading, has_namespaces, needs_system_python,
                           tarred, write)

REPOSITORY = HERE.parents[1]
SCRIPTS = REPOSITORY / "engine/tools/cli/autograder/programs"
PAPER = {"raft.py": (REPOSITORY / "assets/kit/python/raft.py").read_text(encoding="utf-8"),
         "paper_raft.py": (HERE / "paper_raft.py").read_text(encoding="utf-8")}

# Each server takes all the threads that it gets. Once all have done so, it prints what they got, and lists its /tmp.
GREEDY = """
import glob, json, os, sys, threading, time
me = json.loads(input())["body"]["node_id"]
open("/tmp/of_" + me, "w").close()
threading.stack_size(1 << 16)
try:
    while threading.active_count() < 600:
        threading.Thread(target=time.sleep, args=(60,), daemon=True).start()
except RuntimeError:
    pass
open(f"{me}.{threading.active_count()}", "w").close()
while len(glob.glob("n?.*")) < 3:
    time.sleep(0.01)
print("threads", *sorted(glob.glob("n?.*")), "tmp", *glob.glob("/tmp/of_*"), "end", file=sys.stderr, flush=True)
os.abort()
"""
# The JVM starts, which is when it would warn, and leaves the protocol to a Raft in Python.
JAVA = """
public class Raft {
  public static void main(String[] words) throws Exception {
    System.exit(new ProcessBuilder(words).inheritIO().start().waitFor());
  }
}
"""


def zipped(files):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


def on_one_core():
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})


def work(who, prefix=""):
    """A program that tells whose it is, if all its files are together under their own names."""
    return {f"{prefix}run.sh": "echo $(cat who.txt) runs >&2", f"{prefix}who.txt": who}


DOWNLOADS = (
    ("Moodle", lambda: {"Ada L_41_assignsubmission_file/lab.zip": zipped(work("ada", "lab/")),
                        "Ada L_41_assignsubmission_onlinetext/onlinetext.html": "See my archive.",
                        **work("ben", "Ben O_42_assignsubmission_file_/"),
                        **work("other ben", "Ben O_43_assignsubmission_file_"),
                        "Cy_44_assignsubmission_file/lab3.tar.gz": tarred({**work("cy", "./src/"), "../out": "x"}),
                        "Di_45_assignsubmission_file/cut.zip": zipped(work("di"))[:40],
                        "Ed_46_assignsubmission_file/big.tgz": tarred({"zeros": "0" * (65 << 20)})},
     {"Ada L_41": "| ada runs", "Ben O_42": "| ben runs", "Ben O_43": "| other ben runs", "Cy_44": "| cy runs",
      "Di_45": "cut.zip", "Ed_46": "big.tgz: expected at most 20000 files and 64 MiB"}),
    ("Canvas", lambda: {"lada_881_501_run.sh": work("")["run.sh"], "lada_881_502_who.txt": "ada",
                        "oben_LATE_882_503_run-1.sh": work("")["run.sh"], "oben_LATE_882_504_who-2.txt": "ben",
                        "xcy_883_505_my_lab.zip": zipped(work("cy")), "ydi_884_506_essay.pdf": "%PDF"},
     {"lada_881": "| ada runs", "oben_882": "| ben runs", "xcy_883": "| cy runs",
      "ydi_884": "expected one of the files"}),
    ("Blackboard", lambda: {**work("ada", "all/Lab_ada_attempt_2026-12-20-14-05-10_"),
                            "all/Lab_ada_attempt_2026-12-20-14-05-10.txt": "Name: Ada"},
     {"Lab_ada_2026-12-20-14-05-10": "| ada runs"}),
    ("teacher", lambda: {"lab_3_1_ada.zip": zipped(work("ada")), "lab_3_2_ben.zip": zipped(work("ben")),
                         "team_7_cy.zip": zipped(work("cy")), "notes_2026_fall.txt": "Lab 3"},
     {"lab_3_1_ada": "| ada runs", "lab_3_2_ben": "| ben runs", "team_7_cy": "| cy runs"}),
)


@pytest.mark.parametrize("lms, make_files, expected", DOWNLOADS, ids=[case[0] for case in DOWNLOADS])
def test_one_submission_for_each_student(space, lms, make_files, expected):
    files = make_files()
    write(space.folder, {f"{lms}.zip": zipped(files)})
    write(space.folder / lms, files)
    for path in (f"{lms}.zip", lms):
        told, _, errors = grade(space, f"{path} --stage election")
        assert told.keys() == expected.keys(), f"{told}\n{errors}"
        assert all(expected[name] in told[name] for name in told), f"{told}\n{errors}"


@needs_system_python
@pytest.mark.parametrize("user", ["this_user", "nobody"])
def test_each_server_has_its_own_tmp_and_thread_limit(space, user):
    if not has_namespaces():
        pytest.skip("a /tmp and a process limit for each server: this system allows no user namespaces")
    place = space.folder / "apart"
    write(place, {"greedy/raft.py": GREEDY})
    how = {}
    if user == "nobody":
        if os.geteuid() != 0:
            pytest.skip("only root can grade as another user")
        space.folder.chmod(0o755)
        how = {"cli": shutil.copy(space.cli, place), **NOBODY}
    told, _, errors = grade(space, "greedy --stage election", cwd=place, **how)
    shown = told.get("greedy", errors)
    threads = [int(count) for count in re.findall(r" n\d\.(\d+)", shown)[:3]]
    assert len(threads) == 3 and all(500 < count <= 512 for count in threads), shown
    assert "tmp /tmp/of_n1 end" in shown, shown
    assert "n1 was killed by signal 6 (Aborted)" in shown, shown


@needs_system_python
def test_signals(space):
    abort = f"{PYTHON} -S -c 'import os; os.abort()'"
    write(space.folder / "ends", {"abort/run.sh": f"exec {abort}", "shell/run.sh": f"{abort}; exit $?",
                                  "term/run.sh": "kill -TERM $$; sleep 5", "exit/run.sh": "exit 3"})
    told, _, _ = grade(space, "ends --stage election")
    for name, words in (("abort", "killed by signal 6"), ("shell", "a shell's status for signal 6"),
                        ("term", "killed by signal 15"), ("exit", "ended with exit status 3")):
        assert words in told.get(name, ""), told


@needs_system_python
def test_java(space, long):
    if not shutil.which("javac", path=SYSTEM["PATH"]):
        pytest.skip("grading a Java program: javac is not installed")
    # The short test stops after init_ok: a program in real time has started well, but cannot play the stages.
    node = "paper_raft.py" if long else "odd_node.py real"
    write(space.folder / "java", {
        **PAPER, "odd_node.py": (HERE / "odd_node.py").read_bytes(), "Raft.java": JAVA, "build.sh": "javac Raft.java",
        "run.sh": f"exec java -XX:+UsePerfData Raft {PYTHON} -S {node}"})
    told, scores, errors = grade(space, "java --stage election")
    assert scores == {"java": 16} if long else "the stages need virtual time" in told.get("java", ""), (told, errors)


@needs_system_python
def test_jobs(space):
    write(space.folder / "flawed", {**PAPER, "run.sh": f"exec {PYTHON} -S paper_raft.py answer_before_commit"})
    *one, one_errors = grade(space, "flawed --stage replication", preexec_fn=on_one_core)
    *many, many_errors = grade(space, "flawed --stage replication --jobs 6")
    assert "jobs: 1\n" in one_errors and "jobs: 6\n" in many_errors, one_errors + many_errors
    assert one == many and 0 < one[1].get("flawed", 0) < 16
    space.call("grade flawed --jobs 2", [], 2, "--programs")


@pytest.mark.long  # depends on the real speed; tests/unit/cli/time_limit_test.cpp does not
def test_shared_core(space):
    """Nine servers on one core need 0.2 s each to start, so that none has started when the limit of 1 s is over."""
    space.scenario("nine", cluster={"members": 9})
    slow = ("import runpy, sys, time\nwhile time.process_time() < 0.2: pass\n"
            "sys.argv.pop(0)\nrunpy.run_path(sys.argv[0])")
    done = subprocess.run([space.cli, "check", "nine.json", "--answer-timeout", "1s", "--", sys.executable, "-S", "-c",
                           slow, HERE / "odd_node.py", "dies"], cwd=space.folder, preexec_fn=on_one_core,
                          capture_output=True, text=True, check=False)
    assert "n2 | KeyError: 'no such peer'" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("out", ["so_far.csv", "csv"])
def test_results_as_they_come(space, out):
    write(space.folder / "slow", {"ada/run.sh": "exit 3", "ben/run.sh": "", "ben/build.sh": "sleep 60"})
    printed = space.folder / "printed.txt"
    table = printed if out == "csv" else space.folder / out
    words = [space.cli, *grading().split(), "slow", "--stage", "reads", "--out", out]
    with printed.open("w") as file, subprocess.Popen(words, cwd=space.folder, stdout=file,
                                                     stderr=subprocess.DEVNULL) as process:
        until = time.monotonic() + 30
        while time.monotonic() < until and not (table.exists() and "ada," in space.text(table)):
            time.sleep(0.02)
        was_running = process.poll() is None
        process.terminate()
    rows = space.text(table).splitlines()[1:] if table.exists() else [""]
    assert was_running
    assert rows[0].startswith("ada,0,0,16,")
    assert rows[1:] == ([] if out == "csv" else ["ben,,,16,not graded yet"])


@pytest.fixture
def place(space):
    """The folder of an autograder, with mocks of apt-get and curl."""
    place = space.folder / "gradescope"
    write(place, {"go/bin/go": "#!/bin/sh\necho the chosen Go\n"})
    (place / "go/bin/go").chmod(0o755)
    release = subprocess.run(["tar", "-cz", "--remove-files", "go"], capture_output=True, check=True, cwd=place).stdout
    write(place, {"go_release.tar.gz": release, "mocks/apt-get": "#!/bin/sh\n",
                  "mocks/curl": '#!/bin/sh\necho "$@"; cp go_release.tar.gz go.tar.gz\n',
                  "source/raftarium": "#!/bin/sh\ngo version > results/results.json || true\n", "results/.keep": ""})
    for script in ("mocks/apt-get", "mocks/curl"):
        (place / script).chmod(0o755)
    return place


def run_script(place, script):
    return subprocess.run(["sh", SCRIPTS / script], capture_output=True, text=True, check=False,
                          env={"AUTOGRADER": str(place), "PATH": f"{place}/mocks:{SYSTEM['PATH']}"})


def test_autograder_refuses_a_go_with_another_checksum(place):
    setup = run_script(place, "setup.sh")
    assert setup.returncode == 1 and "expected the SHA-256 sum" in setup.stderr and not (place / "go").exists(), setup


def test_autograder_grades_with_the_go_that_the_guide_states(space, place):
    release = (place / "go_release.tar.gz").read_bytes()
    script = (SCRIPTS / "setup.sh").read_text(encoding="utf-8")
    write(place, {"setup.sh": re.sub("(?<=go_sha256=).*", hashlib.sha256(release).hexdigest(), script)})
    setup = run_script(place, place / "setup.sh")
    version = re.search(r"/go(1\.(\d+)\.\d+)\.linux-amd64", setup.stdout)
    guide = (REPOSITORY / "assets/kit/README.md").read_text(encoding="utf-8")
    assert setup.returncode == 0 and version and int(version[2]) >= 25 and f"Go {version[1]}" in guide, setup
    run_script(place, "run_autograder")
    assert space.text(place / "results/results.json") == "the chosen Go\n"


def test_autograder_for_another_processor(space, place):
    cli = shutil.copy(space.cli, place)
    for processor, machine in (("x86-64", 62), ("ARM", 183)):
        header = b"\x7fELF\2\1\1" + bytes(9) + bytes([2, 0, machine, 0]) + bytes(44)
        write(place, {"autograder_programs.zip": zipped({"raftarium": header})})
        done = subprocess.run([cli, "grade", "--programs", "--gradescope", place / "out"], capture_output=True,
                              text=True, check=False)
        warns = "built for ARM and will not run on Gradescope" in done.stderr
        assert done.returncode == 0 and (warns if processor == "ARM" else not done.stderr), done
    write(place, {"source/raftarium": header})
    setup = run_script(place, "setup.sh")
    assert setup.returncode == 1 and "does not run on" in setup.stderr, setup
