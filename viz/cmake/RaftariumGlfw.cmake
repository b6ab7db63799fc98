# The target glfw: windows, input and OpenGL contexts.
#
# The system's GLFW. For Windows it is compiled from sources.

include_guard(GLOBAL)

if(NOT RAFTARIUM_FROM_SOURCES)
  find_package(glfw3 3.3)
  return()
endif()

raftarium_sources(_glfw glfw3 RAFTARIUM_GLFW_DIR include/GLFW/glfw3.h)

foreach(_option BUILD_DOCS BUILD_EXAMPLES BUILD_TESTS INSTALL)
  set(GLFW_${_option} OFF CACHE INTERNAL "")
endforeach()
add_subdirectory(${_glfw} ${CMAKE_BINARY_DIR}/glfw EXCLUDE_FROM_ALL SYSTEM)
set_target_properties(glfw PROPERTIES COMPILE_WARNING_AS_ERROR OFF EXPORT_COMPILE_COMMANDS OFF)
target_compile_options(glfw PRIVATE -w)
