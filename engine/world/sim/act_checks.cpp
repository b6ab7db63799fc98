// Checks whether a command makes sense in the current state, and says why not.

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sim/fields.h"
#include "sim/kept_settings.h"
#include "sim/old_versions/frozen_texts.h"
#include "sim/world.h"

namespace raftarium::sim {

using raft::NodeId;

base::Status World::check(const Command& command) const {
  const auto resolved = resolve(command);
  const base::Status status = resolved.ok() ? check_resolved(*resolved) : resolved.error();
  if (status) return {};
  return base::Error::at(describe(command.kind), status.error().message);
}

base::Status World::check_resolved(const Command& command) const {
  using Kind = Command::Kind;
  if (auto status = check_fields(command, wording_); !status) return status;
  const auto member_needed = [&](NodeId node) -> base::Status {
    if (is_member(node)) return {};
    return base::Error{
        wording_.say(frozen::kNotAMember, "expected a member from S1 to S{0}, got {1}", size(), node)};
  };
  const auto running_needed = [&](NodeId node) -> base::Status {
    if (auto status = member_needed(node); !status) return status;
    if (process(node) == ProcessState::Running) return {};
    return base::Error{process(node) == ProcessState::Crashed
                           ? wording_.say(frozen::kIsCrashed, "{0} is crashed", node)
                           : wording_.say(frozen::kIsPaused, "{0} is paused", node)};
  };
  const auto link_needed = [&]() -> base::Status {
    if (auto status = member_needed(command.node); !status) return status;
    if (auto status = member_needed(command.peer); !status) return status;
    if (command.node == command.peer)
      return base::Error{wording_.say(frozen::kLinkToItself, "a link needs two different servers")};
    return {};
  };
  switch (command.kind) {
    case Kind::Put:
    case Kind::Delete:
      if (auto status = kv::check({.key = command.key, .value = command.value}); !status) return status;
      if (!command.fence.empty()) {
        if (auto status = kv::check({.key = command.fence}); !status) {
          return base::Error{wording_.say(frozen::kBadFence, "fence: {0}", status.error().message)};
        }
      }
      if (auto status = clients_.check_requests_left(1, wording_); !status) return status;
      if (command.node != raft::kNone) return member_needed(command.node);
      return {};
    case Kind::Read:
    case Kind::Swap:
    case Kind::Load:
      if (auto status = clients_.check(command, wording_); !status) return status;
      if (command.node != raft::kNone) return member_needed(command.node);
      return {};
    case Kind::Nemesis:
      return check_nemesis(command.nemesis);
    case Kind::Crash:
      if (auto status = member_needed(command.node); !status) return status;
      if (process(command.node) == ProcessState::Crashed) {
        return base::Error{wording_.say(frozen::kCrashedAlready, "{0} is already crashed", command.node)};
      }
      return {};
    case Kind::Restart:
    case Kind::Wipe:
      if (auto status = member_needed(command.node); !status) return status;
      if (process(command.node) != ProcessState::Crashed) {
        return base::Error{wording_.say(frozen::kNotCrashed, "{0} is not crashed", command.node)};
      }
      if (command.joins && is_only_voter_at_first(command.node)) {
        return base::Error{wording_.say(
            frozen::kNothingToJoin,
            "there is no cluster that {0} could join: it was the only initial voter", command.node)};
      }
      return {};
    case Kind::Resume:
      if (auto status = member_needed(command.node); !status) return status;
      if (process(command.node) != ProcessState::Paused) {
        return base::Error{wording_.say(frozen::kNotPaused, "{0} is not paused", command.node)};
      }
      return {};
    case Kind::Pause:
    case Kind::Jump:
    case Kind::LeaveJoint:
      return running_needed(command.node);
    case Kind::Timeout:
      if (auto status = running_needed(command.node); !status) return status;
      if (member(command.node).node().role() == raft::Role::Leader) {
        return base::Error{wording_.say(frozen::kLeaderHasNoTimeout,
                                        "{0} is the leader and has no election timer", command.node)};
      }
      return {};
    case Kind::Cut:
    case Kind::Heal:
      return link_needed();
    case Kind::Partition: {
      if (command.size > 0 && (!command.groups.empty() || command.size >= replicas_.size())) {
        return base::Error{wording_.say(frozen::kBadPartitionSize,
                                        "expected groups, or a size of 1 to {0}, got {1}", size() - 1,
                                        command.size)};
      }
      std::vector<bool> named(replicas_.size() + 1, false);
      for (const auto& group : command.groups) {
        for (const NodeId node : group) {
          if (auto status = member_needed(node); !status) return status;
          if (named[node.value()])
            return base::Error{wording_.say(frozen::kNamedTwice, "{0} is named twice", node)};
          named[node.value()] = true;
        }
      }
      return {};
    }
    case Kind::Transfer:
      if (auto status = running_needed(command.node); !status) return status;
      if (member(command.node).node().role() != raft::Role::Leader) {
        return base::Error{wording_.say(frozen::kNotALeader, "{0} is not a leader", command.node)};
      }
      if (auto status = member_needed(command.peer); !status) return status;
      if (command.peer == command.node)
        return base::Error{wording_.say(frozen::kLeadsAlready, "{0} is already the leader", command.node)};
      return {};
    case Kind::SetLink:
      if (command.node != raft::kNone && command.peer != raft::kNone) {
        if (auto status = link_needed(); !status) return status;
      }
      for (const NodeId end : {command.node, command.peer}) {
        if (end != raft::kNone && !is_member(end)) return member_needed(end);
      }
      if (!config_.has("partial_settings") && keeps_main_setting(command))
        return base::Error{"expected both latencies and the loss before scenario version 7"};
      return {};
    case Kind::Drop:
    case Kind::Delay:
    case Kind::Duplicate:
    case Kind::Deliver:
      return check_message(command);
    case Kind::Heartbeat:
    case Kind::CheckQuorum:
    case Kind::FinishSync:
    case Kind::AbortTransfer:
      if (auto status = running_needed(command.node); !status) return status;
      return check_move(command);
    case Kind::DropAll:
    case Kind::Retry:
    case Kind::Operate:
      return check_move(command);
    case Kind::Decide:
      return check_choice(command);
    case Kind::SetDisk:
    case Kind::FailDisk:
    case Kind::Damage:
      return check_disk(command);
    case Kind::TearWrite:
      if (auto status = running_needed(command.node); !status) return status;
      return check_disk(command);
    case Kind::Snapshot:
      if (auto status = running_needed(command.node); !status) return status;
      if (member(command.node).node().applied() <=
          member(command.node).storage().snapshot().snapshot->index) {
        return base::Error{wording_.say(frozen::kNothingToSnapshot,
                                        "{0} has applied nothing since its last snapshot", command.node)};
      }
      return {};
    case Kind::Reconfigure:
      if (auto status = running_needed(command.node); !status) return status;
      for (const Change& change : command.changes) {
        if (auto status = member_needed(change.node); !status) return status;
      }
      return check_changes(command);
    case Kind::AddServer:
    case Kind::RemoveServer:
    case Kind::Configure:
      if (command.kind != Kind::AddServer && command.node != raft::kNone) {
        if (auto status = member_needed(command.node); !status) return status;
      }
      return check_operation(command);
    default:  // makes sense if the members that it names exist
      for (const ActionField& has : fields_of(command.kind)) {
        if (has.field->member == nullptr || !(has.required || has.field->is_said(command))) continue;
        if (auto status = member_needed(command.*has.field->member); !status) return status;
      }
      return {};
  }
}

bool World::is_only_voter_at_first(NodeId node) const {
  const auto votes = [&](NodeId one) {
    return !contains(config_.learners, one) && !contains(config_.spares, one);
  };
  const std::vector<NodeId> all = members();
  return votes(node) && std::count_if(all.begin(), all.end(), votes) == 1;
}

// Checks whether the changes make sense. The core decides whether they are allowed.
base::Status World::check_changes(const Command& command) const {
  if (command.changes.empty())
    return base::Error{wording_.say(frozen::kNoChange, "expected at least one change, got none")};
  const raft::ConfState configuration = member(command.node).status().conf_state;
  std::vector<bool> named(replicas_.size() + 1, false);
  for (const Change& change : command.changes) {
    if (named[change.node.value()])
      return base::Error{wording_.say(frozen::kNamedTwice, "{0} is named twice", change.node)};
    named[change.node.value()] = true;
    if (change.kind == Change::Kind::Promote && !contains(configuration.learners, change.node)) {
      return base::Error{wording_.say(frozen::kNotALearner,
                                      "{0} is not a learner in the configuration of {1}", change.node,
                                      command.node)};
    }
  }
  return {};
}

base::Status World::check_disk(const Command& command) const {
  const bool all = command.kind == Command::Kind::SetDisk && command.node == raft::kNone;
  if (!all && !is_member(command.node)) {
    return base::Error{wording_.say(frozen::kNotAMember, "expected a member from S1 to S{0}, got {1}",
                                    size(), command.node)};
  }
  const storage::MemoryDisk* disk = this->disk(all ? raft::NodeId(1) : command.node);
  if (disk == nullptr)
    return base::Error{wording_.say(frozen::kRealDisk, "faults cannot be injected into a real disk")};
  if (command.kind == Command::Kind::FailDisk) {
    if (can_fail(command.disk_op, command.disk_fault)) return {};
    return base::Error{wording_.say(frozen::kImpossibleDiskFault, "a {0} does not fail with \"{1}\"",
                                    storage::describe(command.disk_op),
                                    storage::describe(command.disk_fault))};
  }
  if (command.kind != Command::Kind::Damage) return {};
  if (!disk->exists(command.file)) {
    std::string names;
    for (const std::string& known : disk->names()) names += (names.empty() ? "" : ", ") + known;
    if (names.empty()) names = wording_.say(frozen::kNoFiles, "none");
    return base::Error{wording_.say(frozen::kNoSuchFile, "{0} has no file \"{1}\"; it has {2}",
                                    command.node, command.file, names)};
  }
  const std::uint64_t size = disk->size_of(command.file);
  if (size == 0) return base::Error{wording_.say(frozen::kEmptyFile, "{0} is empty", command.file)};
  if (command.offset >= size || command.bit > 7) {
    return base::Error{wording_.say(frozen::kOutsideFile,
                                    "expected byte 0 to {0} of {1} and bit 0 to 7, got byte {2} bit {3}",
                                    size - 1, command.file, command.offset, command.bit)};
  }
  return {};
}

}  // namespace raftarium::sim
