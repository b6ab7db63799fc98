// The order in which the parts of the stage take their room, and are drawn.

#include "viz/stage/stage.h"

#include "viz/stage/parts.h"

namespace raftarium::viz {

void draw_stage(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui, const Rect& area,
                const StageOptions& options) {
  ImDrawList* list = ui.list();
  ImGui::PushClipRect(im(area.min()), im(area.max()), true);
  fill(list, area, ink(ui.theme().ground));
  // After a single step, messages glide to their new positions. While time runs, they move anyway.
  const std::int64_t shown_us =
      frame.time_us - static_cast<std::int64_t>(ui.lag(static_cast<double>(frame.time_us)));
  if (selection.stage.wanted || !(selection.stage.nudge == Vec2{})) {
    Stage before = make_stage(frame, selection, ui, area, options);
    before.shown_us = shown_us;
    place_messages(before);
    turn_stage_view(before);
  }
  Stage stage = make_stage(frame, selection, ui, area, options);
  stage.shown_us = shown_us;
  for (const Rect& control :
       {stage.client, stage.switcher, stage.membership.add, stage.membership.remove}) {
    if (!control.empty()) stage.taken.push_back(control.inset(-2, -2));
  }
  draw_regions(stage);  // under the buttons, which are drawn with their input
  if (stage.rows) draw_rows(stage);
  place_messages(stage);
  place_region_labels(stage);
  place_sites(stage);
  if (stage.rows) draw_comparisons(stage);
  place_callouts(stage, true);
  if (has_urgent_labels(stage)) place_corner_labels(stage);
  const DecisionCard card = place_decision(stage);
  place_callouts(stage, false, card);
  if (!has_urgent_labels(stage)) place_corner_labels(stage);
  if (!selection.guide.hides_client()) place_requests(stage);
  place_message_labels(stage);

  draw_switcher(stage);
  if (frame.read_only) ui.region("stage", area);
  const StageInput input = frame.read_only ? StageInput() : take_input(stage, commands);
  const Under& under = input.under;

  draw_sites(stage, under);
  draw_links(stage, under);
  draw_request_lines(stage);
  draw_decision_lines(stage, card);
  draw_cuts(stage, under);
  draw_messages(stage, under);
  draw_labels(stage);
  draw_heal_buttons(stage, under);
  draw_site_labels(stage);
  draw_requests(stage, under);
  draw_members(stage, under);
  draw_badges(stage);
  draw_states(stage);
  draw_cargo(stage);
  draw_message_labels(stage, under);
  draw_callouts(stage);
  draw_decision(stage, card);
  if (!frame.read_only && !selection.guide.hides_client()) draw_client(stage, input.client);
  mark_stage_lists(stage, input.lists);
  draw_input(stage, input);
  ImGui::PopClipRect();
}

}  // namespace raftarium::viz
