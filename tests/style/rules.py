"""The rules. Each takes a Tree and returns its findings. selftest.py checks that each rule finds violations."""

import os
import re

from source import CPP, Finding, includes, is_code, line_at, without_comments_and_texts

RULES = {}


def rule(title):
    def register(function):
        RULES[title] = function
        return function

    return register


# The folders of engine/ and their modules. Each folder may include only those before it.
LAYERS = {
    "core": ("base", "raft", "storage", "kv", "member"),
    "world": ("json", "sim", "lab", "hunt", "measure", "tables", "classroom", "search"),
    "tools": ("archive", "formats", "platform", "output", "logs", "check", "gradebook", "cluster", "cli"),
}
FOLDERS = {module: f"engine/{layer}/{module}" for layer, modules in LAYERS.items() for module in modules}
# Module -> modules that it may include.
ENGINE_ARROWS = {
    "base": set(),
    "raft": {"base"},
    "storage": {"raft", "base"},
    "kv": {"base"},
    "member": {"raft", "storage", "kv", "base"},
    "sim": {"member", "raft", "storage", "kv", "base"},
    "archive": {"base"},
    "formats": {"base"},
    "platform": {"base"},
    "output": {"platform", "base"},
    "json": {"base"},
    "lab": {"json", "sim", "member", "raft", "storage", "kv", "base"},
    "hunt": {"lab", "json", "sim", "member", "raft", "storage", "kv", "base"},
    "measure": {"lab", "json", "sim", "member", "raft", "kv", "base"},
    "logs": {"archive", "formats", "lab", "json", "sim", "raft", "base"},
    "check": {"output", "hunt", "logs", "lab", "json", "sim", "member", "raft", "base"},
    "tables": {"lab", "json", "sim", "member", "raft", "storage", "kv", "base"},
    "classroom": {"tables", "lab", "json", "sim", "member", "raft", "storage", "kv", "base"},
    "search": {"classroom", "measure", "lab", "json", "sim", "raft", "base"},
    "gradebook": {"archive", "formats", "classroom", "tables", "lab", "json", "sim", "member", "raft", "storage", "kv",
                  "base"},
    "cluster": {"member", "storage", "raft", "kv", "base"},
    "cli": {"archive", "formats", "check", "classroom", "gradebook", "hunt", "logs", "lab", "json", "sim", "member",
            "measure", "output", "platform", "search", "tables", "raft", "storage", "kv", "base"},
}
ARROWS = {
    **ENGINE_ARROWS,
    "viz": ENGINE_ARROWS["classroom"] | {"classroom", "measure", "search", "fonts"},
    "incident": {"viz", "logs", "lab", "sim", "raft", "base"},
    "watch": {"viz", "check", "lab", "json", "sim", "raft", "base"},
    "desktop": ENGINE_ARROWS["classroom"] | {"check", "classroom", "cluster", "logs", "viz", "incident", "watch",
                                             "measure", "hunt", "output", "platform", "fonts"},
    "web": {"classroom", "gradebook", "lab", "json", "viz", "incident", "watch", "check", "hunt", "logs",
            "measure", "tables", "base", "fonts"},
}
# Modules within viz/, each in a folder of its own.
WITHIN_VIZ = ("incident", "watch", "desktop")
# Wings of large modules. Each may include those before it.
WINGS = {
    "engine/world/lab": ("scenario", "telling", "timeline", "code", "exports"),
    "engine/world/hunt": ("common", "random_runs", "explore", "bugs", "goals", "whatif"),
    "engine/tools/logs": ("lines", "files", "merge", "why", "tell"),
    "engine/tools/check": ("record", "judge", "run", "search", "course"),
    "viz": ("drawing", "frame", "actions", "stage", "panels", "screen", "experiment", "log_editor", "app", "figure",
            "video", "incident", "watch", "desktop"),
}
# Folders that are divided by feature. Features may include each other. Only the listed files stand beside them.
FEATURES = {
    "engine/world/classroom": (("answers", "open_board", "lessons", "exercises", "game", "quiz", "making",
                                "submissions", "tasks", "catalog"), ()),
    "viz/app": (("document", "activities", "editors", "student"),
                ("app", "appearance", "dispatcher", "host", "laboratory_panels", "notices", "pacer")),
}
# Modules that may use files embedded by the build (engine/cmake/RaftariumEmbed.cmake). The engine's core uses none.
EMBEDDING = {"check", "hunt", "measure", "lab", "classroom", "gradebook", "logs", "cli", "viz", "desktop", "web",
             "fonts", "search"}

