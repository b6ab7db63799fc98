// Reads and checks the fields of an action's command.

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.h"
#include "kv/command.h"
#include "lab/scenario/scenario_parts.h"
#include "lab/scenario/scenario_words.h"
#include "lab/scenario/timers.h"
#include "sim/fields.h"
#include "sim/kept_settings.h"
#include "sim/new_settings.h"

namespace raftarium::lab {

namespace {

using Kind = sim::Command::Kind;

void read_groups(json::FieldReader& reader, const json::Json& action, const std::string& path,
                 const Servers& servers, sim::Command& command) {
  const json::Json* groups = reader.array(action, path, "groups", servers.count);
  if (groups == nullptr) return;
  std::vector<raft::NodeId> named;
  for (std::size_t g = 0; g < groups->size(); ++g) {
    const std::string group_path = json::FieldReader::item(path + ".groups", g);
    const json::Json& group = (*groups)[g];
    if (!group.is_array() || group.empty() || group.size() > servers.count) {
      reader.complain(group_path, "expected an array of 1 to " + std::to_string(servers.count) +
                                      " members, got " + json::kind_of(group));
      continue;
    }
    command.groups.emplace_back();
    for (std::size_t i = 0; i < group.size(); ++i) {
      const std::string member_path = json::FieldReader::item(group_path, i);
      const raft::NodeId id =
          read_member(reader, group[i], member_path, servers, {"leader", "follower", "others"});
      if (id == raft::kNone) continue;
      if (std::find(named.begin(), named.end(), id) != named.end()) {
        reader.complain(member_path, json::kind_of(group[i]) + " is named twice");
      }
      named.push_back(id);
      command.groups.back().push_back(id);
    }
  }
}

void read_faults(json::FieldReader& reader, const json::Json& action, const std::string& path,
                 sim::Nemesis& nemesis) {
  const json::Json* faults = reader.array(action, path, "faults", sim::kNemesisFaultCount);
  if (faults == nullptr) return;
  if (faults->empty()) return reader.complain(path + ".faults", "expected at least one fault, got none");
  json::Words known;
  for (std::size_t i = 0; i < sim::kNemesisFaultCount; ++i) {
    known.emplace_back(sim::describe(static_cast<sim::NemesisFault>(i)));
  }
  for (std::size_t i = 0; i < faults->size(); ++i) {
    const std::string item_path = json::FieldReader::item(path + ".faults", i);
    const auto fault = reader.choice((*faults)[i], item_path, known);
    if (!fault) continue;
    const auto meant = static_cast<sim::NemesisFault>(*fault);
    if (std::find(nemesis.faults.begin(), nemesis.faults.end(), meant) != nemesis.faults.end()) {
      return reader.complain(item_path, json::kind_of((*faults)[i]) + " is named twice");
    }
    nemesis.faults.push_back(meant);
  }
}

// Reads the members that a change of configuration adds or removes in this field.
void read_changes(json::FieldReader& reader, const json::Json& action, const std::string& path,
                  const Servers& servers, const sim::Field& field, sim::Command& command) {
  const json::Json* nodes = reader.array(action, path, field.name, servers.count);
  if (nodes == nullptr) return;
  for (std::size_t i = 0; i < nodes->size(); ++i) {
    const std::string item_path = json::FieldReader::item(json::FieldReader::join(path, field.name), i);
    const raft::NodeId node = read_member(reader, (*nodes)[i], item_path, servers, {"leader", "follower"});
    if (node == raft::kNone) continue;
    const bool named = std::any_of(command.changes.begin(), command.changes.end(),
                                   [&](const sim::Change& change) { return change.node == node; });
    if (named) return reader.complain(item_path, json::kind_of((*nodes)[i]) + " is named twice");
    command.changes.push_back({static_cast<sim::Change::Kind>(field.least), node});
  }
}

// REQUIRES: the action has the field.
void read_field(json::FieldReader& reader, const json::Json& action, const std::string& path,
                const Servers& servers, const sim::Field& field, sim::Command& command) {
  using Type = sim::FieldType;
  const std::string at = json::FieldReader::join(path, field.name);
  switch (field.type) {
    case Type::Time:
    case Type::Chance:
    case Type::Number: {
      const bool is_size =
          command.kind == Kind::Partition;  // leaves at least one member for the other side
      const std::int64_t most = is_size ? static_cast<std::int64_t>(servers.count) - 1 : field.most;
      if (const auto value = read_number(reader, action, path, field.name, field.least, most))
        field.set(command, *value);
      break;
    }
    case Type::Truth:
      if (const auto value = reader.truth(action, path, field.name)) field.set(command, *value ? 1 : 0);
      break;
    case Type::Word:
      if (const auto word = reader.choice(action[field.name], at, names_of(field.words)))
        field.set(command, field.words[*word].meaning);
      break;
    case Type::Text:
      command.*field.text = reader.text(action, path, field.name, static_cast<std::size_t>(field.most),
                                        field.least > 0, json::FieldReader::Unit::Bytes);
      break;
    case Type::Member:
      command.*field.member = read_member(reader, action[field.name], at, servers, names_of(field.words));
      break;
    case Type::Groups:
      read_groups(reader, action, path, servers, command);
      break;
    case Type::Faults:
      read_faults(reader, action, path, command.nemesis);
      break;
    case Type::Changes:
      read_changes(reader, action, path, servers, field, command);
      break;
  }
}

// Reads "election_timeout": ["150ms", "155ms"], as in a cluster. Returns false for any other field or spelling.
bool read_timeout_range(json::FieldReader& reader, const json::Json& action, const std::string& path,
                        const sim::Field& field, sim::Command& command) {
  if (std::string_view(field.name) != sim::kNewElectionTimeout) return false;
  const auto found = action.find(kElectionTimeoutField);
  if (found == action.end() || !found->is_array()) return false;
  if (action.contains(field.name) || has_field(action, sim::kNewElectionTimeoutMax))
    reader.complain(path, "expected one election timeout, got a range and another time");
  if (const auto range =
          read_election_timeout(reader, *found, json::FieldReader::join(path, kElectionTimeoutField))) {
    field.set(command, range->min_us);
    sim::new_setting_field(sim::kNewElectionTimeoutMax).set(command, range->max_us);
  }
  return true;
}

// Settings that the action leaves out keep their values. A set_disk or set_process that names none clears them all.
void keep_unnamed(json::FieldReader& reader, const json::Json& action, const std::string& path,
                  sim::Command& command) {
  json::Words unnamed;
  bool names_one = false;
  for (const sim::ActionField& has : sim::fields_of(command.kind)) {
    if (!sim::is_setting(command.kind, *has.field)) continue;
    if (has_field(action, has.field->name)) {
      names_one = true;
      continue;
    }
    sim::keep(command, has);
    unnamed.push_back(spellings_of(has.field->name).front());
  }
  if (names_one) return;
  command.kept = 0;
  if (command.kind == Kind::SetLink)
    reader.miss(path, unnamed, "\"set_link\" needs at least one of " + json::list(unnamed));
}

// Reports fields that contradict or need each other.
void check_together(json::FieldReader& reader, const json::Json& action, const std::string& path,
                    const sim::Command& command) {
  const auto has = [&](const char* field) { return action.contains(field); };
  switch (command.kind) {
    case Kind::Put:
      if (has("fence") != has("token"))
        reader.miss(path, {"fence", "token"}, "\"fence\" and \"token\" need each other");
      break;
    case Kind::Load:
      if (command.load.open && command.load.every_us == 0)
        reader.miss(path, spellings_of("every_us"),
                    R"("open" needs "every", above 0: the mean time between requests)");
      break;
    case Kind::Partition:
      if (has("groups") == has("size"))
        reader.miss(path, {"groups", "size"},
                    "\"partition\" needs \"groups\", or the \"size\" of one at random");
      break;
    case Kind::Damage:
      if (has("zeroed") == has("bit") || has("zeroed") != command.zeroed)
        reader.miss(path, {"bit", "zeroed"}, "\"damage\" needs a \"bit\", or \"zeroed\": true");
      break;
    case Kind::Configure: {
      const auto fields = sim::new_setting_fields();
      if (std::any_of(fields.begin(), fields.end(),
                      [&](const sim::Field& field) { return has_field(action, field.name); }))
        break;
      json::Words known;
      for (const sim::Field& field : fields) known.push_back(spellings_of(field.name).front());
      reader.miss(path, known, R"("configure" needs a setting, such as "pre_vote" or "election_timeout")");
      break;
    }
    case Kind::Reconfigure: {
      const auto& fields = sim::fields_of(command.kind);
      const bool tried = std::any_of(fields.begin(), fields.end(), [&](const sim::ActionField& one) {
        const char* name = one.field->name;
        return one.field->type == sim::FieldType::Changes && has(name) &&
               !(action[name].is_array() && action[name].empty());
      });
      if (!tried)
        reader.miss(
            path, {"add", "add_learners", "promote", "remove"},
            "\"reconfigure\" needs a member in \"add\", \"add_learners\", \"promote\" or \"remove\"");
      break;
    }
    default:
      if (has("from") && command.node != raft::kNone && command.node == command.peer)
        reader.complain(path, "a link has two ends, got one member twice");
      break;
  }
}

}  // namespace

json::Words names_of(std::span<const sim::FieldWord> words) {
  json::Words names;
  for (const sim::FieldWord& word : words) names.emplace_back(word.name);
  return names;
}

json::Words spellings_of(const char* field) {
  std::string with_unit = name_with_unit(field);
  if (with_unit.empty()) return {field};
  return {std::move(with_unit), field};
}

bool has_field(const json::Json& object, const char* field) {
  const json::Words spellings = spellings_of(field);
  return std::any_of(spellings.begin(), spellings.end(),
                     [&](const std::string& spelling) { return object.contains(spelling); });
}

std::optional<std::int64_t> read_number(json::FieldReader& reader, const json::Json& object,
                                        const std::string& path, const char* field, std::int64_t least,
                                        std::int64_t most) {
  const json::Words spellings = spellings_of(field);
  if (spellings.size() == 1) return reader.integer(object, path, field, least, most);
  return reader.time_among(object, path, spellings, most, least);
}

void add_fields_of(Kind kind, json::Words& fields) {
  for (const sim::ActionField& has : sim::fields_of(kind)) {
    for (std::string& spelling : spellings_of(has.field->name)) fields.push_back(std::move(spelling));
  }
}

sim::Command read_command(json::FieldReader& reader, const json::Json& action, const std::string& path,
                          Kind kind, const Servers& servers, int version) {
  const bool may_keep = sim::Fixes::of_version(version).has("partial_settings");
  sim::Command command;
  command.kind = kind;
  for (const sim::ActionField& has : sim::fields_of(kind)) {
    const sim::Field& field = *has.field;
    if (read_timeout_range(reader, action, path, field, command)) continue;
    if (has_field(action, field.name)) {
      read_field(reader, action, path, servers, field, command);
    } else if (has.required || (!may_keep && sim::was_required(kind, has))) {
      const json::Words spellings = spellings_of(field.name);
      reader.miss(
          path, spellings,
          "\"" + std::string(sim::describe(kind)) + "\" needs the field \"" + spellings.front() + "\"");
    }
  }
  if (may_keep) keep_unnamed(reader, action, path, command);
  check_together(reader, action, path, command);
  return command;
}

void check_possible(json::FieldReader& reader, const std::string& path, const sim::Command& command) {
  if (command.kind == Kind::FailDisk && !sim::can_fail(command.disk_op, command.disk_fault)) {
    const sim::Field& field = *sim::fields_of(command.kind).back().field;
    std::vector<std::string> possible;
    for (const sim::FieldWord& word : field.words) {
      if (sim::can_fail(command.disk_op, static_cast<storage::DiskFault>(word.meaning)))
        possible.push_back(base::text('"', word.name, '"'));
    }
    reader.complain(
        json::FieldReader::join(path, field.name),
        base::text("expected ", base::listed(possible, "or"), " for a ", storage::describe(command.disk_op),
                   ", got \"", sim::value_of(field, command), '"'));
  }
  if (command.kind != Kind::Load) return;
  if (auto status = kv::check({.key = command.key + std::to_string(command.load.keys)}); !status)
    reader.complain(json::FieldReader::join(path, "key"),
                    "with the number that a load appends: " + status.error().message);
}

}  // namespace raftarium::lab
