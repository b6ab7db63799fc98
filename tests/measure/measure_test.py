"""Uses `measure` as people and batch systems do."""
import csv
import io
import json
import math
import pathlib
import re
import signal
import subprocess
import xml.etree.ElementTree as xml

import pytest

import workloads
from command_line import limit_memory, read_json, wait_for, write

SWEEP = "measure failover --set members=3 --vary election_timeout=150ms,300ms --seeds 5..54"
THREE = {"raftarium": 8, "title": "Three", "duration": "2s", "cluster": {"members": 3}}
CRASH = {**THREE, "actions": [{"at": "1s", "do": "crash", "node": "S1"}]}


def results(call, line):
    return call.json(f"{line} --json")


def table(text):
    return list(csv.DictReader(io.StringIO(text)))


def write_shards(call, line, count):
    for shard in range(1, count + 1):
        write(f"{shard}.json", call(f"{line} --shard {shard}/{count} --json").stdout)


@pytest.mark.parametrize("question", workloads.EXPERIMENTS)
def test_the_experiment_that_builds_compare_has_finished_runs(call, question):
    assert workloads.experiment(call, question)["variants"]


def test_the_answer_comes_first_and_agrees_with_the_runs(call):
    line = "measure failover --preset etcd --set members=3 --set latency=0.5ms --runs 2000"
    text = call(f"{line} --out a.csv --out a.json").stdout
    assert re.match(r"Half of all failovers take under 1\.2\d s \(.*\), and 99 % under", text), text
    assert all(part in text for part in ("unfinished", "█", "Until a write commits", "Simulated")), text
    times = sorted(float(run["election_ms"]) for run in table(pathlib.Path("a.csv").read_text()))
    row, = read_json("a.json")["variants"]
    assert (row["runs"], row["unfinished"], row["max_ms"]) == (2000, 0, times[-1]), row
    assert [row["p50_ms"], row["p90_ms"], row["p99_ms"]] == [times[999], times[1799], times[1979]], row
    assert math.isclose(row["mean_ms"], sum(times) / len(times), abs_tol=0.001), row


def test_a_sweep_over_sites_is_a_chart(call):
    call("measure failover --sites frankfurt,amsterdam,virginia --vary election_timeout=300ms,1s,2.5s --runs 50 "
         "--out chart.svg")
    chart = xml.parse("chart.svg").getroot()
    assert len([dot for dot in chart.findall(".//{*}circle") if dot.get("r") == "2"]) == 150
    assert all(label in "".join(chart.itertext()) for label in ("300–600 ms", "1–2 s", "2.5–5 s"))


def test_sites_set_the_number_of_servers_unless_it_is_given(call):
    write("three.json", THREE)
    for options, voters in (("", 2), ("--set members=4", 4), ("--scenario three.json", 3)):
        loss = results(call, f"measure tolerance --sites tokyo,virginia {options}")["variants"][0]["losses"][0]
        assert loss["voters_left"] == voters - 1, (options, loss)


def test_every_question_is_answered(call):
    write("crash.json", CRASH)
    for line, words in (
            ("latency --sites tokyo,virginia,virginia --preset etcd --runs 10 --metric local_read",
             "all local reads take 0.400 ms"),
            ("stability --runs 3 --limit 2s", "No leader was replaced in 6 s, so there are under 1,800 elections"),
            ("tolerance --sites tokyo,virginia,virginia", "losing Virginia stops the cluster"),
            ("tolerance --sites east,east,west", "losing east stops the cluster"),
            ("time --scenario crash.json --until leader_elected --runs 10", "Half of all runs take under"),
            ("count --scenario crash.json --of 'leaders == 1' --runs 10", "times a run on average"),
            ("share --scenario crash.json --of 'leaders == 3' --runs 10", "holds in none of 10 runs"),
            ("figure_16 --runs 6 --row 3", "With election timeout 150–155 ms, half")):
        answer = call(f"measure {line}").stdout.splitlines()[0]
        assert words in answer, (line, answer)


