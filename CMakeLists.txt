cmake_minimum_required(VERSION 3.25)
# The launcher has the version too, because it prints it before anything is built.
project(Raftarium VERSION 0.1.0 DESCRIPTION "A Raft laboratory" LANGUAGES CXX)

# Other projects (add_subdirectory, FetchContent) get only the library.
option(RAFTARIUM_LAB "Build the laboratory too, and not only the library" ${PROJECT_IS_TOP_LEVEL})
option(RAFTARIUM_TESTS "Build the tests and benchmarks" ON)
option(RAFTARIUM_VIZ "Build the front end (needs Dear ImGui, fonts and, natively, GLFW and OpenGL)" ON)
# Halves the time of a clean build. Names in the anonymous namespaces of a module must differ. The style suite checks
# that each source also compiles by itself (--sources).
set(_unity OFF)
if(NOT RAFTARIUM_LAB)
  set(_unity ON)
endif()
option(RAFTARIUM_UNITY "Compile several of a target's sources at a time" ${_unity})
# Optimising the page for size takes minutes, which nobody wants to wait for the first time.
option(RAFTARIUM_QUICK "WebAssembly: build soon rather than small" OFF)
set(RAFTARIUM_SANITIZE "" CACHE STRING "Sanitizers to build with, as -fsanitize takes them")
option(RAFTARIUM_FUZZ "Instrument the engine for libFuzzer, and build the fuzzers (needs clang)" OFF)
set(RAFTARIUM_IMGUI_DIR "" CACHE PATH "A Dear ImGui source tree, 1.92 or newer; found or fetched when empty")

list(APPEND CMAKE_MODULE_PATH ${PROJECT_SOURCE_DIR}/engine/cmake ${PROJECT_SOURCE_DIR}/viz/cmake)
include(RaftariumOptions)
include(RaftariumPrecompiled)
include(RaftariumEmbed)
include(RaftariumModule)
include(RaftariumDependencies)
if(RAFTARIUM_LAB AND RAFTARIUM_VIZ)
  include(RaftariumImgui)
  include(RaftariumFonts)
endif()

# Modules. A folder without a CMakeLists.txt is skipped.
set(library base raft storage kv member)
foreach(module IN LISTS library)
  raftarium_add_folder(engine/${module})
endforeach()
if(NOT EMSCRIPTEN)
  include(RaftariumInstall)
  raftarium_install_library(${library})
endif()
if(NOT RAFTARIUM_LAB)
  return()
endif()

foreach(module archive json sim lab hunt logs classroom cli cluster)
  raftarium_add_folder(engine/${module})
endforeach()

if(RAFTARIUM_VIZ)
  raftarium_add_folder(viz)
  raftarium_add_folder(viz/incident)
  if(EMSCRIPTEN)
    raftarium_add_folder(web)
  else()
    raftarium_add_folder(viz/desktop)
  endif()
endif()

if(RAFTARIUM_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()

raftarium_finish()
if(NOT EMSCRIPTEN)
  raftarium_install_programs(raftarium-cli raftarium-cluster raftarium-desktop)
  raftarium_packages()
endif()
