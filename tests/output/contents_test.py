"""Each command either uses what another one has written, or says what it is and which command takes it."""
import gzip
import json
import random
import re

import pytest
from command_line import ROOT, limit_memory, read_json, write

FIFTH = ROOT / "tests/released/fifth"
DOCUMENT = FIFTH / "branches.json"
LESSON = ROOT / "assets/lessons/first_steps.md"
EXERCISE = ROOT / "assets/exercises/split_vote.json"
SHORT = {"raftarium": 8, "title": "Short", "seed": 1, "duration": "400ms", "cluster": {"members": 3}}
# What messages call it: its file or the file's content, and the command that takes it.
CONTENTS = {
    "a scenario": (SHORT, "run"),
    "a whole document": (DOCUMENT, "run"),
    "an experiment": (FIFTH / "experiments/pause.json", "measure"),
    "a table of logs": ("S1: 1 1 2\nS2: 1 1\nS3: 1 1 2\n", "ask"),
    "a lesson": (LESSON, "lesson check"),
    "an exercise": (EXERCISE, "exercise check"),
    "an assignment": ("https://raft.example/?set=elections+split_vote\n", "grade --set"),
    "a submission": (FIFTH / "submissions/ben.json", "grade"),
    "the recording of a program": (gzip.decompress((FIFTH / "check/storm_1.ndjson.gz").read_bytes()), "check"),
    "the results of random runs": (FIFTH / "fuzz/merged.json", "fuzz --merge"),
}
RUNS = {"a scenario", "a whole document"}
LINKED = set(CONTENTS) - {"the recording of a program", "the results of random runs"}
TAKES = {
    "run --quiet": RUNS,
    "compare --set seed=2": RUNS,
    "export --format story": RUNS | {"the recording of a program"},
    "fuzz --seeds 1 --scenario": RUNS,
    "measure failover --runs 1 --scenario": RUNS,
    "measure --runs 1": {"an experiment"},
    "ask": {"a table of logs"},
    "lesson check": {"a lesson"},
    "exercise check --students 0": {"an exercise"},
    "grade": {"a submission"},
    "logs": set(),
    "share": LINKED,
}


@pytest.mark.parametrize("kind", CONTENTS)
def test_every_command_takes_it_or_names_the_one_that_does(call, kind):
    content, taker = CONTENTS[kind]
    forms = [write("given", content) if isinstance(content, (dict, str, bytes)) else content]
    if kind in LINKED:
        forms.append("https://raft.example/" + call(["share", forms[0]]).stdout.strip())
    for given in forms:
        for command, taken in TAKES.items():
            if kind in taken:
                call([*command.split(), given])
            else:
                assert call([*command.split(), given], None, f" {kind}; ", f"`raftarium {taker}`").returncode in (1, 2)
    if kind in LINKED - {"an assignment"}:
        opened = call(["open", forms[1]]).stdout
        call(["logs", write("opened", opened)], 2, f"got {kind}; ")


@pytest.mark.parametrize("command", ["fuzz --merge", "measure --merge", "grade ben.json --set"])
def test_options_name_the_content_too(call, command):
    write("ben.json", (FIFTH / "submissions/ben.json").read_bytes())
    call.refused([*command.split(), write("given.json", SHORT)], "a scenario; `raftarium run`")


def test_a_document_plays_the_run_that_was_saved(call):
    document = read_json(DOCUMENT)
    link = call(["share", DOCUMENT]).stdout.strip()
    mail = write("mail.txt", f"Is #1 done? See https://raft.example/{link} and tell me".encode("utf-16"))
    for given in (DOCUMENT, link, mail):
        assert call.json(["run", "--json", given])["digest"] == document["digest"]
    call(["run", write("edited.json", {**document, "digest": "0" * 16})], 1, "FAILED")
    call(["run", write("of_exercise.json", {**document, "exercise": "split_vote"})])
    call.refused(["run", write("empty.json", {**document, "branches": []})], "expected a scenario and its branches")


def test_a_link_that_its_receiver_would_refuse_is_not_made(call):
    document = read_json(DOCUMENT)
    busy = {"raftarium": 8, "title": "Busy", "duration": "600s", "cluster": {"members": 15, "tick": "1ms"}}
    first = {**document["branches"][0], "acts": [], "end_us": 600_000_000}
    call.refused(["share", write("busy.json", {**document, "scenario": busy, "branches": [first], "b": 0})],
                 "at most 2,000,000 events in all; send the file instead")


