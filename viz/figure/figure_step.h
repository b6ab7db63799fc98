#pragma once
// FigureStep: one step of an answer, as a chapter's page passes it to its figure, which has no chapters of its own.

#include <cstddef>
#include <string>

#include "classroom/answers/answer_run.h"

namespace raftarium::viz {

struct FigureStep {
  lab::AnswerRunSpec look;  // only what arrange_for_answer() reads
  lab::AnswerStep marks;
  classroom::StepEnd begin;
  classroom::StepEnd end;
  bool plays = false;  // from its beginning, instead of standing at its end
};

// The page adds "say" with the step's sentence, and "plays".
std::string figure_step_query(const lab::AnswerRunSpec& spec, std::size_t variant,
                              const classroom::AnswerRun& run, std::size_t step);
// Leaves out servers that a cluster of this size lacks.
FigureStep read_figure_step(const std::string& query, std::size_t servers);

}  // namespace raftarium::viz
