"""Checks the files that commands write, their options, and users' text in their output."""
import csv
import io
import json
import os
import pathlib
import re
import shlex
import shutil
import signal
import stat
import struct
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as xml
import zipfile

import pytest

import failures
from command_line import ROOT, wait_for, words_of
from failures import OLD, contents

GRADING = ROOT / "tests/grading/files"
RECORDING = ROOT / "tests/fuzz/corpus/recording/vote_not_saved.ndjson"
SKELETON = f"-- {shlex.quote(sys.executable)} -S raft.py"  # answers no request, so every run fails
FAILING_SEED = "--profile calm --seeds 2 --bug vote_not_persisted --shrink-time 0s"
GOAL = "--goal 'S3.commit == 2'"

# Command lines for each option that writes, and the number of files that they write to out/.
WRITERS = {
    "ask --save-history": [("ask --logs '1 2; 1; 1' --save-history out/a.json", 1)],
    "ask --save-loss": [("ask --logs '1 2; 1; 1' --save-loss out/a.json", 1)],
    "ask --save-repair": [("ask --logs '1 2; 1; 1' --leader S1 --save-repair out/a.json", 1)],
    "whatif --out": [("whatif 'may_vote = true' --out out/a.json", 1)],
    "export --output": [("export s.json -f events -o out/a.ndjson", 1), ("export run.ndjson -f svg -o out/a.svg", 1)],
    "fuzz --out": [(f"fuzz {FAILING_SEED} --json --out out", 1)],
    "explore --out": [(f"explore s.json {GOAL} --out out/a.json", 1)],
    "measure --out": [("measure failover --runs 20 --json --out out/a.svg --out out/a.csv --out out/a.json", 3)],
    "measure --save": [("measure failover --link --save out/a.json", 1)],
    "check --out": [(f"check s.json --seeds 1..1 --out out {SKELETON}", 2)],
    "check --record": [("check run.ndjson --record out/a.ndjson", 1)],
    "grade --out": [("grade ada.json --roster canvas.csv --out out/a.csv", 2),
                    ("grade ada.json --roster brightspace_orgid.csv --out out/a.csv", 2),
                    ("grade --programs no_program --allow-unconfined --out out/a.csv", 1)],
    "grade --results": [("grade ada.json --results out/a.json --out out/b.json", 2),
                        ("grade --programs no_program --allow-unconfined --results out/a.json", 1)],
    "grade --gradescope": [("grade --gradescope out --set ?set=longest_log", 1),
                           ("grade --programs --gradescope out", 1)],
    "logs --report": [("logs incident --report out/a.md", 2)],
    "logs --reproduce": [("logs incident --reproduce out/a.json", 2)],
}
# The other options that take a text. `run --data` replaces nothing: it appends to logs, and tests/kill covers it.
NOT_WRITERS = """run: --data; share: --title; export: --format; explore: --goal; logs: --format --group;
    fuzz: --seeds --profile --shard --scenario --goal --bug --merge; check: --seeds --stage --profile;
    measure: --scenario --sites --seeds --fault --from --until --of --metric --shard --merge;
    ask: --logs --terms --leader --dialect --entry;
    grade: --roster --set --column --exercises --metadata --stage --toolchain"""


@pytest.fixture
def folder():
    """A folder with inputs. Students' programs run as another user, who could not enter tmp_path."""
    with tempfile.TemporaryDirectory() as path:
        folder = pathlib.Path(path)
        folder.chmod(0o755)
        (folder / "s.json").write_text('{"raftarium": 3, "title": "T", "duration_ms": 600, "cluster": {"members": 3}}')
        for name in ("ada.json", "ben_0012345.json", "canvas.csv", "brightspace_orgid.csv"):
            shutil.copy(GRADING / name, folder)
        shutil.copy(RECORDING, folder / "run.ndjson")
        shutil.copy(ROOT / "assets/kit/python/raft.py", folder)
        (folder / "incident").symlink_to(ROOT / "tests/logs/inputs/leader_paused")
        (folder / "no_program").mkdir()
        yield folder


