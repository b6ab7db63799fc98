// The cluster that a run has reached.

#include "lab/timeline/present_cluster.h"

#include <string>

#include "small_scenario.h"

namespace raftarium::lab {
namespace {

// The present cluster at the end of a scenario, after it has been through a file.
sim::WorldConfig cluster_after(const Scenario& scenario) {
  Timeline timeline(scenario);
  EXPECT(is_same_cluster(cluster_now(timeline), scenario.cluster));
  timeline.run_until(scenario.duration_us);
  const Scenario next{.title = "T", .cluster = cluster_now(timeline), .duration_us = 1'000'000};
  const base::Status valid = sim::check(next.cluster);
  REQUIRE_MESSAGE(valid.ok(), valid.error().message);
  return saved_and_read(next).cluster;
}

TEST_CASE("the present cluster has the servers of the configuration, with their sites and own settings") {
  const Scenario scenario =
      changed_by(small_scenario("", R"({"at": "1s", "do": "remove_server", "node": "S1"},
                                                             {"at": "1s", "do": "remove_server", "node": "S3"})"),
                 "sites=a,b,c,d,b\nround_trips=2ms\nS4.pre_vote=false");
  const sim::WorldConfig now = cluster_after(scenario);
  EXPECT(now.members == 3);
  EXPECT(now.spares.empty());
  EXPECT(setting_value(now, "sites") == "b, d, b");
  EXPECT(now.of(raft::NodeId(1)).pre_vote);
  EXPECT_FALSE(now.of(raft::NodeId(2)).pre_vote);
}

TEST_CASE("the present cluster keeps names and unused spares, and has added servers") {
  const sim::WorldConfig now = cluster_after(
      small_scenario(R"("members": ["ann", "bob", "cy"])", R"({"at": "1s", "do": "add_server"},
                        {"at": "2s", "do": "remove_server", "node": "ann"})"));
  EXPECT(now.members == 3);
  EXPECT(now.names.of(raft::NodeId(1)) == "bob");
  EXPECT(now.names.of(raft::NodeId(3)) == "S3");
  const Scenario idle = small_scenario(R"("spares": ["S5", "S4"], "learners": ["S3"])");
  EXPECT(setting_differences(cluster_after(idle), idle.cluster).empty());
}

TEST_CASE("the present cluster has the settings that were rolled out, but no fault of a single link") {
  const Scenario scenario = small_scenario("", R"({"at": "1s", "do": "configure", "pre_vote": false},
      {"at": "1s", "do": "set_link", "latency_min": "2ms", "latency_mean": "0s"},
      {"at": "1s", "do": "set_link", "from": "S1", "to": "S2", "loss_per_million": 5})");
  const sim::WorldConfig now = cluster_after(scenario);
  EXPECT(describe_differences(now, scenario.cluster) == "PreVote off, latency 2 ms");
  EXPECT(now.own.empty());
}

}  // namespace
}  // namespace raftarium::lab
