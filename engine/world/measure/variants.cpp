#include "measure/variants.h"

#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "base/strings.h"
#include "base/text.h"
#include "json/field_reader.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/sites.h"
#include "sim/timers.h"

namespace raftarium::measure {

namespace {

using lab::SettingChange;
using SettingChanges = std::vector<SettingChange>;

// Leaves out options such as "fault=pause", and mistakes, which the plan reports.
SettingChanges settings_of_variant(const Variant& variant, const sim::WorldConfig& cluster) {
  SettingChanges all;
  for (const std::string& line : variant.changes) {
    if (const auto changes = lab::parse_setting_changes(line, cluster)) all.append_range(*changes);
  }
  return all;
}

// Returns the change for `server` that overrides `earlier`, or null. A preset's counts only if there is no other.
const SettingChange* find_overriding(std::span<const SettingChange> changes, const SettingChange& earlier,
                                     raft::NodeId server) {
  const SettingChange* found = nullptr;
  for (const SettingChange& change : changes) {
    if (change.server == server && lab::overrides(change, earlier) &&
        (found == nullptr || found->of_preset))
      found = &change;
  }
  return found;
}

bool has_change(std::span<const SettingChange> changes, std::string_view name) {
  return std::ranges::any_of(
      changes, [&](const SettingChange& one) { return one.name == name && one.server == raft::kNone; });
}

// Whether the variant's changes would undo `given`, which takes precedence over them.
bool must_repeat(const SettingChange& given, std::span<const SettingChange> changes,
                 const sim::WorldConfig& cluster) {
  const SettingChange* for_all = find_overriding(changes, given, raft::kNone);
  if (given.server == raft::kNone) {
    if (for_all != nullptr) return for_all->of_preset;
    return given.name.starts_with("latency") && cluster.sites.empty() &&
           has_change(changes, lab::kSitesField);
  }
  if (for_all == nullptr || find_overriding(changes, given, given.server) != nullptr) return false;
  const auto changed = lab::with_settings(cluster, changes);
  return !changed || given.server.value() <= changed->members;
}

base::Result<lab::ResolvedCluster> resolve_variant(const sim::WorldConfig& cluster,
                                                   std::span<const SettingChange> changes,
                                                   lab::SettingRules rules) {
  const bool is_current = rules == lab::SettingRules::Current;
  SettingChanges all(changes.begin(), changes.end());
  for (const SettingChange& own : lab::own_changes(cluster)) {
    if (is_current && must_repeat(own, changes, cluster)) all.push_back(own);
  }
  auto resolved = lab::resolve_settings(cluster, all, rules);
  if (!resolved || resolved->cluster.tick_us <= cluster.tick_us || has_change(changes, "tick") ||
      (is_current && sim::ticks_by_heartbeat(cluster)))
    return resolved;
  // A new timer chooses its own tick. A longer one would add to the difference between the rows.
  all.insert(all.begin(), {"tick", lab::setting_value(cluster, "tick")});
  auto finer = lab::resolve_settings(cluster, all, rules);
  return finer ? std::move(finer) : std::move(resolved);
}

// Returns what overrides `given` in the first variant, or an empty text if some variant keeps it.
std::string overriding_all(const SettingChange& given, const Experiment& experiment) {
  const sim::WorldConfig& cluster = experiment.scenario.cluster;
  std::string first;
  for (const Variant& variant : experiment.variants) {
    const SettingChanges changes = settings_of_variant(variant, cluster);
    const SettingChange* found = find_overriding(changes, given, given.server);
    if (found == nullptr || found->of_preset != given.of_preset) return {};
    if (first.empty()) first = found->of_preset ? "a preset of its own" : describe(*found, cluster);
  }
  return first;
}

// A question chooses the clients' timers if they have their defaults, unless a variant names them.
void keep_client_defaults(std::span<const SettingChange> given, Experiment& experiment) {
  const sim::WorldConfig& cluster = experiment.scenario.cluster;
  for (const char* name : {"request_timeout", "request_deadline"}) {
    const std::string value = lab::setting_value(cluster, name);
    const auto is_typed = [&](const SettingChange& one) { return one.name == name && !one.of_preset; };
    if (plays_actions(experiment.question) || std::ranges::none_of(given, is_typed) ||
        value != lab::setting_value(lab::default_cluster(), name))
      continue;
    if (experiment.variants.empty()) experiment.variants.emplace_back();
    for (Variant& variant : experiment.variants) {
      if (!has_change(settings_of_variant(variant, cluster), name))
        variant.changes.push_back(base::text(name, '=', value));
    }
  }
}

// In "1,5,10%" and "a/b 2ms,20ms", people mean the unit or the pair for all values.
base::Status check_sweep_values(std::string_view name, std::span<const std::string_view> values) {
  const std::string_view last = values.back();
  const bool has_unit =
      last.find_first_of("0123456789") == 0 && last.find_last_of("%BbkKMG") == last.size() - 1;
  const auto has_pair = [](std::string_view value) { return value.contains('/'); };
  for (const std::string_view value : values) {
    const bool is_bare = value != "0" && value.find_first_not_of("0123456789.") == std::string_view::npos;
    const char* expected = has_unit && is_bare && value.size() < 4 ? "a unit on every value"
                           : has_pair(value) != has_pair(last)
                               ? "a pair of sites in every value, or | between the values"
                               : nullptr;
    if (expected == nullptr) continue;
    return base::Error{
        base::printable(base::text(name, ": expected ", expected, ", got \"", base::beginning(value, 40),
                                   "\" beside \"", base::beginning(last, 40), '"'))};
  }
  return {};
}

// A comma in min() or max() and the operator || do not end it.
std::size_t end_of_expression(std::string_view sweep, std::size_t at) {
  for (int depth = 0; at < sweep.size(); ++at) {
    depth += sweep[at] == '(' ? 1 : sweep[at] == ')' ? -1 : 0;
    if (sweep.substr(at).starts_with("||")) {
      ++at;
    } else if (sweep[at] == '|' || (sweep[at] == ',' && depth <= 0)) {
      break;
    }
  }
  return at;
}

base::Result<std::vector<std::string_view>> values_of_sweep(std::string_view sweep) {
  const std::size_t equals = std::min(sweep.find('='), sweep.size());
  const bool is_rule = lab::changeable_rule_named(base::trimmed(sweep.substr(0, equals))) != nullptr;
  const char separator = sweep.contains('|') ? '|' : ',';
  std::vector<std::string_view> values;
  for (std::size_t at = equals + 1; at < sweep.size();) {
    const std::size_t end =
        is_rule ? end_of_expression(sweep, at) : std::min(sweep.find(separator, at), sweep.size());
    if (const auto value = base::trimmed(sweep.substr(at, end - at), " "); !value.empty())
      values.push_back(value);
    at = end + 1;
  }
  if (values.empty()) {
    return base::Error{
        base::text("expected a setting and its values, such as election_timeout=300ms,1s, got \"",
                   base::printable(base::beginning(sweep, 60)), '"')};
  }
  if (const auto status = check_sweep_values(sweep.substr(0, equals), values);
      !status && separator == ',' && !is_rule)
    return status.error();
  return values;
}

}  // namespace

base::Result<std::vector<Variant>> variants_of(std::span<const std::string> sweeps) {
  std::vector<Variant> all(sweeps.empty() ? 0 : 1);
  std::vector<std::string_view> names;
  for (const std::string_view sweep : sweeps) {
    const std::string_view name = base::trimmed(sweep.substr(0, sweep.find('=')), " ");
    if (std::ranges::contains(names, name))
      return base::Error{base::text(base::printable(name), ": expected one list of values, got two")};
    names.push_back(name);
    const auto values = values_of_sweep(sweep);
    if (!values) return values.error();
    if (all.size() * values->size() > kMaxRows)
      return base::Error{base::text("expected at most ", kMaxRows, " variants, got more")};
    std::vector<Variant> combined;
    for (const Variant& before : all) {
      for (const std::string_view value : *values)
        combined.emplace_back(before).changes.push_back(base::text(name, '=', value));
    }
    all = std::move(combined);
  }
  return all;
}

bool varies_option(const Experiment& experiment, std::string_view name) {
  const auto sets_it = [&](const Variant& variant) {
    return std::ranges::any_of(variant.changes,
                               [&](const std::string& change) { return option_name_in(change) == name; });
  };
  return !experiment.variants.empty() && std::ranges::all_of(experiment.variants, sets_it);
}

base::Result<lab::ResolvedCluster> cluster_of_variant(const sim::WorldConfig& cluster,
                                                      std::span<const SettingChange> changes) {
  return lab::as_stored(resolve_variant(cluster, changes, lab::SettingRules::Current),
                        resolve_variant(cluster, changes, lab::SettingRules::Former));
}

base::Status check_new_variants(const Experiment& experiment) {
  const sim::WorldConfig& cluster = experiment.scenario.cluster;
  for (std::size_t i = 0; i < experiment.variants.size(); ++i) {
    const Variant& variant = experiment.variants[i];
    const SettingChanges changes = settings_of_variant(variant, cluster);
    const auto meant = resolve_variant(cluster, changes, lab::SettingRules::Current);
    const auto played = cluster_of_variant(cluster, changes);
    if (meant && lab::describe_differences(played->cluster, meant->cluster).empty()) continue;
    return base::Error{base::text(
        "variant ", i + 1, " (", base::printable(base::beginning(json::list(variant.changes), 100)), "): ",
        meant ? base::text(played->warnings.back(), "; set \"raftarium\": ", lab::kScenarioVersion,
                           " in the scenario")
              : meant.error().message)};
  }
  return {};
}

base::Status keep_given_settings(const sim::WorldConfig& before, std::span<const SettingChange> given,
                                 Experiment& experiment) {
  const sim::WorldConfig& cluster = experiment.scenario.cluster;
  for (const SettingChange& change : given) {
    const std::string winner = overriding_all(change, experiment);
    if (winner.empty()) continue;
    // Another change may need it, as S7.priority needs members=7.
    SettingChanges others(given.begin(), given.end());
    std::erase(others, change);
    if (!lab::with_settings(before, others)) continue;
    return base::Error{base::text(change.of_preset ? "the preset" : describe(change, cluster),
                                  " has no effect, because every variant overrides it, the first with ",
                                  winner, "; change the variants instead")};
  }
  // resolve_variant() keeps these anyway, and they would only lengthen the labels.
  const SettingChanges kept =
      cluster.has("one_value_per_quantity") ? lab::own_changes(cluster) : SettingChanges();
  for (Variant& variant : experiment.variants) {
    const SettingChanges changes = settings_of_variant(variant, cluster);
    for (const SettingChange& change : given) {
      if (change.of_preset || !must_repeat(change, changes, cluster)) continue;
      const auto is_it = [&](const SettingChange& own) {
        return own.name == change.name && own.server == change.server;
      };
      if (std::ranges::any_of(kept, is_it)) continue;
      variant.changes.push_back(
          base::text(change.server == raft::kNone ? "" : sim::name(change.server) + '.', change.name, '=',
                     change.value));
    }
  }
  keep_client_defaults(given, experiment);
  return {};
}

}  // namespace raftarium::measure
