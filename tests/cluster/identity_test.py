"""Members on machines of their own, whose folders are lost, restored, replaced and forced."""
import json
import re
import shutil
import struct
import subprocess
import time

import pytest

from support.real_cluster import NO_REPLY, eventually, request


class Machines:
    """Members without a supervisor, each in its own folder with a copy of the plan from before the first start."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.processes = {}

    def plan(self, initial, planned):
        self.cluster.run("--members", initial, "--plan", "--port", self.cluster.port)
        self.cluster.run("--members", planned, "--plan")
        self.read_plan()

    def read_plan(self):
        lines = re.findall(r"^member (\d+) \S+ (\S+)", (self.cluster.data / "cluster").read_text(), re.MULTILINE)
        self.addresses = {int(member): address for member, address in lines}

    def folder(self, member):
        return self.cluster.data / f"machine{member}"

    def errors(self, member):
        return self.folder(member).with_suffix(".errors").read_text()

    def launch(self, member):
        if not self.folder(member).exists():
            self.folder(member).mkdir()
            shutil.copy(self.cluster.data / "cluster", self.folder(member))
        with self.folder(member).with_suffix(".errors").open("w") as errors:
            self.processes[member] = subprocess.Popen(
                self.cluster.command("--member", member, data=self.folder(member)), stderr=errors)

    def start(self, *members):
        for member in members:
            self.launch(member)
            assert eventually(lambda: self.status(member), interval=0.01), self.errors(member)

    def refusal(self, member):
        """Starts a member that must exit, and returns its error."""
        self.launch(member)
        assert self.processes[member].wait(20) == 2
        return self.errors(member)

    def kill(self, *members):
        for member in members:
            self.processes[member].kill()
            self.processes[member].wait()

    def lose(self, member):
        self.kill(member)
        shutil.rmtree(self.folder(member))

    def ask(self, member, *words):
        try:
            return request(self.addresses[member], *words)
        except NO_REPLY:
            return 0, ""

    def status(self, member):
        return json.loads(self.ask(member, "GET", "/status")[1] or "{}")

    def voters(self, member):
        return json.loads(self.ask(member, "GET", "/members")[1])["voters"]

    def write(self, member, value):
        assert eventually(lambda: self.ask(member, "PUT", "/kv/x", value)[0] == 200), self.errors(member)

    def recorded_length(self, member, witness):
        """The length of a member's log, in batches, as `witness` has it on its disk. roster.h has the file's format."""
        file = (self.folder(witness) / f"S{witness}/member.machine").read_bytes()
        lengths = []
        for copy in (file[:4096], file[4096:]):
            count, = struct.unpack_from("<Q", copy, 76)  # of the machines in its roster
            roster = dict(struct.iter_unpack("<Q32xQ", copy[84:84 + 48 * count]))
            lengths.append(roster.get(member, 0))
        return max(lengths)

    def lengthen_log(self, member, witness, value):
        """Writes until `witness` has recorded that the member's log is longer than any backup in these tests."""
        def is_recorded():
            self.write(member, value)
            return self.recorded_length(member, witness) >= 60

        assert eventually(is_recorded, interval=0.01)

    def change(self, at, method, member):
        def is_done():
            return (member in self.voters(at)) == (method == "POST")

        def attempt():
            accepted = self.ask(at, method, f"/members?id={member}")[0] == 202
            return eventually(is_done, 1 if accepted else 0, interval=0.01)

        assert eventually(attempt)

    def force(self, member):
        """Forces a new cluster, whose plan gets two more members."""
        for options in (["--member", member, "--force-new-cluster"], ["--members", 3, "--plan"]):
            subprocess.run(self.cluster.command(*options, data=self.folder(member)), check=True, timeout=20)
        shutil.copy(self.folder(member) / "cluster", self.cluster.data)
        self.read_plan()


@pytest.fixture
def machines(cluster):
    machines = Machines(cluster)
    yield machines
    machines.kill(*machines.processes)


def test_a_member_that_has_lost_its_folder_is_refused(machines):
    machines.plan(3, 4)
    machines.start(1, 2, 3, 4)
    machines.change(1, "POST", 4)
    machines.write(4, "1")
    for member in (4, 3):  # one that joined later, and an initial one
        machines.lose(member)
        assert f"another machine has run as member {member}" in machines.refusal(member)
        assert not list(machines.folder(member).glob("S*/*.wal"))
        (machines.folder(member) / f"S{member}.starts").write_text("0")
        assert "without its log" in machines.refusal(member)
        machines.change(1, "DELETE", member)
    machines.start(3)
    machines.change(1, "POST", 3)
    assert eventually(lambda: machines.ask(3, "GET", "/kv/x") == (200, "1"))


