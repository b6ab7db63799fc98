"""Tests that a program's grade depends neither on the LMS that delivers it nor on the machine that runs it."""
import hashlib
import io
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import time
import zipfile

import go_lab

HERE = pathlib.Path(__file__).resolve().parent
REPOSITORY = HERE.parents[1]
SCRIPTS = REPOSITORY / "engine/tools/cli/autograder/programs"
PYTHON = "/usr/bin/python3"  # programs may run as another user, who needs a Python of the system
SYSTEM = {**os.environ, "PATH": "/usr/bin:/bin"}
NOBODY = {"user": 65534, "group": 65534, "extra_groups": []}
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


def write(folder, files):
    for name, content in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(content if isinstance(content, bytes) else content.encode())


def zipped(files):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


def tarred(files):
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        for name, text in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(text)
            archive.addfile(entry, io.BytesIO(text.encode()))
    return packed.getvalue()


def grade(checks, line, cli=None, **how):
    """Returns the feedback of each submission, its score, and the standard error."""
    done = subprocess.run([cli or checks.cli, "grade", "--programs", "--out", "json", *line.split()],
                          capture_output=True, text=True, check=False, **{"cwd": checks.folder, "env": SYSTEM, **how})
    grades = json.loads(done.stdout or "[]")
    return ({one["name"]: "".join(test["output"] for test in one["tests"]) for one in grades},
            {one["name"]: one["score"] for one in grades}, done.stderr)


def on_one_core():
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})


def has_namespaces():
    probe = ["unshare", "--user", "--map-root-user", "--net", "--pid", "--mount", "true"]
    return shutil.which("unshare") and subprocess.run(probe, capture_output=True, check=False, cwd="/",
                                                      **(NOBODY if os.geteuid() == 0 else {})).returncode == 0


def downloads(checks):
    def work(who, prefix=""):
        """A program that tells whose it is, if all its files are together under their own names."""
        return {f"{prefix}run.sh": "echo $(cat who.txt) runs >&2", f"{prefix}who.txt": who}

    for lms, files, expected in (
            ("Moodle", {"Ada L_41_assignsubmission_file/lab.zip": zipped(work("ada", "lab/")),
                        "Ada L_41_assignsubmission_onlinetext/onlinetext.html": "See my archive.",
                        **work("ben", "Ben O_42_assignsubmission_file_/"),
                        **work("other ben", "Ben O_43_assignsubmission_file_"),
                        "Cy_44_assignsubmission_file/lab3.tar.gz": tarred({**work("cy", "./src/"), "../out": "x"}),
                        "Di_45_assignsubmission_file/cut.zip": zipped(work("di"))[:40],
                        "Ed_46_assignsubmission_file/big.tgz": tarred({"zeros": "0" * (65 << 20)})},
             {"Ada L_41": "| ada runs", "Ben O_42": "| ben runs", "Ben O_43": "| other ben runs", "Cy_44": "| cy runs",
              "Di_45": "cut.zip", "Ed_46": "big.tgz: expected at most 20000 files and 64 MiB"}),
            ("Canvas", {"lada_881_501_run.sh": work("")["run.sh"], "lada_881_502_who.txt": "ada",
                        "oben_LATE_882_503_run-1.sh": work("")["run.sh"], "oben_LATE_882_504_who-2.txt": "ben",
                        "xcy_883_505_my_lab.zip": zipped(work("cy")), "ydi_884_506_essay.pdf": "%PDF"},
             {"lada_881": "| ada runs", "oben_882": "| ben runs", "xcy_883": "| cy runs",
              "ydi_884": "expected one of the files"}),
            ("Blackboard", {**work("ada", "all/Lab_ada_attempt_2026-12-20-14-05-10_"),
                            "all/Lab_ada_attempt_2026-12-20-14-05-10.txt": "Name: Ada"},
             {"Lab_ada_2026-12-20-14-05-10": "| ada runs"}),
            ("teacher", {"lab_3_1_ada.zip": zipped(work("ada")), "lab_3_2_ben.zip": zipped(work("ben")),
                         "team_7_cy.zip": zipped(work("cy")), "notes_2026_fall.txt": "Lab 3"},
             {"lab_3_1_ada": "| ada runs", "lab_3_2_ben": "| ben runs", "team_7_cy": "| cy runs"})):
        write(checks.folder, {f"{lms}.zip": zipped(files)})
        write(checks.folder / lms, files)
        for path in (f"{lms}.zip", lms):
            told, _, errors = grade(checks, f"{path} --stage election")
            checks.check(told.keys() == expected.keys() and all(expected[name] in told[name] for name in told),
                         f"{path} has one submission for each student", f"{told}\n{errors}")


