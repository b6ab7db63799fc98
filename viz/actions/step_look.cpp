#include "viz/actions/step_look.h"

#include <memory>
#include <string>
#include <utility>

#include "lab/telling/rulebook.h"
#include "viz/drawing/mentions.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {
namespace {

// Some details need room of their own. If one step points at them, all steps show them, so that the servers stay put.
lab::StageDetails details_of_run(const lab::AnswerRunSpec& run, std::size_t variant) {
  using lab::StageDetail;
  lab::StageDetails details = run.details;
  for (const lab::AnswerStep& step : run.variants.at(variant).steps) {
    for (const StageDetail detail :
         {StageDetail::Roles, StageDetail::Progress, StageDetail::Uncommitted, StageDetail::Compaction}) {
      if (step.details.has(detail)) details.add(detail);
    }
  }
  return details;
}

void add_points(std::span<const lab::StepPoint> points, DecisionMark& mark) {
  for (const lab::StepPoint& point : points) {
    const auto id = static_cast<std::size_t>(point.server.value());
    mark.pointed.named.set(id);
    if (point.to != raft::kNone) {
      mark.pointed.named.set(static_cast<std::size_t>(point.to.value()));
      mark.pointed.messages.emplace_back(point.server, point.to);
      continue;
    }
    if (point.first.is_zero()) (point.is_value ? mark.pointed.values : mark.pointed.servers).set(id);
    if (!point.first.is_zero()) mark.cells.push_back({point.server, point.first, point.last});
  }
}

}  // namespace

void arrange_for_answer(const lab::AnswerRunSpec& run, std::size_t variant, Selection& selection) {
  selection.stage.rows = run.has_rows;
  selection.stage.sequence = run.shows == kSequenceAsTab;
  selection.tab = Tab::Logs;
  for (const DockTab& tab : kDockTabs) {
    if (tab.name == run.shows) selection.tab = tab.tab;
  }
  selection.guide.details = details_of_run(run, variant);
  selection.guide.plain = run.is_round();
  selection.guide.round = run.is_round() ? std::optional(run.variants.at(variant).hidden) : std::nullopt;
}

void select_for_step(const lab::AnswerStep& step, Selection& selection) {
  const raft::NodeId server = step.points.empty() ? step.until.server : step.points.front().server;
  if (selection.tab == Tab::Disk && server != raft::kNone) selection.member = server;
}

void mark_answer_step(const lab::AnswerStep& step, Frame& frame) {
  if (!frame.decision) return;
  DecisionMark mark = step.shows_decision ? *frame.decision : DecisionMark();
  if (!step.shows_decision) {
    mark.event = frame.decision->event;
    mark.time_us = frame.time_us;
  }
  // A server may count copies and confirm a read in one step.
  const std::optional<raft::Rule> rule = lab::rule_named(step.until.rule);
  if (rule && lab::section_of(*rule).first == raft::Rule::ReadAfterCommit &&
      mark.counted == Counted::Copies)
    mark.tally = {};
  // The step's own marks replace those of the decision, unless these compare two logs.
  const auto is_of_entries = [](const lab::StepPoint& point) { return !point.first.is_zero(); };
  if (mark.comparison.empty() && (step.shows_timer || std::ranges::any_of(step.points, is_of_entries)))
    mark.cells.clear();
  mark.pointed.details = step.details;
  mark.pointed.timer = step.shows_timer;
  for (const Mention& mention : mentions_in(step.says, frame.names, frame.members.size())) {
    if (mention.what.server != raft::kNone)
      mark.pointed.named.set(static_cast<std::size_t>(mention.what.server.value()));
  }
  add_points(step.points, mark);
  frame.decision = std::make_shared<const DecisionMark>(std::move(mark));
}

void mark_points(std::span<const lab::StepPoint> points, Frame& frame) {
  DecisionMark mark;
  mark.event = frame.event;
  mark.time_us = frame.time_us;
  add_points(points, mark);
  frame.decision = std::make_shared<const DecisionMark>(std::move(mark));
}

}  // namespace raftarium::viz
