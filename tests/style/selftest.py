"""Self-tests: each rule must report a small tree that breaks it, and accept code that only looks like a violation."""

import re

import documents
import rules
from source import Tree, includes, read_tree, without_comments_and_texts

# A second copy of the architecture's arrows, in its own notation, so that a mistake in either table is found.
ARCHITECTURE = """raft→base · storage→raft,base · kv→base · member→raft,storage,kv,base ·
sim→member,raft,storage,kv,base · json→base · archive→base ·
lab→json,sim,member,raft,storage,kv,base · cli→archive,lab,json,sim,member,raft,storage,kv,base ·
viz→lab,json,sim,member,raft,storage,kv,base ·
desktop→viz,cluster,lab,json,sim,member,raft,storage,kv,base ·
cluster→member,raft,storage,kv,base · web→viz,lab,logs,json,base"""
FOLDERS = {"viz": "viz", "desktop": "viz/desktop", "web": "web"}


def folder(module):
    return FOLDERS.get(module) or rules.FOLDERS[module]


def expect(rule, files, *expected):
    """The rule's findings in `files` must contain the texts `expected`, in order."""
    found = [str(finding) for finding in rule(Tree(files))]
    assert len(found) == len(expected) and all(part in text for part, text in zip(expected, found)), (files, found)


def test_only_the_arrows_of_the_architecture_are_allowed():
    allowed = {}
    for arrow in ARCHITECTURE.replace("\n", " ").split(" · "):
        source, targets = arrow.strip().split("→")
        allowed[source] = set(targets.split(","))
    modules = sorted(set(allowed) | {"base"})
    for source in modules:
        for target in modules:
            name = re.sub(r"^engine/\w+/", "", folder(target)) + "/x.h"
            files = {f"{folder(source)}/y.cpp": f'// The first line.\n#include "{name}"\n'}
            fine = source == target or target in allowed.get(source, set())
            wanted = () if fine else (f'y.cpp:2: {source} must not include "{name}"',)
            expect(rules.arrows_of_includes, files, *wanted)
            files = {f"{folder(source)}/CMakeLists.txt": f"raftarium_module(\n  NAME m\n  DEPENDS {target})\n"}
            wanted = () if target in allowed.get(source, set()) else (f"{source} must not depend on {target}",)
            expect(rules.arrows_of_targets, files, *wanted)


def test_include_from_a_later_layer():
    rule = rules.layers
    text = '#include "raft/a.h"\n#include "sim/b.h"\n#include "logs/c.h"\n'
    fine = ("engine/tools/cli/x.cpp", "viz/incident/x.cpp", "viz/desktop/x.cpp", "web/programs/logs.cpp",
            "tests/unit/kv/x.cpp")
    expect(rule, dict.fromkeys(fine, text))
    expect(rule, {"engine/core/kv/x.cpp": text}, 'x.cpp:2: engine/core must not include "sim/b.h" from world',
           'x.cpp:3: engine/core must not include "logs/c.h" from tools')
    expect(rule, {"engine/world/lab/x.h": text}, "x.h:3: engine/world must not")
    expect(rule, {"viz/app/x.cpp": text, "web/programs/main.cpp": '#include "viz/watch/d.h"\n'},
           "viz/app/x.cpp:3: the laboratory's screen must not", "web/programs/main.cpp:1: the laboratory's screen")


def test_file_written_outside_the_module_output():
    rule = rules.one_writer
    reads = '#include <fstream>\nstd::ifstream a(p);  // no ofstream\nauto b = std::fopen(p.c_str(), "rb");\n'
    expect(rule, {"engine/tools/cli/a.cpp": reads, "engine/tools/output/a.cpp": "open(p, O_WRONLY);"})
    for line in ("std::ofstream a(p);", 'fopen(p, "w");', "fopen(p, mode);", "open(p, O_RDWR);", "fs::copy_file(a, b);",
                 "mkdtemp(p);", "png_image_write_to_file(&image, p);"):
        expect(rule, {"viz/desktop/a.cpp": reads + line}, "a.cpp:4: ")


