# raftarium::md4c: reads Markdown, of which lessons are made.
#
# The system's. For WebAssembly and Windows it is compiled from sources: RAFTARIUM_MD4C_DIR or, when that is
# empty, where RaftariumSources.cmake puts them.

include_guard(GLOBAL)

if(NOT RAFTARIUM_FROM_SOURCES)
  find_path(MD4C_INCLUDE_DIR md4c.h)
  find_library(MD4C_LIBRARY md4c)
  if(NOT MD4C_INCLUDE_DIR OR NOT MD4C_LIBRARY)
    message(FATAL_ERROR "md4c was not found: install libmd4c-dev (Debian's name for it)")
  endif()
  add_library(raftarium_md4c INTERFACE)
  target_include_directories(raftarium_md4c SYSTEM INTERFACE ${MD4C_INCLUDE_DIR})
  # No system has an archive of it: a program that has all in it (RAFTARIUM_STATIC) does without.
  target_link_libraries(raftarium_md4c INTERFACE
    $<$<NOT:$<BOOL:$<TARGET_PROPERTY:RAFTARIUM_STATIC>>>:${MD4C_LIBRARY}>)
  add_library(raftarium::md4c ALIAS raftarium_md4c)
  return()
endif()

set(RAFTARIUM_MD4C_DIR "" CACHE PATH "An md4c source tree, for WebAssembly and Windows; fetched when empty")
set(_md4c ${RAFTARIUM_MD4C_DIR})
if(NOT _md4c)
  include(RaftariumSources)
  set(_md4c ${PROJECT_SOURCE_DIR}/build/_deps/md4c)
  raftarium_sources(NAME md4c PROBE src/md4c.h DEBIAN 0.4.8 bookworm trixie sid
    UPSTREAM https://github.com/mity/md4c.git 481fbfbdf72daab2912380d62bb5f2187d438408)  # v0.5.2
endif()
if(NOT EXISTS ${_md4c}/src/md4c.h)
  message(FATAL_ERROR "md4c: ${_md4c} has no sources. Name a source tree with -DRAFTARIUM_MD4C_DIR=FOLDER.")
endif()

enable_language(C)
add_library(raftarium_md4c STATIC ${_md4c}/src/md4c.c)
add_library(raftarium::md4c ALIAS raftarium_md4c)
target_include_directories(raftarium_md4c SYSTEM PUBLIC ${_md4c}/src)
target_compile_options(raftarium_md4c PRIVATE -w ${RAFTARIUM_SMALL_FLAGS})
target_compile_definitions(raftarium_md4c PRIVATE MD4C_USE_UTF8)
