// The row under the caption: faults to try, and then the moves for the messages that wait, or else mechanisms to see.

#include "viz/actions/suggestions.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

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
  bool (*is_possible)(const Waiting&);
  const char* while_delivering = nullptr;  // another label
  bool is_main = false;                    // pointing at it marks its message
};
constexpr auto kHasNext = [](const Waiting& waiting) { return waiting.next.has_value(); };
constexpr std::array<MoveButton, 4> kMoveButtons{
    {{.control = "deliver_next", .brief = "Next", .is_possible = kHasNext, .is_main = true},
     {"deliver_round", "Round", kHasNext},
     {"deliver_all", "All", kHasNext, "Stop"},
     {"drop_all", "Drop", [](const Waiting& waiting) { return waiting.messages > 0; }}}};
constexpr float kWaitingWords = 132;  // px of width, for the count or for the button that goes on

float width_of_move_buttons(const Ui& ui) {
  float width = 0;
  for (const MoveButton& one : kMoveButtons)
    width += ui.button_width(control_named(one.control).words()) + kSuggestionGap;
  return width;
}

Words what_waits(const Waiting& waiting) {
  if (waiting.messages > 0) return digits(waiting.messages) + " waiting";
  if (waiting.next) return "A disk syncs";
  if (waiting.has_operator) return "The operator waits";
  if (waiting.held_back > 0) return digits(waiting.held_back) + " held back";
  return waiting.retries.empty() ? "Nothing pending" : "The client waits";
}

// An offer is made of strings, so it is kept between pictures.
const std::optional<Offer>& kept_offer_to_go_on(const Waiting& waiting, Ui& ui) {
  struct KeptOffer {
    std::tuple<bool, bool, std::uint64_t> source;
    std::optional<Offer> offer;
  };
  KeptOffer& kept = ui.kept<KeptOffer>();
  const std::tuple source(waiting.next.has_value(), waiting.has_operator,
                          waiting.retries.empty() ? 0 : waiting.retries.back());
  if (std::exchange(kept.source, source) != source) kept.offer = offer_to_go_on(waiting);
  return kept.offer;
}

// Each button has a place of its own, so a press too many hits nothing else.
void draw_move_buttons(const DockRoom& room, Rect row) {
  const auto& [frame, chrome, selection, commands, ui, area] = room;
  const Waiting& waiting = frame.waiting;
  const bool is_brief = row.w < width_of_move_buttons(ui) + kWaitingWords / 2;
  const float brief_width = std::clamp((row.w - 72) / 4 - 4, kTouchTarget, 72.0F);
  for (const MoveButton& one : kMoveButtons) {
    const Control& control = control_named(one.control);
    const bool stops = chrome.delivers_all && one.while_delivering != nullptr;
    const char* label = stops ? one.while_delivering : is_brief ? one.brief : control.words();
    const bool is_possible = stops || one.is_possible(waiting);
    if (one.is_main && is_possible) ui.region("moves.main", row);  // so that Play is not blue too
    if (ui.button(
            row.cut_left(is_brief ? brief_width : ui.button_width(control.words())),
            {control.name, label, control.tooltip, control.key, Icon::None,
             one.is_main && is_possible ? Button::Style::Primary : Button::Style::Plain, is_possible})) {
      selection.stage.offers_for = {};
      perform(control, frame, selection, commands);
    }
    if (one.is_main) selection.stage.previews_next = ImGui::IsItemHovered() || ui.has_focus(control.name);
    if (!stops) ui.call(control.words());
    row.cut_left(is_brief ? 4 : kSuggestionGap);
  }
  if (const std::optional<Offer>& offer = kept_offer_to_go_on(waiting, ui);
      offer && row.w >= kTouchTarget) {
    const Rect at = row.cut_left(std::min(row.w, ui.button_width(offer->label)));
    if (ui.button(at, {offer->name, offer->label, offer->tooltip, ""})) commands.act(offer->command);
  }
  const Pen pen = ui.regular(type::kBody, ui.theme().muted);
  const Words words = what_waits(waiting);
  if (text_width(pen, words) + 8 > row.w) return;
  draw_text(ui.list(), pen, {row.x + 8, row.center().y}, words);
  ui.region("waiting_count", row);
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
                    "Watch a demonstration of one of five mechanisms."))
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
  if (chrome.shows_exercise()) return draw_move_buttons(room, row);  // a suggestion would be a hint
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
  const bool can_go_on = kept_offer_to_go_on(waiting, ui).has_value();
  constexpr float kFaultsWidth = 330;
  // Where the faults would make way for the moves, they do so at the pause, and not under the pointer.
  const bool has_both = row.w >= kFaultsWidth + width_of_move_buttons(ui) + kWaitingWords / 2;
  const bool has_moves =
      !chrome.playing && waiting.is_shown && (!has_both || waiting.next || waiting.is_by_hand || can_go_on);
  if (!has_moves || has_both) {
    if (is_wide) draw_row_title(ui, row, "Try");
    draw_suggested_faults(room, row, has_moves || guide.is_taken_over ? 0 : kTouchTarget + kSuggestionGap);
  }
  const float beside_moves = kWaitingWords + (can_go_on ? 160.0F : 20.0F);
  if (has_moves && (!has_both || row.w >= width_of_move_buttons(ui) + beside_moves)) {
    const char* name = has_both ? "see" : "try";
    if (draw_picker(ui, row.cut_right(is_wide ? 72 : 62), name, has_both ? "See" : "Try", "", ""))
      selection.open_popup = name;
    ui.call(has_both ? "See a mechanism" : "Try a fault, or see a mechanism");
    row.cut_right(4);
  }
  if (has_moves) {
    draw_move_buttons(room, row);
  } else if (!guide.is_taken_over && !selection.presenting) {
    draw_mechanisms(room, row);
  }
}

}  // namespace raftarium::viz
