#include "hunt/goals/goal_search.h"

#include <string>

#include "hunts.h"
#include "lab/timeline/timeline.h"
#include "support/seeds.h"

namespace raftarium::hunt {
namespace {

constexpr GoalSearchLimits kBrief{.random_runs = 4, .states = 500, .shortening_steps = 300'000};
constexpr GoalSearchLimits kUntilFound{.shortening_steps = 300'000};

lab::Timeline session_at(sim::TimeUs time_us, const std::string& cluster, const std::string& actions = "") {
  lab::Scenario scenario = scenario_with(cluster, actions);
  scenario.duration_us = 2'000'000;
  lab::Timeline timeline(std::move(scenario));
  timeline.run_until(time_us);
  return timeline;
}

std::string answer_to(const std::string& wish, const lab::Timeline& timeline,
                      const GoalSearchLimits& limits) {
  const std::string request = wish + "\n" + lab::to_json(timeline.recording(false), false);
  return search_goal(request, [](const std::string&) { return true; }, limits);
}

// Plays the find on a new branch, as the screen does.
lab::Scenario follow_find(const std::string& wish, lab::Timeline& timeline,
                          const GoalSearchLimits& limits) {
  const std::string answer = answer_to(wish, timeline, limits);
  const auto find = lab::parse_scenario("find", answer);
  REQUIRE_MESSAGE(find.ok(), answer);
  if (!find->actions.empty()) timeline.branch_off(lab::journal_of(*find));
  timeline.run_until(find->duration_us);
  return *find;
}

bool has_text(const std::string& text, const std::string& part) { return text.contains(part); }

}  // namespace

TEST_CASE(
    "a goal search's find repeats on a branch, after the user's acts and beside the scenario's later actions") {
  lab::Timeline timeline =
      session_at(600'000, R"("members": 3)", R"({"at_ms": 900, "do": "put", "key": "y", "value": "1"})");
  REQUIRE(timeline.act({.kind = sim::Command::Kind::Put, .key = "x", .value = "5"}).ok());
  timeline.run_until(700'001);
  const lab::Scenario find = follow_find("Two leaders?", timeline, kUntilFound);
  EXPECT(goal("leaders == 2").holds(timeline.world()));
  EXPECT(timeline.branch() == 1);
  EXPECT(find.moments.size() == find.actions.size());
  EXPECT(find.actions.size() <= 3);

  lab::Timeline again(timeline.scenario());
  again.restore(timeline.kept()).finish();
  EXPECT(again.digest() == timeline.digest());
}

TEST_CASE("a goal search for two leaders ends with few actions, from any moment") {
  const auto step_us = static_cast<sim::TimeUs>(200'000 * test::kOneIn);
  for (sim::TimeUs time_us = 500'000; time_us < 1'500'000; time_us += step_us) {
    for (const char* cluster : {R"("members": 3)", R"("members": 5)"}) {
      lab::Timeline timeline = session_at(time_us, cluster);
      EXPECT_MESSAGE(follow_find("two leaders", timeline, kUntilFound).actions.size() <= 3, time_us,
                     cluster);
    }
  }
}

TEST_CASE("a goal search loses a write that only the leader has, and no committed one" *
          doctest::skip(test::kSanitized && test::is_brief())) {
  const std::string put = R"({"at_ms": 600, "do": "put", "key": "x", "value": "5", "through": "leader"})";
  lab::Timeline timeline = session_at(600'001, R"("members": 3)", put);
  EXPECT(has_text(answer_to("x=5 is lost", timeline, kBrief), "No log holds x=5"));
  const raft::NodeId leader = timeline.world().leader();
  const raft::Index before = timeline.world().member(leader).status().last_index;
  while (timeline.world().member(leader).status().last_index == before) timeline.step_event();
  const sim::TimeUs fresh_us = timeline.now_us() + 1;

  timeline.run_until(1'000'000);
  const std::string safe = answer_to("x = 5 is lost", timeline, kBrief);
  EXPECT(has_text(
      safe, "Found no schedule in which entry " + std::to_string(before.value() + 1) + " (x=5) is lost"));
  EXPECT(has_text(safe, "\n4 random runs"));

  timeline.seek_time(fresh_us);
  follow_find("the newest write is lost", timeline, kUntilFound);
  const std::string index = std::to_string(before.value() + 1);
  EXPECT(goal("any(commit >= " + index + " and term_at(" + index + ") > 1)").holds(timeline.world()));
}

TEST_CASE("a goal search breaks a rule if a bug is switched on") {
  lab::Timeline timeline = session_at(500'000, R"("members": 3, "bugs": ["log_not_compared"])");
  follow_find("any rule of Raft breaks", timeline, kUntilFound);
  EXPECT(!timeline.world().violations().empty());
  EXPECT(has_text(answer_to("anything", timeline, kBrief), "before the first violation"));
}

TEST_CASE("a goal search explores what no storm has found") {
  lab::Timeline timeline = session_at(500'000, R"("members": 3, "check_quorum": false)");
  const std::string other = timeline.world().leader() == raft::NodeId(1) ? "S2" : "S1";
  const lab::Scenario find = follow_find(other + " wins", timeline, {.random_runs = 0});
  EXPECT(goal(other + ".role == leader").holds(timeline.world()));
  EXPECT(has_text(find.description, "Clocks are stopped"));
  EXPECT(find.moments.size() == 1);
}

TEST_CASE("a goal search says what happens by itself, and what it cannot search for") {
  lab::Timeline timeline =
      session_at(500'000, R"("members": 3)", R"({"at_ms": 800, "do": "crash", "node": "leader"})");
  EXPECT(has_text(answer_to("S9 leads", timeline, kBrief), "S9"));
  EXPECT(has_text(answer_to("make it explode", timeline, kBrief), "Expected a goal like"));
  EXPECT(has_text(answer_to("leaders == 1", timeline, kBrief), "Already true"));
  EXPECT(
      has_text(search_goal("two leaders", [](const std::string&) { return true; }), "cannot be searched"));
  const lab::Scenario find = follow_find("no leader", timeline, kBrief);
  EXPECT(find.actions.empty());
  EXPECT(find.duration_us == 800'000);
}

TEST_CASE("a goal search does not claim all schedules if it has left out those with a failing disk") {
  const auto answer_with = [](const std::string& actions) {
    return answer_to("max_term == 99", session_at(10'000, R"("members": 3)", actions), kBrief);
  };
  EXPECT(has_text(answer_with(""), "All schedules"));
  const std::string answer =
      answer_with(R"({"at_ms": 0, "do": "fail_disk", "node": "S1", "call": "write", "fault": "error"})");
  EXPECT_MESSAGE((has_text(answer, "random runs") && !has_text(answer, "All schedules")), answer);
}

TEST_CASE("a goal search that is stopped claims only the storms that it has played") {
  const lab::Timeline timeline = session_at(500'000, R"("members": 3)");
  int asked = 0;
  const std::string answer = search_goal("a stale read\n" + lab::to_json(timeline.recording(false), false),
                                         [&](const std::string&) { return ++asked <= 2; });
  EXPECT(has_text(answer, "\n2 random runs"));
  EXPECT(!has_text(answer, "All schedules"));
}

}  // namespace raftarium::hunt
