// The sheet "Your protocol": one line for each round, which unfolds to its rules. On the open board it has switches.

#include <algorithm>
#include <utility>

#include "classroom/catalog/course.h"
#include "viz/actions/answer_card.h"
#include "viz/panels/cards/card_parts.h"
#include "viz/panels/settings/settings_parts.h"

namespace raftarium::viz {
namespace {

struct SheetKept {
  std::uint64_t revealed = 0;          // id of the last card for which the sheet has scrolled to a new line
  const lab::Answer* round = nullptr;  // whose sheet is shown
  std::string unfolded;                // the name of a line
};

// A round's rules under its summary. Without a summary, each rule is a line of its own.
struct SheetLine {
  std::string_view name;
  std::string_view says;
  std::size_t number;                // of the round, from 1
  const lab::Answer* round;          // null for a rule that the reader began with
  const lab::AnswerVariant* repair;  // the same
  Passing<const lab::ProtocolLine*> rules{};
  bool is_new = false;
};

bool has_rule(const lab::Protocol& protocol, const std::string& id) {
  return std::ranges::contains(protocol, id, &lab::ProtocolLine::id);
}

Passing<SheetLine> lines_of_sheet(const AnswerCard& card, const lab::Protocol& protocol, bool has_grown) {
  Passing<SheetLine> lines;
  std::size_t number = 0;
  for (const lab::Answer* round = card.chapter->answers.data(); round <= card.answer; ++round) {
    const lab::AnswerVariant* repair = round->run ? round->run->right_option() : nullptr;
    number += repair != nullptr ? 1 : 0;
    const bool is_new = round == card.answer;
    if (is_new && !has_grown) repair = nullptr;
    const bool is_folded = repair != nullptr && !repair->summary.empty();
    if (is_folded) lines.push_back({round->id, repair->summary, number, round, repair, {}, is_new});
    for (const lab::ProtocolLine& rule : protocol) {
      const bool is_added = repair != nullptr && has_rule(repair->adds, rule.id);
      // A later round may have refined the rule.
      if (is_folded && (is_added || rule.round == round->id)) lines.back().rules.push_back(&rule);
      if (!is_folded && rule.round == round->id)
        lines.push_back({rule.id,
                         rule.says,
                         0,
                         is_added ? round : nullptr,
                         is_added ? repair : nullptr,
                         {},
                         is_new && is_added});
    }
  }
  return lines;
}

// The place of the rule that the reader is looking for, or is trying.
void draw_open_line(Column& column, std::string_view words) {
  Ui& ui = column.ui;
  const Pen pen = ui.medium(type::kBody, ui.theme().accent);
  column.row(wrapped_height(pen, column.width, words) + 10, [&](const Rect& row) {
    dashed_outline(ui.list(), row.inset(-6, 0), ink(ui.theme().accent), 1);
    draw_wrapped(ui.list(), pen, {row.x, row.y + 5}, row.w, words);
    ui.region("protocol.open", row);
    ui.read(words);
  });
}

void draw_unfolded(const DockRoom& room, Column& sheet, const SheetLine& line) {
  Ui& ui = room.ui;
  const float indent = line.number > 0 ? 26 : 0;
  Column column{ui, true, sheet.x + indent, sheet.width - indent, sheet.y};
  column.target = sheet.target;
  const Pen pen = ui.regular(is_on_projector(room) ? type::kLarge - 1 : type::kBody,
                             line.is_new ? ui.theme().good : ui.theme().text);
  for (const lab::ProtocolLine* rule : line.rules)
    column.paragraph(pen, Words(lab::kProtocolRoles.at(rule->role)) + ": " + rule->says, "protocol.rule");
  const Pen muted = ui.regular(type::kBody, ui.theme().muted);
  if (line.round == nullptr) {
    column.paragraph(muted, "You began with this rule.", "protocol.reason");
  } else if (!line.is_new) {
    const lab::AnswerRunSpec& run = *line.round->run;
    const std::string& failure = run.puzzle && !run.puzzle->is_open()
                                     ? run.puzzle->goals.front().says
                                     : run.variants.front().steps.back().says;
    // The failure names the round's servers and writes, which the open board does not have.
    const bool is_open_board = room.selection.guide.outlook.has_value();
    if (!is_open_board) column.paragraph(muted, "Without it: " + failure, "protocol.reason");
    if (column.link("protocol.again", is_open_board ? "See why it is needed" : "Play that round again", "",
                    Align::Left))
      room.commands.steer(cmd::OpenAnswer{line.round->id});
    column.gap(column.target);
  }
  sheet.y = column.y;
}

// Returns whether the line has a switch that is off.
bool draw_line_switch(const DockRoom& room, const SheetLine& line, Rect& row) {
  const AnswerCard& card = *room.selection.answer;
  if (!card.spec().puzzle || room.chrome.card->steps == 0) return false;
  const std::vector<lab::BoardSwitch>& all = card.spec().puzzle->switches;
  const auto found = std::ranges::find(all, line.name, &lab::BoardSwitch::round);
  if (found == all.end()) return false;
  Ui& ui = room.ui;
  const auto index = static_cast<std::size_t>(found - all.begin());
  const bool is_on = card.position.off != index;
  const bool is_broken = room.chrome.is_done(classroom::key_of_broken_rule(*found));
  const Rect box = row.cut_right(kTouchTarget);
  const Item it = ui.item("switch." + digits(line.number), box);
  ui.call("Rule " + digits(line.number) + ": " + line.says + (is_broken ? " (won without it)" : ""), is_on);
  draw_switch(ui, "protocol.switch." + digits(line.number), box.center(), is_on);
  if (it.focused) ui.ring(box);
  if (it.clicked) room.commands.steer(cmd::ChooseAnswer{index});
  if (is_broken) draw_tick(ui.list(), row.cut_right(18).center(), ink(ui.theme().good));
  return !is_on;
}

// After a win has been played again with its rule on, only that rule is lit.
bool acts_now(const DockRoom& room, const SheetLine& line) {
  const AnswerCard& card = *room.selection.answer;
  if (card.position.on && room.chrome.card->puzzle && !room.chrome.card->puzzle->is_playing)
    return card.spec().puzzle->switches.at(*card.position.on).round == line.name;
  return line.repair != nullptr && line.repair->applies && card.acting.has(*line.repair->applies);
}

// Returns whether it was clicked.
bool draw_line(const DockRoom& room, Column& column, const SheetLine& line, bool is_unfolded) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const bool is_lit = acts_now(room, line);
  const float size = is_on_projector(room) ? type::kLarge - 1 : type::kBody + 1;
  const float indent = line.number > 0 ? 26 : 0;
  const float width = column.width - indent - (room.selection.guide.outlook ? kTouchTarget + 12 : 0);
  const float words = wrapped_height(ui.semibold(size, 0), width, line.says);
  bool is_clicked = false;
  column.row(std::max(ui.narrow()             ? kTouchTarget
                      : is_on_projector(room) ? 30
                                              : 40,
                      words + 8),
             [&](Rect row) {
               if (is_lit) fill(ui.list(), row.inset(-8, 1), ink(theme.accent, 0.2F), kCorner);
               if (is_lit) ui.region("protocol.lit." + digits(line.number), row);
               const bool is_off = draw_line_switch(room, line, row);
               const Item it = ui.item(Words("protocol.") + line.name, row);
               ui.call(Words(line.says) + (is_lit ? " (applies now)" : ""), is_unfolded);
               ui.listed().expands = true;
               if (it.hovered) fill(ui.list(), row.inset(-8, 1), ink(theme.accent, Ui::kPointed), kCorner);
               if (it.focused) ui.ring(row);
               is_clicked = it.clicked;
               if (line.number > 0)
                 draw_text(ui.list(), ui.medium(type::kBody, theme.muted), {row.x, row.center().y},
                           digits(line.number));
               const Rgb color = is_off ? theme.bad : line.is_new ? theme.good : theme.text;
               const Pen pen =
                   is_off || is_lit || line.is_new ? ui.semibold(size, color) : ui.regular(size, color);
               draw_wrapped(ui.list(), pen,
                            {row.x + indent, row.center().y - wrapped_height(pen, width, line.says) / 2},
                            width, line.says);
             });
  return is_clicked;
}

}  // namespace

