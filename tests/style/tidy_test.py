"""The slow checks of C++, with the compile commands of --build=build/clang.

They take the files whose code has changed since history.LINTED_UP_TO, or all files with RAFTARIUM_TIDY_ALL=1.
RAFTARIUM_TIDY_ONLY=TEXT limits them to paths that contain the text.
"""

import json
import os

import pytest

import history
import tools
from source import CPP, read_tree, write_tree

ALL = bool(os.environ.get("RAFTARIUM_TIDY_ALL"))
MAX_SOURCES_ALONE = 40  # without --long; those that changed last
# Sources that must compile by themselves, without the includes of their neighbours in a unity build. Only one
# compiler builds the folders besides engine/, so this also checks them with a second one.
READ_ALONE = ("engine/", "viz/desktop/", "tests/bench/", "tests/cluster/")


@pytest.fixture(scope="module")
def database(build):
    return tools.Database(read_tree(), build, jobs=int(os.environ.get("CMAKE_BUILD_PARALLEL_LEVEL", "2")))


@pytest.fixture(scope="module")
def paths():
    changed = None if ALL else history.changed_since(read_tree(), history.LINTED_UP_TO)
    return [path for path in (read_tree().paths(endings=CPP) if changed is None else changed)
            if os.environ.get("RAFTARIUM_TIDY_ONLY", "") in path]


@pytest.fixture
def tidy():
    program = tools.clang_tool("clang-tidy") or pytest.skip("clang-tidy 22 is not installed")
    return lambda database, paths, exempt=(): tools.tidy(database, paths, program, exempt)


def assert_clean(found):
    assert not found, "\n".join(dict.fromkeys(found.values()))


def test_clang_tidy(tidy, database, paths, added_since):
    exempt = set(read_tree().paths(endings=CPP)) - added_since(history.CPP_SINCE)
    assert_clean(tidy(database, paths, exempt))


def test_sources_compile_by_themselves(database, paths, long):
    sources = [path for path in paths if path in database.commands and path.startswith(READ_ALONE)]
    assert_clean(tools.sources(database, sources if ALL or long else sources[:MAX_SOURCES_ALONE]))


if ALL:
    def test_headers_compile_by_themselves(database, paths):
        assert_clean(tools.headers(database, paths))


def small_database(folder, sources):
    tree = write_tree(folder, {**sources, ".clang-tidy": read_tree()[".clang-tidy"]})
    commands = [{"directory": str(folder), "file": path, "arguments": ["c++", "-std=c++23", f"-I{folder}", "-c", path]}
                for path in tree.paths(endings=(".cpp",))]
    (folder / "compile_commands.json").write_text(json.dumps(commands), encoding="utf-8")
    return tools.Database(tree, folder)


@pytest.fixture
def assert_reports(tmp_path, monkeypatch):
    """A check must report exactly the files of `fixed`, and nothing once they are fixed."""
    monkeypatch.delenv("RAFTARIUM_LINT_CACHE", raising=False)

    def run(check, sources, fixed):
        assert check(small_database(tmp_path, sources), list(sources)).keys() == fixed.keys()
        assert_clean(check(small_database(tmp_path, {**sources, **fixed}), list(sources)))

    return run


def test_a_header_that_needs_another_is_reported(assert_reports):
    bad = "#pragma once\nstd::size_t size();\n"
    fine = "#include <cstddef>\n" + bad
    sources = {"viz/fine.h": fine, "viz/bad.h": bad, "viz/a.cpp": '#include <cstddef>\n#include "viz/bad.h"\n'}
    assert_reports(tools.headers, sources, {"viz/bad.h": fine})


def test_a_missing_include_and_a_shadowed_name_are_reported(assert_reports):
    bad = "std::size_t size();\n"
    fine = "#include <cstddef>\n" + bad
    shadows = "int f(int n) {\n  if (n > 0) {\n    int n = 3;\n    return n;\n  }\n  return n;\n}\n"
    assert_reports(tools.sources, {"fine.cpp": fine, "a.cpp": bad, "b.cpp": shadows}, {"a.cpp": fine, "b.cpp": fine})


def test_findings_of_clang_tidy_are_reported(tidy, assert_reports):
    fine = "void f(int n) {\n  while (n > 0) --n;\n}\n"
    bad = "void g(int n) {\n  if (n > 0) n = n;\n  if (n == n) g(0);\n}\n"
    # Causes more output than is shown for one file, before the next file is checked.
    worse = "void h(int n) {\n" + "  if (n == n) n = n;\n" * 30 + "}\n"
    sources = {"viz/fine.cpp": fine, "viz/a_worse.cpp": worse, "viz/bad.cpp": bad}
    for name in ("one", "other"):  # both define the same local name
        sources[f"viz/{name}.cpp"] = "namespace {\nint count() { return 1; }\n}\nint %s() { return count(); }\n" % name
    fixed = {"viz/bad.cpp": fine.replace("f(", "g("), "viz/a_worse.cpp": fine.replace("f(", "h(")}
    assert_reports(tidy, sources, fixed)


def test_an_exempt_header_is_not_reported_but_the_new_source_that_includes_it_is(tidy, assert_reports):
    old = "#include <algorithm>\n#include <vector>\n" \
          "inline void order(std::vector<int>& all) { std::sort(all.begin(), all.end()); }\n"
    new = '#include "viz/old.h"\nvoid turn(std::vector<int>& all) { %s; }\n'
    assert_reports(lambda database, paths: tidy(database, paths, {"viz/old.h"}),
                   {"viz/old.h": old, "viz/new.cpp": new % "std::reverse(all.begin(), all.end())"},
                   {"viz/new.cpp": new % "std::ranges::reverse(all)"})


def test_a_clean_file_is_known_in_another_checkout_until_its_header_changes(tmp_path):
    def key(checkout, header):
        database = small_database(tmp_path / checkout, {"viz/a.cpp": '#include "viz/a.h"\n', "viz/a.h": header})
        return database.key("viz/a.cpp", database.flags("viz/a.cpp")[0], "")

    assert key("first", "int a();\n") == key("second", "int a();\n") != key("third", "int b();\n")
