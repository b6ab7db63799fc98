"""Checks that this build opens what the third and later releases wrote. Each release has a folder with a README."""
import gzip
import json
import pathlib
import shutil
import sys

import pytest

from command_line import BUILT_IN, json_lines, read_json, write

HERE = pathlib.Path(__file__).resolve().parent
# The folder of each release, and its newest scenario version.
VERSIONS = {HERE / "third": 6, HERE / "fourth": 7, HERE / "fifth": 8, HERE / "sixth": 8}
PAPER_RAFT = [sys.executable, "-B", "-S", str(HERE / "third_paper_raft.py")]
# The lines of a `check` recording that make up its run. The other lines have texts that may be reworded.
RUN_LINES = ("sent", "arrived", "lost", "tick", "told")
# Recordings whose runs hit a bug that has been fixed since: today's digest.
CORRECTED = {HERE / "third/recordings/faults_532.json": "67ac5f532626f920"}
CHAPTERS = sorted(file.relative_to(HERE).as_posix() for file in HERE.glob("*/chapters/*.md"))
FAULTY_CHAPTERS = ("eighth/chapters/attack.md", "eighth/chapters/false_check.md")
MOVES = {"deliver", "drop", "delay", "duplicate", "drop_all", "heartbeat", "check_quorum", "finish_sync", "retry",
         "abort_transfer", "operate"}


def since(first, pattern=None):
    """Runs a test for each `release` from `first` on, or for each `file` of those that matches the pattern."""
    paths = list(VERSIONS)[list(VERSIONS).index(HERE / first):]
    if pattern:
        assert all(any(release.glob(pattern)) for release in paths), f"a release has no {pattern}"
        paths = [file for release in paths for file in sorted(release.glob(pattern))]
    return pytest.mark.parametrize("file" if pattern else "release", paths, ids=lambda one: str(one.relative_to(HERE)))


def run_in(recording):
    lines = json_lines(recording.read_text(encoding="utf-8"))
    return [line for line in lines[1:] if line["is"] in RUN_LINES]


def figures_in(value, path=""):
    """All values of a JSON document by their paths, except texts, which may be reworded."""
    if isinstance(value, (dict, list)):
        items = value.items() if isinstance(value, dict) else enumerate(value)
        return {at: figure for key, item in items for at, figure in figures_in(item, f"{path}/{key}").items()}
    return {} if isinstance(value, str) else {path: value}


def digest_of(call, file):
    return call.json(["run", "--json", file], None)["digest"]


def check_fields(expected, got, names):
    assert {name: got.get(name, "missing") for name in names} == {name: expected[name] for name in names}


def check_figures(call, results, *arguments):
    """Later releases may add figures to `results`, but must keep each one that it has."""
    then = figures_in(read_json(results)["variants"])
    assert then
    check_fields(then, figures_in(call.json(["measure", *arguments, "--json"])["variants"]), then)


@since("third", "recordings/*.json")
def test_recording(call, file):
    result = call.json(["run", "--json", file], None)
    assert result["digest"] == CORRECTED.get(file, read_json(file)["recording"]["digest"])
    assert bool(result["corrections"]) == (file in CORRECTED)


@since("third", "session.json")
def test_session(call, file):
    assert digest_of(call, file) == read_json(file)["recording"]["digest"]


@since("third")
def test_links(call, release):
    links = read_json(release / "links.json")
    for link in (links["session"], links["file"]):
        assert digest_of(call, write("link.txt", "https://example.org/" + link["link"])) == link["digest"]
    for name, file in (("own_lesson", "a_split.md"), ("own_exercise", "first_leader.json"), ("set", "a_split.md")):
        write(file, call(["open", links[name]["link"]]).stdout.removeprefix(f"==> {file} <==\n"))
        call(["lesson" if file.endswith(".md") else "exercise", "check", file])


@since("third")
def test_submissions_keep_their_grades(call, release):
    def grades(book):
        return [[grade.get(field) for field in ("student", "exercise", "solved", "actions", "time_us", "refused")]
                for grade in book["grades"]]

    expected = grades(read_json(release / "grades.json"))
    assert len(expected) > 54
    assert grades(call.json(["grade", release / "submissions", "--out", "json"], None)) == expected


