#!/usr/bin/env python3
"""logs.py PROGRAM [--only NAME]: checks what `PROGRAM logs` says about pasted and real logs.

answers.py has what is right for each input. Scenarios from --reproduce are played with and without their faults, to
check that the fault is what deposes the leader. Prints "N passed, N failed" last.
"""
import argparse
import functools
import json
import os
import pathlib
import re
import select
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
from answers import CASES, NEVER, REPRODUCED  # noqa: E402

INPUTS = pathlib.Path(__file__).resolve().parent / "inputs"


def run(program, *arguments):
    return subprocess.run([program, *arguments], capture_output=True, text=True, check=False, timeout=120)


def has(pattern, text):
    return re.search(pattern, text, re.IGNORECASE) is not None


def outline(told):
    """The members, leaders and causes of a report."""
    return (sorted(member["name"] for member in told["members"]), [leader["member"] for leader in told["leaders"]],
            [finding["cause"] for finding in told["findings"]])


def check_answer(case, program, _):
    path = INPUTS / case.input
    plain = run(program, "logs", *case.options, path)
    text = plain.stdout + plain.stderr
    flowing = re.sub(r"\n +", " ", text)  # long sentences are wrapped
    data = run(program, "logs", "--json", "--exit-code", path)
    if plain.returncode != 0 or not data.stdout:
        yield f"it ends with {plain.returncode}: {plain.stderr}"
        return
    told = json.loads(data.stdout)
    if not has(case.answer, told["summary"]):
        yield f"expected the answer /{case.answer}/, got: {told['summary']}"
    yield from (f"it does not say /{pattern}/" for pattern in case.says if not has(pattern, flowing))
    yield from (f"it says /{pattern}/" for pattern in NEVER + case.never if has(pattern, flowing))
    members, leaders, _ = outline(told)
    for what, expected, got in (("trouble", case.trouble, data.returncode == 1),
                                ("members", case.members, len(members)), ("leaders", case.leaders, tuple(leaders))):
        if expected is not None and expected != got:
            yield f"expected {what} {expected}, got {got}"
    if case.like:
        other = outline(json.loads(run(program, "logs", "--json", INPUTS / case.like).stdout))
        if outline(told) != other:
            yield f"expected {other} as in {case.like}, got {outline(told)}"


def check_reproduction(row, program, folder):
    name, words, actions, deposes = row
    file = folder / "incident.json"
    made = run(program, "logs", "--reproduce", file, INPUTS / name)
    if not has("as in the logs", made.stdout) or not has(words, made.stdout) or has("real cause", made.stdout):
        yield f"expected the same leaders and /{words}/, got: {made.stdout}{made.stderr}"
        return
    scenario = json.loads(file.read_text())
    if run(program, "run", "--quiet", file).returncode != 0:
        yield "the scenario fails"
    if not any(action["do"] in actions for action in scenario["actions"]):
        yield f"the scenario has none of {actions}"

    def is_deposed(left_out):
        """Plays it without these actions. Only the first election is arranged."""
        first = next(action for action in scenario["actions"] if action["do"] == "timeout")
        kept = [one for one in scenario["actions"] if one is first or one["do"] not in ("timeout", *left_out)]
        stays = [{"always": f"{first['node']}.role == leader", "from": "1s", "by": scenario["duration"]}]
        file.write_text(json.dumps({**scenario, "actions": kept, "expect": stays}))
        return not json.loads(run(program, "run", "--json", file).stdout)["expectations"][0]["met"]

    if is_deposed(()) != deposes:
        yield f"expected that the faults alone {'depose' if deposes else 'spare'} the leader"
    if deposes and is_deposed(actions):
        yield f"the leader falls even without {actions}"


def check_many_regions(program, folder):
    """Regions are kept apart, however many there are."""
    file = folder / "tikv.log"
    file.write_text("".join(
        f'[2027/03/01 08:00:{i // 1000:02}.{i % 1000:03} +00:00] [INFO] [raft.rs:874] ["became leader at term '
        f'{6 + i % 3}"] [term={6 + i % 3}] [raft_id={4 * i + 5}] [region_id={4 * i + 4}]\n' for i in range(20_100)))
    data = run(program, "logs", "--json", "--exit-code", file)
    leaders = json.loads(data.stdout)["leaders"]
    if len(leaders) != 1 or data.returncode != 0:
        yield f"expected one leader and no trouble, got {len(leaders)} and the exit code {data.returncode}"
    if not has("20,?100 regions", run(program, "logs", file).stdout):
        yield "it does not count 20,100 regions"


