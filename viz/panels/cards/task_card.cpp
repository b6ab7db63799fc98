// The card under the stage of a round or an exercise: one question or goal, what has happened, and the ways to reply.

#include <algorithm>
#include <utility>

#include "viz/actions/answer_card.h"
#include "viz/drawing/prose.h"
#include "viz/panels/cards/card_parts.h"

namespace raftarium::viz {
namespace {

struct TaskCardState {
  Prose text;
  Prose notes;             // the end of the text, if it stands in the second column
  std::uint64_t card = 0;  // id of the one that is shown
  std::string title;       // of that card
  std::size_t paragraphs = 0;
  // A round explains its words itself, and the glossary would use those of later rounds.
  std::vector<const lab::Term*> known = [] {
    std::vector<const lab::Term*> all;
    for (const lab::Term& term : lab::glossary()) all.push_back(&term);
    return all;
  }();
};

constexpr float kTaskGap = 8;

bool is_exercise(const Card& card) { return card.shape == Card::Shape::Task; }

Vec2 margin_of_task(const DockRoom& room) {
  const bool is_low = is_on_projector(room) || (room.ui.narrow() && is_exercise(*room.chrome.card));
  return {room.ui.narrow() ? 14.0F : 24.0F, is_low ? 8.0F : 12.0F};
}

// A wide exercise has its replies beside the question, so that a verdict or a hint does not move them.
bool has_two_columns(const DockRoom& room) { return is_exercise(*room.chrome.card) && !room.ui.narrow(); }

// The number of paragraphs under the question. If no answers need the second column, it gets the lists.
std::size_t count_main_paragraphs(const DockRoom& room) {
  const Card& card = *room.chrome.card;
  const std::span<const lab::Paragraph> all = paragraphs_of(card, room.ui.narrow());
  if (!has_two_columns(room) || !card.choices.empty()) return all.size();
  return static_cast<std::size_t>(std::ranges::find_if(all, &lab::Paragraph::item) - all.begin());
}

void lay_out_text(const DockRoom& room, Prose& prose, std::span<const lab::Paragraph> text,
                  Column& column) {
  constexpr float kWidestText = 900;
  Ui& ui = room.ui;
  const Card& card = *room.chrome.card;
  const TaskCardState& state = ui.kept<TaskCardState>();
  if (text.empty()) return;
  const float size = is_exercise(card) && ui.narrow() ? size_of_card_text(true) : size_in_round(ui);
  prose.lay_out(card.id, text, ui, size, std::min(column.width, kWidestText));
  column.row(prose.height(), [&](const Rect& row) {
    is_exercise(card) ? prose.draw(ui, row.min()) : prose.draw(ui, row.min(), state.known);
    ui.region(!is_exercise(card) ? "answer.text" : &prose == &state.text ? "card.text" : "card.notes", row);
    if (ui.reads() && !is_exercise(card)) ui.read(lab::plain_text(card.text));
  });
}

void lay_out_success(const Card& card, Column& column) {
  Ui& ui = column.ui;
  const float size = size_in_round(ui);
  if (card.finding.empty()) return;
  column.row(size + 10, [&](const Rect& row) {
    draw_tick(ui.list(), {row.x + 8, row.center().y - 2}, ink(ui.theme().good));
    draw_text(ui.list(), ui.semibold(size, ui.theme().good), {row.x + 24, row.center().y - 2},
              card.finding);
    ui.region("card.finding", row);
    ui.read(card.finding);
  });
}

void lay_out_headline(const DockRoom& room, Column& column) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const Card& card = *room.chrome.card;
  const bool stands_alone = card.verdict.empty() && card.text.empty();
  // A projector's card is low, so a sentence is large only while it stands alone.
  const bool is_prominent = !ui.narrow() && (is_exercise(card) || (card.puzzle && !is_on_projector(room)));
  const float size = is_prominent            ? type::kTitle
                     : is_on_projector(room) ? (stands_alone ? type::kTitle + 3 : type::kLarge)
                                             : size_in_round(ui) + (ui.narrow() ? 1.0F : 2.0F);
  if (is_exercise(card))
    return column.paragraph(ui.semibold(size, theme.text), card.question, "card.question");
  const Rgb tone = card.harms ? theme.bad : card.waits ? theme.muted : theme.text;
  column.paragraph(ui.semibold(size, tone), card.title, "card.text");
  if (ui.reads() && !card.title.empty()) ui.listed().role = Listed::Role::Heading;
}

void lay_out_promise(const DockRoom& room, Column& column) {
  Ui& ui = room.ui;
  const Guidance& guide = room.selection.guide;
  if (guide.promise.empty()) return;
  const char* region = guide.is_promise_broken ? "promise.broken" : "promise";
  const Words told = Words("Reply to the client: ") + guide.promise + ".";
  // A phone's stage may have no room for it. The open board's task names the write.
  if (ui.find_region(region) != nullptr || guide.outlook) return ui.read(told);
  column.paragraph(ui.medium(type::kBody, guide.is_promise_broken ? ui.theme().bad : ui.theme().muted),
                   told, region);
}

void lay_out_question(const DockRoom& room, Column& column, bool has_verdict) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const Card& card = *room.chrome.card;
  // A phone's top bar has no room for the question.
  if (ui.narrow() && !is_exercise(card) && !room.selection.answer->is_built_in())
    column.paragraph(ui.regular(type::kSmall, theme.muted), card.part_of, "answer.question");
  if (!card.dots.empty()) {
    column.row(20, [&](const Rect& row) {
      const Pen pen = ui.semibold(type::kSmall, theme.accent);
      draw_text(ui.list(), pen, {row.x, row.y + 7}, card.part_of);
      draw_dots(card, ui, {row.x, row.y + 2, std::min(row.w, text_width(pen, card.part_of) + 80), 10});
    });
  }
  if (card.finishes) lay_out_success(card, column);
  lay_out_headline(room, column);
  if (!card.finishes) lay_out_success(card, column);
  if (has_verdict && is_exercise(card)) {
    lay_out_verdict(card, column);
    column.gap(kTaskGap);
  } else if (has_verdict) {
    const bool has_failed = card.puzzle && card.puzzle->has_failed;
    column.paragraph(ui.regular(size_in_round(ui), has_failed ? theme.warning : theme.text), card.verdict,
                     "card.verdict");
  }
  lay_out_promise(room, column);
}

