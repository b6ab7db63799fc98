# The toolchain of the presets that need clang: version 22, with which the project is checked.

find_program(CMAKE_CXX_COMPILER NAMES clang++-22 clang++ REQUIRED)

# By itself, clang takes the libstdc++ of the system's GCC, which may be older than the one on PATH.
execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE _libgcc COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET _libgcc PARENT_PATH _gcc)
set(CMAKE_CXX_FLAGS_INIT --gcc-install-dir=${_gcc})
set(CMAKE_EXE_LINKER_FLAGS_INIT -static-libstdc++)

# LLVM's own linker takes a quarter of the time.
find_program(RAFTARIUM_LLD NAMES ld.lld-22 ld.lld)
mark_as_advanced(RAFTARIUM_LLD)
if(RAFTARIUM_LLD)
  string(APPEND CMAKE_EXE_LINKER_FLAGS_INIT " --ld-path=${RAFTARIUM_LLD}")
endif()