def test_the_median_request_is_divided_into_its_parts(call):
    text = call("measure latency --sites frankfurt,amsterdam,virginia --set sync_median=2ms --runs 10").stdout
    assert re.search(r"The median request: [\d.]+ ms network \+ 2.00 ms sync \+ 11\.\d ms majority", text), text


def test_few_runs_and_unfinished_runs_get_no_invented_figures(call):
    never, few = results(call, "measure failover --vary members=2,3 --runs 30 --limit 3s")["variants"]
    assert (never["unfinished"], never["p50_ms"], never["mean_ms"]) == (30, None, None), never
    assert few["p50_ms"] and few["p90_ms"] is None and few["p99_ms"] is None, few


def test_warnings_go_to_standard_error(call):
    write("crash.json", CRASH)
    done = call("measure failover --scenario crash.json --set members=4 --runs 1 --json")
    assert json.loads(done.stdout) and "only the scenario's cluster" in done.stderr and "4 voters" in done.stderr, done


def test_any_number_of_threads_gives_the_same_runs(call):
    assert len({call(f"{SWEEP} --jobs {jobs} --out csv").stdout for jobs in (1, 2, 7)}) == 1


def test_a_saved_experiment_its_link_and_its_results_give_the_same_numbers(call):
    expected = call(f"{SWEEP} --save saved.json --out results.json --json").stdout
    link = call(f"{SWEEP} --link").stdout.strip()
    assert call("share saved.json").stdout.strip() == link
    assert call(f"open '{link}'").stdout == pathlib.Path("saved.json").read_text(encoding="utf-8")
    for given in ("saved.json", "results.json", f"'https://example.org/lab/{link}'"):
        assert call(f"measure {given} --json").stdout == expected, given
    assert call("measure - --json", input=link).stdout == expected


def test_a_run_can_be_played_as_a_scenario(call):
    run = table(call(f"{SWEEP} --out csv").stdout)[-1]
    scenario = call(f"{SWEEP} --row 2 --inspect {run['seed']}").stdout
    story = call("run -", input=scenario).stdout
    crash, elected = (float(re.findall(rf"^ *([\d.]+) .*{words}", story, re.MULTILINE)[-1])
                      for words in ("crashes", "wins term"))
    assert math.isclose((elected - crash) * 1000, float(run["election_ms"]), abs_tol=1), (run, story)


def test_shards_in_any_order_make_the_whole(call):
    write_shards(call, SWEEP, 3)
    for output in ("", "--json", "--out csv", "--out svg --metric write"):
        assert call(f"measure {output} --merge 3.json 1.json 2.json").stdout == call(f"{SWEEP} {output}").stdout
    part = call("measure --json --merge 3.json 1.json", 1)
    assert "Missing shards of 3: 2" in part.stderr and json.loads(part.stdout)["variants"][0]["runs"] == 33, part
    assert call("measure --json --merge - 2.json", input=part.stdout).stdout == call(f"{SWEEP} --json").stdout
    seeds = [int(run["seed"]) for run in table(call(f"{SWEEP} --shard 2/3 --out csv").stdout)]
    assert seeds == 2 * list(range(6, 55, 3)), seeds


def test_shards_may_be_empty_reformatted_or_larger_than_other_files(call):
    line = "measure failover --runs 2"
    write_shards(call, line, 3)
    shard = read_json("1.json")
    pathlib.Path("1.json").write_text(json.dumps(shard, indent=2, sort_keys=True), encoding="utf-16")
    assert results(call, "measure --merge 1.json 2.json 3.json") == results(call, line)
    # Two zero bytes are a run whose two metrics are unfinished.
    shard["experiment"]["runs"] = 600_000
    write("large.json", {**shard, "last_seed": 600_000, "of_shards": 1, "samples": "A" * 1_600_000})
    assert results(call, "measure --merge large.json")["variants"][0]["unfinished"] == 600_000


