# PNG::PNG for cross builds, compiled from sources. Elsewhere the window finds the system's libpng, and the page
# leaves PNG to the browser.

include_guard(GLOBAL)

if(EMSCRIPTEN OR NOT RAFTARIUM_FROM_SOURCES)
  return()
endif()

raftarium_sources(_png libpng1.6 RAFTARIUM_PNG_DIR png.h)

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
