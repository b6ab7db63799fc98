"""Where the launcher gets its compilers and other tools: from PATH, from apt or from conda-forge."""

import os
import signal
import subprocess
import time

import pytest
from place import BANNERS, ROOT

OLD = {"cmake": "cmake version 3.31.6", "c++": "c++ (Debian 14.2.0-19) 14.2.0", "node": "v20.19.2",
       "em++": "emcc (Emscripten gcc/clang-like replacement + linker emulating GNU ld) 3.1.69 ()",
       "x86_64-w64-mingw32-g++": "x86_64-w64-mingw32-g++ (GCC) 14-posix"}
DEBIAN_13 = {"cmake": "3.31.6-2", "g++": "4:14.2.0-1", "emscripten": "3.1.69+dfsg-3", "nodejs": "20.19.2+dfsg-1"}
# A package of conda-forge -> programs of its environment. Emscripten's brings some that must stay off PATH.
ENVIRONMENTS = {
    "cmake=4.4": "cmake ctest", "nodejs=26": "node npm", "ninja": "ninja",
    "gxx_impl_linux-64=16": "x86_64-conda-linux-gnu-g++ x86_64-conda-linux-gnu-gcc",
    "emscripten=4": "em++ python3 ld node", "gxx_impl_win-64=15": "x86_64-w64-mingw32-g++", "clangxx=22": "clang++",
    "clang-format=22": "clang-format"}
# Prints the compilers as a build sees them.
CMAKE = 'for name in c++ g++ cc em++; do $name --version 2>/dev/null; done >seen; echo "$*" >>calls'


@pytest.fixture
def old(place):
    """A Debian 13 whose libraries are installed, and whose tools are too old."""
    place.isolate()
    for name, banner in OLD.items():
        place.tool(name, CMAKE, banner)
    place.tool("apt-get", 'echo "$*" >>$0.log')
    place.tool("dpkg-query", r"""bash -c '. engine/launcher/packages.sh; echo $packages_native $packages_full' |
tr ' |' '\n\n' | grep -vxE 'cmake|g[+][+]|nodejs|emscripten|clang.*' | sed 's/^/ii /'""")
    offer(place, DEBIAN_13)
    return place


def offer(place, versions):
    """As the real apt-cache does, the stand-in also finds a package whose name matches "g++-16" as a pattern."""
    rows = "".join(f"{name}) echo 'Version: {version}';; " for name, version in versions.items())
    place.tool("apt-cache", f'shift 2; for name; do echo "Package: $name"; case $name in {rows}esac; done\n'
               'case "$*" in *g++-16*) printf "Package: libclang-16\\nVersion: 16.0.6\\n";; esac')


def add_client(place, name="micromamba", before=""):
    """Like the real clients, it writes to its home folder and to its cache."""
    for program in {program for programs in ENVIRONMENTS.values() for program in programs.split()}:
        banner = BANNERS.get(program, "clang version 22.1.0" if "clang" in program else "conda (GCC) 16.2.0")
        place.tool(f"packaged-{program}", CMAKE if program == "cmake" else 'echo "$*"', banner)
    rows = "".join(f"'{package}') programs='{programs}';; " for package, programs in ENVIRONMENTS.items())
    place.tool(name, f"""
[ "$1 $2 $3 $5 $6 $7" = "create --yes --prefix --override-channels --channel conda-forge" ] || exit
echo "$8" >>{place.tools}/client.log
[ ! -e "$4" ] || exit
mkdir -p "$4/bin" "$HOME/.conda" "$XDG_CACHE_HOME/conda" "$CONDA_PKGS_DIRS" "$MAMBA_ROOT_PREFIX"
case $8 in {rows}esac
for program in $programs; do cp {place.tools}/packaged-$program "$4/bin/$program"; done
{before}""")


def seen(place):
    return (place.repository / "seen").read_text()


def test_tools_that_are_new_enough_are_used(place):
    add_client(place)
    place.tool("cmake", "", "cmake version 4.10.0-rc1")
    place.tool("c++", "", "a compiler that names no version")
    for words in ("build", "build wasm", "build windows", "build asan"):
        assert place.call(*words.split()).returncode == 0
    assert not place.called("client") and not (place.repository / "build/tools").exists()


def test_a_new_tool_is_found_under_another_name_or_behind_an_old_one(old):
    old.tool("g++-16", "", "g++-16 (Debian 16.1.0-1) 16.1.0")
    old.tool("gcc-16", "", "gcc-16 (Debian 16.1.0-1) 16.1.0")
    later = old.tools / "later"
    later.mkdir()
    old.tool("later/cmake", CMAKE, BANNERS["cmake"])
    old.environment["PATH"] += f":{later}"
    done = old.call("build")
    assert done.returncode == 0 and not old.called("apt-get"), done
    assert [line.split()[0] for line in seen(old).splitlines()] == ["g++-16", "g++-16", "gcc-16", "emcc"]


