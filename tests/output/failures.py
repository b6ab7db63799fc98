"""Runs a command against a full disk and against signals, and checks that its old files survive."""
import fcntl
import os
import resource
import signal
import subprocess

OLD = b"the old contents\n"


def run(folder, words, prepare=None, **more):
    """Runs in `folder`, with `folder`/tmp for temporary files. `prepare` is called in the child."""
    def begin():
        for number in (signal.SIGINT, signal.SIGHUP):  # a background job inherits them as ignored
            signal.signal(number, signal.SIG_DFL)
        if prepare:
            prepare()

    (folder / "tmp").mkdir(exist_ok=True)
    environment = dict(os.environ, TMPDIR=str(folder / "tmp"), PYTHONDONTWRITEBYTECODE="1",
                       MESA_SHADER_CACHE_DISABLE="true")
    more = {"stdout": subprocess.PIPE, "stdin": subprocess.DEVNULL, **more}
    return subprocess.run(list(map(str, words)), cwd=folder, env=environment, preexec_fn=begin, close_fds=False,
                          stderr=subprocess.PIPE, encoding="utf-8", errors="replace", timeout=300, **more)


def full_after(size):
    """A limit on the size of files stands in for the full disk, because it needs no root."""
    return lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (size, resource.RLIM_INFINITY))


def signal_at_each_change(folder, number):
    """The kernel signals the process whenever a file in `folder` is created or written, so no timing is involved."""
    def prepare():
        watched = os.open(folder, os.O_RDONLY)
        os.set_inheritable(watched, True)
        fcntl.fcntl(watched, fcntl.F_SETSIG, number)
        fcntl.fcntl(watched, fcntl.F_NOTIFY, fcntl.DN_CREATE | fcntl.DN_MODIFY | fcntl.DN_MULTISHOT)
    return prepare


def contents(folder):
    return {path.name: path.read_bytes() for path in folder.iterdir()}


def check_writer(folder, words, count=1):
    """`words` is a command that writes `count` files to `folder`/out."""
    out = folder / "out"
    out.mkdir()
    done = run(folder, words)
    new = contents(out)
    assert done.returncode < 2 and len(new) == count and all(new.values()), (done, list(new))
    old = dict.fromkeys(new, OLD)

    def attempt(prepare):
        for name in old:
            (out / name).write_bytes(OLD)
        done = run(folder, words, prepare)
        assert not list((folder / "tmp").iterdir()), ("temporary files are left", done)
        for backup in out.glob("*.backup-*"):
            assert backup.read_bytes() == OLD, done
            backup.unlink()
        return done, contents(out)

    # The second limit lets all files but the largest be written.
    for size in [4] + ([max(map(len, new.values())) - 1] if count > 1 else []):
        done, left = attempt(full_after(size))
        assert left == old, ("a full disk changed the files", done, list(left))
        assert done.returncode == 2 and "cannot be written: File too large" in done.stderr, done
    for number in (signal.SIGINT, signal.SIGTERM):
        done, left = attempt(signal_at_each_change(out, number))
        assert left == old and done.returncode == -number, (number, done, list(left))
