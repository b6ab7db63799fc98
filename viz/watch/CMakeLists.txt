if(NOT TARGET raftarium_viz)
  return()
endif()

# Shows runs of foreign programs. The page loads it only when it is needed (web/).
raftarium_module(
  NAME watch
  INCLUDE_ROOT ${PROJECT_SOURCE_DIR}
  SOURCES recording_source.cpp replay_cursor.cpp watch.cpp watch_sheets.cpp
  DEPENDS viz check
  PRECOMPILE <imgui.h> [["viz/panels/panels.h"]])
target_compile_options(raftarium_watch PRIVATE ${RAFTARIUM_SMALL_FLAGS})
