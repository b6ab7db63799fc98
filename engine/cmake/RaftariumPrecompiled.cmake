# Precompiled headers. Without them, most of a clean build is spent on reading the standard library for each source.
# raftarium_precompile(TARGET HEADERS header...) precompiles headers for a target. raftarium_precompile(TARGET AS other)
# shares those of another target that has the same flags.
#
# Only builds that compile each source by itself use them. Large units (RaftariumUnits.cmake) read their headers about
# as seldom, and unlike precompiled headers, they can be cached for checkouts in other folders.

include_guard(GLOBAL)

set(_precompile ON)
if(CMAKE_CXX_COMPILER_LAUNCHER MATCHES "ccache" OR NOT RAFTARIUM_LAB)
  set(_precompile OFF)
endif()
option(RAFTARIUM_PRECOMPILE "Precompile headers, unless this is a unity build" ${_precompile})
mark_as_advanced(RAFTARIUM_PRECOMPILE)

set(_raftarium_standard_headers
  <algorithm> <array> <cstddef> <cstdint> <functional> <map> <memory> <optional> <ostream> <span> <sstream>
  <string> <string_view> <utility> <vector>)

function(raftarium_precompile target)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "AS" "HEADERS")
  if(NOT RAFTARIUM_PRECOMPILE OR RAFTARIUM_UNITY)
    return()
  endif()
  if(arg_AS)
    get_target_property(headers ${arg_AS} PRECOMPILE_HEADERS)
    if(headers)
      target_precompile_headers(${target} REUSE_FROM ${arg_AS})
    endif()
  else()
    target_precompile_headers(${target} PRIVATE ${_raftarium_standard_headers} ${arg_HEADERS})
    if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
      target_compile_options(${target} PRIVATE -Wno-pch-date-time)  # nlohmann_json says when it was built
      set(made ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir/cmake_pch.hxx.pch)
      set_property(GLOBAL APPEND PROPERTY RAFTARIUM_PRECOMPILED ${made})  # see raftarium_finish()
    endif()
  endif()
endfunction()
