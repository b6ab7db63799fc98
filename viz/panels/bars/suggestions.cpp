// The row under the caption in free play: faults to try, and mechanisms to see.

#include "viz/actions/suggestions.h"

#include "viz/actions/controls.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

constexpr float kSuggestionGap = 8;

void draw_row_title(Ui& ui, Rect& row, const char* title) {
  const Pen pen = ui.medium(type::kBody, ui.theme().muted);
  const Rect at = row.cut_left(text_width(pen, title) + 12);
  draw_text(ui.list(), pen, {at.x, at.center().y}, title);
}

}  // namespace

void draw_suggestions(const DockRoom& room) {
  const auto& [frame, chrome, selection, commands, ui, area] = room;
  fill(ui.list(), area, ink(ui.theme().panel));
  ui.region("panel.suggestions", area);
  const float height = ui.narrow() ? kTouchTarget : 32;
  const bool has_titles = area.w >= 560;
  Rect row = area.inset(has_titles ? 22 : 8, 0).cut_top(height).moved({0, ui.narrow() ? 4.0F : 2.0F});
  if (has_titles) draw_row_title(ui, row, "Try");
  const Suggestions all = suggestions_for(frame);
  const float max_width = (row.w - kTouchTarget - 3 * kSuggestionGap) / 2;
  for (std::size_t i = 0; i < all.faults.size(); ++i) {
    const SuggestedFault& one = all.faults.at(i);
    const bool is_next = chrome.playing && static_cast<std::size_t>(all.next) == i;
    // Another name, so that the second half of a double click does not undo the first.
    const Words name = Words(one.label == one.widest ? "try." : "try.undo_") + (i == 0 ? "crash" : "split");
    if (ui.button(row.cut_left(std::min(max_width, ui.button_width(one.widest))),
                  {name, one.label, one.obstacle != nullptr ? one.obstacle : "", "", Icon::None,
                   is_next ? Button::Style::Primary : Button::Style::Plain, one.obstacle == nullptr,
                   one.obstacle != nullptr})) {
      selection.stage.offers_for = {};  // the bar at a server would cover what follows
      commands.act(one.command(frame));
      if (!chrome.playing) commands.steer(cmd::TogglePlay{});
    }
    row.cut_left(kSuggestionGap);
  }
  const Mechanism* next = chrome.playing && !chrome.card ? next_mechanism(frame, chrome.scenario) : nullptr;
  float needed = 60;
  for (const Mechanism& one : kMechanisms) needed += ui.button_width(one.label) + kSuggestionGap;
  const bool has_all = needed <= row.w;
  if (has_all) {
    row.cut_left(20);
    draw_row_title(ui, row, "See");
  } else {
    if (draw_picker(ui, row.cut_left(std::min(row.w, 88.0F)), "see", "See", "",
                    "One of five mechanisms at work."))
      selection.open_popup = "see";
    ui.call("See a mechanism");
    row.cut_left(kSuggestionGap);
  }
  for (const Mechanism& one : kMechanisms) {
    if (!has_all && (&one != next || ui.button_width(one.label) > row.w)) continue;
    if (ui.button(row.cut_left(ui.button_width(one.label)),
                  {one.control, one.label, one.point, "", Icon::None,
                   &one == next ? Button::Style::Primary : Button::Style::Plain}))
      perform(control_named(one.control), frame, selection, commands);
    ui.call(one.command);
    row.cut_left(kSuggestionGap);
  }
}

}  // namespace raftarium::viz
