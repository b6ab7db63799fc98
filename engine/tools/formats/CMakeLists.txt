raftarium_module(
  NAME formats
  SOURCES csv.cpp html.cpp mail.cpp quoted_printable.cpp
  HEADERS csv.h html.h mail.h quoted_printable.h
  DEPENDS base)
target_compile_options(raftarium_formats PRIVATE ${RAFTARIUM_SMALL_FLAGS})
