// An action or a named moment keeps its place among the events of its instant.

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "base/prng.h"
#include "lab/scenario/validation.h"
#include "lab/timeline/play.h"
#include "lab/timeline/replay_settings.h"
#include "small_scenario.h"
#include "support/seeds.h"

namespace raftarium::lab {
namespace {

constexpr sim::TimeUs kBroadcastUs = 555'371;  // S1's four RequestVotes arrive

base::Result<Scenario> fixed_latency(const std::string& more = "") {
  return parse_scenario("five.json",
                        R"({"raftarium": 8, "title": "Five", "seed": 1, "duration": "2s", "cluster": {
    "election_timeout": ["400ms", "900ms"], "heartbeat": "200ms", "pre_vote": false, "latency_min": "80ms",
    "latency_mean": "0s", "request_timeout": "1s"})" +
                            more + '}');
}

void act_by_hand(Timeline& timeline, sim::Command::Kind kind, std::initializer_list<unsigned> servers) {
  for (const unsigned server : servers)
    REQUIRE(timeline.act({.kind = kind, .node = raft::NodeId(server)}).ok());
}

// S2 and S3 have voted, so S1 wins although three servers crash.
Timeline crashed_between_votes() {
  Timeline timeline(fixed_latency().value());
  timeline.seek_event(3);
  REQUIRE(timeline.now_us() == kBroadcastUs);
  act_by_hand(timeline, sim::Command::Kind::Crash, {5, 4, 3});
  timeline.run_until(2'000'000);
  REQUIRE_FALSE(timeline.leader_changes().empty());
  return timeline;
}

// What happens in the instant of the broadcast: "2" for a delivery to S2, "x2" for its crash.
std::string broadcast_in(const Scenario& scenario) {
  Timeline timeline(saved_and_read(scenario));
  timeline.run_until(kBroadcastUs - 1);
  std::string all;
  for (timeline.step_event(); timeline.now_us() == kBroadcastUs; timeline.step_event()) {
    const sim::Event& event = timeline.world().events().front();
    if (event.kind != sim::Event::Kind::Lost)
      all += (event.kind == sim::Event::Kind::Acted ? " x" : " ") + std::to_string(event.node.value());
  }
  return all;
}

std::string whole_story_of(const Scenario& scenario) {
  std::string story;
  play(scenario, [&](const StoryLine& line) { story += line.what + ' ' + line.why + '\n'; });
  return story;
}

void act_at_random(Timeline& timeline, base::Prng& prng) {
  using Does = sim::Command::Kind;
  constexpr std::array kKinds{Does::Put,   Does::Read,      Does::Crash,   Does::Restart, Does::Timeout,
                              Does::Pause, Does::Resume,    Does::Drop,    Does::Deliver, Does::Duplicate,
                              Does::Delay, Does::AddServer, Does::Isolate, Does::HealAll};
  sim::Command command{.kind = kKinds.at(prng.below(kKinds.size()))};
  if (sim::is_about_message(command.kind)) {
    for (const auto& flight : timeline.world().flights()) {
      if (command.message == 0 || prng.below(2) == 0) command.message = flight.first;
    }
    if (command.kind == Does::Delay) command.delay_us = 80'000;
  } else if (sim::is_of_clients(command.kind)) {
    command.key = "x";
  } else if (command.kind != Does::AddServer && command.kind != Does::HealAll) {
    command.node = raft::NodeId(1 + prng.below(3));
  }
  if (timeline.world().check(command)) REQUIRE(timeline.act(command).ok());
}

