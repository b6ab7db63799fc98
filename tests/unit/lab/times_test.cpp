// Times with units in scenarios, and the timers that are given in time instead of ticks.

#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "base/prng.h"
#include "lab/scenario/action.h"
#include "lab/scenario/scenario.h"
#include "lab/scenario/scenario_words.h"
#include "lab/timeline/play.h"
#include "sim/fields.h"
#include "support/test.h"

namespace raftarium::lab::with_units {
namespace {

base::Result<Scenario> read(const std::string& fields, int version = kScenarioVersion) {
  return parse_scenario("s.json", "{\"raftarium\": " + std::to_string(version) +
                                      R"(, "title": "T", "duration": "2s", )" + fields + "}");
}

Scenario parsed(const std::string& fields, int version = kScenarioVersion) {
  auto scenario = read(fields, version);
  REQUIRE_MESSAGE(scenario.ok(), scenario.error().message);
  return std::move(*scenario);
}

// The error without file, line and column.
std::string complaint(const std::string& fields) {
  const auto scenario = read(fields);
  return scenario ? "" : scenario.error().message.substr(scenario.error().message.find(": ") + 2);
}

constexpr const char* kWithUnits = R"(
  "cluster": {"latency_min": "1.5ms", "sync_mean": "250us", "own": {"S2": {"step_time": "1ms"}}},
  "actions": [{"at": "0.5s", "do": "jump", "node": "S1", "delay": "20 ms"},
              {"at": "600.001ms", "do": "set_process", "step_time": "5us"},
              {"when": "leaders == 1", "after": "50ms", "do": "heal_all"}],
  "expect": [{"eventually": "leaders == 1", "from": "1ms", "by": "1.9s"}, {"that": "leaders == 1", "at": "1.8s"}],
  "moments": [{"at": "1s", "name": "N", "say": "S"}])";
constexpr const char* kWithNumbers = R"(
  "cluster": {"latency_min_us": 1500, "sync_mean_us": 250, "own": {"S2": {"step_us": 1000}}},
  "actions": [{"at_ms": 500, "do": "jump", "node": "S1", "delay_us": 20000},
              {"at_us": 600001, "do": "set_process", "step_us": 5},
              {"when": "leaders == 1", "after_ms": 50, "do": "heal_all"}],
  "expect": [{"eventually": "leaders == 1", "from_ms": 1, "by_ms": 1900}, {"that": "leaders == 1", "at_ms": 1800}],
  "moments": [{"at_ms": 1000, "name": "N", "say": "S"}])";

TEST_CASE("times with units mean the same as numbers, and the version decides which form is written") {
  for (int version = 1; version <= kScenarioVersion; ++version) {
    CAPTURE(version);
    const std::string text = to_json(parsed(kWithUnits, version), false);
    EXPECT(text == to_json(parsed(kWithNumbers, version), false));
    EXPECT(text == to_json(parse_scenario("s.json", text).value(), false));
    const bool is_new = version >= 7;
    for (const char* part : {R"("duration":"2s")", R"("latency_min":"1.5ms")", R"("at":"600.001ms")",
                             R"("delay":"20ms")", R"("after":"50ms")", R"("by":"1.9s")"})
      EXPECT_MESSAGE((text.contains(part)) == is_new, part);
    for (const char* suffix : {"_us\"", "_ms\""}) EXPECT((!text.contains(suffix)) == is_new);
  }
}

TEST_CASE("every setting in microseconds also takes a unit") {
  std::size_t times = 0;
  for (const sim::Setting& setting : sim::settings()) {
    const std::string name = name_with_unit(setting.name);
    if (name.empty()) continue;
    ++times;
    CAPTURE(name);
    std::string fields = R"("cluster": {")" + name + R"(": "0.75s")";
    if (name.ends_with("_p99")) fields += ", \"" + name.substr(0, name.find('_')) + R"(_median": "1ms")";
    EXPECT(setting.get(parsed(fields + '}').cluster) == 750'000);
  }
  EXPECT(times >= 9);
}

