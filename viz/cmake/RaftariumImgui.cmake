# raftarium::imgui (core, std::string helpers) and, natively, raftarium::imgui_glfw (the GLFW and OpenGL 3
# backends).
#
# The sources come from RAFTARIUM_IMGUI_DIR or, when that is empty, from where RaftariumSources.cmake puts them. A
# packaged library has no use here: the page compiles it with em++, and both front ends leave out parts of it.

include_guard(GLOBAL)
include(RaftariumSources)

set(_imgui_minimum 19200)  # 1.92: fonts at any size
set(_imgui_cache ${PROJECT_SOURCE_DIR}/build/_deps/imgui)

# Sets `result` to the IMGUI_VERSION_NUM of the tree in `folder`, or to 0.
function(_imgui_version folder result)
  set(${result} 0 PARENT_SCOPE)
  if(EXISTS ${folder}/imgui.h AND EXISTS ${folder}/imgui_widgets.cpp)
    file(STRINGS ${folder}/imgui.h line REGEX "#define IMGUI_VERSION_NUM +[0-9]+")
    if(line MATCHES "([0-9]+)$")
      set(${result} ${CMAKE_MATCH_1} PARENT_SCOPE)
    endif()
  endif()
endfunction()

if(RAFTARIUM_IMGUI_DIR)
  set(_imgui ${RAFTARIUM_IMGUI_DIR})
else()
  set(_imgui ${_imgui_cache})
  _imgui_version(${_imgui} _version)
  if(_version GREATER 0 AND _version LESS _imgui_minimum)
    file(REMOVE_RECURSE ${_imgui})
  endif()
  raftarium_sources(NAME imgui PROBE imgui_widgets.cpp DEBIAN 1.92 forky sid
    UPSTREAM https://github.com/ocornut/imgui.git 45acd5e0e82f4c954432533ae9985ff0e1aad6d5)  # v1.92.2b
endif()
_imgui_version(${_imgui} _version)
if(_version LESS _imgui_minimum)
  message(FATAL_ERROR "Dear ImGui: ${_imgui} has version ${_version}, ${_imgui_minimum} or newer is needed. "
                      "Name a source tree with -DRAFTARIUM_IMGUI_DIR=FOLDER, or leave the front end out "
                      "with -DRAFTARIUM_VIZ=OFF.")
endif()

# imgui_demo.cpp holds a few small functions that the core calls; its windows are compiled out. In the page,
# no_tables.cpp comes before imgui_tables.cpp, so that the linker finds its functions first. The window does without
# that saving, because linkers for Windows and macOS treat weak functions differently.
set(_no_tables)
if(EMSCRIPTEN)
  set(_no_tables ${CMAKE_CURRENT_LIST_DIR}/imgui/no_tables.cpp)
endif()
add_library(raftarium_imgui STATIC ${_no_tables} ${CMAKE_CURRENT_LIST_DIR}/imgui/no_widgets.cpp
  ${_imgui}/imgui.cpp ${_imgui}/imgui_demo.cpp ${_imgui}/imgui_draw.cpp ${_imgui}/imgui_tables.cpp
  ${_imgui}/imgui_widgets.cpp ${_imgui}/misc/cpp/imgui_stdlib.cpp)
add_library(raftarium::imgui ALIAS raftarium_imgui)
foreach(_widget EndMenuBar EndMultiSelect EndTabBar Selectable SeparatorText)  # see no_widgets.cpp
  set_property(SOURCE ${_imgui}/imgui.cpp APPEND PROPERTY COMPILE_DEFINITIONS ${_widget}=Unused${_widget})
endforeach()
target_include_directories(raftarium_imgui SYSTEM PUBLIC ${_imgui} ${_imgui}/misc/cpp)
target_compile_definitions(raftarium_imgui PUBLIC
  IMGUI_DISABLE_OBSOLETE_FUNCTIONS IMGUI_DISABLE_DEMO_WINDOWS IMGUI_DISABLE_DEBUG_TOOLS)
target_compile_definitions(raftarium_imgui PRIVATE
  IMGUI_DISABLE_DEFAULT_FONT  # the program brings its own
  IMGUI_DISABLE_FILE_FUNCTIONS IMGUI_DISABLE_DEFAULT_SHELL_FUNCTIONS  # it stores nothing and opens no links by itself
  IMGUI_USER_CONFIG="${CMAKE_CURRENT_LIST_DIR}/imgui/no_settings.h")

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
