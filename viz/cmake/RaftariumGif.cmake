# raftarium::cgif: encodes GIF.
#
# The system's. For WebAssembly and Windows it is compiled from sources.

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

raftarium_sources(_cgif cgif RAFTARIUM_CGIF_DIR inc/cgif.h)

enable_language(C)
add_library(raftarium_cgif STATIC ${_cgif}/src/cgif.c ${_cgif}/src/cgif_raw.c)
add_library(raftarium::cgif ALIAS raftarium_cgif)
target_include_directories(raftarium_cgif SYSTEM PUBLIC ${_cgif}/inc)
target_compile_options(raftarium_cgif PRIVATE -w -O2)