def test_range_inserted_at_a_position():
    rule = rules.no_insert_range
    expect(rule, {"viz/a.cpp": "ids.insert_range(voters_of(a, b));\nall.append_range(more);\n"})
    for line in ("all.insert_range(all.begin(), more);", "rows.insert_range(at,\n more);"):
        expect(rule, {"viz/a.cpp": line}, "a.cpp:1: use insert()")


def test_include_from_a_later_wing():
    rule = rules.arrows_of_wings
    expect(rule, {"engine/tools/logs/why/a.cpp": '#include "logs/lines/b.h"\n#include "logs/why/c.h"\n'})
    expect(rule, {"engine/tools/logs/lines/a.cpp": '#include "logs/why/b.h"\n'}, "a.cpp:1: lines must not include why")
    expect(rule, {"engine/world/lab/a.h": "#pragma once\n"}, "expected it in a wing")


def test_folders_of_features():
    rule = rules.folders_of_features
    expect(rule, {"viz/app/app.cpp": "", "viz/app/student/a.cpp": "", "engine/world/classroom/game/a.h": ""})
    expect(rule, {"viz/app/undo.h": "", "viz/app/other/app.h": ""}, "other/app.h: expected it in a folder",
           "undo.h: expected it in a folder")


def test_includes_are_found_in_every_notation_but_not_in_comments_and_strings():
    text = """// #include "a/a.h"
/* #include "b/b.h"
#include "c/c.h" */
  #  include   "d/d.h"  // why
const char* text = "#include <e>"; const char quote = '"';
const int big = 1'000'000;
#include <f>
const char* raw = R"x(
#include "g/g.h"
)x";
"""
    found = [(include.line, include.name) for include in includes(text)]
    assert found == [(4, "d/d.h"), (7, "f")]


def test_blanking_comments_and_strings_moves_no_line():
    text = "int a; // double\nconst char* b = \"float\\\"\";\n/* x\n y */ int c = 1'000;\nchar d = 'd';\n"
    plain = without_comments_and_texts(text)
    assert not [word for word in ("double", "float", "x", "y", "'d'") if word in plain]
    assert not [word for word in ("int a;", "int c = 1'000;", "char d =") if word not in plain]
    assert plain.count("\n") == text.count("\n")


def test_include_without_a_known_module():
    rule = rules.arrows_of_includes
    expect(rule, {"engine/core/kv/a.cpp": '#include "b.h"\n'}, 'a.cpp:1: "b.h" must be included by its full name')
    expect(rule, {"engine/core/kv/a.cpp": '#include "../raft/b.h"\n'}, "must be included by its full name")
    expect(rule, {"engine/core/sim/a.cpp": ""}, "the module engine/core/sim is not in the architecture")
    expect(rule, {"engine/core/raft/a.cpp": '#include "magic/b.h"\n'}, "raft must not include")
    expect(rule, {"engine/core/raft/a.cpp": '#include "embedded/b.h"\n'}, "raft must not include")
    expect(rule, {"engine/world/sim/a.h": '#include "fonts/fonts.h"\n'}, "sim must not include")
    expect(rule, {"viz/a.h": '#include "fonts/fonts.h"\n#include "embedded/b.h"\n'})
    expect(rule, {"tests/unit/kv/a.cpp": '#include "b.h"\n#include "sim/world.h"\n'})


def test_include_of_an_inner_header():
    rule = rules.declared_headers
    module = "set(more)\nif(NATIVE)\n  set(more c.h)\nendif()\nraftarium_module(NAME raft HEADERS a.h ${more})\n"
    tree = {"engine/core/raft/CMakeLists.txt": module, "engine/core/raft/x.cpp": '#include "raft/b.h"\n'}
    expect(rule, {**tree, "engine/world/sim/x.cpp": '#include "raft/a.h"\n#include "raft/c.h"\n'})
    expect(rule, {**tree, "engine/world/sim/x.cpp": '#include "raft/a.h"\n#include "raft/b.h"\n'}, "x.cpp:2: ")
    expect(rule, {**tree, "viz/x.h": '#include "raft/b.h"\n', "tests/unit/raft/x.cpp": '#include "raft/b.h"\n'},
           'viz/x.h:1: "raft/b.h" is inside raft')