# External libraries: prefix of their includes -> folders that may use them. The first match decides.
MAINS = ("engine/tools/cli/main.cpp", "engine/tools/cluster/main.cpp", "viz/desktop/main.cpp",
         "viz/desktop/film_command.cpp", "tests/bench/", "tests/datadriven/main.cpp")
PROCESS = "engine/tools/check/run/process.cpp"  # starts foreign programs
CONFINEMENT = "engine/tools/check/run/confinement."  # separates them from the system
PRIVATE_ROOT = "engine/tools/check/run/private_root.cpp"  # and from its files
USAGE = "engine/tools/check/run/usage.cpp"  # measures what they take
OUTPUT = "engine/tools/output/"  # writes the files of all commands
PLATFORM = "engine/tools/platform/"  # has a source for each system
LIBRARIES = {
    "nlohmann/": ("engine/world/json/", "engine/world/lab/", "engine/world/hunt/", "engine/world/classroom/",
                  "engine/world/measure/", "engine/world/tables/", "engine/tools/logs/", "engine/tools/gradebook/",
                  "engine/tools/cli/", "tests/", "assets/kit/"),
    "utf8/": ("engine/world/json/decoding.cpp",),
    "CLI/": ("engine/tools/cli/",) + MAINS,
    "imgui": ("viz/", "web/", "tests/unit/viz/", "tests/bench/viz.cpp"),
    "asio/": ("engine/tools/cluster/", "tests/unit/cluster/"),
    "asio.hpp": ("tests/consumer/bank.cpp",),
    "GLFW/": ("viz/desktop/", "web/"),
    "GL/": ("viz/desktop/", "web/"),
    "GLES2/": ("viz/desktop/", "web/"),
    "GLES3/": ("viz/desktop/", "web/"),
    "EGL/": ("viz/desktop/",),
    "cgif.h": ("viz/video/",),
    "SDL3/": ("viz/desktop/system_services.cpp",),
    "fontconfig/": ("viz/desktop/installed_fonts_fontconfig.cpp",),
    "freetype/": ("viz/desktop/installed_fonts_fontconfig.cpp",),
    "imstb_rectpack.h": ("viz/desktop/installed_fonts_files.cpp",),
    "imstb_truetype.h": ("viz/desktop/installed_fonts_files.cpp",),
    "png.h": ("viz/desktop/",),
    "emscripten": ("web/", "tests/bench/"),
    "doctest/": ("tests/support/",),
    "sanitizer/": ("viz/drawing/words.cpp",),
    "pcg_random.hpp": ("engine/core/base/",),
    "zlib.h": ("engine/tools/archive/", "engine/world/lab/", "tests/unit/"),
    "md4c.h": ("engine/world/classroom/lessons/", "engine/tools/cli/autograder/"),  # the autograder replaces it
    "runtime/api.h": ("engine/world/search/",),  # Snowball
    "stem_english.h": ("engine/world/search/",),
    "sys/single_threaded.h": ("engine/core/base/",),
    "nmmintrin.h": ("engine/core/base/",),  # the instruction for CRC-32C
    "malloc.h": (PLATFORM, "tests/bench/"),     # to read the real size of a block
    "malloc/malloc.h": ("tests/bench/",),       # the same on macOS
    "raft.h": ("tests/bench/",),       # canonical raft, for comparison
    "raft/fixture.h": ("tests/bench/",),
    # POSIX, for the real disk and for programs.
    "spawn.h": ("viz/desktop/",),
    "pthread.h": (PLATFORM, "engine/world/hunt/common/workers.cpp"),
    "fcntl.h": ("engine/core/storage/", PROCESS, CONFINEMENT, PRIVATE_ROOT, PLATFORM, "viz/desktop/", "tests/"),
    "unistd.h": ("engine/core/storage/", PROCESS, "engine/tools/cli/", "engine/tools/cluster/", "viz/desktop/",
                 CONFINEMENT, PRIVATE_ROOT, USAGE, PLATFORM, "tests/"),
    "grp.h": (CONFINEMENT,),
    "poll.h": (PROCESS,),
    "sched.h": (CONFINEMENT, PLATFORM),
    "dirent.h": ("engine/core/storage/", "tests/"),
    "cxxabi.h": ("tests/unit/viz/",),  # to name the activities that random visits reach
    "dlfcn.h": ("tests/cluster/",),    # to make syncs slow
    "sys/": ("engine/core/storage/", PROCESS, "engine/tools/cli/", "engine/tools/cluster/", "viz/desktop/", PLATFORM,
             CONFINEMENT, PRIVATE_ROOT, USAGE, "tests/"),
    "windows.h": (PLATFORM, "viz/desktop/"),
    "io.h": (PLATFORM,),
    "netinet/": ("engine/tools/cluster/", "tests/bench/"),
}
_IMGUI = re.compile(r"imgui(_[a-z0-9_]+)?\.h$")


