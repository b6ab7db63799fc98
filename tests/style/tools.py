"""Checks that need external tools: formatting, sources and headers that compile by themselves, clang-tidy, flake8.

The slow checks remember clean files by content. They check a file again if it, a file of ours that it includes, its
compile command or the tool's configuration has changed.
"""

import hashlib
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

from source import CPP, Finding, includes, without_comments


def _version(tool):
    return subprocess.run([tool, "--version"], capture_output=True, text=True).stdout


# Each version formats a little differently. The project uses this one.
FORMAT_VERSION = 14


def _clang_format():
    """Returns the name of the clang-format with that version, or None."""
    for name in (f"clang-format-{FORMAT_VERSION}", "clang-format"):
        if shutil.which(name) and re.search(rf"version {FORMAT_VERSION}\.", _version(name)):
            return name
    return None


def _clang_tidy():
    """Returns clang-tidy 14, for which the configuration was written, or else any installed version."""
    names = ["clang-tidy-14", "clang-tidy", *(f"clang-tidy-{version}" for version in range(30, 14, -1))]
    return next((name for name in names if shutil.which(name)), names[0])


def tidy_is_of_configuration():
    """False for newer versions, which report more than the configuration accounts for."""
    return shutil.which(CLANG_TIDY) is not None and "version 14." in _version(CLANG_TIDY)


CLANG_FORMAT = _clang_format()
CLANG_TIDY = _clang_tidy()


def _lines(text, most=40):
    lines = text.strip().split("\n")
    return "\n    ".join(lines[:most] + ([f"... {len(lines) - most} more lines"] if len(lines) > most else []))


def formatting(tree):
    """Returns findings of clang-format, or None if that version is not installed."""
    if CLANG_FORMAT is None:
        return None
    paths = tree.paths(endings=CPP)
    if not paths:
        return []
    done = subprocess.run(
        [CLANG_FORMAT, "--dry-run", "--ferror-limit=1", *paths], cwd=tree.root, capture_output=True, text=True
    )
    found = re.findall(r"^([^\n:]+):(\d+):\d+: (?:warning|error): [^\n]*clang-format", done.stderr, re.MULTILINE)
    findings = [Finding(path, int(line), f"{CLANG_FORMAT} would format this line differently") for path, line in found]
    if done.returncode != 0 and not findings:
        findings.append(Finding(CLANG_FORMAT, 0, _lines(done.stderr)))
    return findings


# The rules on layout are ignored, because they are a matter of taste.
_FLAKE8 = ["flake8", "--isolated", "--max-line-length=120", "--extend-ignore=E1,E2,E3,E731"]


def python(tree):
    """Returns findings of flake8 in the Python sources, or None if it is not installed."""
    if shutil.which(_FLAKE8[0]) is None:
        return None
    paths = tree.paths(endings=(".py",))
    if not paths:
        return []
    done = subprocess.run([*_FLAKE8, *paths], cwd=tree.root, capture_output=True, text=True)
    found = re.findall(r"^([^\n:]+):(\d+):\d+: (.*)$", done.stdout, re.MULTILINE)
    findings = [Finding(path, int(line), what) for path, line, what in found]
    if done.returncode != 0 and not findings:
        findings.append(Finding(_FLAKE8[0], 0, _lines(done.stderr)))
    return findings


