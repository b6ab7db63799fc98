# raftarium_windows_program(TARGET NAME name DESCRIPTION text [ICON file.ico] [WINDOWED])
#
# Makes the target a program for Windows, NAME.exe, with the manifest and a version resource. A WINDOWED program opens
# no console. Every program must call platform::set_up_console() first. Does nothing on other systems.

include_guard(GLOBAL)

if(WIN32)
  enable_language(RC)
endif()

function(raftarium_windows_program target)
  if(NOT WIN32)
    return()
  endif()
  cmake_parse_arguments(PARSE_ARGV 1 arg "WINDOWED" "NAME;DESCRIPTION;ICON" "")
  set(folder ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/windows)
  set(manifest ${folder}/program.manifest)
  set(inputs ${manifest} ${arg_ICON})
  set(icon_line)
  if(arg_ICON)
    set(icon_line "GLFW_ICON ICON \"${arg_ICON}\"")  # GLFW gives its windows the icon of this name
  endif()
  set(script ${CMAKE_CURRENT_BINARY_DIR}/${arg_NAME}.rc)
  configure_file(${folder}/program.rc.in ${script} @ONLY)
  set_source_files_properties(${script} PROPERTIES OBJECT_DEPENDS "${inputs}")
  # A target of its own, because windres does not know the compiler's options.
  add_library(${target}-resources OBJECT ${script})
  set_property(TARGET ${target}-resources PROPERTY COMPILE_OPTIONS)
  target_link_libraries(${target} PRIVATE ${target}-resources)
  set_target_properties(${target} PROPERTIES OUTPUT_NAME ${arg_NAME} WIN32_EXECUTABLE ${arg_WINDOWED})
endfunction()