void lay_out_puzzle(const DockRoom& room, const Card::Puzzle& puzzle, Column& column) {
  Ui& ui = room.ui;
  const float size = size_in_round(ui);
  const auto add_argument = [&] {
    if (puzzle.argument.empty()) return;
    column.paragraph(
        puzzle.warns ? ui.semibold(size, ui.theme().warning) : ui.regular(size - 1, ui.theme().text),
        puzzle.argument, puzzle.warns ? "card.warning" : "card.argument");
  };
  // On a phone, a long argument must not push the moves out of sight.
  const bool argues_first = !ui.narrow() || puzzle.warns || puzzle.is_rule_off;
  if (argues_first) add_argument();
  column.gap(is_on_projector(room) || (puzzle.is_open && ui.narrow()) ? 0 : 6);
  lay_out_moves(room, column);
  if (ui.narrow()) lay_out_other_buttons(room, column);
  if (!argues_first) add_argument();
}

void lay_out_replies(const DockRoom& room, Column& column) {
  Ui& ui = room.ui;
  const Card& card = *room.chrome.card;
  if (card.puzzle) lay_out_puzzle(room, *card.puzzle, column);
  // The present goal is the headline. An exercise by hand has its moves in their own panel.
  if (!card.goals.empty() && (card.choices.empty() || room.frame.lists_moves)) {
    for (const Card::Goal& goal : card.goals) {
      const Words prefix = "Goal " + digits(static_cast<std::size_t>(&goal - card.goals.data()) + 1) + ": ";
      if (!card.question.contains(goal.says)) lay_out_goal(goal, column, prefix);
    }
    if (!ui.narrow() && !room.frame.lists_moves) lay_out_moves(room, column);
  }
  // A phone does not show the sheet.
  if (card.is_good && card.finishes && ui.narrow()) {
    for (const lab::ProtocolLine& added : room.selection.answer->variant().adds)
      column.paragraph(ui.semibold(size_in_round(ui), ui.theme().good), "New rule: " + added.says,
                       "card.rule");
  }
  if (!card.measure.empty()) {
    lay_out_experiment_button(card, &room.commands, column);
    column.gap(6);
  }
  column.gap(2);
  lay_out_choices(card, &room.commands, column, room.selection.presenting);
  if (!has_two_columns(room)) return;
  if (card.field != nullptr) {
    column.row(height_of_card_button(false),
               [&](const Rect& row) { draw_card_field(card, room.commands, ui, row); });
    column.gap(kTaskGap);
  }
  lay_out_text(room, ui.kept<TaskCardState>().notes,
               std::span(card.text).subspan(count_main_paragraphs(room)), column);
}

// Returns where the text ends.
float lay_out_task(const DockRoom& room, Column& column, bool has_verdict) {
  constexpr float kBetweenColumns = 32;
  constexpr float kWidestColumn = 760;
  const Card& card = *room.chrome.card;
  const auto add_text = [&](Column& to) {
    lay_out_text(room, room.ui.kept<TaskCardState>().text,
                 std::span(card.text).first(count_main_paragraphs(room)), to);
  };
  if (!has_two_columns(room)) {
    // After a wrong answer, a phone has room for the verdict and the answers only.
    const bool text_follows = is_exercise(card) && has_verdict && !card.choices.empty();
    lay_out_question(room, column, has_verdict);
    if (!text_follows) add_text(column);
    const float end = column.y;
    if (is_exercise(card))
      column.y = std::ceil(column.y) + (text_follows || card.text.empty() ? 0 : kTaskGap);
    lay_out_replies(room, column);
    if (text_follows) add_text(column);
    return text_follows ? column.y : end;
  }
  const float width = std::min(kWidestColumn, std::floor(column.width * 0.52F));
  Column question{room.ui, column.draws, column.x, width, column.y};
  Column replies{room.ui, column.draws, column.x + width + kBetweenColumns,
                 std::min(kWidestColumn, column.width - width - kBetweenColumns), column.y};
  lay_out_question(room, question, has_verdict);
  add_text(question);
  lay_out_replies(room, replies);
  replies.row(height_of_whose(card, false),
              [&](const Rect& row) { draw_whose(card, room.commands, room.ui, row); });
  column.y = std::max(question.y, replies.y);
  return count_main_paragraphs(room) < card.text.size() ? replies.y : question.y;
}