def module_of(path):
    """Returns the module of a file of engine/, viz/ or web/, else None."""
    parts = path.split("/")
    if parts[0] == "engine" and len(parts) > 3:
        folder = "/".join(parts[:3])
        return parts[2] if FOLDERS.get(parts[2]) == folder else folder
    if parts[0] == "viz" and parts[1] in WITHIN_VIZ:
        return parts[1]
    return parts[0] if parts[0] in ("viz", "web") else None


@rule("includes follow the architecture's arrows")
def arrows_of_includes(tree):
    found = []
    for path in tree.paths("engine", "viz", "web", endings=CPP):
        module = module_of(path)
        if module not in ARROWS:
            found.append(Finding(path, 0, f"the module {module} is not in the architecture"))
            continue
        for include in includes(tree[path]):
            if not include.quoted or library_of(include.name):
                continue
            target, slash, _ = include.name.partition("/")
            if target == "viz" and include.name.split("/")[1] in WITHIN_VIZ:
                target = include.name.split("/")[1]
            if not slash or target in (".", ".."):
                what = f'"{include.name}" must be included by its full name: "module/file.h"'
            elif target == module or target in ARROWS[module]:
                continue
            elif target == "embedded" and module in EMBEDDING:
                continue
            else:
                allowed = ", ".join(sorted(ARROWS[module])) or "nothing"
                what = f'{module} must not include "{include.name}": {module} may use {allowed}'
            found.append(Finding(path, include.line, what))
    return found


# The front ends that show or start a tool. All other code of viz/ and web/ is the laboratory's own screen.
WITH_TOOLS = tuple(f"viz/{module}/" for module in WITHIN_VIZ) + tuple(
    f"web/programs/{name}.cpp" for name in ("logs", "grader"))


@rule("core, world and tools depend one way, and the laboratory's screen includes no tool")
def layers(tree):
    """Does not read ARROWS, so that a new arrow there cannot lift this rule."""
    order = list(LAYERS)
    layer_of = {module: layer for layer, modules in LAYERS.items() for module in modules}
    found = []
    for path in tree.paths("engine", "viz", "web", endings=CPP):
        if path.startswith(WITH_TOOLS):
            continue
        own = layer_of.get(module_of(path))
        for include in includes(tree[path]):
            layer = "tools" if include.name.startswith(WITH_TOOLS) else layer_of.get(include.name.partition("/")[0])
            if include.quoted and layer and order.index(layer) > order.index(own or "world"):
                who = f"engine/{own}" if own else "the laboratory's screen"
                found.append(Finding(path, include.line, f'{who} must not include "{include.name}" from {layer}'))
    return found


@rule("wings of a module include only those before them")
def arrows_of_wings(tree):
    found = []
    for module, wings in WINGS.items():
        for path in tree.paths(module, endings=CPP):
            wing = path[len(module) + 1 :].partition("/")[0]
            if wing in ("cmake", "fonts"):  # not part of the module's library
                continue
            if wing not in wings:
                found.append(Finding(path, 0, f"expected it in a wing of {module}: {', '.join(wings)}"))
                continue
            for include in includes(tree[path]):
                home, _, rest = include.name.partition("/")
                target = rest.partition("/")[0]
                is_own = home == os.path.basename(module) and target in wings
                if is_own and wings.index(target) > wings.index(wing):
                    found.append(Finding(path, include.line, f"{wing} must not include {target}, which comes after it"))
    return found


@rule("each source of a module with features is in the folder of one")
def folders_of_features(tree):
    return [
        Finding(path, 0, f"expected it in a folder of {module}: {', '.join(features)}")
        for module, (features, beside) in FEATURES.items()
        for path in tree.paths(module, endings=CPP)
        if re.split(r"[/.]", path[len(module) + 1:])[0] not in (features if "/" in path[len(module) + 1:] else beside)
    ]