@since("sixth", "assigned/*")
def test_submission_is_graded_by_the_assignment_that_it_names(call, file):
    """The student's second answer is right, but the assignment counts only the first."""
    for options, solved in (([], False), (["--set", "?set=fastest_failover"], True)):
        grade, = call.json(["grade", file, *options, "--out", "json"], None)["grades"]
        assert (grade["exercise"], grade["solved"]) == ("fastest_failover", solved)


def test_submission_is_graded_by_an_assignment_with_reading(call):
    link = read_json(HERE / "eighth/links.json")["assignment"]
    for options in ([], ["--set", link]):
        grade, = call.json(["grade", HERE / "eighth/submission.json", *options, "--out", "json"], None)["grades"]
        assert (grade["student"], grade["exercise"], grade["solved"]) == ("ada@example.org", "fastest_failover", True)


@pytest.mark.parametrize("name, link", [("points.json", "assignment"), ("points.txt", "assignment"),
                                        ("practice.json", "practice")])
def test_submitted_turns_keep_their_grades(call, name, link):
    def results(book):
        return book["turns"], [(grade["student"], grade["exercise"], grade["solved"]) for grade in book["grades"]]

    file = HERE / "tenth/homework" / name
    turns, grades = results(read_json(file.with_name(f"{file.stem}_grades.json")))
    assert (len(turns), len(grades)) == (3, 3 if link == "assignment" else 0)
    assignment = read_json(HERE / "tenth/links.json")[link]
    assert results(call.json(["grade", file, "--set", assignment, "--out", "json"], None)) == (turns, grades)


@pytest.mark.parametrize("name", CHAPTERS)
def test_link_of_a_chapter_contains_its_file(call, name):
    file = HERE / name
    link = read_json(file.with_name("shared.json"))[file.name]
    text = file.read_text(encoding="utf-8")
    assert call(["open", link]).stdout.removeprefix(f"==> {file.name} <==\n").strip() == text.strip()


@pytest.mark.parametrize("name", [name for name in CHAPTERS if name not in FAULTY_CHAPTERS])
def test_correct_chapter_passes_its_check(call, name):
    call(["lesson", "check", HERE / name])


def test_first_play_with_a_torn_write_and_client_failover(call):
    file, link = HERE / "ninth/recordings/first_play.json", read_json(HERE / "ninth/links.json")["first_play"]
    assert digest_of(call, file) == read_json(file)["recording"]["digest"]
    assert digest_of(call, write("link.txt", "https://example.org/" + link["link"])) == link["digest"]


@pytest.mark.parametrize("name", ["time_0", "later"])
def test_moves_by_hand_as_a_recording_a_scenario_and_links(call, name):
    recording, links = HERE / f"eleventh/recordings/{name}.json", read_json(HERE / "eleventh/links.json")
    assert {action["do"] for action in read_json(recording)["actions"]} >= MOVES
    assert call.json(["run", "--json", recording])["digest"] == read_json(recording)["recording"]["digest"]
    assert digest_of(call, HERE / f"eleventh/scenarios/{name}.json") == links[f"scenario_{name}"]["digest"]
    for then in (links[f"{kind}_{name}"] for kind in ("replay", "moment", "scenario")):
        assert digest_of(call, write("link.txt", "https://example.org/" + then["link"])) == then["digest"]


def test_a_replay_that_differs_names_the_release_that_made_it(call):
    recording, document = (read_json(HERE / "eleventh" / name) for name in ("recordings/later.json", "branches.json"))
    assert digest_of(call, HERE / "eleventh/branches.json") == document["digest"]
    recording["recording"]["digest"] = document["digest"] = "0" * 16
    for content in (recording, document):
        call(["run", "--quiet", write("changed.json", content)], 1, "0.11.0")


@pytest.mark.parametrize("name", ["ada.json", "ada.txt", "ben.json"])
def test_submissions_of_the_eleventh_release_keep_their_grades(call, name):
    def results(book):
        fields = ("student", "exercise", "solved", "actions", "time_us")
        return book["turns"], [[grade[field] for field in fields] for grade in book["grades"]]

    file = HERE / "eleventh/homework" / name
    turns, grades = results(read_json(file.with_name(f"{file.stem}_grades.json")))
    assert turns and grades
    assignment = read_json(HERE / "eleventh/links.json")["assignment"]
    assert results(call.json(["grade", file, "--set", assignment, "--out", "json"], None)) == (turns, grades)