@pytest.mark.parametrize("version, is_taken", [(21, False), (22, True), (23, False)])
def test_only_version_22_of_a_clang_tool_is_taken(old, version, is_taken):
    old.remove("clang-format-22")
    old.tool("clang-format", "", f"clang-format version {version}.1.0")
    old.tool("python3", 'echo "$*"; clang-format-22 --version')
    add_client(old)
    done = old.call("format")
    assert done.stdout.startswith("tests/style/format.py\n") and "version 22." in done.stdout, done
    assert old.called("client") == ([] if is_taken else ["clang-format=22"])


@pytest.mark.parametrize("package, program", [("g++", "c++"), ("g++-16", "g++-16")])
def test_apt_installs_the_tools_of_which_it_has_a_new_version(old, package, program):
    offer(old, {**DEBIAN_13, package: "4:16.1.0-1"})
    old.tool("new", "", "g++ (Debian 16.1.0-1) 16.1.0")
    old.tool("apt-get", f'echo "$*" >>$0.log; case "$*" in *install*) cp {old.tools}/new {old.tools}/{program}; esac')
    add_client(old)
    done = old.call("build")
    assert done.returncode == 0 and old.called("apt-get")[1].endswith(f"recommends {package}"), done
    assert old.called("client") == ["cmake=4.4"] and seen(old).startswith("g++ (Debian 16.1.0-1)")


def test_without_root_conda_forge_replaces_apts_tools(old):
    offer(old, {**DEBIAN_13, "g++": "4:16.1.0-1"})
    old.tool("id", "echo 1000")
    old.remove("sudo")
    add_client(old)
    assert old.call("build").returncode == 0 and "gxx_impl_linux-64=16" in old.called("client")


@pytest.mark.parametrize("client", ["micromamba", "mamba", "conda", "CONDA_EXE"])
def test_conda_forge_has_the_rest(old, client):
    add_client(old, client)
    old.environment[client] = str(old.tools / client)
    done = old.call("build")
    assert done.returncode == 0 and not old.called("apt-get"), done
    assert done.stderr.startswith("Installing cmake 4.4, g++ 16 from conda-forge") and "up to 255 MB.\n" in done.stderr
    assert seen(old).count("--sysroot=/ ") == 3  # c++, g++ and cc are conda-forge's, with the system's libraries
    assert not list(old.home.iterdir()) and not (old.repository / "build/tools/client").exists()
    again = old.call("build")
    assert again.returncode == 0 and again.stderr == "" and len(old.called("client")) == 2, again


@pytest.mark.parametrize("words, packages", [
    ("web --build-only", "emscripten=4 nodejs=26"), ("run s.json -q", "gxx_impl_linux-64=16"),
    ("build windows", "gxx_impl_win-64=15"), ("build asan", "gxx_impl_linux-64=16 clangxx=22")])
def test_only_what_the_command_needs_is_installed(old, words, packages):
    old.remove("clang++-22")
    add_client(old)
    done = old.call(*words.split())
    assert done.returncode == 0 and old.called("client") == ["cmake=4.4", *packages.split()], done


def test_emscripten_hides_nothing(old):
    add_client(old)
    assert old.call("web", "--build-only").returncode == 0
    tools = old.repository / "build/tools"
    assert not {"python3", "ld"} & set(os.listdir(tools / "bin"))
    assert (tools / "bin/node").resolve() == tools / "nodejs/bin/node"


@pytest.mark.parametrize("has_lists", [True, False])
def test_without_a_client_one_step_is_printed_and_nothing_is_built(old, has_lists):
    old.tool("dpkg-query", "")
    if not has_lists:
        script = (old.tools / "apt-cache").read_text()
        old.tool("apt-cache", f"[ -f {old.tools}/apt-get.log ] || exit 100\n{script}")
    done = old.call("web")
    assert done.returncode == 2 and "missing or too old: cmake 4.4, em++ 4, node 26.\n" in done.stderr, done
    assert [line.split()[-1] for line in old.called("apt-get")] == ([] if has_lists else ["update"])
    assert not (old.repository / "calls").exists()

    add_client(old, "downloaded")
    old.tool("curl", "")
    old.tool("tar", f'mkdir -p "$3/bin" && cp {old.tools}/downloaded "$3/$4"')
    subprocess.run(["bash", "-ec", done.stderr.splitlines()[-1]], env=old.environment, check=True)
    assert old.called("apt-get")[-1] == "install -y ca-certificates curl tar bzip2"
    assert old.call("web", "--build-only").returncode == 0


