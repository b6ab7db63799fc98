// The timeline: actions as words, who led when, the other branches, and the playhead. Moving the playhead never
// changes anything.

#include <algorithm>
#include <cmath>

#include "viz/drawing/text.h"
#include "viz/panels/timeline/timeline_parts.h"

namespace raftarium::viz {
namespace {

// A click near the beginning of a leader's term goes to its election.
Steering seek_to(const Frame& frame, const TimeScale& scale, const TimeHorizon& horizon, float x,
                 float reach) {
  Steering seek = scale.seek(x);
  for (const lab::LeaderTerm& leader : frame.leaders) {
    const float away = std::fabs(scale.x(leader.from_us, leader.from_event) - x);
    if (away >= reach || leader.from_event > horizon.event) continue;
    reach = away;
    seek = cmd::SeekEvent{leader.from_event};
  }
  return seek;
}

void draw_note_marks(const Frame& frame, const TimeScale& scale, Ui& ui, float y) {
  for (const lab::MoveList::Note& note : frame.moves->notes) {
    if (!note.position || !frame.moves->scenario->moments[note.moment].is_note()) continue;
    const float x = scale.playhead(note.position->time_us, note.position->event);
    fill(ui.list(), {x + 3, y - 4, 7, 7}, ink(ui.theme().text), 2);
  }
}

}  // namespace

void draw_timeline(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui,
                   const Rect& area) {
  constexpr float kOneLane = 20;
  constexpr float kBelowLanes = 15;  // px for times and branches, at least
  constexpr float kLowBand = 17;     // px for the actions
  constexpr float kFootMargin = 4;   // px between the times and the window's edge
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  fill(list, area, ink(theme.panel));
  line(list, area.min(), {area.right(), area.y}, ink(theme.line));
  const float margin = ui.narrow() ? 16 : 24;
  const TimeScale scale = scale_of(frame, area.x + margin, area.w - 2 * margin);
  const TimeHorizon horizon = horizon_of(frame, selection.guide.asked);

  Rect below = area.inset(2, 0);
  below.cut_top(2);
  below.cut_bottom(ui.narrow() ? 0 : kFootMargin);
  const bool has_two = below.h - kLowBand - kBelowLanes >= kTwoLanes && leaders_overlap(frame, horizon);
  const Rect band = below.cut_top(area.h < 64 || has_two ? kLowBand : 20);
  const float room = below.h - kBelowLanes;
  const Rect lanes = below.cut_top(has_two ? kTwoLanes : std::min(kOneLane, room)).inset(margin - 2, 0);

  const Pen pen = ui.regular(type::kSmall, theme.muted);
  const int number = scale.moves != nullptr ? scale.moves->number_at(frame.event) : 0;
  const Words end_words =
      scale.moves == nullptr ? text::seconds(scale.end_us, scale.end_us % 100'000 == 0 ? 1 : 2) + " s"
      : number == 0
          ? digits(scale.moves->last_number()) + (scale.moves->last_number() == 1 ? " move" : " moves")
          : "move " + digits(number) + " of " + digits(scale.moves->last_number());
  const Rect axis = below.h < 24 ? below.inset(0, 0.5F) : Rect{below.x, below.y + 4, below.w, 18};
  const float times_y = axis.center().y;
  const float end_x = lanes.right() - text_width(pen, end_words);
  const float chips_x = lanes.x + text_width(pen, "0 s") + 8;
  const Passing<BranchChip> branches =
      branch_chips(frame, selection, commands, ui, scale, {chips_x, axis.y, end_x - 8 - chips_x, axis.h});
  const Item it = ui.item("timeline", area.inset(margin - 12, 2), false);
  const bool is_taken = draw_actions(frame, scale, horizon, it, commands, ui, band);
  const float pointer = ImGui::GetIO().MousePos.x;
  if (!is_taken && (it.dragged || it.clicked))
    commands.steer(seek_to(frame, scale, horizon, pointer,
                           it.dragged    ? 0
                           : ui.narrow() ? kTouchTarget / 2
                                         : 6));
  const float wheel = it.hovered ? ImGui::GetIO().MouseWheel : 0;
  if (wheel != 0) commands.steer(cmd::Step{wheel > 0 ? Direction::Back : Direction::Forward, true});

  draw_leader_lanes(frame, scale, horizon, ui, lanes);
  if (frame.moves != nullptr) draw_note_marks(frame, scale, ui, lanes.bottom() + 1);
  draw_branches(branches, ui, lanes);
  const Rect playhead{scale.playhead(frame.time_us, frame.event) - 1.5F, lanes.y - 4, 3, lanes.h + 6};
  fill(list, playhead.inset(-1, 0), ink(theme.panel), 2);
  fill(list, playhead, ink(theme.text), 1.5F);
  ui.region("playhead", playhead);
  draw_text(list, pen, {lanes.x, times_y}, "0 s");
  draw_text(list, pen, {end_x, times_y}, end_words);
  if (scale.moves != nullptr)
    ui.region("timeline.moves", {end_x - 2, times_y - 6, lanes.right() - end_x + 4, 12});
  if (!ui.narrow()) return;
  const Pen clock = ui.mono(type::kSmall, theme.text);
  const Words now = text::seconds(frame.time_us) + " s";
  const float width = text_width(clock, now);
  draw_text(list, clock, {area.center().x - width / 2, times_y}, now);
  ui.region("time", {area.center().x - width / 2 - 3, times_y - 5, width + 6, 12});
}

}  // namespace raftarium::viz
