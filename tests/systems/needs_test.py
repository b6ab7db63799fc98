"""A build may use only what the launcher installs for it, even on a machine that has much more.

Each preset is configured, but not built. Whatever CMake has looked for or run, and whatever the build would run or
read, must come from the launcher's packages or from their dependencies. The suite `fresh` is the real test.
"""

import functools
import json
import os
import pathlib
import re
import shutil
import subprocess

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PATH = f"{ROOT}/build/tools/bin:/usr/bin:/bin"
# Cache entries whose absence changes nothing for users.
OPTIONAL = re.compile("|".join([
    r"CMAKE_(?!MAKE_PROGRAM)\w+",  # CMake looks for many tools that may come with the compiler
    r"\w+_DEBUG|OPENGL_(xmesa|glu|GLU|gles\d|GLES\d)_\w+",  # and its modules for optional parts
    "RAFTARIUM_CCACHE",
    "SDL3_DIR",  # otherwise it is fetched
    "RAFTARIUM_PYFTSUBSET",  # only for a Python without fontTools
]))

pytestmark = pytest.mark.skipif(not shutil.which("dpkg-query"), reason="the launcher installs packages only with apt")


def output_of(*words, **options):
    return subprocess.run(words, cwd=ROOT, stdout=subprocess.PIPE, text=True, check=True, **options).stdout


def names_in(text):
    return re.findall(r"(?:^|[,|]) *([\w.+-]+)", text)


@functools.cache
def files_of(packages, depth):
    """The files of a bare system, of these packages, and of their dependencies down to this depth."""
    wanted, depends, providers = ["apt", *packages.split()], {}, {}
    fields = "${db:Status-Abbrev};${Package};${Priority};${Provides};${Pre-Depends},${Depends}\n"
    for line in output_of("dpkg-query", "-W", "-f", fields).splitlines():
        status, name, priority, provides, needs = line.split(";")
        if status[1] == "i":
            depends[name] = needs.split(",")
            providers.update(dict.fromkeys(names_in(provides), name))
            wanted += [name] * (priority == "required")
    providers.update({name: name for name in depends})
    brought = set()
    for _ in range(depth + 1):
        chosen = {next((providers[name] for name in names_in(choice) if name in providers), None) for choice in wanted}
        wanted = [choice for name in chosen - brought - {None} for choice in depends[name]]
        brought |= chosen - {None}
    folder_of = functools.cache(os.path.realpath)  # /bin is a link to /usr/bin
    return {os.path.join(folder_of(folder), name)
            for folder, name in map(os.path.split, output_of("dpkg-query", "-L", *brought).splitlines())}


def packages_of(preset):
    return output_of("bash", "-c", f"source engine/launcher/packages.sh; packages_of {preset}")


def needs_of(tree, *options, path=PATH):
    """Configures a build, and returns the programs and paths that it needs, each with the place that asks for it."""
    tree.mkdir()
    output_of(shutil.which("cmake"), "-B", tree, "-GNinja", *options, "-DRAFTARIUM_CCACHE=OFF", "--trace-expand",
              "--trace-format=json-v1", f"--trace-redirect={tree}/trace", env={**os.environ, "PATH": path})
    needs = {}
    for line in (tree / "trace").read_text().splitlines():
        if '"cmd":"execute_process"' in line and "/Modules/" not in (call := json.loads(line))["file"]:
            needs[call["args"][1].split(";")[0]] = f"{call['file']}:{call['line']}"
    cache = (tree / "CMakeCache.txt").read_text()
    for name, value in re.findall(r"^(\w+):(?:FILE)?PATH=(/.*|.*NOTFOUND)$", cache, re.M):
        if not OPTIONAL.fullmatch(name):
            needs[value] = name
    rules = (tree / "build.ninja").read_text()
    commands = "\n".join(re.findall(r"^  (?:COMMAND|POST_BUILD|LINK_LIBRARIES|INCLUDES) = (.*)", rules, re.M))
    for path in re.findall(r"(?<![\w/.])(?:-I)?(/(?:usr|opt|bin|lib)/[\w/.+-]+)", commands):
        if os.path.basename(path) not in ("cmake", "ccmake", "cpack", "ctest"):  # they need not come from apt
            needs.setdefault(path, "build.ninja")
    needs.update(dict.fromkeys(re.findall(r"&& (?!cd )([\w+-]+) ", commands), "build.ninja"))
    compiler = re.search(r'CXX_COMPILER "(.*)"', next(tree.glob("CMakeFiles/*/CMakeCXXCompiler.cmake")).read_text())[1]
    for name in set(re.findall(r" -l([\w+-]+)", commands)) - {"dl", "pthread"}:  # those two are parts of libc
        needs[output_of(compiler, f"-print-file-name=lib{name}.so").strip()] = name
    return {**needs, compiler: "the compiler"}


