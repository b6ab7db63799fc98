"""The scenarios, random runs and experiments whose results must be the same in every build.

The suites scenarios and hunt check them in one build, and determinism/digests_test.py compares two builds.
"""
import os

from command_line import BUILT_IN, ROOT

PROFILES = ("members", "liveness", "swarm")  # between them, they have every kind of fault
TAILS = ("--set latency_median=1ms --set latency_p99=20ms --set sync_median=2ms --set sync_p99=80ms "
         "--set apply_median=100us --set apply_p99=5ms")
SITES = "--sites frankfurt,amsterdam,virginia"
EXPERIMENTS = {
    "failover": f"{SITES} {TAILS} --behind 1 --vary fault=crash,pause,isolate --runs 40",
    "latency": f"{SITES} {TAILS} --set S2.priority=1 --runs 40",
    "stability": "--set members=3 --set storage=blocking --set sync_median=10ms --set sync_p99=500ms --limit 5s "
                 "--runs 6",
    "time": "--until leader_elected --set members=3 --runs 40",
    "count": "--of leader_elected --set members=3 --set loss_per_million=30% --runs 6",
    "share": "--of 'leaders == 0' --set members=3 --runs 6",
}


def play_scenarios(call):
    """The outcomes of all built-in scenarios, by name."""
    return dict(zip(BUILT_IN, call.outcomes([file.relative_to(ROOT) for file in BUILT_IN.values()], cwd=ROOT)))


def passing_digest(outcome):
    """Checks that a scenario passed, and returns its digest."""
    assert outcome, "the scenario was not played to the end"
    assert outcome["expectations"], "the scenario expects nothing, so it cannot fail"
    unmet = [verdict for verdict in outcome["expectations"] if not verdict["met"]]
    assert outcome["ok"] and not unmet, (unmet, outcome["violations"])
    return outcome["digest"]


def random_runs(call, profile, long):
    """Checks that the runs find no failure, and returns their digest and counts."""
    seeds = int(os.environ.get("RAFTARIUM_DIGEST_SEEDS") or (10_000 if long else 200))
    return call.json(f"fuzz --profile {profile} --seeds 1..{seeds // 2} --json --shrink-time 0s --out .")


def experiment(call, question):
    """Returns the results as a shard, which contains every run as well as the figures."""
    results = call.json(f"measure {question} {EXPERIMENTS[question]} --shard 1/1 --json")
    assert all(row["unfinished"] < row["runs"] for row in results["variants"]), "a row has no finished run"
    return results
