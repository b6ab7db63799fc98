# A project that uses the library, installed or from its sources.
cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)

set(RAFTARIUM_SOURCE "" CACHE PATH "The library's sources; an installed one is used when empty")
if(RAFTARIUM_SOURCE)
  include(FetchContent)
  FetchContent_Declare(raftarium SOURCE_DIR ${RAFTARIUM_SOURCE})
  FetchContent_MakeAvailable(raftarium)
else()
  find_package(raftarium 0.12 REQUIRED)
endif()
if(CMAKE_BUILD_TYPE)
  message(FATAL_ERROR "expected the build type to be left alone, got ${CMAKE_BUILD_TYPE}")
endif()
foreach(target raftarium-cli raftarium_sim raftarium_viz)
  if(TARGET ${target})
    message(FATAL_ERROR "expected the library alone, got ${target}")
  endif()
endforeach()

# Includes every public header and checks for macros that they define.
set(HEADERS "" CACHE STRING "Public headers, as they are included")
list(TRANSFORM HEADERS REPLACE "(.+)" "#include \"\\1\"\n" OUTPUT_VARIABLE includes)
list(JOIN includes "" includes)
file(CONFIGURE OUTPUT headers.cpp CONTENT "@includes@
#if defined(CHECK) || defined(TEXT) || defined(ASSERT)
#error a public header defines a macro that programs have too
#endif
")

add_executable(consumer main.cpp ${CMAKE_CURRENT_BINARY_DIR}/headers.cpp)
target_link_libraries(consumer PRIVATE raftarium::raft raftarium::storage raftarium::member)

add_executable(counter counter.cpp)
target_link_libraries(counter PRIVATE raftarium::member)
