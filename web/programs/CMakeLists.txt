function(web_sources target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${RAFTARIUM_UNITY})
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(${target} PRIVATE -fno-exceptions ${RAFTARIUM_SMALL_FLAGS})
  target_link_libraries(${target} PRIVATE raftarium_options)
endfunction()

# Makes bin/NAME.wasm, and bin/NAME.js, which defines createProgram. The page's Content-Security-Policy forbids
# generating code at run time, hence DYNAMIC_EXECUTION=0. Scripts name a program's canvas in specialHTMLTargets.
# ABORTING_MALLOC gives a lack of memory as the reason of the abort (page/instance.mjs).
function(web_program target name)
  cmake_parse_arguments(PARSE_ARGV 2 arg "" "" "SOURCES;DEPENDS")
  add_executable(${target} ${arg_SOURCES})
  web_sources(${target})
  set_target_properties(${target} PROPERTIES OUTPUT_NAME ${name})
  set(exports UTF8ToString,HEAPU8)
  if("surface" IN_LIST arg_DEPENDS)
    string(APPEND exports ,specialHTMLTargets)
  endif()
  list(TRANSFORM arg_DEPENDS PREPEND raftarium_)
  target_link_libraries(${target} PRIVATE ${arg_DEPENDS})
  target_link_options(${target} PRIVATE
    LINKER:--strip-all,--compress-relocations
    --no-entry -sMODULARIZE=1 -sEXPORT_NAME=createProgram -sENVIRONMENT=web,worker -sFILESYSTEM=0
    -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2 -sDYNAMIC_EXECUTION=0 -sSUPPORT_LONGJMP=0 -sTEXTDECODER=2
    -sALLOW_MEMORY_GROWTH=1 -sABORTING_MALLOC=1 -sSTACK_SIZE=1048576
    -sEXPORTED_RUNTIME_METHODS=${exports})
endfunction()

# page_calls.cpp comes first: in one unit, EM_JS cannot make an import of a function that was called before.
add_library(raftarium_surface OBJECT page_calls.cpp browser_fonts.cpp surface.cpp renderer.cpp input.cpp)
web_sources(raftarium_surface)
target_link_libraries(raftarium_surface PUBLIC raftarium::viz)

web_program(raftarium-web raftarium
  SOURCES main.cpp chapters.cpp screen_reader.cpp experiments.cpp capture.cpp workers.cpp
  DEPENDS surface hunt)
web_program(raftarium-web-figure figure SOURCES figure.cpp world.cpp DEPENDS surface)
web_program(raftarium-web-logs logs SOURCES logs.cpp chapters.cpp view_picture.cpp DEPENDS surface incident watch)
web_program(raftarium-web-grader grader SOURCES grader.cpp DEPENDS gradebook)
