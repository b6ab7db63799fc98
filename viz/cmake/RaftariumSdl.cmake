# SDL3::SDL3, for the system's Open and Save dialogs and for links that open in the browser. GLFW has neither.
#
# The system's SDL, from version 3.4 on. Otherwise it is compiled from sources, without the parts that games need, when
# the window is linked.

include_guard(GLOBAL)

if(NOT RAFTARIUM_FROM_SOURCES)
  find_package(SDL3 3.4 CONFIG QUIET)
  if(SDL3_FOUND)
    return()
  elseif(APPLE)
    message(FATAL_ERROR "The window needs SDL 3.4 or newer: brew install sdl3")
  endif()
endif()

include(ExternalProject)
raftarium_fetch(libsdl3 SDL3_DIR)
set(_sdl ${RAFTARIUM_DEPS_DIR}/libsdl3)

set(_sdl_options -DCMAKE_C_FLAGS=-w -DCMAKE_BUILD_TYPE=None -DSDL_STATIC=ON -DSDL_UNIX_CONSOLE_BUILD=ON
  -DCMAKE_POSITION_INDEPENDENT_CODE=ON -DCMAKE_DISABLE_PRECOMPILE_HEADERS=ON)
foreach(_part SHARED TEST_LIBRARY INSTALL ASSEMBLY AUDIO CAMERA DIRECTX GPU HAPTIC HIDAPI IBUS JOYSTICK KMSDRM LIBUDEV
    LIBURING OFFSCREEN OPENGL OPENGLES PIPEWIRE POWER RENDER SENSOR TRAY VULKAN WAYLAND X11 XINPUT)
  list(APPEND _sdl_options -DSDL_${_part}=OFF)
endforeach()
if(CMAKE_CROSSCOMPILING AND CMAKE_TOOLCHAIN_FILE)
  list(APPEND _sdl_options -DCMAKE_TOOLCHAIN_FILE=${CMAKE_TOOLCHAIN_FILE})
endif()
string(REPLACE ";" "|" _sdl_launcher "${CMAKE_C_COMPILER_LAUNCHER}")

# A project of its own, so that only a build of the window waits for SDL's many configuration checks.
set(_sdl_library ${CMAKE_BINARY_DIR}/sdl/libSDL3.a)
ExternalProject_Add(raftarium_sdl
  SOURCE_DIR ${_sdl} BINARY_DIR ${CMAKE_BINARY_DIR}/sdl
  LIST_SEPARATOR | CMAKE_ARGS ${_sdl_options} -DCMAKE_C_COMPILER_LAUNCHER=${_sdl_launcher}
  BUILD_BYPRODUCTS ${_sdl_library} INSTALL_COMMAND "" EXCLUDE_FROM_ALL ON
  LOG_CONFIGURE ON LOG_BUILD ON LOG_OUTPUT_ON_FAILURE ON)
ExternalProject_Add_StepDependencies(raftarium_sdl build ${CMAKE_CURRENT_LIST_FILE} ${_sdl}/.pin)

add_library(SDL3::SDL3 STATIC IMPORTED)
set_target_properties(SDL3::SDL3 PROPERTIES
  IMPORTED_LOCATION ${_sdl_library} INTERFACE_INCLUDE_DIRECTORIES ${_sdl}/include)
if(WIN32)
  target_link_libraries(SDL3::SDL3 INTERFACE imm32 ole32 oleaut32 setupapi uuid version winmm)
else()
  target_link_libraries(SDL3::SDL3 INTERFACE m ${CMAKE_DL_LIBS})
endif()
if(NOT CMAKE_GENERATOR MATCHES Ninja)  # Ninja knows the byproduct, and compiles the window in the meantime
  add_dependencies(SDL3::SDL3 raftarium_sdl)
endif()
