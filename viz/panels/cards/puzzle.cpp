// The reader's turn in a round: the moves so far, the next one, and its buttons. Also their record at the end.

#include <algorithm>
#include <iterator>

#include "classroom/catalog/course.h"
#include "viz/actions/answer_card.h"
#include "viz/panels/cards/card_parts.h"

namespace raftarium::viz {
namespace {

struct PuzzleKept {
  std::uint64_t listed = 0;  // id of the card that lists the possible moves
  bool shows_names = false;  // on the ending after the open board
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

struct PuzzleButton {
  const char* name;
  const char* label;
  Steering command;
  bool is_in_phones_bar = true;  // otherwise a phone has it on the card
  bool is_due = false;
  bool is_enabled = true;
  bool stands_apart = false;  // so that a late click on Next or Skip cannot give the solution away
  const char* widest = nullptr;
  bool is_optional = false;  // a bar that is full leaves it out
};

std::vector<PuzzleButton> buttons_of(const DockRoom& room) {
  using cmd::CardButton;
  const Card::Puzzle puzzle = room.chrome.card->puzzle.value_or(Card::Puzzle{});
  const bool has_moves = !puzzle.made.empty();
  const bool has_help = !puzzle.is_open || (puzzle.is_rule_off && !puzzle.has_won);
  std::vector<PuzzleButton> all{
      {"card.back", "Undo", CardButton::Back, true, puzzle.has_failed, has_moves || puzzle.can_undo}};
  if (puzzle.is_open || !room.ui.narrow())
    all.push_back({"card.start_over", "Start over", CardButton::StartOver, true, false, has_moves});
  if (puzzle.is_open) {
    const std::vector<lab::BoardSwitch>& switches = room.selection.answer->spec().puzzle->switches;
    const bool has_broken = std::ranges::any_of(switches, [&](const lab::BoardSwitch& one) {
      return room.chrome.is_done(classroom::key_of_broken_rule(one));
    });
    all.push_back({"card.give_up", has_broken ? "Finish" : "I give up", CardButton::GiveUp, true, false,
                   true, true, "I give up"});
  }
  if (has_help) all.push_back({"card.hint", "Hint", CardButton::Hint, !puzzle.is_open});
  if (has_help || puzzle.is_playing)
    all.push_back({"card.show", puzzle.is_playing ? "Skip" : "Show me",
                   puzzle.is_playing ? CardButton::Next : CardButton::ShowMe, !puzzle.is_open, false, true,
                   !puzzle.is_playing, "Show me"});
  if (puzzle.has_won && puzzle.is_rule_off)
    all.push_back({"card.next", "Switch the rule on", CardButton::Next, false, true});
  if (puzzle.has_won) all.push_back({"card.replay", "Replay", CardButton::Hint, false});
  const std::optional<std::size_t> on = room.selection.answer->position.on;
  if (on && !puzzle.is_playing &&
      classroom::next_switch(*room.selection.answer->spec().puzzle, room.chrome.followed, on))
    all.push_back({"card.next", "Try the next rule", CardButton::Next, false, true});
  if (puzzle.has_won && room.chrome.can_share)
    all.push_back({"card.dare", "Dare a friend", cmd::Share{true}, false});
  if (puzzle.is_for_stranger)
    all.push_back({"card.round_1", "Start at round 1",
                   cmd::OpenAnswer{room.selection.answer->chapter->answers.front().id}, false, false, true,
                   true, nullptr, true});
  return all;
}

void press(const DockRoom& room, const PuzzleButton& button, const Rect& box) {
  if (room.ui.button(box,
                     {button.name, button.label, "", "", Icon::None,
                      button.is_due ? Button::Style::Primary : Button::Style::Plain, button.is_enabled}))
    room.commands.steer(button.command);
}

// What the reader clicks for the next move. The open board has its drops at the servers.
Words invitation_to(const lab::Moves& possible, const DockRoom& room) {
  const auto at_messages = static_cast<std::size_t>(
      std::ranges::count_if(possible, [](const lab::Move& move) { return move.to != raft::kNone; }));
  const char* what = at_messages == 0 || room.selection.guide.outlook ? "a server"
                     : at_messages == possible.size()                 ? "a message"
                                                                      : "a server or a message";
  return Words(room.ui.narrow() ? "Tap " : "Click ") + what;
}

enum class MoveChip : std::uint8_t { Made, Failed, Next, Later };

float height_of_chip(const DockRoom& room) {
  return room.ui.narrow() ? kTouchTarget : room.selection.presenting ? 32 : 38;
}

std::size_t moves_in_sight(const Column& column) {
  return column.ui.narrow() ? 1 : static_cast<std::size_t>(std::max(2.0F, column.width / 140) - 1);
}

// `widest`: px of width for its words.
Rect add_chip(MoveChip chip, std::size_t number, std::string_view label, ChipFlow& flow,
              float widest = 400) {
  Ui& ui = flow.column.ui;
  const Theme& theme = ui.theme();
  const bool is_made = chip == MoveChip::Made || chip == MoveChip::Failed;
  const Pen pen = ui.medium(type::kBody + 1, is_made                  ? theme.text
                                             : chip == MoveChip::Next ? theme.accent
                                                                      : theme.muted);
  const Rect box = flow.next(std::min(widest, text_width(pen, label)) + 52);
  if (!flow.column.draws) return box;
  if (is_made) {
    fill(ui.list(), box, ink(theme.raised), box.h / 2);
    ui.region("card.made." + digits(number), box);
    ui.read("Move " + digits(number) + ": " + Words(label));
  }
  outline(ui.list(), box,
          ink(chip == MoveChip::Failed ? theme.warning
              : chip == MoveChip::Next ? theme.accent
                                       : theme.line),
          box.h / 2);
  draw_text(ui.list(), ui.medium(type::kBody, theme.muted), {box.x + 18, box.center().y}, digits(number),
            Align::Center);
  draw_text(ui.list(), pen, {box.x + 34, box.center().y}, fitted(pen, label, widest));
  return box;
}

// `which`: "2 of 3"
bool press_next_chip(Ui& ui, const Rect& box, const Words& which, bool is_listed) {
  ui.read("Move " + which + " is next.");
  const Item it = ui.item("card.move", box);
  ui.call("Choose move " + which + " from a list", is_listed);
  ui.listed().expands = true;
  if (it.hovered) fill(ui.list(), box, ink(ui.theme().accent, Ui::kPointed), box.h / 2);
  if (it.focused) ui.ring(box);
  return it.clicked;
}

// The student's last moves up to the present moment, in one line.
void lay_out_exercise_moves(const DockRoom& room, Column& column) {
  const bool may_cut = room.selection.offers(sim::Command::Kind::Cut);
  const float room_for_next = may_cut ? 256 : 160;
  const std::vector<std::string>& made = room.frame.students_moves;
  const std::size_t in_sight = std::min<std::size_t>(made.size(), column.width >= 540 ? 2 : 1);
  ChipFlow flow{column, height_of_chip(room)};
  for (std::size_t i = made.size() - in_sight; i < made.size(); ++i)
    add_chip(MoveChip::Made, i + 1, made[i], flow,
             (column.width - room_for_next) / static_cast<float>(in_sight) - 60);
  if (!room.chrome.card->goals.back().reached)
    add_chip(MoveChip::Later, made.size() + 1, may_cut ? "Click a server, or draw a cut" : "Click a server",
             flow);
  flow.end_line();
}

// A win shows all of its moves, as text where chips would fill the card.
void list_moves(const DockRoom& room, const lab::Moves& made, Column& column) {
  column.paragraph(room.ui.medium(type::kBody, room.ui.theme().text),
                   "Moves: " + lab::labels_of(made, room.frame.names) + '.', "card.moves");
  column.gap(4);
}

// What else a reader can do who has come from the open board.
void offer_next_rule(const DockRoom& room, Column& column) {
  Ui& ui = room.ui;
  const AnswerCard& card = *room.selection.answer;
  const lab::Answer& board = *std::prev(card.answer);
  const lab::Puzzle* puzzle = board.run ? board.run->puzzle.get() : nullptr;
  const auto next =
      puzzle != nullptr ? classroom::next_switch(*puzzle, room.chrome.followed) : std::nullopt;
  if (!next) return;
  const Words words = "Can you lose a write without " +
                      Words(classroom::name_of_rule(*card.chapter, puzzle->switches[*next])) + "?";
  column.paragraph(ui.regular(type::kLarge, ui.theme().text), words, "ending.rule");
  column.row(kTouchTarget, [&](Rect row) {
    const char* label = "Try the next rule";
    if (!ui.button(row.cut_left(ui.button_width(label) + 12), {"ending.next_rule", label, "", ""})) return;
    room.commands.steer(cmd::OpenAnswer{board.id, true});
    room.commands.steer(cmd::ChooseAnswer{*next});
  });
  column.gap(16);
}

}  // namespace

bool lay_out_board_ending(const DockRoom& room, Column& column) {
  Ui& ui = room.ui;
  column.paragraph(
      ui.semibold(type::kLarge, ui.theme().good),
      "With all rules on, a majority stores each acknowledged write, and no server that lacks it can be elected.",
      "answer.lead");
  column.gap(8);
  lay_out_record(*room.selection.answer, room.chrome, column);
  offer_next_rule(room, column);
  column.paragraph(
      ui.regular(type::kLarge, ui.theme().text),
      "Why these rules? In the story Invent Raft, you begin with one server, and find one rule in "
      "each of ten rounds.",
      "ending.story");
  column.gap(8);
  bool& shows_names = ui.kept<PuzzleKept>().shows_names;
  if (column
          .entry("ending.names", ui.medium(type::kBody, ui.theme().accent),
                 "What the Raft paper calls these rules")
          .clicked)
    shows_names = !shows_names;
  ui.listed().expands = true;
  ui.listed().on = shows_names;
  return shows_names;
}

void lay_out_moves(const DockRoom& room, Column& column) {
  Ui& ui = room.ui;
  const Card& card = *room.chrome.card;
  if (!card.puzzle) return lay_out_exercise_moves(room, column);
  const Card::Puzzle& puzzle = *card.puzzle;
  const lab::Moves possible = room.selection.guide.moves.value_or(lab::Moves());
  std::uint64_t& listed = ui.kept<PuzzleKept>().listed;
  const bool was_listed = listed == card.id;
  const std::size_t made = puzzle.made.size();
  const std::size_t in_sight = moves_in_sight(column);
  if (puzzle.has_won && (ui.narrow() || made > 2 * in_sight)) return list_moves(room, puzzle.made, column);
  ChipFlow flow{column, height_of_chip(room)};
  // Until it is won, the open board shows only its last moves.
  for (std::size_t i = puzzle.is_open && !puzzle.has_won ? made - std::min(made, in_sight) : 0; i < made;
       ++i)
    add_chip(puzzle.has_failed ? MoveChip::Failed : MoveChip::Made, i + 1,
             puzzle.made[i].label(room.frame.names), flow);
  if (!possible.empty()) {
    const Rect box = add_chip(MoveChip::Next, made + 1, invitation_to(possible, room), flow);
    if (press_next_chip(ui, box,
                        digits(made + 1) + (puzzle.is_open ? Words() : " of " + digits(puzzle.par)),
                        was_listed))
      listed = was_listed ? 0 : card.id;
  }
  for (std::size_t i = made + (possible.empty() ? 0 : 1); i < puzzle.par; ++i)
    add_chip(MoveChip::Later, i + 1, "…", flow);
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

void draw_puzzle_buttons(const DockRoom& room, Rect& row) {
  for (const PuzzleButton& one : buttons_of(room)) {
    if (room.ui.narrow() && !one.is_in_phones_bar) continue;
    const float width =
        std::min(row.w, room.ui.button_width(one.widest != nullptr ? one.widest : one.label) +
                            (room.ui.narrow() ? -4.0F : 12.0F));
    if (one.is_optional && width < room.ui.button_width(one.label)) continue;
    const bool stands_apart = one.stands_apart && !room.ui.narrow();
    press(room, one, stands_apart ? row.cut_right(width) : row.cut_left(width));
    stands_apart ? row.cut_right(std::min(row.w, 6.0F)) : row.cut_left(std::min(row.w, 6.0F));
  }
}

void lay_out_other_buttons(const DockRoom& room, Column& column) {
  ChipFlow flow{column, kTouchTarget};
  for (const PuzzleButton& one : buttons_of(room)) {
    if (!one.is_in_phones_bar) press(room, one, flow.next(room.ui.button_width(one.label)));
  }
  if (flow.x > 0) flow.end_line();
}

void lay_out_record(const AnswerCard& card, const Chrome& chrome, Column& column) {
  const lab::Chapter& chapter = *card.chapter;
  const bool is_own = card.friends_result.empty();
  const std::vector<std::string> keys =
      is_own ? chrome.followed : classroom::keys_in_result(card.friends_result);
  const auto has = [&](const std::string& key) { return std::ranges::contains(keys, key); };
  Ui& ui = column.ui;
  const Theme& theme = ui.theme();
  using Marks =
      std::vector<std::pair<std::size_t, bool>>;  // the number of a round, and whether it is earned
  Marks attacks;
  Marks repairs;
  Marks rules;
  std::vector<std::string> ids;
  for (const lab::Answer& answer : chapter.answers) {
    if (!answer.run || !answer.run->puzzle) continue;
    for (const lab::BoardSwitch& one : answer.run->puzzle->switches)
      rules.emplace_back(std::ranges::find(ids, one.round) - ids.begin() + 1,
                         has(classroom::key_of_broken_rule(one)));
    if (!answer.run->has_choice) continue;
    ids.push_back(answer.id);
    attacks.emplace_back(ids.size(), has(classroom::key_of_own_attack(answer)));
    repairs.emplace_back(ids.size(), has(classroom::key_of_first_try(answer)));
  }
  const auto add_row = [&](const char* what, const Marks& marks, const char* region) {
    const auto count = static_cast<std::size_t>(
        std::ranges::count_if(marks, [](const auto& mark) { return mark.second; }));
    const Pen pen = ui.medium(type::kBody + 1, theme.text);
    const Words words = what + (": " + digits(count)) + " of " + digits(marks.size());
    const float beside = column.width >= 620 ? 350 : 0;
    const float top = column.y;
    column.paragraph(pen, words, region);
    if (beside > 0) column.y = top - 4;
    column.row(30, [&](Rect row) {
      row.cut_left(beside);
      const float each = std::min(30.0F, row.w / static_cast<float>(attacks.size()));
      for (const auto& [number, is_earned] : marks) {
        const Vec2 at = row.cut_left(each).center() - Vec2{0, 2};
        is_earned ? ui.list()->AddCircleFilled(im(at), 12, ink(theme.good))
                  : ui.list()->AddCircle(im(at), 11.5F, ink(theme.line), 0, 1.5F);
        draw_text(ui.list(), ui.semibold(type::kSmall, is_earned ? theme.panel : theme.muted), at,
                  digits(number), Align::Center);
      }
    });
    column.gap(4);
  };
  if (!is_own || classroom::has_played_story(keys)) {
    add_row(is_own ? "Rounds that you broke yourself" : "Rounds that they broke", attacks,
            "record.attacks");
    add_row("Fixes that were right on the first try", repairs, "record.repairs");
  }
  add_row(is_own ? "Missing rules that you exploited" : "Missing rules that they exploited", rules,
          "record.rules");
  if (chrome.card && !chrome.card->verdict.empty())
    column.paragraph(ui.regular(type::kBody, theme.muted), chrome.card->verdict, "record.search");
  column.gap(6);
}

}  // namespace raftarium::viz
