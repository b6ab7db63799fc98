#include "classroom/quiz/trial.h"

#include "exhaustive.h"
#include "support/test.h"

namespace raftarium::classroom {

namespace {

using Kind = sim::Command::Kind;
constexpr raft::NodeId kS1{1};
constexpr raft::NodeId kS3{3};

const char* const kThree = R"({"raftarium": 2, "title": "Three", "seed": 3, "duration_ms": 5000,
  "cluster": {"members": 3}, "actions": [{"at_ms": 700, "do": "put", "key": "x", "value": "1"}]})";

}  // namespace

TEST_CASE("A trial can be repeated on a timeline, to the last bit") {
  lab::Timeline timeline(*lab::parse_scenario("three.json", kThree));
  timeline.run_until(1'000'000);
  const std::uint64_t before = timeline.digest();
  Trial trial(timeline.world());
  REQUIRE(trial.act(act(Kind::Crash, timeline.world().leader())));
  trial.lose_messages();
  const raft::NodeId next = timeline.world().leader() == kS3 ? kS1 : kS3;
  REQUIRE(trial.wins(next));
  EXPECT(timeline.digest() == before);

  play(timeline, trial.demonstration());
  EXPECT(timeline.world().leader() == next);
  EXPECT(timeline.digest() == trial.demonstration().digest);
}

TEST_CASE("A trial ends when it is done or out of time") {
  lab::Timeline timeline(*lab::parse_scenario("three.json", kThree));
  Trial trial(timeline.world());
  EXPECT(trial.run(2'000'000, [](const sim::World& world) { return world.leader() != raft::kNone; }));
  const sim::TimeUs elected_us = trial.world().now_us();
  EXPECT(elected_us < 2'000'000);
  EXPECT_FALSE(trial.run(1000, [](const sim::World& world) { return world.leader() == raft::kNone; }));
  EXPECT(trial.world().now_us() >= elected_us + 1000);
  EXPECT_FALSE(trial.act(act(Kind::Restart, kS1)));
  EXPECT(trial.demonstration().acts.empty());
}

}  // namespace raftarium::classroom
