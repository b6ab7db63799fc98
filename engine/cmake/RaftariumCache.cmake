# ccache, if it is installed, set up so that checkouts in different folders share their results. CCACHE_DISABLE=1 in the
# environment builds without it. A compiler launcher that the user has chosen is left alone.
#
# Four things would tie a result to its folder:
#   - paths in the command and in the preprocessor's output: ccache makes them relative (CCACHE_BASEDIR)
#   - the date of a compiler in the checkout's build/tools: its version counts instead (CCACHE_COMPILERCHECK)
#   - __FILE__ and debug information: the compiler drops the root (-ffile-prefix-map)
#   - paths that tests get as macros: raftarium_drop_root() makes them relative, and tests run in the root
# Precompiled headers would too, so only unity builds are cached, which have none (RaftariumPrecompiled.cmake).

include_guard(GLOBAL)

set(RAFTARIUM_CACHED OFF)
if(PROJECT_IS_TOP_LEVEL AND RAFTARIUM_UNITY AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  find_program(RAFTARIUM_CCACHE ccache NO_CMAKE_FIND_ROOT_PATH)
  mark_as_advanced(RAFTARIUM_CCACHE)
  if(RAFTARIUM_CCACHE)
    set(RAFTARIUM_CACHED ON)
    set(_compiler ${CMAKE_SYSTEM_NAME}-${CMAKE_CXX_COMPILER_ID}-${CMAKE_CXX_COMPILER_VERSION}-${EMSCRIPTEN_VERSION})
    set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1
      CCACHE_COMPILERCHECK=string:${_compiler}-${CMAKE_SYSTEM_PROCESSOR} ${RAFTARIUM_CCACHE})
    set(CMAKE_C_COMPILER_LAUNCHER ${CMAKE_CXX_COMPILER_LAUNCHER})
    add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}/=)
    # pcg-cpp expands both in a function that we never call. Every unit that includes it would miss the cache.
    add_compile_options(-Wno-builtin-macro-redefined [[-D__DATE__=""]] [[-D__TIME__=""]])
  endif()
endif()

# raftarium_drop_root(TARGET...): makes the paths in the macros of these test programs relative to the root.
function(raftarium_drop_root)
  if(NOT RAFTARIUM_CACHED)
    return()
  endif()
  foreach(target IN LISTS ARGN)
    get_property(macros TARGET ${target} PROPERTY COMPILE_DEFINITIONS)
    string(REPLACE "\"${PROJECT_SOURCE_DIR}" "\"." macros "${macros}")
    string(REGEX REPLACE "\\$<TARGET_FILE:[^>]+>" "./$<PATH:RELATIVE_PATH,\\0,${PROJECT_SOURCE_DIR}>"
      macros "${macros}")
    set_property(TARGET ${target} PROPERTY COMPILE_DEFINITIONS "${macros}")
  endforeach()
endfunction()
