// The outcome of a scenario's actions, and how results report it.

#include "lab/timeline/action_tracker.h"

#include <string>

#include "lab/timeline/play.h"
#include "lab/timeline/timeline.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

Played played(const std::string& actions, const std::string& more = "", int duration_ms = 2000,
              int version = 1) {
  auto scenario = parse_scenario("s.json", "{\"raftarium\": " + std::to_string(version) +
                                               R"(, "title": "T", "seed": 7, "cluster": {"members": 3},
    "duration_ms": )" + std::to_string(duration_ms) +
                                               R"(, "actions": [)" + actions + "]" + more + "}");
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  return play(*scenario, {});
}

// Returns why the scenario's only failing action did not take place.
std::string why_not(const std::string& actions) {
  const Played all = played(actions);
  REQUIRE(all.undone.size() == 1);
  EXPECT_FALSE(all.ok);
  REQUIRE_FALSE(all.verdicts.empty());
  EXPECT_FALSE(all.verdicts.back().met);
  EXPECT(all.verdicts.back().why.contains(all.undone.front().why));
  return all.undone.front().what + ": " + all.undone.front().why;
}

TEST_CASE("a timeline lists an operation as undone until it has finished") {
  auto scenario = parse_scenario("s.json", R"({"raftarium": 8, "title": "T", "duration": "2s",
    "actions": [{"at": "1s", "do": "add_server"}, {"at": "1001ms", "do": "crash", "node": "S6"}]})");
  REQUIRE(scenario.ok());
  Timeline timeline(*scenario);
  timeline.run_until(2'000'000);
  REQUIRE(timeline.undone().size() == 1);
  EXPECT(timeline.undone().front().why == "it still waits for S6 to catch up, but S6 is down");
  REQUIRE(timeline.act({.kind = sim::Command::Kind::Restart, .node = raft::NodeId(6)}).ok());
  timeline.run_until(3'000'000);
  EXPECT(timeline.undone().empty());
}

TEST_CASE("a scenario fails if one of its actions does not take place") {
  EXPECT(why_not(R"({"when": {"leader_elected": {"term": 99}}, "do": "crash", "node": "leader"})") ==
         "crash the leader: its trigger never fired");
  EXPECT(why_not(R"({"when": {"leader_elected": {"nth": 2}}, "do": "heal_all"})") ==
         "heal_all: its trigger fired 1 times out of 2");
  EXPECT(why_not(R"({"when": "leaders == 1", "after_ms": 5000, "do": "heal_all"})") ==
         "heal_all: it is due after the end at 2.000 s");
  EXPECT(why_not(R"({"at_ms": 1, "do": "crash", "node": "S1"}, {"at_ms": 1, "do": "crash", "node": "S2"},
                    {"at_ms": 2, "do": "crash", "node": "leader"})") ==
         "crash the leader: it waited until the end: crash: there is no leader");
  EXPECT(why_not(R"({"at_ms": 100, "do": "restart", "node": "S1"})") ==
         "restart S1: restart: S1 is not crashed");
  EXPECT(
      why_not(R"({"at_ms": 1, "do": "crash", "node": "S1"}, {"at_ms": 2, "do": "crash", "node": "S1"})") ==
      "crash S1: crash: S1 is crashed already");
}

TEST_CASE("from version 3 on, a disk fault that never happens did not take place") {
  const std::string fails =
      R"({"at_ms": 1000, "do": "fail_disk", "node": "leader", "call": "read", "fault": "error"})";
  const Played never = played(fails, "", 2000, 3);
  EXPECT_FALSE(never.ok);
  REQUIRE(never.undone.size() == 1);
  EXPECT(never.undone[0].why.find(
             "'s disk had no read after it: a disk is read only when its server starts") == 2);
  EXPECT(played(fails, "", 2000, 2).ok);
  const Played happens = played(
      fails +
          R"(, {"at_ms": 1200, "do": "crash", "node": "leader"}, {"at_ms": 1300, "do": "restart", "node": "crashed"})",
      "", 2000, 3);
  EXPECT(happens.undone.empty());
}

TEST_CASE("a tear_write that tears nothing did not take place") {
  const auto why = [](const std::string& more) {
    const Played all = played(R"({"at_ms": 0, "do": "timeout", "node": "S1"},
      {"at_ms": 1000, "do": "tear_write", "node": "S1"})" +
                                  more,
                              "", 2000, 8);
    EXPECT(all.ok == all.undone.empty());
    return all.undone.empty() ? std::string() : all.undone.front().why;
  };
  const std::string put = R"(, {"do": "put", "key": "x", "value": "1", "through": "S1", "at_ms": )";
  EXPECT(why("") == "S1 wrote no entry after it");
  EXPECT(why(put + "1970}") == "S1 was still syncing at the end");
  EXPECT(why(R"(, {"at_ms": 1100, "do": "crash", "node": "S1"})") == "S1 stopped without a torn entry");
  EXPECT(why(put + "1100}").empty());
  EXPECT(why(put + R"(1100}, {"at_ms": 1500, "do": "restart", "node": "S1"})").empty());
}

TEST_CASE("an action that Raft's rules refuse did take place, and its outcome is reported") {
  const Played all =
      played(R"({"at_ms": 1000, "do": "reconfigure", "remove": ["S3"], "through": "follower"},
    {"at_ms": 1500, "do": "leave_joint"})");
  EXPECT(all.ok);
  EXPECT(all.undone.empty());
  REQUIRE_FALSE(all.refused.empty());
  EXPECT(all.refused.back().action == 2);
}

TEST_CASE("actions that a nemesis cannot perform do not fail the scenario") {
  const Played all = played(R"({"at_ms": 100, "do": "nemesis", "faults": ["crash", "pause", "delay"],
    "strikes": 60, "between_us": 20000, "lasts_us": 100000})");
  EXPECT(all.ok);
  EXPECT(all.undone.empty());
}

TEST_CASE("a stale read is one violation, which the search of the histories explains too") {
  // S1 leads with a nearly stopped clock and is cut off. S2 leads the others and takes a write.
  const std::string actions = R"({"at_ms": 50, "do": "timeout", "node": "S1"},
    {"at_ms": 800, "do": "put", "key": "x", "value": "1"},
    {"at_ms": 1400, "do": "drift", "node": "S1", "drift_ppm": -990000},
    {"at_ms": 1500, "do": "isolate", "node": "S1"},
    {"at_ms": 3000, "do": "put", "key": "x", "value": "2", "through": "S2"},
    {"when": {"request_done": {"request": 2}}, "after_ms": 5, "do": "read", "key": "x", "mode": "lease",
     "through": "S1"})";
  for (const bool expected : {false, true}) {
    const Played all = played(actions,
                              std::string(R"(, "expect": [{"eventually": ")") +
                                  (expected ? "violations > 0" : "leaders > 0") + R"(", "by_ms": 6000}])",
                              6000);
    CAPTURE(expected);
    EXPECT(all.ok == expected);
    REQUIRE(all.violations.size() == 1);
    EXPECT(all.violations[0].property == sim::Property::Linearizability);
    EXPECT(all.verdicts.back().why.starts_with("request 2 (write x=2) was acknowledged before "
                                               "request 3 (read x=1, version 1) was called") == !expected);
    REQUIRE(all.causes.size() == 1);
    EXPECT_FALSE(all.causes[0].empty());
  }
}

}  // namespace
}  // namespace raftarium::lab
