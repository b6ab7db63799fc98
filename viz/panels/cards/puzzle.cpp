// The reader's turn in a round: the moves so far, the next one, and its buttons. Also their record at the end.

#include "classroom/course.h"
#include "viz/panels/cards/card_parts.h"

namespace raftarium::viz {
namespace {

struct PuzzleKept {
  std::uint64_t listed = 0;  // id of the card that lists the possible moves
};

// Gives boxes their places from left to right, in as many lines as they need.
struct ChipFlow {
  Column& column;
  float height;
  float x = 0;

  Rect next(float width) {
    if (x > 0 && x + width > column.width) end_line();
    return {column.x + std::exchange(x, x + width + 8), column.y, width, height};
  }
  void end_line() {
    column.gap(height + 6);
    x = 0;
  }
};

}  // namespace

void lay_out_moves(const DockRoom& room, Column& column) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const Card& card = *room.chrome.card;
  const lab::Moves& made = card.puzzle->made;
  const lab::Moves possible = room.selection.guide.moves.value_or(lab::Moves());
  const bool is_at_message = !possible.empty() && possible.front().to != raft::kNone;
  std::uint64_t& listed = ui.kept<PuzzleKept>().listed;
  ChipFlow flow{column, ui.narrow() ? kTouchTarget : room.selection.presenting ? 32 : 38};
  const bool was_listed = listed == card.id;
  for (std::size_t i = 0; i < card.puzzle->par; ++i) {
    const bool is_next = i == made.size() && !possible.empty();
    const Words words =
        i < made.size() ? Words(made[i].label(room.frame.names))
        : !is_next      ? Words("…")
                   : Words(ui.narrow() ? "Tap " : "Click ") + (is_at_message ? "a message" : "a server");
    const Pen pen = ui.medium(type::kBody + 1, is_next           ? theme.accent
                                               : i < made.size() ? theme.text
                                                                 : theme.muted);
    const Rect box = flow.next(text_width(pen, words) + 52);
    if (i < made.size()) {
      fill(ui.list(), box, ink(theme.raised), box.h / 2);
      outline(ui.list(), box, ink(card.puzzle->has_failed ? theme.warning : theme.line), box.h / 2);
      ui.region("card.made." + digits(i + 1), box);
      ui.read("Move " + digits(i + 1) + ": " + words);
    } else {
      outline(ui.list(), box, ink(is_next ? theme.accent : theme.line), box.h / 2);
    }
    if (is_next) {
      const Words which = digits(i + 1) + " of " + digits(card.puzzle->par);
      ui.read("Move " + which + " is next.");
      const Item it = ui.item("card.move", box);
      ui.call("Choose move " + which + " from a list", listed == card.id);
      ui.listed().expands = true;
      if (it.hovered) fill(ui.list(), box, ink(theme.accent, Ui::kPointed), box.h / 2);
      if (it.focused) ui.ring(box);
      if (it.clicked) listed = listed == card.id ? 0 : card.id;
    }
    draw_text(ui.list(), ui.medium(type::kBody, theme.muted), {box.x + 18, box.center().y}, digits(i + 1),
              Align::Center);
    draw_text(ui.list(), pen, {box.x + 34, box.center().y}, words);
  }
  flow.end_line();
  if (listed != card.id || possible.empty()) return;
  flow.height = ui.narrow() ? kTouchTarget : 30;
  for (const lab::Move& move : possible) {
    const std::string label = move.label(room.frame.names);
    const Words name = "card.move." + Words(lab::to_link({move}));
    if (ui.button(flow.next(ui.button_width(label)), {name, label, "", ""}))
      room.commands.act(command_of(move));
  }
  flow.end_line();
  if (!was_listed && column.y > room.area.bottom())
    ImGui::SetScrollY(ImGui::GetScrollY() + column.y - room.area.bottom());
}

void draw_puzzle_buttons(const Card& card, CommandSink& commands, Ui& ui, Rect& row) {
  const auto press = [&](const char* name, const std::string& label, std::string_view widest,
                         cmd::CardButton which, bool is_enabled) {
    const float width = std::min(row.w, ui.button_width(widest) + (ui.narrow() ? 0.0F : 12.0F));
    // A late click on Next or Skip must not give the solution away.
    const bool stands_apart = which == cmd::CardButton::Next && !card.puzzle->is_playing && !ui.narrow();
    const Rect box = stands_apart ? row.cut_right(width) : row.cut_left(width);
    row.cut_left(std::min(row.w, 6.0F));
    const bool is_due = which == cmd::CardButton::Back && card.puzzle->has_failed;
    if (ui.button(box, {name, label, "", "", Icon::None,
                        is_due ? Button::Style::Primary : Button::Style::Plain, is_enabled}))
      commands.steer(which);
  };
  press("card.back", "Undo", "Undo", cmd::CardButton::Back, !card.puzzle->made.empty());
  press("card.hint", "Hint", "Hint", cmd::CardButton::Hint, true);
  press("card.show", card.puzzle->is_playing ? "Skip" : "Show me", "Show me", cmd::CardButton::Next, true);
}

void lay_out_record(const lab::Chapter& chapter, const Chrome& chrome, Column& column) {
  Ui& ui = column.ui;
  const Theme& theme = ui.theme();
  std::vector<const lab::Answer*> rounds;
  for (const lab::Answer& answer : chapter.answers) {
    if (answer.run && answer.run->puzzle) rounds.push_back(&answer);
  }
  const auto add_row = [&](const char* what, std::string (*key_of)(const lab::Answer&),
                           const char* region) {
    const auto is_done = [&](const lab::Answer* round) { return chrome.is_done(key_of(*round)); };
    const auto count = static_cast<std::size_t>(std::count_if(rounds.begin(), rounds.end(), is_done));
    column.paragraph(ui.medium(type::kLarge - 1, theme.text),
                     what + (": " + digits(count)) + " of " + digits(rounds.size()), region);
    column.row(36, [&](Rect row) {
      const float each = std::min(38.0F, row.w / static_cast<float>(rounds.size()));
      for (std::size_t i = 0; i < rounds.size(); ++i) {
        const Vec2 at = row.cut_left(each).center() - Vec2{0, 4};
        is_done(rounds[i]) ? ui.list()->AddCircleFilled(im(at), 14, ink(theme.good))
                           : ui.list()->AddCircle(im(at), 13.5F, ink(theme.line), 0, 1.5F);
        draw_text(ui.list(), ui.semibold(type::kBody, is_done(rounds[i]) ? theme.panel : theme.muted), at,
                  digits(i + 1), Align::Center);
      }
    });
  };
  add_row("Attacks that you found yourself", classroom::key_of_own_attack, "record.attacks");
  add_row("Repairs that were right at the first try", classroom::key_of_first_try, "record.repairs");
  column.gap(6);
}

}  // namespace raftarium::viz
