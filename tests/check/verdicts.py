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


def run(checks):
    program_that_does_not_repeat(checks)
