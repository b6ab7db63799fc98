#pragma once
// Documents that are a few gestures away from a limit.

#include <array>
#include <string>

#include "base/text.h"
#include "lab/timeline/timeline.h"

namespace raftarium::viz {

inline constexpr std::array kLimits{"hour", "actions", "branches", "bytes", "requests"};

// `limit`: one of kLimits.
inline lab::KeptSession session_near(const std::string& limit) {
  using Act = sim::Command::Kind;
  lab::Scenario scenario =
      lab::parse_scenario(limit + ".json",
                          base::text(R"({"raftarium": 8, "title": "Near a limit", "duration": "60m",
          "cluster": {"members": 3)",
                                     limit == "hour" ? R"(, "tick": "1s"}})" : "}}"))
          .value();
  const std::size_t scripted = limit == "actions" ? lab::kMaxActions - 3 : limit == "bytes" ? 962 : 0;
  for (std::size_t i = 0; i < scripted; ++i) {
    const sim::Command put{.kind = Act::Put, .key = "k", .value = std::string(1000, 'v')};
    scenario.actions.push_back(
        {limit == "bytes" ? put : sim::Command{.kind = Act::HealAll}, lab::kMaxDurationUs});
  }
  for (std::uint32_t spare = 0; limit == "requests" && spare <= 2; spare += 2) {
    sim::Command load{.kind = Act::Load, .key = "k"};
    load.load.count = 100'000 - spare;
    load.load.every_us = 60'000'000;
    scenario.actions.push_back({load, 500'000});
  }
  lab::Timeline timeline(scenario);
  timeline.run_until(limit == "hour" ? lab::kMaxDurationUs - 500'000 : 2'000'000);
  while (limit == "branches" && timeline.branches().size() < lab::kMaxKeptBranches - 2) {
    timeline.switch_branch(0);
    timeline.seek_time(1'000'000);
    static_cast<void>(timeline.act({.kind = Act::Crash, .node = raft::NodeId(1)}));
  }
  return {limit, false, false, timeline.root_scenario(), timeline.kept(), {}};
}

}  // namespace raftarium::viz