def modules_said(tree, path):
    """Yields each module of a CMakeLists.txt: its line, and keyword -> words, with `${names}` of lists replaced."""
    text = re.sub(r"#[^\n]*", "", tree[path])
    lists = {}
    for name, words in re.findall(r"\bset\s*\(\s*(\w+)([^)]*)\)", text):
        lists.setdefault("${" + name + "}", []).extend(words.split())
    keywords = {"NAME", "SOURCES", "HEADERS", "INNER_HEADERS", "DEPENDS", "PRECOMPILE", "EXCEPTIONS"}
    for call in re.finditer(r"raftarium_module\s*\(([^)]*)\)", text):
        values = {}
        keyword = None
        for word in call[1].split():
            if word in keywords:
                keyword = word
            else:
                values.setdefault(keyword, []).extend(lists.get(word, [word]))
        yield line_at(text, call.start()), values


@rule("modules are linked along the architecture's arrows")
def arrows_of_targets(tree):
    found = []
    outside = {"cgif", "zlib", "md4c", "imgui", "imgui_glfw", "fonts", "stemmer"}
    for path in tree.paths("engine", "viz", "web"):
        if os.path.basename(path) != "CMakeLists.txt":
            continue
        module = module_of(path)
        embedded = re.findall(r"raftarium_embed\s*\(\s*NAME\s+(\w+)", tree[path])
        for line, values in modules_said(tree, path):
            for depends in values.get("DEPENDS", []):
                if depends in outside or depends in embedded or depends in ARROWS.get(module, set()):
                    continue
                found.append(Finding(path, line, f"{module} must not depend on {depends}"))
    return found


def headers_said(tree, keywords):
    """Returns engine module -> headers that its CMakeLists.txt lists under these keywords."""
    said = {}
    for module in ENGINE_ARROWS:
        path = f"{FOLDERS[module]}/CMakeLists.txt"
        for _, values in modules_said(tree, path) if path in tree else ():
            said[module] = [header for keyword in keywords for header in values.get(keyword, [])]
    return said


@rule("modules include only headers that other modules declare as public")
def declared_headers(tree):
    declared = headers_said(tree, ("HEADERS", "INNER_HEADERS"))
    public = headers_said(tree, ("HEADERS",))
    found = []
    for path in tree.paths("engine", "viz", "web", endings=CPP):
        known = public if path.startswith("engine/tools/cluster/") else declared  # because it is the library's example
        for include in includes(tree[path]):
            module, _, header = include.name.partition("/")
            if not include.quoted or module == module_of(path) or module not in known:
                continue
            if header not in known[module]:
                what = f'"{include.name}" is inside {module}: HEADERS in its CMakeLists.txt are what others may include'
                found.append(Finding(path, include.line, what))
    return found


# The modules that are installed as the library.
LIBRARY = LAYERS["core"]


@rule("public headers of the library include no others, and their macros begin with RAFTARIUM_")
def public_headers(tree):
    public = {f"{module}/{header}" for module, headers in headers_said(tree, ("HEADERS",)).items()
              if module in LIBRARY for header in headers}
    found = []
    for path in (f"engine/core/{header}" for header in sorted(public)):
        if path not in tree:
            continue
        for include in includes(tree[path]):
            if include.quoted and include.name not in public:
                found.append(Finding(path, include.line, f'"{include.name}" is not a public header of the library'))
        for macro in re.finditer(r"^\s*#\s*define\s+(?!RAFTARIUM_)(\w+)", tree[path], re.MULTILINE):
            found.append(Finding(path, line_at(tree[path], macro.start(1)), f"{macro[1]}: expected RAFTARIUM_..."))
    return found


def library_of(name):
    for prefix in LIBRARIES:
        if prefix == "imgui":
            if _IMGUI.match(name):
                return prefix
        elif name.startswith(prefix) if prefix.endswith("/") or prefix == "emscripten" else name == prefix:
            return prefix
    return None


@rule("external libraries are used only in the folders listed for them")
def libraries(tree):
    found = []
    for path in tree.paths(endings=CPP):
        for include in includes(tree[path]):
            library = library_of(include.name)
            if library is None:
                standard = re.fullmatch(r"[a-z_0-9]+", include.name)
                if not include.quoted and not standard:
                    what = f"<{include.name}>: an unknown library; tests/style/rules.py names the known ones"
                    found.append(Finding(path, include.line, what))
            elif not path.startswith(LIBRARIES[library]):
                places = ", ".join(LIBRARIES[library])
                found.append(Finding(path, include.line, f"{include.name} belongs only in {places}"))
    return found


