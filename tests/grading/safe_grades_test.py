"""Grading lowers and blanks no grade unless it is asked to, and guesses neither the maximum nor the assignment."""
import csv
import io
import json
import os
import pathlib
import shutil
import subprocess
import zipfile

import pytest

from command_line import ROOT, write

FILES = ROOT / "tests/grading/files"
ADA, BEN = FILES / "ada.json", FILES / "ben_0012345.json"  # they solve three and two of the week's three exercises
WEEK = "?set=longest_log+split_vote+four_servers&title=Week+3"
# An export's heading for the grades, its text above the students, and a student's row. Each column has 6 points.
EXPORTS = {
    "Canvas": ("Week 3 (7)", "Student,ID,SIS Login ID,Section,Quiz (6),{}\nPoints Possible,,,,90,6\n",
               "{name},{name}1,{id},A,77,{grade}\n"),
    "Moodle": ("Assignment: Week 3 (Real)", "First name,ID number,Quiz: Quiz (Real),{}\n", "{name},{id},77,{grade}\n"),
    "worksheet": ("Grade", "Full name,ID number,{},Maximum Grade\n", "{name},{id},{grade},6.00\n"),
    "Blackboard": ("Week 3 [Total Pts: 6 Score] |2", "First Name,Username,Quiz [Total Pts: 90 Score] |1,{}\n",
                   "{name},{id},77,{grade}\n"),
    "Brightspace": ("Week 3 Points Grade <Numeric MaxPoints:6>",
                    "First Name,OrgDefinedId,Quiz Points Grade <Numeric MaxPoints:90>,{},End-of-Line Indicator\n",
                    "{name},{id},77,{grade},#\n"),
    "Brightspace by email": ("Week 3 Points Grade <Numeric MaxPoints:6>",
                             "First Name,Email,Quiz Text Grade <Text>,{},End-of-Line Indicator\n",
                             "{name},{id},77,{grade},#\n"),
    "spreadsheet": ("Week 3", "Name,Login,Quiz,{}\n", "{name},{id},77,{grade}\n"),
}
IDS = {"Ada": "ada.lovelace+raft@example.org", "Ben": "0012345", "Cy": "cy@example.org", "Di": "di@example.org"}
IMPORT_EVERY_CELL = ("Canvas", "Blackboard", "Brightspace", "Brightspace by email")