def test_a_new_machine_replaces_a_member(machines):
    machines.plan(3, 4)
    machines.start(1, 2, 3)
    incarnations = []
    for machine in ("old", "new"):
        machines.start(4)
        incarnations.append(json.loads(machines.ask(1, "GET", "/members?id=4")[1])["incarnation"])
        machines.change(1, "POST", 4)
        assert eventually(lambda: machines.voters(4) == [1, 2, 3, 4])
        for key in (f"/kv/{machine}{number}" for number in range(3)):
            assert eventually(lambda: machines.ask(4, "PUT", key, "1")[0] not in (503, 504)), key
            assert eventually(lambda: machines.ask(1, "GET", key) == (200, "1")), key
        machines.change(1, "DELETE", 4)
        machines.lose(4)
    assert incarnations[0] < incarnations[1]

    # A new machine does not trust a member without a majority.
    machines.kill(1, 2)
    machines.start(4)
    assert eventually(lambda: "waits until it hears from member 1 and member 2" in machines.errors(4))
    assert machines.ask(4, "GET", "/kv/old0?read=serializable")[0] == 503
    assert not (machines.folder(4) / "S4.starts").exists()
    machines.start(1)
    assert eventually(lambda: (machines.folder(4) / "S4.starts").exists())


def test_a_new_cluster_waits_for_all_initial_members(machines):
    machines.plan(3, 3)
    machines.start(1, 2)
    machines.lose(2)  # an abandoned attempt spoils nothing
    machines.start(2)
    assert re.search(r"hears from member 3,.* Start the missing members.* write 0 into \S+S2.starts",
                     machines.status(2)["problem"])
    assert machines.ask(1, "PUT", "/kv/x", "1")[0] == 503
    for member in (1, 2):
        (machines.folder(member) / f"S{member}.starts").write_text("0")
    machines.write(1, "1")
    machines.start(3)
    assert eventually(lambda: machines.ask(3, "GET", "/kv/x") == (200, "1"))


def test_a_sole_member_adds_a_second_one_before_it_is_started(machines):
    machines.plan(1, 2)
    machines.start(1)
    machines.write(1, "0")
    assert machines.ask(1, "POST", "/members?id=2")[0] == 202
    machines.start(2)
    assert eventually(lambda: machines.voters(2) == [1, 2])
    machines.write(2, "1")
    machines.lose(1)
    assert "another machine has run as member 1" in machines.refusal(1)


def test_a_successor_does_not_reply_for_its_predecessor(machines):
    machines.plan(1, 3)
    machines.start(1, 2, 3)
    for at, method, member in ((1, "POST", 2), (1, "POST", 3), (2, "DELETE", 1)):
        machines.change(at, method, member)
    machines.lose(1)
    machines.write(3, "1")
    machines.start(1)  # is not added, so it knows only the first configuration, which lacks member 2
    assert eventually(lambda: (machines.folder(1) / "S1.starts").read_text())
    machines.kill(3)
    machines.lose(2)
    machines.start(2)
    assert "waits until it hears" in machines.status(2).get("problem", "")
    machines.start(3)
    assert machines.processes[2].wait(20) == 2
    assert "another machine has run as member 2" in machines.errors(2)


def test_a_restored_backup_stops_until_it_is_forced(machines, tmp_path):
    machines.plan(3, 3)
    machines.start(1, 2, 3)
    machines.write(3, "saved")
    machines.write(3, "saved")  # so that member 3 has stored that the first write is committed
    machines.kill(3)
    shutil.copytree(machines.folder(3), tmp_path / "backup")
    machines.start(3)
    machines.lengthen_log(3, witness=1, value="later")
    machines.lose(3)
    shutil.copytree(tmp_path / "backup", machines.folder(3))
    assert "restored backup" in machines.refusal(3)
    machines.kill(1, 2)
    assert "this folder is outdated" in machines.refusal(3)
    machines.force(3)
    machines.start(3)
    assert eventually(lambda: machines.ask(3, "GET", "/kv/x") == (200, "saved"))


