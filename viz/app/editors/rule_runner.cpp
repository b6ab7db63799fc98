#include "viz/app/editors/rule_runner.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "base/text.h"
#include "lab/code/code_page.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/settings.h"
#include "lab/telling/rulebook.h"
#include "viz/app/activities/counterexample_activity.h"

namespace raftarium::viz {

void RuleRunner::carry_out(const cmd::RuleCommand& command) {
  // Anything but the source code would give away the answer to a task, or change its cluster.
  const bool is_free = bench_.activity().allows_edits() && !bench_.shows_preview();
  match(
      command,
      [&](const cmd::RunToRule& run) {
        if (is_free) run_to(run.rule);
      },
      [&](const cmd::ToggleBug& toggle) {
        if (is_free) change(bug_toggled(changed_cluster().bugs, toggle.bug));
      },
      [&](const cmd::ChangeRule& changed) {
        if (is_free) change_rule(changed);
      },
      [&](const cmd::ShowVerdict& show) {
        if (is_free) show_verdict(show.compares);
      },
      [&](const cmd::ShowCounterexample& show) {
        if (is_free) show_counterexample(show.bug);
      },
      [&](const cmd::ShowCode& show) { show_code(show.subject); },
      [&](const cmd::CopyCode& copy) { bench_.notices().copy(host_.copy, copy.text, "Code"); });
}

const sim::WorldConfig& RuleRunner::changed_cluster() const {
  const SideBySide* runs = bench_.side_by_side();
  return (runs != nullptr ? runs->b(bench_.timeline()) : bench_.timeline()).scenario().cluster;
}

void RuleRunner::change(const std::string& settings) {
  bench_.playback().pause();  // so that the rule's card stays
  const SideBySide* runs = bench_.side_by_side();
  bench_.notices().report(settings_.change(settings));
  // In Compare the change applies to B, so the card goes on with B.
  if (runs != nullptr && bench_.has_variant() && !runs->other_is_a()) bench_.focus_other_run();
}

void RuleRunner::change_rule(const cmd::ChangeRule& changed) {
  const lab::ChangeableRule& rule = lab::changeable_rule(changed.condition);
  sim::WorldConfig after = changed_cluster();
  if (!lab::change_rule(rule, changed.expression, after)) return;
  std::string settings = base::text(rule.name, '=', lab::expression_in_force(rule, after));
  const bool needs_paper = after.changed_rules != nullptr && after.dialect != raft::Dialect::paper();
  const bool needs_no_bugs = after.changed_rules != nullptr && after.bugs.any();
  if (needs_paper) settings += "\ndialect=paper";
  if (needs_no_bugs) settings += "\nbugs=";
  change(settings);
  if (changed_cluster().changed_rules == nullptr) return;
  if (needs_paper)
    bench_.say(
        "The cluster now follows the paper, because rules can be changed only in the paper's dialect.",
        false);
  if (needs_no_bugs) bench_.say("Your rule replaces the bug switches.", false);
}

void RuleRunner::run_to(raft::Rule rule) {
  constexpr std::int64_t kSoonUs = 10'000'000;
  const lab::Timeline& timeline = bench_.timeline();
  bench_.playback().pause();
  rule_ = rule;
  until_us_ = std::max(timeline.now_us() + kSoonUs, timeline.scenario().end_us());
  search_.emplace(timeline, rule);
  advance();
}

void RuleRunner::advance() {
  if (bench_.has_cluster() && std::exchange(bench_.selection().rulebook.is_typing, false)) bench_.wake();
  if (!search_) return;
  Selection& selection = bench_.selection();
  // Opening another cluster, or selecting something else, clears the choice.
  if (!bench_.has_cluster() || selection.rulebook.chosen != rule_) return cancel();
  bench_.wake();
  if (!search_->found() && !search_->advance(until_us_, kStepsPerFrame)) return;
  if (const std::optional<lab::TimedDecision>& found = search_->found()) {
    lab::Timeline& timeline = bench_.timeline();
    const std::uint64_t left = found->step - timeline.world().steps();
    timeline.run_until(found->time_us, std::min(left, kStepsPerFrame));
    if (left > kStepsPerFrame) return;
    selection.message = 0;
    if (selection.chosen && selection.member != raft::kNone) selection.member = found->decision.node;
    bench_.activity().moved();
    bench_.source().invalidate();  // a step without an event need not change the position
  } else {
    selection.rulebook.silent = rule_;
  }
  cancel();
  bench_.refresh();
}

void RuleRunner::show_code(const std::string& subject) {
  const auto page = lab::code_about(subject, bench_.timeline().world().config());
  if (!page) return bench_.say(base::text("No rule, topic or function is named ", subject, "."), true);
  bench_.playback().pause();  // or the next decision would replace the page
  Selection& selection = bench_.selection();
  selection.follow_decisions();
  selection.open(Tab::Code);
  if (page->rule) return selection.rulebook.choose(*page->rule);
  selection.code.trail.push_back(subject);
}

void RuleRunner::show_counterexample(raft::Bug bug) {
  auto pair = lab::counterexample_pair(raft::describe(bug));
  if (!pair) return bench_.say(pair.error().message, true);
  compare(std::move(*pair), lab::bug_label(bug), "A follows the rule. In B it is switched off.");
}

void RuleRunner::show_verdict(bool compares) {
  if (chrome_.verdict == nullptr || !chrome_.verdict->run) return;
  lab::Scenario run = *chrome_.verdict->run;
  const std::optional<raft::Condition> edited = bench_.selection().rulebook.edited;
  if (compares) {
    run.expectations.clear();
    run.moments.clear();
    lab::Scenario healthy = run;
    healthy.cluster = lab::with_paper_rules(run.cluster);
    healthy.title = "Counterexample";
    healthy.description.clear();
    return compare({std::move(healthy), std::move(run)}, "your rule",
                   "A follows the paper, and B follows your rule.");
  }
  const raft::Condition first_changed = lab::changed_rules(run.cluster).front()->condition;
  const bool is_brief = run.duration_us < 1'000'000;
  sessions_.leave();
  const std::string name = run.name;
  bench_.load(name, std::move(run));
  sessions_.announce();
  if (is_brief) bench_.playback().set_speed(kUsualSpeed - 3);
  bench_.selection().open(Tab::Rules);
  bench_.selection().rulebook.edited = edited.value_or(first_changed);
}

void RuleRunner::compare(lab::RunPair pair, const std::string& label, std::string how) {
  auto [healthy, broken] = std::move(pair);
  sessions_.keep_even_untouched();  // for "My cluster" after a reload
  const bool can_return = sessions_.leave();
  bench_.load(broken.name, std::move(healthy));
  sessions_.announce();
  const std::int64_t end_us = broken.end_us();
  SideBySide runs(bench_.timeline(), std::move(broken), label);
  bench_.timeline().cursor(runs.other().branch()).run_until(end_us);
  bench_.begin_comparison(std::move(runs));
  auto begun = std::make_unique<CounterexampleActivity>(bench_, std::move(how), can_return);
  const CounterexampleActivity& activity = *begun;
  bench_.begin(std::move(begun));
  bench_.seek(activity.damage_us());
  sessions_.note_work();
  sessions_.keep();
}

}  // namespace raftarium::viz