class Database:
    """The compile commands of this tree's sources."""

    def __init__(self, tree, build):
        with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
            entries = json.load(file)
        self.tree = tree
        self.build = os.path.abspath(build)
        self.commands = {}
        for entry in entries:
            command = entry.get("arguments") or shlex.split(entry["command"])
            for source in self._sources(os.path.join(entry["directory"], entry["file"])):
                absolute = os.path.realpath(source)
                path = os.path.relpath(absolute, os.path.realpath(tree.root)).replace(os.sep, "/")
                if path in tree and path.endswith(".cpp"):
                    self.commands[path] = (command, entry["directory"])

    @staticmethod
    def _sources(path):
        """Returns the file itself, or for a unity build the sources that CMake has put into it."""
        if not re.fullmatch(r"unity_\d+_cxx\.cxx", os.path.basename(path)):
            return [path]
        with open(path, encoding="utf-8") as file:
            return re.findall(r'^#include "([^"]+)"', file.read(), re.MULTILINE)

    def flags(self, path):
        """Returns the command of a source, and its directory, without input and output. The precompiled header is left
        out as well, because it would hide missing includes."""
        command, directory = self.commands[path]
        kept = []
        skip = False
        for word in command:
            if skip:
                skip = False
            elif word in ("-o", "-MF", "-MT", "-MQ", "-include", "-Xclang"):
                skip = True
            elif word not in ("-c", "-MD", "-MMD") and not word.endswith((".cpp", ".cxx")) and "ccache" not in word:
                kept.append(word)
        return kept, directory

    def alone(self, path):
        """Returns the command that compiles a source by itself, with the precompiled header, and its directory."""
        command, directory = self.commands[path]
        kept = [os.path.join(self.tree.root, path) if word.endswith((".cpp", ".cxx")) else word for word in command]
        for word in ("-o", "-MF", "-MT", "-MQ"):
            if word in kept:
                del kept[kept.index(word) : kept.index(word) + 2]
        return [word for word in kept if word not in ("-c", "-MD") and "ccache" not in word], directory

    def target(self, path):
        """Returns the folder of the object file. Each library and program has its own."""
        command, directory = self.commands[path]
        output = command[command.index("-o") + 1] if "-o" in command else ""
        return os.path.join(directory, re.sub(r"(\.dir)/.*", r"\1", output))

    def home(self, path):
        """Returns the source whose command compiles a file: itself, or the one that most likely includes it."""
        if path in self.commands:
            return path
        includers = [
            source
            for source in self.commands
            if any(path.endswith("/" + include.name) for include in includes(self.tree[source]))
        ]
        same_folder = [p for p in self.commands if os.path.dirname(p) == os.path.dirname(path)]
        candidates = [p for p in same_folder if p in includers] or same_folder or includers
        return candidates[0] if candidates else None

    def closure(self, paths):
        """Returns the files and all files of ours that they include, sorted."""
        by_tail = {}
        for known in self.tree.paths(endings=CPP):
            by_tail.setdefault(os.path.basename(known), []).append(known)
        seen = set(paths)
        todo = list(paths)
        while todo:
            for include in includes(self.tree[todo.pop()]):
                for known in by_tail.get(os.path.basename(include.name), []):
                    if known not in seen and ("/" + known).endswith("/" + include.name):
                        seen.add(known)
                        todo.append(known)
        return sorted(seen)


class Clean:
    """Keys of clean files, stored in the build tree between runs."""

    def __init__(self, build, name):
        self.path = os.path.join(build, "style", name + ".json")
        try:
            with open(self.path, encoding="utf-8") as file:
                self.keys = json.load(file)
        except (OSError, ValueError):
            self.keys = {}

    def save(self):
        os.makedirs(os.path.dirname(self.path), exist_ok=True)
        temporary = self.path + ".new"
        with open(temporary, "w", encoding="utf-8") as file:
            json.dump(self.keys, file, indent=0, sort_keys=True)
        os.replace(temporary, self.path)


def _key(database, command, paths, salt):
    digest = hashlib.sha256()
    compiled = json.dumps([database.commands.get(path) for path in paths])
    contents = [p + "\0" + database.tree[p] for p in database.closure(paths)]
    for part in [salt, json.dumps(command), compiled] + contents:
        digest.update(part.encode())
        digest.update(b"\0")
    return digest.hexdigest()


def _said(result):
    return "" if result.returncode == 0 and "warning:" not in result.stdout else result.stdout.strip() or result.stderr


