# Header-only libraries from the system: nlohmann_json, UTF8-CPP, CLI11, pcg, Asio, doctest. Natively the compiler
# finds them by itself. em++ and MinGW must not see /usr/include, whose C library is another one, so they reach them
# through a folder of links in the build tree.

include_guard(GLOBAL)
include(RaftariumPins)

# _raftarium_headers(package probe link...): `probe` is a header to look for, each `link` what to make
# visible of the folder that holds it.
function(_raftarium_headers package probe)
  string(MAKE_C_IDENTIFIER RAFTARIUM_${package}_INCLUDE variable)
  # A cross build does not search the host's folders by itself.
  raftarium_find_or_fetch(${variable} PACKAGE ${package} FOLDER usr/include FILES ${probe}
    PATHS /usr/local/include /opt/homebrew/include $ENV{HOMEBREW_PREFIX}/include $ENV{CONDA_PREFIX}/include)
  if(RAFTARIUM_FROM_SOURCES)
    set(links ${CMAKE_BINARY_DIR}/host-headers)
    file(MAKE_DIRECTORY ${links})
    foreach(link IN LISTS ARGN)
      file(CREATE_LINK ${${variable}}/${link} ${links}/${link} SYMBOLIC)
    endforeach()
    include_directories(SYSTEM ${links})
  elseif(NOT ${variable} STREQUAL "/usr/include")
    include_directories(SYSTEM ${${variable}})
  endif()
endfunction()

_raftarium_headers(libpcg-cpp-dev pcg_random.hpp pcg_random.hpp pcg_extras.hpp pcg_uint128.hpp)
if(NOT RAFTARIUM_LAB)
  return()
endif()
_raftarium_headers(nlohmann-json3-dev nlohmann/json.hpp nlohmann)
_raftarium_headers(libutfcpp-dev utf8/unchecked.h utf8)
_raftarium_headers(libcli11-dev CLI/CLI.hpp CLI)
if(RAFTARIUM_HAS_PROCESSES)
  _raftarium_headers(libasio-dev asio.hpp)
endif()
if(RAFTARIUM_TESTS)
  _raftarium_headers(doctest-dev doctest/doctest.h doctest)
endif()

include(RaftariumMd4c)
include(RaftariumStemmer)
include(RaftariumZlib)
