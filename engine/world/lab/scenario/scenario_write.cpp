#include <nlohmann/json.hpp>

#include "base/duration.h"
#include "base/encoding.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/scenario.h"
#include "lab/scenario/scenario_json.h"
#include "lab/scenario/scenario_words.h"
#include "lab/scenario/sites.h"
#include "lab/scenario/timers.h"
#include "sim/fields.h"
#include "sim/kept_settings.h"
#include "sim/new_settings.h"
#include "sim/quantities.h"

namespace raftarium::lab {

namespace {

using OrderedJson = nlohmann::ordered_json;  // keeps fields in the order in which people write them
using Kind = sim::Command::Kind;

std::string word_of_node(raft::NodeId node, const sim::WorldConfig& cluster) {
  if (node == sim::kTheLeader) return "leader";
  if (node == sim::kAFollower) return "follower";
  if (node == sim::kTheOthers) return "others";
  if (node == sim::kTheCrashed) return "crashed";
  return cluster.names.of(node);
}

bool has_units(const sim::WorldConfig& cluster) { return cluster.version >= kFirstVersionWithUnits; }

// Writes a row of sim/fields.h that holds an integer or a time.
void put_number(OrderedJson& object, const char* field, std::int64_t value,
                const sim::WorldConfig& cluster) {
  if (const std::string name = name_with_unit(field); !name.empty() && has_units(cluster)) {
    object[name] = base::format_duration(value);
  } else {
    object[field] = value;
  }
}

// Versions without units use milliseconds if no precision is lost.
void put_time(OrderedJson& object, const std::string& name, sim::TimeUs time_us,
              const sim::WorldConfig& cluster) {
  if (has_units(cluster)) {
    object[name] = base::format_duration(time_us);
  } else if (time_us % 1000 == 0) {
    object[name + "_ms"] = time_us / 1000;
  } else {
    object[name + "_us"] = time_us;
  }
}

OrderedJson trigger_json(const Trigger& trigger, const sim::WorldConfig& cluster) {
  if (trigger.kind == Trigger::Kind::Holds) return trigger.predicate->text();
  OrderedJson fields = OrderedJson::object();
  const char* name = "";
  for (const TriggerWord& word : trigger_words()) {
    if (word.kind != trigger.kind) continue;
    name = word.name;
    for (const std::string field : word.fields) {
      if ((field == "node" || field == "from") && trigger.node != raft::kNone)
        fields[field] = word_of_node(trigger.node, cluster);
      if (field == "to" && trigger.peer != raft::kNone) fields[field] = word_of_node(trigger.peer, cluster);
      if (field == "term" && !trigger.term.is_zero()) fields[field] = trigger.term.value();
      if ((field == "index" || field == "request") && !trigger.index.is_zero())
        fields[field] = trigger.index.value();
      if (field == "type" && trigger.message_type) fields[field] = raft::describe(*trigger.message_type);
      if (field == "nth" && trigger.nth != 1) fields[field] = trigger.nth;
    }
  }
  return {{name, std::move(fields)}};
}

OrderedJson groups_json(const sim::Command& command, const sim::WorldConfig& cluster) {
  OrderedJson groups = OrderedJson::array();
  for (const auto& group : command.groups) {
    groups.push_back(OrderedJson::array());
    for (const raft::NodeId node : group) groups.back().push_back(word_of_node(node, cluster));
  }
  return groups;
}

void put_field(OrderedJson& json, const sim::Command& command, const sim::Field& field,
               const sim::WorldConfig& cluster) {
  using Type = sim::FieldType;
  OrderedJson value;
  switch (field.type) {
    case Type::Time:
    case Type::Chance:
    case Type::Number:
      return put_number(json, field.name, field.get(command), cluster);
    case Type::Truth:
      value = field.get(command) != 0;
      break;
    case Type::Word:
      value = word_for(field.words, field.get(command));
      break;
    case Type::Text:
      value = command.*field.text;
      break;
    case Type::Member:
      value = word_of_node(command.*field.member, cluster);
      break;
    case Type::Groups:
      value = groups_json(command, cluster);
      break;
    case Type::Faults:
      for (const sim::NemesisFault fault : command.nemesis.faults) value.push_back(sim::describe(fault));
      break;
    case Type::Changes:
      for (const sim::Change& change : command.changes) {
        if (static_cast<std::int64_t>(change.kind) == field.least)
          value.push_back(word_of_node(change.node, cluster));
      }
      if (value.is_null()) return;
      break;
  }
  json[field.name] = std::move(value);
}

OrderedJson place_json(const sim::Place& place, const sim::Names& names) {
  OrderedJson json{{"event", sim::kPlaceEvents.at(place.event).name}};
  if (place.from != raft::kNone) json["from"] = names.of(place.from);
  if (place.node != raft::kNone) json[place.from != raft::kNone ? "to" : "node"] = names.of(place.node);
  if (place.nth != 1) json["nth"] = place.nth;
  if (place.actions != 0) json["actions"] = place.actions;
  return json;
}

// Writes when an action or a named moment takes place.
template <class T>
OrderedJson when_json(const T& what, const sim::WorldConfig& cluster) {
  OrderedJson json = OrderedJson::object();
  if (what.when) {
    json["when"] = trigger_json(*what.when, cluster);
    if (what.at_us > 0) put_time(json, "after", what.at_us, cluster);
  } else {
    put_time(json, "at", what.at_us, cluster);
  }
  if (what.follows) json["follows"] = place_json(*what.follows, cluster.names);
  return json;
}

OrderedJson moment_json(const NamedMoment& moment, const sim::WorldConfig& cluster) {
  OrderedJson json = when_json(moment, cluster);
  if (!moment.name.empty()) json["name"] = moment.name;
  json["say"] = moment.say;
  return json;
}

// Omits optional fields that change nothing. A setting that is left out would keep its value, unless all are.
bool is_written(const sim::Command& command, const sim::ActionField& has, const sim::WorldConfig& cluster) {
  if (!cluster.has("partial_settings") || !sim::is_setting(command.kind, *has.field))
    return has.required || sim::was_required(command.kind, has) || has.field->is_said(command);
  const bool clears_all = command.kind != Kind::SetLink && command.kept == 0 &&
                          command.disk == sim::DiskSettings{} && command.process == sim::ProcessSettings{};
  return !clears_all && !sim::keeps(command, has);
}

OrderedJson action_json(const Action& action, const sim::WorldConfig& cluster) {
  OrderedJson json = when_json(action, cluster);
  if (!action.when && action.step) json["step"] = *action.step;
  const sim::Command& command = action.command;
  json["do"] = sim::describe(command.kind);
  for (const sim::ActionField& has : sim::fields_of(command.kind)) {
    if (is_written(command, has, cluster)) put_field(json, command, *has.field, cluster);
  }
  const std::string longest = name_with_unit(sim::kNewElectionTimeoutMax);
  if (json.contains(kElectionTimeoutField) && json.contains(longest)) {
    json[kElectionTimeoutField] = OrderedJson::array({json[kElectionTimeoutField], json[longest]});
    json.erase(longest);
  }
  if (action.press != Press::Own) json["press"] = kPressWords.at(static_cast<std::size_t>(action.press));
  if (!action.skip.empty()) json["skip"] = action.skip;
  return json;
}

OrderedJson expectation_json(const Expectation& expectation, sim::TimeUs duration_us,
                             const sim::WorldConfig& cluster) {
  OrderedJson json = OrderedJson::object();
  json[word_for(kExpectationWords, expectation.kind)] = expectation.predicate.text();
  if (expectation.kind == Expectation::Kind::At) {
    put_time(json, "at", expectation.from_us, cluster);
    return json;
  }
  if (expectation.from_us > 0) put_time(json, "from", expectation.from_us, cluster);
  if (expectation.until_us != duration_us) put_time(json, "by", expectation.until_us, cluster);
  return json;
}

void put_timers(OrderedJson& json, const Timers& timers, sim::TimeUs tick_us) {
  if (timers.has_tick) json["tick"] = base::format_duration(tick_us);
  if (timers.election) {
    const std::string shortest = base::format_duration(timers.election->min_us);
    json[kElectionTimeoutField] =
        timers.election->max_us == 0
            ? OrderedJson(shortest)
            : OrderedJson::array({shortest, base::format_duration(timers.election->max_us)});
  }
  if (timers.heartbeat_us) json[kHeartbeatField] = base::format_duration(*timers.heartbeat_us);
}

// The inverse of sim::settle_quantities(): a median implies the minimum and the jitter, and these remove an inherited
// 99th percentile unless it is repeated.
bool needs_field(const sim::Setting& setting, const sim::WorldConfig& config,
                 const sim::WorldConfig& usual) {
  if (sim::is_replaced(setting.name, config)) return false;
  const auto differs = [&](const sim::Quantity::Part& part) {
    return config.*part.place != usual.*part.place;
  };
  for (const sim::Quantity& quantity : sim::kQuantities) {
    if (setting.name == quantity.p99.field && setting.get(config) > 0 &&
        (differs(quantity.min) || differs(quantity.jitter)))
      return true;
  }
  return setting.get(config) != setting.get(usual);
}

// Writes the settings in which `config` differs from `usual`. For a member, `usual` is the cluster, and only the
// settings that a member may have of its own are written.
void put_fields(OrderedJson& json, const sim::WorldConfig& config, const sim::WorldConfig& usual,
                bool of_member) {
  const sim::WorldConfig& cluster = of_member ? usual : config;
  if (has_units(cluster)) {
    const Timers inherited = of_member ? timers_to_write(cluster, {}, {}) : Timers();
    put_timers(json, timers_to_write(config, usual, inherited), config.tick_us);
  }
  for (const sim::Setting& setting : sim::settings()) {
    if ((of_member && !setting.of_member) || (has_units(cluster) && is_timer_setting(setting.name)))
      continue;
    const std::int64_t value = setting.get(config);
    if (cluster.has("one_value_per_quantity") ? !needs_field(setting, config, usual)
                                              : value == setting.get(usual))
      continue;
    if (setting.type == sim::FieldType::Word) {
      json[setting.name] = word_for(setting.words, value);
    } else if (setting.type == sim::FieldType::Truth) {
      json[setting.name] = value != 0;
    } else {
      put_number(json, setting.name, value, cluster);
    }
  }
}

// Versions 1 and 2 differ only in the default of ordered_links, so this chooses the one that need not mention it.
int version_of(const sim::WorldConfig& cluster) {
  if (cluster.version > 2) return cluster.version;
  return cluster.ordered_links ? 2 : 1;
}

// Writes only what differs from the defaults, and always the members.
OrderedJson cluster_json(const sim::WorldConfig& cluster) {
  OrderedJson json = OrderedJson::object();
  json["members"] = cluster.members;
  const SiteChoice sites = choice_of(cluster.sites);
  for (const std::string& site : sites.of_servers) json[kSitesField].push_back(site);
  if (!sites.of_clients.empty()) json[kClientSiteField] = sites.of_clients;
  for (const RoundTrip& trip : sites.round_trips)
    json[kRoundTripsField][trip.between] = base::format_duration(trip.time_us);
  sim::WorldConfig usual{.ordered_links = sim::Fixes::of_version(version_of(cluster)).has("ordered_links")};
  set_sites(cluster.sites, usual);
  use_dialect(cluster.base_dialect, usual);
  usual.base_dialect = sim::BaseDialect::Etcd;  // so that the dialect itself is written
  put_fields(json, cluster, usual, false);
  if (!cluster.names.empty()) {
    json["members"] = OrderedJson::array();
    for (raft::NodeId node(1); node.value() <= cluster.members; ++node)
      json["members"].push_back(cluster.names.of(node));
  }
  for (const raft::NodeId node : cluster.learners) json["learners"].push_back(cluster.names.of(node));
  for (const raft::NodeId node : cluster.spares) json["spares"].push_back(cluster.names.of(node));
  for (std::size_t i = 0; i < cluster.logs.size(); ++i) {
    if (cluster.logs[i].empty()) continue;
    OrderedJson& log = json["logs"][cluster.names.of(raft::NodeId(i + 1))];
    for (const raft::Term term : cluster.logs[i]) log.push_back(term.value());
  }
  for (std::size_t i = 0; i < cluster.terms.size(); ++i)
    json["terms"][cluster.names.of(raft::NodeId(i + 1))] = cluster.terms[i].value();
  for (std::size_t i = 0; i < raft::kBugCount; ++i) {
    const auto bug = static_cast<raft::Bug>(i);
    if (cluster.bugs.contains(bug)) json["bugs"].push_back(raft::describe(bug));
  }
  for (const ChangeableRule* rule : changed_rules(cluster))
    json["rules"][rule->name] = expression_in_force(*rule, cluster);
  for (std::size_t i = 0; i < cluster.own.size(); ++i) {
    OrderedJson own = OrderedJson::object();
    put_fields(own, cluster.own[i], cluster, true);
    if (!own.empty()) json["own"][cluster.names.of(raft::NodeId(i + 1))] = std::move(own);
  }
  return json;
}

OrderedJson scenario_json(const Scenario& scenario) {
  const sim::WorldConfig& cluster = scenario.cluster;
  OrderedJson json = OrderedJson::object();
  json["raftarium"] = version_of(cluster);
  json["title"] = scenario.title;
  if (!scenario.description.empty()) json["description"] = scenario.description;
  if (!scenario.sources.empty()) json["sources"] = scenario.sources;
  json["seed"] = cluster.seed;
  put_time(json, "duration", scenario.duration_us, cluster);
  json["cluster"] = cluster_json(cluster);
  for (const Action& action : scenario.actions) json["actions"].push_back(action_json(action, cluster));
  for (const Expectation& e : scenario.expectations) {
    json["expect"].push_back(expectation_json(e, scenario.duration_us, cluster));
  }
  for (const NamedMoment& moment : scenario.moments)
    json["moments"].push_back(moment_json(moment, cluster));
  if (scenario.start) json["start"] = when_json(*scenario.start, cluster);
  if (scenario.recording) {
    OrderedJson recording = OrderedJson::object();
    if (scenario.recording->at_us != scenario.duration_us)
      put_time(recording, "at", scenario.recording->at_us, cluster);
    recording["digest"] = base::hex(scenario.recording->digest);
    if (scenario.recording->events) recording["events"] = *scenario.recording->events;
    if (scenario.recording->is_at_event) recording["at_event"] = true;
    if (!scenario.recording->release.empty()) recording["release"] = scenario.recording->release;
    if (!scenario.recording->trail.empty()) recording["trail"] = scenario.recording->trail;
    json["recording"] = std::move(recording);
  }
  return json;
}

}  // namespace

std::string to_json(const Scenario& scenario, bool pretty) {
  const OrderedJson json = scenario_json(scenario);
  return base::printable_json(
             json.dump(pretty ? 2 : -1, ' ', false, OrderedJson::error_handler_t::replace)) +
         (pretty ? "\n" : "");
}

bool has_same_script(const Scenario& a, const Scenario& b) {
  return scenario_json({.cluster = a.cluster, .actions = a.actions}) ==
         scenario_json({.cluster = b.cluster, .actions = b.actions});
}

nlohmann::json json_of(const Scenario& scenario) { return scenario_json(scenario); }

}  // namespace raftarium::lab
