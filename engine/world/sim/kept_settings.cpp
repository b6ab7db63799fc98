#include "sim/kept_settings.h"

#include <algorithm>
#include <cstdint>

namespace raftarium::sim {

namespace {

std::uint32_t kept_bit(const Command& command, const ActionField& has) {
  return std::uint32_t{1} << static_cast<unsigned>(&has - fields_of(command.kind).data());
}

template <class Settings>
Settings overlaid(const Command& command, Settings Command::* place, const Settings& now) {
  if (command.kept == 0) return command.*place;
  Command result;
  result.*place = now;
  for (const ActionField& has : fields_of(command.kind)) {
    if (is_setting(command.kind, *has.field) && !keeps(command, has))
      has.field->set(result, has.field->get(command));
  }
  return result.*place;
}

}  // namespace

bool is_setting(Command::Kind kind, const Field& field) {
  using Kind = Command::Kind;
  return (kind == Kind::SetLink || kind == Kind::SetDisk || kind == Kind::SetProcess) &&
         field.get != nullptr;
}

// Latency and loss, which are the settings without words of their own.
bool was_required(Command::Kind kind, const ActionField& has) {
  return kind == Command::Kind::SetLink && is_setting(kind, *has.field) && has.brief == nullptr;
}

bool keeps(const Command& command, const ActionField& has) {
  return (command.kept & kept_bit(command, has)) != 0;
}

void keep(Command& command, const ActionField& has) { command.kept |= kept_bit(command, has); }

bool keeps_main_setting(const Command& command) {
  const auto& fields = fields_of(command.kind);
  return std::ranges::any_of(
      fields, [&](const ActionField& has) { return keeps(command, has) && has.brief == nullptr; });
}

std::string changed_settings(const Command& command) {
  std::string list;
  for (const ActionField& has : fields_of(command.kind)) {
    const Field& field = *has.field;
    if (!is_setting(command.kind, field) || keeps(command, has)) continue;
    list.append(list.empty() ? "" : ", ").append(field.name).append(" ");
    if (field.type == FieldType::Truth) {
      list += field.get(command) != 0 ? "true" : "false";
    } else {
      list += value_of(field, command);
    }
  }
  return list;
}

LinkSettings settings_after(const Command& command, const LinkSettings& now) {
  return overlaid(command, &Command::link, now);
}

DiskSettings settings_after(const Command& command, const DiskSettings& now) {
  return overlaid(command, &Command::disk, now);
}

ProcessSettings settings_after(const Command& command, const ProcessSettings& now) {
  return overlaid(command, &Command::process, now);
}

bool sets_link(const Command& command, raft::NodeId from, raft::NodeId to) {
  return from != to && (command.node == raft::kNone || command.node == from) &&
         (command.peer == raft::kNone || command.peer == to);
}

}  // namespace raftarium::sim