@pytest.fixture
def grade(cli, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    return lambda *words, program=cli: subprocess.run([program, "grade", *map(str, words)], capture_output=True,
                                                      encoding="utf-8", check=False)


def export(lms, **grades):
    heading, top, row = EXPORTS[lms]
    rows = (row.format(name=name, id=IDS[name], grade=f'"{cell}"') for name, cell in grades.items())
    return write("export.csv", top.format(heading) + "".join(rows))


def column(text, heading):
    rows = list(csv.DictReader(io.StringIO(text)))
    return {name: row[heading] for row in rows for name, key in IDS.items() if key in row.values()}


def graded(grade, lms, cells, *words):
    done = grade(*words, "--roster", export(lms, **cells), "--set", WEEK, "--points", 6, "--out", "csv")
    assert done.returncode == 0, done
    return column(done.stdout, EXPORTS[lms][0]), done.stderr


@pytest.mark.parametrize("lms", EXPORTS)
def test_a_late_file_changes_no_other_grade(grade, lms):
    grades, told = graded(grade, lms, {"Ada": "5.50", "Ben": "", "Cy": "B+", "Di": ""}, BEN)
    # The others may have got a grade since the export, which their old cells would undo.
    assert grades == {"Ben": "4", **({} if lms in IMPORT_EVERY_CELL else {"Ada": "5.50", "Cy": "B+", "Di": ""})}
    assert "kept for 2 students without a submission" in told and "--zero-missing" in told, told


@pytest.mark.parametrize("cell", ["5", "4.01", "4,5", " 6.00000", "A-", "complete", "85%", "1,000", "1E+01", "-1"])
def test_a_grade_is_lowered_only_on_request(grade, cell):
    grades, told = graded(grade, "Canvas", {"Ada": "6", "Ben": cell}, BEN)
    assert grades == {} and f"Ben: keeps {cell}, although the submission earns 4" in told, told
    grades, told = graded(grade, "Canvas", {"Ada": "6", "Ben": cell}, BEN, "--lower-grades")
    assert grades == {"Ben": "4"} and f"Ben: changed from {cell} to 4" in told, told


def test_a_raised_grade_is_listed_and_an_equal_one_is_not(grade):
    grades, told = graded(grade, "Canvas", {"Ada": "6.00", "Ben": "1"}, ADA, BEN)
    assert grades == {"Ada": "6.00", "Ben": "4"} and "Ben: raised from 1 to 4" in told and "Ada" not in told, told


def test_another_maximum_than_the_rosters_is_a_conflict(grade):
    asked = (BEN, "--roster", export("Canvas", Ben=""), "--set", WEEK, "--out", "csv")
    assert "The roster's maximum is 6, but the new grades are out of 100" in grade(*asked, "--points", 100).stderr
    assert "maximum" not in grade(*asked, "--points", 6).stderr


def test_the_details_of_an_earlier_table_are_kept_too(grade, tmp_path):
    asked = ("--roster", export("Canvas", Ada="", Ben=""), "--set", WEEK, "--out", "g.csv")
    grade(ADA, *asked)
    first = (tmp_path / "g.details.csv").read_bytes()
    assert "g.details.backup-1.csv" in grade(BEN, *asked).stderr
    assert (tmp_path / "g.details.backup-1.csv").read_bytes() == first


def test_missing_submissions_get_zero_on_request(grade):
    cells = {"Ada": "5", "Ben": "", "Cy": "EX", "Di": ""}
    grades, told = graded(grade, "Canvas", cells, BEN, "--zero-missing")
    assert grades == {"Ben": "4", "Di": "0"} and "Ada: keeps 5" in told, told
    grades, told = graded(grade, "Canvas", cells, BEN, "--zero-missing", "--lower-grades")
    assert grades == {"Ada": "0", "Ben": "4", "Di": "0"} and "Ada: changed from 5 to 0" in told, told


@pytest.mark.parametrize("more, of_ben", [([], "3"), (["--set", WEEK.partition("&")[0]], "2")])
def test_a_saved_table_without_a_grade_column_keeps_its_results(grade, more, of_ben):
    roster = write("class.csv", "Name,Login\n" + "".join(f"{name},{key}\n" for name, key in IDS.items()))
    first = grade(ADA, "--roster", roster, *more, "--out", "csv").stdout
    second = grade(BEN, "--roster", write("saved.csv", first), *more, "--out", "csv").stdout
    assert column(second, "solved") == {"Ada": "3", "Ben": of_ben, "Cy": "0", "Di": "0"}, second
    assert column(second, "longest_log")["Ada"] == "1" and column(second, "remarks")["Ada"] == "", second


@pytest.mark.parametrize("option, out", [
    ("--out", "export.csv"), ("--out", "new/../export.csv"), ("--out", "symbolic.csv"), ("--out", "hard.csv"),
    ("--out", "twin.csv"), ("--out", "here/export.csv"), ("--results", "new/../symbolic.json")])
def test_the_roster_is_never_overwritten(grade, option, out):
    roster = pathlib.Path(export("Canvas", Ada="5", Ben=""))
    before = roster.read_bytes()
    for name in ("symbolic.csv", "symbolic.json", "twin.details.csv"):
        os.symlink(roster, name)
    os.link(roster, "hard.csv")
    os.symlink(".", "here")
    done = grade(BEN, "--roster", roster, "--set", WEEK, option, out)
    assert done.returncode == 2 and "--roster" in done.stderr and roster.read_bytes() == before, done


@pytest.mark.parametrize("out", ["grades.csv", "grades.json"])
def test_an_earlier_table_is_kept(grade, tmp_path, out):
    table = tmp_path / out
    late = shutil.copy(BEN, tmp_path)
    grade(ADA, "--out", out)
    first = table.read_bytes()
    assert "backup-1" in grade(late, "--out", out).stderr
    again = grade(tmp_path, "--out", out)
    assert again.returncode == 0 and "backup" not in again.stderr, again
    assert [file.read_bytes() for file in tmp_path.glob("grades.backup-*")] == [first] != [table.read_bytes()]


@pytest.mark.parametrize("roster", [
    "ID number,Assignment: Week 3 (Real)\n0012345,-\n", "ID number,Assignment: Third week (Real)\n0012345,-\n",
    "ID-Nummer;Aufgabe: Week 3 (Punkte)\n0012345;-\n", "Login,Week 3\n0012345,\n",
    "Student,SIS Login ID,Week 3 (7)\nBen,0012345,\n"])
def test_an_unknown_maximum_is_asked_for(grade, roster):
    asked = [BEN, "--roster", write("export.csv", roster), "--set", WEEK, "--out", "csv"]
    done = grade(*asked)
    assert (done.returncode, done.stdout) == (2, "") and "--points" in done.stderr, done
    assert "66.67" in grade(*asked, "--points", 100).stdout.replace("66,67", "66.67")


@pytest.mark.parametrize("submission", [BEN, ROOT / "tests/released/eighth/submission.json"])
def test_an_unknown_assignment_is_asked_for(grade, submission):
    """Otherwise Ben's own exercises would be all that count. The other file names a link that its student can edit."""
    student = json.loads(submission.read_text(encoding="utf-8"))["student"]
    roster = write("export.csv", f"Student,SIS Login ID,Week 3 (7)\nPoints Possible,,6\nLate,{student},\n")
    done = grade(submission, "--roster", roster, "--column", "Week 3", "--out", "csv")
    assert (done.returncode, done.stdout) == (2, "") and "Give its link with --set" in done.stderr, done


@pytest.mark.parametrize("lms", IMPORT_EVERY_CELL)
def test_no_file_has_the_grades_of_another_assignment(grade, tmp_path, lms):
    grade(BEN, "--roster", export(lms, Ada="", Ben="1"), "--set", WEEK, "--out", "grades.csv")
    table, details = ((tmp_path / name).read_text(encoding="utf-8") for name in ("grades.csv", "grades.details.csv"))
    assert "Quiz" not in table + details and "Week 3" not in details, (table, details)
    assert column(details, "remarks") == {"Ada": "No submission", "Ben": ""}, details


def test_the_autograder_has_the_teachers_assignment(grade, cli, tmp_path):
    """The build's archive has a static program. This one has the same scripts, and the usual program."""
    program = shutil.copy(cli, tmp_path)
    with zipfile.ZipFile("autograder.zip", "w", zipfile.ZIP_DEFLATED) as archive:
        archive.write(ROOT / "engine/tools/cli/autograder/run_autograder", "run_autograder")
        archive.writestr("raftarium", f'#!/bin/sh\nexec "{program}" "$@"\n')
    for wrong, said in (([], "add --set"), (["--set", "?set=longest_lgo"], 'did you mean "longest_log"')):
        done = grade("--gradescope", "out", *wrong, program=program)
        assert done.returncode == 2 and said in done.stderr and not (tmp_path / "out").exists(), done
    (tmp_path / "own").mkdir()
    shutil.copy(ROOT / "assets/exercises/stale_read.json", "own/mine.json")
    roster = write("class.csv", "Email,SID\nben.okri@example.org,0012345\n")
    done = grade("--gradescope", "out", "--set", "?set=longest_log+mine", "--exercises", "own", "--roster", roster,
                 program=program)
    assert done.returncode == 0, done
    shutil.unpack_archive("out/autograder.zip", "source")
    (tmp_path / "submission").mkdir()
    shutil.copy(BEN, "submission")
    shutil.copy(FILES / "submission_metadata.json", ".")
    subprocess.run(["sh", "source/run_autograder"], env={**os.environ, "AUTOGRADER": str(tmp_path)}, check=True)
    tests = json.loads((tmp_path / "results/results.json").read_text(encoding="utf-8"))["tests"]
    assert {test["name"]: test["score"] for test in tests} == {"longest_log": 1, "mine": 0}
