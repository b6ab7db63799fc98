# PNG::PNG for cross builds, compiled from sources: RAFTARIUM_PNG_DIR or, when that is empty, where
# RaftariumSources.cmake puts them. Elsewhere the window finds the system's libpng, and the page leaves PNG to the
# browser.

include_guard(GLOBAL)

if(EMSCRIPTEN OR NOT RAFTARIUM_FROM_SOURCES)
  return()
endif()

set(RAFTARIUM_PNG_DIR "" CACHE PATH "A libpng source tree, for Windows; fetched when empty")
set(_png ${RAFTARIUM_PNG_DIR})
if(NOT _png)
  include(RaftariumSources)
  set(_png ${PROJECT_SOURCE_DIR}/build/_deps/libpng1.6)
  raftarium_sources(NAME libpng1.6 PROBE png.h DEBIAN 1.6.39 bookworm trixie sid
    UPSTREAM https://github.com/pnggroup/libpng.git ed217e3e601d8e462f7fd1e04bed43ac42212429)  # v1.6.43
endif()
if(NOT EXISTS ${_png}/png.h)
  message(FATAL_ERROR "libpng: ${_png} has no sources. Name a source tree with -DRAFTARIUM_PNG_DIR=FOLDER.")
endif()

enable_language(C)
set(_png_sources png pngerror pngget pngmem pngpread pngread pngrio pngrtran pngrutil pngset pngtrans pngwio pngwrite
  pngwtran pngwutil)
list(TRANSFORM _png_sources REPLACE ".+" "${_png}/\\0.c")
configure_file(${_png}/scripts/pnglibconf.h.prebuilt ${CMAKE_BINARY_DIR}/generated/png/pnglibconf.h COPYONLY)
add_library(raftarium_png STATIC ${_png_sources})
add_library(PNG::PNG ALIAS raftarium_png)
target_include_directories(raftarium_png SYSTEM PUBLIC ${_png} ${CMAKE_BINARY_DIR}/generated/png)
target_link_libraries(raftarium_png PRIVATE raftarium::zlib)
target_compile_options(raftarium_png PRIVATE -w)
