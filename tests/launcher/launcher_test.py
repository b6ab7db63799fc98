"""Calls a copy of the launcher from another folder, as users do.

cmake and apt are stand-ins, so that nothing is built, installed or downloaded. RAFTARIUM_BASH names another bash to run
it, such as macOS's 3.2.
"""

import os
import re
import shutil
import subprocess

import pytest
from place import ROOT

HELD = "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 41 (apt-get)"


def test_files_are_written_to_the_callers_folder(place):
    for words in (["run", "s.json", "-q", "--data", "one"], ["run", "s.json", "-q", "--data=two"],
                  ["export", "s.json", "-f", "svg", "-o", "three.svg"], ["export", "s.json", "-fsvg", "-ofour.svg"]):
        done = place.call(*words)
        assert done.returncode == 0, (words, done.stderr)
    there, repository = place.files()
    assert there == ["four.svg", "one", "s.json", "three.svg", "two"], there
    assert repository == ["CMakeLists.txt", "build", "engine", "raftarium"], repository


def test_only_results_go_to_the_standard_output(place):
    place.tool("cmake", "sleep 2.2")  # long enough for the launcher to say so
    link = place.call("share", "s.json").stdout
    opened = place.call("open", link.strip())
    assert link.count("\n") == 1, link
    assert opened.stdout.startswith("{"), opened.stdout
    assert "build release" in opened.stderr, opened.stderr
    for words in (["web"], ["web", "--release"]):
        said = place.call(*words, "--build-only").stdout
        assert said == "The page is in build/wasm/page; any static web server will do.\n", said


def test_the_page_is_built_and_served(place):
    place.tool("cmake", 'echo "$*" >>$0.log')
    place.tool("node", 'echo "$*" >>$0.log')
    done = place.call("web", "--port", "8123")
    assert done.returncode == 0, done
    assert place.called("node") == ["web/serve.mjs --port 8123 build/wasm/page"], done
    targets = [line.split()[-1] for line in place.called("cmake") if "--build" in line]
    assert targets == ["raftarium-page"], targets


def test_publishing_calls_the_scripts_with_the_callers_paths(place):
    place.tool("node", 'echo "$*"')
    site = place.elsewhere / "site"
    for words, called in ((["web", "--release", "site"], f"release.mjs --page build/wasm/page --out {site}"),
                          (["package", "--npm"], "npm/pack.mjs --program build/wasm/bin --version")):
        done = place.call(*words)
        assert done.returncode == 0 and called in done.stdout and done.stdout.count("\n") == 1, done


@pytest.mark.parametrize("words", ["web --release site", "web --single a.html", "package", "package --npm",
                                   "package --windows"])
def test_publishing_warns_of_a_missing_licence(place, words):
    place.tool("cpack", "")
    (place.repository / "build/packages").mkdir()
    assert "Warning" not in place.call(*words.split()).stderr
    for folder in ("build/wasm/bin", "build/windows"):
        (place.repository / folder).mkdir(parents=True, exist_ok=True)
        (place.repository / folder / "licences.txt").write_text("==== A\n\nThe licence of A is missing. Add it.\n")
    done = place.call(*words.split())
    assert done.returncode == 0 and "licences.txt:The licence of A is missing. Add it.\n" in done.stderr, done


def test_the_manual_is_added_before_the_page_is_published(place):
    place.tool("node", 'echo "$*" >>$0.log')
    place.tool("cpack", 'echo cpack >>${0%/*}/node.log; mkdir -p build/packages')
    finish = ["web/scripts/manual.mjs --page build/wasm/page", "web/scripts/compress.mjs build/wasm/page"]
    release = (f"web/scripts/release.mjs --page build/wasm/page --out {place.elsewhere}/site "
               "--previous http://localhost/a b/")
    for words, called in ((["web", "--release", "site", "--previous", "http://localhost/a b/"], [*finish, release]),
                          (["web", "--release", "site", "--previous", "http://localhost/a b/", "--solutions"],
                           [*finish, f"{release} --solutions"]),
                          (["package"], [*finish, "cpack"]),
                          (["web", "--single", "/a.html"],
                           ["web/scripts/single.mjs --page build/wasm/page --out /a.html"])):
        done = place.call(*words)
        assert done.returncode == 0 and place.called("node") == called, (done, place.called("node"))
        (place.tools / "node.log").unlink()
    for words, error in ((["--previous", "http://localhost/"], "expected --release DIR"),
                         (["--release", "site", "--previous"], "expected the URL")):
        done = place.call("web", *words)
        assert done.returncode == 2 and error in done.stderr and not place.called("node"), done


def test_the_zip_for_windows_is_built_and_named(place):
    version = place.call("--version").stdout.split()[1]
    made = f"build/packages/raftarium-{version}-windows.zip"
    place.tool("cmake", f'echo "$*" >>$0.log; mkdir -p build/packages; touch {made}')
    place.tool("apt-get", 'echo "$*" >>$0.log')
    done = place.call("package", "--windows")
    assert done.returncode == 0 and done.stdout.endswith(f"  {place.repository / made}\n"), done
    assert "mingw-w64-common" in place.called("apt-get")[1].split(), place.called("apt-get")
    assert place.call("build", "windows").returncode == 0
    assert [line for line in place.called("cmake") if "--build" in line] == [
        "--build build/windows --target raftarium-zip", "--build build/windows --target all"], place.called("cmake")
    assert place.call("package", "--windows", "--npm").returncode == 2


