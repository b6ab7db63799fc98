"""Uses `fuzz`, `explore`, `bugs`, `compare`, `ask` and `--set` as people and batch systems do."""
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys

import pytest

from command_line import BUILT_IN, ROOT, CommandLine, json_lines, limit_memory, read_json, write
from workloads import PROFILES, random_runs

RETURNER = shlex.quote(str(BUILT_IN["disruptive_returner"]))
LARGE_SEARCH = "explore three.json --timeouts 4 --writes 3 --crashes 1"
THREE = {"raftarium": 7, "title": "Three", "duration_ms": 1000,
         "cluster": {"members": 3, "pre_vote": False, "check_quorum": False}}


@pytest.fixture(autouse=True)
def three(tmp_path):
    write(tmp_path / "three.json", THREE)


@pytest.mark.parametrize("profile", PROFILES)
def test_random_runs_find_no_failure(call, long, profile):
    assert not random_runs(call, profile, long)["findings"]


@pytest.mark.skipif(not shutil.which("parallel"), reason="GNU parallel is not installed")
def test_four_shards_make_the_whole(call, cli, tmp_path):
    """The lines of assets/docs/engineers/hunting.md."""
    search = "fuzz --profile liveness --seeds 1..22 --bug vote_not_persisted --shrink-time 0s --json"
    line = f"{shlex.quote(str(cli))} {search} --jobs 1 --shard {{}}/4 > shard_{{}}.json"
    subprocess.run(["parallel", line, ":::", "1", "2", "3", "4"], check=False,
                   env={**os.environ, "HOME": str(tmp_path)})
    joined = call.json("fuzz --json --merge shard_3.json shard_1.json shard_4.json shard_2.json", 1)
    whole = call.json(search, 1)
    whole.update(of_shards=4, shards=[1, 2, 3, 4])
    assert joined == whole
    call("fuzz --merge shard_1.json shard_3.json", 1, "Missing shards of 4: 2 and 4")
    call("fuzz --merge shard_1.json shard_1.json", 2, "shard_1.json: expected each shard once")
    call("fuzz --merge three.json", 2, "three.json:1:1", "expected the output of")


def test_runs_that_were_cut_short_do_not_pass(call):
    """A real one takes millions of steps, so its count is written into a shard."""
    shard = call.json("fuzz --profile calm --seeds 1..2 --json")
    call(["fuzz", "--merge", write("whole.json", shard)], 0)
    shard["totals"]["given_up"] = 1
    call(["fuzz", "--merge", write("cut.json", shard)], 3, "NOT FINISHED")


@pytest.mark.skipif(not all(map(shutil.which, ("parallel", "rsync"))), reason="GNU parallel or rsync is not installed")
def test_shards_come_back_from_other_machines(call, cli, tmp_path):
    """The manual's line for other machines. In place of ssh, a script runs the command in the machine's folder."""
    manual = (ROOT / "assets/docs/engineers/hunting.md").read_text(encoding="utf-8")
    line = re.search(r"parallel --sshlogin .*\n.*", manual)[0].replace("1..40000", "1..4 --profile calm")
    for name in ("here", "one", "two", "bin"):
        (tmp_path / name).mkdir()
    (tmp_path / "bin/raftarium").symlink_to(cli)
    ssh = tmp_path / "bin/ssh"
    ssh.write_text('#!/bin/sh\nexport SHELL=/bin/sh\ncd "$HOME/$1" || exit 255\n'
                   'shift\n[ "$1" != -- ] || shift\nexec sh -c "$*"\n')
    ssh.chmod(0o755)
    env = {"HOME": str(tmp_path), "PARALLEL_SSH": str(ssh), "PATH": f"{ssh.parent}:{os.environ['PATH']}"}
    subprocess.run(line, shell=True, cwd="here", check=False, env=env)
    shards = sorted(str(path.relative_to(tmp_path)) for path in tmp_path.glob("*/shard_*"))
    assert shards == [f"here/shard_{number}.json" for number in "1234"]
    call(["fuzz", "--merge", *shards])


def test_set_has_the_effect_of_editing_the_file(call):
    write("seven.json", {**THREE, "cluster": {**THREE["cluster"], "members": 7, "pre_vote": True}})
    given = "--set members=7 three.json --set pre_vote=on"
    digests = [call.json(f"run --json {one}")["digest"] for one in (given, "seven.json", "three.json")]
    assert digests[0] == digests[1] != digests[2]
    assert call(f"export -f events {given}").stdout == call("export -f events seven.json").stdout
    call("run --json -", 0, digests[0], input=call(f"share {given}", 0).stdout)
    call("open -", 0, '"1s"', input=call("share three.json --preset etcd --set heartbeat=50ms", 0).stdout)
    call("run three.json --set latency=200ms", 0, "warning: three: election_timeout: ")


