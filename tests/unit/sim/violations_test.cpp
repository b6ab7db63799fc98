// Violations are listed once, with the time and number of repetitions. Their number is limited, and the gravest come
// first.

#include "sim/violations.h"

#include "checkers_history.h"
#include "support/test.h"
#include "worlds.h"

namespace raftarium::sim::testing {

namespace {

Violation broken(Property property, std::uint64_t event, std::uint64_t about = 1) {
  Violation violation;
  violation.property = property;
  violation.time_us = static_cast<TimeUs>(1000 * event);
  violation.event = event;
  violation.nodes = {kS1};
  violation.about = about;
  return violation;
}

const Violation* find(const World& world, Property property) {
  for (const Violation& violation : world.violations()) {
    if (violation.property == property) return &violation;
  }
  return nullptr;
}

// Crashes all members at once; those in `replaced` get empty disks.
void lose(World& world, const std::vector<raft::NodeId>& replaced) {
  for (const raft::NodeId node : world.members()) apply(world, act(Kind::Crash, node));
  for (const raft::NodeId node : replaced) apply(world, act(Kind::Wipe, node));
}

}  // namespace

TEST_CASE("a repeated violation is listed once, with its last time and its number") {
  Violations violations;
  violations.add(broken(Property::ElectionSafety, 3));
  for (std::uint64_t event = 4; event <= 1000; ++event) {
    violations.add(broken(Property::ElectionSafety, event));
  }
  violations.add(broken(Property::ElectionSafety, 1001, 2));
  REQUIRE(violations.all().size() == 2);
  const Violation& first = violations.all().front();
  EXPECT(first.event == 3);
  EXPECT(first.time_us == 3000);
  EXPECT(first.last_event == 1000);
  EXPECT(first.last_us == 1'000'000);
  EXPECT(first.times == 998);
  EXPECT(violations.all().back().times == 1);
  EXPECT(violations.all().back().last_us == 1'001'000);
  EXPECT(violations.unlisted() == 0);
}

TEST_CASE("many violations of one property use limited memory and do not hide others") {
  Violations violations;
  for (std::uint64_t i = 1; i <= 5000; ++i) violations.add(broken(Property::LogMatching, i, i));
  EXPECT(violations.all().size() == Violations::kMaxOfOneProperty);
  EXPECT(violations.unlisted() == 5000 - Violations::kMaxOfOneProperty);
  violations.add(broken(Property::AcknowledgedWrite, 5001));
  EXPECT(violations.all().size() == Violations::kMaxOfOneProperty + 1);
}

TEST_CASE(
    "violations are listed by gravity: lost writes, wrong answers to clients, then the rest by time") {
  const auto sorted =
      gravest_first({broken(Property::ElectionSafety, 1), broken(Property::Linearizability, 2),
                     broken(Property::OneVote, 3), broken(Property::AcknowledgedWrite, 4)});
  REQUIRE(sorted.size() == 4);
  EXPECT(sorted[0].property == Property::AcknowledgedWrite);
  EXPECT(sorted[1].property == Property::Linearizability);
  EXPECT(sorted[2].property == Property::ElectionSafety);
  EXPECT(sorted[3].property == Property::OneVote);
}

TEST_CASE("two leaders in one term do not hide a write that is lost later") {
  WorldConfig config{.seed = 1, .members = 3};
  config.check_quorum = false;  // so that S1 goes on leading
  World world = make(config);
  apply(world, act(Kind::Timeout, kS1));
  run_for(world, kSecond / 2);
  apply(world, put("x", "old"));
  run_for(world, kSecond / 2);
  apply(world, act(Kind::Isolate, kS1));
  for (const Kind kind : {Kind::Crash, Kind::Wipe}) {
    for (const raft::NodeId node : {kS2, kS3}) apply(world, act(kind, node));
  }
  run_for(world, kSecond / 5);  // until no heartbeat in flight can tell them of term 1
  std::size_t told = 0;
  apply(world, act(Kind::Restart, kS2));
  apply(world, act(Kind::Restart, kS3));
  apply(world, act(Kind::Timeout, kS2));
  for (const Event& event : watch(world, 2 * kSecond)) told += event.kind == Event::Kind::Violated ? 1 : 0;
  apply(world, put("x", "new", kS2));
  for (const Event& event : watch(world, 2 * kSecond)) told += event.kind == Event::Kind::Violated ? 1 : 0;
  for (const Property property :
       {Property::ElectionSafety, Property::AcknowledgedWrite, Property::Linearizability}) {
    CAPTURE(describe(property));
    REQUIRE_MESSAGE(find(world, property) != nullptr, violations(world));
  }
  EXPECT(find(world, Property::ElectionSafety)->times > 10);
  EXPECT(find(world, Property::ElectionSafety)->last_us > 3 * kSecond);
  EXPECT(world.violations().size() < 15);
  EXPECT(told <= world.violations().size());
}

TEST_CASE("a single replaced disk without consequences is no violation") {
  World world = elected(3);
  apply(world, put("x", "1"));
  run_for(world, kSecond);
  const raft::NodeId node = follower(world);
  apply(world, act(Kind::Crash, node));
  apply(world, act(Kind::Wipe, node));
  run_for(world, kSecond);
  apply(world, act(Kind::Restart, node));
  run_for(world, 2 * kSecond);
  EXPECT_MESSAGE(violations(world).empty(), violations(world));
}

TEST_CASE("replaced disks of a majority: it has lost committed entries and its term") {
  World world = elected(3);
  apply(world, put("x", "1"));
  run_for(world, kSecond);
  lose(world, {kS1, kS2});
  // Members that are down do no harm, and S3 still has the entry.
  EXPECT_MESSAGE(violations(world).empty(), violations(world));
  apply(world, act(Kind::Restart, kS1));
  apply(world, act(Kind::Restart, kS2));
  const Violation* durability = find(world, Property::Durability);
  REQUIRE_MESSAGE(durability != nullptr, violations(world));
  EXPECT(durability->nodes == std::vector<raft::NodeId>{kS1, kS2});
  EXPECT(
      durability->why ==
      "entry 2 of term 1 was committed, but is lost with the disks of S1, S2: they are a majority, and can elect a "
      "leader without it");
  const Violation* term = find(world, Property::MonotonicTerm);
  REQUIRE_MESSAGE(term != nullptr, violations(world));
  EXPECT(term->nodes == std::vector<raft::NodeId>{kS1, kS2});
  EXPECT(term->times == 2);
  EXPECT(find(world, Property::AcknowledgedWrite) == nullptr);
}

TEST_CASE("replaced disks of all members: the last copy of an acknowledged write is gone") {
  World world = elected(3);
  apply(world, put("x", "1"));
  run_for(world, kSecond);
  lose(world, {kS1, kS2, kS3});
  REQUIRE(world.violations().size() == 1);
  const Violation& lost = world.violations().front();
  EXPECT(lost.property == Property::AcknowledgedWrite);
  EXPECT_MESSAGE(
      lost.why.contains(" answered request 1 as of entry 2, and its last copy is lost with the disk of S3"),
      lost.why);
}

TEST_CASE("a late acknowledgement to an old leader, of an entry that was overwritten since, is harmless") {
  // The disk of S3 holds a log up to kDurable and is in term 3.
  History history;
  history.term(3, 3);
  EXPECT(history.answers_append_in(3, 1, 2, History::kDurable + 1).violations().empty());
  EXPECT(history.answers_append_in(3, 1, 3, History::kDurable + 1).violations() ==
         "durability: S3 acknowledges entry 22 to S1, but after a crash its log would end at 21");
}

}  // namespace raftarium::sim::testing
