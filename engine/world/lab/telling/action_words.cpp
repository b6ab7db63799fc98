#include "lab/telling/action_words.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/text.h"
#include "lab/scenario/settings.h"
#include "lab/telling/narration_parts.h"
#include "sim/new_settings.h"

namespace raftarium::lab {

namespace {

using ActionKind = sim::Command::Kind;

// The keys of the other kinds are English already.
constexpr std::array<std::pair<ActionKind, std::string_view>, 26> kActionNames{
    {{ActionKind::Put, "write"},
     {ActionKind::Load, "client load"},
     {ActionKind::HealAll, "heal all"},
     {ActionKind::SetLink, "set link"},
     {ActionKind::Nemesis, "random faults"},
     {ActionKind::Timeout, "time out"},
     {ActionKind::Drop, "drop message"},
     {ActionKind::Delay, "delay message"},
     {ActionKind::Duplicate, "duplicate message"},
     {ActionKind::Deliver, "deliver message"},
     {ActionKind::DropAll, "drop all messages"},
     {ActionKind::CheckQuorum, "check quorum"},
     {ActionKind::FinishSync, "finish sync"},
     {ActionKind::AbortTransfer, "abort transfer"},
     {ActionKind::Operate, "operator's step"},
     {ActionKind::Drift, "clock drift"},
     {ActionKind::Jump, "clock jump"},
     {ActionKind::SetDisk, "set disk"},
     {ActionKind::FailDisk, "disk error"},
     {ActionKind::TearWrite, "tear next write"},
     {ActionKind::Damage, "corrupt disk"},
     {ActionKind::LeaveJoint, "leave joint configuration"},
     {ActionKind::SetProcess, "set process"},
     {ActionKind::AddServer, "add server"},
     {ActionKind::RemoveServer, "remove server"},
     {ActionKind::Configure, "new settings"}}};

// Whether sim::describe() goes on in English after the key. For other kinds it lists fields and microseconds.
bool has_plain_details(ActionKind kind) {
  static constexpr std::array kPlain{ActionKind::Put,     ActionKind::Delete, ActionKind::Read,
                                     ActionKind::Swap,    ActionKind::Crash,  ActionKind::Partition,
                                     ActionKind::FailDisk};
  return std::ranges::contains(kPlain, kind);
}

std::string new_setting_in_words(const sim::NewSetting& change) {
  const sim::Field& field = sim::new_setting_fields()[change.field];
  const std::string_view key = field.name;
  if (key == sim::kNewElectionTimeoutMax) return "longest election timeout " + duration_text(change.value);
  if (field.type == sim::FieldType::Time) {
    const SettingInfo* info = setting_named(key.substr(0, key.rfind("_us")));
    if (info != nullptr) return label_in_sentence(*info) + ' ' + duration_text(change.value);
  }
  for (const SettingInfo& info : setting_infos()) {
    if (info.field == nullptr || info.field->name != key) continue;
    sim::WorldConfig server;
    info.field->set(server, change.value);
    return setting_phrase(server, info.name);
  }
  std::string words(key);  // a timer in ticks
  std::ranges::replace(words, '_', ' ');
  return base::text(words, ' ', change.value);
}

}  // namespace

std::string_view action_name(sim::Command::Kind kind) {
  for (const auto& [named, name] : kActionNames) {
    if (named == kind) return name;
  }
  return sim::describe(kind);
}

std::string action_in_words(const sim::Command& command, const sim::Names& names) {
  if (command.kind == ActionKind::Configure) {
    return (command.node == raft::kNone ? "rolling restart" : "restart " + names.of(command.node)) + ": " +
           new_settings_in_words(command.settings);
  }
  if (command.kind == ActionKind::Reconfigure) return sim::describe(command.changes, names);
  std::string words(action_name(command.kind));
  if (has_plain_details(command.kind))
    return words +
           sim::describe(command, names).substr(std::string_view(sim::describe(command.kind)).size());
  if (command.node != raft::kNone) words += ' ' + names.of(command.node);
  if (command.peer != raft::kNone) words += " to " + names.of(command.peer);
  return words;
}

std::string new_settings_in_words(const std::vector<sim::NewSetting>& settings) {
  std::string list;
  for (const sim::NewSetting& change : settings)
    list += (list.empty() ? "" : ", ") + new_setting_in_words(change);
  return list;
}

std::string refusal_in_words(sim::Command::Kind kind, const std::string& reason) {
  return base::text("No effect (", action_name(kind), "): ", reason, '.');
}

}  // namespace raftarium::lab
