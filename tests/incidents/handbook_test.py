"""The answers (assets/answers) have no command that changes another product's data, and their commands work on etcd.

A block runs in bash as it is written, and a case sets only its variables. Members listen on loopback ports that the
case has reserved.
"""
import base64
import contextlib
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import tempfile
from dataclasses import dataclass

import pytest

from support.real_cluster import NO_REPLY, eventually, request, reserved_ports

VERSIONS = ("3.4.23", "3.5.16")  # those of Debian 12 and 13
PATIENCE = 60  # seconds to wait for something that must happen
# Without the user's ETCDCTL_ENDPOINTS, proxies and the like.
ENVIRONMENT = {"PATH": os.environ["PATH"]}

CHAPTERS = sorted((pathlib.Path(__file__).resolve().parents[2] / "assets/answers").glob("[0-9]*.md"))
ANSWERS = {re.search(r'"id": "(.*?)"', section)[1]: re.sub(r"(?ms)^```raftarium.*?^```", "", section)
           for chapter in CHAPTERS for section in re.split(r"(?m)^## ", chapter.read_text(encoding="utf-8"))[1:]}
FENCE = re.compile(r"(?ms)^ *```\w*\n(.*?)^ *```")
BLOCKS = {answer: blocks for answer, text in ANSWERS.items() if (blocks := FENCE.findall(text))}
PROSE = {answer: " ".join(FENCE.sub("", text).split()) for answer, text in ANSWERS.items()}

# Every command that an answer may give. Without --endpoints, etcdctl would go to whichever etcd has the default port.
ONLY_READ = {
    'etcdctl --endpoints "$ENDPOINTS" alarm list',
    'etcdctl --endpoints "$ENDPOINTS" endpoint status -w table',
    'etcdctl --endpoints "$ENDPOINTS" member list -w table',
    'etcdctl snapshot status "$SNAPSHOT" -w table',  # contacts no member
    # Without mkdir, it could overwrite a backup.
    'mkdir "$NEW_FOLDER" && etcdctl --endpoints "$CLIENT_URL" snapshot save "$NEW_FOLDER/snapshot.db"',
    "consul members",
}
PROGRAM = r"(?:etcd|etcdctl|etcdutl|kubectl|helm|k3s|consul|nomad|vault|docker|rabbitmq\S*|nats|rm|mv|cp)"


def wait_for(what, condition):
    value = eventually(condition, PATIENCE)
    assert value, f"waited {PATIENCE} s for {what}"
    return value


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def numbered(count):
    return {f"key{number}": f"value-of-key{number}" for number in range(count)}


@dataclass
class Member:
    name: str
    port: int  # for clients; peers use the next one
    directory: pathlib.Path
    process: subprocess.Popen = None

    def __post_init__(self):
        self.client_url, self.peer_url = (f"http://127.0.0.1:{port}" for port in (self.port, self.port + 1))
        self.log = self.directory.with_suffix(".log")

    def start(self, *flags):
        command = ["etcd", "--name", self.name, "--data-dir", self.directory, "--listen-peer-urls", self.peer_url,
                   "--initial-advertise-peer-urls", self.peer_url, "--listen-client-urls", self.client_url,
                   "--advertise-client-urls", self.client_url, *flags]
        with open(self.log, "w", encoding="utf-8") as log:
            self.process = subprocess.Popen(command, env=ENVIRONMENT, stdout=log, stderr=log, process_group=0)

    def stop(self):
        if self.process and self.process.poll() is None:
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()

    def ask(self, path, **body):
        """The reply, also if it is an error. Empty if there is none."""
        try:
            return json.loads(request(f"127.0.0.1:{self.port}", "POST", f"/v3/{path}", json.dumps(body), timeout=2)[1])
        except (*NO_REPLY, ValueError):
            return {}

    def insist(self, path, **body):
        return wait_for(f"{path} on {self.name}", lambda: "header" in (reply := self.ask(path, **body)) and reply)

    def put(self, keys):
        for key, value in keys.items():
            self.insist("kv/put", key=encoded(key), value=encoded(value))

    def keys(self):
        """By a linearizable read, so this also waits until the member has a leader and has caught up."""
        pairs = self.insist("kv/range", key=encoded("\0"), range_end=encoded("\0")).get("kvs", [])
        return {base64.b64decode(pair["key"]).decode(): base64.b64decode(pair["value"]).decode() for pair in pairs}