def test_an_unused_setting_does_not_play_a_document_further(call):
    saved, changed = (call.json(["run", "--json", DOCUMENT, *more]) for more in ([], ["--set=snapshot_part_bytes=999"]))
    assert (changed["ok"], changed["events"]) == (saved["ok"], saved["events"])


def test_a_document_goes_into_an_assignment(call):
    link = call(["share", DOCUMENT, LESSON, "--title", "Week 3"]).stdout.strip()
    call(["open", link], 0, read_json(DOCUMENT)["scenario"]["title"])


@pytest.mark.parametrize("other, shown", ["ab", "ba"])
def test_compare_takes_both_runs_of_a_document(call, other, shown):
    document = {name: value for name, value in read_json(DOCUMENT).items() if name not in ("a", "b")}
    write("two.json", {**document, other: 0 if document["at"] else 1})
    compared = call.json("compare --json two.json")
    assert compared[shown]["digest"] == document["digest"] != compared[other]["digest"]
    call("run two.json", 0, f"this plays only run {shown.upper()}")


def test_the_link_of_a_new_cluster_plays(call):
    call("run ?scenario=new_cluster", 0, "New cluster")


def test_a_story_in_markdown_has_bold_moments_and_is_recognised(call):
    write("named.json", {**SHORT, "moments": [{"at": "100ms", "name": "A *star*", "say": "Look."}]})
    story = call("export named.json --format markdown", 0, r"| **A \*star\*** | Look. |").stdout
    for report in (story, call("run --json named.json").stdout):
        call.refused(["run", write("report", report)], "got an exported report")


def test_share_warns_of_a_failing_lesson_and_of_a_long_link(call):
    step = '{"open": "first_election", "version": 8, "button": "Play", "until": "leaders == %d"}'
    lesson = f"# Title\n\n## Step\n\n%s\n\n```raftarium\n{step}\n```\n"
    assert call("share -", input=lesson % ("Text.", 1)).stderr == ""
    assert "fails `raftarium lesson check`" in call("share -", input=lesson % ("Text.", 3)).stderr
    done = call("share -", input=lesson % (random.Random(1).randbytes(1500).hex(" ", 4), 1))
    assert f"{len(done.stdout.strip()):,} characters" in done.stderr and "2,024" in done.stderr
    advice = done.stderr.strip().rpartition(". ")[2]
    assert advice.startswith("Paste the link") and advice in (ROOT / "web/page/share.mjs").read_text()


@pytest.mark.parametrize("fence", ["raftarum", "yaml", ""])
def test_share_repeats_the_warnings_of_the_check(call, fence):
    chapter = examples_in("assets/answers/README.md")[0].replace("```raftarium", "```" + fence)
    for words in (["lesson", "check"], ["share"], ["share", "split_vote"]):
        call([*words, write("week3.md", chapter)], 0, "needs its own ```raftarium fence")


def test_share_adds_built_in_tasks_and_counts_first_answers(call):
    for words, link in (("elections", "?lesson=elections"), ("split_vote", "?exercise=split_vote"),
                        ("split_vote --count-first", "?set=split_vote&count=first"),
                        ("longest_log", "?exercise=longest_log&set=longest_log&count=first"),
                        ("longest_log --title W", "?set=longest_log&title=W&count=first"),
                        ("elections longest_log", "?set=elections+longest_log&count=first"),
                        ("elections longest_log --count-retries", "?set=elections+longest_log")):
        done = call(f"share {words}")
        assert (done.stdout.strip(), done.stderr) == (link, "")
    link = call(["share", "elections", EXERCISE, "longest_log", "--title", "W", "--count-first"]).stdout.strip()
    assert link.startswith("?set=elections+split_vote_own+longest_log&title=W&count=first#t=")
    call(["grade", FIFTH / "submissions/ben.json", "--set", link, "--out", "csv"], 0, "split_vote_own,longest_log")
    call.refused("share elections longest_lgo", 'did you mean "longest_log"')
    call.refused("share elections elections", "two tasks")
    call.refused("share elections --count-first", "has no effect")