def test_set_leaves_out_what_no_longer_applies(call):
    assert "A needless election" not in call(f"run {RETURNER} --set pre_vote=true", 1, "NOT MET").stdout
    call(f"run {RETURNER} --set pre_vote=false", 0, "A needless election")
    call(f"share {RETURNER} --set members=3", 0, "action 3 is skipped", "expectations that name")


@pytest.mark.parametrize("command", ["run three.json", "compare three.json", "share three.json", "explore three.json",
                                     "export three.json -f story", "fuzz --seeds 1"])
def test_wrong_settings_are_refused(call, command):
    for wrong, words in (("--set pre_vot=on", '"pre_vote"'), ("--set members=16", "members: expected"),
                         ("--set S9.pre_vote=on", "S9"), ("--set pre_vote", "NAME=VALUE"),
                         ("--preset etdc", '"etcd"'), ("--set members=5 --set members=7", "expected one value")):
        call(f"{command} {wrong}", 2, words)


def test_shrunk_counterexamples_keep_the_settings(call, tmp_path):
    search = "fuzz --profile calm --seeds 1..3 --shrink-time 2s --json --set members=4 --set max_inflight_msgs=9"
    for more in ("--bug vote_not_persisted", "--scenario three.json --set bugs=vote_not_persisted"):
        call(f"{search} {more} --out kept", 1, "max_inflight_msgs=9")
    saved = [read_json(file)["cluster"] for file in tmp_path.glob("kept/*.json")]
    assert len(saved) >= 2 and {(one["members"], one["max_inflight_msgs"]) for one in saved} == {(4, 9)}


def test_searches_take_settings(call):
    for setting in ("check_quorum=false", "lease_reads=true", "S5.pre_vote=false"):
        call(f"fuzz --profile calm --seeds 1..8 --set {setting}", 0, "Random runs: 8")
    call("fuzz --set seed=3", 2, "--seeds")
    call("explore three.json --set members=1 --goal 'leaders == 1' --timeouts 1 --out one.json", 1, "1 member")
    call("run --json one.json", 0, '"members":["S1"]')


def test_compare_shows_that_pre_vote_saves_an_election(call):
    sentence = "At 0.050 s S1 starts an election in A, but only starts a pre-vote in B."
    table = call(f"compare {RETURNER} --set pre_vote=true", 0, sentence).stdout
    assert re.search(r"^PreVote +off +on\nElections won +\d+ +1$", table, re.MULTILINE)
    both = call.json(f"compare {RETURNER} --set pre_vote=true --json")
    a, b = both["a"]["outcomes"], both["b"]["outcomes"]
    assert both["settings"] == [{"name": "pre_vote", "a": "false", "b": "true"}]
    assert both["first_difference"] == {"time_us": 50_000, "sentence": sentence}
    assert a["elections_won"] > b["elections_won"] and a["leaderless_us"] > b["leaderless_us"] == 0
    call(f"run --json {RETURNER}", 0, both["a"]["digest"])


def test_compare_takes_two_scenarios(call):
    call("compare three.json -", 0, "settings are the same", "identical", input=json.dumps(THREE))
    call(f"compare three.json {RETURNER}", 0, "After 8.000 s", "Servers", "First difference: At ")
    call("compare three.json", 2, "a second scenario")
    call("compare three.json three.json three.json", 2, "one or two")
    call("compare three.json none.json", 2, "none.json")


def test_fuzz_reports_its_coverage(call):
    call("fuzz --seeds 1..2", 0, "Random runs: 2 (profile swarm)", "Nothing was found.", "seeds a minute",
         "rules, yes / no", "count_votes: ", "never fired")
    call("fuzz --seeds 1 --as-version 7", 0, "(profile storm, as version 7)")
    call("fuzz --profile calm --seeds 1", 0, "WARNING, never", "torn crash")


def test_fuzz_shrinks_and_saves_a_counterexample(call):
    said = call("fuzz --profile calm --seeds 2 --bug vote_not_persisted --out found/here", 1,
                "seed 2: one vote a term", "VIOLATED", "raftarium desktop found/here/calm_2.json").stdout
    assert re.search(r"shrunk from \d+ to 0 actions", said), "an election is all that it takes"
    call("run --quiet found/here/calm_2.json", 1, "VIOLATED one vote a term")


def test_fuzz_finds_a_bug_and_a_goal(call):
    call("fuzz --bug log_not_compared --seeds 1..5", 1, "BUG: ", "although the candidate's log")
    call("fuzz --scenario three.json --from 900ms --profile clocks --goal 'leaders == 2' --shrink-time 1s",
         1, "FOUND goal in 1", "none was checked")


