"""What the verdicts of `raftarium check` say."""
import pytest

from check_support import FAULTY, ODD

ONE_WRITE = {"at_ms": 10, "do": "put", "key": "1", "value": "7", "through": "S1"}


def test_program_that_does_not_repeat(space):
    told = space.call("check --seeds 1..3 --profile calm", [*FAULTY, "random_and_forgetful"], 1,
                      "warning: the program does not repeat exactly", "Broken: linearizability", "is not shrunk")
    assert "Shrunk" not in told, told
    found = space.result("--seed 1 --profile calm", [*FAULTY, "random_and_forgetful"])
    assert found.get("rule") == "linearizability" and "hello" in found.get("difference", ""), found


def test_two_replies(space):
    space.scenario("twice", ONE_WRITE, {"at_ms": 50, "do": "read", "key": "1", "through": "S1"})
    space.call("check twice.json", [*FAULTY, "two_replies"], 1, "Request 1 (write 1=7) gets two replies: error 11",
               "c1 gets from n1: error (code 11)", "c1 gets from n1: write_ok")
    space.call("check twice.json", [*FAULTY, "repeats_replies"], 0, "ok: 1 run")
    space.call("check twice.json", [*ODD, "definite"], 1,
               "returned the value of request 1, although its error 14 means that it never takes effect")


def test_services(space):
    space.scenario("services")
    replies = ("write_ok", "cas_ok", "error 22", "error 20", "cas_ok", "error 22", "ts_ok 0", "ts_ok 1", "error 10")
    space.call("check services.json --story", [*FAULTY, "services"], 0,
               *(f"n1 | reply {number} {reply}\n" for number, reply in enumerate(replies, 1)))


def test_last_words(space):
    space.scenario("one", ONE_WRITE)
    space.call("check one.json", [*FAULTY, "dies_in_depth"], 1, "n1 ended with exit status 2",
               "n1 | panic: index out of range", "--story has the rest", "n1 | frame 99")
    for how, words in (("worker_raises", "n1 | KeyError: 'no such field'"), ("worker_ends", "n1 | giving up on write")):
        space.call("check one.json", [*FAULTY, how], 1, "Broken: requests are answered", words,
                   "n1 replies to nothing from here on", "Likely cause: the loop that handles messages has ended")


@pytest.mark.long  # waits for 20 s
def test_last_words_in_real_time(space):
    space.scenario("one", ONE_WRITE)
    space.call("check one.json", [*ODD, "real_raises"], 1, "Broken: requests are answered",
               "n1 | KeyError: 'no such request'")


def test_partition_among_many_faults(space):
    jumps = ({"at_ms": 100 + number, "do": "jump", "node": "S3", "delay_us": 1000} for number in range(30))
    space.scenario("split", {"at_ms": 1, "do": "cut", "from": "S1", "to": "S2"}, {"at_ms": 2, "do": "heal_all"},
                   {"at_ms": 5, "do": "partition", "groups": [["S1"], ["S2", "S3"]]}, *jumps,
                   {"at_ms": 200, "do": "put", "key": "1", "value": "7", "through": "S1"})
    told = space.call("check split.json", [*FAULTY, "two_replies"], 1, "partition {n1} | {n2,n3}")
    assert "jump" not in told and "cut n1" not in told, told
