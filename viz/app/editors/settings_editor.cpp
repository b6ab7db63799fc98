#include "viz/app/editors/settings_editor.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "base/text.h"
#include "classroom/catalog/library.h"
#include "lab/scenario/rollout.h"
#include "lab/scenario/settings.h"
#include "lab/timeline/replay_settings.h"
#include "measure/variants.h"
#include "viz/app/activities/activity.h"

namespace raftarium::viz {
namespace {

constexpr const char* kSettingsAreFixed = "The settings are locked here.";

// The moments of a built-in scenario tell of its own run. Those that a user has added stay.
std::function<bool(const lab::NamedMoment&)> moments_to_keep(const Workbench& bench) {
  std::vector<lab::NamedMoment> built_in;
  if (!bench.source().timeline().scenario().moments.empty())
    built_in = open_built_in(bench).value_or(lab::Scenario()).moments;
  return [built_in = std::move(built_in)](const lab::NamedMoment& moment) {
    return !std::ranges::contains(built_in, moment.name, &lab::NamedMoment::name);
  };
}

// Tells of the warnings and skipped actions that the change has brought, and that it has rewritten the past.
void tell_consequences(const lab::Scenario& before, const lab::Scenario& after, bool has_past,
                       Workbench& bench) {
  // Actions that have moved are among these, so no other notice may replace them.
  std::string warnings;
  // Otherwise a new server would seem to have joined the running cluster.
  if (const std::size_t size = after.cluster.members; has_past && size != before.cluster.members) {
    warnings = base::text(" Replayed from the start with ", size, size == 1 ? " server." : " servers.",
                          " Add server and Remove server change the running cluster.");
  } else if (has_past) {
    warnings = " Replayed from the start with the new setting.";
  }
  const auto names_message = [](const lab::Action& action) { return sim::names_message(action.command); };
  if (has_past && std::ranges::any_of(after.actions, names_message))
    warnings +=
        " The servers now send different messages. The list of moves marks any of your moves that no longer fit.";
  for (const std::string& warning : after.warnings) warnings += " Warning: " + warning + '.';
  const auto is_skipped = [](const lab::Action& action) { return !action.skip.empty(); };
  const auto skipped = std::ranges::count_if(after.actions, is_skipped);
  if (skipped > std::ranges::count_if(before.actions, is_skipped)) {
    return bench.say(std::to_string(skipped) + (skipped == 1 ? " action is" : " actions are") +
                         " skipped with these settings. The timeline marks them in red." + warnings,
                     false);
  }
  const std::vector<lab::SettingWarning> old = lab::setting_warnings(before.cluster);
  for (const lab::SettingWarning& warning : lab::setting_warnings(after.cluster)) {
    const auto is_same = [&](const lab::SettingWarning& one) { return one.text == warning.text; };
    if (std::ranges::none_of(old, is_same)) return bench.say(warning.text + warnings, false);
  }
  bench.notices().dismiss();
  if (!warnings.empty()) bench.say(warnings.substr(1), false);
}

// A branch that is named after its difference from the other run follows that difference.
class RunNames {
 public:
  explicit RunNames(Workbench& bench) : before_(of(bench)) {}

  void update(Workbench& bench) const {
    const Names after = of(bench);
    for (const lab::BranchView& branch : bench.timeline().branches()) {
      const auto old = before_.find(branch.id);
      if (old != before_.end() && old->second == branch.name && after.contains(branch.id))
        bench.timeline().rename_branch(branch.id, after.at(branch.id));
    }
  }

 private:
  using Names = std::map<lab::BranchId, std::string>;
  static Names of(Workbench& bench) {
    if (!bench.has_variant()) return {};
    const lab::Timeline& current = bench.timeline();
    const lab::Timeline& other = bench.runs()->other();
    return {{current.branch(), name_of_revision(other, current.scenario())},
            {other.branch(), name_of_revision(current, other.scenario())}};
  }