def _each(database, name, work, salt, jobs, findings=_said):
    """Runs `work`, title -> (command, directory, paths), except for clean ones. Returns title -> findings as text."""
    clean = Clean(database.build, name)
    keys = {title: _key(database, command, paths, salt) for title, (command, _, paths) in work.items()}
    due = [title for title in work if clean.keys.get(title) != keys[title]]
    print(f"{name}: {len(due)} of {len(work)} have changed since they were last clean", file=sys.stderr)

    def run(title):
        command, directory, _ = work[title]
        return title, subprocess.run(command, cwd=directory, capture_output=True, text=True)

    found = {}
    with ThreadPoolExecutor(jobs) as pool:
        for done, (title, result) in enumerate(pool.map(run, due), 1):
            text = findings(result)
            print(f"  {done}/{len(due)} {title}: {'FOUND' if text else 'ok'}", file=sys.stderr)
            if text:
                clean.keys.pop(title, None)
                found[title] = text
            else:
                clean.keys[title] = keys[title]
            clean.save()
    return {title: found.get(title) for title in work}


# Sources checked at a time. Most of the time goes into headers, which they share.
AT_A_TIME = 256


def _blocks(text):
    """Splits clang-tidy's output into findings, each with its lines of code."""
    return re.split(r"^(?=[^\s:]+:\d+:\d+: (?:warning|error): )", text, flags=re.MULTILINE)


def _tidy_said(result):
    """Drops findings that exist only because the sources are included in one file."""
    blocks = _blocks(result.stdout)
    gathered = r"[^:]+\.cxx:.*\[bugprone-suspicious-include\b|[^:]+\.cpp:.*\[google-global-names-in-headers\b"
    rest = [block for block in blocks if block.strip() and not re.match(gathered, block)]
    if not rest and len(blocks) == 1 and result.returncode != 0:
        return result.stderr
    return "".join(rest).strip()


def added_since(root, commit):
    """Returns the paths that were added after a commit, or None if the history lacks the commit."""
    done = subprocess.run(
        ["git", "diff", "--find-renames=30%", "-l0", "--diff-filter=A", "--name-only", "-z", commit],
        cwd=root, capture_output=True, text=True
    )
    return done.stdout.split("\0") if done.returncode == 0 else None


def _code(text):
    """A C++ source without comments, includes and layout: what a linter would judge anew if it changed."""
    return re.sub(r"\s+", "", re.sub(r"(?m)^\s*#\s*include.*$", "", without_comments(text)))


def changed_lately(tree, commits):
    """Returns the paths whose code the newest `commits` commits have changed, or None if the history is shorter. Moves,
    comments and includes do not count."""
    def git(*words):
        return subprocess.run(["git", *words], cwd=tree.root, capture_output=True, text=True)

    done = git("diff", "--find-renames=30%", "-l0", "--name-status", "-z", f"HEAD~{commits}")
    if done.returncode != 0:
        return None
    changed = set()
    fields = iter(done.stdout.split("\0")[:-1])
    for status in fields:
        before = next(fields)
        path = next(fields) if status[0] in "RC" else before
        if path in tree:  # which has no binary files
            old = "" if status == "A" else git("show", f"HEAD~{commits}:{before}").stdout
            if _code(old) != _code(tree[path]):
                changed.add(path)
    return changed


def tidy(tree, build, jobs, only, added=None):
    """Returns path -> clang-tidy's findings, or None if it is clean. Checks all sources, or only the files `added`:
    their sources, and headers that none of these includes."""
    database = Database(tree, build)
    chosen = database.commands
    if added is not None:
        chosen = [path for path in added if path in database.commands]
        seen = database.closure(chosen)
        headers = [path for path in added if path in tree and path.endswith(".h") and path not in seen]
        chosen += [path for path in headers if database.home(path)]
    chosen = sorted(path for path in chosen if only in path)
    salt = _version(CLANG_TIDY) + tree.files.get(".clang-tidy", "")
    at_a_time = AT_A_TIME
    said = {}
    while chosen:
        work = {}
        for paths in (chosen[at : at + at_a_time] for at in range(0, len(chosen), at_a_time)):
            title = paths[0] if len(paths) == 1 else f"{paths[0]} to {os.path.basename(paths[-1])} ({len(paths)})"
            command, directory = _gathered(database, paths)
            command = [CLANG_TIDY, "--quiet", f"--config-file={os.path.join(tree.root, '.clang-tidy')}", *command]
            work[title] = (command, directory, paths)
        again = []
        for title, text in _each(database, "tidy", work, salt, jobs, _tidy_said).items():
            paths = work[title][2]
            clash, text = _clashes(tree, paths, text or "")
            again += clash
            for path in paths:
                about = [b for b in _blocks(text) if path in b or not any(other in b for other in paths)]
                said[path] = _lines("".join(about)) or None
        at_a_time = AT_A_TIME if len(again) < len(chosen) else 1
        chosen = again
    return said


