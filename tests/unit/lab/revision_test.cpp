// Branches of a timeline that play a changed scenario.

#include <algorithm>
#include <array>

#include "base/prng.h"
#include "lab/timeline/play.h"
#include "lab/timeline/timeline.h"
#include "small_scenario.h"
#include "support/test.h"

namespace raftarium::lab {
namespace {

// Changes settings as the screen does.
void replay_changed(Timeline& t, const std::string& lines, bool replace = false) {
  const sim::TimeUs now_us = t.now_us();
  t.revise(changed_by(t.script(), lines), lines, replace);
  t.seek_time(now_us);
}

std::uint64_t digest_at(const Scenario& scenario, sim::TimeUs time_us) {
  Timeline fresh(scenario);
  fresh.run_until(time_us);
  return fresh.digest();
}

Timeline stored_and_restored(const Timeline& t) {
  const auto session = read_session(
      "kept",
      to_json(KeptSession{.name = "s", .scenario = t.root_scenario(), .branches = t.kept(), .lesson = {}}));
  REQUIRE_MESSAGE(session.ok(), session.error().message);
  Timeline restored(session->scenario);
  Resumable<> restoring = restored.restore(session->branches);
  for (std::int64_t left = 7; !restoring.advance(left); left = 7)
    continue;  // in parts, as the screen does it
  return restored;
}

TEST_CASE("a revision is a new branch, and the old one stays") {
  Timeline t(three_with_a_write());
  t.run_until(2'000'000);
  const std::uint64_t digest = t.digest();
  replay_changed(t, "members=5");
  EXPECT(t.world().members().size() == 5);
  EXPECT(t.world().requests_in(sim::RequestState::Committed) == 1);
  EXPECT(t.root_scenario().cluster.members == 3);
  EXPECT_FALSE(t.plays_original());
  EXPECT(t.branches().back().revised);
  t.switch_branch(0);
  EXPECT(t.plays_original());
  EXPECT(t.now_us() == 2'000'000);
  EXPECT(t.digest() == digest);
  EXPECT(t.branches().size() == 2);
}

TEST_CASE("a rewritten branch keeps its place, and its children keep their runs") {
  Timeline t(three_with_a_write());
  t.run_until(2'000'000);
  t.seek_time(1'000'000);
  REQUIRE(t.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(1)}).ok());
  t.run_until(2'000'000);
  const std::uint64_t of_child = t.digest();
  t.switch_branch(0);
  t.rewrite(changed_by(t.script(), "members=5"));
  EXPECT(t.branches().size() == 2);
  EXPECT(t.root_scenario().cluster.members == 5);
  Timeline restored = stored_and_restored(t);
  restored.switch_branch(1);
  restored.seek_time(2'000'000);
  EXPECT(restored.digest() == of_child);
}

TEST_CASE("a dragged slider leaves one branch, but never replaces one with an action") {
  Timeline t(three_with_a_write());
  t.run_until(1'000'000);
  for (const char* latency : {"latency=5ms", "latency=6ms", "latency=7ms"})
    replay_changed(t, latency, true);
  REQUIRE(t.branches().size() == 2);
  EXPECT(t.branches().back().parent == 0);
  EXPECT(t.branches().back().name == "latency=7ms");
  REQUIRE(t.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(2)}).ok());
  replay_changed(t, "latency=8ms", true);
  EXPECT(t.branches().size() == 3);
}

TEST_CASE("a script has the actions by hand, and marks tell what became of them") {
  Timeline t(three_with_a_write());
  t.run_until(1'000'000);
  REQUIRE(t.act({.kind = sim::Command::Kind::Isolate, .node = raft::NodeId(3)}).ok());
  REQUIRE(t.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(1)}).ok());
  const Scenario script = t.script();
  REQUIRE(script.actions.size() == 4);
  EXPECT(script.actions[2].command.node == raft::NodeId(3));
  EXPECT(script.actions[3].command.node == sim::kTheLeader);
  EXPECT(script.actions[3].at_us == 1'000'000);
  EXPECT_FALSE(script.actions[3].step.has_value());

  t.revise(changed_by(script, "members=2"), "two");
  EXPECT((*t.action_marks())[3].state == ActionMark::State::Planned);
  t.seek_time(1'000'000);
  const auto marks = t.action_marks();
  EXPECT((*marks)[2].state == ActionMark::State::Failed);
  EXPECT((*marks)[2].why.contains("S3"));
  EXPECT((*marks)[3].state == ActionMark::State::Done);
  EXPECT((*marks)[3].node == raft::NodeId(1));
}

TEST_CASE("cursors share their branches, but not their position") {
  Timeline t(three_with_a_write());
  Timeline other = t.cursor(0);
  other.run_until(1'000'000);
  REQUIRE(other.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(2)}).ok());
  other.run_until(2'000'000);
  EXPECT(t.now_us() == 0);
  t.run_until(2'000'000);
  EXPECT(t.digest() == other.digest());
  replay_changed(other, "pre_vote=off");
  EXPECT(t.branch() == 0);
  EXPECT(t.branches().size() == 2);
}

