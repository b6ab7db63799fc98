"""The example bank.cpp as several processes, which are killed, restarted and joined by new ones."""
import contextlib
import os
import pty
import re
import shutil
import signal
import socket
import subprocess
import threading
from pathlib import Path

import pytest

from support.real_cluster import eventually, reserved_ports
from support.user_program import compile_as_user

SOURCE = Path(__file__).with_name("bank.cpp")
# A later version: large deposits have a new field, apply() has a mistake, and decode() refuses the amount 13.
CHANGES = {
    "return base::Bytes(out.str());": "if (command.amount >= 1000) out.u8(1); return base::Bytes(out.str());",
    "if (!in.ok() || !in.at_end())": 'if (command.amount == 13) return base::Error{"unlucky"};'
                                     "if (command.amount >= 1000) in.u8(); if (!in.ok() || !in.at_end())",
    "if (read(command.account) +": "if (command.amount < 0 && balances.at(command.account) +",
}


class Bank:
    def __init__(self, program, folder, port):
        self.program, self.folder, self.port = program, folder, port
        self.number = 1001
        self.running = {}

    def address(self, member):
        return f"127.0.0.1:{self.port + member}"

    def start(self, *members, new=False, program=None, at=None, founders=(1, 2, 3), stdin=subprocess.PIPE,
              host="127.0.0.1"):
        for member in members:
            own = f"{host}:{self.port + (at or member)}"
            words = [self.number, self.folder / str(member), member, own, *map(self.address, founders)]
            with (self.folder / f"{member}.errors").open("w") as errors:
                self.running[member] = subprocess.Popen([program or self.program, *map(str, words), *["--new"] * new],
                                                        stdin=stdin, stdout=subprocess.PIPE, stderr=errors, text=True)

    def errors(self, member):
        return (self.folder / f"{member}.errors").read_text()

    def exit_status(self, member):
        status = self.running[member].wait(20)
        self.kill(member)
        return status

    def kill(self, *members):
        for member in members:
            with self.running.pop(member) as process:
                process.kill()

    def ask(self, member, line):
        print(line, file=self.running[member].stdin, flush=True)
        return self.running[member].stdout.readline().strip()

    def status(self, member, field):
        return re.search(rf"{field}[ =]\[?([\d ]*)", self.ask(member, "status"), re.I)[1]

    def leader(self):
        leaders = eventually(lambda: [one for one in self.running if self.status(one, "leader") == str(one)])
        assert leaders
        return leaders[0]

    def deposit_until(self, balance):
        """Reads before each deposit, because the result of the last one may be unknown."""
        def step():
            leader = self.leader()
            now = self.ask(leader, "balance ann")
            if now.isdigit() and int(now) < balance:
                self.ask(leader, "deposit ann 1")
            return now == str(balance)
        assert eventually(step, 60, 0.001)

    def change(self, line, voters):
        def step():
            return self.status(self.leader(), "voters") == voters or not self.ask(self.leader(), line)
        assert eventually(step)

    def all_have(self, balance):
        return eventually(lambda: all(self.ask(member, "balance ann") == str(balance) for member in self.running))


def read_frame(connection):
    size = int.from_bytes(connection.recv(4, socket.MSG_WAITALL), "little")
    return connection.recv(size, socket.MSG_WAITALL).decode()


@contextlib.contextmanager
def port_mapping(outer, inner, unreachable):
    """Forwards connections. Every port of this machine is reachable, so it also changes the sender's announced one."""
    def forward(source):
        with contextlib.suppress(OSError), source, socket.create_connection(("127.0.0.1", inner)) as target:
            read_frame(source)
            target.sendall(len(unreachable).to_bytes(4, "little") + unreachable.encode())
            while data := source.recv(65536):
                target.sendall(data)

    def accept():
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=forward, args=(server.accept()[0],), daemon=True).start()

    with socket.create_server(("127.0.0.1", outer)) as server:
        threading.Thread(target=accept, daemon=True).start()
        try:
            yield
        finally:
            server.shutdown(socket.SHUT_RDWR)  # ends accept()


@pytest.fixture
def unstarted(programs, tmp_path):
    with reserved_ports() as port:
        bank = Bank(programs / "raftarium-example-bank", tmp_path, port)
        yield bank
        bank.kill(*bank.running)
    shutil.rmtree(tmp_path)


@pytest.fixture
def bank(unstarted):
    unstarted.start(1, 2, 3, new=True)
    return unstarted


