// The short words for actions on the timeline.

#include <algorithm>

#include "viz/panels/timeline_parts.h"

namespace raftarium::viz {
namespace {

// Unlike Names::of(), this allocates nothing.
Words short_server(raft::NodeId node, const sim::Names& names) {
  if (node == sim::kTheLeader) return "whoever leads then";
  if (node == sim::kAFollower) return "a follower";
  if (node == sim::kTheCrashed) return "the crashed server";
  const auto given = names.given();
  const auto at = static_cast<std::size_t>(std::min<std::uint64_t>(node.value() - 1, given.size()));
  return at < given.size() && !given[at].empty() ? Words(given[at]) : "S" + digits(node.value());
}

Words short_verb(sim::Command::Kind kind) {
  using Does = sim::Command::Kind;
  if (kind == Does::Put) return "write";
  if (kind == Does::SetLink) return "link";
  if (kind == Does::Nemesis) return "random faults";
  Words verb = sim::describe(kind);
  std::replace(verb.begin(), verb.end(), '_', ' ');
  return verb;
}

}  // namespace

Words action_label(const lab::ActionMark& mark, const sim::Names& names) {
  using Does = sim::Command::Kind;
  const sim::Command& command = mark.action.command;
  Words label = short_verb(command.kind);
  if (command.kind == Does::Put || command.kind == Does::Swap)
    return label + " " + command.key + "=" + command.value;
  if (command.kind == Does::Read || command.kind == Does::Delete) return label + " " + command.key;
  if (command.kind == Does::Load || command.node == raft::kNone) return label;
  label += " " + short_server(command.node, names);
  const auto is_server = [](raft::NodeId node) {
    return node != raft::kNone && node.value() <= sim::kMaxMembers;
  };
  if (!is_server(command.node) && is_server(mark.node))
    label += " (" + short_server(mark.node, names) + ")";
  if (command.peer != raft::kNone) label += " to " + short_server(command.peer, names);
  return label;
}

}  // namespace raftarium::viz