def _gathered(database, paths):
    """Writes a file that includes all of them. Returns its command, with the flags of them all, and its directory."""
    folder = os.path.join(database.build, "style", "tidy")
    os.makedirs(folder, exist_ok=True)
    gathered = os.path.join(folder, re.sub(r"\W", "_", f"{paths[0]} {len(paths)}") + ".cxx")
    with open(gathered, "w", encoding="utf-8") as file:
        for at, path in enumerate(paths):  # each program among them has a main()
            file.write(f'#undef main\n#define main main_{at}\n#include "{os.path.join(database.tree.root, path)}"\n')
    flags = []
    for path in paths:
        own, directory = database.flags(database.home(path))
        words = iter(own[1:])
        pairs = [(word, next(words)) if word in ("-isystem", "-I", "-D") else (word,) for word in words]
        # No compiler warnings: the builds check them, and sources in one file cause more.
        flags += [pair for pair in pairs if pair not in flags and not re.match("-W|-fno-exceptions$", pair[0])]
    return [gathered, "--", *(word for pair in flags for word in pair), "-ferror-limit=0"], directory


def _clashes(tree, paths, text):
    """Returns the sources that do not compile together with the others, and the remaining findings. Such a clash is no
    mistake: two sources may define the same local name."""
    clash = set()
    rest = []
    for block in _blocks(text):
        at = re.match(r"([^\s:]+):.*\[clang-diagnostic-error\b", block)
        path = at and os.path.relpath(at[1], tree.root)
        if len(paths) > 1 and path in paths:
            clash.add(path)
        else:
            rest.append(block)
    return sorted(clash), "".join(rest)


# Sources that must compile by themselves, without the includes of their neighbours in a unity build. Only one
# compiler builds the folders besides engine/, so this also checks them with a second one.
READ_ALONE = ("engine/", "viz/desktop/", "tests/bench/", "tests/cluster/")


def sources(tree, build, jobs, only, lately=None):
    """Returns path -> errors of a source compiled by itself, such as shadowed names, or None. `lately`: check only
    these paths."""
    database = Database(tree, build)
    work = {}
    for path in sorted(database.commands):
        if path.startswith(READ_ALONE) and only in path and (lately is None or path in lately):
            command, directory = database.alone(path)
            work[path] = ([*command, "-fsyntax-only", "-Werror=shadow"], directory, [path])
    return {path: text and _lines(text) for path, text in _each(database, "sources", work, "", jobs).items()}


def _module(path):
    parts = path.split("/")
    return "/".join(parts[:{"engine": 3, "tests": 2}.get(parts[0], 1)])


def headers(tree, build, jobs, only):
    """Returns path -> why the header does not compile by itself, or None if it does."""
    database = Database(tree, build)
    built = {_module(path) for path in database.commands}
    work = {}
    orphans = {}
    for path in tree.paths("engine", "viz", "web", "tests", endings=(".h",)):
        if only not in path:
            continue
        home = database.home(path)
        if home is None and _module(path) not in built:
            print(f"skip {path}: its module is not in this build", file=sys.stderr)
            continue
        if home is None:
            orphans[path] = "no compiled source is in its folder or includes it"
            continue
        command, directory = database.flags(home)
        # Included, because #pragma once causes a warning in a main file.
        one_line = f'printf \'#include "%s"\\n\' {shlex.quote(os.path.join(tree.root, path))} | '
        one_line += shlex.join(command + ["-fsyntax-only", "-x", "c++", "-"])
        work[path] = (["sh", "-c", one_line], directory, [path])
    found = _each(database, "headers", work, "", jobs)
    return {**{path: text and _lines(text) for path, text in found.items()}, **orphans}