TEST_SUITE("place") {
  TEST_CASE("a script plays like its branch, however many actions and edits crowd into its instants") {
    constexpr std::array kChanges{"latency_min=0s", "latency_min=80ms",      "latency_min=10ms",
                                  "members=3",      "pre_vote=true",         "sync_min=10ms",
                                  "step_time=1ms",  "request_timeout=200ms", "dialect=paper"};
    const test::Seeds seeds = test::seeds_of("RAFTARIUM_PLACE_SEEDS", {1, 60 / test::kOneIn});
    for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
      base::Prng prng(seed);
      Timeline timeline(fixed_latency().value());
      for (int round = 0; round < 5; ++round) {
        timeline.seek_event(prng.below(20));
        for (int left = 12; left > 0; --left) {
          if (prng.below(2) == 0) timeline.step_event();
          if (prng.below(4) == 0)
            timeline.run_until(timeline.now_us() + 80'000 * prng.below(3), prng.below(90));
          if (prng.below(2) == 0) act_at_random(timeline, prng);
        }
        timeline.run_until(timeline.now_us() + 200'000);
        Timeline again(timeline.script());
        again.run_until(timeline.now_us());
        REQUIRE_MESSAGE(again.digest() == timeline.digest(), "seed ", seed, ": ",
                        to_json(timeline.recording(false), false), "\n", to_json(again.scenario(), false));
        timeline.rewrite(changed_by(again.scenario(), kChanges.at(prng.below(kChanges.size()))));
      }
    }
  }

  TEST_CASE("crashes between simultaneous deliveries stay there in a file, and with an unused setting") {
    const Timeline timeline = crashed_between_votes();
    EXPECT(broadcast_in(timeline.script()) == " 2 3 x5 x4 x3");
    EXPECT(play(saved_and_read(timeline.script()), {}).digest == timeline.digest());
    const ChangedScenario changed =
        with_given_settings(timeline.recording(false), {"", {"request_timeout=2s"}}).value();
    EXPECT(play(changed.scenario, {}).digest == timeline.digest());
  }

  TEST_CASE("a place survives the loss of an earlier event or action of its instant") {
    Scenario script = crashed_between_votes().script();
    script.actions.front() = {{.kind = sim::Command::Kind::Isolate, .node = raft::NodeId(2)}, 1000};
    EXPECT(broadcast_in(script) == " 3 x4 x3 5");
  }

  TEST_CASE("an action whose event is gone keeps its time, is reported, and returns with the event") {
    const Scenario slower = replay_with_settings(crashed_between_votes(), "latency_min=90ms").value();
    const std::string told =
        "\"crash S5\" keeps its time, but the run has changed: it used to come right after a message from S1 to S3";
    EXPECT(slower.warnings == std::vector{told});
    EXPECT(whole_story_of(slower).contains(told));
    EXPECT(broadcast_in(slower) == " x5 x4 x3");
    EXPECT(replay_with_settings(Timeline(slower), "request_timeout=2s")->warnings.empty());
    EXPECT(broadcast_in(replay_with_settings(Timeline(slower), "latency_min=80ms").value()) ==
           " 2 3 x5 x4 x3");
  }

  TEST_CASE("an action by hand stays between two actions of the scenario") {
    Timeline timeline(crashed_between_votes().script());
    timeline.seek_event(4);
    act_by_hand(timeline, sim::Command::Kind::Crash, {2});
    EXPECT(broadcast_in(timeline.script()) == " 2 3 x5 x2 x4 x3");
  }

  TEST_CASE("the story tells each moment at its place, whatever their order in the file") {
    const std::string story = whole_story_of(fixed_latency(R"(,
      "actions": [{"at": "1s", "do": "put", "key": "marker", "value": "1"}],
      "moments": [{"at": "1s", "follows": {"event": "start", "actions": 1}, "name": "Later", "say": "."},
                  {"at": "1s", "follows": {"event": "start"}, "name": "Earlier", "say": "."}])")
                                                 .value());
    EXPECT(story.find("Earlier") < story.find("marker"));
    EXPECT(story.find("marker") < story.find("Later"));
    EXPECT(story.contains("Later"));
  }

  TEST_CASE("a recording replays at any frame rate, even while every server is down") {
    Timeline timeline(fixed_latency().value());
    act_by_hand(timeline, sim::Command::Kind::Crash, {1, 2, 3, 4, 5});
    while (timeline.now_us() < 100'000) timeline.run_until(timeline.now_us() + 333);
    act_by_hand(timeline, sim::Command::Kind::Restart, {1, 2, 3});
    timeline.run_until(2'000'000);
    EXPECT(play(timeline.recording(false), {}).digest == timeline.digest());
    Timeline again(timeline.original());
    again.revert(timeline.state()).finish();
    EXPECT(again.digest() == timeline.digest());
  }

  TEST_CASE("an edited script is refused with its first mistake, and without a line") {
    Scenario script = crashed_between_votes().script();
    EXPECT(validate(script).ok());
    for (Action& action : script.actions) action.step = 1;
    EXPECT(validate(script).error().message == R"(actions[0]: "follows" and "step" exclude each other)");
  }

  TEST_CASE("a wrong place is refused with its field") {
    for (const auto& wrong : {std::pair{"2", "follows: expected an object"},
                              {R"({"event": "vote"})", "expected one of start, tick, message"},
                              {R"({"event": "message", "from": "S1"})", "\"to\" is missing"},
                              {R"({"event": "start", "actions": 1})", "follows.actions: unknown field"},
                              {R"({"event": "start"}, "step": 3)", "exclude each other"}}) {
      const auto read = fixed_latency(R"(, "actions": [{"at": "1s", "do": "heal_all", "follows": )" +
                                      std::string(wrong.first) + "}]");
      REQUIRE_FALSE(read.ok());
      EXPECT_MESSAGE(read.error().message.contains(wrong.second), read.error().message);
    }
  }
}

}  // namespace
}  // namespace raftarium::lab
