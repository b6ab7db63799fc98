#pragma once
// Plays a visit in a process of its own, so that a crash is a result and not the end of the test, and shrinks a visit
// that fails.

#include <cstdint>
#include <set>
#include <string>

#include "visitor.h"

namespace raftarium::viz::visits {

struct VisitResult {
  Gestures gestures;    // up to the one that failed
  std::string failure;  // one line, equal for failures of one cause; empty if the visit has passed
  std::string output;   // all that it printed
  std::set<std::string> reached;  // commands and activities
};

// Adds the visitor's choices to `usage`.
VisitResult random_visit(std::uint64_t seed, std::size_t length, const Entrances& entrances, Usage& usage);
VisitResult repeat_visit(const Gestures& gestures);
// Removes gestures for as long as the same failure remains.
VisitResult shrink(VisitResult failed);

// All that VisitResult::reached can contain: "cmd::Undo", "action crash", "LessonActivity".
std::set<std::string> commands_and_activities();

}  // namespace raftarium::viz::visits
