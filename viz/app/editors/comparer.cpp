#include "viz/app/editors/comparer.h"

#include <algorithm>
#include <optional>
#include <ranges>
#include <utility>

#include "classroom/catalog/former.h"
#include "lab/scenario/settings.h"
#include "lab/timeline/replay_settings.h"
#include "search/gallery.h"
#include "viz/actions/acts.h"
#include "viz/app/activities/activity.h"
#include "viz/app/editors/settings_editor.h"

namespace raftarium::viz {
namespace {

std::optional<lab::BranchView> branch_numbered(const lab::Timeline& timeline, lab::BranchId id) {
  for (lab::BranchView& branch : timeline.branches()) {
    if (branch.id == id) return std::move(branch);
  }
  return std::nullopt;
}

// The settings of the current branch before the user's last change of one. Null if there was none.
const sim::WorldConfig* former_settings(Workbench& bench) {
  const Document now = bench.document();
  const std::vector<UndoHistory::Step>& steps = bench.history().steps(Direction::Back);
  for (const auto& step : steps | std::views::reverse) {
    const Document& then = step.document;
    if (then.serial != now.serial || then.runs.branch != now.runs.branch || then.other) break;
    const sim::WorldConfig& cluster = then.runs.scenario().cluster;
    if (!step.setting.empty() && !lab::setting_differences(cluster, now.runs.scenario().cluster).empty())
      return &cluster;
  }
  return nullptr;
}

}  // namespace

void Comparer::carry_out(const cmd::Branching& command) {
  lab::Timeline& timeline = bench_.timeline();
  const bool can_focus = bench_.has_variant() && !bench_.is_led();
  match(
      command, [&](const cmd::SwitchBranch& to) { switch_branch(to.branch); },
      [&](const cmd::DeleteBranch& deleted) {
        if (bench_.has_variant() && bench_.runs()->other().branch() == deleted.branch &&
            deleted.branch != 0)
          bench_.end_comparison();
        bench_.notices().report(timeline.delete_branch(deleted.branch));
      },
      [&](const cmd::RenameBranch& renamed) { timeline.rename_branch(renamed.branch, renamed.name); },
      [&](const cmd::CompareWith& with) {
        if (branch_numbered(timeline, with.branch) && with.branch != timeline.branch() && may_compare())
          bench_.begin_comparison({timeline, with.branch});
      },
      [&](const cmd::FocusOtherRun&) {
        if (can_focus) bench_.focus_other_run();
      },
      [&](const cmd::KeepRun& keep) {
        if (can_focus && keep.b != bench_.runs()->other_is_a()) bench_.focus_other_run();
        bench_.end_comparison();
      },
      [&](const cmd::ShowDifferences&) { show_differences(); });
  bench_.source().invalidate();
  if (bench_.runs() != nullptr) bench_.runs()->change_other();  // its title may be a branch's name
}

// The branch takes the place of the current run in a comparison.
void Comparer::switch_branch(lab::BranchId branch) {
  if (bench_.is_led()) bench_.end_comparison();
  if (bench_.has_variant() && bench_.runs()->other().branch() == branch) return bench_.focus_other_run();
  bench_.timeline().switch_branch(branch);
}

bool Comparer::may_compare() {
  if (bench_.activity().settings().kind == SettingsAccess::Kind::All) return true;
  bench_.say("Runs can only be compared in free play.", false);
  return false;
}

// With the settings before the last change, with the parent branch, with the twin of a built-in scenario, or else with
// a copy.
void Comparer::compare() {
  lab::Timeline& timeline = bench_.timeline();
  if (bench_.runs() != nullptr) return bench_.set_view(View::Compare);
  if (const sim::WorldConfig* former = former_settings(bench_)) {
    lab::Scenario before = lab::with_cluster(lab::replay_with_settings(timeline, "").value(), *former);
    const std::string name = name_of_revision(timeline, before);
    const lab::BranchId a = SideBySide(timeline, std::move(before), name).other().branch();
    return bench_.begin_comparison({timeline, a, true});
  }
  if (timeline.branch() != 0)
    return bench_.begin_comparison({timeline, branch_numbered(timeline, timeline.branch())->parent, true});
  const bool is_untouched =
      timeline.plays_original() && timeline.action_marks()->size() == timeline.scenario().actions.size();
  const std::string twin = is_untouched && open_built_in(bench_) ? search::twin_of(chrome_.scenario) : "";
  if (twin.empty()) return bench_.begin_comparison({timeline, timeline.branch()});
  auto other = classroom::scenario_beside(timeline.scenario(), twin);
  if (!other) return bench_.say(other.error().message, true);
  const std::string name = other->title;
  bench_.begin_comparison({timeline, std::move(*other), name});
}

base::Status Comparer::follow_link(const std::string& value) {
  const lab::Timeline& timeline = bench_.timeline();
  if (!may_compare()) return {};
  if (value.empty()) {
    bench_.begin_comparison({timeline, timeline.branch()});
    return {};
  }
  auto other = lab::compared_in_link(timeline, value, [&](const std::string& name) {
    return classroom::scenario_beside(timeline.scenario(), name);
  });
  if (!other) return base::Error{"link: " + other.error().message};
  bench_.tell_warnings(*other);
  const std::string name =
      other->title != timeline.scenario().title ? other->title : name_of_revision(timeline, *other);
  bench_.begin_comparison({timeline, std::move(*other), name});
  return {};
}

void Comparer::act(const std::vector<sim::Command>& commands, lab::Press press) {
  const bool shows_both = bench_.shows_both_runs();
  if (shows_both) bench_.runs()->keep_up(bench_.timeline());
  for (const sim::Command& command : commands) {
    // An earlier delivery of its round may have made it pointless.
    if (press == lab::Press::Same && sim::is_move(command) && !bench_.source().check(command)) continue;
    const lab::Press own = press;
    const bool in_current = bench_.carry_out(command, own);
    if (in_current) press = lab::Press::Same;
    if (!shows_both || !bench_.activity().refusal(command).empty()) continue;
    lab::Timeline& other = bench_.runs()->change_other();
    const bool is_possible = command.message == 0 && other.world().check(command).ok() &&
                             (is_of_clients(command.kind) || other.world().in_vain(command).empty());
    if (in_current == (is_possible && other.act(command, own).ok())) continue;
    bench_.say(in_current == bench_.runs()->other_is_a() ? "This action applied only to B."
                                                         : "This action applied only to A.",
               false);
  }
}

void Comparer::show_differences() {
  if (bench_.side_by_side() == nullptr) return;
  const lab::Timeline& timeline = bench_.timeline();
  const lab::BranchId a = bench_.runs()->a(timeline).branch();
  const lab::BranchId b = bench_.runs()->b(timeline).branch();
  chrome_.comparison = {a, b, branch_numbered(timeline, a)->name, branch_numbered(timeline, b)->name,
                        timeline.compare(a, b)};
  bench_.open_popup("comparison");
}

}  // namespace raftarium::viz
