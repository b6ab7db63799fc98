# raftarium::md4c: reads Markdown, of which lessons are made.
#
# The system's. For WebAssembly and Windows it is compiled from sources.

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

raftarium_sources(_md4c md4c RAFTARIUM_MD4C_DIR src/md4c.h)

enable_language(C)
add_library(raftarium_md4c STATIC ${_md4c}/src/md4c.c)
add_library(raftarium::md4c ALIAS raftarium_md4c)
target_include_directories(raftarium_md4c SYSTEM PUBLIC ${_md4c}/src)
target_compile_options(raftarium_md4c PRIVATE -w ${RAFTARIUM_SMALL_FLAGS})
target_compile_definitions(raftarium_md4c PRIVATE MD4C_USE_UTF8)