@pytest.fixture
def run(cli, folder):
    return lambda line, prepare=None, **more: failures.run(folder, [cli, *words_of(line)], prepare, **more)


@pytest.fixture
def refused(run, folder):
    def check(line, *said):
        before = set(folder.iterdir()) | {folder / "tmp"}
        done = run(line)
        assert done.returncode == 2 and all(words in done.stderr for words in said), done
        assert set(folder.iterdir()) == before, done
    return check


def text_options(run, path=()):
    """Yields "COMMAND --option" for each option in the help that takes a text, and so might name a file."""
    text = run([*path, "--help"]).stdout
    for option in re.findall(r"^  (?:-\w,)?(--[\w-]+) TEXT", text, re.MULTILINE):
        yield " ".join([*path, option])
    for command in re.findall(r"^  (\w+)", text.partition("Subcommands:")[2], re.MULTILINE):
        yield from text_options(run, (*path, command))


def test_every_option_that_writes_is_tested(run):
    known = set(WRITERS)
    for command, options in re.findall(r"(\w+): ([^;]*)", NOT_WRITERS):
        known |= {f"{command} {option}" for option in options.split()}
    found = set(text_options(run))
    assert found == known, f"update WRITERS or NOT_WRITERS: {sorted(found ^ known)}"


@pytest.mark.parametrize("line, count", [case for cases in WRITERS.values() for case in cases])
def test_old_files_survive(cli, folder, line, count):
    if "--gradescope" in line:  # it copies an archive from beside the program
        cli = shutil.copy(cli, folder / "program")
        for name in ("autograder.zip", "autograder_programs.zip"):
            shutil.copy(GRADING / "blackboard.zip", folder / name)
    failures.check_writer(folder, [cli, *words_of(line)], count)


@pytest.mark.parametrize("line, pattern", [
    (f"explore s.json {GOAL}", "s_found.json"), (f"fuzz {FAILING_SEED}", "calm_*.json"),
    (f"check s.json --seeds 1..1 {SKELETON}", "check_*.json"), ("logs incident --report a.md", "a.svg"),
    ("logs incident --reproduce a.json", "a_mended.json"), ("grade ada.json --out g.csv", "g.csv")])
def test_a_file_that_the_user_has_edited_is_kept_with_its_permissions(run, folder, line, pattern):
    run(line)
    run(line)
    file, = folder.glob(pattern)
    fresh = file.read_bytes()
    assert not list(folder.glob("*.backup-*"))
    for number in (1, 2):
        file.write_text(f"my notes {number}")
        file.chmod(0o600)
        done = run(line)
        backup = file.with_suffix(f".backup-{number}{file.suffix}")
        assert backup.name in done.stdout + done.stderr and file.read_bytes() == fresh, done
        assert backup.read_text() == f"my notes {number}" and stat.S_IMODE(backup.stat().st_mode) == 0o600


def test_links_and_permissions_stay(run, folder):
    story = run("export s.json -f story").stdout
    real, longest = folder / "no_program/real", "n" * 255
    real.write_bytes(OLD)
    real.chmod(0o640)
    if os.geteuid() == 0:
        os.chown(real, 1234, 1234)
    before = real.stat()
    (folder / "no_program/link").symlink_to("real")
    (folder / "link").symlink_to("no_program/link")
    (folder / "dangling").symlink_to("no_program/new")
    assert run("export s.json -f story -o link", failures.full_after(4)).returncode == 2 and real.read_bytes() == OLD
    for name in ("link", "dangling", longest):
        done = run(f"export s.json -f story -o {name}", lambda: os.umask(0o077))
        assert done.returncode == 0 and (folder / name).read_text() == story, done
        assert (folder / name).is_symlink() == (name != longest)
    after = real.stat()
    assert (after.st_mode, after.st_uid, after.st_gid) == (before.st_mode, before.st_uid, before.st_gid)
    assert stat.S_IMODE((folder / longest).stat().st_mode) == 0o600


