#pragma once
// The rounds of a task in an assignment: those of Invent Raft without its extra rounds, or those of a teacher's own
// chapter. They decide when the task is done, and their turns go into a submission.

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "classroom/answers/chapter.h"

namespace raftarium::classroom {

inline constexpr const char* kStoryTask = "chapter:invent_raft";

struct AssignedRound {
  std::string name;  // in submissions: "invent-copies", or "week3/1" in a teacher's chapter
  const lab::Answer* answer = nullptr;
  std::shared_ptr<const lab::Chapter> own{};  // that `answer` points into; null in Invent Raft

  bool has_turn() const { return answer->run->puzzle != nullptr; }
};

// In the chapter's order. `markdown`: the text of a teacher's task, or empty for a built-in one. Returns nothing for
// lessons and exercises.
std::vector<AssignedRound> rounds_of(const std::string& task, std::string_view markdown = {});
// Those with a turn.
std::vector<AssignedRound> turns_of(const std::string& task, std::string_view markdown = {});

}  // namespace raftarium::classroom
