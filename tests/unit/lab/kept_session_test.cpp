// A stored session is restored exactly, on every branch. A damaged one is refused.

#include "lab/timeline/kept_session.h"

#include <random>

#include "lab/timeline/timeline.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

using Kind = sim::Command::Kind;

Scenario scenario() {
  auto parsed = parse_scenario(
      "s.json",
      R"({"raftarium": 2, "title": "T", "seed": 9, "duration_ms": 60000, "cluster": {"members": 3},
          "actions": [{"at_ms": 700, "do": "put", "key": "a", "value": "1"}],
          "expect": [{"eventually": "leaders == 1"}]})");
  REQUIRE_MESSAGE(parsed.ok(), parsed.error().message);
  return std::move(*parsed);
}

// Describes the position, and where each branch ends and leaves its parent. Branches are named, because their numbers
// may change.
std::string told(Timeline& t) {
  const BranchId here = t.branch();
  const std::uint64_t event = t.event_count();
  const sim::TimeUs time_us = t.now_us();
  std::string all =
      std::to_string(time_us) + " " + std::to_string(event) + " " + std::to_string(t.digest());
  const std::vector<BranchView> branches = t.branches();
  for (const BranchView& b : branches) {
    t.switch_branch(b.id);
    t.seek_event(b.end_event);
    const auto parent = std::ranges::find(branches, b.parent, &BranchView::id);
    all += "\n" + b.name + " of " + parent->name + " until " + std::to_string(b.end_us) + ", event " +
           std::to_string(b.end_event) + ", " + std::to_string(t.digest()) + ", " +
           std::to_string(t.marks().size()) + " marks, " + std::to_string(t.story(10'000).size()) +
           " lines";
  }
  t.switch_branch(here);
  t.seek_event(event);
  if (t.now_us() < time_us) t.run_until(time_us);
  return all;
}

Timeline again(Timeline& t) {
  const KeptSession session{"s", true, false, t.root_scenario(), t.kept(), {}, "returning_server"};
  const auto read = read_session("kept", to_json(session));
  REQUIRE_MESSAGE(read.ok(), read.error().message);
  EXPECT(read->name == "s");
  EXPECT(read->built_in);
  EXPECT(read->exercise == "returning_server");
  EXPECT(to_json(read->scenario, false) == to_json(t.root_scenario(), false));
  Timeline back(read->scenario);
  back.restore(read->branches).finish();
  EXPECT(back.digest() == read->branches.digest);
  // A pause after each step changes nothing.
  Timeline in_parts(read->scenario);
  Resumable<> restoring = in_parts.restore(read->branches);
  for (std::int64_t left = 1; !restoring.advance(left); left = 1) continue;
  EXPECT(told(in_parts) == told(back));
  return back;
}

TEST_CASE("every branch is restored with its name, its end and its story") {
  Timeline t(scenario());
  t.run_until(900'000);
  REQUIRE(t.act({.kind = Kind::Crash, .node = t.world().leader()}).ok());
  t.run_until(2'000'000);
  t.seek_time(800'000);
  REQUIRE(t.act({.kind = Kind::Isolate, .node = t.world().leader()}).ok());
  t.run_until(1'500'000);
  t.rename_branch(t.branch(), "cut off");
  t.seek_time(1'000'000);
  REQUIRE(t.act({.kind = Kind::HealAll}).ok());
  t.run_until(1'700'000);
  const std::string before = told(t);
  Timeline back = again(t);
  EXPECT(told(back) == before);

  // Deleting a branch keeps the branches that left it.
  t.switch_branch(2);
  REQUIRE(t.delete_branch(1).ok());
  const std::string without = told(t);
  Timeline once_more = again(t);
  EXPECT(told(once_more) == without);
}

TEST_CASE("random sessions are restored exactly") {
  for (unsigned seed = 1; seed <= 12; ++seed) {
    INFO("seed ", seed);
    std::minstd_rand random(seed);
    Timeline t(scenario());
    std::vector<TimelineState> states;
    for (int i = 0; i < 25; ++i) {
      const sim::TimeUs now = t.now_us();
      const raft::NodeId node(1 + random() % 3);
      states.push_back(t.state());
      switch (random() % 8) {
        case 0:
          t.run_until(now + 300'000);
          break;
        case 1:
          t.seek_time(now - 200'000);
          break;
        case 2:
          t.step_event();
          break;
        case 3:
          t.revert(states[random() % states.size()]).finish();
          break;
        case 6:
          t.rewrite(t.script());
          t.seek_time(now);
          break;
        case 4:
          t.switch_branch(static_cast<BranchId>(random() % t.branches().size()));
          break;
        case 5:
          (void)t.act({.kind = random() % 2 == 0 ? Kind::Crash : Kind::Restart, .node = node});
          break;
        default:
          (void)t.delete_branch(static_cast<BranchId>(random() % 8));
          break;
      }
    }
    const std::string before = told(t);
    Timeline back = again(t);
    EXPECT(told(back) == before);
  }
}

TEST_CASE("damaged sessions and those of newer versions are refused with the reason") {
  Timeline t(scenario());
  t.run_until(900'000);
  REQUIRE(t.act({.kind = Kind::Crash, .node = raft::NodeId(1)}).ok());
  const std::string json = to_json(KeptSession{"s", true, false, t.scenario(), t.kept(), {}});
  const auto refusal = [](const std::string& text) {
    const auto read = read_session("kept", text);
    return read.ok() ? std::string() : read.error().message;
  };
  const auto with = [&](const std::string& old, const std::string& fresh) {
    std::string changed = json;
    REQUIRE(changed.contains(old));
    return changed.replace(changed.find(old), old.size(), fresh);
  };
  EXPECT(refusal(json).empty());
  EXPECT(refusal(with("\"session\":1", "\"session\":2")).contains("newer"));
  EXPECT(refusal(with("\"crash\"", "\"crush\"")).contains("crush"));
  EXPECT(refusal(with("\"parent\":0", "\"parent\":7")).contains("parent"));
  EXPECT_FALSE(refusal(with("\"step\":", "\"stop\":")).empty());
  EXPECT_FALSE(refusal("").empty());
  EXPECT_FALSE(refusal("{\"session\":1}").empty());
  // Truncated text is refused. Text with a flipped bit is refused or opens, but must not crash.
  for (std::size_t at = 0; at < json.size(); at += 7) {
    EXPECT_FALSE(refusal(json.substr(0, at)).empty());
    std::string flipped = json;
    flipped[at] = static_cast<char>(flipped[at] ^ 1);
    const auto read = read_session("kept", flipped);
    if (!read.ok()) continue;
    Timeline back(read->scenario);
    back.restore(read->branches).finish();
  }
}

}  // namespace
}  // namespace raftarium::lab