// What stays in sight while the body of an exercise scrolls.
struct FixedParts {
  float whose = 0;  // px of height, as are the others
  float field = 0;
  float buttons = 0;
};
FixedParts fixed_parts_of(const Card& card, bool narrow, bool has_buttons) {
  const float row = height_of_card_button(narrow) + 12;
  return {narrow ? height_of_whose(card, true) : 0, narrow && card.field != nullptr ? row - 6 : 0,
          has_buttons ? row : 0};
}

void draw_task_body(const DockRoom& room, const Rect& area) {
  Ui& ui = room.ui;
  const Card& card = *room.chrome.card;
  TaskCardState& state = ui.kept<TaskCardState>();
  const bool is_new = std::exchange(state.card, card.id) != card.id;
  const bool has_hint = is_new && is_exercise(card) && state.title == card.title &&
                        card.text.size() == state.paragraphs + 1 && card.text.back().item;
  if (is_new) state.title = card.title;
  state.paragraphs = card.text.size();
  if (is_new && is_exercise(card) && area.contains(vec(ImGui::GetIO().MousePos))) ui.hush();
  ScrolledColumn column(ui, "task_card", area, margin_of_task(room), is_exercise(card));
  if (!is_exercise(card)) ui.scroll_by_keys("round.scroll", area);
  const float text_end = lay_out_task(room, column, !card.verdict.empty());
  // Boxes that are ticked stay where they are.
  if (!is_new || (is_exercise(card) && has_chosen(card) && card.verdict.empty() && !has_hint)) return;
  const Rect* highlight = ui.find_region("card.highlight");  // a remote cannot scroll
  const float news = highlight != nullptr ? highlight->bottom() + 4 : text_end + kTaskGap;
  ImGui::SetScrollY(
      highlight != nullptr || has_hint ? std::max(0.0F, ImGui::GetScrollY() + news - area.bottom()) : 0);
}

}  // namespace

float exercise_card_height(const DockRoom& room, bool has_buttons) {
  constexpr float kRoomForVerdict = 28;
  const Card& card = *room.chrome.card;
  const bool narrow = room.ui.narrow();
  const Vec2 margin = margin_of_task(room);
  Column column{room.ui, false, 0, room.area.w - 2 * margin.x - 4, margin.y};
  // A wide card keeps its height when the verdict comes, so that the stage keeps its size.
  lay_out_task(room, column, narrow && !card.verdict.empty());
  const FixedParts fixed = fixed_parts_of(card, narrow, has_buttons);
  return std::ceil(column.y + 8 + (narrow ? 0 : kRoomForVerdict) + fixed.whose + fixed.field +
                   fixed.buttons);
}

void draw_task_card(const DockRoom& room, bool has_buttons) {
  const auto& [frame, chrome, selection, commands, ui, area] = room;
  const Card& card = *chrome.card;
  fill(ui.list(), area, ink(ui.theme().panel));
  line(ui.list(), area.min(), {area.right(), area.y}, ink(card.harms ? ui.theme().bad : ui.theme().line));
  ui.region("panel.card", area);
  if (!is_exercise(card)) return draw_task_body(room, area);
  read_card(card, ui);
  ui.set_each_alone(true);
  const FixedParts fixed = fixed_parts_of(card, ui.narrow(), has_buttons);
  const float margin = margin_of_task(room).x;
  Rect body = area;
  const Rect whose = body.cut_top(fixed.whose).inset(margin, 0);
  Rect buttons = body.cut_bottom(fixed.buttons).inset(margin, 6);
  const Rect field = body.cut_bottom(fixed.field).inset(margin, 3);
  draw_task_body(room, body);
  if (fixed.field > 0) draw_card_field(card, commands, ui, field);
  if (has_buttons) {
    const Rect leave = buttons.cut_right(buttons.h);
    draw_card_buttons(card, commands, ui, buttons);
    if (ui.button(leave, {"card.leave", "", card.leave, "", Icon::Close, Button::Style::Ghost}))
      commands.steer(cmd::CardButton::Leave);
  }
  if (fixed.whose > 0) draw_whose(card, commands, ui, whose);
  ui.set_first_stop(!card.measure.empty()   ? "card.measure"
                    : card.still            ? "card.choice.0"
                    : card.field != nullptr ? "card.field"
                    : card.button.empty()   ? "card.hint"
                                            : "card.next");
  ui.set_each_alone(false);
}

}  // namespace raftarium::viz
