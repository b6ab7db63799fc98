"""Checks the promises of `logs` on random subsets of stored logs: no warning or error is left out of the report, the
cluster's size is either right or a lower bound, and neither a lower bound nor a single log proves too much.

The logs are those in inputs/, and the runs in the folder that RAFTARIUM_CLUSTER_LOGS names. Seeds are fixed.
"""
import os
import pathlib
import random
import re

import pytest

from command_line import write

INPUTS = pathlib.Path(__file__).resolve().parent / "inputs"
CLUSTERS = os.environ.get("RAFTARIUM_CLUSTER_LOGS")
# The sizes that each cluster had. A run with a truth.txt has one log per member.
SIZES = {INPUTS / name: {3} for name in ("run_power", "run_wiped", "consul_killed", "nomad_two_down", "nomad_all_moved",
                                         "nomad_transfer", "tikv_shut_down", "one_link", "etcd_alarm_corrupt")}
SIZES[INPUTS / "run_removed"] = {2, 3}
for truth in sorted(pathlib.Path(CLUSTERS).glob("*/truth.txt")) if CLUSTERS else ():
    count = len(list(truth.parent.glob("*.log")))
    SIZES[truth.parent] = set(range(1, count + 1)) if re.search("remov|add", truth.read_text()) else {count}

# The level warning or worse, as etcd, hclog and TiKV write it.
WARNING = re.compile(r'"level":"(warn|error|fatal|panic)"| [WEC] \| |\[(WARN|ERR|ERROR|FATAL)\]')
MAJORITY_COUNTED = r"majority of the \d+ voters|went down at the same time|no majority is left"
SIDE_BLAMED = r"cut off from|Both sides kept running"


def subset_of(folder, seed):
    """Some of the files, and of their lines a random share, a stretch, or only the warnings."""
    dice = random.Random(f"{folder.name} {seed}")
    paths = sorted(folder.glob("*.log"))
    share = dice.choice((0.03, 0.1, 0.3, 0.6, 0.9))
    files = {}
    for path in dice.sample(paths, dice.randint(1, len(paths))):
        lines = path.read_text().splitlines()
        if seed % 3 == 1:
            first = dice.choice((0, dice.randrange(len(lines))))
            lines = lines[first:first + 1 + int(len(lines) * share)]
        else:
            lines = [line for line in lines if dice.random() < share or (seed % 3 == 2 and WARNING.search(line))]
        files[path.name] = lines or path.read_text().splitlines()[:1]
    return files


def is_in_group(line, group):
    """Whether the line has the first words of the group's message, apart from numbers, names and values."""
    return all(word in line for word in re.findall(r"(?<![\w=.])[A-Za-z]{2,}(?![\w=])", group["template"])[:2])


def lines_left_out(files, report):
    groups = [group for group in report["unexplained"] + report["passing"] if group["level"] != "info"]
    quoted = {(pathlib.Path(line["file"]).name, line["line"])
              for finding in report["findings"] for line in finding["evidence"][:2]}
    rest = [line for name, lines in files.items() for number, line in enumerate(lines, 1)
            if WARNING.search(line) and (name, number) not in quoted]
    missing = [line for line in rest if not any(is_in_group(line, group) for group in groups)]
    return missing or rest[sum(group["count"] for group in groups):]


@pytest.mark.parametrize("folder", SIZES, ids=lambda folder: folder.name)
def test_subsets(call, long, folder):
    for seed in range(150 if long else 12):
        files = subset_of(folder, seed)
        paths = [write(name, "\n".join(lines) + "\n") for name, lines in files.items()]
        told = call(["logs", *paths], None)
        if told.returncode == 2:
            assert not any(WARNING.search(line) for lines in files.values() for line in lines), f"seed {seed}"
            continue
        assert not lines_left_out(files, call.json(["logs", "--json", *paths])), f"seed {seed}"
        if size := re.search(r"^(at least )?(\d+) members?\b", told.stdout, re.MULTILINE):
            assert int(size[2]) in (range(max(SIZES[folder]) + 1) if size[1] else SIZES[folder]), f"seed {seed}"
        flowing = re.sub(r"\n +", " ", told.stdout)
        assert not (size and size[1] and re.search(MAJORITY_COUNTED, flowing)), f"seed {seed}"
        assert not (len(files) == 1 and re.search(SIDE_BLAMED, flowing)), f"seed {seed}"


@pytest.mark.parametrize("folder", [one for one in SIZES if (one / "truth.txt").exists() and len(SIZES[one]) == 1],
                         ids=lambda folder: folder.name)
def test_whole_logs_give_the_size(call, folder):
    report = call.json(["logs", "--json", *sorted(folder.glob("*.log"))])
    assert (report["size"], report["size_bound"]) == (*SIZES[folder], "exact")
