# The page. Target `raftarium-page` writes the whole site to build/<preset>/page, for any static file server.

if(NOT TARGET raftarium_viz)
  return()
endif()

add_library(raftarium_surface OBJECT surface.cpp page_calls.cpp renderer.cpp input.cpp)
add_executable(raftarium-web main.cpp late_fonts.cpp screen_reader.cpp)
if(TARGET raftarium_first_fonts)  # its objects take the place of the library with the complete fonts
  target_link_libraries(raftarium-web PRIVATE raftarium_first_fonts)
endif()
set_target_properties(raftarium-web PROPERTIES OUTPUT_NAME raftarium)
# The log reader is a separate program that is loaded on demand, because the size of the laboratory is limited.
add_executable(raftarium-web-logs logs.cpp view_picture.cpp)
set_target_properties(raftarium-web-logs PROPERTIES OUTPUT_NAME logs)
target_link_libraries(raftarium-web-logs PRIVATE raftarium::incident raftarium::watch)
foreach(part raftarium_surface raftarium-web raftarium-web-logs)
  target_include_directories(${part} PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(${part} PRIVATE -fno-exceptions)
  target_link_libraries(${part} PRIVATE raftarium_options raftarium::viz)
endforeach()
# The page's Content-Security-Policy forbids generating code at run time, hence DYNAMIC_EXECUTION=0. In browsers
# without WebGL 2 the page script shows an error, so em++ need not support them.
# JS_MATH takes sines and powers from the browser, which saves their tables. Only drawing uses them.
if(RAFTARIUM_QUICK)
  set(optimised -O1)
  set(compress --uncompressed)
else()
  # Browsers compile a function on its first call, which delays the first picture. So large functions with a single
  # caller, such as panels, are not inlined; only small ones are.
  set(optimised -Oz
    -sBINARYEN_EXTRA_PASSES=--one-caller-inline-max-function-size=300,--always-inline-max-function-size=12)
  set(compress)
endif()
# conda-forge pairs Emscripten 4.0.9 with Binaryen 117, which lacks an option that em++ passes for -Oz.
set(binaryen)
if(NOT RAFTARIUM_QUICK AND EMSCRIPTEN_VERSION VERSION_GREATER_EQUAL 4)
  execute_process(COMMAND ${EMSCRIPTEN_ROOT_PATH}/em-config BINARYEN_ROOT
                  OUTPUT_VARIABLE binaryen OUTPUT_STRIP_TRAILING_WHITESPACE)
  execute_process(COMMAND ${binaryen}/bin/wasm-opt --help OUTPUT_VARIABLE known_options)
  if(known_options AND NOT known_options MATCHES "--no-stack-ir")
    message(WARNING "The Binaryen in ${binaryen} is too old for this Emscripten, so the page will be larger. Name a "
                    "newer one in EM_BINARYEN_ROOT, as assets/docs/systems.md says.")
    set(optimised -O1)
  endif()
endif()
if(EMSCRIPTEN_VERSION VERSION_LESS 3.1.51)  # newer versions know only the Edge based on Chromium
  set(edge -sMIN_EDGE_VERSION=85)
endif()
if(EMSCRIPTEN_VERSION VERSION_GREATER_EQUAL 4.0.7)  # newer versions export HEAPU8 only on request
  set(memory ,HEAPU8)
endif()
set(worker worker)
if(EMSCRIPTEN_VERSION VERSION_GREATER_EQUAL 4)  # 4.0.17 and newer refuse "worker" alone
  set(worker web,worker)
endif()
foreach(program raftarium-web raftarium-web-logs)
  target_link_libraries(${program} PRIVATE raftarium_surface)
  target_link_options(${program} PRIVATE
    ${optimised} --no-entry -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2
    -sMODULARIZE=1 -sEXPORT_ES6=1 -sENVIRONMENT=web -sFILESYSTEM=0 -sDYNAMIC_EXECUTION=0
    -sALLOW_MEMORY_GROWTH=1 -sINITIAL_MEMORY=33554432 -sTOTAL_STACK=1048576 -sSUPPORT_LONGJMP=0
    -sEXPORTED_RUNTIME_METHODS=UTF8ToString${memory} -sTEXTDECODER=2 -sJS_MATH=1
    -sMIN_CHROME_VERSION=85 -sMIN_FIREFOX_VERSION=79 -sMIN_SAFARI_VERSION=150000 ${edge})
endforeach()

# A program without a canvas that is loaded on demand. Its link is quick, because few visits need it.
function(late_program name factory environment library)
  set(target raftarium-web-${name})
  add_executable(${target} ${name}.cpp)
  set_target_properties(${target} PROPERTIES OUTPUT_NAME ${name})
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(${target} PRIVATE -fno-exceptions)
  target_link_libraries(${target} PRIVATE raftarium_options ${library})
  target_link_options(${target} PRIVATE
    -O1 --no-entry -sMODULARIZE=1 -sEXPORT_NAME=${factory} -sENVIRONMENT=${environment} -sFILESYSTEM=0
    -sDYNAMIC_EXECUTION=0 -sALLOW_MEMORY_GROWTH=1 -sTOTAL_STACK=1048576 -sSUPPORT_LONGJMP=0
    -sEXPORTED_RUNTIME_METHODS=UTF8ToString${memory})
endfunction()
late_program(grader createGrader web raftarium::gradebook)
late_program(hunt createHunt ${worker} raftarium::hunt)
late_program(runs createRuns ${worker} raftarium::measure)

# A program that draws on the page's canvas, or on one that its script names in specialHTMLTargets. Its link is quick
# too. It also starts in node, where it does not draw.
function(canvas_program name factory)
  set(target raftarium-web-${name})
  add_executable(${target} ${ARGN})
  set_target_properties(${target} PROPERTIES OUTPUT_NAME ${name} UNITY_BUILD ${RAFTARIUM_UNITY})
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(${target} PRIVATE -fno-exceptions ${RAFTARIUM_SMALL_FLAGS})
  target_link_libraries(${target} PRIVATE raftarium_options raftarium_surface raftarium::viz)
  target_link_options(${target} PRIVATE
    -O1 --no-entry -sMODULARIZE=1 -sEXPORT_NAME=${factory} -sENVIRONMENT=web,worker -sFILESYSTEM=0
    -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2 -sDYNAMIC_EXECUTION=0 -sSUPPORT_LONGJMP=0 -sTEXTDECODER=2
    -sALLOW_MEMORY_GROWTH=1 -sINITIAL_MEMORY=8388608 -sTOTAL_STACK=1048576 -sMALLOC=emmalloc -sJS_MATH=1
    -sEXPORTED_RUNTIME_METHODS=UTF8ToString,specialHTMLTargets${memory}
    -sMIN_CHROME_VERSION=85 -sMIN_FIREFOX_VERSION=79 -sMIN_SAFARI_VERSION=150000 ${edge})
endfunction()
canvas_program(figure createFigure figure.cpp figure_fonts.cpp world.cpp)
# The figure's fonts are files beside it. This lists them: all characters, and in a second line the plain ones.
file(CONFIGURE OUTPUT ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/figure_fonts.txt
  CONTENT "${RAFTARIUM_FONTS}\n${RAFTARIUM_PLAIN_FONTS}")
if(TARGET raftarium-plain-fonts)
  add_dependencies(raftarium-web-figure raftarium-plain-fonts)
endif()
canvas_program(take createTake take.cpp)
canvas_program(experiments createExperiments experiments.cpp view_picture.cpp)
target_link_libraries(raftarium-web-experiments PRIVATE raftarium::experiment)
canvas_program(editor createEditor editor.cpp view_picture.cpp)
target_link_libraries(raftarium-web-editor PRIVATE raftarium::log_editor)

# wasm-split is part of Binaryen, which em++ needs anyway. Without it the program is loaded in one piece.
set(parts)
if(NOT RAFTARIUM_QUICK)
  find_program(RAFTARIUM_WASM_SPLIT wasm-split HINTS ${EMSCRIPTEN_ROOT_PATH}/../bin NO_CMAKE_FIND_ROOT_PATH)
  mark_as_advanced(RAFTARIUM_WASM_SPLIT)
  if(binaryen AND EXISTS ${binaryen}/bin/wasm-split)
    set(parts --split ${binaryen}/bin/wasm-split)
  elseif(RAFTARIUM_WASM_SPLIT)
    set(parts --split ${RAFTARIUM_WASM_SPLIT})
  endif()
endif()

find_program(RAFTARIUM_NODE NAMES node nodejs REQUIRED NO_CMAKE_FIND_ROOT_PATH)
mark_as_advanced(RAFTARIUM_NODE)
file(GLOB_RECURSE page_files CONFIGURE_DEPENDS page/* figure/* take/* experiments/* editor/* ../assets/article/*)
set(assemble ${RAFTARIUM_NODE} ${CMAKE_CURRENT_SOURCE_DIR}/assemble.mjs --page ${CMAKE_CURRENT_SOURCE_DIR}/page
  --program $<TARGET_FILE_DIR:raftarium-web> ${parts} ${compress}
  --former ${PROJECT_SOURCE_DIR}/assets/former --scenarios ${PROJECT_SOURCE_DIR}/assets/scenarios
  --article ${PROJECT_SOURCE_DIR}/assets/article)
add_custom_command(
  OUTPUT ${CMAKE_BINARY_DIR}/page/index.html
  COMMAND ${assemble} --out ${CMAKE_BINARY_DIR}/page
  DEPENDS raftarium-web-figure raftarium-web-grader raftarium-web-hunt raftarium-web-take figure_files.mjs
  DEPENDS compress.mjs
  DEPENDS raftarium-web-experiments raftarium-web-runs raftarium-web-editor
  DEPENDS raftarium-web raftarium-web-logs assemble.mjs esbuild.mjs licences.mjs split.mjs warm_up.mjs ${page_files}
    ${PROJECT_SOURCE_DIR}/assets/NOTICE raftarium_rule_sources raftarium_counterexamples
  COMMENT "Putting the page together"
  VERBATIM)
add_custom_target(raftarium-page ALL DEPENDS ${CMAKE_BINARY_DIR}/page/index.html)

# Only what a first visit loads (serve_first.mjs). It is assembled every time, because it needs a new version.
add_custom_target(raftarium-first-visit
  COMMAND ${assemble} --partial --out ${CMAKE_BINARY_DIR}/first-visit
  DEPENDS raftarium-web
  COMMENT "Putting the first visit together"
  VERBATIM)
