if(NOT TARGET raftarium_viz)
  return()
endif()

# Shows what logs of a real cluster tell. The page loads it only when it is needed (web/).
raftarium_module(
  NAME incident
  INCLUDE_ROOT ${PROJECT_SOURCE_DIR}
  SOURCES incident.cpp incident_frame.cpp incident_lanes.cpp incident_lists.cpp incident_model.cpp incident_source.cpp
  DEPENDS viz logs
  PRECOMPILE <imgui.h>)
target_compile_options(raftarium_incident PRIVATE ${RAFTARIUM_SMALL_FLAGS})
