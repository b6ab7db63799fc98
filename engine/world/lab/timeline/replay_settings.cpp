#include "lab/timeline/replay_settings.h"

#include <string>
#include <utility>

#include "base/encoding.h"
#include "lab/scenario/link.h"
#include "lab/scenario/settings.h"
#include "lab/timeline/action_order.h"

namespace raftarium::lab {
namespace {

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
  // A link must open the run that it always has.
  if (!is_link && !parsed->empty()) keep_action_order(timeline, scenario);
  // A game's verdicts are about the messages of this run.
  if (!parsed->empty())
    std::erase_if(scenario.actions,
                  [](const Action& one) { return one.command.judged != sim::Judged::No; });
  scenario.expectations.clear();
  std::erase_if(scenario.moments, [&](const NamedMoment& moment) { return !keeps || !keeps(moment); });
  return scenario;
}

}  // namespace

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
  return changed ? changed : base::Error{"link: with: " + changed.error().message};
}

base::Result<Scenario> compared_in_link(const Timeline& a, const std::string& value,
                                        const BuiltInScenario& built_in) {
  const bool is_name = !value.empty() && value.find('=') == std::string::npos && built_in;
  auto scenario = value.starts_with(kWholeScenario) ? from_link("#s=" + value.substr(kWholeScenario.size()))
                  : is_name                         ? built_in(value)
                                                    : replay_with_link(a, value);
  if (!scenario) return base::Error{"compare: " + scenario.error().message};
  scenario->recording.reset();
  return scenario;
}

}  // namespace raftarium::lab
