"""What the build does with the tools of other systems."""

import json
import os
import pathlib
import re
import shutil
import subprocess

import pytest

ROOT = pathlib.Path(__file__).resolve().parents[2]


def build_rules(folder, preparation, ours):
    (folder / "CMakeLists.txt").write_text(f"""cmake_minimum_required(VERSION 4.4)
set(CMAKE_CXX_COMPILER_FORCED ON)
project(Test CXX)
add_library(raftarium_options INTERFACE)
{preparation}
add_subdirectory("{ROOT / ours}" ours)
""")
    done = subprocess.run(["cmake", "-GNinja", "-S", folder, "-B", folder / "build"], capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return (folder / "build/build.ninja").read_text()


def test_fonts_are_subset_by_the_program_if_python_lacks_fonttools(tmp_path):
    for name, status in (("python3", 1), ("pyftsubset", 0)):
        (tmp_path / name).write_text(f"#!/bin/sh\nexit {status}\n")
        (tmp_path / name).chmod(0o755)
    rules = build_rules(tmp_path, f"""include("{ROOT}/engine/cmake/RaftariumEmbed.cmake")
function(raftarium_find_or_fetch variable)
  set(${{variable}} /fonts PARENT_SCOPE)
endfunction()
set(CMAKE_FIND_USE_CMAKE_SYSTEM_PATH OFF)
set(ENV{{PATH}} "{tmp_path}")""", "viz/fonts")
    assert len(re.findall(r"/pyftsubset /fonts/\S+ --output-file=", rules)) == 4


def test_the_window_has_the_name_of_its_desktop_file_under_x11_and_wayland():
    """Reads the source, because only GLFW 3.4 has the hint for Wayland."""
    hints = dict(re.findall(r'glfwWindowHintString\((\w+), "(.*)"\)', (ROOT / "viz/desktop/window.cpp").read_text()))
    name = next(ROOT.glob("engine/cmake/package/*.desktop")).stem
    assert hints["GLFW_WAYLAND_APP_ID"] == hints["GLFW_X11_CLASS_NAME"] == name


def test_the_stemmer_is_built_by_a_compiler_with_arguments(tmp_path, deps):
    subprocess.run(["cmake", "--preset", "release", "-B", tmp_path, f"-DRAFTARIUM_DEPS_DIR={deps}",
                    "-DRAFTARIUM_VIZ=OFF", "-DRAFTARIUM_TESTS=OFF"],
                   cwd=ROOT, env={**os.environ, "CXX": "nice g++"}, check=True)
    subprocess.run(["cmake", "--build", tmp_path, "--target", "raftarium_stemmer_files"], check=True)
    assert "english_stem" in (tmp_path / "generated/stemmer/stem_english.h").read_text()


@pytest.mark.skipif(not shutil.which("em++"), reason="Emscripten is not installed")
def test_the_pages_precompiled_header_has_no_warning(tmp_path, deps):
    """CI has ccache, so its own build precompiles nothing."""
    subprocess.run(["cmake", "--preset", "page", "-B", tmp_path, f"-DRAFTARIUM_DEPS_DIR={deps}",
                    "-DRAFTARIUM_CCACHE=OFF"], cwd=ROOT, env={**os.environ, "RAFTARIUM_STRICT": "1"}, check=True)
    header = next(unit for unit in json.loads((tmp_path / "compile_commands.json").read_text())
                  if unit["file"].endswith("raftarium_lab.dir/cmake_pch.hxx.cxx"))
    done = subprocess.run(header["command"], shell=True, cwd=tmp_path, capture_output=True, text=True)
    assert done.returncode == 0 and "__DATE__" not in done.stderr, done.stderr
