# Compiler options of all our targets. The functions of RaftariumModule.cmake apply them, so that the CMakeLists.txt
# of a module never mentions flags.

# The launcher installs newer tools. This is for builds without it, which would otherwise fail in the middle.
function(_raftarium_require tool version minimum)
  if(version VERSION_LESS minimum)
    message(FATAL_ERROR "Raftarium needs ${tool} ${minimum} or newer, got ${version}. See assets/docs/systems.md.")
  endif()
endfunction()
if(EMSCRIPTEN)
  _raftarium_require(Emscripten ${EMSCRIPTEN_VERSION} 4)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND MINGW)
  _raftarium_require(MinGW-w64 ${CMAKE_CXX_COMPILER_VERSION} 15)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  _raftarium_require(GCC ${CMAKE_CXX_COMPILER_VERSION} 16)
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # no source has modules, and scanned sources cannot share a unit
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)

if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug or Release" FORCE)
endif()
# CMake's default for Release is -O3, which takes longer to build, is larger, and runs no faster here.
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")

# No warning may keep users from building, so only CI and contributors set this. Our presets take it from the
# environment. It applies only to the compilers that the project is tested with, because newer ones have new warnings.
option(RAFTARIUM_STRICT "Treat the warnings of tested compilers as errors" OFF)
if(RAFTARIUM_STRICT AND NOT DEFINED CMAKE_COMPILE_WARNING_AS_ERROR)
  if((CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 17)
      OR (CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 23))
    set(CMAKE_COMPILE_WARNING_AS_ERROR ON)
  endif()
endif()

add_library(raftarium_options INTERFACE)
add_library(raftarium::options ALIAS raftarium_options)
# Projects that embed the library cannot fix its warnings, so they do not see them.
if(RAFTARIUM_LAB)
  target_compile_options(raftarium_options INTERFACE
    -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor -Woverloaded-virtual -Wextra-semi
    -Wfloat-conversion -Wimplicit-fallthrough -Wunused)
endif()
# Some of the following are on by default, so they concern the library alone too.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # False warnings about inlined std::string, std::vector and std::optional (GCC bugs 105651, 105329, 80635).
  target_compile_options(raftarium_options INTERFACE
    -Wno-restrict -Wno-stringop-overflow -Wno-stringop-overread -Wno-array-bounds
    -Wno-maybe-uninitialized)
endif()
if(RAFTARIUM_UNITY)
  # Both would be about declarations in a source's neighbours.
  target_compile_options(raftarium_options INTERFACE
    -Wno-shadow $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endif()
if(RAFTARIUM_LAB AND RAFTARIUM_UNITY AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # g++ spends much of a large unit on collecting its garbage. With 3 GiB for each of ninja's jobs, it starts at 1 GiB.
  cmake_host_system_information(RESULT _mebibytes QUERY TOTAL_PHYSICAL_MEMORY)
  cmake_host_system_information(RESULT _cores QUERY NUMBER_OF_LOGICAL_CORES)
  math(EXPR _mebibytes_per_job "${_mebibytes} / (${_cores} + 2)")
  if(_mebibytes_per_job GREATER_EQUAL 3072)
    target_compile_options(raftarium_options INTERFACE --param=ggc-min-heapsize=1048576)
  endif()
endif()
if(CMAKE_BUILD_TYPE STREQUAL "Debug" AND NOT EMSCRIPTEN)
  target_compile_definitions(raftarium_options INTERFACE _GLIBCXX_ASSERTIONS)
endif()

# The engine computes with integers only, so every silent narrowing is a mistake. The front end converts pixels
# between int and float all the time.
add_library(raftarium_engine_options INTERFACE)
target_link_libraries(raftarium_engine_options INTERFACE raftarium_options)
if(RAFTARIUM_LAB)
  target_compile_options(raftarium_engine_options INTERFACE -Wconversion)
endif()
if(RAFTARIUM_FUZZ)
  target_compile_options(raftarium_engine_options INTERFACE -fsanitize=fuzzer-no-link)
endif()
if(EMSCRIPTEN)
  # Sizes have 32 bits here and indexes 64. Logs in memory are small enough, and the 64-bit builds check the rest.
  target_compile_options(raftarium_engine_options INTERFACE -Wno-shorten-64-to-32)
endif()

# Tests and command lines build quickly rather than run quickly, because most of their code runs once.
set(RAFTARIUM_ONCE_FLAGS)
if(RAFTARIUM_SANITIZE)
  set(RAFTARIUM_ONCE_FLAGS -O0)
elseif(EMSCRIPTEN)
  set(RAFTARIUM_ONCE_FLAGS -O1)  # em++ refuses -Og, which is the same to its compiler
elseif(CMAKE_BUILD_TYPE STREQUAL "Release")
  set(RAFTARIUM_ONCE_FLAGS -Og)
endif()

if(RAFTARIUM_SANITIZE)
  # The checks for null pointers are a third of the code, and using one ends the program anyway.
  add_compile_options(-fsanitize=${RAFTARIUM_SANITIZE} -fno-sanitize=null,alignment -fno-sanitize-recover=all
                      -fno-omit-frame-pointer)
  add_compile_definitions(RAFTARIUM_SANITIZED)
  add_link_options(-fsanitize=${RAFTARIUM_SANITIZE})
endif()

# For code that no step of a world runs: small in the page, and quick to build with sanitizers.
set(RAFTARIUM_SMALL_FLAGS)
if(EMSCRIPTEN)
  # With -Oz, em++ inlines nothing. Functions declared inline are mostly shorter than their call.
  set(RAFTARIUM_SMALL_FLAGS -Oz -finline-hint-functions)
elseif(RAFTARIUM_SANITIZE)
  set(RAFTARIUM_SMALL_FLAGS -O0)
endif()

if(EMSCRIPTEN)
  # emar writes the index of an archive itself, and each start of emranlib costs a start of Python.
  set(CMAKE_C_ARCHIVE_FINISH "")
  set(CMAKE_CXX_ARCHIVE_FINISH "")
  # At this level, em++ skips Binaryen, which takes most of a link's time and saves 2 % of the download.
  # Link-time optimisation saves 1 %, with Binaryen or without.
  add_link_options(-O1)
  # The default of 64 KiB is too little for deep scenarios and for the log reader.
  add_link_options(-sSTACK_SIZE=5242880)
endif()

if(MINGW)
  # A unit of many sources has more sections than the ordinary object format can count.
  add_compile_options($<$<COMPILE_LANGUAGE:C,CXX>:-Wa,-mbig-obj>)
  # No DLL to install, and the stack that Linux gives each thread: deep scenarios need more than MinGW's 2 MiB.
  add_link_options(-static LINKER:--stack,8388608)
endif()
