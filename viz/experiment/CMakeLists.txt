if(NOT TARGET raftarium_viz)
  return()
endif()

# Shows experiments.
raftarium_module(
  NAME experiment
  INCLUDE_ROOT ${PROJECT_SOURCE_DIR}
  SOURCES
    answer_panel.cpp chart_panel.cpp experiment_popups.cpp experiment_view.cpp losses_panel.cpp question_list.cpp
    study.cpp
  DEPENDS viz measure
  PRECOMPILE <imgui.h> [["viz/panels/panels.h"]])
target_compile_options(raftarium_experiment PRIVATE ${RAFTARIUM_SMALL_FLAGS})
