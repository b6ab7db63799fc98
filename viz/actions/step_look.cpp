#include "viz/actions/step_look.h"

#include <memory>
#include <string>
#include <utility>

#include "viz/drawing/mentions.h"
#include "viz/frame/marks/decision.h"

namespace raftarium::viz {
namespace {

// A server applies several rules at once. The card begins with the one that the step is about.
void put_rule_first(const lab::AnswerStep& step, DecisionMark& mark) {
  const bool is_of_timer = step.rule == "append_consistency" && step.shows_timer;
  if (is_of_timer || step.rule == "higher_term")
    std::erase_if(mark.fields, [](const auto& field) { return field.first != "term"; });
  const auto own = std::find_if(mark.sentences.begin(), mark.sentences.end(), [&](const auto& one) {
    return one.rule == (is_of_timer ? "timer" : step.rule);
  });
  if (step.rule.empty() || own == mark.sentences.end()) return;
  mark.verdict = own->text;
  mark.besides.clear();
  for (const auto& [rule, text, is_shown] : mark.sentences) {
    const bool matters = rule == "timer" ? step.shows_timer : is_shown;
    // Applying comes last, so the others would put a cause after its effect.
    if (matters && !is_of_timer && step.rule != "apply" && text != mark.verdict)
      mark.besides += (mark.besides.empty() ? "" : " ") + text;
  }
  if (step.rule.starts_with("read") && std::string_view(mark.counted) == "copies") mark.tally = {};
}

}  // namespace

void arrange_for_answer(const lab::AnswerRunSpec& run, Selection& selection) {
  selection.stage.rows = run.has_rows;
  selection.tab = Tab::Logs;
  for (const DockTab& tab : kDockTabs) {
    if (tab.name == run.shows) selection.tab = tab.tab;
  }
  selection.guide.details = run.details;
}

void select_for_step(const lab::AnswerStep& step, Selection& selection) {
  const raft::NodeId server = step.points.empty() ? step.server : step.points.front().server;
  if (selection.tab == Tab::Disk && server != raft::kNone) selection.member = server;
}

void mark_answer_step(const lab::AnswerStep& step, Frame& frame) {
  if (!frame.decision) return;
  DecisionMark mark = step.shows_decision ? *frame.decision : DecisionMark();
  if (!step.shows_decision) {
    mark.event = frame.decision->event;
    mark.time_us = frame.time_us;
  }
  put_rule_first(step, mark);
  for (const Mention& mention : mentions_in(step.says, frame.names, frame.members.size())) {
    if (mention.what.server != raft::kNone)
      mark.named.set(static_cast<std::size_t>(mention.what.server.value()));
  }
  for (const lab::StepPoint& point : step.points) {
    const auto id = static_cast<std::size_t>(point.server.value());
    mark.named.set(id);
    if (point.first.is_zero()) (point.is_value ? mark.marked_values : mark.marked_servers).set(id);
    if (!point.first.is_zero()) mark.cells.push_back({point.server, point.first, point.last});
  }
  frame.decision = std::make_shared<const DecisionMark>(std::move(mark));
}

}  // namespace raftarium::viz
