# The toolchain of WebAssembly: the toolchain file of the em++ that is on PATH, or else in EMSDK or Arch's folder.

find_program(RAFTARIUM_EMXX em++ NO_CMAKE_FIND_ROOT_PATH
  PATHS $ENV{EMSDK}/upstream/emscripten /usr/lib/emscripten)
mark_as_advanced(RAFTARIUM_EMXX)
set(_module cmake/Modules/Platform/Emscripten.cmake)
if(RAFTARIUM_EMXX)
  file(REAL_PATH ${RAFTARIUM_EMXX} _emscripten)
  cmake_path(GET _emscripten PARENT_PATH _emscripten)
  if(NOT EXISTS ${_emscripten}/${_module})  # a wrapper that lies elsewhere
    cmake_path(GET RAFTARIUM_EMXX PARENT_PATH _emscripten)
    execute_process(COMMAND ${_emscripten}/em-config EMSCRIPTEN_ROOT
                    OUTPUT_VARIABLE _emscripten OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
  endif()
endif()
if(NOT RAFTARIUM_EMXX OR NOT EXISTS "${_emscripten}/${_module}")
  message(FATAL_ERROR "em++ was not found: build with ./raftarium, or activate an emsdk (source emsdk_env.sh).")
endif()

set(RAFTARIUM_EMSCRIPTEN_DIR ${_emscripten} CACHE INTERNAL "The folder with the licences of Emscripten")

include(${_emscripten}/${_module})
