"""Checks that this build opens what the third release wrote (third/README.md). released.py calls it."""
import gzip
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
THIRD = HERE / "third"
PAPER_RAFT = [sys.executable, "-B", "-S", str(HERE / "third_paper_raft.py")]
# The lines of a `check` recording that make up its run. The other lines have texts that may be reworded.
RUN_LINES = ("sent", "arrived", "lost", "tick", "told")


def read(path):
    return json.loads(path.read_text(encoding="utf-8"))


def run_in(recording):
    lines = [json.loads(line) for line in recording.read_text(encoding="utf-8").splitlines()]
    return [line for line in lines[1:] if line["is"] in RUN_LINES]


class ThirdRelease:
    def __init__(self, program, check, folder):
        self.program, self.check, self.folder = program, check, folder

    def run(self, *arguments):
        return subprocess.run([self.program, *map(str, arguments)], capture_output=True, text=True, check=False,
                              cwd=self.folder)

    def digests_are(self, expected):
        """`expected`: file -> digest."""
        done = self.run("run", "--json", *expected)
        got = [json.loads(line)["digest"] for line in done.stdout.splitlines()]
        self.check(len(got) == len(expected) > 0, "all files are played", done.stderr)
        for (file, digest), now in zip(expected.items(), got):
            self.check(now == digest, f"{file.name} has the digest {digest}", f"got {now}")

    def test_recordings(self):
        files = [*sorted((THIRD / "recordings").glob("*.json")), THIRD / "session.json"]
        self.digests_are({file: read(file)["recording"]["digest"] for file in files})

    def test_former_scenarios(self):
        self.digests_are({ROOT / f"assets/former/scenarios/{name}.json": digest
                          for name, digest in read(THIRD / "built_in.json").items()})

    def test_links(self):
        links = read(THIRD / "links.json")
        for name in ("session", "file"):
            (self.folder / f"{name}.txt").write_text("https://example.org/" + links[name]["link"], encoding="utf-8")
            self.digests_are({self.folder / f"{name}.txt": links[name]["digest"]})
        for name, file in (("own_lesson", "a_split.md"), ("own_exercise", "first_leader.json"), ("set", "a_split.md")):
            done = self.run("open", links[name]["link"])
            self.check(done.returncode == 0, f"the link {name} opens", done.stderr)
            (self.folder / file).write_text(done.stdout.removeprefix(f"==> {file} <==\n"), encoding="utf-8")
            done = self.run("lesson" if file.endswith(".md") else "exercise", "check", file)
            self.check(done.returncode == 0, f"{file} of the link {name} still works", done.stdout + done.stderr)

    def test_submissions(self):
        def grades(book):
            return [[grade.get(field) for field in ("student", "exercise", "solved", "actions", "time_us", "refused")]
                    for grade in book["grades"]]

        done = self.run("grade", THIRD / "submissions", "--out", "json")
        expected = grades(read(THIRD / "grades.json"))
        got = grades(json.loads(done.stdout)) if done.stdout else []
        self.check(got == expected and len(expected) > 54, "all submissions keep their grades",
                   done.stderr + str([grade for grade in got if grade not in expected]))

    def test_data(self):
        data = shutil.copytree(THIRD / "data", self.folder / "data")
        for member in sorted(data.glob("S*")):
            done = self.run("wal", "verify", member)
            self.check(done.returncode == 0 and (member / "member.vote").exists(), f"{member.name} is intact",
                       done.stdout + done.stderr)
        count = (data / "acknowledged.ndjson").read_text(encoding="utf-8").count('"revision"')
        # The data must continue under the version that wrote it, and under the first one whose logs start empty.
        for version in (6, 7):
            copy = shutil.copytree(data, self.folder / f"data_{version}")
            look = self.folder / "look.json"
            look.write_text(json.dumps({**read(HERE / "look.json"), "raftarium": version}), encoding="utf-8")
            done = self.run("run", look, "--data", copy, "--resume")
            kept = f"all {count} writes that were acknowledged before are there  (they are)" in done.stdout
            self.check(done.returncode == 0 and kept, f"version {version} finds all {count} acknowledged writes",
                       done.stdout + done.stderr)

    def test_check(self):
        for packed in sorted((THIRD / "check").glob("*.gz")):
            old = self.folder / packed.stem
            old.write_bytes(gzip.decompress(packed.read_bytes()))
            mistake = [word for word in ("answer_before_commit", "vote_not_saved")
                       if word in old.read_text(encoding="utf-8").split("\n")[0]]
            done = self.run("check", old)
            self.check(done.returncode == len(mistake), f"{old.name} keeps its verdict", done.stdout + done.stderr)
            saved = THIRD / "check" / f"{old.stem}.json"
            for file in [old, saved] if saved.exists() else [old]:
                new = self.folder / "again.ndjson"
                new.unlink(missing_ok=True)
                done = self.run("check", file, "--record", new, "--out", self.folder / "again", "--", *PAPER_RAFT,
                                *mistake)
                before, now = run_in(old), run_in(new) if new.exists() else []
                self.check(before and now == before and done.returncode == len(mistake),
                           f"{file.name} replays to the same run",
                           done.stderr + str(next(((a, b) for a, b in zip(before, now) if a != b), "another length")))

    def test_shards(self):
        first, second = THIRD / "fuzz/shard_1.json", THIRD / "fuzz/shard_2.json"
        merged = read(THIRD / "fuzz/merged.json")

        def merges_with(other):
            done = self.run("fuzz", "--merge", first, other, "--json")
            same = done.stdout and all(json.loads(done.stdout)[name] == merged[name] for name in ("digest", "storms"))
            return bool(same), done

        def played(*options):
            shard = self.folder / "shard.json"
            shard.write_text(self.run("fuzz", "--seeds", "1..4", "--bug", "second_vote", "--shard", "2/2",
                                      "--shorten-seconds", 0, "--json", *options).stdout, encoding="utf-8")
            return shard

        same, done = merges_with(second)
        self.check(same, "the shards merge", done.stdout + done.stderr)
        same, done = merges_with(played("--as-version", 6))
        self.check(same, "a missing shard can be played at version 6", done.stdout + done.stderr)
        _, done = merges_with(played())
        self.check(done.returncode == 2 and "a shard of the same search" in done.stderr,
                   "a shard of another version is refused", done.stdout + done.stderr)


def check_third_release(program, check):
    """`check(ok, what, shown)` counts each result."""
    with tempfile.TemporaryDirectory() as folder:
        tests = ThirdRelease(program, check, pathlib.Path(folder))
        for name in vars(ThirdRelease):
            if name.startswith("test_"):
                getattr(tests, name)()