@pytest.fixture(scope="module")
def changed(build, tmp_path_factory):
    """A user's changed copy of the example, compiled by g++."""
    text = SOURCE.read_text(encoding="utf-8")
    for old, new in CHANGES.items():
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    source = tmp_path_factory.mktemp("changed") / "bank.cpp"
    source.write_text(text, encoding="utf-8")
    return compile_as_user("g++", source, build, source.parent)


def test_the_last_commands_of_a_script_get_their_results(bank):
    bank.deposit_until(1)
    leader = bank.running[bank.leader()]
    assert leader.communicate("deposit ann 4\ndeposit bob -1\n", timeout=20)[0] == "ok\ninsufficient funds\n"
    assert leader.returncode == 0


def test_deposits_survive_kills_and_reach_a_member_by_snapshot(bank):
    bank.deposit_until(10)
    leader = bank.leader()
    assert bank.ask(leader, "deposit ann -11") == "insufficient funds"
    assert bank.ask(leader, "deposit ann 1x") == 'expected a number in range, got "1x"'
    assert bank.ask(leader, f"deposit {'a' * 3_000_000} 1").startswith("no effect: the command is too large")
    assert bank.ask(leader, f"voter 0 {bank.address(9)}") == "expected an id from 1 on, got 0"
    assert bank.ask(leader, "remove 9") == "expected a member that `status` lists, got 9"
    last = int(bank.status(leader, "applied"))
    bank.kill(leader)
    assert bank.all_have(10)
    bank.deposit_until(60)
    assert all(int(bank.status(member, "log from")) > last + 5 for member in bank.running)
    bank.start(leader)
    assert bank.all_have(60)
    bank.kill(1, 2, 3)
    shutil.rmtree(bank.folder / "3")
    bank.start(1, 2, 3)
    assert bank.exit_status(3) == 1
    assert bank.all_have(60)


def test_a_member_joins_under_a_leader_that_is_no_founder(bank):
    bank.deposit_until(30)
    bank.start(4, 5, new=True)
    bank.change(f"voter 4 {bank.address(4)}", "1 2 3 4")
    for founder, voters in ((1, "2 3 4"), (2, "3 4"), (3, "4")):
        bank.change(f"remove {founder}", voters)
    assert eventually(lambda: bank.status(4, "leader") == "4")
    bank.kill(1, 2, 3)
    bank.change(f"voter 5 {bank.address(5)}", "4 5")
    bank.deposit_until(31)
    assert bank.all_have(31)


def test_the_example_runs_with_clang(unstarted, build):
    bank = unstarted
    bank.program = compile_as_user("clang++", SOURCE, build, bank.folder)
    bank.start(1, 2, 3, new=True)
    bank.deposit_until(3)
    assert bank.all_have(3)


def test_an_exception_in_apply_ends_each_member_and_loses_nothing(unstarted, changed):
    bank = unstarted
    bank.start(1, 2, 3, new=True, program=changed)
    bank.deposit_until(1)
    leader = bank.leader()
    assert bank.ask(leader, "deposit nobody -1") == ""
    for member in sorted(bank.running, key=lambda one: one != leader):
        assert bank.exit_status(member) == -signal.SIGABRT
        assert "apply() threw an exception, so the process ends: map::at" in bank.errors(member)
        bank.start(member)  # the fixed program
    assert bank.all_have(1)


def test_an_outdated_member_stops_at_a_new_command_and_continues_after_its_upgrade(unstarted, changed):
    bank = unstarted
    bank.start(1, 2, new=True, program=changed)
    bank.start(3, new=True)
    bank.deposit_until(1)
    assert bank.all_have(1)
    bank.kill(3)
    leader = bank.leader()
    bank.deposit_until(1)
    assert bank.ask(leader, "deposit ann 1000") == "ok"
    bank.start(3)
    assert bank.exit_status(3) == 1 and "upgrade this member" in bank.errors(3)
    bank.start(3, program=changed)
    assert bank.all_have(1001)
    assert re.fullmatch("no effect: decode.*unlucky", bank.ask(leader, "deposit ann 13"))
    assert bank.all_have(1001)


def test_a_port_in_use_leaves_no_log_and_a_changed_list_of_founders_is_reported(unstarted):
    bank = unstarted
    with socket.create_server(("127.0.0.1", bank.port + 1)):
        bank.start(1, new=True)
        assert bank.exit_status(1) == 1 and not (bank.folder / "1").exists()
    bank.start(1, new=True)
    assert bank.status(1, "applied") == "0"
    bank.kill(1)
    bank.start(1, founders=(1, 2, 9))
    assert eventually(lambda: f"cannot reach member 3 at {bank.address(3)}" in bank.errors(1))
    assert f"has member 3 at {bank.address(3)}, which overrides" in bank.errors(1)


