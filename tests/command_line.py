"""Runs raftarium-cli for the tests of its commands, and reads and writes their files."""
import json
import resource
import shlex
import subprocess
import time
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
# The files of the built-in scenarios, by name.
BUILT_IN = {file.stem: file for file in sorted(ROOT.glob("assets/scenarios/*.json")) if file.stem != "schema"}
assert BUILT_IN


def words_of(line):
    """A command line is either a string that is quoted as for a shell, or a list of arguments."""
    return shlex.split(line) if isinstance(line, str) else [str(word) for word in line]


class CommandLine:
    def __init__(self, *command):
        self.command = command
        self.timeout = None  # seconds for each call

    def __call__(self, line, status=0, *said, **options):
        """Checks the exit status, unless `status` is None, and that the output or the errors contain each of `said`."""
        __tracebackhide__ = True
        options = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE, "timeout": self.timeout, **options}
        done = subprocess.run([*self.command, *words_of(line)], encoding="utf-8", check=False, **options)
        output = (done.stdout or "") + (done.stderr or "")
        # pytest shows this if the test fails.
        print(f"$ raftarium {shlex.join(words_of(line))[:500]}\n{output[-3000:]}exit status {done.returncode}")
        assert status in (None, done.returncode), f"expected exit status {status}, got {done.returncode}"
        for words in said:
            assert words in output, f"the output lacks {words!r}"
        return done

    def json(self, line, status=0, **options):
        return json.loads(self(line, status, **options).stdout)

    def refused(self, line, *said, **options):
        """Checks that the command exits with 2 and prints only an error, which contains each of `said`."""
        assert not self(line, 2, *said, **options).stdout, "expected nothing on standard output"

    def outcomes(self, files, **options):
        """Plays scenarios in one process. Returns the outcome of each, or None for a file that was refused."""
        done = self(["run", "--json", *files], None, **options)
        assert done.returncode in (0, 1, 2), done.stderr
        by_file = {outcome["file"]: outcome for outcome in json_lines(done.stdout)}
        return [by_file.get(str(file)) for file in files]


def json_lines(text):
    return [json.loads(line) for line in text.splitlines()]


def read_json(path):
    return json.loads(Path(path).read_text(encoding="utf-8"))


def write(path, content):
    """Writes bytes, a text, or any other value as JSON. Returns the absolute path."""
    if not isinstance(content, bytes):
        content = (content if isinstance(content, str) else json.dumps(content)).encode()
    Path(path).write_bytes(content)
    return Path(path).absolute()


def limit_memory():
    """Limits a child process to 200 MB, as its preexec_fn."""
    resource.setrlimit(resource.RLIMIT_AS, (200_000_000, 200_000_000))


def wait_for(what, find, seconds=60):
    """Polls `find` until it returns neither None nor False, and returns that value."""
    until = time.monotonic() + seconds
    while (found := find()) is None or found is False:
        assert time.monotonic() < until, f"waited {seconds} s for {what}"
        time.sleep(0.02)
    return found