def servers_apart(checks):
    if not has_namespaces():
        checks.skip("a /tmp and a process limit for each server: this system allows no user namespaces")
        return
    place = checks.folder / "apart"
    write(place, {"greedy/raft.py": GREEDY})
    users = {"this user": {}}
    if os.geteuid() == 0:
        checks.folder.chmod(0o755)
        users["nobody"] = {"cli": shutil.copy(checks.cli, place), **NOBODY}
    for user, how in users.items():
        told, _, errors = grade(checks, "greedy --stage election", cwd=place, **how)
        shown = told.get("greedy", errors)
        threads = [int(count) for count in re.findall(r" n\d\.(\d+)", shown)[:3]]
        checks.check(len(threads) == 3 and all(500 < count <= 512 for count in threads),
                     f"each server has its own limit of 512 threads, graded by {user}", shown)
        checks.check("tmp /tmp/of_n1 end" in shown, f"each server has its own /tmp, graded by {user}", shown)
        checks.check("n1 was killed by signal 6 (Aborted)" in shown, f"abort() is signal 6, graded by {user}", shown)


def signals(checks):
    abort = f"{PYTHON} -S -c 'import os; os.abort()'"
    write(checks.folder / "ends", {"abort/run.sh": f"exec {abort}", "shell/run.sh": f"{abort}; exit $?",
                                   "term/run.sh": "kill -TERM $$; sleep 5", "exit/run.sh": "exit 3"})
    told, _, _ = grade(checks, "ends --stage election")
    for name, words in (("abort", "killed by signal 6"), ("shell", "a shell's status for signal 6"),
                        ("term", "killed by signal 15"), ("exit", "ended with exit status 3")):
        checks.check(words in told.get(name, ""), f"the end of a program: {words}", told)


def java(checks):
    if not shutil.which("javac", path=SYSTEM["PATH"]):
        checks.skip("grading a Java program: javac is not installed")
        return
    # The short test stops after init_ok: a program in real time has started well, but cannot play the stages.
    node = "paper_raft.py" if checks.long else "odd_node.py real"
    write(checks.folder / "java", {
        **PAPER, "odd_node.py": (HERE / "odd_node.py").read_bytes(), "Raft.java": JAVA, "build.sh": "javac Raft.java",
        "run.sh": f"exec java -XX:+UsePerfData Raft {PYTHON} -S {node}"})
    told, scores, errors = grade(checks, "java --stage election")
    checks.check(scores == {"java": 16} if checks.long else "the stages need virtual time" in told.get("java", ""),
                 "a Java program gets its points" if checks.long else "three JVMs start", f"{told}\n{errors}")


def jobs(checks):
    write(checks.folder / "flawed", {**PAPER, "run.sh": f"exec {PYTHON} -S paper_raft.py answer_before_commit"})
    *one, one_errors = grade(checks, "flawed --stage replication", preexec_fn=on_one_core)
    *many, many_errors = grade(checks, "flawed --stage replication --jobs 6")
    checks.check("jobs: 1\n" in one_errors and "jobs: 6\n" in many_errors, "the jobs follow the affinity and --jobs",
                 one_errors + many_errors)
    checks.check(one == many and 0 < one[1].get("flawed", 0) < 16, "one job and six give the same points and verdicts",
                 f"{one}\n{many}")
    checks.call("grade flawed --jobs 2", [], 2, "--programs")


def shared_core(checks):
    """Nine servers on one core need 0.2 s each to start, so that none has started when the limit of 1 s is over."""
    checks.scenario("nine", cluster={"members": 9})
    slow = ("import runpy, sys, time\nwhile time.process_time() < 0.2: pass\n"
            "sys.argv.pop(0)\nrunpy.run_path(sys.argv[0])")
    done = subprocess.run([checks.cli, "check", "nine.json", "--answer-timeout", "1s", "--", sys.executable, "-S", "-c",
                           slow, HERE / "odd_node.py", "dies"], cwd=checks.folder, preexec_fn=on_one_core,
                          capture_output=True, text=True, check=False)
    checks.check("n2 | KeyError: 'no such peer'" in done.stdout, "a ninth of a core gets more time",
                 done.stdout + done.stderr)


def results_as_they_come(checks):
    write(checks.folder / "slow", {"ada/run.sh": "exit 3", "ben/run.sh": "", "ben/build.sh": "sleep 60"})
    for out in ("so_far.csv", "csv"):
        printed = checks.folder / "printed.txt"
        table = printed if out == "csv" else checks.folder / out
        words = [checks.cli, "grade", "--programs", "slow", "--stage", "reads", "--out", out]
        with printed.open("w") as file, subprocess.Popen(words, cwd=checks.folder, stdout=file,
                                                         stderr=subprocess.DEVNULL) as process:
            until = time.monotonic() + 30
            while time.monotonic() < until and not (table.exists() and "ada," in checks.text(table)):
                time.sleep(0.02)
            was_running = process.poll() is None
            process.terminate()
        rows = checks.text(table).splitlines()[1:] if table.exists() else [""]
        checks.check(was_running and rows[0].startswith("ada,0,0,16,")
                     and rows[1:] == ([] if out == "csv" else ["ben,,,16,not graded yet"]),
                     f"--out {out} has the first grade while the second is under way", rows)


