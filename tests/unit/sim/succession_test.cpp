// Configuration changes during all other faults: the final voters must have a leader and commit new writes.
//
// RAFTARIUM_SUCCESSIONS=FIRST-LAST plays random runs of other seeds, and more of them.

#include <algorithm>
#include <string>

#include "support/seeds.h"
#include "support/test.h"
#include "worlds.h"

namespace raftarium::sim {
namespace {

using namespace testing;  // NOLINT(google-build-using-namespace): helpers of these tests
using raft::NodeId;

class RandomRun {
 public:
  explicit RandomRun(std::uint64_t seed)
      : world_(make(config_of(seed))), prng_(seed, 6), switches_off_(seed % 2 == 0) {}

  World& world() { return world_; }

  void blow() {
    const Command command = next();
    if (refusal(world_, command).empty()) {
      for (const Change& change : command.changes) {
        if (change.kind != Change::Kind::Remove) wanted_.push_back(change.node);
      }
    }
    // Often the next change comes before the last one is finished.
    run_for(world_, prng_.between(0, below(2) == 0 ? 15'000 : 150'000));
    if (switches_off_) switch_off_removed();
  }

  // Restarts all members, except those switched off for good, and repairs the network.
  void heal() {
    Command links = act(Kind::SetLink);
    links.link = {1'000, 1'000};
    apply(world_, links);
    apply(world_, act(Kind::HealAll));
    for (const NodeId node : world_.members()) {
      if (contains(off_, node)) continue;
      if (world_.process(node) == ProcessState::Crashed) apply(world_, act(Kind::Restart, node));
      if (world_.process(node) == ProcessState::Paused) apply(world_, act(Kind::Resume, node));
    }
  }

  // True if a new write is committed in time.
  bool writes(TimeUs limit_us) {
    const TimeUs until_us = world_.now_us() + limit_us;
    while (world_.now_us() < until_us) {
      apply(world_, put("after", "all"));
      const std::size_t asked = world_.requests().size() - 1;
      const auto done = [&] { return world_.requests()[asked].state != RequestState::Waiting; };
      run_until(world_, done);
      if (world_.requests()[asked].state == RequestState::Committed) return true;
    }
    return false;
  }

  std::string state() const {
    std::string text;
    for (const NodeId node : world_.members()) {
      const raft::Status status = world_.member(node).status();
      text += name(node) + (contains(off_, node) ? " off " : " ") + raft::describe(status.soft_state.role) +
              " " + raft::describe(status.hard_state) +
              " last=" + std::to_string(status.last_term.value()) + "/" +
              std::to_string(status.last_index.value()) + " " + raft::describe(status.conf_state) + "\n";
    }
    return text;
  }

 private:
  static WorldConfig config_of(std::uint64_t seed) {
    base::Prng prng(seed, 7);
    WorldConfig config;
    config.seed = seed;
    config.members = 2 + prng.below(4);
    config.pre_vote = prng.below(4) > 0;
    config.check_quorum = prng.below(4) > 0;
    config.snapshot_entries = prng.below(3) == 0 ? 4 : 0;
    config.latency_min_us = prng.below(20'000);
    if (prng.below(3) == 0) config.sync_mean_us = 5'000;
    if (prng.below(3) == 0) config.spares = {NodeId(config.members)};
    if (config.members > 2 && prng.below(4) == 0) config.learners = {kS2};
    return config;
  }

  NodeId any() { return NodeId(below(world_.members().size()) + 1); }
  std::uint32_t below(std::size_t bound) { return prng_.below(static_cast<std::uint32_t>(bound)); }

  Command next() {
    constexpr Kind kKinds[] = {Kind::Reconfigure, Kind::Reconfigure, Kind::Reconfigure, Kind::LeaveJoint,
                               Kind::Crash,       Kind::Restart,     Kind::Restart,     Kind::Pause,
                               Kind::Resume,      Kind::Cut,         Kind::Partition,   Kind::HealAll,
                               Kind::HealAll,     Kind::Timeout,     Kind::Transfer,    Kind::SetLink,
                               Kind::Put,         Kind::Put,         Kind::Put,         Kind::Read,
                               Kind::Read};
    Command command = act(kKinds[below(std::size(kKinds))], any(), any());
    switch (command.kind) {
      case Kind::Reconfigure:
        command.node = raft::kNone;
        command.transition = static_cast<raft::ConfChangeTransition>(below(3));
        for (std::uint32_t more = below(3) + 1; more > 0; --more) {
          const auto kind = static_cast<Change::Kind>(below(4));
          const NodeId whom = below(3) == 0 ? kTheLeader : any();
          if (!contains(off_, whom)) command.changes.push_back({kind, whom});
        }
        break;
      case Kind::LeaveJoint:
        command.node = raft::kNone;
        break;
      case Kind::Crash:
        command.unsynced = static_cast<member::Unsynced>(below(3));
        break;
      case Kind::Restart:
        if (contains(off_, command.node)) return put("x", "0");
        break;
      case Kind::Partition:
        command.size = below(world_.members().size() - 1) + 1;
        break;
      case Kind::Transfer:
        command.node = kTheLeader;
        break;
      case Kind::SetLink:
        command.node = command.peer = raft::kNone;
        command.link = {below(20'000), below(20'000)};
        command.link.loss_per_million = below(2) * below(300'000);
        command.link.duplicate_per_million = below(2) * below(300'000);
        break;
      case Kind::Read:
        command.node = below(2) == 0 ? raft::kNone : command.node;
        command.key = "x";
        break;
      case Kind::Put:
        return put("x", std::to_string(below(1000)));
      default:
        break;
    }
    return command;
  }

  // Switches off removed members once a majority of the new voters has applied the removal.
  void switch_off_removed() {
    for (const NodeId node : world_.members()) {
      if (world_.process(node) != ProcessState::Running || contains(wanted_, node)) continue;
      const raft::ConfState known = world_.member(node).status().conf_state;
      if (known.has(node) || world_.member(node).node().role() == raft::Role::Leader) continue;
      const auto knows = [&](NodeId voter) {
        const member::Member& member = world_.member(voter);
        return member.running() && !member.status().conf_state.has(node) && !world_.sync_ends_us(voter);
      };
      const auto informed = std::ranges::count_if(known.voters, knows);
      if (2 * static_cast<std::size_t>(informed) <= known.voters.size()) continue;
      apply(world_, act(Kind::Crash, node));
      off_.push_back(node);
    }
  }

  World world_;
  base::Prng prng_;
  bool switches_off_;
  std::vector<NodeId> wanted_{};  // voters that a command has asked for, so they may come back
  std::vector<NodeId> off_{};     // switched off for good
};

}  // namespace

TEST_CASE("the voters of the final configuration elect a leader and agree") {
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_SUCCESSIONS", {1, 1000 / test::kOneIn});
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    CAPTURE(seed);
    RandomRun random_run(seed);
    for (int i = 0; i < 40; ++i) random_run.blow();
    random_run.heal();
    EXPECT_MESSAGE(random_run.writes(20 * kSecond), random_run.state());
    EXPECT_MESSAGE(violations(random_run.world()).empty(), violations(random_run.world()));
  }
}

}  // namespace raftarium::sim