def test_foreign_repeated_and_damaged_shards_are_refused(call):
    write_shards(call, SWEEP, 2)
    shard = read_json("2.json")
    for content, words in (
            (results(call, f"{SWEEP} --shard 1/2"), "expected each shard once"),
            (results(call, f"{SWEEP} --shard 2/3"), "a shard of the same experiment"),
            (results(call, f"{SWEEP} --shard 2/2 --fault pause"), "a shard of the same experiment"),
            (results(call, SWEEP), "--shard I/N --json"), (THREE, "--shard I/N --json"),
            ({**shard, "samples": shard["samples"][:-4]}, "damaged"), ({**shard, "samples": "A" * 800}, "damaged"),
            ({**shard, "shards": [3]}, "from 1 to 2"), ({**shard, "last_seed": 2}, "edited"),
            ({**shard, "experiment": {**shard["experiment"], "fault": "pause"}}, "edited"),
            (json.dumps(shard)[:-20], "other.json:1:")):
        write("other.json", content)
        call.refused("measure --merge 1.json other.json", "other.json", words)
    call.refused("fuzz --merge 1.json", "raftarium fuzz --json")
    call.refused("measure latency --merge 1.json 2.json", "failover")
    call.refused("measure --out 1.json --merge 1.json 2.json", "--out")


def interrupted(cli, line):
    """Sends Ctrl+C once the command is at work, and returns its standard output."""
    def cpu_ticks(pid):
        return int(pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11])

    with subprocess.Popen([cli, *line.split()], stdout=subprocess.PIPE) as process:
        try:
            wait_for("the first runs", lambda: cpu_ticks(process.pid) >= 50)
            process.send_signal(signal.SIGINT)
            printed = process.communicate(timeout=120)[0].decode()
        finally:
            process.kill()
    assert process.returncode == 3
    return printed


def test_ctrl_c_leaves_the_old_file(call, cli):
    old = write("a.csv", "complete")
    interrupted(cli, "measure failover --runs 1000000 --out a.csv --out new.svg")
    assert old.read_text() == "complete" and not pathlib.Path("new.svg").exists()
    assert table(pathlib.Path("a.partial.csv").read_text())


def test_ctrl_c_does_not_wait_for_a_long_run(call, cli):
    line = "measure stability --set members=9 --set heartbeat=10ms --limit 30m --runs 1 --out a.csv"
    assert interrupted(cli, line) == "" and not list(pathlib.Path().glob("*.csv"))


@pytest.mark.parametrize("text", ["experiment: 1\nquestion: failover\n", "runs = 5\n"])
def test_other_formats_are_refused(call, text):
    call.refused(["measure", write("experiment.txt", text)], "experiment.txt:1:1: expected JSON, which begins with")


def test_jobs_fit_a_memory_limit(call):
    line = "measure failover --runs 200 --out csv"
    assert call(f"{line} --jobs 200", 0, "--jobs 200 is lowered", preexec_fn=limit_memory).stdout == call(line).stdout


def test_ctrl_c_keeps_the_runs_so_far(call, cli):
    line = "measure failover --vary members=3,5 --shard 1/1 --json"
    printed = interrupted(cli, f"{line} --runs 1000000")
    part = json.loads(printed)
    runs = part["variants"][0]["runs"]
    assert part["interrupted"] and 0 < runs < 1_000_000, runs
    assert part["samples"] == call.json(f"{line} --runs {runs}")["samples"]
    assert "interrupted: not all seeds were played" in call("measure --merge -", 3, input=printed).stdout