def test_fuzz_refuses_wrong_options(call):
    for wrong, words in (("--seeds 5..1", "FIRST..LAST"), ("--shard 5/4", "I from 1 to N"), ("--shard 2", "I/N"),
                         ("--profile strom", '"storm"'), ("--bug second_vot", '"second_vote"'),
                         ("--goal 'leaders =='", "--goal: "), ("--scenario none.json", "none.json"),
                         ("--scenario three.json --from 2000ms", "at most 1s")):
        call(f"fuzz {wrong}", 2, words)


def test_ctrl_c_keeps_what_was_found(call, cli):
    words = ["fuzz", "--profile", "liveness", "--time-limit", "5m", "--bug", "vote_not_persisted", "--json"]
    with subprocess.Popen([cli, *words], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        process.stderr.readline()  # the first seed that fails
        process.send_signal(signal.SIGINT)
        result = process.communicate(timeout=120)[0]
    assert os.path.exists(json.loads(result)["findings"][0]["file"])
    call("fuzz --merge -", 1, "interrupted: not all seeds were played", input=result)


def test_explore_finishes_or_reaches_its_goal(call):
    call("explore three.json --writes 2", 0, "3 members, ordered links; timeouts 1, writes 2", " distinct, ",
         "Finished: no schedule within these budgets breaks a rule.")
    found = call.json("explore three.json --goal 'S3.commit == 2' --json", 1)["found"]
    call(f"run {found['file']}", 0, "S3 commits x=1 at index 2")
    cut = {**THREE, "actions": [{"at": "1ms", "do": "isolate", "node": "S3"}]}
    call("explore - --from 5ms --goal 'S3.role == leader' --keep-cuts", 0, "cuts kept", input=json.dumps(cut))


def test_explore_finds_a_bug_and_prints_no_setup(call):
    said = call("explore - --timeouts 2 --writes 0 --out wrong.json", 1, "The search begins",
                "BUG: S1 grants S2 its vote", input=call("bugs log_not_compared").stdout).stdout
    assert "clock stops" not in said and "link changes" not in said


@pytest.mark.parametrize("disk_call, fault", [("write", "error"), ("write", "no_space"), ("sync", "error")])
def test_explore_does_not_finish_if_it_leaves_out_a_failing_disk(call, disk_call, fault):
    failure = {"at": "0s", "do": "fail_disk", "node": "S1", "call": disk_call, "fault": fault}
    write("disk.json", {**read_json("three.json"), "actions": [failure]})
    assert "Finished" not in call("explore disk.json --from 1ms --writes 0", 3, "NOT FINISHED").stdout
    assert call.json("explore disk.json --from 1ms --goal 'max_term == 9' --json", 3)["end"] == "incomplete"


def test_explore_refuses_wrong_options(call):
    call("explore three.json --out three.json", 2, "expected another file")
    call("explore three.json --goal 'time_ms > 3'", 2, "about the members' states")
    call("explore three.json --timeouts 16", 2, "from 0 to 15")


def test_explore_keeps_to_its_memory_limit(cli, tmp_path):
    # A child's peak memory starts at that of its parent, so the parent must be smaller than pytest.
    parent = ("import resource, subprocess, sys; status = subprocess.call(sys.argv[1:]); "
              "print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss, file=sys.stderr); sys.exit(status)")
    done = CommandLine(sys.executable, "-c", parent, cli)(f"{LARGE_SEARCH} --memory-mb 80 --json", 3, cwd=tmp_path)
    assert json.loads(done.stdout)["end"] == "out_of_memory"
    assert int(done.stderr.split()[-1]) <= 80 * 1024


def test_explore_names_its_own_options_when_out_of_memory(call):
    error = call(f"{LARGE_SEARCH} --jobs 1", 2, preexec_fn=limit_memory).stderr
    assert "--memory-mb" in error and "duration" not in error


def test_jobs_fit_a_memory_limit(call):
    call("fuzz --seeds 1..30 --jobs 200", 0, "--jobs 200 is lowered", preexec_fn=limit_memory)


def test_ask_answers(call):
    for logs, expected in (("1 1 2; 1 1; 1", [True, ["S1", "S2"], 2]),
                           ("1 2; 1 1; 2 1", [False, ["S1", "S2", "S3"], 0]),
                           ("1 _ 2; 1; 1", [False, ["S1", "S2", "S3"], 1])):
        told = call.json(f"ask --json --logs '{logs}'", 0)
        assert [told["possible"], told["can_win"], told["safe_through"]] == expected
    call("ask - --leader a", 0, "b accepts prevLogIndex 1", input="(a) 1\r\n(b) 1 2\r\n(c) 1")
    call("ask --logs '1 2' --servers 3 --terms '2 _ _'", 0, "S1: 1 2 @2", "S3: ?", "S1 may win")


def test_ask_reports_what_it_ignored_and_assumed(call):
    text = "Raft logs\nS1: (1,1) (2,1)\nS2: (1,1) (2,1) (crashed)\nS3: (1,1)\nPage 4\n"
    call("ask -", 0, 'Ignored: line 5, "Page 4"', "Assumed: ", "S2 does not vote", "S1: 2, S2: 2, S3: 1", input=text)
    told = call.json(["ask", "--json", "--logs", text], 0)
    assert [(part["line"], part["text"]) for part in told["ignored"]] == [(1, "Raft logs"), (5, "Page 4")]
    assert len(told["assumptions"]) == 1 and told["can_win"] == ["S1"]
    assert [server["index"] for server in told["highest_commit"]] == [2, 2, 1]


def test_ask_states_an_assumption_under_each_verdict(call):
    logs = "1:a 2:b 3:c; 1:a 2:b"
    assumed = call.json(["ask", "--json", "--logs", logs], 0)["assumptions"]
    assert len(assumed) == 1 and "not indexes" in assumed[0]
    lines = call(["ask", "--logs", logs, "--leader", "S1"], 0).stdout.splitlines()
    below = [lines[at + 1] for at, line in enumerate(lines) if "? " in line and not line.startswith(" ")]
    assert below == ["  Assumed: " + assumed[0]] * 5


def test_ask_saves_scenarios(call):
    call("ask --logs '1 2; 1; 1' --leader S1 --save-history h.json --save-loss l.json --entry 2:2 "
         "--save-repair r.json", 0, "Entry 2 of term 2, on S1, can be lost")
    call("run h.json l.json r.json", 0, "Lost", "Repaired")
    call("ask --logs '1; 1; 1' --save-loss none.json", 1, "no entry is known to be unsafe")


def test_ask_reads_its_own_link(call):
    told = call.json("ask --json --logs 'a: 1 _ 2; node-b: 1 @3; -; ?'", 0)
    assert told["link"] == "?logs=1.0.2-1.t3-empty-unknown&names=a+node-b+S3+S4"
    assert call.json(f"ask --json --logs '{told['link']}'", 0) == told


def test_the_link_of_ask_has_leader_and_dialect(call):
    told = call.json("ask --json --logs '1 1 2; 1 3; 1' --leader S2 --dialect etcd", 0)
    assert told["link"] == "?logs=1.1.2-1.3-1&ask=repair&leader=2&with=dialect=etcd"
    assert call.json(f"ask --json --logs '{told['link']}'", 0) == told
    paper = call.json(f"ask --json --logs '{told['link']}' --leader S2 --dialect paper", 0)
    assert [one["final_log"] for one in paper["repair"]["followers"]] == [[1, 3], [1, 3]]
    assert [one["final_log"] for one in told["repair"]["followers"]] == [[1, 3, 4], [1, 3, 4]]


def test_ask_reports_the_settings_of_a_link_that_it_does_not_use(call):
    link = "?logs=1.1.2-1.3-1&ask=repair&leader=2&with=pre_vote=false;dialect=etcd"
    told = call.json(f"ask --json --logs '{link}'", 0)
    assert [part["text"] for part in told["ignored"]] == ["pre_vote=false"]
    assert [one["final_log"] for one in told["repair"]["followers"]] == [[1, 3, 4], [1, 3, 4]]
    call("ask --logs '?logs=1.1.2-1.3-1&with=bugs=log_not_compared'", 0, "bugs=log_not_compared", "unchanged Raft")


def test_ask_refuses_wrong_options(call):
    call("ask", 2, "expected either --logs")
    call("ask --logs '1; 1 x'", 2, "--logs: row 2: expected a term")
    call("ask --logs '1; 1' --terms 1", 2, "for each of 2 servers")
    call("ask --logs '1; 1' --servers 1", 2, "at least the table's 2 rows")
    call("ask --logs '1; 1' --leader S3", 2, "expected S1 or S2")


def test_the_manual_lists_all_bugs(call):
    page = (ROOT / "assets/docs/reference/bugs.md").read_text(encoding="utf-8")
    listed = re.findall(r"^\| `(\w+)` \|", page, re.MULTILINE)
    assert sorted(listed) == sorted(bug["switch"] for bug in json_lines(call("bugs --json").stdout))


def test_bugs_prints_and_checks_a_bug(call):
    call("run -", 1, "VIOLATED election safety", input=call("bugs half_is_enough", 0).stdout)
    call("bugs --check vote_kept vote_not_persisted", 0, "2 by scenario, 2 by seeds, 2 by exploration")
    call("bugs nothing", 2, 'unknown bug "nothing"')
