#pragma once
// Former copies: built-in scenarios, lessons and exercises as earlier releases had them (assets/former). Links, stored
// sessions and submissions name built-in content instead of containing it, and must keep showing the same run.
//
// A file that differs from its successor only in its scenario version has no copy. A reference to it means that
// successor, played at the reference's version.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "classroom/exercises/exercise.h"
#include "classroom/lessons/lesson.h"
#include "lab/scenario/scenario.h"

namespace raftarium::classroom {

// The scenario version of the third release, whose links and lessons name no version. A reference with this version or
// an older one means that release's copy.
inline constexpr int kFormerVersion = 6;

// The built-in scenario that a reference with this scenario version means.
base::Result<lab::Scenario> built_in_scenario(const std::string& name, int version);

// The built-in scenario to compare `open` with. It plays the same engine, so that only the scenarios differ.
base::Result<lab::Scenario> scenario_beside(const lab::Scenario& open, const std::string& name);

// The built-in scenario that a lesson's step opens. Lessons of earlier releases name no version.
base::Result<lab::Scenario> scenario_of(const lab::TaskStep& step);

// The scenario version that a link's query asks for: the value of "v". Links of earlier releases have no "v". They
// get kFormerVersion if they point into the run, such as "t=2800000" or "moment=2". Other links get the newest version,
// as do those with a unit ("t=2.8s"), which no earlier release could read. web/figure/requests.mjs has the same rule.
base::Result<int> version_in_link(std::string_view query);

// The built-in scenario that a link's query names, at that version.
base::Result<lab::Scenario> linked_scenario(std::string_view query);
// Whether the query has "predict". Its scenario then lacks the title, description and named moments.
bool hides_outcome(std::string_view query);

// The Markdown of a built-in lesson for a session of this scenario version. Returns nullopt if that is today's lesson.
std::optional<std::string> former_lesson(const std::string& name, int version);

// Makes a built-in lesson play its scenarios as a session of this scenario version did.
lab::Lesson at_version(lab::Lesson lesson, int version);

// The exercise with each earlier scenario version after kFormerVersion, oldest first. Each has the revision of a file
// with that version.
std::vector<Exercise> at_earlier_versions(const Exercise& exercise);

// The former versions of a built-in exercise, oldest first, with their names of that time.
std::vector<Exercise> former_versions(const std::string& exercise);

}  // namespace raftarium::classroom