def test_share_makes_practice_of_exercises_with_one_answer_for_all(call):
    grade = ["grade", FIFTH / "submissions/ben.json", "--out", "csv", "--set"]
    for option in ([], ["--count-retries"]):
        link = call(["share", "split_vote", "three_terms", *option], 0, "earn no point: three_terms").stdout.strip()
        assert link.endswith("&practice=three_terms")
        assert "three_terms" not in call([*grade, link], 0, "split_vote").stdout
    call([*grade, "?set=split_vote+three_terms"], 0, "split_vote,three_terms")
    call.refused([*grade, "?set=split_vote+three_terms&practice=three_tersm"], 'did you mean "three_terms"')


def test_the_guides_assignments_are_those_that_share_makes(call):
    guide = (ROOT / "assets/docs/teachers/teaching.md").read_text(encoding="utf-8")
    links = re.findall(r"\| `(\?set=([\w+]+)[^`]*)` \|", guide)
    assert len(links) >= 5
    for link, names in links:
        assert call(["share", *names.split("+"), "--title", "Lab"]).stdout.strip().replace("&title=Lab", "") == \
            link.replace("&title=Lab", "")


@pytest.mark.parametrize("rest", ["\n\n## Two\n\n```raftarium\n{}\n```\n", "\n\n## Two\n\nText.\n", "\n``\nText.\n",
                                  "\n~~~\n\n## Two\n\n~~~raftarium\n{}\n~~~\n"])
def test_a_block_that_is_not_closed_is_reported_at_its_fence(call, rest):
    start = '# Title\n\n## One\n\n```raftarium\n{"open": "first_election", "button": "Play"}'
    call(["lesson", "check", write("open.md", start + rest)], None, "open.md:5:1: the block of line 5 is not closed")
    call(["lesson", "check", write("closed.md", start + "\n## note\n```\n")], None, "JSON has no comments")


def test_the_guides_chapter_is_checked_and_shared(call):
    guide = (ROOT / "assets/answers/README.md").read_text(encoding="utf-8")
    chapter = guide.split("````markdown\n")[1].split("````")[0]
    assert len(chapter.splitlines()) <= 12
    call(["lesson", "check", write("week3.md", chapter)], 0, "ok week3  1 question, 1 with steps: Week 3")
    shared = call("share week3.md split_vote")
    assert shared.stdout.startswith("?set=week3+split_vote&count=first#t=") and not shared.stderr
    assert call(["open", shared.stdout.strip()]).stdout == chapter
    assert call("share week3.md figure-8 split_vote").stdout.startswith("?set=week3+answer%3Afigure-8+split_vote&count")
    for right, wrong, status, said in [
        ("S1.role == leader", "S2.role == leader", 1, "at step 2, this is false: S2.role == leader"),
        ("leaders == 2", "leaders == 4", 1, "off: step 1 never ends"),
        ('"open"', '"related": ["nowhere"], "open"', 1, 'it links to "nowhere"'),
        ('"open"', '"also": ["Why?"], "open"', 0, '"also" has no effect'),
        ("Only S1", "Only " * 30, 0, "only 112 fit a phone"),
        ("Only S1", "\u0641\u0642\u0637 S1", 0, "cannot draw Arabic"),
        ('"open"', '"details": ["nextIndex"], "open"', 0, 'nextIndex only with "stage": "rows"'),
        ("once.**", "once.**\n\n[Try it](?exercise=nope) ![A picture](a.png)", 0, 'exercise "nope"'),
        ("Only S1", "\u5b57" * 50, 0, "117 characters wide"),
        ("```raftarium", "```json", 0, "1 question, 1 with steps"),
        ("once.**", "once**.", 0, "ok week3"),
        ("] } }\n```", "] } }\n```\n## Further reading\nThe paper.", 0, "ok week3"),
        ('"open"', '"opne"', 2, 'did you mean "open"'),
        ("```raftarium", "```", 0, "needs its own ```raftarium fence"),
        ("```raftarium\n", "", 0, "1 question, 0 with steps"),
        ("S1.role == leader", "S1.vote == S2", 1, "vote S1"),
        ("] } }\n```", "] } }\n```\n### Next\n```raftarium\n{}\n```", 2, 'the next question begins with "##"'),
        ('"open"', '"from": "3min", "open"', 2, "from"),
        ('"say": "Only', '"sya": "Only', 2, "week3.md:9:"),
        ("**Two", "Two", 2, "bold paragraph"),
    ]:
        call(["lesson", "check", write("week3.md", chapter.replace(right, wrong))], status, said)
    call(["lesson", "check", write("text.md", "# Text\n## Why?\n**Because.**\n")], 0, "ok text  1 question")
    assert call("share text.md").stdout.startswith("?lesson=text#t=")
    call.refused(["lesson", "check", write("long.md", chapter + chapter.split("\n", 1)[1] * 100)], "1 to 100 questions")


