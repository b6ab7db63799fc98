#pragma once
// Reading: answers that are read in order, as one task. It is a teacher's own chapter, or a part of the course that an
// assignment names: "answer:figure-8", "chapter:elections" or "chapter:invent_raft".

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "classroom/answers/answer_position.h"
#include "classroom/answers/answers.h"
#include "classroom/catalog/event_budget.h"

namespace raftarium::classroom {

struct Reading {
  std::string name;  // in assignments, and in the stored progress
  std::string title;
  std::string description;
  std::vector<AnswerPlace> answers;           // at least one
  std::shared_ptr<const lab::Chapter> own{};  // that they point into; null if they are built in

  // Its `answer` is null if there is none.
  AnswerPlace find(std::string_view id) const;
  AnswerPlace before(const lab::Answer& answer) const;
  AnswerPlace after(const lab::Answer& answer) const;
  // The one that a link's "answer" names, or else the first.
  base::Result<AnswerPlace> answer_in(const lab::LinkParts& link) const;
};

// Invent Raft and the chapters, and then each answer by itself. Empty unless has_chapters().
std::vector<Reading> built_in_readings();
base::Result<Reading> built_in_reading(const std::string& name);

// Reads a teacher's chapter, and refuses it if one of its runs cannot be played. The reader waits meanwhile, so it
// plays only as much as takes a moment. check() finds the rest.
base::Result<Reading> own_reading(const std::string& file, std::string_view markdown);

// Returns one line for each claim that is false, and for each link that leads nowhere.
std::vector<std::string> check(const lab::Chapter& chapter, EventBudget budget = EventBudget());
// Returns one line for each thing that has no effect, or that the screen cannot show as it is meant, and one if the
// chapter is too long for a link.
std::vector<std::string> warnings_of(const lab::Chapter& chapter);

}  // namespace raftarium::classroom
