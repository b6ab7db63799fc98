#include "viz/frame/action_labels.h"

#include <algorithm>
#include <array>

#include "lab/telling/action_words.h"
#include "viz/frame/entry_words.h"

namespace raftarium::viz {
namespace {

// Unlike Names::of(), this allocates nothing.
Words short_server(raft::NodeId node, const sim::Names& names) {
  if (node == sim::kTheLeader) return "the leader";
  if (node == sim::kAFollower) return "a follower";
  if (node == sim::kTheCrashed) return "the crashed server";
  const auto given = names.given();
  const auto at = static_cast<std::size_t>(std::min<std::uint64_t>(node.value() - 1, given.size()));
  return at < given.size() && !given[at].empty() ? Words(given[at]) : "S" + digits(node.value());
}

// `hit`: the server that the command's stand-in turned out to be, or kNone.
Words label_with_server(const sim::Command& command, raft::NodeId hit, const sim::Names& names) {
  using Does = sim::Command::Kind;
  if (command.kind == Does::Configure && command.node == raft::kNone) return "rolling restart";
  if (command.judged != sim::Judged::No) return command.judged == sim::Judged::Right ? "✓" : "✗";
  const bool is_orderly = command.kind == Does::Crash && !command.settings.empty();
  Words label(is_orderly ? "stop" : lab::action_name(command.kind));
  if (command.kind == Does::Put || command.kind == Does::Swap)
    return without_padding(label + " " + command.key + "=" + command.value);
  if (command.kind == Does::Read || command.kind == Does::Delete) return label + " " + command.key;
  if (command.kind == Does::Reconfigure && command.changes.size() == 1)
    return sim::describe(command.changes.front().kind) +
           (" " + short_server(command.changes.front().node, names));
  if (command.kind == Does::Load || command.node == raft::kNone) return label;
  label += " " + short_server(command.node, names);
  const auto is_server = [](raft::NodeId node) {
    return node != raft::kNone && node.value() <= sim::kMaxMembers;
  };
  if (!is_server(command.node) && is_server(hit)) label += " (" + short_server(hit, names) + ")";
  if (command.peer != raft::kNone) label += " to " + short_server(command.peer, names);
  return label;
}

}  // namespace

Words command_label(const sim::Command& command, const sim::Names& names) {
  return label_with_server(command, raft::kNone, names);
}

Words action_label(const lab::ActionMark& mark, const sim::Names& names) {
  return label_with_server(mark.action.command, mark.node, names);
}

bool is_fault(const sim::Command& command) {
  using Does = sim::Command::Kind;
  static constexpr std::array kFaults{Does::Crash,     Does::Pause,   Does::Isolate, Does::Cut,
                                      Does::Partition, Does::Nemesis, Does::Drop,    Does::Delay,
                                      Does::Duplicate, Does::Jump,    Does::Wipe,    Does::FailDisk,
                                      Does::Damage,    Does::DropAll};
  return std::ranges::contains(kFaults, command.kind) ||
         (command.kind == Does::Drift && command.drift_ppm != 0) || command.judged == sim::Judged::Wrong;
}

}  // namespace raftarium::viz
