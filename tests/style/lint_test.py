"""The linters that need no build. Each reads its settings in the root of the tree."""

import os
import re
import shutil
import subprocess

import pytest

import history
import tools
from source import CPP, read_tree, write_tree


def lint(tree, *command):
    """Returns the output of a linter that fails, or an empty string."""
    if not shutil.which(command[0]):
        pytest.skip(f"{command[0]} is not installed")
    done = subprocess.run(command, cwd=tree.root, capture_output=True, text=True)
    return f"{done.stdout}{done.stderr}exit status {done.returncode}\n" if done.returncode else ""


def flake8(tree):
    return lint(tree, "flake8", *tree.paths(endings=(".py",)))


def shellcheck(tree, added):
    scripts = [path for path in tree.paths() if path in added
               and (path.endswith(".sh") or re.match(r"#![^\n]*\b(ba|da)?sh\b", tree[path]))]
    return lint(tree, "shellcheck", "--format=gcc", *scripts)


def mypy(tree, added, build):
    """Runs once for each folder, because scripts in different folders may have the same name."""
    folders = {}
    for path in tree.paths(endings=(".py",)):
        if path in added and not path.startswith("tests/"):
            folders.setdefault(os.path.dirname(path), []).append(path)
    return "".join(lint(tree, "mypy", "--follow-imports=silent", f"--cache-dir={build}/style/mypy", *paths)
                   for paths in folders.values())


@pytest.fixture(scope="module")
def added(added_since):
    return added_since(history.SCRIPTS_SINCE)


def test_clang_format(added_since):
    program = tools.clang_tool("clang-format") or pytest.skip("clang-format 22 is not installed")
    paths = sorted(added_since(history.CPP_SINCE).intersection(read_tree().paths(endings=CPP)))
    found = lint(read_tree(), program, "--dry-run", "--Werror", "--ferror-limit=1", *paths)
    assert not found, found


def test_flake8():
    found = flake8(read_tree())
    assert not found, found


def test_shellcheck(added):
    found = shellcheck(read_tree(), added)
    assert not found, found


def test_mypy(added, build):
    found = mypy(read_tree(), added, build)
    assert not found, found


def test_the_backlog_of_clang_tidy_is_short():
    changed = history.changed_since(read_tree(), history.LINTED_UP_TO)
    if changed is None:
        pytest.skip(f"this tree's history lacks the commit {history.LINTED_UP_TO}")
    assert len(changed) <= history.MAX_BACKLOG, (
        f"{len(changed)} files are linted again in every run. Commit your work, run `./raftarium test tidy-new`, and "
        "when it passes, set LINTED_UP_TO in tests/style/history.py to that commit")


def places_and_codes(output):
    return re.findall(r"^(\S+?:\d+):.*?(\b[A-Z]+\d{3,4}\b|\[[a-z-]+\]$)", output, re.MULTILINE)


def test_flake8_reports_mistakes(tmp_path):
    sources = {"fine.py": f"import os\n\nprint(os.sep, '{'x' * 90}')\n", "bad.py": "import os\nprint(oss.sep)\n"}
    tree = write_tree(tmp_path, {**sources, ".flake8": read_tree()[".flake8"]})
    assert places_and_codes(flake8(tree)) == [("bad.py:1", "F401"), ("bad.py:2", "F821")]


def test_shellcheck_reports_mistakes_in_new_scripts(tmp_path):
    bad = "#!/bin/sh\nrm $1\n"
    new = {"bad.sh": bad, "fine.sh": '#!/bin/sh\nrm "$1"\n', "tool": bad, "notes.md": "rm $1\n"}
    tree = write_tree(tmp_path, {**new, "old.sh": bad, ".shellcheckrc": read_tree()[".shellcheckrc"]})
    assert places_and_codes(shellcheck(tree, new)) == [("bad.sh:2", "SC2086"), ("tool:2", "SC2086")]


def test_mypy_reports_mistakes_in_new_scripts(tmp_path, build):
    bad = "def half(n: int) -> int:\n    return n / 2\n\n\ndef untyped(n):\n    return n\n"
    new = {"web/bad.py": "import old\n" + bad, "tests/test.py": bad}
    tree = write_tree(tmp_path, {**new, "web/old.py": bad, "mypy.ini": read_tree()["mypy.ini"]})
    assert places_and_codes(mypy(tree, new, build)) == [("web/bad.py:3", "[return-value]"),
                                                        ("web/bad.py:6", "[no-untyped-def]")]


def test_a_rewritten_and_moved_file_stays_old_and_a_comment_is_no_change(tmp_path):
    def lines(word):
        return "".join(f"int {word * 8}{n};\n" for n in range(20))

    def commit(sources, *move):
        write_tree(tmp_path, sources)
        for words in (["init"], ["mv", *move] if move else ["add", "--", *sources], ["commit", "-m", "step"]):
            subprocess.run(["git", "-c", "user.name=a", "-c", "user.email=a@b", "-c", "commit.gpgsign=false", *words],
                           cwd=tmp_path, capture_output=True, check=True)

    commit({"a.h": lines("a"), "same.h": lines("s")})
    commit({"a.h": lines("b"), "new.h": lines("n"), "same.h": "// A comment.\n" + lines("s")})
    commit({}, "a.h", "moved.h")
    assert history.added_since(tmp_path, "HEAD~2") == ["new.h"]
    assert sorted(history.changed_since(read_tree(tmp_path), "HEAD~2")) == ["moved.h", "new.h"]
    assert history.added_since(tmp_path, "0123abc") is None