def test_a_member_replies_to_one_that_has_moved_in_its_absence(bank):
    bank.deposit_until(1)
    leader = bank.leader()
    moved, absent = (member for member in bank.running if member != leader)
    bank.kill(absent)
    assert bank.ask(leader, f"voter {moved} {bank.address(9)}") == "accepted"
    bank.deposit_until(2)
    bank.kill(leader, moved)
    bank.start(moved, at=9)
    bank.start(absent)
    bank.deposit_until(3)


def test_a_leader_without_a_majority_stops_taking_commands_from_a_long_script(bank):
    bank.deposit_until(1)
    leader = bank.leader()
    bank.kill(*(bank.running.keys() - {leader}))
    said = bank.running[leader].communicate("deposit ann 1\n" * 1500 + "status\n", timeout=60)[0].splitlines()
    assert len(said) == 1501
    # `status` is answered at once, so the lines after its answer belong to the requests that were still in flight.
    in_flight = next(at for at, line in enumerate(reversed(said)) if line.startswith("leader "))
    assert in_flight <= 1000


def test_a_member_behind_a_port_mapping_catches_up(unstarted):
    bank = unstarted
    with port_mapping(bank.port + 2, bank.port + 5, unreachable=bank.address(9)):
        bank.start(1, new=True, founders=(1,))
        bank.start(2, new=True, founders=(1,), at=5)
        bank.deposit_until(1)
        assert bank.ask(1, f"learner 2 {bank.address(2)}") == "accepted"  # a learner only ever replies
        bank.deposit_until(2)
        assert eventually(lambda: bank.status(2, "applied") == bank.status(1, "applied")), bank.errors(2)


def test_a_member_that_listens_on_all_addresses_announces_its_configured_one(unstarted):
    with socket.create_server(("127.0.0.1", unstarted.port + 2)) as peer:
        peer.settimeout(20)
        unstarted.start(1, new=True, host="0.0.0.0")
        with peer.accept()[0] as connection:
            assert read_frame(connection) == unstarted.address(1)


@pytest.mark.parametrize("number", [1001, 1002])
def test_a_new_cluster_ignores_a_forgotten_member(unstarted, number):
    bank = unstarted
    bank.start(1, 2, new=True, founders=(1, 2))
    bank.deposit_until(5)
    bank.kill(1)
    shutil.rmtree(bank.folder / "1")
    if number == bank.number:  # a sole founder would take a leader's heartbeat as proof that it is a replacement
        assert eventually(lambda: bank.ask(2, "status").startswith("leader 0"))
    bank.number = number
    bank.start(1, new=True, founders=(1,))
    assert eventually(lambda: f"from {bank.address(2)}, because it is from a member of another" in bank.errors(1))
    assert eventually(lambda: bank.ask(1, "balance ann") == "0")


def test_a_new_cluster_says_which_founder_it_waits_for(unstarted):
    bank = unstarted
    bank.start(1, 2, new=True)
    assert eventually(lambda: "waits for member 3:" in bank.ask(1, "deposit ann 1"))
    bank.start(3, new=True)
    bank.deposit_until(1)
    bank.kill(3)
    bank.start(3, new=True)
    assert bank.exit_status(3) == 1 and "expected an empty disk at its first start" in bank.errors(3)


def test_a_member_closes_an_idle_connection_when_its_peer_does(unstarted):
    """Otherwise, its next two messages would be lost."""
    with socket.create_server(("127.0.0.1", unstarted.port + 2)) as peer:
        peer.settimeout(20)
        unstarted.start(1, new=True)
        with peer.accept()[0] as connection:
            connection.settimeout(5)
            connection.shutdown(socket.SHUT_WR)
            with contextlib.suppress(ConnectionResetError):
                assert not all(connection.recv(4096) for _ in range(4))  # each recv() has at least one message


def test_the_terminal_stays_blocking(unstarted):
    """A terminal has one mode for input and output, and std::cout fails for good at its first EAGAIN."""
    keyboard, terminal = pty.openpty()
    with open(keyboard, "wb", buffering=0) as keys, open(terminal, "rb"):
        unstarted.start(1, new=True, stdin=terminal)
        keys.write(b"status\n")
        assert unstarted.running[1].stdout.readline().startswith("leader 0")
        assert os.get_blocking(terminal)
        keys.write(b"\x04")
        assert unstarted.exit_status(1) == 0