@rule("a source includes its own header first, a header guards itself")
def own_header_first(tree):
    found = []
    for path in tree.paths(endings=CPP):
        text = tree[path]
        if path.endswith(".h"):
            if not re.search(r"^#pragma once$", text, re.MULTILINE):
                found.append(Finding(path, 0, "expected #pragma once"))
            continue
        own = path[: -len(".cpp")] + ".h"
        listed = includes(text)
        if own in tree and (not listed or not ("/" + own).endswith("/" + listed[0].name)):
            found.append(Finding(path, listed[0].line if listed else 0, f"expected {own} to come first"))
    return found


# Code that could make a world differ between machines or runs.
_FORBIDDEN = [
    (r"#\s*include\s*<chrono>", "a clock: time in the engine is virtual"),
    (r"#\s*include\s*<(ctime|time\.h)>", "a clock: time in the engine is virtual"),
    (r"\bstd\s*::\s*chrono\b", "a clock: time in the engine is virtual"),
    (r"\b(clock_gettime|gettimeofday|std\s*::\s*time)\b", "a clock: time in the engine is virtual"),
    (r"#\s*include\s*<random>", "<random> differs between libraries: use base::Prng"),
    (r"\b(s?rand|random_device|mt19937(_64)?|[a-z_]+_distribution)\b",
     "numbers that do not replay: use base::Prng"),
    (r"\b(std\s*::\s*)?unordered_(multi)?(map|set)\b", "an unordered container: its order is unspecified"),
    (r"\bstd\s*::\s*hash\b", "std::hash differs between libraries: use base::Hasher"),
    (r"\b(float|double)\b", "floating point: the engine computes with integers"),
    (r"\bstd\s*::\s*(map|set)\s*<[^,<>]*\*\s*[,>]", "an order by address"),
    (r"\b(getenv|__DATE__|__TIME__)\b", "something that differs from run to run"),
    (r"\b(throw|catch)\b", "an exception: errors are base::Result"),
]
_OUTPUT = [
    (r"\bstd\s*::\s*(cout|cerr|clog)\b", "output: the engine returns its results instead of printing"),
    (r"(?<![\w:])(std\s*::\s*)?(printf|fprintf|puts|fputs|putchar)\s*\(",
     "output: the engine returns its results instead of printing"),
]
NO_THROW = "engine/core/member/no_throw.h"  # ends the program if a user's state machine throws
# check.cpp prints before it ends the program. The modules in _MAY_CATCH use libraries that throw.
_MAY_PRINT = ("engine/tools/cli/", "engine/core/base/check.cpp", NO_THROW)
# A program on real machines has clocks, threads and a log of its own. Searches are told when their time is over.
_REAL = ("engine/tools/cluster/", "engine/tools/cli/stopwatch.cpp", PROCESS, PLATFORM, OUTPUT + "temporary.cpp",
         "engine/core/member/random_token.cpp")  # names a new disk; simulated members never call it
_MAY_CATCH = ("engine/world/json/", "engine/world/lab/", "engine/world/classroom/", "engine/tools/gradebook/",
              "engine/tools/cli/", NO_THROW)
# The JSON writer prints the screen's coordinates. It computes nothing with them.
_MAY_PRINT_FRACTIONS = "engine/world/json/json_writer."


@rule("the engine is deterministic and silent")
def determinism(tree):
    found = []
    for path in tree.paths("engine", endings=CPP):
        if path.startswith(_REAL):
            continue
        text = without_comments_and_texts(tree[path])
        patterns = _FORBIDDEN if path.startswith(_MAY_PRINT) else _FORBIDDEN + _OUTPUT
        for pattern, why in patterns:
            if "throw" in pattern and path.startswith(_MAY_CATCH):
                continue
            if "double" in pattern and path.startswith(_MAY_PRINT_FRACTIONS):
                continue
            for match in re.finditer(pattern, text):
                found.append(Finding(path, line_at(text, match.start()), f"{match[0].strip()}: {why}"))
    return found


_WRITES = re.compile(
    r"\b(?:w?ofstream|w?fstream|filebuf|freopen|creat|O_WRONLY|O_RDWR|O_CREAT|O_TRUNC|copy_file|resize_file|mk[ds]temp"
    r"|tmpfile|temp_directory_path|\w+_write_to_file)\b(?!>)|\b(?:fs|filesystem)::copy\b"
    r"|\bfopen\s*\((?![^;]*\"rb?\")")