def test_a_log_that_is_behind_its_vote_file_stops_until_it_is_forced(machines):
    machines.plan(1, 1)  # so that no other member can tell
    machines.start(1)
    machines.write(1, "saved")
    machines.kill(1)
    log, = machines.folder(1).glob("S1/*.wal")
    saved = log.read_bytes()
    for _ in range(2):
        machines.start(1)
        machines.write(1, "later")
        machines.kill(1)
    log.write_bytes(saved)
    vote = (log.parent / "member.vote").read_bytes()
    for _ in range(2):
        assert "acknowledged may be lost, so keep its files" in machines.refusal(1)
    assert (log.parent / "member.vote").read_bytes() == vote  # the proof stays, so a full disk changes nothing
    machines.force(1)
    machines.start(1)
    assert eventually(lambda: machines.ask(1, "GET", "/kv/x") == (200, "saved"))


def test_members_agree_about_the_voters_after_forcing(machines):
    machines.plan(3, 5)
    machines.start(1, 2, 3, 4, 5)
    for method, member in (("POST", 4), ("POST", 5), ("DELETE", 4), ("DELETE", 5), ("POST", 4)):
        machines.change(1, method, member)
    machines.write(4, "1")
    machines.kill(1, 2, 3, 4, 5)
    machines.force(4)
    machines.start(4, 6, 7)
    for member in (6, 7):
        machines.change(4, "POST", member)
    assert eventually(lambda: [machines.voters(member) for member in (4, 6, 7)] == [[4, 6, 7]] * 3)
    machines.kill(4)
    machines.write(6, "2")


def test_a_folder_from_before_forcing_is_refused(machines, tmp_path):
    machines.plan(1, 1)
    machines.start(1)
    machines.write(1, "before")
    machines.kill(1)
    folder = machines.folder(1) / "S1"
    shutil.copytree(folder, tmp_path / "backup")
    machines.force(1)
    shutil.rmtree(folder)
    shutil.copytree(tmp_path / "backup", folder)
    assert "are not from the same --force-new-cluster" in machines.refusal(1)
    machines.force(1)
    machines.start(1)
    machines.write(1, "after")


def test_the_first_advice_keeps_a_write_that_only_a_stopped_member_has(machines):
    machines.plan(3, 3)
    machines.start(1, 2, 3)
    machines.write(2, "old")
    machines.kill(2)
    machines.write(1, "new")
    machines.kill(1)
    machines.start(2)
    for segment in machines.folder(3).glob("S3/*.wal"):
        segment.unlink()
    assert machines.processes[3].wait(20) == 2
    assert re.search("Start the other members.*remove this member.*Restore a cluster", machines.errors(3))
    machines.start(1)
    assert eventually(lambda: machines.ask(2, "GET", "/kv/x") == (200, "new"))
    machines.change(2, "DELETE", 3)


def test_a_member_stops_when_its_folder_is_deleted(machines):
    machines.plan(1, 1)
    machines.start(1)
    machines.write(1, "1")
    shutil.rmtree(machines.folder(1) / "S1")
    assert machines.processes[1].wait(20) == 2
    assert "was deleted, moved or replaced" in machines.errors(1)


@pytest.mark.parametrize("is_kept", [False, True], ids=["deleted", "renamed"])
def test_a_member_stops_when_its_log_is_gone(machines, is_kept):
    machines.plan(1, 1)
    machines.start(1)
    machines.write(1, "1")
    log, = machines.folder(1).glob("S1/*.wal")
    if is_kept:
        log.rename(log.with_suffix(".aside"))
    else:
        log.unlink()
    assert machines.processes[1].wait(20) == 2
    assert f"{log.name} was deleted, moved or replaced" in machines.errors(1)
    if is_kept:
        assert "rename it back" in machines.errors(1)
        log.with_suffix(".aside").rename(log)
        machines.start(1)
        assert eventually(lambda: machines.ask(1, "GET", "/kv/x") == (200, "1"))


def test_the_advice_keeps_the_data_when_an_outdated_member_stops_a_healthy_one(machines, tmp_path):
    """A stated limit: all members were restored without forcing, and then a folder of the abandoned time starts."""
    machines.plan(2, 2)
    machines.start(1, 2)
    machines.write(1, "monday")
    machines.kill(1, 2)
    for member in (1, 2):
        shutil.copytree(machines.folder(member), tmp_path / f"monday{member}")
    machines.start(1, 2)
    machines.lengthen_log(1, witness=2, value="abandoned")
    machines.kill(1, 2)
    for member in (1, 2):
        machines.folder(member).rename(tmp_path / f"abandoned{member}")
        (tmp_path / f"monday{member}").rename(machines.folder(member))
    machines.start(1, 2)
    machines.write(1, "wanted")
    machines.lose(2)
    (tmp_path / "abandoned2").rename(machines.folder(2))
    machines.launch(2)
    assert machines.processes[1].wait(20) == 2
    assert "the member whose data you want to keep, which need not be one that still runs" in machines.errors(1)
    machines.kill(2)
    machines.force(1)
    machines.start(1)
    assert eventually(lambda: machines.ask(1, "GET", "/kv/x") == (200, "wanted"))


