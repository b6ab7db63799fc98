# Divides the sources of a unity build into translation units, and chooses how much each is optimised.
#
# Most of a compiler's time goes into headers and the templates that they instantiate, once per unit. So units are
# large: a target with up to RAFTARIUM_UNIT_SOURCES sources is one unit. Sources with options of their own, which CMake
# would compile one by one, form units with those that have the same options.

include_guard(GLOBAL)

# Contributors rebuild native units after each edit, so those are smaller than the page's.
set(_unit_sources 75)
if(EMSCRIPTEN)
  set(_unit_sources 128)
endif()
set(RAFTARIUM_UNIT_SOURCES ${_unit_sources} CACHE STRING
  "Unity builds: the most sources in one unit; CMake's own batches when empty")

# Cold code mostly runs once per command, file or click, and has no hot loops. The native release compiles it like
# tests (RAFTARIUM_ONCE_FLAGS). Each pattern matches the start of a path.
set(_raftarium_cold
  engine/world/lab/exports/
  "engine/world/lab/scenario/(link|predicate_|scenario_|settings)"
  engine/world/lab/telling/glossary
  engine/world/lab/timeline/kept_session
  engine/world/classroom/
  engine/tools/gradebook/
  "engine/tools/logs/(why|tell)/"
  "viz/(actions|app|experiment|figure|incident|log_editor|watch)/"
  "tests/(datadriven|fuzz)/")
list(JOIN _raftarium_cold "|" _raftarium_cold)

# Warm code runs once per run or question, and not in a step or a frame. The native release compiles it with
# -O1, which takes a quarter less time than -O2.
set(_raftarium_warm
  "engine/world/(measure|search|tables)/"
  engine/tools/check/)
list(JOIN _raftarium_warm "|" _raftarium_warm)

# With RAFTARIUM_STRICT, the native release checks indexes and optionals in the screen and in all that it drives, so
# that the random visits of CI notice a bad read without a second build. The simulator has its own random runs.
set(_raftarium_asserted "viz/|engine/world/(lab|hunt|measure|tables|classroom|search)/")

# raftarium_form_units(TARGET): call it once the target has all its sources and properties.
function(raftarium_form_units target)
  get_target_property(is_unity ${target} UNITY_BUILD)
  if(NOT is_unity OR NOT RAFTARIUM_UNIT_SOURCES)
    return()
  endif()
  get_target_property(sources ${target} SOURCES)
  get_target_property(source_dir ${target} SOURCE_DIR)
  get_target_property(binary_dir ${target} BINARY_DIR)
  get_target_property(most ${target} UNITY_BUILD_BATCH_SIZE)
  if(NOT most EQUAL 0)  # 0 asks for a single unit
    set(most ${RAFTARIUM_UNIT_SOURCES})
  endif()
  list(FILTER sources INCLUDE REGEX "\\.cpp$")

  set(kinds)
  foreach(source IN LISTS sources)
    cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${source_dir} NORMALIZE)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE path)
    get_property(options SOURCE ${source} TARGET_DIRECTORY ${target} PROPERTY COMPILE_OPTIONS)
    set_property(SOURCE ${source} TARGET_DIRECTORY ${target} PROPERTY COMPILE_OPTIONS)
    if(CMAKE_BUILD_TYPE STREQUAL "Release" AND NOT EMSCRIPTEN)
      if(path MATCHES "^(${_raftarium_cold})")
        list(APPEND options ${RAFTARIUM_ONCE_FLAGS})
      elseif(path MATCHES "^(${_raftarium_warm})")
        list(APPEND options -O1)
      endif()
      if(RAFTARIUM_STRICT AND path MATCHES "^(${_raftarium_asserted})")
        list(APPEND options -D_GLIBCXX_ASSERTIONS)
      endif()
    endif()
    string(MAKE_C_IDENTIFIER "part${options}" kind)
    list(APPEND kinds ${kind})
    list(APPEND sources_${kind} ${source})
    set(options_${kind} ${options})
  endforeach()

  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  list(REMOVE_DUPLICATES kinds)
  foreach(kind IN LISTS kinds)
    list(LENGTH sources_${kind} count)
    set(units 1)
    if(most GREATER 0)
      math(EXPR units "(${count} + ${most} - 1) / ${most}")
    endif()
    set(at 0)
    foreach(source IN LISTS sources_${kind})
      math(EXPR unit "${at} * ${units} / ${count}")  # of equal size, so that no core waits for one long unit
      math(EXPR at "${at} + 1")
      set_property(SOURCE ${source} TARGET_DIRECTORY ${target} PROPERTY UNITY_GROUP ${kind}_${unit})
      set_property(SOURCE ${binary_dir}/CMakeFiles/${target}.dir/Unity/unity_${kind}_${unit}_cxx.cxx
        TARGET_DIRECTORY ${target} PROPERTY COMPILE_OPTIONS ${options_${kind}})
    endforeach()
  endforeach()
endfunction()
