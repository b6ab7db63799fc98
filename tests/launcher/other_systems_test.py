"""The launcher on systems other than Debian 12. The systems are made of stand-ins."""

import re

import pytest
from place import ROOT

# What bash 3.2 or BSD's tools lack.
NOT_ON_MACOS = {
    r"\$\{\w+(,|\^|@[A-Za-z])": "case conversion and ${name@...} need bash 4",
    r"\b(mapfile|readarray|coproc)\b|\bwait -n|\b(declare|local) -\w*[Anglu]|\[\[ -v |&>>|\|&|;;?&": "needs bash 4",
    r"\$\{\w+\[-\d|\$\{\w+:\d+:-\d": "negative indexes need bash 4",
    r"\b(nproc|tac|realpath|timeout|sha256sum|stat)\b": "a GNU tool",
    r"\b(readlink -[fme]|sed -[irz]|sort -V|grep -\w*P|xargs -[rd]|date -d|(tail|head|cp|mktemp) --|paste )": "GNU's",
}


def become(place, kernel, *programs):
    place.isolate(kernel)
    place.remove("apt-get", "dpkg-query")
    for name in programs:
        place.tool(name, 'echo "$*" >>$0.log')
    place.tool("cmake", 'echo "$*" >>$0.log')


def become_a_mac(place):
    become(place, "Darwin", "brew", "xcode-select")
    place.tool("c++", "", "Apple clang version 17.0.0 (clang-1700.0.13.3)")


def test_the_scripts_use_nothing_that_macos_lacks():
    def findings(text):
        code = re.sub(r"(?m)(^|\s)#.*$", "", text)
        return [(match[0], why) for pattern, why in NOT_ON_MACOS.items() for match in re.finditer(pattern, code)]

    for mistake in ("${title,,}", "local -A a", "readlink -f x", "${a[-1]}", "$(nproc)"):
        assert findings(mistake), mistake
    for script in (ROOT / "raftarium", *(ROOT / "engine/launcher").iterdir(),
                   *(ROOT / "tests" / name for name in ("suites.sh", "run_test.sh", "web/run.sh"))):
        assert not findings(script.read_text()), (script.name, findings(script.read_text()))


def test_a_mac_builds_and_runs_the_page_and_the_programs(place):
    become_a_mac(place)
    place.tool("node", 'echo "$*" >>$0.log')
    desktop = place.repository / "build/release/bin/raftarium-desktop"
    desktop.write_text('#!/bin/sh\necho "window with $#"\n')
    desktop.chmod(0o755)
    for words, said in ((["run", "s.json", "-q"], "ok "), (["desktop"], "window with 0"), (["web"], ""),
                        (["film", "a b"], "window with 2"), (["web", "--release", "site"], ""), (["build"], ""),
                        (["package", "--npm"], ""), (["help", "web"], "Usage"), ([], "Raftarium")):
        done = place.call(*words)
        assert done.returncode == 0 and done.stdout.startswith(said), done
        assert not re.search(r"line \d+:|^(awk|sed|tr):", done.stderr, re.M), done
    assert place.called("node")[0].startswith("web/serve.mjs --port 8080 "), place.called("node")
    assert "--build build/release --target raftarium-desktop" in place.called("cmake"), place.called("cmake")
    assert (place.repository / "build/logs/build-release--raftarium-cli.log").exists()
    assert place.called("brew") == []


def test_a_mac_runs_the_portable_suites(place):
    become_a_mac(place)
    place.add_suites()
    done = place.call("test")
    assert done.returncode == 0 and "because they need Linux: kill\n" in done.stderr, done
    assert re.findall(r"-L (\S+)", " ".join(place.called("ctest"))) == [
        "^(style|transcripts|scenarios)$", "^(unit|visit)$"]
    advice = [line.strip() for line in done.stderr.splitlines() if line.startswith("  ")]
    assert len(advice) == 3 and "pip install pytest jsonschema" in advice[1], advice
    for file in ("assets/docs/systems.md", ".github/workflows/readme.yml"):
        text = (ROOT / file).read_text()
        brewed = " ".join(re.findall("brew install .*", text)).split()
        assert set(advice[0].split()) <= set(brewed) and advice[1] in text, (file, advice)
    done = place.call("test", "kill", "cluster")
    assert done.returncode == 2 and "test kill cluster works only on Linux" in done.stderr, done


