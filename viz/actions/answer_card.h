#pragma once
// AnswerCard: an answer to a question about Raft, as its panel shows it.

#include "classroom/answer_run.h"
#include "classroom/answers.h"

namespace raftarium::viz {

struct AnswerCard : classroom::AnswerPlace {
  classroom::AnswerPosition position{};  // where its player is, or was left
  std::size_t steps_seen = 0;            // of this variant
  bool is_solved = false;                // a round's right option has been played

  // REQUIRES: the answer has a run.
  const lab::AnswerVariant& variant() const { return answer->run->variants[position.variant]; }
};

}  // namespace raftarium::viz
