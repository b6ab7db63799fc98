// The row under the caption: faults to try, and then the moves for the messages that wait, or else mechanisms to see.

#include "viz/actions/suggestions.h"

#include <algorithm>
#include <array>

#include "viz/actions/controls.h"
#include "viz/actions/offers.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

constexpr float kSuggestionGap = 8;

void draw_row_title(Ui& ui, Rect& row, const char* title) {
  const Pen pen = ui.medium(type::kBody, ui.theme().muted);
  const Rect at = row.cut_left(text_width(pen, title) + 12);
  draw_text(ui.list(), pen, {at.x, at.center().y}, title);
}

// `spare`: the room that they must leave.
void draw_suggested_faults(const DockRoom& room, Rect& row, float spare) {
  const auto& [frame, chrome, selection, commands, ui, area] = room;
  const Suggestions all = suggestions_for(frame);
  const float max_width = (row.w - spare) / 2 - kSuggestionGap;
  for (std::size_t i = 0; i < all.faults.size(); ++i) {
    const SuggestedFault& one = all.faults.at(i);
    const bool is_next = chrome.playing && static_cast<std::size_t>(all.next) == i;
    // Another name, so that the second half of a double click does not undo the first.
    const auto name_of = [&](bool is_fault) {
      return Words(is_fault ? "try." : "try.undo_") + (i == 0 ? "crash" : "split");
    };
    const Words name = name_of(one.label == one.widest);
    if (ui.has_focus(name_of(one.label != one.widest))) ui.focus_on(name);
    if (ui.button(row.cut_left(std::min(max_width, ui.button_width(one.widest))),
                  {name, one.label, one.obstacle != nullptr ? one.obstacle : "", "", Icon::None,
                   is_next ? Button::Style::Primary : Button::Style::Plain, one.obstacle == nullptr,
                   one.obstacle != nullptr})) {
      selection.stage.offers_for = {};  // the bar at a server would cover what follows
      commands.act(one.command(frame));
    }
    row.cut_left(kSuggestionGap);
  }
}

struct MoveButton {
  const char* control;
  const char* brief;
};
constexpr std::array<MoveButton, 3> kMoveButtons{
    {{"deliver_next", "Next"}, {"deliver_all", "Deliver all"}, {"drop_all", "Drop all"}}};

float width_of_move_buttons(const Ui& ui) {
  float width = 0;
  for (const MoveButton& one : kMoveButtons)
    width += ui.button_width(control_named(one.control).words()) + kSuggestionGap;
  return width;
}

// Their buttons then stay, or a press too many would hit whatever has taken their place.
bool has_just_moved(const Frame& frame) {
  const std::vector<std::size_t>& now = frame.waiting.actions;
  return frame.actions != nullptr && std::ranges::any_of(now, [&](std::size_t number) {
           const lab::ActionMark& mark = frame.actions->at(number);
           return mark.event == frame.event && sim::is_move(mark.action.command);
         });
}

Words what_waits(const Waiting& waiting) {
  if (waiting.messages > 0)
    return digits(waiting.messages) + (waiting.messages == 1 ? " message waits" : " messages wait");
  if (waiting.next) return "A disk syncs";
  if (waiting.has_operator) return "The operator waits";
  if (waiting.held_back > 0) return digits(waiting.held_back) + " held back";
  return waiting.retries.empty() ? "Nothing waits" : "The client waits";
}

