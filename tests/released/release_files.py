"""Checks that this build opens what the third and later releases wrote. released.py calls it.

Each release has a folder with a README. A class has the tests of the formats that began with its release.
"""
import gzip
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
PAPER_RAFT = [sys.executable, "-B", "-S", str(HERE / "third_paper_raft.py")]
# The lines of a `check` recording that make up its run. The other lines have texts that may be reworded.
RUN_LINES = ("sent", "arrived", "lost", "tick", "told")


def read(path):
    return json.loads(path.read_text(encoding="utf-8"))


def run_in(recording):
    lines = [json.loads(line) for line in recording.read_text(encoding="utf-8").splitlines()]
    return [line for line in lines[1:] if line["is"] in RUN_LINES]


def figures_in(value, path=""):
    """All values of a JSON document by their paths, except texts, which may be reworded."""
    if isinstance(value, (dict, list)):
        items = value.items() if isinstance(value, dict) else enumerate(value)
        return {at: figure for key, item in items for at, figure in figures_in(item, f"{path}/{key}").items()}
    return {} if isinstance(value, str) else {path: value}


class SinceThird:
    def __init__(self, program, check, folder, name, version):
        self.program, self.count, self.folder = program, check, folder
        self.files, self.version = HERE / name, version

    def check(self, ok, what, shown):
        self.count(ok, f"{self.files.name} release: {what}", shown)

    def run(self, *arguments):
        return subprocess.run([self.program, *map(str, arguments)], capture_output=True, text=True, check=False,
                              cwd=self.folder)

    def prints_fields(self, expected, names, *arguments):
        done = self.run(*arguments, "--json")
        got = json.loads(done.stdout or "{}")
        wrong = [f"{name}: expected {expected[name]}, got {got.get(name)}" for name in names
                 if got.get(name) != expected[name]]
        self.check(not wrong, " ".join(map(str, arguments)) + " keeps its result", done.stderr + "\n".join(wrong))

    def digests_are(self, expected):
        """`expected`: file -> digest."""
        done = self.run("run", "--json", *expected)
        got = [json.loads(line)["digest"] for line in done.stdout.splitlines()]
        self.check(len(got) == len(expected) > 0, "all files are played", done.stderr)
        for (file, digest), now in zip(expected.items(), got):
            self.check(now == digest, f"{file.name} has the digest {digest}", f"got {now}")

    def test_recordings(self):
        files = [*sorted((self.files / "recordings").glob("*.json")), self.files / "session.json"]
        self.digests_are({file: read(file)["recording"]["digest"] for file in files})

    def test_links(self):
        links = read(self.files / "links.json")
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

        done = self.run("grade", self.files / "submissions", "--out", "json")
        expected = grades(read(self.files / "grades.json"))
        got = grades(json.loads(done.stdout)) if done.stdout else []
        self.check(got == expected and len(expected) > 54, "all submissions keep their grades",
                   done.stderr + str([grade for grade in got if grade not in expected]))

    def test_data(self):
        data = shutil.copytree(self.files / "data", self.folder / "data")
        for member in sorted(data.glob("S*")):
            done = self.run("wal", "verify", member)
            self.check(done.returncode == 0 and (member / "member.vote").exists(), f"{member.name} is intact",
                       done.stdout + done.stderr)
        count = (data / "acknowledged.ndjson").read_text(encoding="utf-8").count('"revision"')
        # The data must continue under the version that wrote it, and under each later one.
        newest = read(ROOT / "assets/scenarios/first_election.json")["raftarium"]
        for version in range(self.version, newest + 1):
            copy = shutil.copytree(data, self.folder / f"data_{version}")
            look = self.folder / "look.json"
            look.write_text(json.dumps({**read(HERE / "look.json"), "raftarium": version}), encoding="utf-8")
            done = self.run("run", look, "--data", copy, "--resume")
            kept = f"all {count} writes that were acknowledged before are there  (they are)" in done.stdout
            self.check(done.returncode == 0 and kept, f"version {version} finds all {count} acknowledged writes",
                       done.stdout + done.stderr)

    def test_check(self):
        for packed in sorted((self.files / "check").glob("*.gz")):
            old = self.folder / packed.stem
            old.write_bytes(gzip.decompress(packed.read_bytes()))
            mistake = [word for word in ("answer_before_commit", "vote_not_saved")
                       if word in old.read_text(encoding="utf-8").split("\n")[0]]
            done = self.run("check", old)
            self.check(done.returncode == len(mistake), f"{old.name} keeps its verdict", done.stdout + done.stderr)
            if old.name.startswith("snapshots_"):  # PAPER_RAFT takes no snapshots
                continue
            saved = self.files / "check" / f"{old.stem}.json"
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
        first, second = self.files / "fuzz/shard_1.json", self.files / "fuzz/shard_2.json"
        merged = read(self.files / "fuzz/merged.json")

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
        same, done = merges_with(played("--as-version", self.version))
        self.check(same, f"a missing shard can be played at version {self.version}", done.stdout + done.stderr)
        same, done = merges_with(played())
        self.check(same or (done.returncode == 2 and "a shard of the same search" in done.stderr),
                   "a shard of the newest version is refused, unless it has the same runs", done.stdout + done.stderr)


class SinceFourth(SinceThird):
    def test_profiles(self):
        files = sorted((self.files / "fuzz/profiles").glob("*.json"))
        self.check(files, "there are results of profiles", "")
        for file in files:
            then = read(file)
            self.prints_fields(then, ("digest", "storms", "findings"), "fuzz", "--profile", file.stem, "--as-version",
                               self.version, "--seeds", f"{then['first_seed']}..{then['last_seed']}")

    def measures(self, results, what, *arguments):
        """Later releases may add figures to `results`, but must keep each one that it has."""
        done = self.run("measure", *arguments, "--json")
        then, now = (figures_in(one.get("variants", [])) for one in (read(results), json.loads(done.stdout or "{}")))
        wrong = [f"{at}: expected {figure}, got {now.get(at)}" for at, figure in then.items()
                 if now.get(at, "missing") != figure]
        self.check(done.returncode == 0 and then and not wrong, f"{what} gives the figures of {results.name}",
                   done.stderr + "\n".join(wrong[:10]))

    def test_experiments(self):
        folder = self.files / "experiments"
        for name, link in read(folder / "links.json").items():
            results = folder / f"{name}.results.json"
            self.measures(results, "the saved experiment", folder / f"{name}.json")
            self.measures(results, "the link", "https://example.org/" + link)
            self.measures(results, "running the results again", results)

    def test_experiment_shards(self):
        first, second, merged = (self.files / f"experiments/{name}.json" for name in ("shard_1", "shard_2", "merged"))
        self.measures(merged, "merging the shards", "--merge", first, second)
        played = self.folder / "shard.json"
        played.write_text(self.run("measure", first, "--shard", "2/2", "--json").stdout, encoding="utf-8")
        self.measures(merged, "playing a missing shard", "--merge", first, played)

    def test_tables(self):
        for then in read(self.files / "tables.json"):
            self.prints_fields(then, then.keys(), "ask", "--logs", then["link"])


# The folder of each release, its newest scenario version, and its tests.
RELEASES = (("third", 6, SinceThird), ("fourth", 7, SinceFourth))


def check_release_files(program, check):
    """`check(ok, what, shown)` counts each result."""
    for release, version, kind in RELEASES:
        with tempfile.TemporaryDirectory() as folder:
            tests = kind(program, check, pathlib.Path(folder), release, version)
            for name in dir(tests):
                if name.startswith("test_"):
                    getattr(tests, name)()