def test_a_failed_installation_is_explained_and_repeated(old):
    add_client(old, before="echo Download error; exit 1")
    done = old.call("build")
    assert done.returncode == 1 and "Check your network" in done.stderr, done
    add_client(old)
    assert old.call("build").returncode == 0 and old.called("client")[:2] == ["cmake=4.4"] * 2


def start_installing(place):
    """Returns a launcher whose client has unpacked its first package, and waits for the file `go`."""
    add_client(place, before="touch unpacked; while [ ! -f go ]; do sleep 0.1; done")
    launcher = subprocess.Popen([place.repository / "raftarium", "build"], env=place.environment,
                                start_new_session=True)
    while not (place.repository / "unpacked").exists():
        assert launcher.poll() is None
        time.sleep(0.05)
    return launcher


def test_an_interrupted_installation_is_repeated(old):
    first = start_installing(old)
    os.killpg(first.pid, signal.SIGKILL)
    first.wait()
    (old.repository / "go").touch()
    assert old.call("build").returncode == 0 and old.called("client")[:2] == ["cmake=4.4"] * 2


def test_a_second_launcher_waits_for_the_installation(old):
    first = start_installing(old)
    second = subprocess.Popen([old.repository / "raftarium", "build"], env=old.environment, stderr=subprocess.PIPE,
                              text=True)
    told = second.stderr.readline()
    (old.repository / "go").touch()
    assert "waiting until it has finished" in told and "Installing" not in second.communicate()[1]
    assert (first.wait(), second.returncode, len(old.called("client"))) == (0, 0, 2)


def test_a_moved_checkout_installs_its_tools_again(old):
    add_client(old)
    assert old.call("build").returncode == 0
    (old.repository / "build/release/CMakeCache.txt").touch()
    moved = old.repository.rename(old.repository.with_name("moved"))
    done = old.call("build", launcher=moved / "raftarium")
    assert done.returncode == 0 and len(old.called("client")) == 4 and "built afresh" in done.stderr, done
    assert f"The checkout has moved from {old.repository}." in done.stderr

    spaced = moved.rename(moved.with_name("my folder"))
    done = old.call("build", launcher=spaced / "raftarium")
    assert done.returncode == 2 and "a path with spaces" in done.stderr and len(old.called("client")) == 4, done


@pytest.mark.parametrize("banner, is_usable", [
    ("c++ (GCC) 9.5.0 20220527", False), ("Ubuntu clang version 21.1.2-2ubuntu2", False),
    ("Apple clang version 16.0.0 (clang-1600.0.26.6)", False), ("c++ (GCC) 16.1.1", True),
    ("Debian clang version 22.1.8", True)])
def test_the_compiler_in_cxx_is_never_replaced(place, banner, is_usable):
    add_client(place)
    place.tool("mine", "", banner)
    place.environment["CXX"] = "nice mine"
    done = place.call("build")
    assert (done.returncode, "Unset CXX" in done.stderr) == ((0, False) if is_usable else (2, True)), done
    assert not place.called("client")


@pytest.mark.parametrize("preset, program, words", [
    ("release", "c++", "build"), ("wasm", "em++", "web --build-only"), ("wasm", "em++", "test"),
    ("windows", "x86_64-w64-mingw32-g++", "build windows"), ("asan", "clang++-22", "test asan")])
def test_a_build_folder_notices_another_compiler(place, preset, program, words):
    place.add_suites()
    cache = place.repository / "build" / preset / "CMakeCache.txt"

    def is_kept(compiler):
        cache.parent.mkdir(exist_ok=True)
        cache.write_text(f"COMPILER:FILEPATH={compiler}\n")
        assert place.call(*words.split()).returncode == 0
        return cache.exists()

    assert not is_kept(f"/usr/old/{program}")  # from an older launcher
    assert is_kept(place.tools / program)
    (cache.parent / "compiler.txt").unlink()
    assert is_kept(place.tools / program)  # configured by hand
    place.tool(program, "", "upgraded 22.9.9")
    assert not is_kept(place.tools / program)


def test_the_manual_has_the_same_minimums_and_downloads():
    manual = (ROOT / "assets/docs/systems.md").read_text()
    table = (ROOT / "engine/launcher/tools.sh").read_text().split('tool_table="')[1].split('"')[0]
    for _, minimum, megabytes, *_ in map(str.split, table.strip().splitlines()):
        assert f"| {minimum.replace('-', 'any')} | {megabytes} MB |" in manual
    assert f"cmake_minimum_required(VERSION {table.split()[1]})" in (ROOT / "CMakeLists.txt").read_text()
