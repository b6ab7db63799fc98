#pragma once
// Kept settings: set_link, set_disk and set_process change only the settings that they name. Bit i of Command::kept
// stands for field i of the action's row (fields.h). Worlds without the fix "partial_settings" ignore it.

#include <string>

#include "sim/command.h"
#include "sim/fields.h"

namespace raftarium::sim {

// Whether `field` is a setting of a link, a disk or a process, which an action of this kind may leave out.
bool is_setting(Command::Kind kind, const Field& field);
// Whether files had to name this setting before the fix "partial_settings".
bool was_required(Command::Kind kind, const ActionField& has);

// REQUIRES for both: `has` is an element of fields_of(command.kind).
bool keeps(const Command& command, const ActionField& has);
void keep(Command& command, const ActionField& has);
// Whether the command keeps a setting that its usual description and its story would state.
bool keeps_main_setting(const Command& command);
// The settings that the command changes: "latency_min_us 5000, clogged false".
std::string changed_settings(const Command& command);

// The settings after the command, if they are `now` before it.
LinkSettings settings_after(const Command& command, const LinkSettings& now);
DiskSettings settings_after(const Command& command, const DiskSettings& now);
ProcessSettings settings_after(const Command& command, const ProcessSettings& now);

// Whether a SetLink is about this link.
bool sets_link(const Command& command, raft::NodeId from, raft::NodeId to);

}  // namespace raftarium::sim
