#pragma once
// Fields: one row for everything that a scenario can say about a command or a cluster: its name, its range and the
// words for people. Files are read and written by these rows, forms and the story are made from them, the world
// refuses values out of range, and a test writes them into the schema and the documentation.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/command.h"
#include "sim/old_versions/wording.h"
#include "sim/world_config.h"

namespace raftarium::sim {

enum class FieldType : std::uint8_t {
  Time,    // in microseconds
  Chance,  // per million
  Number,
  Truth,
  Word,     // one of a few words
  Text,     // up to `most` bytes
  Member,   // a member or a stand-in
  Groups,   // Command::groups
  Faults,   // Nemesis::faults
  Changes,  // members for one kind of change, which is `least`
};

// A word that a field accepts.
struct FieldWord {
  const char* name;  // in a scenario
  std::int64_t meaning;
  const char* label;  // in a form
};

struct Field {
  const char* name;
  const char* id;  // in a form
  FieldType type;
  std::int64_t least = 0;  // of a text: 1 if it must not be empty
  std::int64_t most = 0;
  // For times, chances, numbers, truths and words.
  std::int64_t (*get)(const Command&) = nullptr;
  void (*set)(Command&, std::int64_t) = nullptr;
  std::span<const FieldWord> words{};  // of a member: the stand-ins
  std::string Command::* text = nullptr;
  raft::NodeId Command::* member = nullptr;
  // True if the field is set. Null: it is set if it differs from the default.
  bool (*says)(const Command&) = nullptr;

  bool is_said(const Command& command) const;
};

// A field as one action uses it. In the words below, fields in braces stand for their values: "{delay_us}".
struct ActionField {
  const Field* field;
  bool required;
  const char* label = nullptr;  // in a form; null: the form has another control for it, or none
  // What describe(command) and the story append if the field is set: ", clogged", and "; it is full" or ". It is
  // clogged". Null: nothing, or the action's own words contain it.
  const char* brief = nullptr;
  const char* story = nullptr;
};

// An action: its name, its fields and its words.
struct ActionRow {
  const char* name;  // in a scenario: "pause"
  // In the order in which people write them, required ones first.
  std::vector<ActionField> fields;
  // The rest of describe(command), unless command.cpp has a case for this action.
  const char* brief = "";
  // For the story: "{node} is paused.", and what that means. Unused if lab/narration_acts.cpp has a case for this
  // action.
  const char* what = "";
  const char* why = "";
};
const ActionRow& row_of(Command::Kind kind);
inline const std::vector<ActionField>& fields_of(Command::Kind kind) { return row_of(kind).fields; }

// The field's value as scenarios write it; "all" for no member.
std::string value_of(const Field& field, const Command& command);
using ValueText = std::string (*)(const Field&, const Command&);
// Replaces the fields in braces by the command's values. Members get their `names`.
std::string in_words(std::string_view words, const Command& command, ValueText value = value_of,
                     const Names& names = {});
// Appends what the command's fields say to `sentence`, which may be empty. Random faults come last.
std::string with_fields(std::string sentence, const Command& command, ValueText value,
                        const Names& names = {});
// Checks the ranges of all fields. The error is about the first that is out of range: "sync_min_us: expected 0 to
// 60000000, got -1".
base::Status check_fields(const Command& command, const Wording& wording = {});

inline constexpr const char* kDialectField = "dialect";

// A setting of a cluster.
struct Setting {
  const char* name;
  FieldType type;
  std::int64_t least;
  std::int64_t most;
  std::int64_t (*get)(const WorldConfig&);
  void (*set)(WorldConfig&, std::int64_t);
  bool of_member = false;  // can be set for a single member
  std::span<const FieldWord> words{};
};
std::span<const Setting> settings();

}  // namespace raftarium::sim
