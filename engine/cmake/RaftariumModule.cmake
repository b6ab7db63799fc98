# Functions for the CMakeLists.txt of a module. Each one is documented below:
#
#   raftarium_module      a static library: one folder, one module
#   raftarium_executable  a program
#   raftarium_test        a doctest executable, registered with CTest
#   raftarium_embed       files as C++ data (RaftariumEmbed.cmake)
#
# DEPENDS takes short names: `raft` means the target raftarium_raft. External libraries have short names too: imgui,
# fonts and stemmer, and in native builds zlib, md4c and imgui_glfw. Every target can use the header-only nlohmann_json,
# CLI11, pcg and doctest.

include_guard(GLOBAL)

# Adds a folder if it has a CMakeLists.txt.
function(raftarium_add_folder folder)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endfunction()

# raftarium_module(NAME raft SOURCES a.cpp b.cpp [SELDOM c.cpp ...] [HEADERS raft.h ...] [INNER_HEADERS ...]
#                  [DEPENDS base ...] [INCLUDE_ROOT folder] [EXCEPTIONS])
#
# Makes the static library raftarium_raft, alias raftarium::raft, of the folder it is called in. The folder
# that holds the module's folder becomes an include root unless another is named, so that engine/core/raft/raft.h is
# "raft/raft.h" and viz/app/app.h is "viz/app/app.h". Without SOURCES it is a header-only module.
#
# HEADERS are the public headers; default: every header in the folder. Each must compile by itself, which the target
# all_verify_interface_header_sets checks. The library's modules install them. So they include only each other, and
# their macros begin with RAFTARIUM_. INNER_HEADERS are headers that only our own modules may include.
#
# SELDOM are sources that no step of a world runs. The page compiles them for size.
#
# Modules are built without exceptions, so that none can cross the engine. EXCEPTIONS is for modules that use a library
# which throws (nlohmann_json, CLI11).
#
# PRECOMPILE names headers that many sources include and that are slow to read (RaftariumPrecompiled.cmake). Default:
# those of base.
function(raftarium_module)
  cmake_parse_arguments(PARSE_ARGV 0 arg "EXCEPTIONS" "NAME;INCLUDE_ROOT"
                        "SOURCES;SELDOM;HEADERS;INNER_HEADERS;DEPENDS;PRECOMPILE")
  _raftarium_check_arguments(raftarium_module)
  set(target raftarium_${arg_NAME})
  if(NOT arg_HEADERS)
    file(GLOB arg_HEADERS CONFIGURE_DEPENDS *.h)
  endif()
  set(include_root ${arg_INCLUDE_ROOT})
  if(NOT include_root)
    get_filename_component(include_root ${CMAKE_CURRENT_SOURCE_DIR} DIRECTORY)
  endif()

  if(arg_SOURCES)
    set(scope PUBLIC)
    add_library(${target} STATIC ${arg_SOURCES} ${arg_SELDOM})
    if(EMSCRIPTEN AND arg_SELDOM)
      set_source_files_properties(${arg_SELDOM} PROPERTIES COMPILE_OPTIONS "${RAFTARIUM_SMALL_FLAGS}")
    endif()
    target_link_libraries(${target} PRIVATE $<BUILD_INTERFACE:${_raftarium_options}>)
    set_target_properties(${target} PROPERTIES UNITY_BUILD ${RAFTARIUM_UNITY})
    set_property(GLOBAL APPEND PROPERTY RAFTARIUM_TARGETS ${target})
    _raftarium_exceptions(${target} PRIVATE)
    if(arg_PRECOMPILE OR arg_NAME STREQUAL "base")
      raftarium_precompile(${target} HEADERS ${arg_PRECOMPILE})
    elseif(NOT arg_EXCEPTIONS)
      raftarium_precompile(${target} AS raftarium_base)
      if(RAFTARIUM_FUZZ AND NOT in_engine AND NOT RAFTARIUM_UNITY)
        target_compile_options(${target} PRIVATE -fsanitize=fuzzer-no-link)  # as base is
      endif()
    endif()
  else()
    set(scope INTERFACE)
    add_library(${target} INTERFACE)
  endif()
  add_library(raftarium::${arg_NAME} ALIAS ${target})
  target_compile_features(${target} ${scope} cxx_std_23)
  target_sources(${target} ${scope} FILE_SET HEADERS BASE_DIRS ${include_root} FILES ${arg_HEADERS})
  set_target_properties(${target} PROPERTIES VERIFY_INTERFACE_HEADER_SETS ON)
  list(TRANSFORM arg_DEPENDS PREPEND raftarium::)
  target_link_libraries(${target} ${scope} ${arg_DEPENDS})
endfunction()

