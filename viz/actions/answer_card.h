#pragma once
// AnswerCard: an answer to a question about Raft, as its panel shows it.

#include <memory>
#include <string_view>

#include "classroom/reading.h"

namespace raftarium::viz {

struct AnswerCard : classroom::AnswerPlace {
  classroom::AnswerPosition position{};                 // where its player is, or was left
  std::size_t steps_seen = 0;                           // of this variant
  bool is_solved = false;                               // a round's right option has been played
  std::shared_ptr<const classroom::Reading> reading{};  // null if it is read in the course

  bool is_built_in() const { return reading == nullptr || reading->own == nullptr; }
  // Another answer of its reading, or else of the course.
  classroom::AnswerPlace find(std::string_view id) const {
    const classroom::AnswerPlace place = reading != nullptr ? reading->find(id) : classroom::AnswerPlace{};
    return place.answer != nullptr ? place : classroom::find_answer(id);
  }

  // REQUIRES: the answer has a run.
  const lab::AnswerVariant& variant() const { return answer->run->variants[position.variant]; }
  // Whether the sheet "Your protocol" has a line. REQUIRES: the answer has a run.
  bool has_protocol() const {
    return !answer->run->protocol.empty() || (is_solved && answer->run->has_choice);
  }
};

}  // namespace raftarium::viz