def test_a_link_to_the_launcher_works(place):
    (place.elsewhere / "my bin").mkdir()
    (place.elsewhere / "my bin/first").symlink_to("../../repository/raftarium")
    (place.tools / "second").symlink_to(place.elsewhere / "my bin/first")
    done = place.call("run", "s.json", "-q", launcher="second")
    assert done.returncode == 0 and done.stdout.startswith("ok "), done


def test_the_version_stands_in_one_place(place):
    """A release needs only a new number in CMakeLists.txt, and its section in the changelog."""
    version = place.call("--version").stdout.split()[1]
    sources = [path.name for path in ROOT.iterdir() if path.is_file() and path.name != "compile_commands.json"]
    found = subprocess.run(["grep", "-rlIE", rf"(^|[^0-9.]){re.escape(version)}([^0-9.]|\.[^0-9]|$)", *sources,
                            ".ci", ".github", "assets", "engine", "viz", "web", "--exclude-dir=node_modules"],
                           cwd=ROOT, capture_output=True, text=True)
    assert {path for path in found.stdout.split() if not path.startswith("assets/logs/")} == {
        "CMakeLists.txt", "CHANGELOG.md"}, found
    lists = place.repository / "CMakeLists.txt"
    lists.write_text(lists.read_text().replace(f"VERSION {version}", "VERSION 12.34.5"))
    assert place.call("--version").stdout == "raftarium 12.34.5\n"


def test_the_version_is_printed_without_a_build(place):
    stated = re.search(r"project\(Raftarium VERSION ([\d.]+)", (ROOT / "CMakeLists.txt").read_text())[1]
    for words in (["--version"], ["-V"], ["run", "--version"], ["web", "--version"]):
        said = place.call(*words)
        assert (said.returncode, said.stdout) == (0, f"raftarium {stated}\n"), (words, said)
    assert place.called("cmake") == []
    program = subprocess.run([place.repository / "build/release/bin/raftarium-cli", "--version"],
                             capture_output=True, text=True)
    assert program.stdout == f"raftarium {stated}\n", program


def test_every_command_has_help_without_side_effects(place):
    (place.repository / "tests").mkdir()
    for name in ("suites.sh", "suites.cmake"):
        shutil.copy(ROOT / "tests" / name, place.repository / "tests")
    tools = ("cmake", "apt-get", "dpkg-query", "python3", "node", "git")
    for tool in tools:
        place.tool(tool, 'echo "$*" >>$0.log')
    names = set(re.findall(r"^  \./raftarium ([a-z]+)", place.call("help").stdout, re.M))
    assert {"web", "test", "build", "package", "format", "bench", "run", "cluster", "film"} <= names, names
    for is_built in (True, False):
        before = sorted(place.repository.parent.rglob("*"))
        for name in names:
            for words in ([name, "--help"], [name, "-h"], ["help", name]):
                done = place.call(*words)
                assert done.returncode == 0 and f"raftarium {name}" in done.stdout and not done.stderr, done
        assert "--resume" in place.call("run", "s.json", "--help").stdout
        assert ("--heartbeats" in place.call("export", "--help").stdout) == is_built
        assert sorted(place.repository.parent.rglob("*")) == before, [place.called(tool) for tool in tools]
        shutil.rmtree(place.repository / "build", ignore_errors=True)
    suites = re.findall(r"^suite\(([\w-]+)", (ROOT / "tests/suites.cmake").read_text(), re.M)
    assert suites and set(suites) <= set(place.call("test", "--help").stdout.split()), suites
    for words in (["format", "engine"], ["build", "debug", "asan"], ["nothing", "--help"]):
        assert place.call(*words).returncode == 2, words
    assert [place.called(tool) for tool in tools] == [[]] * len(tools)


@pytest.mark.parametrize("without_password, with_password, status", [(0, 1, 0), (1, 0, 0), (1, 1, 2)])
def test_sudo_works_with_or_without_a_password(place, without_password, with_password, status):
    place.tool("id", "echo 1000")
    place.tool("sudo", f'case $1 in -n) exit {without_password} ;; -v) exit {with_password} ;; esac; exec "$@"')
    done = place.call("run", "s.json", "-q")
    assert done.returncode == status and ("sudo is not available" in done.stderr) == (status != 0), done


def test_a_lock_of_another_package_manager_is_waited_for(place):
    """As after booting: apt's lock is taken once for the lists, and once for the packages."""
    place.tool("apt-get", f"""echo "$*" >>$0.log
[ $(grep -c "$(echo "$*" | grep -o 'update\\|install')" $0.log) = 1 ] || exit 0
echo '{HELD}' >&2; exit 100""")
    done = place.call("run", "s.json", "-q")
    assert done.returncode == 0 and done.stdout.startswith("ok "), done
    assert len(place.called("apt-get")) == 4, place.called("apt-get")
    assert done.stderr.count("process 41 (apt-get)") == 2, done.stderr


