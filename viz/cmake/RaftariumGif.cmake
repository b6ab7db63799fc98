# raftarium::cgif: encodes GIF.
#
# The system's. For WebAssembly and Windows it is compiled from sources: RAFTARIUM_CGIF_DIR or, when that is
# empty, where RaftariumSources.cmake puts them.

include_guard(GLOBAL)

if(NOT RAFTARIUM_FROM_SOURCES)
  find_path(CGIF_INCLUDE_DIR cgif.h)
  find_library(CGIF_LIBRARY cgif)
  if(NOT CGIF_INCLUDE_DIR OR NOT CGIF_LIBRARY)
    message(FATAL_ERROR "cgif was not found: install libcgif-dev (Debian's name for it), or leave the front end out "
                        "with -DRAFTARIUM_VIZ=OFF.")
  endif()
  add_library(raftarium_cgif INTERFACE)
  target_include_directories(raftarium_cgif SYSTEM INTERFACE ${CGIF_INCLUDE_DIR})
  target_link_libraries(raftarium_cgif INTERFACE ${CGIF_LIBRARY})
  add_library(raftarium::cgif ALIAS raftarium_cgif)
  return()
endif()

set(RAFTARIUM_CGIF_DIR "" CACHE PATH "A cgif source tree, for WebAssembly and Windows; fetched when empty")
set(_cgif ${RAFTARIUM_CGIF_DIR})
if(NOT _cgif)
  include(RaftariumSources)
  set(_cgif ${PROJECT_SOURCE_DIR}/build/_deps/cgif)
  raftarium_sources(NAME cgif PROBE inc/cgif.h DEBIAN 0.3.0 bookworm trixie sid
    UPSTREAM https://github.com/dloebl/cgif.git b4fd26662122eefd53ed12e7ff9b89990455bbbe)  # v0.5.3
endif()
if(NOT EXISTS ${_cgif}/inc/cgif.h)
  message(FATAL_ERROR "cgif: ${_cgif} has no sources. Name a source tree with -DRAFTARIUM_CGIF_DIR=FOLDER.")
endif()

enable_language(C)
add_library(raftarium_cgif STATIC ${_cgif}/src/cgif.c ${_cgif}/src/cgif_raw.c)
add_library(raftarium::cgif ALIAS raftarium_cgif)
target_include_directories(raftarium_cgif SYSTEM PUBLIC ${_cgif}/inc)
target_compile_options(raftarium_cgif PRIVATE -w -O2)
