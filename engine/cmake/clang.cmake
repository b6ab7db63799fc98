# The toolchain of the presets that need clang: version 22, with which the project is checked.

find_program(CMAKE_CXX_COMPILER NAMES clang++-22 clang++ REQUIRED)

# LLVM's own linker takes a quarter of the time.
find_program(RAFTARIUM_LLD NAMES ld.lld-22 ld.lld)
mark_as_advanced(RAFTARIUM_LLD)
if(RAFTARIUM_LLD)
  set(CMAKE_EXE_LINKER_FLAGS_INIT --ld-path=${RAFTARIUM_LLD})
endif()
