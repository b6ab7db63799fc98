#pragma once
// The handbook: the chapters that are for looking up a symptom. They follow the course's chapters in chapters(), but
// have no number, and nothing in the course leads on to them.

#include "classroom/answers/chapter.h"

namespace raftarium::classroom {

inline bool is_in_handbook(const lab::Chapter& chapter) {
  return chapter.name == "troubleshooting" || chapter.name == "debugging";
}

}  // namespace raftarium::classroom