def test_a_bare_mac_is_told_homebrews_packages(place):
    become_a_mac(place)
    place.remove("cmake", "ninja", "em++", "node", "esbuild")
    common = "  brew install cmake ninja nlohmann-json cli11"
    for words, more, missing in ((["web"], "emscripten node esbuild doctest fonttools",
                                  "cmake 4.4, ninja, em++ 4, node 26, esbuild"),
                                 (["desktop"], "md4c doctest glfw libpng cgif sdl3", "cmake 4.4, ninja")) * 2:
        done = place.call(*words)
        lines = done.stderr.splitlines()
        assert done.returncode == 2 and lines.count(f"{common} {more}") == 1, done
        assert f"{common} {more}\n" in (ROOT / "assets/docs/systems.md").read_text(), "the manual has other packages"
        assert lines[-1] == f"raftarium: needed, but missing or too old: {missing}", done
        assert "brew.sh" not in done.stderr and "xcode-select" not in done.stderr, done
    place.remove("brew", "xcode-select", "mkdocs")
    said = place.call("web", "--release", "site").stderr
    assert all(part in said for part in ("xcode-select --install", "https://brew.sh", "bin/pip install mkdocs")), said


def test_commands_that_need_linux_say_so_before_building(place):
    become_a_mac(place)
    for words, name in ((["check", "--", "node"], "check"), (["cluster"], "cluster"),
                        (["test", "--full"], "test --full"), (["test", "--long", "unit"], "test --long"),
                        (["desktop", "--attach=data"], "desktop --attach"), (["bench"], "bench"),
                        (["grade", "x", "--programs"], "grade --programs"), (["package"], "package"),
                        (["grade", "--gradescope", "x"], "grade --gradescope"),
                        (["package", "--windows"], "package --windows"), (["build", "windows"], "build windows")):
        done = place.call(*words)
        assert done.returncode == 2 and done.stderr.startswith(f"raftarium: {name} works only on Linux, because"), done
    place.tool("uname", "echo MINGW64_NT-10.0-22631")
    done = place.call("web")
    assert done.returncode == 2 and "WSL" in done.stderr, done
    assert place.called("cmake") == []


def test_fedora_and_arch_are_told_their_packages(place):
    become(place, "Linux")
    for manager, start, names in (("dnf", "dnf install", {"gcc-c++", "json-devel", "glfw-devel", "libcgif-devel"}),
                                  ("pacman", "pacman -S --needed", {"gcc", "nlohmann-json", "glfw"})):
        place.tool(manager, "")
        place.tool("cmake", "")
        first, second = place.call("run", "s.json", "-q"), place.call("run", "s.json", "-q")
        told = re.search(f"^  {start} (.*)$", first.stderr, re.M)
        assert first.returncode == 0 and told and names <= set(told[1].split()), first
        assert not [name for name in told[1].split() if name == "-" or name.endswith("-dev")], told[1]
        assert second.returncode == 0 and second.stderr == "", second
        place.tool("cmake", "echo md4c was not found; exit 1")
        failed = place.call("run", "s.json", "-q")
        assert failed.returncode == 1 and "md4c was not found" in failed.stderr and told[0] in failed.stderr, failed
        place.remove(manager)
        (place.repository / "build/told-packages").unlink()


def test_fedora_is_told_the_static_threads_for_windows(place):
    become(place, "Linux", "dnf")
    assert "mingw64-winpthreads-static" in place.call("build", "windows").stderr


@pytest.mark.parametrize("folder, is_installed", [("mnt/c/Program Files/nodejs", True), ("opt/node/bin", False)])
def test_wsl_does_not_take_the_npm_of_windows(place, folder, is_installed):
    become(place, "Linux", "apt-get", "dpkg-query", "npm")
    (place.tools / folder).mkdir(parents=True)
    (place.tools / "npm").rename(place.tools / folder / "npm")
    place.environment["PATH"] += f":{place.tools / folder}"
    assert place.call("package", "--npm").returncode == 0
    assert ("npm" in place.called("apt-get")[-1].split()) == is_installed, place.called("apt-get")
