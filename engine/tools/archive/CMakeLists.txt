raftarium_module(
  NAME archive
  SOURCES gzip_stream.cpp inflate.cpp tar_stream.cpp zip_append.cpp zip_archive.cpp zip_entry.cpp zip_stream.cpp
  HEADERS file_sink.h gzip_stream.h inflate.h tar_stream.h zip_append.h zip_archive.h zip_entry.h zip_stream.h
  DEPENDS base zlib)
