#include "sim/command.h"

#include <array>

#include "base/text.h"
#include "sim/fields.h"
#include "sim/kept_settings.h"
#include "sim/new_settings.h"
#include "sim/read_names.h"

namespace raftarium::sim {

std::string name(raft::NodeId node) {
  if (node == kTheLeader) return "the leader";
  if (node == kAFollower) return "a follower";
  if (node == kTheOthers) return "the others";
  if (node == kTheCrashed) return "the crashed member";
  return "S" + std::to_string(node.value());
}

bool can_fail(storage::DiskOp call, storage::DiskFault fault) {
  using storage::DiskFault;
  using storage::DiskOp;
  if (call != DiskOp::Write && call != DiskOp::Sync && call != DiskOp::Read) return false;
  if (fault == DiskFault::NoSpace || fault == DiskFault::ShortWrite) return call == DiskOp::Write;
  if (fault == DiskFault::LyingSync) return call == DiskOp::Sync;
  return fault == DiskFault::Error || (fault == DiskFault::Misdirected && call != DiskOp::Sync);
}

bool is_of_clients(Command::Kind kind) {
  using Kind = Command::Kind;
  return kind == Kind::Put || kind == Kind::Delete || kind == Kind::Read || kind == Kind::Swap ||
         kind == Kind::Load;
}

bool is_about_message(Command::Kind kind) {
  using Kind = Command::Kind;
  return (kind >= Kind::Drop && kind <= Kind::Deliver) || kind == Kind::Decide;
}

bool is_about_client(const Command& command) { return command.request != 0 || command.reply != 0; }

bool names_message(const Command& command) {
  return command.message != 0 || is_about_client(command) ||
         command.message_type != raft::MessageType::MsgHup;
}

bool stands_in_for_time(const Command& command) {
  using Kind = Command::Kind;
  if (command.kind == Kind::Deliver) return command.at_once || is_about_client(command);
  return command.kind >= Kind::Heartbeat && command.kind <= Kind::Operate;
}

bool is_move(const Command& command) {
  return stands_in_for_time(command) || is_about_client(command) || command.kind == Command::Kind::DropAll;
}

bool is_operation(Command::Kind kind) {
  using Kind = Command::Kind;
  return kind == Kind::AddServer || kind == Kind::RemoveServer || kind == Kind::Configure;
}

const char* describe(Command::Kind kind) { return row_of(kind).name; }

const char* describe(Change::Kind kind) {
  static constexpr std::array kWords{"add", "add learner", "promote", "remove"};
  return kWords.at(static_cast<std::size_t>(kind));
}

std::string describe(const std::vector<Change>& changes, const Names& names) {
  std::string list;
  for (const Change& change : changes) {
    list += std::string(list.empty() ? "" : ", ") + describe(change.kind) + " " + names.of(change.node);
  }
  return list;
}

namespace {

std::string sides_of(const Command& command, const Names& names) {
  std::string text = command.size > 0 ? base::text(" at random, ", command.size, " from the others") : "";
  for (const auto& group : command.groups) {
    text += &group == &command.groups.front() ? " {" : " | {";
    for (std::size_t i = 0; i < group.size(); ++i) text += (i == 0 ? "" : ",") + names.of(group[i]);
    text += '}';
  }
  return text;
}

// The links, disks or processes that a command sets: " S1->all".
std::string target_of(const Command& command, const Names& names) {
  const auto name_of = [&](raft::NodeId node) { return node == raft::kNone ? "all" : names.of(node); };
  const bool has_ends = command.kind == Command::Kind::SetLink &&
                        (command.node != raft::kNone || command.peer != raft::kNone);
  return " " + name_of(command.node) + (has_ends ? "->" + name_of(command.peer) : "");
}

// The text after the command's name and before its fields.
std::string main_part(const Command& command, const Names& names) {
  using Kind = Command::Kind;
  using base::text;
  const std::string who = " " + names.of(command.node);
  switch (command.kind) {
    case Kind::Load: {
      const Load& load = command.load;
      const std::string what = text(' ', load.count, " requests on ", command.key);
      if (load.open) return text(what, ", one every ", load.every_us, " us");
      return text(what, " by ", load.clients, " clients, each after ", load.every_us, " us");
    }
    case Kind::Read:
      return text(' ', command.key, " (", name_of_read(command.mode), ')');
    case Kind::Drop:
    case Kind::Deliver:
      if (command.reply != 0) return text(" the reply to request ", command.reply);
      if (command.message_type != raft::MessageType::MsgHup)
        return text(' ', raft::describe(command.message_type), who, "->", names.of(command.peer));
      return command.request != 0 ? text(" request ", command.request) : text(" message ", command.message);
    case Kind::AddServer:
    case Kind::RemoveServer:
      return command.node == raft::kNone ? "" : who;
    case Kind::Configure:
      return target_of(command, names) + " " + describe(command.settings);
    case Kind::Crash:
      if (command.unsynced == member::Unsynced::Torn) return who + ", with a torn write";
      if (command.unsynced == member::Unsynced::Kept) return who + ", keeping the page cache";
      return who;
    case Kind::Partition:
      return sides_of(command, names);
    case Kind::SetLink:
      return target_of(command, names) +
             in_words(" latency {latency_min_us}+{latency_mean_us} us, loss {loss_per_million} per million",
                      command);
    case Kind::FailDisk:
      return text(who, ": next ", storage::describe(command.disk_op), ' ',
                  storage::describe(command.disk_fault));
    case Kind::Reconfigure: {
      const std::string changes = " " + describe(command.changes, names);
      if (command.transition == raft::ConfChangeTransition::JointImplicit) return changes + ", joint";
      if (command.transition == raft::ConfChangeTransition::JointExplicit)
        return changes + ", joint until leave_joint";
      return changes;
    }
    default:
      return in_words(row_of(command.kind).brief, command, value_of, names);
  }
}

}  // namespace

std::string describe(const Command& command, const Names& names) {
  if (keeps_main_setting(command))
    return base::one_line(describe(command.kind) + target_of(command, names) + " " +
                          changed_settings(command));
  std::string text = describe(command.kind) + main_part(command, names);
  for (const ActionField& has : fields_of(command.kind)) {
    if (has.brief != nullptr && has.field->is_said(command))
      text += in_words(has.brief, command, value_of, names);
  }
  if (command.no_session) text += ", no session";
  return base::one_line(text);
}

}  // namespace raftarium::sim