float size_in_round(const Ui& ui) {
  return !ui.narrow() && ImGui::GetIO().DisplaySize.y >= 900 ? type::kLarge + 2 : type::kLarge - 0.5F;
}

void draw_protocol(const DockRoom& room) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const AnswerCard& card = *room.selection.answer;
  const lab::AnswerRunSpec& run = card.spec();
  const bool has_grown = card.is_solved && run.has_choice && room.chrome.card->finishes;
  const lab::Protocol protocol =
      has_grown ? lab::with_lines(run.protocol, card.variant().adds) : run.protocol;
  const bool is_open_board = room.selection.guide.outlook.has_value();
  fill(ui.list(), room.area, ink(theme.panel));
  line(ui.list(), room.area.min(), {room.area.x, room.area.bottom()}, ink(theme.line));
  ui.region("panel.protocol", room.area);
  Rect rest = room.area;
  Column head{ui, true, rest.x + 18, rest.w - 40, rest.y + 14};
  head.paragraph(ui.semibold(type::kTitle - 1, theme.text),
                 is_open_board ? "Raft's rules" : "Your protocol", "protocol.title");
  const float lines_top =
      head.y + (is_open_board ? 0.0F : 44.0F);  // the same with and without the line above them
  const bool has_only_new = is_on_projector(room) && !is_open_board;
  const auto add_tip = [&](const char* tip) {
    head.paragraph(ui.regular(type::kBody, theme.muted), tip, "protocol.tip");
  };
  if (is_open_board || has_only_new) {
    add_tip(is_open_board ? "Switch a rule off to make Raft breakable." : "New in this round");
  } else if (!room.chrome.card->choices.empty()) {
    draw_open_line(head, "A rule is missing");
  } else if (run.has_choice && card.position.variant != run.usual && !has_grown) {
    draw_open_line(head, "Trying: " + card.variant().name);
  } else if (!protocol.empty() && protocol.front().round != card.answer->id) {
    add_tip("Choose a line to read all of it.");
  }
  rest.cut_top((has_only_new ? head.y : std::max(head.y, lines_top)) - rest.y);
  ScrolledColumn column(ui, "protocol", rest, {18, 0});
  ui.scroll_by_keys("protocol.scroll", rest);
  SheetKept& kept = ui.kept<SheetKept>();
  if (std::exchange(kept.round, card.answer) != card.answer) {
    kept.unfolded.clear();
    ImGui::SetScrollY(0);
  }
  for (const SheetLine& one : lines_of_sheet(card, protocol, has_grown)) {
    if (has_only_new && !one.is_new) continue;
    const bool is_clicked = draw_line(room, column, one, one.is_new || kept.unfolded == one.name);
    if (is_clicked) kept.unfolded = kept.unfolded == one.name ? "" : one.name;
    if (one.is_new || kept.unfolded == one.name) draw_unfolded(room, column, one);
    const bool reveals =
        is_clicked || (one.is_new && column.y > room.area.bottom() &&
                       std::exchange(kept.revealed, room.chrome.card->id) != room.chrome.card->id);
    if (reveals && column.y > room.area.bottom())
      ImGui::SetScrollY(ImGui::GetScrollY() + column.y - room.area.bottom());
  }
}

}  // namespace raftarium::viz
