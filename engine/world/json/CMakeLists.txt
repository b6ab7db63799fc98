raftarium_module(
  NAME json
  SOURCES
    decoding.cpp did_you_mean.cpp field_reader.cpp given_file.cpp given_text.cpp json_cursor.cpp json_number.cpp
    json_reader.cpp json_text.cpp json_view.cpp json_writer.cpp mistakes.cpp synonyms.cpp
  HEADERS
    decoding.h did_you_mean.h field_reader.h given_file.h given_text.h json_cursor.h json_reader.h json_text.h
    json_view.h json_number.h json_path.h json_writer.h limits.h mistakes.h
  DEPENDS base
  PRECOMPILE <nlohmann/json.hpp>)
target_compile_options(raftarium_json PRIVATE ${RAFTARIUM_SMALL_FLAGS})
