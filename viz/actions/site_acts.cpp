#include "viz/actions/site_acts.h"

#include <algorithm>

namespace raftarium::viz {

const sim::Sites* sites_in(const Frame& frame) {
  return frame.cluster && !frame.cluster->sites.empty() ? &frame.cluster->sites : nullptr;
}

std::vector<sim::Command> commands_for_site(const Frame& frame, Act act, raft::NodeId member) {
  const sim::Sites& sites = frame.cluster->sites;
  const auto is_here = [&](raft::NodeId id) { return sites.of(id) == sites.of(member); };
  std::vector<sim::Command> commands;
  if (act == Act::Crash || act == Act::Restart) {
    for (const MemberView& one : frame.members) {
      if (is_here(one.id) && (one.process == Process::Crashed) == (act == Act::Restart))
        commands.push_back(command_for(frame, act, one.id));
    }
    return commands;
  }
  // The other servers stay partitioned as they are. A healed site joins the largest of their groups.
  sim::Command command = about(sim::Command::Kind::Partition, raft::kNone);
  std::vector<raft::NodeId> here;
  std::size_t largest = 0;
  std::size_t most = 0;
  for (const std::vector<raft::NodeId>& island : frame.islands) {
    std::vector<raft::NodeId> others;
    for (const raft::NodeId id : island) (is_here(id) ? here : others).push_back(id);
    if (others.empty()) continue;
    if (island.size() > most) largest = command.groups.size();
    most = std::max(most, island.size());
    command.groups.push_back(std::move(others));
  }
  if (act == Act::Isolate || command.groups.empty()) largest = command.groups.size();
  command.groups.resize(std::max(largest + 1, command.groups.size()));
  std::vector<raft::NodeId>& joined = command.groups[largest];
  joined.append_range(here);
  std::ranges::sort(joined);
  if (std::ranges::contains(frame.islands, joined)) return commands;
  if (command.groups.size() == 1) command = about(sim::Command::Kind::HealAll, raft::kNone);
  commands.push_back(std::move(command));
  return commands;
}

}  // namespace raftarium::viz
