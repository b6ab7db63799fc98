"""The slow checks: clang-tidy, and sources and headers that compile by themselves. Each returns path -> findings.

These checks remember clean files by content, wherever the checkout is. They check a file again if it, a file of ours
that it includes, its compile command, the tool or its configuration has changed.
"""

import contextlib
import functools
import hashlib
import itertools
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from source import CPP, includes


def _version(tool):
    return subprocess.run([tool, "--version"], capture_output=True, text=True).stdout


def clang_tool(tool):
    """Returns the name of version 22 of a clang tool, or None. Each version formats and reports differently."""
    return next((name for name in (f"{tool}-22", tool) if shutil.which(name) and "version 22." in _version(name)), None)


def _lines(text, most=40):
    lines = text.strip().split("\n")
    return "\n    ".join(lines[:most] + ([f"... {len(lines) - most} more lines"] if len(lines) > most else []))


class Database:
    """The compile commands of this tree's sources."""

    def __init__(self, tree, build, jobs=1):
        with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
            entries = json.load(file)
        self.tree = tree
        self.jobs = jobs
        self.build = os.path.abspath(build)
        self.commands = {}
        self._by_name = {}
        for path in tree.paths(endings=CPP):
            self._by_name.setdefault(os.path.basename(path), []).append(path)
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
        if not re.fullmatch(r"unity_\w+_cxx\.cxx", os.path.basename(path)):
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

    @functools.cache
    def _included(self, path):
        return [known for include in includes(self.tree[path])
                for known in self._by_name.get(os.path.basename(include.name), [])
                if ("/" + known).endswith("/" + include.name)]

    def closure(self, paths):
        """Returns the files and all files of ours that they include, sorted."""
        seen = set(paths)
        todo = list(paths)
        while todo:
            fresh = set(self._included(todo.pop())) - seen
            seen |= fresh
            todo += fresh
        return sorted(seen)

    def key(self, path, command, salt):
        """Returns a hash of everything that the result of a check of this file depends on."""
        parts = [salt, shlex.join(command).replace(self.tree.root, "")]
        parts += [part for included in self.closure([path]) for part in (included, self.tree[included])]
        return hashlib.sha256("\0".join([path, *parts]).encode()).hexdigest()


class Clean:
    """The keys of clean files, as empty files in RAFTARIUM_LINT_CACHE or else in the build tree."""

    KEPT_S = 30 * 24 * 3600

    def __init__(self, build, name):
        self.folder = os.path.join(os.environ.get("RAFTARIUM_LINT_CACHE") or os.path.join(build, "style"), name)
        os.makedirs(self.folder, exist_ok=True)
        for entry in os.scandir(self.folder):
            with contextlib.suppress(FileNotFoundError):  # another run was quicker
                if entry.stat().st_mtime < time.time() - self.KEPT_S:
                    os.remove(entry)

    def add(self, key):
        pathlib.Path(self.folder, key).touch()

    def due(self, keys):
        """Returns the paths of `keys`, path -> key, that are not known to be clean."""
        due = [path for path, key in keys.items() if not os.path.exists(os.path.join(self.folder, key))]
        for path in keys.keys() - set(due):
            self.add(keys[path])
        print(f"{len(due)} of {len(keys)} files have changed since they were last clean", file=sys.stderr)
        return due


def _why(result):
    return result.stdout.strip() or result.stderr or f"{result.args[0]} ended with {result.returncode}"


def _run_all(commands, jobs):
    """Runs `commands`, pairs of words and directory, and yields their results in order."""
    with ThreadPoolExecutor(jobs) as pool:
        yield from pool.map(lambda one: subprocess.run(one[0], cwd=one[1], capture_output=True, text=True), commands)


def _compile_each(database, name, work):
    """Runs `work`, path -> (command, directory), except for clean files."""
    clean = Clean(database.build, name)
    compilers = "".join(map(_version, sorted({database.flags(path)[0][0] for path in database.commands})))
    keys = {path: database.key(path, command, compilers) for path, (command, _) in work.items()}
    due = clean.due(keys)
    found = {}
    for path, result in zip(due, _run_all([work[path] for path in due], database.jobs)):
        if result.returncode != 0:
            found[path] = _lines(_why(result))
        else:
            clean.add(keys[path])
    return found


# Sources checked at a time. Most of the time goes into headers, which they share.
AT_A_TIME = 256


def _blocks(text):
    """Splits clang-tidy's output into findings, each with its lines of code."""
    return re.split(r"^(?=[^\s:]+:\d+:\d+: (?:warning|error): )", text, flags=re.MULTILINE)


