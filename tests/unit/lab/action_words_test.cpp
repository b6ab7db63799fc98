// Actions, settings and bug switches in English, without the keys of files.

#include "lab/telling/action_words.h"

#include <string>

#include "lab/timeline/timeline.h"
#include "sim/new_settings.h"
#include "small_scenario.h"

namespace raftarium::lab {
namespace {

void expect_no_key(const std::string& words) { EXPECT_MESSAGE(!words.contains('_'), words); }

TEST_CASE("no action, new setting or bug switch is named by its key") {
  const sim::World world = sim::World::create(default_cluster()).value();
  for (std::size_t i = 0; i < sim::kCommandKinds; ++i) {
    const auto kind = static_cast<sim::Command::Kind>(i);
    expect_no_key(action_in_words({.kind = kind, .node = raft::NodeId(1)}, {}));
    expect_no_key(refusal_in_words(kind, "it is too late"));
    if (const base::Status valid = world.check({.kind = kind, .node = raft::NodeId(99)}); !valid)
      EXPECT(valid.error().place() == sim::describe(kind));
  }
  for (std::size_t i = 0; i < sim::new_setting_fields().size(); ++i)
    expect_no_key(new_settings_in_words({{i, 1}}));
  for (std::size_t i = 0; i < raft::kBugCount; ++i) {
    sim::WorldConfig broken = default_cluster();
    broken.bugs.insert(static_cast<raft::Bug>(i));
    expect_no_key(describe_differences(broken, default_cluster()));
  }
  const Scenario plain = small_scenario("");
  EXPECT(setting_phrase(changed_by(plain, "bugs=half_is_enough").cluster, "bugs") ==
         "bug “Win with half of the votes”");
  EXPECT(setting_phrase(changed_by(plain, "sites=frankfurt,sao_paulo").cluster, "sites") ==
         "sites Frankfurt, São Paulo");
}

TEST_CASE("the story and the names of branches say what an action does") {
  Timeline timeline(small_scenario("", R"({"at": "1ms", "do": "heal_all"},
      {"at": "2ms", "do": "configure", "pre_vote": false, "heartbeat": "20ms"})"));
  timeline.run_until(3000);
  REQUIRE(timeline.folded_story().size() == 3);
  EXPECT(timeline.folded_story()[1].what == "No effect (heal all): all links are already up.");
  EXPECT(timeline.folded_story()[2].what ==
         "A rolling restart is requested, with new settings: heartbeat 20 ms, PreVote off.");
  timeline.seek_time(500);
  REQUIRE(timeline.act({.kind = sim::Command::Kind::Put, .key = "x", .value = "1"}).ok());
  EXPECT(timeline.branches().back().name == "write x=1");
}

}  // namespace
}  // namespace raftarium::lab
