add_library(raftarium_test_support STATIC checkout.cpp main.cpp)
set_source_files_properties(checkout.cpp PROPERTIES COMPILE_DEFINITIONS RAFTARIUM_CHECKOUT="${PROJECT_SOURCE_DIR}")
add_library(raftarium::test_support ALIAS raftarium_test_support)
target_include_directories(raftarium_test_support PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(raftarium_test_support PRIVATE raftarium_options)
target_compile_options(raftarium_test_support PRIVATE ${RAFTARIUM_ONCE_FLAGS})
raftarium_precompile(raftarium_test_support HEADERS <filesystem> <fstream> <iostream> <set> test.h)
if(EMSCRIPTEN)
  target_compile_options(raftarium_test_support PRIVATE -fexceptions)  # REQUIRE ends a test case by throwing
endif()
# Debian's doctest uses __COUNTER__, and under clang it includes <ciso646>, which libstdc++ answers with a #warning.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  target_compile_options(raftarium_test_support PUBLIC -Wno-c2y-extensions -Wno-cpp)
  set_source_files_properties(main.cpp PROPERTIES COMPILE_OPTIONS -Wno-c2y-extensions)  # after its own -Wpedantic
endif()
