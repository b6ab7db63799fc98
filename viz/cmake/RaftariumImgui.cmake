# raftarium::imgui (core, std::string helpers) and, natively, raftarium::imgui_glfw (the GLFW and OpenGL 3
# backends).
#
# A packaged library has no use here: the page compiles it with em++, and both front ends leave out parts of it.

include_guard(GLOBAL)

raftarium_sources(_imgui imgui RAFTARIUM_IMGUI_DIR imgui_widgets.cpp)
file(STRINGS ${_imgui}/imgui.h _version REGEX "#define IMGUI_VERSION_NUM +[0-9]+")
string(REGEX MATCH "[0-9]+" _version "${_version}")
if(NOT _version GREATER_EQUAL 19220)  # 1.92.2: fonts at any size, and this form of ImFontLoader
  message(FATAL_ERROR "Dear ImGui: ${_imgui} has version ${_version}, 19220 or newer is needed. "
                      "Name a source tree with -DRAFTARIUM_IMGUI_DIR=FOLDER, or leave the front end out "
                      "with -DRAFTARIUM_VIZ=OFF.")
endif()

# imgui_demo.cpp holds a few small functions that the core calls; its windows are compiled out.
add_library(raftarium_imgui STATIC
  ${_imgui}/imgui.cpp ${_imgui}/imgui_demo.cpp ${_imgui}/imgui_draw.cpp ${_imgui}/imgui_tables.cpp
  ${_imgui}/imgui_widgets.cpp ${_imgui}/misc/cpp/imgui_stdlib.cpp)
add_library(raftarium::imgui ALIAS raftarium_imgui)
target_include_directories(raftarium_imgui SYSTEM PUBLIC ${_imgui} ${_imgui}/misc/cpp)
target_compile_definitions(raftarium_imgui PUBLIC
  IMGUI_DISABLE_OBSOLETE_FUNCTIONS IMGUI_DISABLE_DEMO_WINDOWS IMGUI_DISABLE_DEBUG_TOOLS
  IMGUI_USE_WCHAR32)  # some Chinese and Japanese names have characters beyond U+FFFF
target_compile_definitions(raftarium_imgui PRIVATE
  IMGUI_DISABLE_DEFAULT_FONT  # the program brings its own
  IMGUI_DISABLE_FILE_FUNCTIONS IMGUI_DISABLE_DEFAULT_SHELL_FUNCTIONS)  # it stores nothing and opens no links by itself

set(_imgui_targets raftarium_imgui)

# The window. The page needs none of this: it has a renderer and input of its own (web/).
if(NOT EMSCRIPTEN)
  include(RaftariumGlfw)
  find_package(OpenGL)
  if(NOT TARGET glfw OR NOT OPENGL_FOUND)
    message(FATAL_ERROR "The window needs GLFW and OpenGL: install libglfw3-dev and libgl1-mesa-dev (Debian's "
                        "names), or leave the front end out with -DRAFTARIUM_VIZ=OFF.")
  endif()
  add_library(raftarium_imgui_glfw STATIC
    ${_imgui}/backends/imgui_impl_glfw.cpp ${_imgui}/backends/imgui_impl_opengl3.cpp)
  add_library(raftarium::imgui_glfw ALIAS raftarium_imgui_glfw)
  target_include_directories(raftarium_imgui_glfw SYSTEM PUBLIC ${_imgui}/backends)
  target_link_libraries(raftarium_imgui_glfw PUBLIC raftarium_imgui glfw OpenGL::GL ${CMAKE_DL_LIBS})
  list(APPEND _imgui_targets raftarium_imgui_glfw)
endif()

foreach(_target IN LISTS _imgui_targets)
  set_target_properties(${_target} PROPERTIES
    COMPILE_WARNING_AS_ERROR OFF EXPORT_COMPILE_COMMANDS OFF)
  target_compile_options(${_target} PRIVATE -w ${RAFTARIUM_SMALL_FLAGS})
  if(RAFTARIUM_SANITIZE)
    target_compile_options(${_target} PRIVATE -O1 -fno-sanitize=all)  # what is looked for are mistakes of ours
  endif()
endforeach()
