// The parts of a card's body: answers, the verdict, a field, and the student's name.

#include <algorithm>
#include <utility>

#include "viz/drawing/mentions.h"
#include "viz/drawing/prose.h"
#include "viz/drawing/text.h"
#include "viz/panels/cards/card_parts.h"

namespace raftarium::viz {
namespace {

struct CardField {
  std::uint64_t card = 0;  // id of the last one that had a field
  std::string written;
  std::string written_for;  // the exercise and the student that `written` belongs to; may be empty
};

constexpr float kSign = 24;  // px of width of the sign before a goal or an answer
constexpr float kChoicePadding = 14;

Pen pen_of_card(const Ui& ui, Rgb color) { return ui.regular(size_of_card_text(ui.narrow()) - 1, color); }

void draw_sign(const Card::Choice& choice, Ui& ui, Vec2 at) {
  using Mark = Card::Choice::Mark;
  const Mark mark = choice.mark;
  const Theme& theme = ui.theme();
  if (mark == Mark::Right) return draw_tick(ui.list(), at, ink(theme.good));
  if (mark == Mark::Wrong) return cross(ui.list(), at, 4, ink(theme.bad), 2);
  if (choice.is_one_of_several) {
    const Rect box{at.x - 6, at.y - 6, 12, 12};
    outline(ui.list(), box, ink(mark == Mark::Chosen ? theme.accent : theme.muted), 2, 1.5F);
    if (mark == Mark::Chosen) fill(ui.list(), box.inset(3, 3), ink(theme.accent));
    return;
  }
  ui.list()->AddCircle(im(at), 5, ink(mark == Mark::Chosen ? theme.accent : theme.muted), 0, 1.5F);
  if (mark == Mark::Chosen) ui.list()->AddCircleFilled(im(at), 2.5F, ink(theme.accent));
}

// An answer, or an option of a round. An option has no sign, but tells why it has failed: beside its words if there is
// room, and else below them. In presentation mode the options have numbers, and the one that the remote would play is
// highlighted.
class ChoiceButton {
 public:
  ChoiceButton(const Card& card, std::size_t number, bool presents, Ui& ui)
      : choice_(card.choices[number]),
        number_(number),
        ui_(ui),
        is_option_(card.shape == Card::Shape::Step),
        is_lit_(presents && is_option_ && choice_.mark == Card::Choice::Mark::Chosen),
        is_large_(presents && is_option_ && !ui.narrow()),
        says_((presents && is_option_ ? digits(number + 1) + ".  " : Words()) + choice_.says) {}

  float wanted_width() const { return indent() + text_width(pen(), says_) + kChoicePadding; }
  float height(float width) const {
    const float note = height_of_note(width);
    const float least = ui_.narrow() ? kTouchTarget : is_large_ ? 28 : 34;
    return std::max(least, wrapped_height(pen(), room(width), says_) + note + (note > 0 ? 6.0F : 10.0F));
  }

  // Returns true if it was clicked.
  bool draw(const Rect& row) const {
    const Theme& theme = ui_.theme();
    const Item it = ui_.item("card.choice." + digits(number_), row);
    ui_.call(Words(choice_.says) +
             (has_failed() ? ". " + Words(choice_.note) : Words(is_option_ ? "" : words_of(choice_.mark))));
    if (is_lit_) ui_.region("card.highlight", row);
    const bool is_marked = choice_.mark != Card::Choice::Mark::None;
    const Rgb tone = is_lit_ || (it.hovered && !is_marked) ? theme.accent
                     : has_failed()                        ? tone_of_note()
                                                           : tone_of(choice_.mark, theme);
    fill(ui_.list(), row, ink(it.hovered || is_lit_ ? theme.hover : theme.raised), kCorner);
    outline(ui_.list(), row, ink(tone), kCorner, is_lit_ ? 2.0F : is_marked ? 1.5F : 1.0F);
    const float words = wrapped_height(pen(), room(row.w), says_);
    const float note = height_of_note(row.w);
    const Vec2 at{row.x + indent(), row.center().y - (words + note) / 2};
    if (!is_option_) {
      draw_sign(choice_, ui_, {row.x + 16, row.center().y});
      draw_card_mentions(ui_, pen(), at, room(row.w), says_);
    }
    draw_wrapped(ui_.list(), pen(), at, room(row.w), says_);
    if (note > 0) draw_wrapped(ui_.list(), pen_of_note(), at + Vec2{0, words}, room(row.w), choice_.note);
    if (fits_aside(row.w))
      draw_text(ui_.list(), pen_of_note(), {row.right() - kChoicePadding, row.center().y}, aside(),
                Align::Right);
    if (it.focused && is_option_) ui_.ring(row);
    return it.clicked;
  }

