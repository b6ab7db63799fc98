// Random runs in which members are demoted, removed, and replaced by new machines with the same names, while messages
// come late and twice. RAFTARIUM_STORMS=FIRST-LAST chooses the seeds.

#include <algorithm>
#include <functional>

#include "support/seeds.h"
#include "support/test.h"
#include "worlds.h"

namespace raftarium::sim {
namespace {

using namespace testing;  // NOLINT(google-build-using-namespace): helpers of these tests
using raft::NodeId;

struct Replacements {
  explicit Replacements(std::uint64_t seed) : world(make(config_of(seed))), prng(seed, 6) {}

  static WorldConfig config_of(std::uint64_t seed) {
    base::Prng prng(seed, 7);
    WorldConfig config;
    config.seed = seed;
    config.members = 3 + prng.below(4);
    const bool calm = prng.below(2) == 0;
    config.pre_vote = calm && prng.below(3) > 0;
    config.check_quorum = calm && prng.below(3) > 0;
    config.ordered_links = prng.below(2) == 0;
    config.snapshot_entries = prng.below(2) == 0 ? 10 : 0;
    config.snapshot_part_bytes = 200;
    config.duplicate_per_million = 200'000;
    if (config.members > 3 && prng.below(2) == 0) config.learners = {NodeId(config.members)};
    return config;
  }

  std::uint32_t below(std::size_t bound) { return prng.below(static_cast<std::uint32_t>(bound)); }
  NodeId any() { return NodeId(below(world.members().size()) + 1); }

  void change(Change::Kind kind, NodeId node) {
    Command command = act(Kind::Reconfigure);
    command.changes = {{kind, node}};
    (void)refusal(world, command);
  }

  // Whether all remaining voters have applied the removal of `node`, in the term of their leader. Earlier, one of them
  // could ask a new machine for a vote that its predecessor has given.
  bool is_gone(NodeId node) const {
    const NodeId leader = world.leader();
    if (leader == raft::kNone) return false;
    const raft::ConfState now = world.member(leader).status().conf_state;
    if (now.has(node) || !now.voters_outgoing.empty()) return false;
    return std::ranges::all_of(now.voters, [&](NodeId voter) {
      const raft::Status status = world.member(voter).status();
      return !status.conf_state.has(node) && status.hard_state.term == term(world, leader);
    });
  }

  // Removes a member. A new machine takes its name and joins, as a voter or a learner.
  void replace(NodeId node) {
    if (node == world.leader()) return;
    change(Change::Kind::Remove, node);
    if (!run_until(world, [&] { return is_gone(node); }, kSecond)) return;
    (void)refusal(world, act(Kind::Crash, node));
    Command wipe = act(Kind::Wipe, node);
    wipe.joins = true;
    apply(world, wipe);
    apply(world, act(Kind::Restart, node));
    change(below(3) == 0 ? Change::Kind::AddLearner : Change::Kind::Add, node);
  }