@pytest.mark.skipif(sys.platform != "linux", reason="needs Linux's ACLs")
@pytest.mark.parametrize("of_file, of_folder", [(6, None), (4, None), (4, 6), (None, 6)])
def test_a_replaced_file_is_open_to_the_same_users(run, folder, of_file, of_folder):
    """The parameters are the rights of a named user, in the file's ACL and in the folder's default one."""
    def set_acl(path, kind, rights):
        # The owner, that user, the group, the mask and everybody, as in <linux/posix_acl_xattr.h>.
        entries = [(0x01, 6, -1), (0x02, rights, os.getuid()), (0x04, 0, -1), (0x10, rights, -1), (0x20, 0, -1)]
        acl = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
        try:
            os.setxattr(path, f"system.posix_acl_{kind}", acl)
        except OSError as error:
            pytest.skip(f"this file system has no ACLs: {error}")

    def access():
        return file.stat().st_mode, {name: os.getxattr(file, name) for name in os.listxattr(file)}

    file = folder / "private/story"
    file.parent.mkdir()
    file.write_bytes(OLD)
    file.chmod(0o640)
    if of_file:
        set_acl(file, "access", of_file)
    if of_folder:
        set_acl(file.parent, "default", of_folder)
    before = access()
    assert run("export s.json -f story -o private/story").returncode == 0 and file.read_bytes() != OLD
    assert access() == before


def test_streams_are_written_directly(run, refused, folder):
    story = run("export s.json -f story").stdout
    assert run("export s.json -f story -o /dev/stdout").stdout == story
    with open(folder / "all", "w") as log:
        print("before", file=log, flush=True)
        run("export s.json -f story -o /dev/stdout", stdout=log)
    assert (folder / "all").read_text() == "before\n" + story
    os.mkfifo(folder / "pipe")
    reader = os.open(folder / "pipe", os.O_RDONLY | os.O_NONBLOCK)
    run("export s.json -f story -o pipe")
    assert os.read(reader, 1 << 16).decode() == story and (folder / "pipe").is_fifo()
    os.close(reader)
    assert run(f"explore s.json {GOAL} --out /dev/stdout").returncode == 1
    refused("logs incident --report pipe", "--report", "regular file")


def test_a_full_standard_output_is_an_error(run):
    for line in ("export s.json -f events", "grade ada.json --roster brightspace_orgid.csv --out csv", "--help",
                 "check run.ndjson"):
        with open("/dev/full", "w") as full:
            done = run(line, stdout=full)
        assert done.returncode == 2 and "output cannot be written: No space left on device" in done.stderr, done


def test_a_wrong_target_is_refused_before_the_work(refused, folder):
    (folder / "loop").symlink_to("loop")
    for target, reason in (("no_program", "Is a directory"), ("new/", "Is a directory"),
                           ("s.json/a", "Not a directory"), ("loop", "Too many levels")):
        refused(f"check --record {target} -- no_such_program", f"{target} cannot be written: {reason}")
    refused("fuzz --seeds 1 --out raft.py/found", "--out", "Not a directory")


def test_read_only_files_and_folders_are_respected(cli, folder):
    def as_user():
        if os.geteuid() == 0:
            os.setgid(65534)
            os.setuid(65534)

    program = shutil.copy(cli, folder / "program")
    for name, folder_mode, file_mode in (("file", 0o777, 0o444), ("folder", 0o555, 0o666)):
        (folder / name).mkdir()
        (folder / name / "a").write_bytes(OLD)
        (folder / name / "a").chmod(file_mode)
        (folder / name).chmod(folder_mode)
        done = failures.run(folder, [program, "export", "s.json", "-f", "story", "-o", f"{name}/a"], as_user)
        (folder / name).chmod(0o755)
        assert done.returncode == 2 and "cannot be written: Permission denied" in done.stderr, done
        assert contents(folder / name) == {"a": OLD}


def test_option_with_a_unit_in_its_name_leads_to_the_one_that_takes_a_time(refused):
    for line, option in (("fuzz --minutes 5", "--time-limit"), ("bugs --seconds 5", "--time-limit"),
                         ("fuzz --shorten-seconds 0", "--shrink-time"), ("fuzz --from-ms 5", "--from"),
                         ("export s.json --until-ms 5", "--until"), ("check --election-ms 99", "--election-timeout"),
                         ("check --answer-seconds 5", "--answer-timeout"), ("check --run-seconds 5", "--run-timeout")):
        refused(line, f'did you mean "{option}"?')