def test_a_machine_that_waits_to_be_added_has_no_problem_and_recalls_nobody(machines):
    machines.plan(3, 4)
    machines.start(1, 2, 3)
    machines.change(1, "DELETE", 3)
    machines.lose(3)
    machines.write(1, "1")
    machines.start(3, 4)  # a founder's successor is in the first configuration, unlike a new id
    removed = machines.folder(4) / "S3.removed"
    removed.write_text("5\n")
    time.sleep(7)  # a member reports a missing leader after 5 s
    assert [machines.status(member).get("problem") for member in (3, 4)] == [None, None]
    assert removed.exists()


def test_a_failed_first_start_says_how_to_start_over(machines):
    machines.plan(3, 3)
    machines.start(1, 2)
    (machines.folder(3) / "S3/00000001.wal.tmp/in_the_way").mkdir(parents=True)
    shutil.copy(machines.cluster.data / "cluster", machines.folder(3))
    assert "00000001.wal.tmp" in machines.refusal(3)
    machines.lose(3)
    error = machines.refusal(3)
    # The other two may have been admitted in time. Then they can remove it.
    if "start over" not in error:
        machines.change(1, "DELETE", 3)


def test_a_voter_that_does_not_run_costs_no_majority(machines):
    machines.plan(3, 5)
    machines.start(1, 2, 3)
    machines.write(1, "1")
    machines.kill(3)
    machines.write(1, "2")
    leader = machines.status(1)["leader"]
    assert machines.ask(leader, "POST", "/members?id=4")[0] == 202
    assert eventually(lambda: "waits for member 4 to catch up" in machines.status(leader).get("problem", ""))
    assert machines.voters(leader) == [1, 2, 3]
    status, why = machines.ask(leader, "DELETE", f"/members?id={3 - leader}")
    assert status == 503 and "would not be a majority" in why
    machines.write(leader, "3")
    machines.start(4)
    assert eventually(lambda: machines.voters(leader) == [1, 2, 3, 4])


@pytest.mark.parametrize("name", ["member.machine", "member.vote"])
def test_a_sole_member_that_has_lost_a_file_is_refused_and_can_be_forced(machines, name):
    machines.plan(1, 1)
    machines.start(1)
    machines.write(1, "1")
    machines.kill(1)
    (machines.folder(1) / "S1" / name).unlink()
    assert name in machines.refusal(1)
    machines.force(1)
    machines.start(1)
    assert eventually(lambda: machines.ask(1, "GET", "/kv/x") == (200, "1"))


def test_forcing_keeps_a_copy_that_still_works(machines):
    def files(folder):
        return {file.name: file.read_bytes() for file in (folder / "S1").iterdir() if file.name != "lock"}

    machines.plan(3, 3)
    machines.start(1, 2, 3)
    machines.write(1, "1")
    machines.kill(1, 2, 3)
    folder = machines.folder(1)
    before = files(folder)
    for _ in range(2):
        subprocess.run(machines.cluster.command("--member", 1, "--force-new-cluster", data=folder), check=True)
    assert files(folder / "before-force-1") == before != files(folder / "before-force-2")
    folder.rename(folder.with_name("forced"))
    folder.with_name("forced").joinpath("before-force-1").rename(folder)
    machines.start(1, 2)
    assert eventually(lambda: machines.ask(1, "GET", "/kv/x") == (200, "1"))


def test_the_replacement_of_a_forced_member_founds_no_second_cluster(machines):
    machines.plan(1, 1)
    machines.start(1)
    machines.write(1, "1")
    machines.kill(1)
    machines.force(1)
    shutil.rmtree(machines.folder(1) / "S1")
    (machines.folder(1) / "S1.starts").write_text("")
    machines.start(1)
    assert "waits until it hears from member 2 and member 3" in machines.status(1)["problem"]
    assert machines.ask(1, "PUT", "/kv/x", "2")[0] == 503
