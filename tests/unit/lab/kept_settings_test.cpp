// set_link, set_disk and set_process change what they name, and nothing else.

#include "sim/kept_settings.h"

#include <memory>
#include <string>

#include "base/text.h"
#include "kv/command.h"
#include "lab/scenario/action.h"
#include "lab/timeline/play.h"
#include "lab/timeline/run.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

using raft::NodeId;

base::Result<Scenario> acting_in(int version, const std::string& actions) {
  return parse_scenario("s.json",
                        base::text(R"({"raftarium": )", version, R"(, "title": "T", "duration_ms": 100,
      "cluster": {"members": 3, "duplicate_per_million": 9, "sync_min_us": 700}, "actions": [)",
                                   actions, "]}"));
}

// Also checks that the scenario plays the same after it was saved.
sim::World world_after(int version, const std::string& actions) {
  const auto scenario = acting_in(version, actions);
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  Run run(std::make_shared<const Scenario>(*scenario));
  run.run_until(scenario->end_us(), {});
  EXPECT(run.undone().empty());
  const auto saved = parse_scenario("saved.json", to_json(*scenario, false));
  REQUIRE_MESSAGE(saved.ok(), saved.error().message);
  EXPECT(play(*saved, {}).digest == run.world().digest());
  return run.world();
}

std::string refusal_in(int version, const std::string& actions) {
  const auto scenario = acting_in(version, actions);
  return scenario.ok() ? "" : scenario.error().message;
}

TEST_CASE("set_link with one end sets all links from or to that member") {
  const sim::World world =
      world_after(7, R"({"at": "0s", "do": "set_link", "from": "S3", "latency_min": "120ms"},
      {"at": "1ms", "do": "set_link", "to": "S1", "loss_per_million": 5},
      {"at": "2ms", "do": "set_link", "latency_mean": "0s"})");
  for (const NodeId from : world.members()) {
    for (const NodeId to : world.members()) {
      const sim::LinkSettings expected{from == NodeId(3) ? 120'000 : 15'000, 0, to == NodeId(1) ? 5U : 0U,
                                       9};
      if (from != to) EXPECT(world.network().link(from, to) == sim::Link{expected});
    }
  }
}

TEST_CASE("disks and processes keep the settings that an action leaves out, unless it names none") {
  const std::string actions =
      R"({"at_ms": 0, "do": "set_disk", "node": "S1", "syncs_lie": true, "sync_mean_us": 5},
      {"at_ms": 1, "do": "set_disk", "sync_mean_us": 0}, {"at_ms": 2, "do": "set_disk", "node": "S3"},
      {"at_ms": 0, "do": "set_process", "node": "S2", "step_us": 40},
      {"at_ms": 1, "do": "set_process", "stall_per_million": 3, "stall_us": 4})";
  const sim::World world = world_after(7, actions);
  EXPECT(world.disk_settings(NodeId(1)) == sim::DiskSettings{.sync_min_us = 700, .syncs_lie = true});
  EXPECT(world.disk_settings(NodeId(2)) == sim::DiskSettings{.sync_min_us = 700});
  EXPECT(world.disk_settings(NodeId(3)) == sim::DiskSettings{});
  EXPECT(world.process_settings(NodeId(1)) == sim::ProcessSettings{0, 3, 4});
  EXPECT(world.process_settings(NodeId(2)) == sim::ProcessSettings{40, 3, 4});

  const sim::World released = world_after(6, actions);
  EXPECT(released.disk_settings(NodeId(1)) == sim::DiskSettings{});
  EXPECT(released.process_settings(NodeId(2)) == sim::ProcessSettings{0, 3, 4});
}

TEST_CASE("an action without a version follows the version of its world") {
  for (const int version : {6, 7}) {
    sim::World world = world_after(version, "");
    REQUIRE(world.apply(*parse_action(R"({"do": "set_disk", "full": true})", 3)).ok());
    EXPECT(world.disk_settings(NodeId(1)).sync_min_us == (version == 7 ? 700 : 0));
    EXPECT(world.apply(*parse_action(R"({"do": "set_link", "clogged": true})", 3)).ok() == (version == 7));
  }
}

TEST_CASE("set_link may name one end in every version") {
  for (const int version : {1, 6}) {
    const sim::World world = world_after(version, R"({"at_ms": 0, "do": "set_link", "from": "S3",
        "latency_min_us": 1, "latency_mean_us": 1, "loss_per_million": 77})");
    EXPECT(world.network().link(NodeId(3), NodeId(1)).loss_per_million == 77);
    EXPECT(world.network().link(NodeId(3), NodeId(2)).loss_per_million == 77);
    EXPECT(world.network().link(NodeId(1), NodeId(3)).loss_per_million == 0);
  }
}

TEST_CASE("actions that no world could carry out are refused when they are read") {
  const auto says = [](int version, const std::string& action, const char* words) {
    return refusal_in(version, R"({"at_ms": 0, )" + action + "}").contains(words);
  };
  const std::string lying_write = R"("do": "fail_disk", "node": "S1", "call": "write", "fault": "lie")";
  EXPECT(says(7, lying_write, R"("short_write" or "misdirected" for a write, got "lie")"));
  EXPECT(refusal_in(6, R"({"at_ms": 0, )" + lying_write + "}").empty());
  EXPECT(says(7, R"("do": "set_link", "from": "S1")", "needs at least one of"));
  EXPECT(says(6, R"("do": "set_link", "clogged": true)", "needs the field"));
  EXPECT(says(7, R"("do": "load", "count": 1, "key": ")" + std::string(kv::kMaxKeyBytes, 'k') + '"',
              "the number that a load appends"));
}

}  // namespace
}  // namespace raftarium::lab