def test_no_option_is_ignored(refused):
    roster = "grade ada.json --roster canvas.csv"
    for line, option in (
            (f"{roster} --column 'Week 3 Raft' --out g.json", "--column"),
            (f"{roster} --points 5 --out json", "--points"),
            (f"{roster} --column 'Week 3 Raft'", "--column"), (f"{roster} --points 5 --results r.json", "--points"),
            ("grade ada.json --points 5 --out g.csv", "--points"), ("grade --gradescope g --explain", "--explain"),
            ("grade --programs --gradescope g --out csv", "--out"), ("grade ada.json --roster ''", "--roster"),
            ("grade --programs no_program --stage reads --stage reads", "--stage"),
            ("export s.json -f story --heartbeats", "--heartbeats"), ("export s.json -f story -o ''", "--output"),
            ("export run.ndjson -f events --heartbeats", "--heartbeats"),
            ("export s.json -f svg --until 0s", "--until"), ("share s.json --title T", "--title"),
            ("check run.ndjson --seed 3", "--seed"), ("check run.ndjson --out here", "--out"),
            (f"check s.json --shrink-time 5s {SKELETON}", "--shrink-time"),
            (f"check --seed 1 --shrink-time 5s {SKELETON}", "--shrink-time"),
            ("fuzz --merge a.json --jobs 2", "--jobs"), ("bugs --jobs 2", "--jobs"),
            ("fuzz --merge a.json --set members=3", "--set"), ("export run.ndjson -f svg --preset etcd", "--preset"),
            ("share s.json s.json --set members=3", "--set"), ("run s.json --preset ''", "--preset"),
            ("measure --merge a.json --jobs 2", "--jobs"), ("measure --merge a.json --runs 2", "--runs"),
            ("measure latency --fault pause", "--fault"), ("measure failover --link --json", "--json"),
            ("measure tolerance --runs 5", "--runs"), ("measure failover --inspect 1 --out a.svg", "--out"),
            ("fuzz --bug second_vote --set bugs=none", "--bug"),
            ("logs incident --json --events", "--json"), ("explore s.json --goal ''", "--goal")):
        refused(line, option)


def test_stories_go_to_standard_error_beside_output_for_programs(run):
    done = run("grade ada.json --out json --explain")
    assert json.loads(done.stdout)["grades"] and "answered: " in done.stderr, done
    done = run("check run.ndjson --json --story")
    assert not json.loads(done.stdout)["ok"] and "request_vote" in done.stderr, done


def test_no_extension_lies(run, refused, folder):
    for line in ("grade ada.json --out g.xlsx", "grade ada.json --out G.ODS", "grade ada.json --out xlsx",
                 "grade --programs no_program --out g.xls", "grade ada.json --results r.csv",
                 "export s.json -f svg --output a.png", "export s.json -f story --output a.svg",
                 "export run.ndjson -f events --output a.json", f"explore s.json {GOAL} --out a.yaml",
                 "check run.ndjson --record a.ndjson.gz", "check run.ndjson --record -", "fuzz --seeds 1 --out a.json",
                 "measure failover --out a.png", "measure failover --out a.txt", "measure failover --save a.svg",
                 "logs incident --report a.pdf", "logs incident --report a.svg", "logs incident --reproduce a.md"):
        refused(line, words_of(line)[-2] + ": ", words_of(line)[-1])
    for name in ("G.JSON", "g.tsv", "grades.week3"):
        assert run(f"grade ada.json --roster canvas.csv --out {name}").returncode == 0
    assert json.loads((folder / "G.JSON").read_text())["grades"]
    assert (folder / "g.tsv").read_text(encoding="utf-8-sig").startswith("Student\tID\t")
    assert run("grade ada.json --out -").stdout.startswith("student,")


