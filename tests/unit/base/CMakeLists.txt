raftarium_test(
  NAME base
  SOURCES
    bytes_test.cpp crc32c_test.cpp duration_test.cpp escape_test.cpp function_ref_test.cpp
    persistent_map_test.cpp persistent_vector_test.cpp prng_test.cpp sort_test.cpp text_test.cpp
    strings_test.cpp writing_systems_test.cpp
  DEPENDS base)
