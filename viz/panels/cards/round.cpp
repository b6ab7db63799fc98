// A round of Invent Raft: the sentence, the options and the buttons under the stage.

#include <algorithm>
#include <utility>

#include "viz/actions/answer_card.h"
#include "viz/drawing/prose.h"
#include "viz/drawing/text.h"
#include "viz/panels/cards/card_parts.h"

namespace raftarium::viz {
namespace {

struct RoundProse : Prose {
  std::uint64_t card = 0;  // id of the one that is shown
  // The round explains its words itself, and the glossary would use those of later rounds.
  std::vector<const lab::Term*> known = [] {
    std::vector<const lab::Term*> all;
    for (const lab::Term& term : lab::glossary()) all.push_back(&term);
    return all;
  }();
};

// The reason why an option has failed stands beside its words if there is room, and else below them. In presentation
// mode the options have numbers, and the one that the remote would play is highlighted.
void draw_option(const Card::Choice& option, std::size_t number, const DockRoom& room, Column& column) {
  constexpr float kPadding = 14;
  Ui& ui = column.ui;
  const Theme& theme = ui.theme();
  const bool has_failed = !option.note.empty();
  const bool is_lit = room.selection.presenting && option.mark == Card::Choice::Mark::Chosen;
  const Words says = (room.selection.presenting ? digits(number + 1) + ".  " : Words()) + option.says;
  const std::string_view aside = has_failed ? std::string_view(option.note)
                                 : is_lit   ? "PageDown plays it. PageUp skips it."
                                            : "";
  const Pen pen = ui.medium(is_on_projector(room) ? type::kLarge + 1 : size_in_round(ui) - 0.5F,
                            has_failed ? theme.muted : theme.text);
  const Rgb verdict = option.mark == Card::Choice::Mark::Right ? theme.warning : theme.bad;
  const Pen small = ui.regular(type::kBody, has_failed ? verdict : theme.accent);
  const float width = column.width - 2 * kPadding;
  const float words = wrapped_height(pen, width, says);
  const bool is_beside = text_width(pen, says) + text_width(small, aside) + kPadding <= width;
  const float note = has_failed && !is_beside ? wrapped_height(small, width, option.note) : 0;
  column.row(std::max(ui.narrow()             ? kTouchTarget
                      : is_on_projector(room) ? 28
                                              : 35,
                      words + note + (note > 0 ? 6.0F : 10.0F)),
             [&](const Rect& row) {
               const Item it = ui.item("card.choice." + digits(number), row);
               ui.call(has_failed ? option.says + ". " + option.note : option.says);
               if (is_lit) ui.region("card.highlight", row);
               fill(ui.list(), row, ink(it.hovered || is_lit ? theme.hover : theme.raised), kCorner);
               outline(ui.list(), row,
                       ink(is_lit       ? theme.accent
                           : has_failed ? verdict
                           : it.hovered ? theme.accent
                                        : theme.line),
                       kCorner, is_lit ? 2.0F : 1.0F);
               const Vec2 at{row.x + kPadding, row.center().y - (words + note) / 2};
               draw_wrapped(ui.list(), pen, at, width, says);
               if (note > 0) draw_wrapped(ui.list(), small, at + Vec2{0, words}, width, option.note);
               if (is_beside)
                 draw_text(ui.list(), small, {row.right() - kPadding, row.center().y}, aside, Align::Right);
               if (it.focused) ui.ring(row);
               if (it.clicked) room.commands.steer(cmd::ChooseAnswer{number});
             });
  column.gap(is_on_projector(room) ? 4 : 6);
}

void draw_round_card(const DockRoom& room) {
  constexpr float kWidestText = 900;
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const Card& card = *room.chrome.card;
  const float size = size_in_round(ui);
  fill(ui.list(), room.area, ink(theme.panel));
  line(ui.list(), room.area.min(), {room.area.right(), room.area.y},
       ink(card.harms ? theme.bad : theme.line));
  ui.region("panel.card", room.area);
  ScrolledColumn column(ui, "round_card", room.area,
                        {ui.narrow() ? 14.0F : 24.0F, is_on_projector(room) ? 8.0F : 12.0F});
  ui.scroll_by_keys("round.scroll", room.area);
  RoundProse& prose = ui.kept<RoundProse>();
  const bool is_new = std::exchange(prose.card, card.id) != card.id;
  if (is_new) ImGui::SetScrollY(0);
  // A phone's top bar has no room for the question.
  if (ui.narrow() && !room.selection.answer->is_built_in())
    column.paragraph(ui.regular(type::kSmall, theme.muted), card.part_of, "answer.question");
  const Rgb tone = card.harms ? theme.bad : card.waits ? theme.muted : theme.text;
  // A projector's card is low, so a sentence is large only while it stands alone.
  const float title = !is_on_projector(room)                      ? size + (ui.narrow() ? 1.0F : 2.0F)
                      : card.verdict.empty() && card.text.empty() ? type::kTitle + 3
                                                                  : type::kLarge;
  const auto add_finding = [&] {
    if (card.finding.empty()) return;
    column.row(size + 10, [&](const Rect& row) {
      draw_tick(ui.list(), {row.x + 8, row.center().y - 2}, ink(theme.good));
      draw_text(ui.list(), ui.semibold(size, theme.good), {row.x + 24, row.center().y - 2}, card.finding);
      ui.region("card.finding", row);
      ui.read(card.finding);
    });
  };
  if (card.finishes) add_finding();
  column.paragraph(
      ui.semibold(card.puzzle && !ui.narrow() && !is_on_projector(room) ? type::kTitle : title, tone),
      card.title, "card.text");
  if (ui.reads() && !card.title.empty()) ui.listed().role = Listed::Role::Heading;
  if (!card.finishes) add_finding();
  if (!card.verdict.empty())
    column.paragraph(ui.regular(size, card.puzzle && card.puzzle->has_failed ? theme.warning : theme.text),
                     card.verdict, "card.verdict");
  if (const Guidance& guide = room.selection.guide; !guide.promise.empty()) {
    const char* region = guide.is_promise_broken ? "promise.broken" : "promise";
    const Words told = Words("You told a client: ") + guide.promise + ".";
    // A phone's stage may have no room for it. The open board's task names the write.
    ui.find_region(region) != nullptr || guide.outlook
        ? ui.read(told)
        : column.paragraph(ui.medium(type::kBody, guide.is_promise_broken ? theme.bad : theme.muted), told,
                           region);
  }
  if (card.puzzle) {
    const auto add_argument = [&] {
      if (card.puzzle->argument.empty()) return;
      column.paragraph(
          card.puzzle->warns ? ui.semibold(size, theme.warning) : ui.regular(size - 1, theme.text),
          card.puzzle->argument, card.puzzle->warns ? "card.warning" : "card.argument");
    };
    // On a phone, a long argument must not push the moves out of sight.
    const bool argues_first = !ui.narrow() || card.puzzle->warns || card.puzzle->is_rule_off;
    if (argues_first) add_argument();
    column.gap(is_on_projector(room) || (card.puzzle->is_open && ui.narrow()) ? 0 : 6);
    lay_out_moves(room, column);
    if (ui.narrow()) lay_out_other_buttons(room, column);
    if (!argues_first) add_argument();
  }
  // A phone does not show the sheet.
  if (card.is_good && card.finishes && ui.narrow()) {
    for (const lab::ProtocolLine& added : room.selection.answer->variant().adds)
      column.paragraph(ui.semibold(size, theme.good), "New rule: " + added.says, "card.rule");
  }
  column.gap(2);
  for (std::size_t i = 0; i < card.choices.size(); ++i) {
    draw_option(card.choices[i], i, room, column);
    // A remote cannot scroll.
    if (is_new && card.choices[i].mark == Card::Choice::Mark::Chosen)
      ImGui::SetScrollY(std::max(0.0F, ImGui::GetScrollY() + column.y - room.area.bottom()));
  }
  if (card.text.empty()) return;
  prose.lay_out(card.id, card.text, ui, size, std::min(column.width, kWidestText));
  column.row(prose.height(), [&](const Rect& row) {
    prose.draw(ui, row.min(), prose.known);
    ui.region("answer.text", row);
  });
  if (ui.reads()) ui.read(lab::plain_text(card.text));
}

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
  if (!layout.card.empty()) draw_round_card(room);
  if (!layout.step_bar.empty()) draw_round_buttons(in(layout.step_bar));
  if (!layout.answer.empty()) draw_protocol(in(layout.answer));
}

}  // namespace raftarium::viz