def missing(needs, packages, *own_folders, depth=2):
    """Distant dependencies do not count, because they change: fontTools brings gcc on Debian 12, but not on 13."""
    files = files_of(packages, depth)

    def is_there(need):
        path = need if need.startswith("/") else shutil.which(need, path=PATH)
        if not path or any(pathlib.Path(path).is_relative_to(folder) for folder in (ROOT, *own_folders)):
            return bool(path)
        # libz.so belongs to another package than the file that it links to. Alternatives, such as cc, belong to none.
        while os.path.islink(path) and "/etc/alternatives/" in path + os.readlink(path):
            path = os.readlink(path)
        return os.path.join(os.path.realpath(os.path.dirname(path)), os.path.basename(path)) in files
    return {need: place for need, place in needs.items() if not is_there(need)}


@pytest.mark.parametrize("preset", ["wasm", "release"])
def test_the_packages_of_a_build_bring_all_that_it_looks_for(preset, deps, tmp_path):
    if not all(shutil.which(program, path=PATH) for program in ("ninja", "c++", "em++", "esbuild")):
        pytest.skip("the build tools of this machine do not all come from the launcher")
    (tmp_path / "node").symlink_to(shutil.which("node"))  # it need not come from apt
    compiler = shutil.which("c++")  # nor need GCC 16
    needs = needs_of(tmp_path / "build", "--preset", preset, f"-DRAFTARIUM_DEPS_DIR={deps}",
                     *[f"-DCMAKE_CXX_COMPILER={compiler}"] * (preset == "release"), path=f"{tmp_path}:{PATH}")
    needs.pop("node", None)
    needs.pop(compiler, None)
    if preset == "wasm":
        for script in [*ROOT.glob("web/answers/*.mjs"), *ROOT.glob("web/scripts/*.mjs")]:
            if script.name != "manual.mjs":  # only `web --release` runs it, and installs more for it
                needs.update(dict.fromkeys(re.findall(r"(?:spawn|execFile)\w*\('(.+?)'", script.read_text()), script))
        assert "esbuild" in needs
        if "/usr/bin/cc" in needs:
            assert "RAFTARIUM_HOST_CC" in missing(needs, packages_of(preset).replace(" gcc ", " "), deps).values()
    assert missing(needs, packages_of(preset), deps, tmp_path) == {}, "see engine/launcher/packages.sh"


def test_the_packages_bring_every_header_that_was_compiled(build, deps):
    if not (build / ".ninja_deps").exists():
        pytest.skip("only Ninja lists the headers")
    headers = set(re.findall(r"^    (/usr/\S+)$", output_of("ninja", "-C", build, "-t", "deps"), re.M))
    assert headers
    assert missing(dict.fromkeys(headers), packages_of("release"), deps, depth=9) == {}


def test_each_kind_of_new_need_is_noticed(tmp_path):
    (tmp_path / "CMakeLists.txt").write_text("""cmake_minimum_required(VERSION 4.4)
project(Test CXX)
find_program(FOUND git)
find_program(ABSENT no-such-program)
find_library(LIBRARY z)
execute_process(COMMAND python3 --version)
add_custom_target(run COMMAND pkg-config --version)
file(TOUCH a.cpp)
add_executable(a a.cpp)
target_link_libraries(a m md4c)
""")
    found = missing(needs_of(tmp_path / "build", "-S", tmp_path), "cmake ninja-build g++ libc6-dev", tmp_path)
    assert {os.path.basename(need) for need in found} == {
        "git", "ABSENT-NOTFOUND", "libz.so", "python3", "pkg-config", "libmd4c.so"}
