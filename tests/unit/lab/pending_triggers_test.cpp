#include "lab/timeline/pending_triggers.h"

#include <array>
#include <string>
#include <utility>
#include <vector>

#include "base/prng.h"
#include "lab/timeline/run.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

Scenario with_triggers(const std::vector<std::string>& triggers) {
  std::string actions;
  for (const std::string& when : triggers)
    actions += (actions.empty() ? "" : ",") + (R"({"do": "heal_all", "when": )" + when + "}");
  auto parsed = parse_scenario(
      "s.json",
      R"({"raftarium": 8, "title": "T", "seed": 1, "duration": "9s", "actions": [)" + actions + "]}");
  REQUIRE_MESSAGE(parsed.ok(), parsed.error().message);
  return std::move(*parsed);
}

// Requests, snapshots and two more elections.
Run eventful_run() {
  auto parsed = parse_scenario("s.json", R"({"raftarium": 8, "title": "T", "seed": 4, "duration": "9s",
    "cluster": {"snapshot_entries": 7}, "actions": [
      {"at": "500ms", "do": "load", "key": "k", "keys": 100, "count": 100, "clients": 3, "every": "50ms"},
      {"at": "600ms", "do": "put", "key": "x", "value": "3"},
      {"at": "1s", "do": "crash", "node": "leader"}, {"at": "2s", "do": "restart", "node": "crashed"},
      {"at": "3s", "do": "isolate", "node": "leader"}, {"at": "4s", "do": "heal_all"}]})");
  REQUIRE_MESSAGE(parsed.ok(), parsed.error().message);
  return Run(std::make_shared<const Scenario>(std::move(*parsed)));
}

std::string with_number(std::string pattern, std::int64_t number) {
  return pattern.replace(pattern.find('#'), 1, std::to_string(number));
}

constexpr std::array kChainedTriggers{
    R"({"request_done": {"request": #}})",
    R"({"request_done": {"nth": #}})",
    R"({"committed": {"index": #}})",
    R"("request(#) != waiting")",
    R"("leaders == 1 and requests(committed) >= #")",
    R"("# < leader.commit")",
    R"x("any(role == leader and commit >= #)")x",
    R"("count(applied >= #) >= 3")",
    R"x("all(last == #)")x",
    R"("S2.value(\"k#\") != \"\"")",
    R"x("any(value(\"k#\") == \"2\")")x",
};

TEST_CASE("queued triggers fire exactly when trying each of them would") {
  std::vector<std::string> patterns(kChainedTriggers.begin(), kChainedTriggers.end());
  patterns.insert(
      patterns.end(),
      {R"({"committed": {"index": #, "node": "S2", "nth": 3}})", R"({"snapshot_made": {"index": #}})",
       R"({"leader_elected": {"term": #}})", R"({"candidate_stood": {"term": #, "nth": 2}})",
       R"({"stepped_down": {"term": #}})", R"({"message_sent": {"type": "MsgApp", "to": "S3", "nth": #}})",
       R"({"message_delivered": {"from": "S1", "nth": #}})", R"({"crashed": {"nth": #}})",
       R"("S2.last == # and time > 1s")", R"("time > 2s and requests(waiting) <= #")",
       R"("# > count(role == follower) and time > 1s")", R"("max_term >= # or S1.commit > 50")",
       R"("not S4.applied < #")", R"("S3.value(\"x\") == \"#\"")",
       R"("S1.role == leader and S1.term >= #")", R"("count(commit > #) <= 2 and time > 1s")",
       R"x("time > 1s and any(commit <= #)")x", R"("S1.value(\"k#\") == \"\"")"});
  std::vector<std::string> triggers;
  base::Prng prng(1);
  for (int round = 0; round < 20; ++round) {
    for (const std::string& pattern : patterns)
      triggers.push_back(with_number(pattern, prng.between(1, round % 2 == 0 ? 4 : 120)));
  }
  const Scenario scenario = with_triggers(triggers);
  PendingTriggers pending(scenario);
  std::vector<std::uint32_t> left;
  for (const Action& action : scenario.actions) left.push_back(action.when.value_or(Trigger()).nth);
  using Fired = std::vector<std::pair<std::size_t, std::uint64_t>>;
  std::size_t fired = 0;
  for (Run run = eventful_run(); run.world().now_us() < 5'000'000; run.step()) {
    if (run.world().events().empty()) continue;
    Fired expected;
    for (std::size_t i = 0; i < left.size(); ++i) {
      const auto& when = scenario.actions[i].when;
      if (left[i] == 0 || !when) continue;
      if (const auto message = when->pull(run.world(), left[i])) expected.emplace_back(i, *message);
    }
    Fired got;
    for (const FiredTrigger& one : pending.pull(run.world())) got.emplace_back(one.action, one.message);
    REQUIRE(got == expected);
    fired += got.size();
  }
  for (std::size_t i = 0; i < left.size(); ++i) EXPECT(pending.left(i) == left[i]);
  EXPECT(fired > triggers.size() / 2);
  EXPECT(fired < triggers.size());
}

TEST_CASE("triggers that are far from firing are not tried") {
  for (const char* pattern : kChainedTriggers) {
    CAPTURE(std::string(pattern));
    const auto tries_with = [&](int count) {
      std::vector<std::string> triggers;
      for (int i = 1; i <= count; ++i) triggers.push_back(with_number(pattern, i));
      const Scenario scenario = with_triggers(triggers);
      PendingTriggers pending(scenario);
      for (Run run = eventful_run(); run.world().now_us() < 2'000'000; run.step()) {
        if (!run.world().events().empty()) pending.pull(run.world());
      }
      return pending.tries();
    };
    const std::uint64_t tries = tries_with(120);
    EXPECT(tries > 0);
    EXPECT(tries_with(1200) == tries);
  }
}

}  // namespace
}  // namespace raftarium::lab