  // The same steps in a random order, with other faults in between. Disks usually die before their removal.
  void replace_in_any_order(NodeId node) {
    Command wipe = act(Kind::Wipe, node);
    wipe.joins = true;
    std::vector<std::function<void()>> steps{[&] { (void)refusal(world, act(Kind::Crash, node)); },
                                             [&] { (void)refusal(world, wipe); },
                                             [&] { (void)refusal(world, act(Kind::Restart, node)); }};
    steps.insert(steps.begin() + below(4), [&] { change(Change::Kind::Remove, node); });
    steps.emplace_back([&] { change(Change::Kind::Add, node); });
    for (const auto& step : steps) {
      step();
      constexpr Kind kKinds[] = {Kind::Cut, Kind::Isolate, Kind::Heal, Kind::HealAll, Kind::Timeout};
      for (int i = 0; i < 3; ++i) {
        (void)refusal(world,
                      below(3) == 0 ? put("x", "1") : act(kKinds[below(std::size(kKinds))], any(), any()));
        run_for(world, prng.between(0, 150'000));
      }
    }
  }

  // Messages to or from a member wait at the end of its link.
  void clog() {
    Command command = act(Kind::SetLink, any());
    command.peer = any();
    command.link = {.latency_min_us = 10'000, .duplicate_per_million = 200'000, .clogged = true};
    (void)refusal(world, command);
  }

  // Removes a member that does not hear of it. It stands for election, at last heard by one other, and is switched off.
  void forget(NodeId node) {
    if (node == world.leader()) return;
    apply(world, act(Kind::Isolate, node));
    change(Change::Kind::Remove, node);
    if (!run_until(world, [&] { return is_gone(node); }, kSecond)) return;
    for (int i = 0; i < 3; ++i) (void)refusal(world, act(Kind::Timeout, node));
    (void)refusal(world, act(Kind::Heal, node, any()));
    (void)refusal(world, act(Kind::Timeout, node));
    run_for(world, 100'000);
    (void)refusal(world, act(Kind::Crash, node));
  }

  void blow() {
    constexpr Kind kKinds[] = {Kind::Crash,  Kind::Restart, Kind::Restart, Kind::Pause,
                               Kind::Resume, Kind::Resume,  Kind::Cut,     Kind::Isolate,
                               Kind::Heal,   Kind::HealAll, Kind::HealAll, Kind::Timeout};
    switch (below(9)) {
      case 0:
        return replace(any());
      case 1:
        return change(below(2) == 0 ? Change::Kind::AddLearner : Change::Kind::Add, any());
      case 2:
        return clog();
      case 3:
        return forget(any());
      case 4:
      case 5:
        (void)refusal(world, put("x", std::to_string(below(1000))));
        return;
      default:
        (void)refusal(world, act(kKinds[below(std::size(kKinds))], any(), any()));
    }
  }

  // Switches off who is not in the configuration, and switches the others on.
  void keep_members() {
    for (const NodeId node : world.members())
      (void)refusal(world, act(is_gone(node) ? Kind::Crash : Kind::Restart, node));
  }

  // Repairs everything, except that messages go on coming twice.
  void heal() {
    keep_members();
    Command links = act(Kind::SetLink);
    links.link = {.latency_min_us = 1'000, .latency_mean_us = 1'000, .duplicate_per_million = 300'000};
    apply(world, links);
    apply(world, act(Kind::HealAll));
    for (const NodeId node : world.members()) {
      if (world.process(node) == ProcessState::Crashed) apply(world, act(Kind::Restart, node));
      if (world.process(node) == ProcessState::Paused) apply(world, act(Kind::Resume, node));
    }
    // A change that was under way may still add or remove one.
    for (int i = 0; i < 2; ++i) {
      run_for(world, 2 * kSecond);
      run_until(world, [&] { return world.leader() != raft::kNone; });
      keep_members();
    }
  }

  // Whether all members of the leader's configuration have written this.
  bool agrees(const std::string& written) const {
    const NodeId leader = world.leader();
    if (leader == raft::kNone) return false;
    const raft::ConfState now = world.member(leader).status().conf_state;
    const auto all = world.members();
    return std::ranges::all_of(all, [&](NodeId node) {
      return !now.has(node) ||
             (world.process(node) == ProcessState::Running && value(world, node, "after") == written);
    });
  }

  World world;
  base::Prng prng;
};

// Messages that are sent within a second.
std::size_t sent_in_a_second(World& world) {
  return count(watch(world, kSecond), [](const Event& event) { return event.kind == Event::Kind::Sent; });
}

}  // namespace

TEST_CASE("after a storm of replacements every member has the log, and a lost disk causes no flood") {
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_STORMS", {1, test::is_small() ? 30U : 200U});
  // Once in a hundred random runs, a late request reaches a new machine, which gives a vote that its predecessor has
  // given already. This is why members of real clusters get new ids.
  std::uint64_t misled = 0;
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    CAPTURE(seed);
    Replacements random_run(seed);
    World& world = random_run.world;
    for (int i = 0; i < 60; ++i) {
      random_run.blow();
      run_for(world, random_run.prng.between(0, 100'000));
    }
    random_run.heal();
    random_run.change(Change::Kind::AddLearner, random_run.any());
    run_for(world, kSecond);
    random_run.forget(random_run.any());
    random_run.heal();
    apply(world, put("after", "all"));
    const bool agreed = run_until(world, [&] { return random_run.agrees("all"); });
    if (!violations(world).empty()) {
      ++misled;
      continue;
    }
    EXPECT(agreed);

    // Its member comes back blank, and rejects what it had confirmed.
    const NodeId leader = world.leader();
    if (leader == raft::kNone) continue;
    const std::size_t usual = sent_in_a_second(world);
    const NodeId node(leader.value() % world.members().size() + 1);
    for (const Kind kind : {Kind::Crash, Kind::Wipe, Kind::Restart}) (void)refusal(world, act(kind, node));
    (void)refusal(world, put("x", "1"));
    EXPECT(sent_in_a_second(world) < 3 * usual + 100);
  }
  EXPECT(misled <= 1 + (seeds.last - seeds.first) / 50);
}

TEST_CASE("a replacement is safe whenever its predecessor is removed") {
  const test::Seeds seeds = test::seeds_of("RAFTARIUM_STORMS", {1, test::is_small() ? 30U : 1000U});
  for (std::uint64_t seed = seeds.first; seed <= seeds.last; ++seed) {
    CAPTURE(seed);
    Replacements random_run(seed);
    run_for(random_run.world, kSecond);
    random_run.replace_in_any_order(random_run.any());
    EXPECT(violations(random_run.world) == "");
  }
}

}  // namespace raftarium::sim
