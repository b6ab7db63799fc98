#include "lab/timeline/leader_changes.h"

#include <algorithm>

#include "lab/scenario/changeable_rules.h"

namespace raftarium::lab {
namespace {

std::uint32_t servers_reached_by(const sim::World& world, raft::NodeId leader) {
  std::uint32_t reached = 0;
  for (const raft::NodeId node : world.members()) {
    if (world.process(node) == sim::ProcessState::Running && world.network().connected(leader, node) &&
        world.network().connected(node, leader))
      reached |= 1U << node.value();
  }
  return reached;
}

bool suffice_to_commit(const sim::World& world, raft::NodeId leader, std::uint32_t reached) {
  const auto suffice = [&](const std::vector<raft::NodeId>& voters) {
    const auto count = std::ranges::count_if(
        voters, [&](raft::NodeId voter) { return (reached >> voter.value() & 1U) != 0; });
    return voters.empty() || static_cast<std::size_t>(count) >=
                                 quorum_for(raft::Condition::MayCommit, world.config(), voters.size());
  };
  const raft::ConfState configuration = world.member(leader).node().conf_state();
  return suffice(configuration.voters) && suffice(configuration.voters_outgoing);
}

}  // namespace

void note_leader(const sim::World& world, std::vector<LeaderChange>& changes) {
  const LeaderChange last = changes.empty() ? LeaderChange() : changes.back();
  LeaderChange now{world.now_us(), world.moments(), world.leader(), {}};
  if (now.leader != raft::kNone) {
    now.term = world.member(now.leader).node().term();
    now.reached = servers_reached_by(world, now.leader);
  }
  const bool is_same = last.leader == now.leader && last.term == now.term;
  const bool changes_members = std::ranges::any_of(world.events(), [](const sim::Event& event) {
    return event.kind == sim::Event::Kind::Raft &&
           event.raft.kind == raft::Event::Kind::ConfigurationChanged;
  });
  if (is_same && last.reached == now.reached && !changes_members) return;
  now.can_commit = now.leader != raft::kNone && suffice_to_commit(world, now.leader, now.reached);
  if (!is_same || last.can_commit != now.can_commit) {
    changes.push_back(now);
  } else if (!changes.empty()) {
    changes.back().reached = now.reached;
  }
}

}  // namespace raftarium::lab
