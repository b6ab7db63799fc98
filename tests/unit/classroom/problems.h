#pragma once

#include <string>

#include "classroom/answers/answer_check.h"

namespace raftarium::classroom {

// The error of a chapter, or else the problems of its first answer, one on each line.
inline std::string problems_of_first_answer(const base::Result<lab::Chapter>& chapter) {
  if (!chapter) return chapter.error().message;
  std::string all;
  EventBudget budget;
  for (const std::string& problem : check(chapter->answers.front(), budget)) all += problem + '\n';
  return all;
}

}  // namespace raftarium::classroom