def test_bad_input_is_refused_by_name(call):
    write("three.json", THREE)
    write("empty.json", "")
    write("typo.json", {"experiment": 1, "question": "failover", "run": 5})
    for line, *said in (
            ("", "expected a question", "got none"), ("failovr", 'did you mean "failover"'),
            ("none.json", "none.json: cannot be opened"), ("empty.json", "an empty file"),
            ("three.json", "got a scenario"), ("typo.json", "typo.json:1:", '"runs"'), ("'#e=AAAA'",),
            ("failover --runs 0", "from 1 to 1000000"), ("failover --seeds 1..2000000", "at most 1000000"),
            ("failover --seed 9007199254740991", "seeds up to"), ("failover --set seed=2", "--seed"),
            ("failover --vary members", "--vary"), ("failover --vary members=3,99", "variant 2", "99"),
            ("failover --vary pre_vot=true,false", '"pre_vote"'), ("failover --sites frankfurt,virgina", "virgina"),
            ("failover --vary members=3,5 --vary members=7", "members"), ("failover --vary fault=pause,fire", "fire"),
            ("failover --fault fire", "crash, pause, isolate, graceful or site"),
            ("failover --behind 5", "fewer than the 5 voters"),
            ("failover --limit 5", "--limit"), ("failover --limit 5h", "--limit", "1800s"),
            ("failover --metric writes", 'did you mean "write"'), ("failover --row 2", "from 1 to 1"),
            ("failover --inspect 1001", "from 1 to 1000"), ("failover --shard 3/2", "I from 1 to N"),
            ("failover --until leader_elected", "--until has no effect on failover; it is for time"),
            ("failover --json --out csv", "one format"), ("failover --out chart", ".svg, .csv or .json"),
            ("failover --scenario three.json --save three.json", "--save"), ("time", "until: expected an event"),
            ("count --of leader_electd", '"leader_elected"'), ("share --of leader_elected", "expected a predicate"),
            ("share --of 'leaders =='", "of: ")):
        call.refused(f"measure {line}", "measure: ", *said)


def test_the_experiment_of_a_lesson_is_checked(call):
    for experiment, status in (("figure_16", 0), ({"question": "failover", "behind": 2}, 0), ("figure_17", 1),
                               ({"question": "failover", "behind": 3}, 1)):
        step = {"button": "Run", "experiment": experiment}
        blocks = (f"```raftarium\n{json.dumps(one)}\n```\n" for one in (THREE, step))
        write("lesson.md", "# Timeouts\n\n## Many runs\n\nText.\n\n" + "\n".join(blocks))
        said = call("lesson check lesson.md", status).stdout
        assert ('"Many runs": ' in said) == (status == 1), said


def test_the_winner_of_an_exercise_is_measured(call):
    variants = [{"set": [f"election_timeout={timeout}"]} for timeout in ("2s", "200ms")]
    answers = [{"says": f"Row {row}", "row": row, "why": "See the chart."} for row in (1, 2)]
    exercise = {"exercise": 1, "title": "T", "misconception": "M", "task": "T", "hints": ["H"], "scenario": THREE,
                "question": "Which?", "answers": answers, "solution": {"answer": "Row 2"}, "lowest": "p50_ms",
                "winner": 2, "experiment": {"question": "failover", "runs": 10, "variants": variants}}
    for change, status, words in (
            ({}, 0, "ok "), ({"lowest": "p50"}, 1, "lowest: expected the key"),
            ({"winner": 1, "solution": {"answer": "Row 1"}}, 1, "winner: expected 2"),
            ({"lowest": "p99_ms"}, 1, "lowest: no row has"),
            ({"answers": [{**answers[0], "row": 3}, answers[1]]}, 1, "expected a row from 1 to 2, got 3")):
        write("exercise.json", {**exercise, **change})
        said = call("exercise check exercise.json --students 0", status).stdout
        assert words in said, said


def test_explore_leaves_out_timing_and_refuses_priorities(call):
    write("three.json", THREE)
    line = ("explore three.json --set sites=tokyo,virginia --set latency_median=1ms --set sync_median=2ms "
            "--set sync_p99=1s --set apply_median=1ms --goal 'S3.commit == 2'")
    found = call.json(f"{line} --json", 1)["found"]
    assert "S3 commits x=1 at index 2" in call(f"run {found['file']}").stdout
    call.refused(f"{line} --from 500ms", "only from the start")
    call.refused("explore three.json --set S2.priority=1", "priority: expected 0")
