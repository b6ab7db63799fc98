// Automatic speed, in pictures of 1/60 s.

#include <algorithm>

#include "base/text.h"
#include "classroom/catalog/library.h"
#include "support/seeds.h"
#include "support/test.h"
#include "viz/actions/library.h"
#include "viz/actions/playback.h"
#include "viz/screen/timeline_source.h"

namespace raftarium::viz {
namespace {

struct AutoPlayer {
  explicit AutoPlayer(lab::Scenario scenario) : timeline(std::move(scenario)) {}
  explicit AutoPlayer(const std::string& cluster)
      : timeline(*lab::parse_scenario(
            "auto.json", R"({"raftarium": 8, "title": "T", "duration": "60s", "cluster": {"members": 3, )" +
                             cluster + "}}")) {}

  // Returns the real seconds that it takes.
  template <class Done>
  double play_until(const Done& done, std::int64_t stop_us = 0) {
    int pictures = 0;
    for (; !done() && pictures < 60 * 600; ++pictures)
      timeline.run_until(timeline.now_us() + playback.advance(1.0 / 60, &timeline, stop_us));
    return pictures / 60.0;
  }

  lab::Timeline timeline;
  Playback playback;
};

}  // namespace

TEST_SUITE("auto speed") {
  TEST_CASE("a message takes about a second, and a timeout less, whatever their lengths") {
    for (const char* cluster :
         {R"("latency_min": "1ms", "latency_mean": "0ms")",
          R"("latency_min": "20ms", "latency_mean": "0ms", "election_timeout": "10s")"}) {
      CAPTURE(std::string(cluster));
      AutoPlayer player(cluster);
      const auto& world = player.timeline.world();
      EXPECT(player.play_until([&] { return !world.flights().empty(); }) < 1.5);
      const std::int64_t arrival_us = world.flights().begin()->second.deliver_us;
      EXPECT(player.play_until([&] { return world.now_us() >= arrival_us; }) ==
             doctest::Approx(1).epsilon(0.1));

      // The same after the user has acted on a cluster at rest.
      player.timeline.seek_time(40'000'000);
      player.play_until([&] { return !world.flights().empty(); });
      sim::Command crash;
      crash.kind = sim::Command::Kind::Crash;
      crash.node = world.leader();
      REQUIRE(player.timeline.act(crash).ok());
      const std::size_t told = player.timeline.story(SIZE_MAX).size();
      EXPECT(player.play_until([&] { return player.timeline.story(SIZE_MAX).size() > told; }) < 3);
    }
  }

  TEST_CASE("after the leader's crash, the election timers race for about two seconds") {
    for (const char* timeout : {"150ms", "10s"}) {
      AutoPlayer player(base::text(R"("dialect": "paper", "election_timeout": ")", timeout, '"'));
      player.timeline.seek_time(40'000'000);
      const auto& world = player.timeline.world();
      REQUIRE(player.timeline.act({.kind = sim::Command::Kind::Crash, .node = world.leader()}).ok());
      const auto campaigns = [&](raft::NodeId id) {
        return world.process(id) == sim::ProcessState::Running &&
               world.member(id).status().soft_state.role == raft::Role::Candidate;
      };
      const std::vector<raft::NodeId> ids = world.members();
      EXPECT(player.play_until([&] { return std::ranges::any_of(ids, campaigns); }) >= 1.7);
    }
  }

  TEST_CASE("no scenario keeps anybody waiting for three seconds, or crawls") {
    for (const ScenarioInfo& info : test::some_of(library())) {
      if (info.kind != ScenarioInfo::Kind::Scenario || info.name == "new_cluster") continue;
      CAPTURE(info.name);
      AutoPlayer player(*classroom::built_in_scenario(info.name));
      const std::int64_t end_us = player.timeline.scenario().end_us();
      double longest_s = 0;
      double total_s = 0;
      while (player.timeline.now_us() < end_us && total_s < 600) {
        const std::uint64_t event = player.timeline.event_count();
        const double wait_s = player.play_until(
            [&] { return player.timeline.event_count() > event || player.timeline.now_us() >= end_us; },
            end_us);
        longest_s = std::max(longest_s, wait_s);
        total_s += wait_s;
      }
      EXPECT(longest_s <= 3);
      EXPECT(total_s < (info.name == "fifty_clients" ? 45 : 120));
    }
  }

  TEST_CASE("a search that finds nothing leaves the timeline alone") {
    TimelineSource source;
    source.open(lab::Timeline(*classroom::built_in_scenario("first_election")));
    source.seek_time(source.timeline().scenario().end_us());
    const lab::BranchView before = source.timeline().branches().front();
    EXPECT_FALSE(source.step_to_mark(Direction::Forward, ~0U).ok());
    EXPECT(source.timeline().now_us() == before.end_us);
    EXPECT(source.timeline().branches().front().end_us == before.end_us);
  }
}

}  // namespace raftarium::viz
