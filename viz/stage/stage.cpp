// The stage's two phases: every part gets its place, and then all are drawn from the back to the front.

#include "viz/stage/stage.h"

#include <optional>

#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

Stage lay_out_stage(const Frame& frame, Selection& selection, Ui& ui, const Rect& area,
                    const StageOptions& options) {
  Stage stage = arrange_stage(frame, selection, ui, area, options);
  lay_out_regions(stage);
  lay_out_links(stage);
  lay_out_sites(stage);
  lay_out_messages(stage);
  lay_out_waiting(stage);
  lay_out_requests(stage);
  lay_out_pointers(stage);
  lay_out_callouts(stage);
  lay_out_corner_labels(stage);
  lay_out_ideas(stage);
  lay_out_offers(stage);
  // A phone has no room for both the notes and the messages that wait. While the user delivers those by hand, they
  // also come before the callouts.
  const Priority on_phone = frame.waiting.is_by_hand ? Priority::Tally : Priority::Note;
  stage.placer.place(ui.narrow() ? on_phone : Priority::Corner, [&] { settle_waiting(stage); });
  place_requests(stage);
  lay_out_cargo(stage);
  lay_out_travelling_request(stage);
  std::vector<std::string_view>& dropped = ui.kept<DroppedLabels>().names;
  dropped.clear();
  for (const LabelRequest* request : stage.placer.dropped()) dropped.emplace_back(request->name);
  return stage;
}

}  // namespace

const DecisionMark* shown_decision(const Frame& frame, const Selection& selection, const Ui& ui,
                                   const DecisionMark* differing) {
  if (selection.guide.hides_decision()) return nullptr;
  if (frame.decision == nullptr || ui.frozen()) {
    const bool is_held =
        frame.focus != nullptr && frame.focus->time_us == frame.time_us && !selection.guide.asked;
    return is_held ? frame.focus->decision.get() : nullptr;
  }
  return differing != nullptr && differing->time_us == frame.time_us ? differing : decision_to_mark(frame);
}

void draw_stage(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui, const Rect& area,
                const StageOptions& options) {
  if (selection.stage.sequence && options.offers_sequence)
    return draw_sequence(frame, selection, commands, ui, area, options);
  ImGui::PushClipRect(im(area.min()), im(area.max()), true);
  if (selection.stage.wanted || !(selection.stage.nudge == Vec2{}))
    turn_stage_view(lay_out_stage(frame, selection, ui, area, options));
  Stage stage = lay_out_stage(frame, selection, ui, area, options);
  const std::optional<Stage> logs =
      stage.half == Stage::Half::Ring ? std::optional(lay_out_logs_beside(stage)) : std::nullopt;

  fill(ui.list(), area, ink(ui.theme().ground));
  draw_regions(stage);  // under the buttons, which are drawn with their input
  if (stage.rows) draw_rows(stage);
  draw_majorities(stage);
  draw_switcher(ui, stage.switcher, selection.stage, stage.rows, options.offers_sequence);
  draw_disks_button(stage);
  if (frame.read_only) ui.region("stage", area);
  const StageInput input =
      frame.read_only ? StageInput() : take_input(stage, logs ? &*logs : nullptr, commands);
  if (logs) draw_logs_beside(*logs);
  draw_figure(stage);
  ImGui::PushClipRect(im(stage.area.min()), im(stage.area.max()), true);
  draw_sites(stage, input.hovered);
  draw_links(stage, input.hovered);
  draw_walls(stage, input.hovered);
  draw_requests(stage, input.hovered);
  draw_messages(stage, input.hovered);
  draw_waiting(stage, input.hovered);
  draw_members(stage, input.hovered);
  draw_badges(stage);
  draw_plates(stage);
  draw_disks(stage);
  draw_pointers(stage);
  draw_callouts(stage);
  draw_labels(stage);
  draw_client(stage, input.client);
  draw_travelling_request(stage);
  draw_promise(stage);
  draw_outlook(stage);
  draw_offers(stage);
  mark_stage_lists(stage, input.lists);
  ImGui::PopClipRect();
  draw_input(stage, input);
  ImGui::PopClipRect();
}

}  // namespace raftarium::viz