TEST_CASE("every time of an action has a spelling with a unit that no other field has") {
  for (std::size_t kind = 0; kind < sim::kCommandKinds; ++kind) {
    std::set<std::string> taken{"do", "at", "when", "after", "step"};
    for (const sim::ActionField& has : sim::fields_of(static_cast<sim::Command::Kind>(kind))) {
      const std::string name = name_with_unit(has.field->name);
      EXPECT_MESSAGE(name.empty() == (has.field->type != sim::FieldType::Time), has.field->name);
      EXPECT(taken.insert(has.field->name).second);
      if (!name.empty()) EXPECT_MESSAGE(taken.insert(name).second, name);
    }
  }
  EXPECT(parse_action(R"({"do": "jump", "node": "S1", "delay": "2s"})", 3)->delay_us == 2'000'000);
}

TEST_CASE("a recorded action has both its step and the time of a process's step") {
  const Scenario scenario =
      parsed(R"("actions": [{"at": "1s", "step": 7, "do": "set_process", "step_us": 9}])");
  const Scenario again = parse_scenario("s.json", to_json(scenario, false)).value();
  EXPECT(again.actions.at(0).step == 7U);
  EXPECT(again.actions.at(0).command.process.step_us == 9);
  EXPECT(complaint(R"("actions": [{"at": "1s", "do": "set_process", "step": "9us"}])")
             .contains("\"step_time\""));
}

TEST_CASE("mistakes in times are explained") {
  const auto latency = [](const std::string& value) {
    return complaint(R"("cluster": {"latency_min": )" + value + "}");
  };
  const std::string where = "cluster.latency_min: expected ";
  EXPECT(latency("15") == where + R"(a time with a unit, such as "1.5s" or "150ms", got 15)");
  EXPECT(latency(R"("15")") == where + R"(a time with a unit, such as "1.5s" or "150ms", got "15")");
  EXPECT(latency(R"("15 sec")") == where + R"(one of the units us, ms, s, m and h, got "15 sec")");
  EXPECT(latency(R"("-1ms")") == where + R"(a time that is not negative, got "-1ms")");
  EXPECT(latency(R"("0.5us")") == where + R"(a whole number of microseconds, got "0.5us")");
  EXPECT(latency(R"("2m")") == where + R"(a time from 0s to 60s, got "2m")");
  EXPECT(latency(R"("1ms", "latency_min_us": 1000)") ==
         R"(cluster: expected one of "latency_min" and "latency_min_us", got both)");
  EXPECT(complaint(R"("duration_ms": 5)") == R"(expected one of "duration" and "duration_ms", got both)");
  EXPECT(complaint(R"("actions": [{"at_ms": "1s", "do": "heal_all"}])") ==
         R"(actions[0].at_ms: expected an integer, got "1s"; a time with a unit goes in "at")");
  EXPECT(complaint(R"("actions": [{"at": "3s", "do": "heal_all"}])") ==
         "actions[0].at: expected a moment within the scenario's 2.000 s");
  EXPECT(complaint(R"("actions": [{"at": "1s", "when": "leaders == 1", "do": "heal_all"}])") ==
         R"(actions[0]: "when" and "at" exclude each other)");
}

TEST_CASE("predicates compare the time with times") {
  const Played played = play(parsed(R"("expect": [
    {"that": "time == 1.5s and time_ms == 1500 and (time<1m30s) and 1s < time", "at": "1500ms"},
    {"never": "time > 1000001us", "by": "1.000001s"}])"),
                             {});
  EXPECT(played.ok);
  EXPECT_FALSE(play(parsed(R"("expect": [{"never": "time > 1s", "by": "1.000001s"}])"), {}).ok);
  for (const char* wrong : {"time > 1500", "time_ms > 1.5s", "leaders == 1s"})
    EXPECT(Predicate::parse(wrong).error().message.contains("as in time >= 1.5s"));
  EXPECT(Predicate::parse("time > 2sec").error().message ==
         R"(column 8: expected one of the units us, ms, s, m and h, got "2sec")");
  EXPECT_FALSE(Predicate::parse("request(1s) == committed").ok());
  EXPECT(Predicate::parse("leaders == 1and max_term == 2or leaders == 0").ok());
}

