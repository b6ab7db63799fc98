#pragma once
// Readers for parts of a scenario. Private to lab/.

#include <cstddef>
#include <span>
#include <string>

#include "json/field_reader.h"
#include "sim/fields.h"
#include "sim/world.h"

namespace raftarium::lab {

json::Words names_of(std::span<const sim::FieldWord> words);

// Returns the member with this name, such as "S1" or "s1", or kNone.
raft::NodeId member_named(std::string_view word, std::size_t members);
// Suggests the member that "node2", "n2" or "2" stands for, as the end of a message: " (did you mean \"S2\"?)". Empty
// if there is none.
std::string meant_member(std::string_view word, std::size_t members);

// Accepts "S1", "S2", ... up to `members`, and the words in `stand_ins`, such as "leader", "follower", "crashed" or
// "others".
raft::NodeId read_member(json::FieldReader& reader, const json::Json& value, const std::string& path,
                         std::size_t members, const json::Words& stand_ins);

// Reads the fields of an action of this kind, except when it takes place.
sim::Command read_command(json::FieldReader& reader, const json::Json& action, const std::string& path,
                          sim::Command::Kind kind, std::size_t members);

// Reads an action without a time, as in a lesson. Returns nullopt after a mistake that leaves its kind unclear.
std::optional<sim::Command> read_untimed(json::FieldReader& reader, const json::Json& action,
                                         const std::string& path, std::size_t members);

// Reads the field "cluster" of `root`, if there is one.
void read_cluster(json::FieldReader& reader, const json::Json& root, sim::WorldConfig& cluster);

}  // namespace raftarium::lab
