#pragma once
// Exercises in which the student repairs a changed rule. Any expression that is equivalent to the paper's is right.
// No text here contains the paper's expression. All functions REQUIRE: exercise.kind() == ExerciseKind::Repair.

#include <string>
#include <string_view>

#include "classroom/exercises/exercise.h"
#include "lab/scenario/changeable_rules.h"

namespace raftarium::classroom {

const lab::ChangeableRule& rule_to_repair(const Exercise& exercise);
// Explains why `typed` is not an expression for that rule. Returns an empty text if it is one.
std::string syntax_error(const Exercise& exercise, std::string_view typed);
// The feedback on a wrong expression has values for which it decides wrongly, and what a server then does.
Judgement judge_repair(const Exercise& exercise, std::string_view typed);
// Explains why the scenario shows nothing to repair. Returns an empty text if it does.
std::string nothing_to_repair(const Exercise& exercise);

}  // namespace raftarium::classroom