// The tick in milliseconds, then the ticks of the shortest and the longest election timeout and of the heartbeat.
using Ticks = std::tuple<sim::TimeUs, int, int, int>;
Ticks ticks_of(const sim::WorldConfig& config) {
  EXPECT(config.tick_us % 1000 == 0);
  return {config.tick_us / 1000, config.election_ticks, config.election_max_ticks, config.heartbeat_ticks};
}
Ticks ticks_of(const std::string& settings, std::uint64_t node = 1) {
  return ticks_of(parsed("\"cluster\": {" + settings + "}").cluster.of(raft::NodeId(node)));
}

TEST_CASE("the tick is the longest that divides the timers and leaves ten steps in the range") {
  EXPECT((ticks_of("") == Ticks{10, 15, 0, 5}));
  EXPECT((ticks_of(R"("election_timeout": "1s", "heartbeat": "100ms")") == Ticks{10, 100, 0, 10}));
  EXPECT((ticks_of(R"("election_timeout": ["150ms", "300ms"])") == Ticks{10, 15, 30, 5}));
  EXPECT((ticks_of(R"("election_timeout": ["150ms", "200ms"])") == Ticks{5, 30, 40, 10}));
  EXPECT((ticks_of(R"("election_timeout": ["150ms", "170ms"])") == Ticks{2, 75, 85, 25}));
  EXPECT((ticks_of(R"("election_timeout": ["150ms", "155ms"])") == Ticks{1, 150, 155, 50}));
  EXPECT((ticks_of(R"("election_timeout": ["150ms", "150ms"])") == Ticks{10, 15, 15, 5}));
  EXPECT((ticks_of(R"("election_timeout": "60ms")") == Ticks{5, 12, 0, 10}));
  EXPECT((ticks_of(R"("heartbeat": "75ms")") == Ticks{5, 30, 0, 15}));
  EXPECT((ticks_of(R"("tick": "100ms", "election_timeout": "1s", "heartbeat_ticks": 1)") ==
          Ticks{100, 10, 0, 1}));
}

TEST_CASE("a member's own timers leave the other timer and the other members alone") {
  const std::string own = R"("heartbeat": "20ms", "own": {"S2": {"election_timeout": ["150ms", "155ms"]}})";
  EXPECT((ticks_of(own, 1) == Ticks{10, 15, 0, 2}));
  EXPECT((ticks_of(own, 2) == Ticks{1, 150, 155, 20}));
  const std::string range =
      R"("election_timeout": ["200ms", "400ms"], "heartbeat": "50ms", "own": {"S1": )";
  EXPECT((ticks_of(range + R"({"election_timeout": "1s"}})") == Ticks{10, 100, 0, 5}));
  EXPECT((ticks_of(range + R"({"election_ticks": 50}})") == Ticks{10, 50, 0, 5}));
  EXPECT((ticks_of(range + R"({"tick": "5ms"}})") == Ticks{5, 40, 80, 10}));
  // Numbers of ticks scale with the member's tick, as they always did.
  EXPECT((ticks_of(R"("election_ticks": 20, "own": {"S1": {"tick": "5ms"}})") == Ticks{5, 20, 0, 5}));
}

