#pragma once
// The whole story of a scenario, for tests that look for certain lines.

#include <memory>
#include <string>
#include <vector>

#include "lab/timeline/run.h"
#include "support/test.h"

namespace raftarium::lab {

// `fields`: all of the scenario except version and title.
inline Scenario scenario_with(const std::string& fields) {
  auto scenario = parse_scenario("s.json", R"({"raftarium": 1, "title": "T", )" + fields + "}");
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  return std::move(*scenario);
}

inline std::vector<StoryLine> story_of(const Scenario& played) {
  const auto scenario = std::make_shared<const Scenario>(played);
  Run run(scenario);
  MomentTeller teller;
  std::vector<StoryLine> story;
  const auto keep = [&](const StoryLine& line) { story.push_back(line); };
  while (run.has_due(scenario->end_us(), {})) {
    run.step({});
    if (!run.world().events().empty()) run.tell_step(teller, keep);
  }
  run.advance_to(scenario->end_us());
  run.tell_end(teller, keep);
  return story;
}

inline std::vector<StoryLine> story_of(const std::string& fields) {
  return story_of(scenario_with(fields));
}

// All lines that contain `part`, each with its reason.
inline std::vector<std::string> told(const std::vector<StoryLine>& story, const std::string& part) {
  std::vector<std::string> found;
  for (const StoryLine& line : story) {
    const std::string text = line.what + " " + line.why;
    if (text.contains(part)) found.push_back(text);
  }
  return found;
}

}  // namespace raftarium::lab
