"""A copy of the launcher among stand-ins for the tools that it calls."""

import os
import pathlib
import shutil
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]
SCENARIO = '{"raftarium":1,"title":"T","duration_ms":1000,"cluster":{"members":3}}'
# Program -> what its stand-in prints for --version: the oldest that the launcher accepts.
BANNERS = {
    "cmake": "cmake version 4.4.0",
    "c++": "c++ (Debian 16.1.0-1) 16.1.0",
    "em++": "emcc (Emscripten gcc/clang-like replacement + linker emulating GNU ld) 4.0.0 ()",
    "node": "v26.0.0",
    "x86_64-w64-mingw32-g++": "x86_64-w64-mingw32-g++ (GCC) 15-posix",
    **dict.fromkeys(("clang++-22", "clang-tidy-22", "clang-format-22"), "Debian clang version 22.1.8"),
    "ninja": "1.11.1",
    "esbuild": "0.17.0",
}
# The only tools that the launcher may call on every system.
PORTABLE = "bash cat chmod cp cut dirname env find grep id ln mkdir nice rm sleep sort tail tee touch tr".split()


class Place:
    """A repository with a built program, another folder to call from, and stand-ins for the compilers and apt."""

    def __init__(self, folder, program):
        self.program = program
        self.repository = folder / "repository"
        self.elsewhere = folder / "elsewhere"
        self.tools = folder / "tools"
        self.home = folder / "home"
        self.environment = {**os.environ, "PATH": f"{self.tools}:{os.environ['PATH']}"}
        for name in ("CXX", "EMSDK", "CMAKE_BUILD_PARALLEL_LEVEL", "RAFTARIUM_STRICT", "RAFTARIUM_BRIEF",
                     "RAFTARIUM_LONG", "MAMBA_EXE", "CONDA_EXE"):
            self.environment.pop(name, None)
        built = self.repository / "build/release"
        for each in (built / "bin", self.elsewhere, self.tools, self.home):
            each.mkdir(parents=True)
        for file in ("raftarium", "CMakeLists.txt"):
            shutil.copy(ROOT / file, self.repository)
        shutil.copytree(ROOT / "engine/launcher", self.repository / "engine/launcher")
        (built / "build.ninja").touch()
        (built / "bin/raftarium-cli").symlink_to(program)
        (self.elsewhere / "s.json").write_text(SCENARIO)
        if os.environ.get("RAFTARIUM_BASH"):
            (self.tools / "bash").symlink_to(os.path.abspath(os.environ["RAFTARIUM_BASH"]))
        for name in (*BANNERS, "mkdocs"):
            self.tool(name, "")
        self.tool("cmake", "echo built >>$0.log")
        self.tool("apt-get", "")
        self.tool("apt-cache", 'shift 2; printf "Package: %s\\n" "$@"')  # knows every package
        self.tool("dpkg-query", "")  # nothing is installed
        self.tool("sudo", 'case $1 in -n | -v) ;; *) exec "$@" ;; esac')

    def tool(self, name, script, banner=None):
        banner = banner or BANNERS.get(name)
        version = f"""[ "$1" != --version ] || {{ echo '{banner}'; exit; }}\n""" if banner else ""
        path = self.tools / name
        path.unlink(missing_ok=True)  # it may be a link to a real tool
        path.write_text(f"#!/bin/sh\n{version}{script}\n")
        path.chmod(0o755)

    def isolate(self, kernel="Linux"):
        """Leaves only stand-ins and portable tools on PATH, and no configured build."""
        self.environment.update(PATH=str(self.tools), HOME=str(self.home))
        for name in PORTABLE + ["flock"] * (kernel == "Linux"):
            if not (self.tools / name).exists():
                (self.tools / name).symlink_to(shutil.which(name))
        (self.tools / "awk").symlink_to(shutil.which("original-awk") or shutil.which("awk"))  # the first is macOS's
        self.tool("sed", f'exec {shutil.which("sed")} --posix "$@"')
        self.tool("uname", f'if [ "$1" = -m ]; then echo x86_64; else echo {kernel}; fi')
        (self.repository / "build/release/build.ninja").unlink()

    def add_suites(self):
        """Prepares for `test`. The stand-in for CTest logs its arguments and RAFTARIUM_BRIEF."""
        (self.repository / "tests").mkdir()
        for name in ("suites.sh", "suites.cmake"):
            shutil.copy(ROOT / "tests" / name, self.repository / "tests")
        self.tool("ctest", 'echo "$* brief=$RAFTARIUM_BRIEF" >>$0.log')
        self.tool("python3", "echo 1 passed, 0 failed")

    def remove(self, *names):
        for name in names:
            (self.tools / name).unlink()

    def called(self, name):
        log = self.tools / f"{name}.log"
        return log.read_text().splitlines() if log.exists() else []

    def call(self, *words, launcher="../repository/raftarium"):
        return subprocess.run([launcher, *words], cwd=self.elsewhere, env=self.environment,
                              capture_output=True, text=True, timeout=600)

    def files(self):
        """Files in the folder of the caller, and in the repository."""
        return [sorted(path.name for path in folder.iterdir()) for folder in (self.elsewhere, self.repository)]