def test_available_packages_replace_missing_ones(place):
    """As on Ubuntu, whose browser has another name: installs the first known one, or none."""
    place.isolate()
    place.add_suites()
    place.tool("apt-cache", 'shift 2; printf "Package: %s\\n" "$@" | grep -v -e fonts-inter -e "chromium$" -e etcd')
    place.tool("apt-get", 'echo "$*" >>$0.log')
    assert place.call("test", "--all").returncode == 0
    installed = place.called("apt-get")[1].split()
    assert "chromium-browser" in installed and not {"chromium", "etcd-server"} & set(installed), installed
    assert "fonts-inter" in installed, installed  # required, so that apt reports why it is missing


def test_an_optional_package_that_does_not_exist_is_skipped(place):
    """Its absence does not fail the command if nothing else is missing."""
    place.tool("apt-cache", "exit 100")  # knows no package
    place.tool("apt-get", 'echo "$*" >>$0.log')
    place.tool("dpkg-query", 'bash -c \'. engine/launcher/packages.sh; printf "ii %s\\n" $packages_native\'')
    done = place.call("build", "clang")
    assert done.returncode == 0 and place.called("apt-get") == [], done


def test_newly_installed_tools_are_found(place):
    """After an installation a build must look for tools again, or it would never use the new ones."""
    place.tool("cmake", 'echo "$*" >>$0.log')
    looks = ["--preset release", "--build build/release --target raftarium-cli"]
    for words in looks, looks[1:]:  # the second time nothing is new
        assert place.call("run", "s.json", "-q").returncode == 0
        assert place.called("cmake") == words, place.called("cmake")
        (place.tools / "cmake.log").unlink()
    os.utime(place.repository / "build/logs/release.looked", (0, 0))
    place.tool("cmake", "exit 1")
    assert place.call("run", "s.json", "-q").returncode != 0  # the search failed, so the next run must repeat it
    place.tool("cmake", 'echo "$*" >>$0.log')
    assert place.call("run", "s.json", "-q").returncode == 0
    assert place.called("cmake") == looks, place.called("cmake")


def test_a_change_of_strictness_configures_again(place):
    place.tool("cmake", '[ "$1" != --preset ] || echo "strict=$RAFTARIUM_STRICT" >>$0.log')
    for value in ("", "1", "1", ""):
        place.environment["RAFTARIUM_STRICT"] = value
        assert place.call("build").returncode == 0
    assert place.called("cmake") == ["strict=", "strict=1", "strict="]


def test_other_failures_of_apt_are_reported_at_once(place):
    place.tool("apt-get", 'echo "$*" >>$0.log; echo "E: Unable to fetch some archives" >&2; exit 100')
    done = place.call("run", "s.json", "-q")
    assert done.returncode == 100 and done.stdout == "", done
    assert ["update" in line for line in place.called("apt-get")] == [True, False], place.called("apt-get")
    assert "Unable to fetch" in done.stderr, done.stderr


def test_the_installed_program_has_the_same_commands(place):
    """All that need no compiler. Its programs are stand-ins that print their arguments."""
    made = place.program.parents[1] / "package"
    script = (made / "raftarium").read_text()
    folder = place.elsewhere / "bin"
    programs = folder / re.search(r"^programs=\$here/(.+)$", script, re.M)[1]
    folder.mkdir()
    programs.mkdir(parents=True)
    shutil.copy(made / "raftarium", folder)
    for name in ("raftarium-cli", "raftarium-cluster", "raftarium-desktop"):
        (programs / name).write_text('#!/bin/sh\necho "$@"\n')
        (programs / name).chmod(0o755)
    help_text = place.call("help").stdout
    listed = re.search(r"(?:  \./raftarium .+\n)+", help_text)[0].replace("./raftarium", "raftarium")
    names = set(re.findall("^  raftarium ([a-z]+)", listed, re.M))
    assert {"web", "run", "logs", "grade", "lesson", "exercise", "cluster", "film"} <= names, names
    assert not names & {"test", "build", "format", "package", "bench"}, names
    manual = (made / "raftarium.1").read_text().replace("\\-", "-")
    for line in listed.splitlines():
        words, what = re.fullmatch(r"  (\S.*?)  +(\S.*)", line).groups()
        assert f".TP\n.B {words}\n{what}\n" in manual, (line, manual)
    for name in names:
        done = subprocess.run(["sh", folder / "raftarium", name, "x"], capture_output=True, text=True)
        expected = {"web": "", "desktop": "x\n", "cluster": "x\n"}.get(name, f"{name} x\n")
        assert done.stdout == expected and "unknown command" not in done.stderr, (name, done)
    installed = subprocess.run(["sh", folder / "raftarium", "help"], capture_output=True, text=True)
    assert listed in installed.stdout, installed
    web = subprocess.run(["sh", folder / "raftarium", "web", "--help"], capture_output=True, text=True)
    assert web.returncode == 0 and "raftarium web [--port N]" in web.stdout, web
