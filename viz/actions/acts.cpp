#include "viz/actions/acts.h"

#include <algorithm>

#include "viz/frame/find.h"

namespace raftarium::viz {

using sim::Command;

Passing<Act> acts_for(const MemberView& member) {
  Passing<Act> acts;
  if (member.process == Process::Crashed) return {Act::Restart, Act::HealAll};
  acts.push_back(Act::Crash);
  acts.push_back(member.process == Process::Paused ? Act::Resume : Act::Pause);
  acts.push_back(Act::Isolate);
  if (member.process == Process::Running) {
    acts.push_back(is_leader(member) ? Act::Transfer : Act::Timeout);
    acts.push_back(Act::Propose);
  }
  acts.push_back(Act::HealAll);
  return acts;
}

namespace {

raft::NodeId best_successor(const Frame& frame, const MemberView& leader) {
  raft::NodeId best = raft::kNone;
  raft::Index match;
  for (const raft::ProgressView& progress : leader.status.progress) {
    const MemberView* peer = find_member(frame, progress.id);
    if (progress.id == leader.id || peer == nullptr || peer->process != Process::Running) continue;
    if (best == raft::kNone || progress.match > match) {
      best = progress.id;
      match = progress.match;
    }
  }
  return best;
}

}  // namespace

Command about(Command::Kind kind, raft::NodeId node) {
  Command command;
  command.kind = kind;
  command.node = node;
  return command;
}

Command command_for(const Frame& frame, Act act, raft::NodeId id) {
  switch (act) {
    case Act::Crash:
      return about(Command::Kind::Crash, id);
    case Act::Restart:
      return about(Command::Kind::Restart, id);
    case Act::Pause:
      return about(Command::Kind::Pause, id);
    case Act::Resume:
      return about(Command::Kind::Resume, id);
    case Act::Isolate:
      return about(Command::Kind::Isolate, id);
    case Act::Timeout:
      return about(Command::Kind::Timeout, id);
    case Act::Transfer: {
      Command command = about(Command::Kind::Transfer, id);
      if (const MemberView* leader = find_member(frame, id)) command.peer = best_successor(frame, *leader);
      return command;
    }
    case Act::Propose:
      return next_put(frame, id);
    case Act::Put:
      return next_put(frame, raft::kNone);
    case Act::HealAll:
      break;
  }
  return about(Command::Kind::HealAll, raft::kNone);
}

namespace {

bool is_written(const Frame& frame, const Command& put) {
  return std::find(frame.scripted.begin(), frame.scripted.end(), put.key + "=" + put.value) !=
             frame.scripted.end() ||
         std::any_of(frame.requests.begin(), frame.requests.end(), [&](const RequestView& request) {
           return request.key == put.key && request.written == put.value;
         });
}

}  // namespace

Command next_put(const Frame& frame, raft::NodeId through) {
  // Old requests may have left the frame, so use the highest id and not their number.
  std::uint64_t number = frame.requests.size();
  for (const RequestView& request : frame.requests) number = std::max(number, request.id);
  number -= static_cast<std::uint64_t>(std::count_if(frame.requests.begin(), frame.requests.end(),
                                                     [](const RequestView& one) { return one.read; }));
  Command command = about(Command::Kind::Put, through);
  command.key = kClientKey;
  do {
    command.value = std::to_string(++number);
  } while (is_written(frame, command));
  return command;
}

bool can_add_server(const Frame& frame) {
  return frame.members.size() < sim::kMaxMembers ||
         std::any_of(frame.members.begin(), frame.members.end(),
                     [&](const MemberView& member) { return !frame.configuration.has(member.id); });
}

std::string refusal_of(const Frame& frame, const Command& command) {
  const MemberView* through = is_of_clients(command.kind) ? find_member(frame, command.node) : nullptr;
  if (through == nullptr || through->process != Process::Crashed) return "";
  return kept(server_name(frame, command.node) +
              " is down and cannot answer clients. Restart it, or ask the leader.");
}

std::vector<Command> commands_for_stroke(const Frame& frame, const Polyline& stroke,
                                         const std::vector<Vec2>& at, float reach, bool may_partition) {
  const std::size_t count = frame.members.size();
  std::vector<bool> open(count * count, false);
  for (std::size_t i = 0; i < count; ++i) {
    for (std::size_t j = 0; j < count; ++j) {
      if (i == j) continue;
      const LinkView* there = find_link(frame, frame.members[i].id, frame.members[j].id);
      const LinkView* back = find_link(frame, frame.members[j].id, frame.members[i].id);
      open[i * count + j] = there != nullptr && back != nullptr && !there->cut && !back->cut;
    }
  }
  const Severed severed = sever(stroke, at, open, reach);
  std::vector<Command> commands;
  if (severed.links.empty()) return commands;
  if (may_partition && severed.groups.size() > frame.islands.size()) {
    Command command = about(Command::Kind::Partition, raft::kNone);
    for (const std::vector<int>& group : severed.groups) {
      command.groups.emplace_back();
      for (const int member : group) {
        command.groups.back().push_back(frame.members[static_cast<std::size_t>(member)].id);
      }
    }
    commands.push_back(std::move(command));
    return commands;
  }
  for (const auto& [i, j] : severed.links) {
    const raft::NodeId a = frame.members[static_cast<std::size_t>(i)].id;
    const raft::NodeId b = frame.members[static_cast<std::size_t>(j)].id;
    for (const auto& [from, to] : {std::pair{a, b}, std::pair{b, a}}) {
      const LinkView* link = find_link(frame, from, to);
      if (link == nullptr || link->cut) continue;
      commands.push_back(about(Command::Kind::Cut, from));
      commands.back().peer = to;
    }
  }
  return commands;
}

Command move_to_island(const Islands& islands, raft::NodeId member, std::size_t island) {
  Command command = about(Command::Kind::Partition, raft::kNone);
  for (std::size_t i = 0; i < islands.size(); ++i) {
    std::vector<raft::NodeId> group = islands[i];
    group.erase(std::remove(group.begin(), group.end(), member), group.end());
    if (i == island) group.push_back(member);
    std::sort(group.begin(), group.end());
    if (!group.empty()) command.groups.push_back(std::move(group));
  }
  if (command.groups.size() == 1) return about(Command::Kind::HealAll, raft::kNone);
  return command;
}

Command heal_border(const Islands& islands, std::size_t island_a, std::size_t island_b) {
  if (islands.size() <= 2) return about(Command::Kind::HealAll, raft::kNone);
  Command command = about(Command::Kind::Partition, raft::kNone);
  for (std::size_t i = 0; i < islands.size(); ++i) {
    if (i == island_b) continue;
    command.groups.push_back(islands[i]);
    if (i != island_a) continue;
    auto& merged = command.groups.back();
    const auto& other = islands[island_b];
    merged.insert(merged.end(), other.begin(), other.end());
    std::sort(merged.begin(), merged.end());
  }
  return command;
}

}  // namespace raftarium::viz