// The buttons keep their places while the count changes.
void draw_move_buttons(const DockRoom& room, Rect row) {
  const auto& [frame, chrome, selection, commands, ui, area] = room;
  const Waiting& waiting = frame.waiting;
  const float spare = row.w - width_of_move_buttons(ui);
  const Pen pen = ui.semibold(type::kBody, ui.theme().text);
  if (const float width = text_width(pen, "000 messages wait") + 12; width <= spare) {
    const Rect at = row.cut_left(width);
    draw_text(ui.list(), pen, {at.right() - 12, at.center().y}, what_waits(waiting), Align::Right);
    ui.region("waiting_count", at);
  }
  for (const MoveButton& one : kMoveButtons) {
    const Control& control = control_named(one.control);
    const bool is_first = &one == kMoveButtons.data();
    const char* label = spare < 0 ? one.brief : control.words();
    const Rect at = row.cut_left(std::min(row.w, ui.button_width(label)));
    if (!waiting.next && (waiting.has_operator || !waiting.retries.empty()) &&
        &one == &kMoveButtons.back()) {
      const Offer offer = waiting.has_operator ? operator_offer() : retry_offer(waiting.retries.back());
      const Rect wide{at.x, at.y, std::max(at.w, std::min(ui.button_width(offer.label), at.w + row.w)),
                      at.h};
      if (ui.button(wide, {offer.name, offer.label, offer.tooltip, ""})) commands.act(offer.command);
      return;
    }
    if (chrome.delivers_all && &one == &kMoveButtons[1]) label = "Stop";
    if (ui.button(at, {control.name, label, control.tooltip, control.key, Icon::None,
                       is_first && waiting.next ? Button::Style::Primary : Button::Style::Plain,
                       &one == &kMoveButtons.back() ? waiting.messages > 0 : waiting.next.has_value()})) {
      selection.stage.offers_for = {};
      perform(control, frame, selection, commands);
    }
    if (is_first) {
      selection.stage.previews_next = ImGui::IsItemHovered() || ui.has_focus(control.name);
      ui.call(control.words());
    }
    row.cut_left(kSuggestionGap);
  }
}

void draw_mechanisms(const DockRoom& room, Rect row) {
  const auto& [frame, chrome, selection, commands, ui, area] = room;
  const Mechanism* next = chrome.playing && !chrome.card ? next_mechanism(frame, chrome) : nullptr;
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
                  {one.control, one.label, one.question, "", Icon::None,
                   &one == next ? Button::Style::Primary : Button::Style::Plain}))
      perform(control_named(one.control), frame, selection, commands);
    ui.call(one.command);
    row.cut_left(kSuggestionGap);
  }
}

}  // namespace

void draw_suggestions(const DockRoom& room) {
  const auto& [frame, chrome, selection, commands, ui, area] = room;
  fill(ui.list(), area, ink(ui.theme().panel));
  ui.region("panel.suggestions", area);
  const float height = ui.narrow() ? kTouchTarget : 32;
  const bool is_wide = area.w >= 560;
  Rect row = area.inset(is_wide ? 22 : 8, 0).cut_top(height).moved({0, ui.narrow() ? 4.0F : 2.0F});
  const Guidance& guide = selection.guide;
  // A lesson's card has a button of its own.
  if (guide.is_taken_over && !guide.is_lesson()) {
    constexpr const char* kBack = "Back to the step";
    const char* label = is_wide ? kBack : "Back";
    if (ui.button(row.cut_right(ui.button_width(label)),
                  {"back_to_step", label, "Returns to the answer, as it was before you took over.", ""}))
      commands.steer(cmd::CardButton::Back);
    ui.call(kBack);
    row.cut_right(kSuggestionGap);
  }
  const Waiting& waiting = frame.waiting;
  const bool has_moves =
      !chrome.playing && waiting.is_shown &&
      (waiting.next || waiting.has_operator || !waiting.retries.empty() || has_just_moved(frame));
  const float spare = has_moves             ? width_of_move_buttons(ui)
                      : guide.is_taken_over ? 0
                                            : kTouchTarget + kSuggestionGap;
  constexpr float kFaultsWidth = 350;
  if (!has_moves || row.w >= spare + kFaultsWidth) {
    if (is_wide) draw_row_title(ui, row, "Try");
    draw_suggested_faults(room, row, spare);
  }
  if (has_moves) {
    draw_move_buttons(room, row);
  } else if (!guide.is_taken_over && !selection.presenting) {
    draw_mechanisms(room, row);
  }
}

}  // namespace raftarium::viz
