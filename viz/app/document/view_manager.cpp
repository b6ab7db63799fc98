#include "viz/app/document/view_manager.h"

#include <memory>
#include <utility>

#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rule_verdict.h"
#include "lab/timeline/present_cluster.h"
#include "lab/timeline/replay_settings.h"
#include "tables/repair.h"
#include "viz/actions/log_table.h"
#include "viz/app/activities/activity.h"

namespace raftarium::viz {
namespace {

constexpr const char* kOnlyInFreePlay = "This works only in free play.";
constexpr const char* kNotInAssignment = "This is not available in an assignment.";
constexpr double kTableRunS = 8;  // at least

// Questions that play no actions are about the cluster as it is now, after any change of its members or settings.
lab::Scenario measured_scenario(const lab::Timeline& run, measure::Question question) {
  const bool is_scripted = run.journal().empty() && !run.scenario().recording;
  lab::Scenario scenario = is_scripted ? run.scenario() : lab::replay_with_settings(run, "").value();
  if (measure::plays_actions(question)) return scenario;
  if (sim::WorldConfig now = lab::cluster_now(run); !lab::is_same_cluster(now, scenario.cluster))
    return {.name = scenario.name,
            .title = scenario.title,
            .cluster = std::move(now),
            .duration_us = scenario.duration_us};
  return scenario;
}

// The table's cluster with the settings of `like`, except for those that are about its servers and their logs.
base::Result<lab::Scenario> with_settings_of(const lab::Scenario& table, const sim::WorldConfig& like) {
  sim::WorldConfig cluster = like;
  cluster.logs.clear();
  cluster.terms.clear();
  cluster.learners.clear();
  cluster.spares.clear();
  cluster.version = table.cluster.version;
  const std::array size{lab::SettingChange{"members", std::to_string(table.cluster.members)}};
  auto resized = lab::with_settings(cluster, size);
  if (!resized) return resized.error();
  resized->names = table.cluster.names;
  resized->logs = table.cluster.logs;
  resized->terms = table.cluster.terms;
  lab::Scenario scenario = table;
  scenario.cluster = std::move(*resized);
  return lab::parse_scenario(table.name, lab::to_json(scenario, false));  // which checks all of it
}

// The current run's settings if it has changed rules, or else the other run's. Null if neither has any.
const sim::WorldConfig* cluster_with_changed_rules(Workbench& bench) {
  const sim::WorldConfig* cluster = &bench.timeline().scenario().cluster;
  if (cluster->changed_rules == nullptr && bench.has_variant())
    cluster = &bench.runs()->other().scenario().cluster;
  return cluster->changed_rules != nullptr ? cluster : nullptr;
}

}  // namespace

ViewManager::ViewManager(const Host& host, Chrome& chrome, Workbench& bench, SessionManager& sessions,
                         Comparer& comparer)
    : host_(host),
      chrome_(chrome),
      bench_(bench),
      sessions_(sessions),
      comparer_(comparer),
      chart_(host.runner.get(), host.tabulate),
      editor_([this](const std::string& text) { bench_.notices().copy(host_.copy, text, "Table"); },
              host.request_paste) {}

base::Status ViewManager::carry_out(const cmd::ViewCommand& command) {
  base::Status done;
  match(
      command,
      [&](const cmd::ShowView& wanted) {
        // The timers of a counterexample are staged, so its failovers would say nothing about the rule.
        const bool is_staged = chrome_.scenario == lab::kVerdictRunName && !bench_.is_led();
        done = wanted.view == View::Measure && is_staged ? measure_rules() : show(wanted.view);
      },
      [&](const cmd::MeasureRules&) { done = measure_rules(); },
      [&](const cmd::SetQuestion& set) { set_question(set.question); },
      [&](const cmd::SetTable& set) { set_table(set.table); },
      [&](const cmd::TakeLogs&) {
        done = show(View::Logs);
        if (done) set_table(std::nullopt);
      },
      [&](const cmd::PlayTable&) { done = play_table(); },
      [&](const cmd::ShowRun& shown) {
        if (is_about_runs(bench_.view())) return;
        if (shown.run) bench_.preview().open(shown.run);
        bench_.show_preview(shown.run != nullptr);
        // A table's run follows a script, so its election timeout says nothing about its pace.
        if (shown.run && bench_.view() == View::Logs)
          bench_.playback().slow_down(shown.run->scenario.end_us(), kTableRunS);
        bench_.playback().set_playing(shown.run && !shown.waits);
      },
      [&](const cmd::OpenRun&) {
        if (!bench_.shows_preview()) return;
        const std::int64_t time_us = bench_.preview().source().timeline().now_us();
        const bool was_measured = bench_.view() == View::Measure && !bench_.is_led();
        sim::WorldConfig before = bench_.timeline().scenario().cluster;
        continue_with(bench_.preview().run()->scenario);
        bench_.timeline().run_until(time_us);
        bench_.playback().pause();
        before.seed = bench_.timeline().scenario().cluster.seed;
        if (was_measured && !lab::setting_differences(before, bench_.timeline().scenario().cluster).empty())
          bench_.say(
              "This run has the settings of its row, and Measure now uses them. Undo goes back to your experiment.",
              false);
      });
  return done;
}

const char* ViewManager::why_closed(View view) const {
  const Activity& activity = bench_.activity();
  const bool is_free = activity.allows_edits() || (activity.shares_cluster() && activity.is_over(true));
  if (view == View::Measure && !host_.runner) return "Experiments cannot be run here.";
  // Its answers would be those of the assignment's exercises.
  if (view == View::Logs && chrome_.set && view != chrome_.view) return kNotInAssignment;
  const bool is_offered = view == View::Watch || (view == View::Compare && bench_.runs() != nullptr) ||
                          (view == View::Measure && !activity.experiment().empty());
  return is_free || is_offered ? nullptr : kOnlyInFreePlay;
}

base::Status ViewManager::show(View view) {
  if (const char* why = why_closed(view)) return base::Error{why};
  if (view == bench_.view()) {
    bench_.show_preview(false);
    return {};
  }
  if (view == View::Measure && !bench_.activity().experiment().empty()) {
    if (base::Status taken = take_task_experiment(); !taken) return taken;
  } else if (bench_.is_led() && view != View::Watch &&
             (view != View::Compare || bench_.runs() == nullptr)) {
    bench_.activity().leave();  // it is over
  }
  bench_.notices().dismiss();
  if (view == View::Compare) {
    comparer_.compare();
  } else {
    // A lesson that compares goes on in Compare.
    bench_.set_view(bench_.is_led() && bench_.runs() != nullptr && bench_.view() == View::Measure
                        ? View::Compare
                        : view);
  }
  return {};
}

base::Status ViewManager::measure_rules() {
  const sim::WorldConfig* changed = cluster_with_changed_rules(bench_);
  if (changed == nullptr || why_closed(View::Measure) != nullptr) return show(View::Measure);
  lab::Scenario paper = new_cluster();
  paper.cluster.no_op_entry = changed->no_op_entry;
  lab::Scenario yours = paper;
  yours.cluster.changed_rules = changed->changed_rules;
  sessions_.open(kNewClusterName, std::move(yours));
  const std::string name = name_of_revision(bench_.timeline(), paper);
  const lab::BranchId a = SideBySide(bench_.timeline(), std::move(paper), name).other().branch();
  bench_.set_runs({bench_.timeline(), a, true});
  bench_.set_view(View::Measure);
  bench_.say(
      "A follows the paper and B follows your rule, on a new cluster with normal timers. Undo goes back.",
      false);
  return {};
}

base::Status ViewManager::take_task_experiment() {
  std::string text = bench_.activity().experiment();
  if (bench_.notes().question && text == task_experiment_) return {};
  auto question = measure::open_experiment(
      {chrome_.scenario, text, lab::replay_with_settings(bench_.timeline(), "").value()});
  if (!question) return question.error();
  task_experiment_ = std::move(text);
  set_question(std::make_shared<const measure::Experiment>(std::move(*question)));
  return {};
}

void ViewManager::set_question(std::shared_ptr<const measure::Experiment> question) {
  if (question && !bench_.is_led()) {  // it is about the document's cluster
    measure::Experiment bare = *question;
    bare.scenario = measure::plain_scenario();
    question = std::make_shared<const measure::Experiment>(std::move(bare));
  }
  if (question || !bench_.is_led()) bench_.set_notes({std::move(question), bench_.notes().table});
}

void ViewManager::set_table(std::optional<EditedTable> table) {
  bench_.show_preview(false);
  bench_.set_notes({bench_.notes().question, std::move(table)});
}

base::Status ViewManager::open_experiment(const std::string& file, const std::string& text) {
  if (!host_.runner) return base::Error{why_closed(View::Measure)};
  auto experiment = measure::open_experiment({.file = file, .text = text});
  if (const auto plan = experiment ? measure::plan_of(*experiment) : experiment.error(); !plan)
    return plan.error();
  sessions_.open(experiment->name, experiment->scenario);
  set_question(std::make_shared<const measure::Experiment>(std::move(*experiment)));
  bench_.set_view(View::Measure);
  return {};
}

base::Status ViewManager::open_table(const std::string& text) {
  // The editor would give the answer away.
  if (bench_.is_exercising() || bench_.selection().guide.asked) return base::Error{kOnlyInFreePlay};
  if (chrome_.set && chrome_.view != View::Logs) return base::Error{kNotInAssignment};
  if (!bench_.has_cluster() || !bench_.activity().allows_edits())
    sessions_.open(kNewClusterName, new_cluster(), true);
  const bool is_pasted = bench_.view() == View::Logs;
  follow();
  if (base::Status read = editor_.open(text, is_pasted); !read) return read;
  bench_.edit([&] {
    set_table(editor_.table());
    bench_.set_view(View::Logs);
  });
  return {};
}

// The settings stay, and so do those in which B differs.
base::Status ViewManager::play_table() {
  const lab::Timeline& current = bench_.timeline();
  const auto table = tables::scenario_to_play(editor_.table().table);
  auto scenario = table ? with_settings_of(*table, current.scenario().cluster) : table.error();
  if (!scenario) return scenario.error();
  auto other = bench_.has_variant() ? with_settings_of(*table, bench_.runs()->other().scenario().cluster)
                                    : base::Error{};
  const bool other_is_a = other && bench_.runs()->other_is_a();
  const EditedTable played = editor_.table();
  continue_with(std::move(*scenario));
  set_table(played);
  if (!other || lab::setting_differences(other->cluster, bench_.timeline().scenario().cluster).empty())
    return {};
  const std::string name = name_of_revision(bench_.timeline(), *other);
  bench_.set_runs({bench_.timeline(),
                   SideBySide(bench_.timeline(), std::move(*other), name).other().branch(), other_is_a});
  return {};
}

// Opens another cluster in Watch. The question and the table go along.
void ViewManager::continue_with(lab::Scenario scenario) {
  const Notes notes = bench_.is_led() ? Notes{} : bench_.notes();
  const std::string name = scenario.name;
  sessions_.open(name, std::move(scenario));
  bench_.set_notes(notes);
}

void ViewManager::ask_question() {
  const std::shared_ptr<const measure::Experiment>& question = bench_.notes().question;
  measure::Experiment asked = question ? *question : measure::Experiment();
  if (bench_.is_led()) {
    task_frame_ = build_frame(lab::Timeline(asked.scenario));
    return chart_.ask(std::move(asked), std::nullopt);
  }
  const lab::Timeline& current = bench_.timeline();
  SideBySide* runs = bench_.runs();
  if (runs != nullptr) runs->keep_up(current);
  asked.name = chrome_.scenario;
  asked.scenario = measured_scenario(runs != nullptr ? runs->a(current) : current, asked.question);
  std::optional<lab::Scenario> b;
  if (runs != nullptr) b = measured_scenario(runs->b(current), asked.question);
  chart_.ask(std::move(asked), b);
}

void ViewManager::follow() {
  for (const ViewInfo& info : kViews)
    chrome_.closed_views.at(static_cast<std::size_t>(info.view)) = why_closed(info.view);
  if (std::exchange(followed_, bench_.revision()) == bench_.revision()) return;
  chrome_.other_run.reset();
  if (bench_.has_variant()) {
    const lab::Scenario& other = bench_.runs()->other().scenario();
    const std::string difference =
        lab::describe_differences(other.cluster, bench_.timeline().scenario().cluster);
    chrome_.other_run = {bench_.runs()->other_is_a(), difference.empty() ? "same settings" : difference};
  }
  if (bench_.view() == View::Measure) {
    ask_question();
  } else {
    chart_.hide();
  }
  if (bench_.view() != View::Logs) return;
  editor_.use_rules_of(bench_.timeline().scenario().cluster);
  const std::optional<EditedTable>& table = bench_.notes().table;
  if (table) {
    editor_.show(*table);
  } else {
    editor_.show_logs(link_to_logs(build_frame(bench_.timeline())));
  }
}

}  // namespace raftarium::viz
