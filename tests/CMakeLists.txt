raftarium_add_folder(support)

# One folder for each module's unit tests, of the module's own name.
file(GLOB unit_tests CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} unit/*/CMakeLists.txt)
set(folders check cluster datadriven bench fuzz simulation)
if(EMSCRIPTEN)
  # The digests of all scenarios cover the rest there, and the page has tests of its own.
  list(FILTER unit_tests INCLUDE REGEX "/(base|raft|kv|storage|logs)/")
  set(folders bench)
elseif(NOT RAFTARIUM_HAS_PROCESSES)
  # Only what the portable suites need (suites.cmake).
  list(FILTER unit_tests EXCLUDE REGEX "/(archive|bench|cli|formats|gradebook|logs)/")
  set(folders datadriven bench)
endif()
foreach(file IN LISTS unit_tests)
  cmake_path(GET file PARENT_PATH folder)
  raftarium_add_folder(${folder})
endforeach()

foreach(folder IN LISTS folders)
  raftarium_add_folder(${folder})
endforeach()

include(suites.cmake)
