"""What the verdicts of `raftarium check` say. Each function takes the Checks of check.py."""
import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
FAULTY = [sys.executable, "-S", str(HERE / "faulty_node.py")]


def program_that_does_not_repeat(checks):
    told = checks.call("check --seeds 1..3 --profile calm", [*FAULTY, "random_and_forgetful"], 1,
                       "warning: the program does not repeat exactly", "Broken: linearizability", "is not shrunk")
    checks.check("Shrunk" not in told, "a run that does not repeat is not shrunk", told)
    found = checks.result("--seed 1 --profile calm", [*FAULTY, "random_and_forgetful"])
    checks.check(found.get("rule") == "linearizability" and "hello" in found.get("difference", ""),
                 "--json has the rule and the difference", found)


def two_replies(checks):
    checks.scenario("twice", {"at_ms": 10, "do": "put", "key": "1", "value": "7", "through": "S1"},
                    {"at_ms": 50, "do": "read", "key": "1", "through": "S1"})
    checks.call("check twice.json", [*FAULTY, "two_replies"], 1, "request 1 (write 1=7) gets two replies: error 11",
                "c1 gets from n1: error (code 11)", "c1 gets from n1: write_ok")
    checks.call("check twice.json", [*FAULTY, "repeats_replies"], 0, "ok: 1 run")
    checks.call("check twice.json", [sys.executable, "-S", str(HERE / "odd_node.py"), "definite"], 1,
                "returned the value of request 1, although its error 14 means that it never takes effect")


def services(checks):
    checks.scenario("services")
    replies = ("write_ok", "cas_ok", "error 22", "error 20", "cas_ok", "error 22", "ts_ok 0", "ts_ok 1", "error 10")
    checks.call("check services.json --story", [*FAULTY, "services"], 0,
                *(f"n1 | reply {number} {reply}\n" for number, reply in enumerate(replies, 1)))


def run(checks):
    two_replies(checks)
    services(checks)
    program_that_does_not_repeat(checks)