def test_no_output_replaces_an_input_or_another_output(refused, folder):
    (folder / "set").write_text("?set=longest_log")
    shutil.copy(folder / "canvas.csv", folder / "roster")
    refused("grade ada.json --set set --out set", "--set", "would be overwritten")
    refused("grade ada.json --roster roster --results ./roster", "--roster", "would be overwritten")
    refused("grade ada.json --out a.json --results ./a.json", "two outputs have this name")
    refused("logs incident --report a --reproduce a", "two outputs have this name")


def test_a_student_who_is_not_on_the_roster_is_named(run, folder):
    (folder / "roster.csv").write_text("Name,ID\nKim,777\n")
    for out in ("csv", "json", "g.csv"):
        done = run(f"grade ben_0012345.json --roster roster.csv --out {out}")
        assert done.returncode == 1 and done.stderr.count("ben_0012345.json: the work of 0012345") == 1, done


def test_tables_have_no_control_characters(run, folder):
    (folder / "roster.csv").write_text('sep=|\nName|ID\n"Ben|\x1b[31m\x07\nOkri"|0012345\n')
    run("grade ben_0012345.json --roster roster.csv --out g.csv")
    text = (folder / "g.csv").read_text()
    assert list(csv.reader(io.StringIO(text), delimiter="|"))[1][:2] == ["Ben|␛[31m␇\nOkri", "0012345"], text


def test_diagrams_are_well_formed(run, folder):
    odd = "\x1b<&\"\uffff]]>"
    put = {"at_ms": 400, "do": "put", "key": odd, "value": odd}
    (folder / "odd.json").write_text(json.dumps({"raftarium": 3, "title": odd, "duration_ms": 600, "actions": [put]}))
    assert "␛<&" in "".join(xml.fromstring(run("export odd.json -f svg").stdout).itertext())


def test_hints_can_be_pasted_into_a_shell(run, folder):
    for name in ("my find;$HOME 'x'", "-a\nb\x1b"):
        for line, option in ((f"explore s.json {GOAL}", "--out"), (f"fuzz {FAILING_SEED}", "--out"),
                             ("logs incident", "--reproduce"), ("check run.ndjson", "--record")):
            with tempfile.TemporaryDirectory(dir=folder) as unique:
                told = run([*words_of(line), f"{option}={name}{os.path.basename(unique)}"]).stdout
            hint = re.search(r"raftarium (?:desktop|run) (.*?)(  \(or .*)?$", told, re.MULTILINE)[1]
            script = f'for file in {hint}; do [[ -f $file && $file != -* ]] || exit 1; done'
            assert subprocess.run(["bash", "-c", script], cwd=folder).returncode == 0, (line, hint)


def test_a_name_cannot_start_a_line(run, folder):
    name = "a\nFORGED"
    for source, ending in (("s.json", ".json"), ("run.ndjson", ".ndjson"), ("ada.json", "_ada.json")):
        shutil.copy(folder / source, folder / (name + ending))
    shutil.copy(ROOT / "assets/lessons/first_steps.md", folder / (name + ".md"))
    (folder / (name + ".csv")).write_bytes(b"Name,ID\nK\xe9,777\n")
    (folder / (name + ".bad")).write_text("{")
    (folder / (name + "_cut.ndjson")).write_text(RECORDING.read_text()[:-200])
    (folder / name).mkdir()
    with zipfile.ZipFile(folder / "class.zip", "w") as archive:
        archive.writestr(name + "/notes.txt", "soon")
    for line in ("run @.json", "run @.bad", "run @.none", "run -q s.json --data @/d", "run s.json --data @/d",
                 "wal verify @/d", "wal dump @/d", "wal verify @", "wal repair @", "wal dump @.none", "share @.bad",
                 "share @.md @.md", "lesson check @.md", "lesson check @.bad", "exercise check @.bad",
                 "export @.json -f story -o @.json", "export s.json -f @", "export s.json -f story -o @.none/a",
                 "export @_cut.ndjson -f story", f"explore @.json {GOAL}", "explore @.json --out @.json",
                 "fuzz --profile @", f"fuzz {FAILING_SEED} --out @", "fuzz --merge @.bad", "bugs @", "@", "run --@",
                 "check @.ndjson --record @.ndjson", "check -- @", "check --stage @ -- x", f"check @.json {SKELETON}",
                 "measure @", "measure @.bad", "measure --merge @.bad", "measure failover --metric @",
                 "measure count --of @", "measure failover --sites @", "measure failover --vary @=1",
                 "measure failover --fault @", "measure failover --limit @",
                 "measure failover --runs 1 --scenario @.json",
                 "grade @_ada.json @.bad class.zip --roster @.csv",
                 "grade ada.json --roster @.bad --column @ --out csv",
                 "grade ada.json --set @.bad", "grade ada.json --exercises @", "grade --programs class.zip",
                 "grade --programs @.bad", "logs @.none", "logs @.bad", "logs incident --report @.none/a.md"):
        done = run([word.replace("@", name) for word in words_of(line)])
        assert not re.search("^FORGED", done.stdout + "\n" + done.stderr, re.MULTILINE), done


