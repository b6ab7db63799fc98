// Reads the cluster of a scenario: its members, their settings, and their logs at the start.

#include <algorithm>
#include <utility>

#include "lab/scenario/scenario_parts.h"
#include "sim/fields.h"

namespace raftarium::lab {

raft::NodeId member_named(std::string_view word, std::size_t members) {
  for (std::size_t i = 1; i <= members; ++i) {
    const std::string name = sim::name(raft::NodeId(i));
    if (word.substr(0, 1) == "s" ? word.substr(1) == name.substr(1) : word == name) return raft::NodeId(i);
  }
  return raft::kNone;
}

std::string meant_member(std::string_view word, std::size_t members) {
  const std::size_t digits = word.find_last_not_of("0123456789") + 1;
  std::size_t number = 0;
  for (const char c : word.substr(digits).substr(0, 4))
    number = 10 * number + static_cast<std::size_t>(c - '0');
  if (digits == word.size() || number < 1 || number > members || word.size() > 20) return {};
  return " (did you mean \"" + sim::name(raft::NodeId(number)) + "\"?)";
}

raft::NodeId read_member(json::FieldReader& reader, const json::Json& value, const std::string& path,
                         std::size_t members, const json::Words& stand_ins) {
  const std::string expected = "expected S1 to S" + std::to_string(members) +
                               (stand_ins.empty() ? "" : " or one of: " + json::list(stand_ins));
  if (!value.is_string()) {
    const std::string meant = value.is_number() ? meant_member(value.dump(), members) : std::string();
    reader.complain(path, expected + ", got " + json::kind_of(value) + meant);
    return raft::kNone;
  }
  const auto& word = value.get_ref<const std::string&>();
  if (const raft::NodeId member = member_named(word, members); member != raft::kNone) return member;
  if (std::find(stand_ins.begin(), stand_ins.end(), word) != stand_ins.end()) {
    if (word == "leader") return sim::kTheLeader;
    if (word == "follower") return sim::kAFollower;
    if (word == "crashed") return sim::kTheCrashed;
    return sim::kTheOthers;
  }
  std::string meant = meant_member(word, members);
  if (meant.empty()) meant = json::did_you_mean(word, stand_ins);
  reader.complain(path, expected + ", got " + json::kind_of(value) + meant);
  return raft::kNone;
}

namespace {

// "S1", "S2" and so on: the fields of objects with one entry per member.
json::Words member_words(std::size_t members) {
  json::Words words;
  for (std::size_t i = 1; i <= members; ++i) words.push_back(sim::name(raft::NodeId(i)));
  return words;
}

// Reads a list of members for the first configuration. sim::check() tells whether the lists fit together.
void read_members_of(json::FieldReader& reader, const json::Json& cluster, const char* field,
                     std::size_t members, std::vector<raft::NodeId>& into) {
  const json::Json* nodes = reader.array(cluster, "cluster", field, members);
  if (nodes == nullptr) return;
  for (std::size_t i = 0; i < nodes->size(); ++i) {
    const std::string path = json::FieldReader::item(json::FieldReader::join("cluster", field), i);
    into.push_back(read_member(reader, (*nodes)[i], path, members, {}));
  }
}

void read_log(json::FieldReader& reader, const json::Json& logs, raft::NodeId node,
              std::vector<raft::Term>& into) {
  constexpr std::int64_t kMostTerm = 1'000'000'000;
  const std::string field = sim::name(node);
  const json::Json* terms = reader.array(logs, "cluster.logs", field.c_str(), sim::kMaxLogEntries);
  if (terms == nullptr) return;
  for (std::size_t i = 0; i < terms->size(); ++i) {
    const json::Json& term = (*terms)[i];
    const bool good = term.is_number_integer() && term >= 1 && term <= kMostTerm;
    if (!good) {
      reader.complain(
          json::FieldReader::item("cluster.logs." + field, i),
          "expected a term from 1 to " + std::to_string(kMostTerm) + ", got " + json::kind_of(term));
      continue;
    }
    into.emplace_back(term.get<std::uint64_t>());
  }
}

void read_logs(json::FieldReader& reader, const json::Json& cluster, sim::WorldConfig& config) {
  const auto found = cluster.find("logs");
  if (found == cluster.end()) return;
  if (!reader.is_object(*found, "cluster.logs", member_words(config.members))) return;
  for (std::size_t i = 1; i <= config.members; ++i) {
    const raft::NodeId node(i);
    if (!found->contains(sim::name(node))) continue;
    config.logs.resize(i);
    read_log(reader, *found, node, config.logs.back());
  }
}

void read_bugs(json::FieldReader& reader, const json::Json& cluster, raft::Bugs& bugs) {
  const json::Json* list_of_bugs = reader.array(cluster, "cluster", "bugs", raft::kBugCount);
  if (list_of_bugs == nullptr) return;
  json::Words known;
  for (std::size_t i = 0; i < raft::kBugCount; ++i) {
    known.emplace_back(raft::describe(static_cast<raft::Bug>(i)));
  }
  for (std::size_t i = 0; i < list_of_bugs->size(); ++i) {
    const auto bug = reader.choice((*list_of_bugs)[i], json::FieldReader::item("cluster.bugs", i), known);
    if (bug) bugs.insert(static_cast<raft::Bug>(*bug));
  }
}

// Reads the settings of the cluster, or those that a single member may have of its own.
void read_fields(json::FieldReader& reader, const json::Json& from, const std::string& path, bool of_member,
                 sim::WorldConfig& config) {
  for (const sim::Setting& setting : sim::settings()) {
    if (of_member && !setting.of_member) continue;
    if (setting.type == sim::FieldType::Truth) {
      if (const auto value = reader.truth(from, path, setting.name)) setting.set(config, *value ? 1 : 0);
    } else if (setting.type == sim::FieldType::Word) {
      if (!from.contains(setting.name)) continue;
      const auto word = reader.choice(from[setting.name], json::FieldReader::join(path, setting.name),
                                      names_of(setting.words));
      if (word) setting.set(config, setting.words[*word].meaning);
    } else if (const auto value = reader.integer(from, path, setting.name, setting.least, setting.most)) {
      setting.set(config, *value);
    }
  }
}

void read_own(json::FieldReader& reader, const json::Json& cluster, sim::WorldConfig& config) {
  const auto found = cluster.find("own");
  if (found == cluster.end()) return;
  const json::Words members = member_words(config.members);
  if (!reader.is_object(*found, "cluster.own", members)) return;
  json::Words known;
  for (const sim::Setting& setting : sim::settings()) {
    if (setting.of_member) known.emplace_back(setting.name);
  }
  std::vector<sim::WorldConfig> own(config.members, config);
  for (std::size_t i = 0; i < members.size(); ++i) {
    const auto of_member = found->find(members[i]);
    if (of_member == found->end()) continue;
    const std::string path = json::FieldReader::join("cluster.own", members[i]);
    if (reader.is_object(*of_member, path, known)) read_fields(reader, *of_member, path, true, own[i]);
  }
  config.own = std::move(own);
}

}  // namespace

void read_cluster(json::FieldReader& reader, const json::Json& root, sim::WorldConfig& cluster) {
  const std::string path = "cluster";
  const auto found = root.find(path);
  if (found == root.end()) {
    if (reader.was_meant("", path)) cluster.members = sim::kMaxMembers;
    return;
  }
  json::Words known;
  for (const sim::Setting& setting : sim::settings()) known.emplace_back(setting.name);
  known.insert(known.end(), {"learners", "spares", "logs", "bugs", "own"});
  if (!reader.is_object(*found, path, known)) return;
  read_fields(reader, *found, path, false, cluster);
  // If the number of members is wrong, allow as many as possible, so that no member is reported as unknown.
  const auto members = found->find("members");
  const bool wrong = members != found->end() && *members != cluster.members;
  if (wrong || reader.was_meant(path, "members")) cluster.members = sim::kMaxMembers;
  read_members_of(reader, *found, "learners", cluster.members, cluster.learners);
  read_members_of(reader, *found, "spares", cluster.members, cluster.spares);
  read_logs(reader, *found, cluster);
  read_bugs(reader, *found, cluster.bugs);
  read_own(reader, *found, cluster);
}

}  // namespace raftarium::lab