def _tidy_said(result, exempt):
    """Drops findings in the files `exempt`, and those that exist only because the sources are included in one file."""
    blocks = _blocks(result.stdout)
    gathered = r"[^:]+\.cxx:.*\[bugprone-suspicious-include\b|[^:]+\.cpp:.*\[google-global-names-in-headers\b"
    rest = [block for block in blocks if block.strip() and not re.match(gathered, block)
            and (os.path.normpath(block.partition(":")[0]) not in exempt or "[clang-diagnostic-error" in block)]
    if not rest and len(blocks) == 1 and result.returncode != 0:
        return _why(result)
    return "".join(rest).strip()


def tidy(database, files, clang_tidy, exempt):
    """Checks the sources among `files`, and the headers that none of these includes, except for the `exempt` files."""
    tree = database.tree
    files = [path for path in files if path not in exempt]
    exempt = {os.path.join(tree.root, path) for path in exempt}
    chosen = [path for path in files if path in database.commands]
    seen = database.closure(chosen)
    chosen += [path for path in files if path.endswith(".h") and path not in seen and database.home(path)]
    salt = _version(clang_tidy) + tree[".clang-tidy"]
    keys = {path: database.key(path, database.flags(database.home(path))[0], salt) for path in sorted(chosen)}
    clean = Clean(database.build, "tidy")
    program = [clang_tidy, "--quiet", f"--config-file={os.path.join(tree.root, '.clang-tidy')}"]
    said = {}
    groups = _groups(clean.due(keys))
    while groups:
        commands = [(program + words, directory) for words, directory in (_gathered(database, g) for g in groups)]
        again = []
        for paths, result in zip(groups, _run_all(commands, database.jobs)):
            clash, text = _clashes(tree, paths, _tidy_said(result, exempt))
            again += clash
            for path in (path for path in paths if path not in clash):
                about = [b for b in _blocks(text) if path in b or not any(other in b for other in paths)]
                if findings := _lines("".join(about)):
                    said[path] = findings
                else:
                    clean.add(keys[path])
        # The first of them has usually caused the clashes of the others.
        groups = [part for group in _groups(again) for part in (group[:1], group[1:]) if part]
    return said


def _groups(paths):
    """Divides sorted paths into groups. Tests, the engine and the screen stay apart, because their names clash."""
    parts = [list(part) for _, part in itertools.groupby(paths, lambda path: path.split("/")[0])]
    return [part[at : at + AT_A_TIME] for part in parts for at in range(0, len(part), AT_A_TIME)]


def _gathered(database, paths):
    """Writes a file that includes all of them. Returns its command, with the flags of them all, and its directory."""
    folder = os.path.join(database.build, "style", "gathered")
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
        # The error may be reported in a header. Then its notes name the source.
        is_error = re.match(r"[^\s:]+:.*\[clang-diagnostic-error\b", block)
        places = re.findall(r"^([^\s:]+):\d+:\d+: ", block, re.MULTILINE) if is_error else []
        sources = [path for place in places if (path := os.path.relpath(place, tree.root)) in paths]
        if len(paths) > 1 and sources:
            clash.add(sources[0])
        else:
            rest.append(block)
    return sorted(clash), "".join(rest)


def sources(database, paths):
    """Compiles each source by itself, which finds missing includes and shadowed names."""
    work = {}
    for path in paths:
        command, directory = database.alone(path)
        work[path] = ([*command, "-fsyntax-only", "-Werror=shadow"], directory)
    return _compile_each(database, "sources", work)


def _module(path):
    parts = path.split("/")
    return "/".join(parts[:{"engine": 3, "tests": 2}.get(parts[0], 1)])


def headers(database, paths):
    """Compiles each header among `paths` by itself."""
    built = {_module(path) for path in database.commands}
    work = {}
    orphans = {}
    for path in (path for path in paths if path.endswith(".h")):
        home = database.home(path)
        if home is None and _module(path) not in built:
            print(f"skip {path}: its module is not in this build", file=sys.stderr)
            continue
        if home is None:
            orphans[path] = f"{path}: no compiled source is in its folder or includes it"
            continue
        command, directory = database.flags(home)
        # Included, because #pragma once causes a warning in a main file.
        header = os.path.join(database.tree.root, path)
        work[path] = ([*command, "-fsyntax-only", "-include", header, "-x", "c++", os.devnull], directory)
    return {**_compile_each(database, "headers", work), **orphans}