TEST_CASE("timers are never rounded") {
  const auto about = [](const std::string& settings) {
    return complaint("\"cluster\": {" + settings + "}");
  };
  EXPECT(
      about(R"("tick": "10ms", "election_timeout": ["150ms", "155ms"])") ==
      "cluster.election_timeout: expected a multiple of the tick, 10ms, got 155ms; the nearest are 150ms and 160ms");
  EXPECT(
      about(R"("heartbeat": "2.5ms")") ==
      "cluster.heartbeat: expected a multiple of the shortest tick, 1ms, got 2.5ms; the nearest are 2ms and 3ms");
  EXPECT(about(R"("election_ticks": 20, "heartbeat": "5ms")") ==
         "cluster.heartbeat: expected a multiple of the tick, 10ms, got 5ms; the nearest is 10ms");
  EXPECT(
      about(R"("heartbeat": "20ms", "own": {"S1": {"tick": "3ms"}})") ==
      "cluster.own.S1: heartbeat: expected a multiple of the tick, 3ms, got 20ms; the nearest are 18ms and 21ms");
  EXPECT(
      about(R"("election_timeout": "2m")") ==
      R"(cluster.election_timeout: expected at most 10000 ticks of 10ms, got 120s; set a longer "tick")");
  EXPECT(
      about(R"("election_timeout": "30ms")") ==
      "cluster.election_timeout: expected a heartbeat that is shorter than the election timeout, got 50ms and 30ms");
  EXPECT(about(R"("election_timeout": ["2s", "1s"])") ==
         "cluster.election_timeout: expected the shorter time first, got 2s and 1s");
  EXPECT(about(R"("election_timeout": ["1s"])").contains("expected two times"));
  EXPECT(about(R"("election_timeout": [150, "1s"])").contains("election_timeout[0]: expected a time with"));
  EXPECT(about(R"("election_timeout": "1s", "election_ticks": 100)") ==
         R"(cluster: expected one of "election_timeout" and "election_ticks", got both)");
}

TEST_CASE("timers are written in time, with the tick only if another would be chosen") {
  const auto written = [](const std::string& settings) {
    const std::string text = to_json(parsed("\"cluster\": {" + settings + "}"), false);
    return text.substr(text.find("\"members\":5") + 11);
  };
  EXPECT(written("") == "}}");
  EXPECT(written(R"("election_timeout": ["150ms", "155ms"])") ==
         R"(,"election_timeout":["150ms","155ms"]}})");
  EXPECT(written(R"("election_ticks": 100)") == R"(,"election_timeout":"1s"}})");
  EXPECT(written(R"("tick_us": 20000)") ==
         R"(,"tick":"20ms","election_timeout":"300ms","heartbeat":"100ms"}})");
}

TEST_CASE("any timers of a cluster and its members are read back as they were written") {
  base::Prng prng(7);
  const auto change = [&](sim::WorldConfig& config) {
    const std::vector<sim::TimeUs> ticks{1000, 1500, 2000, 5000, 10'000, 100'000};
    if (prng.below(2) == 0) config.tick_us = ticks[prng.below(6)];
    if (prng.below(2) == 0) config.heartbeat_ticks = static_cast<int>(1 + prng.below(5));
    if (prng.below(2) == 0) config.election_ticks = static_cast<int>(6 + prng.below(25));
    if (prng.below(2) == 0) config.election_max_ticks = static_cast<int>(prng.below(60));
    if (config.election_max_ticks < config.election_ticks) config.election_max_ticks = 0;
  };
  const auto timers = [](const sim::WorldConfig& config) {
    return std::tuple(config.tick_us, config.election_ticks, config.election_max_ticks,
                      config.heartbeat_ticks);
  };
  for (int round = 0; round < 500; ++round) {
    Scenario scenario = parsed(R"("cluster": {"members": 3})");
    change(scenario.cluster);
    scenario.cluster.own = std::vector<sim::WorldConfig>(3, scenario.cluster);
    for (sim::WorldConfig& own : scenario.cluster.own) change(own);
    const std::string text = to_json(scenario, false);
    CAPTURE(text);
    const auto again = parse_scenario("s.json", text);
    REQUIRE_MESSAGE(again.ok(), again.error().message);
    EXPECT((timers(again->cluster) == timers(scenario.cluster)));
    for (raft::NodeId node(1); node.value() <= 3; ++node)
      EXPECT((timers(again->cluster.of(node)) == timers(scenario.cluster.of(node))));
  }
}

}  // namespace
}  // namespace raftarium::lab::with_units