# raftarium_executable(NAME raftarium-cli SOURCES main.cpp [DEPENDS lab ...] [EXCEPTIONS])
#
# Makes build/<preset>/bin/NAME. With em++ it is one NAME.js, which node runs with access to the real file system. The
# page (web/) is built separately.
function(raftarium_executable)
  cmake_parse_arguments(PARSE_ARGV 0 arg "EXCEPTIONS" "NAME" "SOURCES;DEPENDS")
  _raftarium_check_arguments(raftarium_executable)
  add_executable(${arg_NAME} ${arg_SOURCES})
  target_link_libraries(${arg_NAME} PRIVATE ${_raftarium_options})
  set_target_properties(${arg_NAME} PROPERTIES UNITY_BUILD ${RAFTARIUM_UNITY})
  set_property(GLOBAL APPEND PROPERTY RAFTARIUM_TARGETS ${arg_NAME})
  _raftarium_exceptions(${arg_NAME} PRIVATE)
  list(TRANSFORM arg_DEPENDS PREPEND raftarium::)
  target_link_libraries(${arg_NAME} PRIVATE ${arg_DEPENDS})
  if(EMSCRIPTEN)
    target_link_options(${arg_NAME} PRIVATE
      -sSINGLE_FILE=1 -sENVIRONMENT=node -sNODERAWFS=1 -sEXIT_RUNTIME=1 -sALLOW_MEMORY_GROWTH=1
      -sASSERTIONS=1)
  endif()
endfunction()

# raftarium_test(NAME raft SOURCES log_test.cpp ... [DEPENDS raft ...] [GROUP engine] [SWEEPS])
#
# Makes the doctest executable raftarium-test-raft. tests/suites.cmake registers it with CTest, in the suites of its
# GROUP: engine, screen or tools. By default that follows from the module whose name the test's folder has. All tests
# share the main function of tests/support. Their last line is "N passed, N failed", in test cases.
#
# Sources include "support/test.h", not <doctest/doctest.h>. The engine has a macro CHECK of its own, so tests assert
# with EXPECT, which continues after a failure, and REQUIRE, which ends the test case.
#
# SWEEPS is for tests that try very many cases. They are optimised more than other tests.
#
# PRECOMPILE as for a module. Default: the headers of tests/support.
function(raftarium_test)
  cmake_parse_arguments(PARSE_ARGV 0 arg "SWEEPS" "NAME;GROUP" "SOURCES;DEPENDS;PRECOMPILE")
  _raftarium_check_arguments(raftarium_test)
  cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME module)
  if(arg_GROUP)
    set(group ${arg_GROUP})
  elseif(IS_DIRECTORY ${PROJECT_SOURCE_DIR}/engine/tools/${module})
    set(group tools)
  elseif(module STREQUAL "viz")
    set(group screen)
  else()
    set(group engine)
  endif()
  set(target raftarium-test-${arg_NAME})
  raftarium_executable(NAME ${target} SOURCES ${arg_SOURCES} DEPENDS test_support ${arg_DEPENDS} EXCEPTIONS)
  if(NOT arg_SWEEPS)
    target_compile_options(${target} PRIVATE ${RAFTARIUM_ONCE_FLAGS})
  elseif(CMAKE_BUILD_TYPE STREQUAL "Release")
    target_compile_options(${target} PRIVATE -O1)
  endif()
  if(arg_PRECOMPILE OR arg_SWEEPS)  # other flags, other precompiled headers
    raftarium_precompile(${target} HEADERS "${PROJECT_SOURCE_DIR}/tests/support/test.h" ${arg_PRECOMPILE})
  else()
    raftarium_precompile(${target} AS raftarium_test_support)
  endif()
  set_property(GLOBAL APPEND PROPERTY RAFTARIUM_TESTS_${group} ${target})
endfunction()

# Called once, after all folders. Adds the target `raftarium-tests`. The target
# `raftarium-generated` makes generated and precompiled headers, for tools that read sources without building them.
function(raftarium_finish)
  get_property(targets GLOBAL PROPERTY RAFTARIUM_TARGETS)
  foreach(target IN LISTS targets)
    raftarium_form_units(${target})
  endforeach()
  raftarium_precompile_page()
  get_property(embedded GLOBAL PROPERTY RAFTARIUM_EMBEDDED)
  get_property(precompiled GLOBAL PROPERTY RAFTARIUM_PRECOMPILED)
  add_custom_target(raftarium-generated DEPENDS ${embedded} ${precompiled})
  add_custom_target(raftarium-tests)
  foreach(group engine screen tools)
    get_property(tests GLOBAL PROPERTY RAFTARIUM_TESTS_${group})
    raftarium_drop_root(${tests})
    if(tests)
      add_dependencies(raftarium-tests ${tests})
    endif()
  endforeach()
endfunction()

# Also selects the warnings for the current folder. The engine has stricter ones.
macro(_raftarium_check_arguments function)
  if(NOT arg_NAME)
    message(FATAL_ERROR "${function}: NAME is missing in ${CMAKE_CURRENT_SOURCE_DIR}/CMakeLists.txt")
  endif()
  if(arg_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "${function}(NAME ${arg_NAME}): cannot place: ${arg_UNPARSED_ARGUMENTS}")
  endif()
  set(_engine ${PROJECT_SOURCE_DIR}/engine)
  cmake_path(IS_PREFIX _engine ${CMAKE_CURRENT_SOURCE_DIR} in_engine)
  if(in_engine)
    set(_raftarium_options raftarium_engine_options)
  else()
    set(_raftarium_options raftarium_options)
  endif()
endmacro()

macro(_raftarium_exceptions target scope)
  if(NOT arg_EXCEPTIONS)
    target_compile_options(${target} ${scope} -fno-exceptions)
  elseif(EMSCRIPTEN)
    # em++ needs -fexceptions for compiling and for linking, also in everything that links such a module.
    target_compile_options(${target} ${scope} -fexceptions)
    target_link_options(${target} PUBLIC -fexceptions)
  endif()
endmacro()