TEST_CASE("new texts and moments change no history, for any cursor") {
  Timeline t(three_with_a_write());
  t.run_until(1'000'000);
  REQUIRE(t.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(2)}).ok());
  t.run_until(2'000'000);
  Timeline other = t.cursor(0);
  other.run_until(2'000'000);
  const std::uint64_t digest = t.digest();
  t.annotate("Mine", "A crash.", {{1'500'000, std::nullopt, "After it", "S2 is down."}});
  EXPECT(t.now_us() == 2'000'000);
  EXPECT(t.digest() == digest);
  EXPECT(other.script().title == "Mine");
  other.run_until(3'000'000);
  REQUIRE(other.moments().size() == 1);
  EXPECT(other.moments().front().time_us == 1'500'000);
  t.run_until(3'000'000);
  EXPECT(t.digest() == other.digest());
}

TEST_CASE("a stored session keeps the settings of a branch whose revised parent was deleted") {
  Timeline t(three_with_a_write());
  t.run_until(2'000'000);
  replay_changed(t, "members=5");
  const BranchId revision = t.branch();
  t.seek_time(1'000'000);
  REQUIRE(t.act({.kind = sim::Command::Kind::Crash, .node = raft::NodeId(5)}).ok());
  t.run_until(2'000'000);
  EXPECT(stored_and_restored(t).digest() == t.digest());
  REQUIRE(t.delete_branch(revision).ok());
  const Timeline restored = stored_and_restored(t);
  EXPECT(restored.digest() == t.digest());
  EXPECT(restored.scenario().cluster.members == 5);
  EXPECT(restored.branches().size() == 2);
}

TEST_CASE("random settings at random moments always give the digest of the saved scenario") {
  using Does = sim::Command::Kind;
  constexpr std::array kChanges{"members=2",        "members=3",           "members=7",
                                "pre_vote=off",     "pre_vote=on",         "check_quorum=off",
                                "S2.pre_vote=off",  "latency=3ms",         "latency=60ms",
                                "preset=paper",     "preset=etcd",         "seed=11",
                                "sync_min=4ms",     "loss_per_million=5%", "snapshot_entries=2",
                                "bugs=second_vote", "ordered_links=off",   "S1.election_timeout=400ms"};
  constexpr std::array kActions{Does::Put,     Does::Crash,   Does::Restart, Does::Isolate,
                                Does::HealAll, Does::Timeout, Does::Drop};
  std::size_t revisions = 0;
  std::size_t actions = 0;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    base::Prng prng(seed);
    Timeline t(three_with_a_write());
    for (int round = 0; round < 14; ++round) {
      INFO("seed ", seed, ", round ", round);
      t.seek_time(t.now_us() + prng.between(-100'000, 400'000));
      if (prng.below(3) == 0) {
        replay_changed(t, kChanges.at(prng.below(kChanges.size())));
        REQUIRE(digest_at(saved_and_read(t.script()), t.now_us()) == t.digest());
        ++revisions;
        continue;
      }
      sim::Command command{.kind = kActions.at(prng.below(kActions.size()))};
      if (command.kind == Does::Put) {
        command.key = command.value = "k";
      } else if (command.kind == Does::Drop) {
        if (t.world().flights().empty()) continue;
        command.message = t.world().flights().begin()->first;
      } else if (command.kind != Does::HealAll) {
        command.node = raft::NodeId(1 + prng.below(static_cast<std::uint32_t>(t.world().members().size())));
      }
      if (t.act(command).ok()) ++actions;
    }
    INFO("seed ", seed);
    EXPECT(play(saved_and_read(t.recording(false)), {}).digest == t.digest());
    const Timeline restored = stored_and_restored(t);
    EXPECT(restored.digest() == t.digest());
    EXPECT(restored.branches().size() == t.branches().size());
  }
  EXPECT(revisions > 30);
  EXPECT(actions > 30);
}

TEST_CASE("the marks that grow with each action are those of a timeline that plays all actions at once") {
  using Act = sim::Command::Kind;
  std::size_t extensions = 0;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    base::Prng prng(seed);
    Timeline t(three_with_a_write());
    std::shared_ptr<const MoveList> earlier = t.moves();
    for (int move = 0; move < 80; ++move) {
      if (prng.below(6) == 0) t.run_until(t.now_us() + static_cast<sim::TimeUs>(prng.below(4)) * 100'000);
      if (prng.below(30) == 0) t.step_back();
      const auto& flights = t.world().flights();
      sim::Command next{.kind = prng.below(2) == 0 ? Act::Timeout : Act::Heartbeat,
                        .node = raft::NodeId(1 + prng.below(3))};
      if (!flights.empty() && prng.below(4) > 0)
        next = {.kind = Act::Deliver, .message = flights.begin()->first, .at_once = prng.below(4) > 0};
      if (!t.act(next)) continue;
      extensions += t.moves()->extends(*earlier) ? 1U : 0U;
      earlier = t.moves();
    }
    const Timeline at_once = stored_and_restored(t);
    EXPECT(to_json(at_once.script(), false) == to_json(t.script(), false));
    EXPECT(at_once.moves()->order == t.moves()->order);
    EXPECT(std::ranges::equal(*at_once.action_marks(), *t.action_marks(), {}, &ActionMark::event,
                              &ActionMark::event));
  }
  EXPECT(extensions > 200);
}

}  // namespace
}  // namespace raftarium::lab