 private:
  bool has_failed() const { return !choice_.note.empty(); }
  float indent() const { return is_option_ ? kChoicePadding : kSign + 8; }
  float room(float width) const { return width - indent() - (is_option_ ? kChoicePadding : 6); }
  Pen pen() const {
    const Rgb color = has_failed() ? ui_.theme().muted : ui_.theme().text;
    if (!is_option_) return pen_of_card(ui_, color);
    return ui_.medium(is_large_ ? type::kLarge + 1 : size_in_round(ui_) - 0.5F, color);
  }
  Rgb tone_of_note() const {
    const Theme& theme = ui_.theme();
    if (!has_failed()) return theme.accent;
    return choice_.mark == Card::Choice::Mark::Right ? theme.warning : theme.bad;
  }
  Pen pen_of_note() const { return ui_.regular(type::kBody, tone_of_note()); }
  std::string_view aside() const {
    return has_failed() ? std::string_view(choice_.note)
           : is_lit_    ? "PageDown plays it. PageUp skips it."
                        : "";
  }
  bool fits_aside(float width) const {
    return text_width(pen(), says_) + text_width(pen_of_note(), aside()) + kChoicePadding <= room(width);
  }
  float height_of_note(float width) const {
    return has_failed() && !fits_aside(width) ? wrapped_height(pen_of_note(), room(width), choice_.note)
                                              : 0;
  }

