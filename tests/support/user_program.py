"""Compiles a program against the library, without any of our own build's flags."""
import re
import shutil
import subprocess
from pathlib import Path

import pytest

CORE = Path(__file__).resolve().parents[2] / "engine/core"


def compile_as_user(compiler, source, build, folder):
    """Returns the program. It gets what the target raftarium::member gives: C++23, the headers and the libraries."""
    found = shutil.which(f"{compiler}-22") or shutil.which(compiler)
    if not found:
        pytest.skip(f"{compiler} is not installed")
    folders = re.findall(r"^RAFTARIUM_lib(?:asio|pcg_cpp)_dev_INCLUDE:\w+=(.+)", (build / "CMakeCache.txt").read_text(),
                         re.M)
    includes = [f"-I{CORE}", *(f"-I{one}" for one in folders if one != "/usr/include")]
    libraries = [build / f"engine/core/{name}/libraftarium_{name}.a" for name in "member storage kv raft base".split()]
    program = folder / source.stem
    # The build's own compiler links, because it knows the libstdc++ that the libraries need.
    linker = re.search(r"^CMAKE_CXX_COMPILER:\w+=(.+)", (build / "CMakeCache.txt").read_text(), re.M)[1]
    for words in ([found, "-std=c++23", *includes, "-c", source, "-o", f"{program}.o"],
                  [linker, f"{program}.o", *libraries, "-o", program]):
        done = subprocess.run([*words, "-pthread"], capture_output=True, text=True, timeout=600)
        assert done.returncode == 0, done.stderr[-4000:]
    return program