def check_unexplained(program, folder):
    """Every form of the answer has the unexplained errors, and remarks about the input come after it."""
    log, page = folder / "store.log", folder / "store.md"
    log.write_text("no log line\n2027-03-01 08:00:00 ERROR cannot open /srv/payroll on db7: permission denied\n")
    both = subprocess.run([program, "logs", log], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          check=False, timeout=120).stdout
    if not has(r"\ANo known cause[\s\S]*permission denied[\s\S]*unknown format", both):
        yield f"expected the answer and then the remark, got: {both}"
    if run(program, "logs", "--report", page, log).returncode != 0 or not has("store.log:2", page.read_text()):
        yield "the report lacks the error"
    nameless = run(program, "logs", "--anonymise", "--json", "--exit-code", log)
    if nameless.returncode != 1 or has("payroll|db7|store", nameless.stdout) or not has("denied", nameless.stdout):
        yield f"expected the error without names, got {nameless.returncode}: {nameless.stdout}"
    followed = subprocess.run([program, "logs", "--follow", "--exit-code", "-"], input=log.read_text(),
                              capture_output=True, text=True, check=False, timeout=120)
    if followed.returncode != 1 or not has("unexplained error.*permission denied", followed.stdout):
        yield f"expected the error from --follow, got {followed.returncode}: {followed.stdout}"


def check_other_products(program, folder):
    """An export's own levels count, and no remark contradicts the answer."""
    texts = {"export.csv": "Date,Host,Status,Message\n2027-03-01T08:00:01.000Z,n1,error,gear stuck\n",
             "export.json": '[{"jsonPayload":{"message":"gear stuck"},"timestamp":"2027-03-01T08:00:01Z",'
                            '"severity":"ERROR"}]\n',
             "nats.log": "[7] 2027/03/01 08:00:00.000000 [INF] JetStream cluster no metadata leader\n"
                         "[7] 2027/03/01 08:00:01.000000 [ERR] gear stuck\n"}
    for name, text in texts.items():
        (folder / name).write_text(text)
        told = run(program, "logs", "--exit-code", folder / name)
        if told.returncode != 1 or not has("1 error.*gear stuck", told.stdout) or has("cannot be read", told.stderr):
            yield f"expected the error in {name}, got {told.returncode}: {told.stdout}{told.stderr}"


def check_follow(program, _):
    """--follow does not say that a candidate lost while it waits for further lines."""
    lines = (INPUTS / "growing.log").read_bytes().splitlines(keepends=True)
    with subprocess.Popen([program, "logs", "--follow", "-"], stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT) as reader:
        reader.stdin.write(b"".join(lines[:5]))
        reader.stdin.flush()
        early = b""
        until = time.monotonic() + 30
        while b"bb22" not in early and time.monotonic() < until and reader.poll() is None:
            if select.select([reader.stdout], [], [], 0.2)[0]:
                early += os.read(reader.stdout.fileno(), 1 << 16)
        text = (early + reader.communicate(b"".join(lines[5:]), timeout=30)[0]).decode()
    if has("does not win|(nobody leads|no leader) in the rest", text) or not has(r"bb22\S* leads", text):
        yield f"expected that bb22 stands and then leads, got:\n{text}"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("program")
    parser.add_argument("--only", default="", help="run the checks whose name contains this")
    options = parser.parse_args()
    checks = {case.input: functools.partial(check_answer, case) for case in CASES}
    checks.update({f"reproduce {row[0]}": functools.partial(check_reproduction, row) for row in REPRODUCED})
    checks.update({"many regions": check_many_regions, "follow": check_follow, "unexplained": check_unexplained,
                   "other products": check_other_products})
    passed = failed = 0
    with tempfile.TemporaryDirectory(prefix="raftarium-logs-") as folder:
        for name, check in checks.items():
            if options.only not in name:
                continue
            wrong = list(check(options.program, pathlib.Path(folder)))
            for line in wrong:
                print(f"FAIL {name}: {line}")
            passed += not wrong
            failed += bool(wrong)
    print(f"{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
