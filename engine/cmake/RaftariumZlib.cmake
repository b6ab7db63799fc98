# raftarium::zlib: compression for links.
#
# The system's. For WebAssembly and Windows it is compiled from sources.

include_guard(GLOBAL)

if(NOT RAFTARIUM_FROM_SOURCES)
  find_package(ZLIB)
  if(NOT ZLIB_FOUND)
    message(FATAL_ERROR "zlib was not found: install zlib1g-dev (Debian's name for it)")
  endif()
  add_library(raftarium_zlib INTERFACE)
  # A program that has all in it (RAFTARIUM_STATIC) takes the archive, which the linker finds by its name.
  target_link_libraries(raftarium_zlib INTERFACE
    $<IF:$<BOOL:$<TARGET_PROPERTY:RAFTARIUM_STATIC>>,z,ZLIB::ZLIB>)
  add_library(raftarium::zlib ALIAS raftarium_zlib)
  return()
endif()

raftarium_sources(_zlib zlib RAFTARIUM_ZLIB_DIR zlib.h)

enable_language(C)
add_library(raftarium_zlib STATIC
  ${_zlib}/adler32.c ${_zlib}/crc32.c ${_zlib}/deflate.c ${_zlib}/inffast.c ${_zlib}/inflate.c
  ${_zlib}/inftrees.c ${_zlib}/trees.c ${_zlib}/zutil.c)
add_library(raftarium::zlib ALIAS raftarium_zlib)
target_include_directories(raftarium_zlib SYSTEM PUBLIC ${_zlib})
target_compile_options(raftarium_zlib PRIVATE -w ${RAFTARIUM_SMALL_FLAGS})
target_compile_definitions(raftarium_zlib PRIVATE NO_GZIP)  # links have no header, and the checksum's tables are large
