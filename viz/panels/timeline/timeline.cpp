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
  Steering seek = cmd::SeekTime{scale.time(x)};
  for (const lab::LeaderTerm& leader : frame.leaders) {
    const float away = std::fabs(scale.x(leader.from_us) - x);
    if (away >= reach || leader.from_event > horizon.event) continue;
    reach = away;
    seek = cmd::SeekEvent{leader.from_event};
  }
  return seek;
}

}  // namespace

const ActionTimes& action_times(const Frame& frame, Ui& ui) {
  ActionTimes& times = ui.kept<ActionTimes>();
  if (times.among == frame.actions) return times;
  times = {frame.actions};
  for (std::size_t i = 0; frame.actions != nullptr && i < frame.actions->size(); ++i) {
    const lab::ActionMark& mark = (*frame.actions)[i];
    times.last_us = std::max(times.last_us, mark.time_us.value_or(0));
    if (mark.time_us && sim::is_move(mark.action.command)) times.moves_us.push_back(*mark.time_us);
  }
  std::sort(times.moves_us.begin(), times.moves_us.end());
  return times;
}

std::int64_t rounded_end(const Frame& frame, Ui& ui) {
  std::int64_t end = std::max({frame.time_us, action_times(frame, ui).last_us, std::int64_t{400'000}});
  for (const lab::BranchView& branch : frame.branches) end = std::max(end, branch.end_us);
  for (std::int64_t step = 500'000;; step *= 2) {
    if (end <= step) return step;
    if (end <= step + step / 2) return step + step / 2;
  }
}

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
  const TimeScale scale{area.x + margin, area.w - 2 * margin, rounded_end(frame, ui)};
  const TimeHorizon horizon = horizon_of(frame, selection.guide.asked);

  Rect below = area.inset(2, 0);
  below.cut_top(2);
  below.cut_bottom(ui.narrow() ? 0 : kFootMargin);
  const bool has_two = below.h - kLowBand - kBelowLanes >= kTwoLanes && leaders_overlap(frame, horizon);
  const Rect band = below.cut_top(area.h < 64 || has_two ? kLowBand : 20);
  const float room = below.h - kBelowLanes;
  const Rect lanes = below.cut_top(has_two ? kTwoLanes : std::min(kOneLane, room)).inset(margin - 2, 0);

  const Pen pen = ui.regular(type::kSmall, theme.muted);
  const Words end_words = text::seconds(scale.end_us, scale.end_us % 100'000 == 0 ? 1 : 2) + " s";
  const Rect axis = below.h < 24 ? below.inset(0, 0.5F) : Rect{below.x, below.y + 4, below.w, 18};
  const float times_y = axis.center().y;
  const float end_x = lanes.right() - text_width(pen, end_words);
  const float chips_x = lanes.x + text_width(pen, "0 s") + 8;
  const Passing<BranchChip> branches =
      branch_chips(frame, selection, commands, ui, scale, {chips_x, axis.y, end_x - 8 - chips_x, axis.h});
  const Item it = ui.item("timeline", area.inset(margin - 12, 2), false);
  const MoveStrip moves = move_strip(frame, scale.x(frame.time_us), ui, band);
  const bool is_on_moves =
      moves.box.contains(vec(it.gripped ? ImGui::GetIO().MouseClickedPos[0] : ImGui::GetIO().MousePos));
  const bool is_taken =
      draw_actions(frame, scale, horizon, is_on_moves ? Item() : it, commands, ui, band, moves.box) ||
      is_on_moves;
  draw_move_strip(frame, moves, is_on_moves ? it : Item(), commands, ui);
  const float pointer = ImGui::GetIO().MousePos.x;
  if (!is_taken && (it.dragged || it.clicked))
    commands.steer(seek_to(frame, scale, horizon, pointer,
                           it.dragged    ? 0
                           : ui.narrow() ? kTouchTarget / 2
                                         : 6));
  const float wheel = it.hovered ? ImGui::GetIO().MouseWheel : 0;
  if (wheel != 0) commands.steer(cmd::Step{wheel > 0 ? Direction::Back : Direction::Forward, true});

  const auto [now_x, bracket] = draw_leader_lanes(frame, scale, horizon, ui, lanes);
  draw_branches(branches, ui, lanes);
  const Rect playhead{now_x - 1.5F, lanes.y - 4, 3, lanes.h + 6};
  fill(list, playhead.inset(-1, 0), ink(theme.panel), 2);
  fill(list, playhead, ink(theme.text), 1.5F);
  ui.region("playhead", playhead);
  draw_text(list, pen, {lanes.x, times_y}, "0 s");
  draw_text(list, pen, {end_x, times_y}, end_words);
  // On a phone, the clock has the middle of this line.
  const float free_x = std::max(bracket.x, ui.narrow() ? area.center().x + 34 : chips_x);
  const Rect note{free_x, times_y - 6, std::min(bracket.right(), end_x - 8) - free_x, 12};
  if (const char* words = note.w < 100 ? "no time" : "no time passes";
      branches.empty() && text_width(pen, words) <= note.w) {
    draw_text(list, pen, note.center(), words, Align::Center);
    ui.region("timeline.instant", note);
  }
  if (!ui.narrow()) return;
  const Pen clock = ui.mono(type::kSmall, theme.text);
  const Words now = text::seconds(frame.time_us) + " s";
  const float width = text_width(clock, now);
  draw_text(list, clock, {area.center().x - width / 2, times_y}, now);
  ui.region("time", {area.center().x - width / 2 - 3, times_y - 5, width + 6, 12});
}

}  // namespace raftarium::viz
