// Reads the cluster of a scenario: its members, their settings, and their logs at the start.

#include <algorithm>
#include <functional>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.h"
#include "base/writing_systems.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/scenario_parts.h"
#include "lab/scenario/sites.h"
#include "lab/scenario/timers.h"
#include "sim/fields.h"
#include "sim/new_settings.h"
#include "sim/quantities.h"

namespace raftarium::lab {

raft::NodeId read_member(json::FieldReader& reader, const json::Json& value, const std::string& path,
                         const Servers& servers, const json::Words& stand_ins) {
  const std::string expected =
      "expected " + servers.listed() + (stand_ins.empty() ? "" : " or one of: " + json::list(stand_ins));
  if (!value.is_string()) {
    const std::string meant = value.is_number() ? servers.did_you_mean(value.dump()) : std::string();
    reader.complain(path, expected + ", got " + json::kind_of(value) + meant);
    return raft::kNone;
  }
  const auto& word = value.get_ref<const std::string&>();
  if (const raft::NodeId member = servers.find(word); member != raft::kNone) return member;
  if (std::find(stand_ins.begin(), stand_ins.end(), word) != stand_ins.end()) {
    if (word == "leader") return sim::kTheLeader;
    if (word == "follower") return sim::kAFollower;
    if (word == "crashed") return sim::kTheCrashed;
    return sim::kTheOthers;
  }
  std::string meant = servers.did_you_mean(word);
  if (meant.empty()) meant = json::did_you_mean(word, stand_ins);
  reader.complain(path, expected + ", got " + json::kind_of(value) + meant);
  return raft::kNone;
}

namespace {

constexpr std::int64_t kMostInitialTerm = 1'000'000'000;

// Checks an object with one field per member, and returns each member's field: its name or its S-number, or an empty
// text if the object does not mention it.
json::Words fields_of_members(json::FieldReader& reader, const json::Json& object, const std::string& path,
                              const Servers& servers) {
  json::Words known(servers.names.given().begin(), servers.names.given().end());
  for (raft::NodeId node(1); node.value() <= servers.count; ++node) known.push_back(sim::name(node));
  if (!reader.is_object(object, path, known)) return {};
  json::Words fields(servers.count);
  for (std::size_t i = 0; i < fields.size(); ++i) {
    for (const std::string& field :
         {servers.names.of(raft::NodeId(i + 1)), sim::name(raft::NodeId(i + 1))}) {
      if (!object.contains(field) || field == fields[i]) continue;
      if (!fields[i].empty())
        reader.complain(path, base::text('"', fields[i], "\" and \"", field, "\" are the same server"));
      fields[i] = field;
    }
  }
  return fields;
}

// Reads "members": ["fra", "ams", "iad"]. Names with mistakes are kept, so that their uses are not reported too.
void read_names(json::FieldReader& reader, const json::Json& list, sim::WorldConfig& config) {
  const std::string path = "cluster.members";
  if (list.empty() || list.size() > sim::kMaxMembers) {
    config.members = sim::kMaxMembers;
    return reader.complain(path,
                           base::text("expected 1 to ", sim::kMaxMembers, " names, got ", list.size()));
  }
  if (config.version < sim::kFirstVersionWithNames) {
    reader.complain(path, base::text("names need \"raftarium\": ", sim::kFirstVersionWithNames,
                                     " or later, got ", config.version));
  }
  std::vector<std::string> names;
  for (const json::Json& name : list) names.push_back(name.is_string() ? name.get<std::string>() : "");
  config.members = names.size();
  config.names = sim::Names(names);
  for (std::size_t i = 0; i < config.members; ++i) {
    const raft::NodeId node(i + 1);
    const std::string at = json::FieldReader::item(path, i);
    if (config.names.given()[i].empty()) {
      reader.complain(at, "expected a name, got " + json::kind_of(list[i]));
    } else if (const base::Status status = sim::check_name(config.names, node); !status) {
      reader.complain(at, status.error().message);
    } else if (const std::string why = servers_of(config).why_ambiguous(node); !why.empty()) {
      reader.complain(at, why);
    }
  }
  // Each later mistake about a server lists all names.
  for (std::string& name : names) name.resize(base::first_characters(name, sim::kMaxNameLength + 1).size());
  config.names = sim::Names(std::move(names));
}

void read_members(json::FieldReader& reader, const json::Json& cluster, sim::WorldConfig& config) {
  const auto found = cluster.find("members");
  if (found != cluster.end() && found->is_array()) return read_names(reader, *found, config);
  if (found == cluster.end() && !reader.was_meant("cluster", "members")) return;
  // If the number is wrong, allow as many members as possible, so that none is reported as unknown.
  constexpr auto kMost = static_cast<std::int64_t>(sim::kMaxMembers);
  config.members =
      static_cast<std::size_t>(reader.integer(cluster, "cluster", "members", 1, kMost).value_or(kMost));
}

// Reads a list of members for the first configuration. sim::check() tells whether the lists fit together.
void read_members_of(json::FieldReader& reader, const json::Json& cluster, const char* field,
                     const Servers& servers, std::vector<raft::NodeId>& into) {
  const json::Json* nodes = reader.array(cluster, "cluster", field, servers.count);
  if (nodes == nullptr) return;
  for (std::size_t i = 0; i < nodes->size(); ++i) {
    const std::string path = json::FieldReader::item(json::FieldReader::join("cluster", field), i);
    into.push_back(read_member(reader, (*nodes)[i], path, servers, {}));
  }
}

void read_log(json::FieldReader& reader, const json::Json& logs, const std::string& field,
              std::vector<raft::Term>& into) {
  const json::Json* terms = reader.array(logs, "cluster.logs", field.c_str(), sim::kMaxLogEntries);
  if (terms == nullptr) return;
  for (std::size_t i = 0; i < terms->size(); ++i) {
    const json::Json& term = (*terms)[i];
    const bool good = term.is_number_integer() && term >= 1 && term <= kMostInitialTerm;
    if (!good) {
      reader.complain(
          json::FieldReader::item("cluster.logs." + field, i),
          "expected a term from 1 to " + std::to_string(kMostInitialTerm) + ", got " + json::kind_of(term));
      continue;
    }
    into.emplace_back(term.get<std::uint64_t>());
  }
}

void read_logs(json::FieldReader& reader, const json::Json& cluster, sim::WorldConfig& config) {
  const auto found = cluster.find("logs");
  if (found == cluster.end()) return;
  const json::Words fields = fields_of_members(reader, *found, "cluster.logs", servers_of(config));
  for (std::size_t i = 0; i < fields.size(); ++i) {
    if (fields[i].empty()) continue;
    config.logs.resize(i + 1);
    read_log(reader, *found, fields[i], config.logs.back());
  }
}

// REQUIRES: the logs have been read, because their highest term is the default.
void read_terms(json::FieldReader& reader, const json::Json& cluster, sim::WorldConfig& config) {
  const auto found = cluster.find("terms");
  if (found == cluster.end()) return;
  const json::Words fields = fields_of_members(reader, *found, "cluster.terms", servers_of(config));
  raft::Term highest;
  for (const auto& log : config.logs) {
    if (!log.empty()) highest = std::max(highest, log.back());
  }
  for (std::size_t i = 0; i < fields.size(); ++i) {
    if (fields[i].empty()) continue;
    config.terms.resize(i + 1, highest);
    if (const auto term = reader.integer(*found, "cluster.terms", fields[i].c_str(), 0, kMostInitialTerm))
      config.terms.back() = raft::Term(static_cast<std::uint64_t>(*term));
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

void read_rules(json::FieldReader& reader, const json::Json& cluster, sim::WorldConfig& config) {
  const std::string path = "cluster.rules";
  const auto found = cluster.find("rules");
  if (found == cluster.end()) return;
  json::Words known;
  for (const ChangeableRule& rule : changeable_rules()) known.emplace_back(rule.name);
  if (!reader.is_object(*found, path, known)) return;
  for (const ChangeableRule& rule : changeable_rules()) {
    if (!found->contains(rule.name)) continue;
    const std::string text = reader.text(*found, path, rule.name, kMaxPredicateBytes, true);
    if (change_rule(rule, text, config)) continue;
    std::vector<PredicateMistake> mistakes;
    read_formula(rule, text, mistakes);
    for (const PredicateMistake& mistake : mistakes)
      reader.complain_inside(json::FieldReader::join(path, rule.name), mistake.offset, mistake.what);
  }
}

// A file of an earlier version must still open.
void report_no_effect(json::FieldReader& reader, const std::string& path, const std::string& why,
                      Scenario& scenario) {
  constexpr std::size_t kMaxWarnings = 20;
  if (scenario.cluster.has("one_value_per_quantity")) return reader.complain(path, why);
  if (scenario.warnings.size() < kMaxWarnings)
    scenario.warnings.push_back(
        base::text(path, ": ", why, " in a scenario of version ", scenario.cluster.version));
}

// In earlier versions, a median also overrides a later minimum or jitter, and `config` stays as it is.
base::Status settle_by_version(const std::function<bool(std::string_view)>& is_named,
                               sim::WorldConfig& config) {
  if (config.has("one_value_per_quantity")) return sim::settle_quantities(is_named, config);
  sim::WorldConfig copy = config;
  return sim::settle_quantities(
      [&](std::string_view field) { return is_named(field) || field == sim::kSyncQuantity.median.field; },
      copy);
}

void settle_object(json::FieldReader& reader, const json::Json& object, const std::string& path,
                   sim::WorldConfig& config, Scenario& scenario) {
  const auto is_named = [&](std::string_view field) {
    return has_field(object, std::string(field).c_str());
  };
  if (const auto status = settle_by_version(is_named, config); !status)
    report_no_effect(reader, path, status.error().message, scenario);
}

void read_sites(json::FieldReader& reader, const json::Json& cluster, Scenario& scenario) {
  const std::size_t before = reader.complaints();
  SiteChoice choice;
  const json::Json* sites = reader.array(cluster, "cluster", kSitesField, sim::kMaxMembers);
  for (std::size_t i = 0; sites != nullptr && i < sites->size(); ++i) {
    const json::Json& site = (*sites)[i];
    if (!site.is_string())
      return reader.complain(json::FieldReader::item("cluster.sites", i),
                             "expected a name, got " + json::kind_of(site));
    choice.of_servers.push_back(site.get<std::string>());
  }
  choice.of_clients = reader.text(cluster, "cluster", kClientSiteField, sim::kMaxNameLength, false);
  if (const auto trips = cluster.find(kRoundTripsField); trips != cluster.end()) {
    const std::string path = json::FieldReader::join("cluster", kRoundTripsField);
    if (!trips->is_object())
      return reader.complain(path,
                             R"(expected an object such as {"a/b": "20ms"}, got )" + json::kind_of(*trips));
    for (const auto& trip : trips->items()) {
      const auto time_us =
          reader.duration(trip.value(), json::FieldReader::join(path, trip.key()), 0, sim::kMaxLatencyUs);
      choice.round_trips.push_back({trip.key(), time_us.value_or(0)});
    }
  }
  if (reader.complaints() > before) return;
  if (const auto status = check_pairs_differ(choice); !status)
    report_no_effect(reader, "cluster.round_trips", status.error().message, scenario);
  auto made = sites_of(choice);
  if (made) return set_sites(std::move(*made), scenario.cluster);
  reader.complain("cluster." + made.error().place(), made.error().reason());
}

// The fields for the settings of the cluster, or for those that a single member may have of its own.
json::Words setting_fields(bool of_member) {
  json::Words known;
  for (const sim::Setting& setting : sim::settings()) {
    if (of_member && !setting.of_member) continue;
    for (std::string& spelling : spellings_of(setting.name)) known.push_back(std::move(spelling));
  }
  known.insert(known.end(), {kElectionTimeoutField, kHeartbeatField});
  return known;
}

// Reads those fields except "members". `of_cluster`: null for the cluster itself, and its timers for a single member.
Timers read_settings(json::FieldReader& reader, const json::Json& from, const std::string& path,
                     const Timers* of_cluster, sim::WorldConfig& config) {
  for (const sim::Setting& setting : sim::settings()) {
    if ((of_cluster != nullptr && !setting.of_member) || std::string_view(setting.name) == "members")
      continue;
    if (setting.type == sim::FieldType::Truth) {
      if (const auto value = reader.truth(from, path, setting.name)) setting.set(config, *value ? 1 : 0);
    } else if (setting.type == sim::FieldType::Word) {
      if (!from.contains(setting.name)) continue;
      const auto word = reader.choice(from[setting.name], json::FieldReader::join(path, setting.name),
                                      names_of(setting.words));
      if (word) setting.set(config, setting.words[*word].meaning);
    } else if (const auto value =
                   read_number(reader, from, path, setting.name, setting.least, setting.most)) {
      setting.set(config, *value);
    }
  }
  return read_timers(reader, from, path, of_cluster != nullptr ? *of_cluster : Timers(), config);
}

void read_own(json::FieldReader& reader, const json::Json& cluster, const Timers& timers,
              Scenario& scenario) {
  sim::WorldConfig& config = scenario.cluster;
  const auto found = cluster.find("own");
  if (found == cluster.end()) return;
  const json::Words fields = fields_of_members(reader, *found, "cluster.own", servers_of(config));
  const json::Words known = setting_fields(true);
  std::vector<sim::WorldConfig> own(config.members, config);
  for (std::size_t i = 0; i < fields.size(); ++i) {
    if (fields[i].empty()) continue;
    const json::Json& settings = (*found)[fields[i]];
    const std::string path = json::FieldReader::join("cluster.own", fields[i]);
    if (!reader.is_object(settings, path, known)) continue;
    read_settings(reader, settings, path, &timers, own[i]);
    settle_object(reader, settings, path, own[i], scenario);
  }
  config.own = std::move(own);
}

}  // namespace

void read_cluster(json::FieldReader& reader, const json::Json& root, Scenario& scenario) {
  sim::WorldConfig& cluster = scenario.cluster;
  const std::string path = "cluster";
  const auto found = root.find(path);
  if (found == root.end()) {
    if (reader.was_meant("", path)) cluster.members = sim::kMaxMembers;
    return;
  }
  json::Words known = setting_fields(false);
  known.insert(known.end(), {"learners", "spares", "logs", "terms", "bugs", "rules", "own", kSitesField,
                             kClientSiteField, kRoundTripsField});
  if (!reader.is_object(*found, path, known)) return;
  read_members(reader, *found, cluster);
  read_sites(reader, *found, scenario);  // before the latency, whose default it changes
  const Timers timers = read_settings(reader, *found, path, nullptr, cluster);
  settle_object(reader, *found, path, cluster, scenario);
  read_members_of(reader, *found, "learners", servers_of(cluster), cluster.learners);
  read_members_of(reader, *found, "spares", servers_of(cluster), cluster.spares);
  read_logs(reader, *found, cluster);
  read_terms(reader, *found, cluster);
  read_bugs(reader, *found, cluster.bugs);
  read_rules(reader, *found, cluster);
  read_own(reader, *found, timers, scenario);
}

void check_configure_actions(json::FieldReader& reader, Scenario& scenario) {
  std::map<raft::NodeId, sim::WorldConfig> by_target;  // after the actions that are listed earlier
  for (std::size_t i = 0; i < scenario.actions.size(); ++i) {
    const sim::Command& command = scenario.actions[i].command;
    if (command.kind != sim::Command::Kind::Configure) continue;
    const sim::WorldConfig& first =
        command.node == raft::kNone ? scenario.cluster : scenario.cluster.of(command.node);
    sim::WorldConfig& server = by_target.try_emplace(command.node, first).first->second;
    const auto is_named = [&](std::string_view field) { return sim::names_setting(command, field); };
    for (const sim::Setting& setting : sim::settings()) {
      if (is_named(setting.name)) setting.set(server, sim::new_setting_field(setting.name).get(command));
    }
    if (const auto status = settle_by_version(is_named, server); !status)
      report_no_effect(reader, json::FieldReader::item("actions", i), status.error().message, scenario);
  }
}

}  // namespace raftarium::lab
