// A round of Invent Raft: its card, its buttons and its protocol.

#include <algorithm>
#include <utility>

#include "viz/actions/answer_card.h"
#include "viz/drawing/text.h"
#include "viz/panels/cards/card_parts.h"

namespace raftarium::viz {
namespace {

void draw_round_buttons(const DockRoom& room) {
  constexpr float kRoomForReplay = 280;
  const auto& [frame, chrome, selection, commands, ui, area] = room;
  fill(ui.list(), area, ink(ui.theme().panel));
  ui.region("panel.steps", area);
  Rect row = area.inset(ui.narrow() ? 8 : 24, ui.narrow() ? 6 : 9);
  const AnswerCard& round = *selection.answer;
  const bool is_start =
      !chrome.card->text.empty() && round.is_built_in() && round.answer == round.chapter->answers.data();
  const auto offer = [&](const char* name, const char* label) {
    return room.ui.button(row.cut_right(room.ui.button_width(label)),
                          {name, label, "", "", Icon::None, Button::Style::Ghost});
  };
  // A phone has room for these only beside the round's introduction.
  if (round.linked_from != nullptr && (!ui.narrow() || !chrome.card->text.empty())) {
    if (offer("round.return", ui.narrow() ? "Return" : "Back to what you were reading"))
      commands.steer(cmd::OpenAnswer{round.linked_from->id});
  } else if (is_start && chrome.can_open_chapter &&
             offer("round.essay", ui.narrow() ? "As a page" : "Read the story as one page")) {
    commands.steer(cmd::ReadChapter{});
  }
  if (!ui.narrow() && chrome.card->puzzle) return draw_puzzle_buttons(room, row);
  if (!ui.narrow()) return draw_card_buttons(*chrome.card, commands, ui, row, true);
  const char* label = selection.dock.high       ? "Back to the round"
                      : selection.guide.outlook ? "Rules"
                                                : "Protocol";
  if (selection.answer->has_protocol() &&
      ui.button(row.cut_right(selection.dock.high ? row.w : ui.button_width(label)),
                {"round.protocol", label, "", ""}))
    selection.dock.high = !selection.dock.high;
  Card brief = *chrome.card;
  if (!brief.button.empty() && std::exchange(brief.hint, {}) == text::kOnceMore &&
      row.w >= kRoomForReplay &&
      ui.button(row.cut_right(kTouchTarget + 6).inset(3, 0),
                {"card.hint", "", text::kOnceMore, "", Icon::ToStart}))
    commands.steer(cmd::CardButton::Hint);
  if (row.w > 0)
    brief.puzzle ? draw_puzzle_buttons(room, row) : draw_card_buttons(brief, commands, ui, row);
}

}  // namespace

void draw_round(const DockRoom& room, const Layout& layout) {
  const auto in = [&](const Rect& area) {
    return DockRoom{room.frame, room.chrome, room.selection, room.commands, room.ui, area};
  };
  room.ui.begin_area(Area::Card);
  room.ui.begin_drawing();
  const Card& card = *room.chrome.card;
  const char* first = card.puzzle            ? (card.puzzle->has_failed ? "card.back" : "card.move")
                      : card.choices.empty() ? "card.next"
                                             : "card.choice.0";
  room.ui.set_first_stop(first);
  room.ui.inherit_focus(first);
  if (!layout.card.empty()) draw_task_card(room, false);
  if (!layout.step_bar.empty()) draw_round_buttons(in(layout.step_bar));
  if (!layout.answer.empty()) draw_protocol(in(layout.answer));
}

}  // namespace raftarium::viz