  Names before_;
};

}  // namespace

std::optional<lab::Scenario> open_built_in(const Workbench& bench) {
  auto scenario = classroom::built_in_scenario(bench.chrome().scenario);
  const bool is_it = scenario && (bench.is_built_in() ||
                                  scenario->title == bench.source().timeline().root_scenario().title);
  return is_it ? std::optional(std::move(*scenario)) : std::nullopt;
}

base::Status SettingsEditor::change(const std::string& changes, bool is_link) {
  if (bench_.is_led() && bench_.view() == View::Measure) {  // its experiment has a cluster of its own
    const lab::Scenario& own = bench_.notes().question->scenario;
    auto changed = lab::replay_with_settings(lab::Timeline(own), changes);
    return changed ? change_question(changes, own.cluster, std::move(*changed)) : changed.error();
  }
  const SideBySide* compared = bench_.side_by_side();
  const bool is_of_other = compared != nullptr && !compared->other_is_a();
  const lab::Timeline& timeline = is_of_other ? compared->other() : bench_.timeline();
  // A slider may change a second setting that has to follow the first.
  if (!bench_.activity().settings().allows(changes.substr(0, changes.find('='))))
    return base::Error{kSettingsAreFixed};
  if (bench_.activity().takes_change(changes)) return {};
  auto scenario = (is_link ? lab::replay_with_link : lab::replay_with_settings)(timeline, changes,
                                                                                moments_to_keep(bench_));
  if (!scenario) return scenario.error();
  const sim::WorldConfig before = timeline.scenario().cluster;
  if (lab::setting_differences(before, scenario->cluster).empty()) {
    bench_.tell_warnings(*scenario);
    return {};
  }
  if (compared == nullptr && bench_.notes().question && !is_link) {
    if (base::Status kept = change_question(changes, before, *scenario);
        !kept && bench_.view() == View::Measure)
      return kept;
  }
  tell_consequences(timeline.scenario(), *scenario,
                    timeline.now_us() > 0 && bench_.view() == View::Watch && !is_link, bench_);
  const RunNames names(bench_);
  if (is_of_other) {
    bench_.revise_other(std::move(*scenario));
  } else {
    bench_.revise(std::move(*scenario));
  }
  if (compared == nullptr && bench_.has_variant()) change_other_too(changes, before);
  names.update(bench_);
  return {};
}

// The description and the notes tell of the cluster as it was.
base::Status SettingsEditor::change_question(const std::string& changes, const sim::WorldConfig& before,
                                             lab::Scenario after) {
  measure::Experiment question = *bench_.notes().question;
  question.scenario = std::move(after);
  const auto parsed = lab::parse_setting_changes(changes, before);
  if (!parsed) return parsed.error();
  if (base::Status kept = measure::keep_given_settings(before, *parsed, question); !kept) return kept;
  question.description.clear();
  for (measure::Variant& variant : question.variants) variant.note.clear();
  if (!bench_.is_led()) question.scenario = measure::plain_scenario();
  bench_.set_notes(
      {std::make_shared<const measure::Experiment>(std::move(question)), bench_.notes().table});
  return {};
}

// `before`: the settings that the current run had.
void SettingsEditor::change_other_too(const std::string& changes, const sim::WorldConfig& before) {
  const lab::Timeline& other = bench_.runs()->other();
  std::string own;
  for (const std::string& change : changes_between(before, other.scenario().cluster)) own += change + '\n';
  auto scenario = lab::replay_with_settings(other, changes, moments_to_keep(bench_));
  const auto kept = scenario ? lab::parse_setting_changes(own, scenario->cluster) : scenario.error();
  const auto cluster = kept ? lab::with_settings(scenario->cluster, *kept) : kept.error();
  if (!cluster) {
    return bench_.say(std::string("This change did not apply to ") +
                          (bench_.runs()->other_is_a() ? "A: " : "B: ") + cluster.error().message,
                      true);
  }
  if (!lab::setting_differences(*cluster, other.scenario().cluster).empty())
    bench_.revise_other(lab::with_cluster(*scenario, *cluster));
}

base::Status SettingsEditor::roll_out(const std::string& changes) {
  if (bench_.activity().settings().kind != SettingsAccess::Kind::All) return base::Error{kSettingsAreFixed};
  // B gets the restarts, so it needs a branch of its own.
  if (bench_.view() == View::Compare && !bench_.has_variant())
    bench_.revise_other(lab::replay_with_settings(bench_.timeline(), "").value());
  SideBySide* runs = bench_.side_by_side();
  if (runs != nullptr) runs->keep_up(bench_.timeline());
  const auto commands_for = [&](const lab::Timeline& run) {
    const sim::WorldConfig& now = run.world().config();
    const auto parsed = lab::parse_setting_changes(changes, now);
    return parsed ? lab::rollout_of(now, *parsed) : parsed.error();
  };
  const bool is_of_b = bench_.view() == View::Compare;
  if (!is_of_b || runs->other_is_a()) {
    const auto commands = commands_for(bench_.timeline());
    if (!commands) return commands.error();
    for (const sim::Command& command : *commands) {
      if (!bench_.carry_out(command)) return {};
    }
  }
  if (runs != nullptr && (!is_of_b || !runs->other_is_a())) {
    const auto commands = commands_for(runs->other());
    if (!commands) return commands.error();
    for (const sim::Command& command : *commands) {
      if (base::Status done = runs->change_other().act(command); !done) return done;
    }
  }
  return {};
}

}  // namespace raftarium::viz
