#pragma once
// Checks that a lesson can be followed to its end: each step works as described, and what it waits for happens.

#include <string>
#include <vector>

#include "classroom/lessons/lesson.h"

namespace raftarium::classroom {

// Returns one line per problem: an action that is refused, a goal that is never reached or was reached before, a stop
// that does not come, a question without exactly one right answer, an unknown scenario, or a comparison that changes
// nothing.
std::vector<std::string> check(const lab::Lesson& lesson);

// Returns "" unless the text has a script which the screen cannot draw correctly.
std::string script_warning(const std::string& name, const std::string& title, std::string_view text);
// The same for the title and for each step.
std::vector<std::string> script_warnings(const lab::Lesson& lesson);

// Returns "" unless this lesson or chapter is too long for a link.
std::string link_warning(const std::string& file, std::string_view markdown);

// One step of a lesson, played after all those before it.
struct PlayedStep {
  lab::Scenario session;  // a recording that ends with the step
  sim::TimeUs from_us = 0;
};
// The error is the first problem on the way. REQUIRES: the lesson has this step, counted from 0.
base::Result<PlayedStep> play_step(const lab::Lesson& lesson, std::size_t step);

}  // namespace raftarium::classroom
