#include "viz/figure/parts.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "viz/actions/round_look.h"
#include "viz/actions/step_look.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

float logs_share(const Frame& frame, float room) { return std::min(logs_height(frame, true), room * 0.5F); }

Selection answer_selection(const lab::AnswerRunSpec& run, std::size_t variant,
                           const lab::AnswerStep& step) {
  Selection selection;
  selection.clear();
  selection.guide.mode = Guidance::Mode::Answer;
  arrange_for_answer(run, variant, selection);
  select_for_step(step, selection);
  return selection;
}

Frame answer_frame(const lab::Timeline& timeline, const Selection& selection,
                   const lab::AnswerStep* reached, Frame last) {
  Looking looking;
  if (selection.tab == Tab::Disk) looking.disk_of = selection.member;
  looking.entry = selection.logs.from;
  looking.trace = selection.needs_trace();
  looking.decision = reached != nullptr;
  looking.disks = selection.may_show_disks();
  Frame frame = build_frame(timeline, looking, std::move(last));
  frame.scenario_description.clear();
  if (reached != nullptr) mark_answer_step(*reached, frame);
  if (selection.guide.round) hide_uninvented(*selection.guide.round, frame);
  return frame;
}

Rect draw_answer_stage(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui, Rect area) {
  const Rect panel = area.cut_bottom(selection.tab == Tab::Logs ? 0 : std::floor(area.h * 0.36F));
  selection.narrow = ui.narrow();
  draw_stage(frame, selection, commands, ui, area, {.offers_rows = false, .offers_sequence = true});
  fill(ui.list(), panel, ink(ui.theme().panel));
  return panel;
}

}  // namespace raftarium::viz