def examples_in(page):
    return [part.split("````")[0] for part in (ROOT / page).read_text(encoding="utf-8").split("````markdown\n")[1:]]


def test_all_examples_of_chapters_pass_with_either_fence(call):
    guide = "".join(examples_in("assets/answers/README.md"))
    for text in (guide, "---\ntitle: Week 3\n---\n" + guide.split("\n", 1)[1].replace("```raftarium", "```json"),
                 guide.replace("Only S1", "\u0434" * 80)):
        checked = call(["lesson", "check", write("week3.md", text)])
        assert checked.stdout == "ok week3  4 questions, 4 with steps: Week 3\n"
        assert call("share week3.md").stdout.startswith("?lesson=week3#t=")


def test_typographic_quotes_are_the_only_complaint(call):
    for text in ("".join(examples_in("assets/answers/README.md")),
                 '# A\n## B\n```raftarium\n{"raftarium": 8, "title": "C", "duration": "1s"}\n```\n'):
        done = call(["lesson", "check", write("word.md", re.sub('"(.*?)"', "\u201c\\1\u201d", text))], 2)
        assert all("expected straight double quotes" in line for line in done.stderr.splitlines())


def test_the_check_warns_if_a_chapter_does_not_fit_a_link(call):
    head, *questions = (ROOT / "assets/answers/02_elections.md").read_text(encoding="utf-8").split("\n## ")
    for count, fits in ((5, True), (9, False)):
        name = write("part.md", "\n## ".join([head, *questions[:count]]))
        assert ("too long for a link" not in call(["lesson", "check", name]).stdout) == fits
        call(["share", name], 0 if fits else 2)


def test_a_slider_may_reach_the_same_end_by_another_way(call):
    def chapter(first_check):
        end = {"until": "leaders == 1", "say": "S1 leads.", "check": "S1.role == leader"}
        begin = {"until": "S1.role == candidate", "say": "S1 asks.", "check": first_check}
        timeout = {"do": "timeout", "node": "S1"}
        other = {"value": "1", "do": [{"do": "crash", "node": "S3"}, timeout], "steps": [begin, end]}
        run = {"open": "first_steps", "do": [timeout], "steps": [end],
               "slider": {"label": "Crashed servers", "positions": [{"value": "0"}, other]}}
        return write("crashes.md", f"# Crashes\n## Who leads?\n**S1.**\n```raftarium\n{json.dumps(run)}\n```\n")

    call(["lesson", "check", chapter("S3.process == crashed")], 0, "ok crashes")
    call(["lesson", "check", chapter("S1.term == 1")], 1, "slider at 1: all its checks also hold with the slider at 0")


def test_the_course_goes_through_the_same_check(call):
    call(["lesson", "check", ROOT / "assets/answers/00_invent_raft.md", ROOT / "assets/answers/02_elections.md"], 0,
         "ok 00_invent_raft", "ok 02_elections")


def test_an_assignment_can_begin_with_reading(call):
    shared = call("share invent_raft figure-8 chapter:elections split_vote")
    assert shared.stdout == "?set=chapter%3Ainvent_raft+answer%3Afigure-8+chapter%3Aelections+split_vote&count=first\n"
    assert not shared.stderr
    call.refused("share answer:longest-lg split_vote", "unknown", 'did you mean "answer:longest-log"')
    call.refused("share invent-copies split_vote", "share invent_raft instead")
    graded = call(["grade", "--set", write("set.txt", shared.stdout), FIFTH / "submissions/ben.json"], None)
    assert "no such lesson" not in graded.stderr and "split_vote" in graded.stdout + graded.stderr


def test_share_warns_of_what_would_fail(call):
    for link, said in [("?set=elections+nonsense", '"nonsense"'), ("?answer=figure8", 'did you mean "figure-8"'),
                       ("?answer=invent-better-log&moves=crash.S9", "got Crash S9"),
                       ("?answer=figure-8&step=9", "step: expected"), ("?lesson=electoins", '"elections"')]:
        call(["share", link], 0, "warning: ", said)
    for link in "?course", "?gallery", "?answer=figure-8&without", "?set=elections+split_vote":
        done = call(["share", link])
        assert (done.stdout, done.stderr) == (link + "\n", "")
    exercise = read_json(EXERCISE)
    del exercise["solution"]["do"][1:]
    call(["share", write("broken.json", exercise)], 0, "fails `raftarium exercise check`")


