# Files that grow are native only, as in the page there are none.
set(native)
if(NOT EMSCRIPTEN)
  set(native files_test.cpp)
endif()
raftarium_test(
  NAME logs
  SOURCES
    anonymise_test.cpp at_moment_test.cpp dialects_test.cpp history_test.cpp judge_test.cpp parts_test.cpp
    pieces_test.cpp reader_test.cpp record_test.cpp report_test.cpp reproduce_test.cpp truth_test.cpp
    unpack_test.cpp outages_test.cpp as_written_test.cpp mail_test.cpp jumps_test.cpp searched_test.cpp
    hashicorp_test.cpp
    messages_test.cpp
    collectors_test.cpp copy_test.cpp groups_test.cpp prose_test.cpp
    causes_test.cpp misleading_test.cpp optional_fields_test.cpp span_index_test.cpp unexplained_test.cpp
    ${native}
  DEPENDS logs lab json zlib)
target_compile_definitions(raftarium-test-logs PRIVATE
  RAFTARIUM_MESSAGE_TABLES="${PROJECT_SOURCE_DIR}/assets/logs"
  RAFTARIUM_PRODUCT_LOGS="${CMAKE_CURRENT_SOURCE_DIR}/products"
  RAFTARIUM_LOG_LINES="${CMAKE_CURRENT_SOURCE_DIR}/lines.txt")
