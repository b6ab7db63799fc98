// Actions keep their order when the settings change.

#include "lab/timeline/action_order.h"

#include <algorithm>
#include <ranges>
#include <string>
#include <vector>

#include "small_scenario.h"

namespace raftarium::lab {
namespace {

void revise_in_order(Timeline& timeline, std::string_view changes) {
  Scenario changed = changed_by(timeline.script(), changes);
  changed.warnings.clear();
  keep_action_order(timeline, changed);
  timeline.revise(saved_and_read(changed), "changed");
}

std::vector<sim::TimeUs> planned_times(const Timeline& timeline) {
  return timeline.scenario().actions | std::views::transform(&Action::at_us) |
         std::ranges::to<std::vector<sim::TimeUs>>();
}

void expect_all_in_order(Timeline& timeline) {
  timeline.run_until(timeline.scenario().duration_us);
  const auto marks = timeline.action_marks();
  for (const ActionMark& mark : *marks) EXPECT_MESSAGE(mark.state == ActionMark::State::Done, mark.why);
  EXPECT(std::ranges::is_sorted(*marks, {}, &ActionMark::time_us));
}

constexpr const char* kTwoFailovers = R"(
    {"at": "1s", "do": "partition", "groups": [["leader", "follower"], ["others"]]},
    {"at": "1010ms", "do": "put", "key": "x", "value": "1", "through": "leader"},
    {"at": "2s", "do": "heal_all"},
    {"at": "2500ms", "do": "crash", "node": "leader"},
    {"at": "3500ms", "do": "isolate", "node": "leader"},
    {"at": "3800ms", "do": "heal_all"})";

TEST_CASE("with slower timers, no action overtakes one that waits for a leader") {
  Timeline timeline(small_scenario("", kTwoFailovers));
  const std::vector<sim::TimeUs> planned = planned_times(timeline);
  revise_in_order(timeline, "preset=tikv");
  expect_all_in_order(timeline);
  const std::vector<sim::TimeUs> postponed = planned_times(timeline);
  EXPECT(postponed[2] > 10'000'000);
  EXPECT(postponed[3] - postponed[2] == planned[3] - planned[2]);

  revise_in_order(timeline, "preset=consul");
  expect_all_in_order(timeline);
  revise_in_order(timeline, "preset=paper");
  EXPECT(planned_times(timeline) == planned);
}

TEST_CASE("a timed action stays behind a triggered one, unless that never takes place") {
  Timeline timeline(small_scenario("", R"({"when": {"leader_elected": {}}, "do": "isolate", "node": "S1"},
                                          {"at": "3s", "do": "heal_all"})"));
  revise_in_order(timeline, "preset=tikv");
  expect_all_in_order(timeline);
  revise_in_order(timeline, "loss_per_million=100%");
  EXPECT(planned_times(timeline).back() == 3'000'000);
}

TEST_CASE("an action that was meant to overtake a waiting one keeps its time") {
  Timeline timeline(small_scenario("", R"({"at": "0s", "do": "crash", "node": "leader"},
                                          {"at": "10ms", "do": "timeout", "node": "S1"})"));
  revise_in_order(timeline, "preset=tikv");
  EXPECT(planned_times(timeline).back() == 10'000);
}

}  // namespace
}  // namespace raftarium::lab
