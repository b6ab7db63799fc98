#pragma once
// Small scenarios for the tests of settings, revisions and comparisons.

#include <string>
#include <string_view>
#include <utility>

#include "lab/scenario/settings.h"
#include "support/test.h"

namespace raftarium::lab {

inline Scenario valid_scenario(const std::string& json) {
  auto parsed = parse_scenario("s.json", json);
  REQUIRE_MESSAGE(parsed.ok(), parsed.error().message);
  return std::move(*parsed);
}

// `cluster` and `actions` are JSON without the outer brackets.
inline Scenario small_scenario(const std::string& cluster, const std::string& actions = "") {
  return valid_scenario(R"({"raftarium": 8, "title": "T", "seed": 3, "duration": "4s", "cluster": {)" +
                        cluster + R"(}, "actions": [)" + actions + "]}");
}

// S1 wins the first election, and the write x=1 is acknowledged well before 1 s. `more` actions begin with a comma.
inline Scenario three_with_a_write(const std::string& more = "") {
  return small_scenario(R"("members": 3)", R"({"at": "10ms", "do": "timeout", "node": "S1"},
                                              {"at": "500ms", "do": "put", "key": "x", "value": "1"})" +
                                               more);
}

inline Scenario saved_and_read(const Scenario& scenario) {
  return valid_scenario(to_json(scenario, false));
}

// `lines`: as parse_setting_changes() takes them.
inline Scenario changed_by(const Scenario& scenario, std::string_view lines) {
  const auto changes = parse_setting_changes(lines, scenario.cluster);
  REQUIRE_MESSAGE(changes.ok(), changes.error().message);
  auto changed = with_settings(scenario, *changes);
  REQUIRE_MESSAGE(changed.ok(), changed.error().message);
  return std::move(*changed);
}

}  // namespace raftarium::lab
