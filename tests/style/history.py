"""Asks git which files are new or changed, because the linters leave the files of earlier releases alone."""

import re
import subprocess

from source import CPP, without_comments

# clang-format and clang-tidy check C++ files that were added after this release.
CPP_SINCE = "77d798a"
# shellcheck and mypy check files that were added after this release.
SCRIPTS_SINCE = "e25f666d"
# The suite tidy-new checks files whose code has changed since this commit. It has passed that suite itself.
LINTED_UP_TO = "e8f5d1a7"
# The suite lint fails if tidy-new has more files than this, because each costs every run of CI about three seconds.
MAX_BACKLOG = 100

_RENAMES = ("--find-renames=30%", "-l0", "--name-status", "-z")


def _git(root, *words):
    return subprocess.run(["git", *words], cwd=root, capture_output=True, text=True, errors="replace")


def _changes(output):
    """Yields status, path before and path after, from the output of --name-status -z."""
    fields = iter(output.split("\0")[:-1])
    for status in fields:
        before = next(fields)
        yield status[0], before, next(fields) if status[0] in "RC" else before


def added_since(root, commit):
    """Returns the paths that were added after a commit, or None if the history lacks the commit.

    Moves are followed commit by commit. A file that was rewritten and later moved no longer resembles its original, so
    a comparison of the two ends alone would take it for a new one."""
    ends = _git(root, "diff", *_RENAMES, "--diff-filter=A", commit)
    if ends.returncode != 0:
        return None
    old = set(_git(root, "ls-tree", "-r", "-z", "--name-only", commit).stdout.split("\0"))
    moves = _git(root, "log", "--reverse", "--topo-order", "--format=", *_RENAMES, "--diff-filter=R", f"{commit}..HEAD")
    uncommitted = _git(root, "diff", *_RENAMES, "--diff-filter=R", "HEAD")
    for _, before, after in _changes(moves.stdout + uncommitted.stdout):
        if before in old:
            old.remove(before)
            old.add(after)
    return [path for _, _, path in _changes(ends.stdout) if path not in old]


def _code(text):
    """A C++ source without comments, includes and layout: what a linter would judge anew if it changed."""
    return re.sub(r"\s+", "", re.sub(r"(?m)^\s*#\s*include.*$", "", without_comments(text)))


def changed_since(tree, commit):
    """Returns the C++ files whose code has changed since a commit, the latest change first, or None if the history
    lacks the commit. Moves, comments and includes do not count."""
    done = _git(tree.root, "diff", *_RENAMES, commit)
    if done.returncode != 0:
        return None
    changed = {
        path
        for status, before, path in _changes(done.stdout)
        if path in tree and path.endswith(CPP)
        and (status == "A" or _code(_git(tree.root, "show", f"{commit}:{before}").stdout) != _code(tree[path]))
    }
    uncommitted = _git(tree.root, "diff", "--name-only", "-z", "HEAD").stdout
    committed = _git(tree.root, "log", "--format=", "--name-only", "-z", f"{commit}..HEAD").stdout
    latest_first = dict.fromkeys([*(uncommitted + committed).split("\0"), *sorted(changed)])
    return [path for path in latest_first if path in changed]