def test_public_header_with_an_inner_include_or_a_bare_macro():
    rule = rules.public_headers
    tree = {"engine/core/kv/CMakeLists.txt": "raftarium_module(NAME kv HEADERS a.h INNER_HEADERS b.h)\n"}
    expect(rule, {**tree, "engine/core/kv/a.h": "#define RAFTARIUM_X 1\n", "engine/core/kv/b.h": "#define Y 1\n"})
    expect(rule, {**tree, "engine/core/kv/a.h": '#include "kv/b.h"\n# define CHECK 1\n'}, "a.h:1", "a.h:2: CHECK")
    expect(rules.declared_headers,
           {**tree, "engine/tools/cluster/x.cpp": '#include "kv/a.h"\n#include "kv/b.h"\n'}, "x.cpp:2")


def test_external_library_outside_its_folders():
    rule = rules.libraries
    cases = {
        "nlohmann/json.hpp": ("engine/world/lab/a.cpp", ["engine/world/sim/a.cpp", "viz/a.cpp", "web/a.cpp"]),
        "imgui.h": ("viz/panels/a.cpp", ["engine/world/lab/a.cpp", "engine/tools/cli/a.cpp"]),
        "imgui_impl_glfw.h": ("viz/desktop/main.cpp", ["engine/world/lab/a.cpp"]),
        "CLI/CLI.hpp": ("engine/tools/cli/run.cpp", ["engine/world/lab/a.cpp", "viz/app.cpp"]),
        "GLFW/glfw3.h": ("viz/desktop/main.cpp", ["viz/app.cpp", "engine/core/base/a.cpp"]),
        "emscripten/html5.h": ("web/programs/main.cpp", ["viz/app.cpp", "engine/core/base/a.cpp"]),
        "doctest/doctest.h": ("tests/support/test.h", ["tests/unit/kv/a.cpp", "engine/core/kv/a.cpp"]),
        "pcg_random.hpp": ("engine/core/base/prng.h", ["engine/world/sim/network.h"]),
        "sys/single_threaded.h": ("engine/core/base/refcount.h", ["engine/core/storage/a.cpp"]),
    }
    for name, (right, wrongs) in cases.items():
        expect(rule, {right: f"#include <{name}>\n"})
        for place in wrongs:
            expect(rule, {place: f"#include <{name}>\n"}, f"a.cpp:1: {name} belongs only in"
                   if place.endswith("a.cpp") else f"{name} belongs only in")
    expect(rule, {"engine/core/kv/a.cpp": "#include <boost/any.hpp>\n"}, "an unknown library")
    expect(rule, {"engine/core/kv/a.cpp": "#include <string.h>\n"}, "an unknown library")
    expect(rule, {"engine/core/kv/a.cpp": '#include <string>\n#include "imgui.h"\n'}, "imgui.h belongs only")


def test_own_header_included_late_or_unguarded():
    rule = rules.own_header_first
    header = {"engine/core/kv/a.h": "#pragma once\n"}
    expect(rule, {**header, "engine/core/kv/a.cpp": '#include <string>\n#include "kv/a.h"\n'}, "a.cpp:1")
    expect(rule, {**header, "engine/core/kv/a.cpp": ""}, "a.cpp")
    expect(rule, {**header, "engine/core/kv/a.cpp": '#include "kv/a.h"\n#include <string>\n'})
    expect(rule, {"viz/a.h": "#pragma once\n", "viz/a.cpp": '#include "viz/a.h"\n'})
    expect(rule, {"engine/core/kv/b.h": "int x;\n"}, "expected #pragma once")


def test_nondeterminism_and_output_in_the_engine():
    rule = rules.determinism
    caught = [
        "#include <chrono>", "#include <ctime>", "auto t = std::chrono::steady_clock::now();",
        "#include <random>", "int x = rand();", "int x = std::rand();", "std::random_device device;",
        "std::mt19937 g;", "std::uniform_int_distribution<int> d;", "std::unordered_map<int, int> m;",
        "std::unordered_set<int> s;", "double x = 1;", "float x = 1;", "std::map<Node*, int> m;",
        "std::set<const Node*> s;", "std::hash<int> h;", "std::cout << 1;", "std::cerr << 1;",
        "std::printf(text);", "printf(text);", "throw 1;", "const char* d = __DATE__;",
    ]
    fine = [
        "// a double take, std::cout", 'const char* x = "float";', "int operand = 1; int random = 2;",
        "std::snprintf(text, size, format);", "std::map<int, Node*> m;", "int time = world.time();",
        "int doubled = 2 * x;",
    ]
    for line in caught:
        for place in ("engine/core/raft/a.cpp", "engine/world/sim/a.h"):
            found = [str(f) for f in rule(Tree({place: "\n" + line + "\n"}))]
            assert found and all(text.startswith(place + ":2: ") for text in found), line
        expect(rule, {"viz/a.cpp": line + "\n", "tests/unit/kv/a.cpp": line + "\n"})
    for line in fine:
        expect(rule, {"engine/core/raft/a.cpp": line + "\n"})
    expect(rule, {"engine/tools/cli/main.cpp": "std::cout << 1;\n"})
    expect(rule, {"engine/tools/cli/main.cpp": "double x;\n"}, "double")


