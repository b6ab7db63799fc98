# The target glfw: windows, input and OpenGL contexts.
#
# The system's GLFW. For Windows it is compiled from sources: RAFTARIUM_GLFW_DIR or, when that is empty, where
# RaftariumSources.cmake puts them.

include_guard(GLOBAL)

if(NOT RAFTARIUM_FROM_SOURCES)
  find_package(glfw3 3.3)
  return()
endif()

set(RAFTARIUM_GLFW_DIR "" CACHE PATH "A GLFW source tree, for Windows; fetched when empty")
set(_glfw ${RAFTARIUM_GLFW_DIR})
if(NOT _glfw)
  include(RaftariumSources)
  set(_glfw ${PROJECT_SOURCE_DIR}/build/_deps/glfw3)
  raftarium_sources(NAME glfw3 PROBE include/GLFW/glfw3.h DEBIAN 3.3.8 bookworm trixie sid
    UPSTREAM https://github.com/glfw/glfw.git 7b6aead9fb88b3623e3b3725ebb42670cbe4c579)  # 3.4
endif()
if(NOT EXISTS ${_glfw}/include/GLFW/glfw3.h)
  message(FATAL_ERROR "GLFW: ${_glfw} has no sources. Name a source tree with -DRAFTARIUM_GLFW_DIR=FOLDER.")
endif()

foreach(_option BUILD_DOCS BUILD_EXAMPLES BUILD_TESTS INSTALL)
  set(GLFW_${_option} OFF CACHE INTERNAL "")
endforeach()
add_subdirectory(${_glfw} ${CMAKE_BINARY_DIR}/glfw EXCLUDE_FROM_ALL SYSTEM)
set_target_properties(glfw PROPERTIES COMPILE_WARNING_AS_ERROR OFF EXPORT_COMPILE_COMMANDS OFF)
target_compile_options(glfw PRIVATE -w)