  const Card::Choice& choice_;
  std::size_t number_;
  Ui& ui_;
  bool is_option_;
  bool is_lit_;
  bool is_large_;
  Words says_;
};

// Short answers stand side by side, in rows of equal length.
std::size_t columns_of_choices(const Card& card, Ui& ui, float width) {
  const bool is_list = ui.narrow() && !card.grid && (card.shape != Card::Shape::Task || is_answered(card));
  if (is_list || card.shape == Card::Shape::Step) return 1;
  float widest = 0;
  for (std::size_t i = 0; i < card.choices.size(); ++i)
    widest = std::max(widest, ChoiceButton(card, i, false, ui).wanted_width());
  const auto fit = std::max<std::size_t>(1, static_cast<std::size_t>((width + 6) / widest));
  const std::size_t rows = (card.choices.size() + fit - 1) / fit;
  return (card.choices.size() + rows - 1) / rows;
}

bool shows_choice(const Card& card, const Card::Choice& choice, bool narrow) {
  return !narrow || !is_answered(card) || (!card.grid && choice.mark != Card::Choice::Mark::None);
}

}  // namespace

void draw_tick(ImDrawList* list, Vec2 at, ImU32 color) {
  line(list, at + Vec2{-5, 0}, at + Vec2{-1, 4}, color, 2);
  line(list, at + Vec2{-1, 4}, at + Vec2{5, -4}, color, 2);
}

bool is_answered(const Card& card) {
  if (card.shape == Card::Shape::Game || card.shape == Card::Shape::Step) return false;
  return card.waits ||
         (!card.choices.empty() && !card.verdict.empty() && (card.is_good || !card.dots.empty()));
}

bool has_chosen(const Card& card) {
  return std::ranges::contains(card.choices, Card::Choice::Mark::Chosen, &Card::Choice::mark);
}

std::span<const lab::Paragraph> paragraphs_of(const Card& card, bool narrow) {
  if (narrow && is_answered(card)) return {};
  return card.text;
}

void lay_out_choices(const Card& card, CommandSink* commands, Column& column, bool presents) {
  Ui& ui = column.ui;
  if (card.choices.empty()) return;
  const std::size_t columns = columns_of_choices(card, ui, column.width);
  const float each = (column.width + 6) / static_cast<float>(columns);
  // Tab passes over answers that can no longer be changed.
  const bool is_final =
      !card.verdict.empty() && (card.shape == Card::Shape::Slide ||
                                (card.shape == Card::Shape::Task && card.is_good && !card.waits));
  for (std::size_t first = 0; first < card.choices.size(); first += columns) {
    if (!shows_choice(card, card.choices[first], ui.narrow())) continue;
    column.row(ChoiceButton(card, first, presents, ui).height(column.width), [&](const Rect& row) {
      for (std::size_t i = first; i < std::min(first + columns, card.choices.size()); ++i) {
        const Rect cell{row.x + each * static_cast<float>(i - first), row.y, each - 6, row.h};
        if (ChoiceButton(card, i, presents, ui).draw(cell)) commands->steer(cmd::ChooseAnswer{i});
        if (is_final) ui.listed().stop = false;
      }
    });
    column.gap(presents && !ui.narrow() ? 4 : 6);
  }
}

void lay_out_goal(const Card::Goal& goal, Column& column, std::string_view prefix) {
  Ui& ui = column.ui;
  const Pen pen = pen_of_card(ui, column.theme.text);
  const Words words = Words(prefix) + goal.says;
  column.row(wrapped_height(pen, column.width - kSign, words) + 6, [&](const Rect& row) {
    const Vec2 sign{row.x + 8, row.y + 9};
    if (goal.reached) {
      draw_tick(ui.list(), sign, ink(column.theme.good));
    } else {
      ui.list()->AddCircle(im(sign), 5, ink(column.theme.muted), 0, 1.5F);
    }
    draw_card_mentions(ui, pen, {row.x + kSign, row.y}, row.w - kSign, words);
    draw_wrapped(ui.list(), pen, {row.x + kSign, row.y}, row.w - kSign, words);
  });
}

void lay_out_verdict(const Card& card, Column& column) {
  Ui& ui = column.ui;
  const Theme& theme = ui.theme();
  const Pen pen = pen_of_card(ui, theme.text);
  column.row(wrapped_height(pen, column.width - 14, card.verdict), [&](const Rect& area) {
    fill(ui.list(), {area.x, area.y + 1, 3, area.h - 2}, ink(card.is_good ? theme.good : theme.warning), 1);
    draw_card_mentions(ui, pen, {area.x + 14, area.y}, area.w - 14, card.verdict);
    draw_wrapped(ui.list(), pen, {area.x + 14, area.y}, area.w - 14, card.verdict);
    explain_terms(ui, pen, {area.x + 14, area.y}, area.w - 14, card.verdict);
    ui.region("card.verdict", area);
    ui.read(card.verdict);
  });
}

void lay_out_experiment_button(const Card& card, CommandSink* commands, Column& column) {
  column.row(height_of_card_button(column.ui.narrow()), [&](const Rect& row) {
    if (column.ui.button({row.x, row.y, std::min(row.w, 340.0F), row.h},
                         {"card.measure", card.measure, "", "", Icon::None,
                          measures_first(card) ? Button::Style::Primary : Button::Style::Plain}))
      commands->steer(cmd::ShowView{View::Measure});
  });
}

// An exercise's field takes an answer, and any other field a goal to search for.
void draw_card_field(const Card& card, CommandSink& commands, Ui& ui, Rect row) {
  const Theme& theme = ui.theme();
  const bool is_exercise = card.shape == Card::Shape::Task;
  CardField& kept = ui.kept<CardField>();
  if (std::exchange(kept.card, card.id) != card.id) {
    const std::string owner = is_exercise ? card.title + card.whose : "";
    if (std::exchange(kept.written_for, owner) != owner) kept.written.clear();
  }
  const char* label = card.takes_prose ? "Answer" : is_exercise ? text::kCheck : "Search";
  const Pen pen =
      is_exercise && !card.takes_prose ? ui.mono(type::kSmall, theme.text) : pen_of_card(ui, theme.text);
  const Rect go = row.cut_right(ui.button_width(label));
  row.cut_right(6);
  const Written written = ui.text_field(row, {"card.field", pen, theme.ground, card.field}, kept.written);
  outline(ui.list(), row, ink(written.active ? theme.accent : theme.line), kCorner);
  if (ui.button(go,
                {"card.go", label, "", "Enter", Icon::None, Button::Style::Plain, !kept.written.empty()}) ||
      written.entered)
    commands.steer(cmd::WriteAnswer{kept.written});
}

float height_of_whose(const Card& card, bool narrow) {
  return card.whose.empty() && !card.is_uncounted ? 0 : narrow ? kTouchTarget : 28;
}

void draw_whose(const Card& card, CommandSink& commands, Ui& ui, Rect row) {
  if (row.empty() || (card.whose.empty() && !card.is_uncounted)) return;
  const char* label = card.is_uncounted ? text::kEnterId : text::kSomebodyElse;
  const Rect other = row.cut_right(ui.button_width(label));
  const Pen pen = ui.semibold(type::kSmall, card.is_uncounted ? ui.theme().muted : ui.theme().accent);
  draw_text(ui.list(), pen, {row.x, row.center().y},
            fitted(pen, card.is_uncounted ? std::string_view(text::kNotCounted) : card.whose, row.w));
  ui.region(card.is_uncounted ? "card.uncounted" : "card.whose", row);
  if (ui.button(other, {"card.other", label, "", "", Icon::None, Button::Style::Ghost, true}))
    commands.steer(cmd::SwitchStudent{});
}

void read_card(const Card& card, Ui& ui) {
  if (!ui.reads()) return;
  ui.read(Words(card.part_of) + (card.part_of.empty() ? "" : ": ") + card.title +
              (card.progress.empty() ? "" : ", ") + card.progress,
          Listed::Role::Heading);
  ui.read(card.is_uncounted ? std::string_view(text::kNotCounted) : card.whose);
  for (const lab::Paragraph& paragraph : card.text) {
    Words words;
    if (paragraph.number) words += digits(*paragraph.number) + ". ";
    for (const lab::Phrase& phrase : paragraph.phrases) words += phrase.text;
    ui.read(words);
  }
  for (const Card::Goal& goal : card.goals)
    ui.read(Words(goal.reached ? "Reached: " : "Goal: ") + goal.says);
}

}  // namespace raftarium::viz