@pytest.mark.parametrize("duration, members", [("60m", 15), ("45m", 15), ("60m", 13)])
def test_an_exercise_that_takes_too_long_is_refused(call, duration, members):
    exercise = read_json(EXERCISE)
    exercise["scenario"] = {**SHORT, "duration": duration, "cluster": {"members": members, "dialect": "paper"}}
    call(["exercise", "check", write("long.json", exercise)], 1, 'shorten its "duration"')


def test_a_huge_file_is_not_taken_for_a_link(call):
    done = call(["open", write("huge.json", " " * 50_000_000)], 2, "huge.json", "got 50000000")
    assert "copied completely" not in done.stderr


def nested(name, depth, value):
    return nested(name, depth - 1, {name: value}) if depth else value


LONG = "k" * 100_000
# Valid JSON within all limits. Whole paths to its values would take gigabytes.
LONG_PATHS = {
    "array": {LONG: [0] * 50_000},
    "object": {LONG: {str(number): 0 for number in range(50_000)}},
    "dots": {"k." * 50_000: [[0]] * 50_000},
    "nesting": nested("k" * 10_000, 30, [0] * 100_000),
    "short names": nested("k" * 60, 30, [0] * 190_000),
    "setting": {"cluster": {LONG: [0] * 50_000}},
}


@pytest.mark.parametrize("name", LONG_PATHS)
def test_long_paths_take_little_memory(call, name):
    scenario = write("long.json", json.dumps({**SHORT, **LONG_PATHS[name]}, separators=(",", ":")))
    error = call(["run", scenario], 2, "long.json:1:", ": unknown field", preexec_fn=limit_memory).stderr
    assert len(error) < 3000


def test_a_long_server_name_is_not_repeated_in_each_error(call):
    actions = [{"at": "0s", "do": "crash", "node": "nobody"}] * 2000
    scenario = write("long.json", {**SHORT, "cluster": {"members": [LONG * 3, "b"]}, "actions": actions})
    error = call(["run", scenario], 2, "at most 64 characters, got 300000", preexec_fn=limit_memory).stderr
    assert len(error) < 10_000


def test_a_log_line_with_a_long_key_takes_little_memory(call):
    lines = [LONG_PATHS["object"], {"time_ms": 1, "member": "n1", "event": "leader", "term": 7}]
    log = write("long.ndjson", "".join(json.dumps(line) + "\n" for line in lines))
    call(["logs", "--events", log], 0, '"term":7', preexec_fn=limit_memory)


def test_long_names_are_abbreviated_in_errors_at_their_own_places(call):
    write("long.json", json.dumps({**SHORT, LONG + "a": 1, LONG + "b": 2, "a.b[1]": 3}, indent=0))
    lines = call("run long.json", 2).stderr.splitlines()
    assert [line.partition(": unknown field")[0] for line in lines] == [
        f"long.json:9:1: {LONG[:64]}…", f"long.json:10:1: {LONG[:64]}…", "long.json:11:1: a.b[1]"]
    twice = f'{{"raftarium": 8, "{LONG}": [0, {{"{LONG}": 1,\n"{LONG}": 2}}]}}'
    call(["run", write("twice.json", twice)], 2, f":2:1: {LONG[:64]}…[1].{LONG[:64]}…: this field is there twice")


@pytest.mark.parametrize("command", ["lesson check", "share"])
def test_each_step_without_a_version_is_told_what_to_add(call, command):
    def lesson(*versions):
        steps = [{"open": "first_election", **version, "button": "Play"} for version in versions]
        return "# Title\n" + "".join(f"## Step\n```raftarium\n{json.dumps(step)}\n```\n" for step in steps)

    def lines_to_change(*versions):
        done = call(f"{command} -", input=lesson(*versions))
        return re.findall(rf':(\d+): add "version": {newest} beside "open"', done.stdout + done.stderr)

    newest = read_json(ROOT / "assets/scenarios/first_election.json")["raftarium"]
    assert lines_to_change({}) == ["3"]
    assert lines_to_change({"version": newest}, {}, {}) == ["7", "11"]
    assert lines_to_change({"version": newest}, {"version": 6}) == []
