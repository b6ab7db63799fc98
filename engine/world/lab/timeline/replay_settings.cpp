#include "lab/timeline/replay_settings.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/encoding.h"
#include "base/text.h"
#include "lab/scenario/link.h"
#include "lab/scenario/overriding_actions.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rule_verdict.h"
#include "lab/timeline/action_order.h"
#include "lab/timeline/outdated_texts.h"

namespace raftarium::lab {
namespace {

// A game's verdicts are about the messages of the run in which they were given.
void drop_game_decisions(Scenario& scenario) {
  const std::size_t dropped = std::erase_if(
      scenario.actions, [](const Action& one) { return one.command.judged != sim::Judged::No; });
  if (dropped == 0) return;
  scenario.warnings.push_back(base::text(dropped, dropped == 1 ? " decision" : " decisions",
                                         " of the game ", dropped == 1 ? "is" : "are",
                                         " left out, because other settings lead to other messages"));
}

base::Result<Scenario> replay_resolved(const Timeline& timeline, std::string_view changes, bool is_link,
                                       const std::function<bool(const NamedMoment&)>& keeps) {
  const Scenario script = timeline.script();
  const auto parsed = parse_setting_changes(changes, script.cluster);
  if (!parsed) return parsed.error();
  auto resolved = resolve_settings(script.cluster, *parsed);
  if (is_link && !script.cluster.has("one_value_per_quantity"))
    resolved = as_stored(resolved, resolve_settings(script.cluster, *parsed, SettingRules::Former));
  if (!resolved) return resolved.error();
  Scenario scenario = with_cluster(script, std::move(resolved->cluster));
  scenario.warnings = std::move(resolved->warnings);
  // The title of a counterexample is its verdict, which may no longer hold.
  if (script.name == kVerdictRunName && !parsed->empty()) {
    scenario.title = "Edited counterexample";
    scenario.description.clear();
  }
  // A link must open the run that it always has.
  if (!is_link && !parsed->empty()) keep_action_order(timeline, scenario);
  if (!parsed->empty()) drop_game_decisions(scenario);
  if (std::string moved = parsed->empty() ? "" : displacement_warning(script, scenario); !moved.empty())
    scenario.warnings.push_back(std::move(moved));
  scenario.expectations.clear();
  std::erase_if(scenario.moments, [&](const NamedMoment& moment) { return !keeps || !keeps(moment); });
  return scenario;
}

}  // namespace

Scenario script_of(const Scenario& scenario) {
  return journal_of(scenario).empty() ? scenario : Timeline(scenario).script();
}

base::Result<ChangedScenario> with_given_settings(Scenario scenario, const GivenSettings& given) {
  if (given.empty()) return ChangedScenario{std::move(scenario)};
  const auto changes = changes_of(given, scenario.cluster);
  if (!changes) return changes.error();
  auto resolved = resolve_settings(scenario.cluster, *changes);
  if (!resolved) return resolved.error();
  const Scenario script = script_of(scenario);
  Scenario changed = with_cluster(script, std::move(resolved->cluster));
  std::vector<std::string> warnings = std::move(resolved->warnings);
  if (const auto preset = preset_named(given.preset); preset && *(*preset)->caveat != '\0')
    warnings.emplace_back((*preset)->caveat);
  changed.warnings.append_range(warnings);
  for (const SettingWarning& warning : setting_warnings(changed.cluster))
    warnings.push_back(warning.name + ": " + warning.text);
  const auto overridden = check_against_actions(changed, *changes);
  if (!overridden) return overridden.error();
  warnings.append_range(*overridden);
  if (setting_differences(scenario.cluster, changed.cluster).empty())
    return ChangedScenario{std::move(scenario), std::move(warnings), *overridden};

  std::vector<std::string> of_actions = *overridden;
  for (std::size_t i = 0; i < std::min(changed.actions.size(), script.actions.size()); ++i) {
    const std::string& why = changed.actions[i].skip;
    if (why.empty() || !script.actions[i].skip.empty()) continue;
    warnings.push_back(base::text("action ", i + 1, " is skipped: ", why));
    of_actions.push_back(warnings.back());
  }
  if (changed.expectations.size() < scenario.expectations.size()) {
    warnings.push_back(base::text("expectations that name a missing server are left out: ",
                                  scenario.expectations.size() - changed.expectations.size()));
  }
  if (std::string moved = displacement_warning(script, changed); !moved.empty())
    warnings.push_back(std::move(moved));
  changed.moments.clear();
  changed.start.reset();
  changed.description = with_outdated_warning(changed.description, kMaxDescription);
  return ChangedScenario{std::move(changed), std::move(warnings), std::move(of_actions)};
}

// The value of "logs" has semicolons too, but no equals sign follows those.
std::string changes_in_link(std::string_view value) {
  std::string lines(value);
  for (std::size_t at = lines.find(';'); at != std::string::npos; at = lines.find(';', at + 1)) {
    if (lines.find('=', at) < lines.find(';', at + 1)) lines[at] = '\n';
  }
  return lines;
}

base::Result<Scenario> replay_with_settings(const Timeline& timeline, std::string_view changes,
                                            const std::function<bool(const NamedMoment&)>& keeps) {
  return replay_resolved(timeline, changes, false, keeps);
}

base::Result<Scenario> replay_with_link(const Timeline& timeline, std::string_view value,
                                        const std::function<bool(const NamedMoment&)>& keeps) {
  return replay_resolved(timeline, changes_in_link(value), true, keeps);
}

base::Result<Scenario> with_linked_settings(Scenario scenario, std::string_view link) {
  const auto changes = base::query_value(link, "with");
  if (!changes) return scenario;
  auto changed = replay_with_link(Timeline(std::move(scenario)), *changes);
  if (!changed) return base::Error{"link: with: " + changed.error().message};
  if (!changes->empty())
    changed->description = with_outdated_warning(changed->description, kMaxDescription);
  return changed;
}

base::Result<Scenario> compared_in_link(const Timeline& a, const std::string& value,
                                        const BuiltInScenario& built_in) {
  const bool is_name = !value.empty() && !value.contains('=') && built_in;
  auto scenario = value.starts_with(kWholeScenario) ? from_link("#s=" + value.substr(kWholeScenario.size()))
                  : is_name                         ? built_in(value)
                                                    : replay_with_link(a, value);
  if (!scenario) return base::Error{"compare: " + scenario.error().message};
  scenario->recording.reset();
  return scenario;
}

}  // namespace raftarium::lab
