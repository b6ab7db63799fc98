#include "exhaustive.h"

#include <algorithm>
#include <utility>

#include "classroom/quiz/trial.h"
#include "support/test.h"

namespace raftarium::classroom::testing {

namespace {

using Kind = sim::Command::Kind;
using raft::NodeId;

sim::WorldConfig any_cluster(std::uint64_t seed, sim::BaseDialect dialect) {
  base::Prng prng(seed, 1);
  sim::WorldConfig config;
  sim::use_dialect(dialect, config);
  config.seed = seed;
  config.members = prng.below(4) == 0 ? 1 + prng.below(5) : 3;
  const std::uint32_t one_in = dialect == sim::BaseDialect::Paper ? 4 : 2;
  config.pre_vote = prng.below(one_in) == 0;
  config.check_quorum = prng.below(one_in) == 0;
  config.ordered_links = true;
  return config;
}

bool in(std::uint32_t set, NodeId node) { return (set >> (node.value() - 1) & 1U) != 0; }

// A copy in which only the servers in `set` run. All have just restarted, and only the clock of `candidate` runs.
sim::World only(const sim::World& world, std::uint32_t set, NodeId candidate) {
  sim::World copy = world;
  for (const NodeId node : copy.members()) {
    sim::Command crash = act(Kind::Crash, node);
    crash.unsynced = member::Unsynced::Kept;
    (void)copy.apply(crash);
  }
  copy.run_until(copy.now_us() + 2 * round_trip_us(copy));  // lets messages in flight disappear
  for (const NodeId node : copy.members()) {
    if (!in(set, node)) continue;
    REQUIRE(copy.apply(act(Kind::Restart, node)));
    if (node == candidate) continue;
    sim::Command still = act(Kind::Drift, node);
    still.drift_ppm = -1'000'000;
    REQUIRE(copy.apply(still));
  }
  return copy;
}

bool leads(const sim::World& world, NodeId node) {
  return world.process(node) == sim::ProcessState::Running &&
         world.member(node).node().role() == raft::Role::Leader;
}

// Lets `candidate` campaign until it leads, or until more attempts cannot help.
bool elect(sim::World& world, NodeId candidate) {
  raft::Term highest;
  for (const NodeId node : world.members())
    highest = std::max(highest, world.member(node).status().hard_state.term);
  for (std::uint64_t tries = 0; tries < highest.value() + 4 && !leads(world, candidate); ++tries) {
    REQUIRE(world.apply(act(Kind::Timeout, candidate)));
    world.run_until(world.now_us() + round_trip_us(world));
  }
  return leads(world, candidate);
}

// Tries successive elections. In between, the first leader keeps its new entry to itself or replicates it.
bool loses(const sim::World& world, raft::EntryId entry, std::optional<NodeId> next, int elections) {
  const auto all = std::uint32_t{1} << world.members().size();
  for (std::uint32_t set = 1; set < all; ++set) {
    for (const NodeId node : world.members()) {
      if (!in(set, node) || (next && node != *next)) continue;
      sim::World copy = only(world, set, node);
      if (!elect(copy, node)) continue;
      const sim::World before = copy;
      std::uint64_t trips = 4;
      if (!copy.config().no_op_entry) REQUIRE(copy.apply(put("y", "1", node)));
      if (!copy.config().uses(raft::DialectOption::FastBacktracking))
        trips += copy.member(node).node().last_index().value();
      copy.run_until(copy.now_us() + static_cast<sim::TimeUs>(trips) * round_trip_us(copy));
      const raft::RawNode& core = copy.member(node).node();
      if (core.term_of(core.commit()).term == core.term() && !has(copy, node, entry)) return true;
      if (elections > 1 &&
          (loses(before, entry, {}, elections - 1) || loses(copy, entry, {}, elections - 1)))
        return true;
    }
  }
  return false;
}

}  // namespace

RandomWorld::RandomWorld(std::uint64_t seed, sim::BaseDialect dialect)
    : world_(*sim::World::create(any_cluster(seed, dialect))), prng_(seed, 2) {
  go_on();
}

void RandomWorld::go_on() {
  const auto any = [&] {
    return NodeId(prng_.below(static_cast<std::uint32_t>(world_.members().size())) + 1);
  };
  for (std::uint32_t acts = prng_.below(6); acts > 0; --acts) {
    sim::Command command =
        put("x", std::to_string(prng_.below(100)), prng_.below(2) == 0 ? any() : raft::kNone);
    switch (prng_.below(12)) {
      case 0:
        command = act(Kind::Crash, any());
        break;
      case 1:
      case 2:
        command = act(Kind::Restart, any());
        break;
      case 3:
        command = act(Kind::Isolate, any());
        break;
      case 4:
        command = act(Kind::Cut, any(), any());
        break;
      case 5:
      case 6:
        command = act(Kind::HealAll);
        break;
      case 7:
        command = act(Kind::Timeout, any());
        break;
      default:
        break;
    }
    (void)world_.apply(command);
    world_.run_until(world_.now_us() + prng_.below(prng_.below(2) == 0 ? 40'000 : 400'000));
  }
  world_.run_until(world_.now_us() + prng_.below(300'000));
}

bool has(const sim::World& world, NodeId node, raft::EntryId entry) {
  const member::Member& member = world.member(node);
  const auto found =
      member.running() ? member.node().term_of(entry.index) : member.storage().term(entry.index);
  return found.error == raft::StorageError::None && found.term == entry.term;
}

bool can_win(const sim::World& world, NodeId node) {
  const auto all = std::uint32_t{1} << world.members().size();
  for (std::uint32_t set = 1; set < all; ++set) {
    bool possible = in(set, node);
    for (const NodeId other : world.members())
      possible = possible && (!in(set, other) || world.process(other) == sim::ProcessState::Running);
    if (!possible) continue;
    sim::World copy = only(world, set, node);
    if (elect(copy, node)) return true;
  }
  return false;
}

bool can_lose(const sim::World& world, raft::EntryId entry, std::optional<NodeId> next) {
  sim::World whole = world;
  (void)whole.apply(act(Kind::HealAll));
  return loses(whole, entry, next, next || world.members().size() > 3 ? 1 : 2);
}

}  // namespace raftarium::classroom::testing
