"""Checks what `logs` says about pasted and real logs.

answers.py has what is right for each input. Scenarios from --reproduce are played with and without their faults, to
check that the fault is what deposes the leader.
"""
import json
import os
import pathlib
import re
import select
import subprocess
import time

import pytest

from answers import CASES, NEVER, REPRODUCED
from command_line import read_json, write

INPUTS = pathlib.Path(__file__).resolve().parent / "inputs"


@pytest.fixture(autouse=True)
def timeout(call):
    call.timeout = 120


def has(pattern, text):
    return re.search(pattern, text, re.IGNORECASE) is not None


def outline(told):
    """The members, leaders and causes of a report."""
    return (sorted(member["name"] for member in told["members"]), [leader["member"] for leader in told["leaders"]],
            [finding["cause"] for finding in told["findings"]])


@pytest.mark.parametrize("case", CASES, ids=lambda case: " ".join((case.input, *case.options)))
def test_answer(call, case):
    plain = call(["logs", *case.options, INPUTS / case.input])
    flowing = re.sub(r"\n +", " ", plain.stdout + plain.stderr)  # long sentences are wrapped
    data = call(["logs", "--json", "--exit-code", INPUTS / case.input], None)
    told = json.loads(data.stdout)
    assert has(case.answer, told["summary"])
    assert not [pattern for pattern in case.says if not has(pattern, flowing)], "it must say this"
    assert not [pattern for pattern in NEVER + case.never if has(pattern, flowing)], "it must not say this"
    members, leaders, _ = outline(told)
    assert case.trouble in (None, data.returncode == 1)
    assert case.members in (None, len(members))
    assert case.leaders in (None, tuple(leaders))
    if case.like:
        assert outline(told) == outline(call.json(["logs", "--json", INPUTS / case.like]))


def test_a_reproduction_states_what_it_assumes(call):
    said = call(["logs", "--reproduce", "incident.json", INPUTS / "two_machines_gone"]).stdout
    assert has(r"not\s+give\s+the\s+cluster's\s+size", said) and has(r"not\s+show\s+which\s+side", said)


@pytest.mark.parametrize("name, words, actions, deposes", REPRODUCED, ids=[row[0] for row in REPRODUCED])
def test_reproduction(call, name, words, actions, deposes):
    said = call(["logs", "--reproduce", "incident.json", INPUTS / name]).stdout
    assert has("as in the logs", said) and has(words, said) and not has("real cause", said)
    call("run --quiet incident.json")
    scenario = read_json("incident.json")
    assert any(action["do"] in actions for action in scenario["actions"])

    def is_deposed(left_out):
        """Plays it without these actions. Only the first election is arranged."""
        first = next(action for action in scenario["actions"] if action["do"] == "timeout")
        kept = [one for one in scenario["actions"] if one is first or one["do"] not in ("timeout", *left_out)]
        stays = [{"always": f"{first['node']}.role == leader", "from": "1s", "by": scenario["duration"]}]
        write("incident.json", {**scenario, "actions": kept, "expect": stays})
        return not call.json("run --json incident.json", None)["expectations"][0]["met"]

    assert is_deposed(()) == deposes
    assert not (deposes and is_deposed(actions)), "the leader falls even without the fault"


def test_many_regions_are_kept_apart(call):
    write("tikv.log", "".join(
        f'[2027/03/01 08:00:{i // 1000:02}.{i % 1000:03} +00:00] [INFO] [raft.rs:874] ["became leader at term '
        f'{6 + i % 3}"] [term={6 + i % 3}] [raft_id={4 * i + 5}] [region_id={4 * i + 4}]\n' for i in range(20_100)))
    assert len(call.json("logs --json --exit-code tikv.log")["leaders"]) == 1
    assert has("20,?100 regions", call("logs tikv.log").stdout)


def test_unexplained_errors(call, tmp_path):
    """Every form of the answer has the unexplained errors, and remarks about the input come after it."""
    log = "no log line\n2027-03-01 08:00:00 ERROR cannot open /srv/payroll on db7: permission denied\n"
    file = write("store.log", log)
    both = call(["logs", file], stderr=subprocess.STDOUT).stdout
    assert has(r"\ANo known cause[\s\S]*permission denied[\s\S]*unknown format", both)
    call(["logs", "--report", "store.md", file])
    assert has("store.log:2", (tmp_path / "store.md").read_text())
    nameless = call(["logs", "--anonymise", "--json", "--exit-code", file], 1).stdout
    assert has("denied", nameless) and not has("payroll|db7|store", nameless)
    assert has("unexplained error.*permission denied", call("logs --follow --exit-code -", 1, input=log).stdout)


def test_quiet_log_of_a_known_product_is_no_trouble(call):
    line = "[2026-03-01 10:00:00,250] INFO [RaftManager id=0] Beginning graceful shutdown\n"
    assert not call.json(["logs", "--json", "--exit-code", write("kafka.log", line)])["trouble"]
    call(["logs", "--exit-code", write("other.log", "hello\n")], 2)


def test_other_products(call):
    """An export's own levels count, and no remark contradicts the answer."""
    texts = {"export.csv": "Date,Host,Status,Message\n2027-03-01T08:00:01.000Z,n1,error,gear stuck\n",
             "export.json": '[{"jsonPayload":{"message":"gear stuck"},"timestamp":"2027-03-01T08:00:01Z",'
                            '"severity":"ERROR"}]\n',
             "nats.log": "[7] 2027/03/01 08:00:00.000000 [INF] JetStream cluster no metadata leader\n"
                         "[7] 2027/03/01 08:00:01.000000 [ERR] gear stuck\n"}
    for name, text in texts.items():
        told = call(["logs", "--exit-code", write(name, text)], 1)
        assert has("1 error.*gear stuck", told.stdout) and not has("cannot be read", told.stderr)


def test_follow(cli):
    """--follow does not say that a candidate lost while it waits for further lines."""
    lines = (INPUTS / "growing.log").read_bytes().splitlines(keepends=True)
    with subprocess.Popen([cli, "logs", "--follow", "-"], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT) as reader:
        reader.stdin.write(b"".join(lines[:5]))
        reader.stdin.flush()
        early = b""
        until = time.monotonic() + 30
        while b"bb22" not in early and time.monotonic() < until and reader.poll() is None:
            if select.select([reader.stdout], [], [], 0.2)[0]:
                early += os.read(reader.stdout.fileno(), 1 << 16)
        text = (early + reader.communicate(b"".join(lines[5:]), timeout=30)[0]).decode()
    assert not has("does not win|(nobody leads|no leader) in the rest", text)
    assert has(r"bb22\S* leads", text)