class Lab:
    """Real members, and the handbook's commands for them."""

    def __init__(self, folder, first_port):
        self.folder, self.first_port = folder, first_port
        self.members = []

    def cluster(self, size, *flags):
        self.members = [Member(f"n{number}", self.first_port + 2 * number, self.folder / f"data{number}")
                        for number in range(1, size + 1)]
        for member in self.members:
            member.start("--initial-cluster", ",".join(f"{one.name}={one.peer_url}" for one in self.members), *flags)
        for member in self.members:
            assert member.keys() == {}
        return self.members

    def run(self, answer, status=0, seconds=PATIENCE, **variables):
        """Runs the answer's block, which must end with this exit status, and returns its output."""
        [block] = BLOCKS[answer]
        done = subprocess.run(["timeout", str(seconds), "bash", "-euc", block], env={**ENVIRONMENT, **variables},
                              cwd=self.folder, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        assert done.returncode == status, done.stdout
        return done.stdout

    def save(self, member, folder, **expected):
        self.run("backups", CLIENT_URL=member.client_url, NEW_FOLDER=folder, **expected)
        return self.folder / folder / "snapshot.db"

    def revision(self, file):
        before = file.read_bytes()
        table = self.run("disaster-recovery", SNAPSHOT=file)
        assert file.read_bytes() == before
        heading, row = (line.replace(" ", "").split("|") for line in table.splitlines() if line.startswith("|"))
        return int(row[heading.index("REVISION")])


@pytest.fixture(name="lab")
def lab_fixture():
    if not shutil.which("etcd") or not shutil.which("etcdctl"):
        pytest.skip("etcd is missing: install etcd-server and etcd-client")
    installed = subprocess.check_output(["etcd", "--version"], env=ENVIRONMENT, text=True).split()[2]
    if installed.split(".")[:2] not in [version.split(".")[:2] for version in VERSIONS]:
        pytest.skip(f"the handbook's commands are for etcd {' and '.join(VERSIONS)}, but this is {installed}")
    with reserved_ports() as port, tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        # SIGTERM must stop the members too.
        stack.callback(signal.signal, signal.SIGTERM, signal.signal(signal.SIGTERM, signal.default_int_handler))
        lab = Lab(pathlib.Path(folder), port)
        yield lab
        for member in lab.members:
            member.stop()
            if member.log.exists():
                print(member.name, member.log.read_text(encoding="utf-8")[-2000:])


def test_every_command_only_reads():
    for answer, prose in PROSE.items():
        lines = "".join(BLOCKS.get(answer, [])).replace("\\\n", "").replace("&&\n", "&& ").splitlines()
        commands = {" ".join(line.split()) for line in lines} | set(re.findall(rf"`({PROGRAM} [^`]*)`", prose))
        assert commands <= ONLY_READ, answer


def test_every_block_has_a_case_and_names_the_versions():
    assert set(BLOCKS) == {"backups", "disaster-recovery", "member-status", "space-quota"}
    for answer in BLOCKS:
        assert f"on etcd {' and '.join(VERSIONS)}" in PROSE[answer], answer


@pytest.mark.parametrize("answer", ["replace-member", "space-quota", "disaster-recovery", "restore-etcd",
                                    "force-new-cluster", "damaged-wal", "backups"])
def test_a_question_about_changing_data_links_to_the_procedure_and_lists_no_steps(answer):
    assert "](https://etcd.io/docs/" in PROSE[answer]
    assert not re.search(r"(?m)^\d+\. ", ANSWERS[answer])


def test_the_search_finds_the_refusal_of_a_new_member(cli):
    found = subprocess.check_output([cli, "search", "Error: etcdserver: unhealthy cluster"], text=True)
    assert re.search(r"\?answer=([\w-]+)", found)[1] == "change-fails"


def test_a_survivor_without_a_quorum_saves_a_snapshot_until_it_restarts(lab):
    *dead, survivor = members = lab.cluster(3)
    survivor.put(numbered(1))
    tables = lab.run("member-status", ENDPOINTS=",".join(member.client_url for member in members))
    assert "IS LEADER" in tables and "RAFT APPLIED INDEX" in tables
    assert all(f"| {member.client_url} |" in tables and f"| {member.peer_url} |" in tables for member in members)
    backup = lab.save(survivor, "backup")
    survivor.put(numbered(5))
    assert survivor.keys() == numbered(5)
    for member in dead:
        member.stop()
    snapshot = lab.save(survivor, "survivor")
    lab.save(survivor, "backup", status=1)  # it must not overwrite the backup
    survivor.stop()
    database = shutil.copyfile(survivor.directory / "member/snap/db", lab.folder / "copy.db")
    assert lab.revision(backup) < lab.revision(snapshot) == lab.revision(database)

    survivor.start()
    wait_for("an election", lambda: "starting a new election" in survivor.log.read_text(encoding="utf-8"))
    lab.save(survivor, "late", seconds=3, status=124)  # it hangs

    whole = snapshot.read_bytes()
    assert b"value-of-key3" in whole
    snapshot.write_bytes(whole.replace(b"value-of-key3", b"value-of-keyX"))
    assert lab.revision(snapshot) == lab.revision(database)  # the damage goes unnoticed


def test_the_alarm_of_a_full_database_is_shown(lab):
    quota = 1 << 20
    [member] = lab.cluster(1, f"--quota-backend-bytes={quota}")
    large = {"key": encoded("history"), "value": encoded("x" * (quota // 8))}
    wait_for("the alarm", lambda: "mvcc: database space exceeded" in member.ask("kv/put", **large).get("message", ""))
    member.keys()  # it has applied the alarm
    output = lab.run("space-quota", ENDPOINTS=member.client_url)
    assert "alarm:NOSPACE" in output and "DB SIZE" in output