def test_notes_whitespace_lengths_and_file_names():
    note = "TO" + "DO"
    expect(rules.no_notes_to_self, {"README.md": f"a\n{note}: b\n"}, f"README.md:2: {note}")
    expect(rules.no_notes_to_self, {"a.cpp": f"int x{note}x; // mastodon\n"})
    expect(rules.plain_text, {"a.cpp": "\tint x; \nint y;"}, "1: a tab", "1: blanks", "one newline at the end")
    expect(rules.plain_text, {"a.cpp": "int x;\n\n"}, "one newline at the end")
    expect(rules.plain_text, {"a.cpp": "// caf\ufffd\n"}, "expected UTF-8")
    expect(rules.line_length, {"a.cpp": "x" * 120 + "\n" + "é" * 121 + "\n// https://example.org/" + "x" * 120 + "\n"},
           "a.cpp:2: 121 columns")
    expect(rules.file_length, {"a.cpp": "\n" * 700, "b.cpp": "\n" * 701, "c.txt": "\n" * 9000}, "b.cpp: 701 lines")
    expect(rules.file_names, {"viz/MyPanel.cpp": "", "viz/my_panel.cpp": "", "engine/core/kv/my-store.h": ""},
           "engine/core/kv/my-store.h", "viz/MyPanel.cpp")


def test_bug_switch_in_a_handler():
    text = "// Rule 1\nask(&Rules::is_stale);\nif (has(Bug::SecondVote)) return;\n"
    files = {"engine/core/raft/election.cpp": text, "engine/core/raft/bug_switches.h": text}
    expect(rules.plain_handlers, files, "election.cpp:3: Bug: use ask() or report()")


def test_renamed_function_in_the_reading_order():
    files = {documents.READING_ORDER: "# A\n| Vote | [a.cpp](a.cpp) | `vote`, `gone` | `may_vote`, `lost` | `Step` |\n",
             "engine/core/raft/a.cpp": "void Core::vote() {}  // gone\n", "engine/core/raft/rules.h": "may_vote()\n"}
    expect(documents.reading_order, files, "README.md:2: a.cpp has no gone", "README.md:2: rules.h has no lost")


def test_broken_link():
    rule = documents.links
    there = {"a/b.md": "# A\n\n## What `ok` means\n", "a/c.md": "[b](b.md#what-ok-means) [top](#here)\n\n# Here\n"}
    expect(rule, {**there, "d.md": "[b](a/b.md#a) `[x](y.md)` [web](https://a.b/c.md) [folder](a)\n"})
    expect(rule, {**there, "d.md": "\n[b](b.md) [b](a/b.md#b)\n"}, "d.md:2: b.md: there is no b.md",
           "d.md:2: a/b.md#b: no such heading")
    expect(rule, {**there, "d.md": "[b](a/b.md?answer=b#a) [b](?answer=b)\n"}, "d.md:1: ?answer=b: there is no")


def test_wrong_map_of_the_modules():
    text = read_tree()[documents.MAP]
    folders = {f"{folder}/x": "" for folder in re.findall(r"^\| `([\w/]+)` \|", text, re.MULTILINE)}
    rule = documents.map_of_modules
    wrong = text.replace("| `engine/core/storage` |", "| `engine/core/disk` |")
    expect(rule, {**folders, documents.MAP: text})
    expect(rule, {**folders, documents.MAP: wrong}, "expected a row for engine/core/storage",
           "there is no folder engine/core/disk")
