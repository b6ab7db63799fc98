"""Checks with MinGW-w64 that our sources compile for Windows, without generating code.

--build is the configured preset `windows`, with the target raftarium-generated.

Most of the time goes into headers, so many units are read as one file. Two units may define the same local name. So if
such a file fails, its units are read one by one, as the build reads them, and only those results count.
"""
import json
import os
import pathlib
import re
import shlex
import subprocess
import warnings

import pytest

# A unit joins the first group whose pattern matches its path in the build tree.
GROUPS = {
    "engine": r"engine/(?!tools/cli/|.*_Og_)",
    "cold parts of the engine": "engine/",
    "screen": "viz/CMakeFiles/",
    "views and window": "viz/",
}
# These include windows.h, whose macros must not reach other sources. So they come last in their groups.
LAST = ("/engine/tools/platform/", "/viz/desktop/")


def options(unit):
    """The unit's compiler, and its options with their values, without input, output and optimisation."""
    words = iter(shlex.split(unit["command"]))
    compiler = next(words)
    pairs = [(word, next(words)) if word in ("-isystem", "-o", "-c") else (word,) for word in words]
    return compiler, [pair for pair in pairs if pair[0] not in ("-o", "-c") and not pair[0].startswith("-O")]


def errors_of(units):
    """Reads the units as one file. Returns the compiler's messages if it fails."""
    merged = dict.fromkeys(pair for unit in units for pair in options(unit)[1])
    if len(units) > 1:
        merged.pop(("-fno-exceptions",), None)
    done = subprocess.run(
        [options(units[0])[0], *(word for pair in merged for word in pair), "-fsyntax-only", "-xc++", "-"],
        input="".join(f'#include "{unit["file"]}"\n' for unit in units), cwd=units[0]["directory"],
        env=dict(os.environ, GLIBC_TUNABLES="glibc.malloc.hugetlb=1"), capture_output=True, text=True, check=False)
    return done.returncode != 0 and (done.stderr or f"the compiler ended with {done.returncode}")


@pytest.fixture(scope="module")
def groups(build):
    if not any('CMAKE_SYSTEM_NAME "Windows"' in file.read_text() for file in build.glob("*/*/CMakeSystem.cmake")):
        pytest.skip(f"{build} is not a build tree for Windows")
    groups = {name: [] for name in GROUPS}
    for unit in json.loads((build / "compile_commands.json").read_text()):
        if re.search(r"/Unity/unity_\w+_cxx\.cxx$", unit["file"]):
            path = str(pathlib.Path(unit["file"]).resolve().relative_to(build))
            groups[next(name for name, pattern in GROUPS.items() if re.match(pattern, path))].append(unit)
    return groups


@pytest.mark.parametrize("name", GROUPS)
def test_sources_compile(groups, name):
    units = groups[name]
    assert units
    together = errors_of(sorted(units, key=lambda unit: any(folder in unit["file"] for folder in LAST)))
    if together:
        failures = [errors for unit in units if (errors := errors_of([unit]))]
        assert not failures, "\n".join(failures)
        warnings.warn(f"{name}: this would take less time without a clash of local names:\n{together[:1000]}")