# A member's storage and the real cluster, which is the library's example, have their own rules for durability.
_MAY_WRITE = (OUTPUT, PLATFORM, "engine/core/storage/", "engine/tools/cluster/",
              CONFINEMENT)  # sets its user namespace up through /proc
_MAY_COPY = "engine/tools/cli/program_archives.cpp"  # into a new temporary folder, with the files' permissions


@rule("files and temporary folders are made only by the module output")
def one_writer(tree):
    found = []
    for path in tree.paths("engine", "viz", "web", endings=CPP):
        if path.startswith(_MAY_WRITE):
            continue
        text = re.sub(r"//[^\n]*", "", tree[path])
        found += [Finding(path, line_at(text, match.start()), f"{match[0]}: use output/files.h or output/temporary.h")
                  for match in _WRITES.finditer(text) if (path, match[0]) != (_MAY_COPY, "copy_file")]
    return found


@rule("no insert_range() at a position, which in GCC 15.2 empties the later elements if the range is empty")
def no_insert_range(tree):
    found = []
    for path in tree.paths("engine", "viz", "web", endings=CPP):
        text = without_comments_and_texts(tree[path])
        found += [Finding(path, line_at(text, match.start()), "use insert() or append_range()")
                  for match in re.finditer(r"\binsert_range\((?:[^(),]|\([^()]*\))+,", text)]
    return found


_HANDLERS = ("rules.h", "core.cpp", "election.cpp", "timers.cpp", "proposals.cpp", "replication.cpp", "heartbeats.cpp",
             "commit.cpp", "snapshots.cpp", "reads.cpp", "leadership.cpp", "membership.cpp")
_LABORATORY = re.compile(r"\b(Bug|bugs|hook|altered_rules_|Condition|Rule|Decision|Event|TracePoint|observer_?)\b")


@rule("the core's rules and handlers name no bug, hook or event")
def plain_handlers(tree):
    found = []
    for path in (f"engine/core/raft/{name}" for name in _HANDLERS):
        text = without_comments_and_texts(tree[path]) if path in tree else ""
        found += [Finding(path, line_at(text, match.start()), f"{match[0]}: use ask() or report()")
                  for match in _LABORATORY.finditer(text)]
    return found


@rule("no notes for later work are left")
def no_notes_to_self(tree):
    # Split in two, or this file would violate its own rule.
    words = ["TO" + "DO", "FIX" + "ME", "XX" + "X", "HA" + "CK"]
    pattern = re.compile(r"\b(" + "|".join(words) + r")\b")
    return [
        Finding(path, line_at(tree[path], match.start()), f"{match[0]}: do it or remove the note")
        for path in tree.paths()
        for match in pattern.finditer(tree[path])
    ]


@rule("texts are plain: UTF-8, no tabs, no trailing blanks, one last newline")
def plain_text(tree):
    found = []
    for path in tree.paths():
        text = tree[path]
        if "\ufffd" in text:
            found.append(Finding(path, line_at(text, text.index("\ufffd")), "expected UTF-8"))
        if not is_code(path):
            continue
        for number, line in enumerate(text.split("\n"), 1):
            if "\t" in line:
                found.append(Finding(path, number, "a tab"))
            if line.rstrip() != line:
                found.append(Finding(path, number, "blanks at the end of the line"))
        if text and (not text.endswith("\n") or text.endswith("\n\n")):
            found.append(Finding(path, 0, "expected one newline at the end"))
    return found


MAX_COLUMNS = 120
MAX_LINES = 700


@rule(f"lines of code have at most {MAX_COLUMNS} columns, except for links")
def line_length(tree):
    return [
        Finding(path, number, f"{len(line)} columns")
        for path in tree.paths()
        if is_code(path)
        for number, line in enumerate(tree[path].split("\n"), 1)
        if len(line) > MAX_COLUMNS and not re.search(r"https?://\S+", line)
    ]


@rule(f"files of code have at most {MAX_LINES} lines")
def file_length(tree):
    return [
        Finding(path, 0, f"{count} lines: split the file")
        for path in tree.paths()
        if is_code(path) and (count := tree[path].count("\n")) > MAX_LINES
    ]


@rule("names of files are in snake_case")
def file_names(tree):
    return [
        Finding(path, 0, "expected lower case with underscores")
        for path in tree.paths("engine", "viz", "web", "tests", endings=CPP + (".py",))
        if not re.fullmatch(r"[a-z0-9_]+\.[a-z]+", os.path.basename(path))
    ]