def test_recordings_are_read_as_people_save_them(run, refused, folder):
    text = RECORDING.read_text()
    objects = [json.loads(line) for line in text.splitlines()]
    crlf = text.replace("\n", "\r\n")
    expected = run("export run.ndjson -f events").stdout
    variants = {"blank last line": text + "\n", "blank lines": "\n" + text.replace("\n", "\n \t\n"),
                "no last newline": text[:-1], "CRLF": crlf + "\r\n", "CR": text.replace("\n", "\r"),
                "byte order mark": "\ufeff" + crlf, "Ctrl+Z": crlf + "\x1a", "fences": f"```json\n{text}```\n",
                "spaces": "\n".join(json.dumps(one) for one in objects),
                "formatted": "\n".join(json.dumps(one, indent=2) for one in objects),
                "sorted": "\n".join(json.dumps(dict(sorted(one.items()))) for one in objects),
                "UTF-16": crlf.encode("utf-16"), "UTF-16 BE": text.encode("utf-16-be")}
    for kind, saved in variants.items():
        (folder / "saved").write_bytes(saved if isinstance(saved, bytes) else saved.encode())
        done = run("export saved -f events")
        assert expected and done.stdout == expected, (kind, done.stderr)
    lines = text.splitlines(True)
    (folder / "saved").write_text("".join(lines[:3]) + "\n" + lines[3][:-2] + "\n" + "".join(lines[4:]))
    refused("check saved", "saved:5: ")


def processes_in(folder):
    """The processes whose environment names a folder of `check` inside `folder`."""
    found = []
    for path in pathlib.Path("/proc").glob("[0-9]*"):
        try:
            if f"RAFTARIUM_DIR={folder}/".encode() in (path / "environ").read_bytes():
                found.append(int(path.name))
        except OSError:
            pass  # it has ended, or belongs to another user
    return found


def test_a_signal_leaves_no_folder_and_no_process(cli, folder):
    script = 'cd "$RAFTARIUM_DIR"; mkdir locked; touch locked/a; chmod 500 locked; sleep 60 & touch started; wait'
    with zipfile.ZipFile(folder / "class.zip", "w") as archive:
        archive.writestr("ada/run.sh", "")
        archive.writestr("ada/build.sh", script)
    temporary = folder / "tmp"
    temporary.mkdir()
    grading = ["grade", "--programs", "--allow-unconfined", "class.zip"]
    for words, numbers in ((grading, [signal.SIGINT]), (grading, [signal.SIGTERM]), (grading, [signal.SIGHUP]),
                           (["check", "--", "sh", "-c", script], [signal.SIGINT, signal.SIGTERM])):
        with subprocess.Popen([cli, *words], cwd=folder, env=dict(os.environ, TMPDIR=str(temporary)),
                              stderr=subprocess.DEVNULL,
                              preexec_fn=lambda: [signal.signal(one, signal.SIG_DFL) for one in numbers]) as process:
            wait_for("the program to start", lambda: any(temporary.glob("*/*/started")), 20)
            for number in numbers:
                process.send_signal(number)
            assert process.wait(20) in (3, *(-number for number in numbers)), words
        assert not list(temporary.iterdir()), (words, numbers)
        wait_for("its processes to end", lambda: not processes_in(temporary), 20)
