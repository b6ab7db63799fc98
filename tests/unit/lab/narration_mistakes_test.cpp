// Checks the lines about bug switches, and about actions that leave settings out.

#include <algorithm>
#include <map>
#include <string>

#include "base/text.h"
#include "embedded/counterexamples.h"
#include "narration_facts.h"
#include "random_scenario.h"
#include "support/seeds.h"
#include "support/test.h"

namespace raftarium::lab::facts {
namespace {

using Seen = std::map<std::string, std::size_t>;

TEST_CASE("the whole story is true with each bug switch") {
  for (std::size_t i = 0; i < raft::kBugCount; ++i) {
    const auto bug = static_cast<raft::Bug>(i);
    const std::string name = raft::describe(bug);
    CAPTURE(name);
    const auto file = embedded::counterexamples::find(name + ".json");
    Seen seen;
    std::string wrong =
        faults_of(parse_scenario(name, std::string(file.begin(), file.end())).value(), seen);
    EXPECT(std::ranges::any_of(seen, [](const auto& one) { return one.first.starts_with("BUG: "); }));
    const test::Seeds seeds = test::seeds_of("RAFTARIUM_BUG_STORMS", {1, test::last_seed(2)});
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
      Scenario random_run =
          parse_scenario(base::text("storm ", seed), RandomRun(100 * seed + i).json(kScenarioVersion))
              .value();
      random_run.cluster.bugs.insert(bug);
      random_run.cluster.max_messages_in_flight = 30;  // some bugs flood the network
      wrong += faults_of(random_run, seen);
    }
    EXPECT_MESSAGE(wrong.empty(), wrong);
  }
}

TEST_CASE("the story of actions that name one end, or only some settings, is true") {
  const auto scenario =
      parse_scenario("s.json", R"({"raftarium": 8, "title": "T", "duration": "100ms", "actions": [
      {"at": "1ms", "do": "set_link", "from": "S3", "latency_min": "120ms"},
      {"at": "2ms", "do": "set_link", "to": "S1", "loss_per_million": 5, "clogged": false},
      {"at": "3ms", "do": "set_disk", "node": "S2", "sync_min": "1ms"},
      {"at": "4ms", "do": "set_disk", "syncs_lie": true},
      {"at": "5ms", "do": "set_process", "node": "S2", "step_time": "1ms"},
      {"at": "6ms", "do": "set_process", "stall": "0s"}]})");
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  Seen seen;
  const std::string wrong = faults_of(*scenario, seen);
  EXPECT_MESSAGE(wrong.empty(), wrong);
  EXPECT(seen["Every link from {S} changes."] == 1);
  EXPECT(seen["Every link to {S} changes."] == 1);
  EXPECT(seen["Only this changes: {*}."] == 3);
}

}  // namespace
}  // namespace raftarium::lab::facts