@since("third")
def test_data_resumes_under_its_own_version_and_each_later_one(call, tmp_path, release):
    data = shutil.copytree(release / "data", tmp_path / "data")
    for member in sorted(data.glob("S*")):
        call(["wal", "verify", member])
        assert (member / "member.vote").exists()
    count = (data / "acknowledged.ndjson").read_text(encoding="utf-8").count('"revision"')
    for version in range(VERSIONS[release], read_json(BUILT_IN["first_election"])["raftarium"] + 1):
        look = write("look.json", {**read_json(HERE / "look.json"), "raftarium": version})
        story = call(["run", look, "--data", shutil.copytree(data, f"data_{version}"), "--resume"]).stdout
        assert f"all {count} writes that were acknowledged before are there  (they are)" in story


@pytest.mark.skipif(sys.platform != "linux", reason="`check` needs Linux")
@since("third", "check/*.gz")
def test_check_keeps_its_verdict_and_replays_the_run(call, tmp_path, file):
    old, new = write(file.stem, gzip.decompress(file.read_bytes())), tmp_path / "again.ndjson"
    mistake = [word for word in ("answer_before_commit", "vote_not_saved")
               if word in old.read_text(encoding="utf-8").split("\n")[0]]
    call(["check", old], len(mistake))
    if old.name.startswith("snapshots_"):  # PAPER_RAFT takes no snapshots
        return
    saved = file.with_name(f"{old.stem}.json")
    for source in [old, saved] if saved.exists() else [old]:
        call(["check", source, "--record", new, "--out", "again", "--", *PAPER_RAFT, *mistake], len(mistake))
        assert run_in(new) == run_in(old) != []
        new.unlink()


@since("third")
def test_shards_of_random_runs(call, release):
    merged = read_json(release / "fuzz/merged.json")
    seeds = f"{merged['first_seed']}..{merged['last_seed']}"

    def merge(other):
        return call(["fuzz", "--merge", release / "fuzz/shard_1.json", other, "--json"], None)

    def played(options=""):
        line = f"fuzz --seeds {seeds} --bug second_vote --shard 2/2 --shrink-time 0s --json {options}"
        return write("shard.json", call(line, None).stdout)

    def check_merged(done):
        check_fields(merged, json.loads(done.stdout), ("digest", "storms"))
        assert json.loads(done.stdout)["default_version"] == VERSIONS[release]

    check_merged(merge(release / "fuzz/shard_2.json"))
    check_merged(merge(played(f"--as-version {VERSIONS[release]}")))
    # A shard of the newest version is refused, unless it has the same runs.
    newest = merge(played())
    if newest.returncode == 2:
        assert "a shard of the same search" in newest.stderr
    else:
        check_merged(newest)


@since("fourth", "fuzz/profiles/*.json")
def test_profile(call, file):
    then = read_json(file)
    now = call.json(f"fuzz --profile {file.stem} --as-version {VERSIONS[file.parents[2]]} "
                    f"--seeds {then['first_seed']}..{then['last_seed']} --json", None)
    check_fields(then, now, ("digest", "storms", "findings"))


@since("fourth", "experiments/links.json")
def test_experiments_as_files_links_and_results(call, file):
    for name, link in read_json(file).items():
        results = file.with_name(f"{name}.results.json")
        for source in (file.with_name(f"{name}.json"), "https://example.org/" + link, results):
            check_figures(call, results, source)


@since("fourth")
def test_shards_of_an_experiment(call, release):
    first, second, merged = (release / f"experiments/{name}.json" for name in ("shard_1", "shard_2", "merged"))
    check_figures(call, merged, "--merge", first, second)
    played = write("shard.json", call(["measure", first, "--shard", "2/2", "--json"]).stdout)
    check_figures(call, merged, "--merge", first, played)


@since("fourth")
def test_tables(call, release):
    for then in read_json(release / "tables.json"):
        check_fields(then, call.json(["ask", "--logs", then["link"], "--json"]), then)