def autograder(checks):
    place = checks.folder / "gradescope"
    write(place, {"go/bin/go": "#!/bin/sh\necho the chosen Go\n"})
    (place / "go/bin/go").chmod(0o755)
    release = subprocess.run(["tar", "-cz", "--remove-files", "go"], capture_output=True, check=True, cwd=place).stdout
    write(place, {"go_release.tar.gz": release, "mocks/apt-get": "#!/bin/sh\n",
                  "mocks/curl": '#!/bin/sh\necho "$@"; cp go_release.tar.gz go.tar.gz\n',
                  "source/raftarium": "#!/bin/sh\ngo version > results/results.json || true\n", "results/.keep": ""})
    for script in ("mocks/apt-get", "mocks/curl"):
        (place / script).chmod(0o755)

    def call(script):
        return subprocess.run(["sh", SCRIPTS / script], capture_output=True, text=True, check=False,
                              env={"AUTOGRADER": str(place), "PATH": f"{place}/mocks:{SYSTEM['PATH']}"})

    setup = call("setup.sh")
    checks.check(setup.returncode == 1 and "expected the SHA-256 sum" in setup.stderr and not (place / "go").exists(),
                 "the autograder refuses a Go with another checksum", setup)
    script = (SCRIPTS / "setup.sh").read_text(encoding="utf-8")
    write(place, {"setup.sh": re.sub("(?<=go_sha256=).*", hashlib.sha256(release).hexdigest(), script)})
    setup = call(place / "setup.sh")
    version = re.search(r"/go(1\.(\d+)\.\d+)\.linux-amd64", setup.stdout)
    guide = (REPOSITORY / "assets/kit/README.md").read_text(encoding="utf-8")
    checks.check(setup.returncode == 0 and version and int(version[2]) >= 25 and f"Go {version[1]}" in guide,
                 "the autograder installs the Go that the guide states", setup)
    call("run_autograder")
    checks.check(checks.text(place / "results/results.json") == "the chosen Go\n", "and grades with it")

    cli = shutil.copy(checks.cli, place)
    for processor, machine in (("x86-64", 62), ("ARM", 183)):
        header = b"\x7fELF\2\1\1" + bytes(9) + bytes([2, 0, machine, 0]) + bytes(44)
        write(place, {"autograder_programs.zip": zipped({"raftarium": header})})
        done = subprocess.run([cli, "grade", "--programs", "--gradescope", place / "out"], capture_output=True,
                              text=True, check=False)
        warns = "built for ARM and will not run on Gradescope" in done.stderr
        checks.check(done.returncode == 0 and (warns if processor == "ARM" else not done.stderr),
                     f"an autograder for {processor} gets {'a' if processor == 'ARM' else 'no'} warning", done)
    write(place, {"source/raftarium": header})
    setup = call("setup.sh")
    checks.check(setup.returncode == 1 and "does not run on" in setup.stderr, "and its setup says why it fails", setup)


def lab_solutions(checks):
    place = checks.folder / "labs"
    checks.folder.chmod(0o755)  # the build may run as another user
    checkout = {"src/raft1/raft.go": go_lab.SOLUTION, "src/raft1/run.sh": "go test", "notes/todo.txt": "3D"}
    write(place, {**{f"class/ada/{name}": text for name, text in checkout.items()},
                  "class/Ben_42_assignsubmission_file/lab3a-handin.tar.gz": tarred(checkout),
                  "class/cy_883_505_raft-1.go": go_lab.SOLUTION, "old/go": "#!/bin/sh\necho go1.17.2; echo /\n"})
    (place / "old/go").chmod(0o755)
    for path, names in (("class", {"ada", "Ben_42", "cy_883"}), ("class/ada", {"ada"})):
        told, _, errors = grade(checks, f"labs/{path} --stage election", env={"PATH": f"{place}/old:/usr/bin:/bin"})
        checks.check(told.keys() == names and all("expected Go 1.18 or newer" in one for one in told.values()),
                     f"{path} has 6.5840 solutions, which need a newer Go", f"{told}\n{errors}")
    if not checks.long:  # a confined build has no cache, so it compiles the standard library
        return
    go = go_lab.recent_go(checks)
    if not go:
        checks.skip("grading a 6.5840 solution: there is no Go 1.25 or 1.26")
        return
    told, scores, errors = grade(checks, "labs/class --stage election", env={"PATH": f"{go}:/usr/bin:/bin"})
    checks.check(scores == {"ada": 16, "Ben_42": 16, "cy_883": 16}, "6.5840 solutions get their points",
                 f"{told}\n{errors}")


def run_all(checks):
    for test in (downloads, results_as_they_come, autograder, lab_solutions):
        test(checks)
    if checks.long:  # depends on the real speed; tests/unit/cli/time_limit_test.cpp does not
        shared_core(checks)
    for test in (servers_apart, signals, java, jobs):
        if os.path.exists(PYTHON):
            test(checks)
        else:
            checks.skip(f"{test.__name__}: there is no {PYTHON}")
