raftarium_module(
  NAME archive
  SOURCES inflate.cpp zip_archive.cpp zip_entry.cpp zip_stream.cpp
  HEADERS inflate.h zip_archive.h zip_entry.h zip_stream.h
  DEPENDS base zlib)
