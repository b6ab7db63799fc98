// The card: text with buttons, for a step of a lesson, a named moment of a scenario, an exercise or a question.

#include <algorithm>
#include <utility>

#include "viz/drawing/mentions.h"
#include "viz/drawing/prose.h"
#include "viz/drawing/text.h"
#include "viz/panels/cards/card_parts.h"

namespace raftarium::viz {
namespace {

struct CardProse : Prose {
  std::uint64_t scrolled = 0;  // id of the last card that was scrolled to its start position
  float scrolled_height = 0;   // of the body in the last picture
  std::uint64_t drawn = 0;     // id of the last card
  std::string written;         // in the card's field
  std::string written_for;     // the exercise and the student that `written` belongs to; may be empty
};

constexpr float kMargin = 18;
constexpr float kHead = 30;                  // height of the title's line
constexpr float kPartOf = 20;                // height of the line above the title
constexpr float kSign = 24;                  // width of the sign before a goal or an answer
constexpr float kBesideChoice = kSign + 14;  // the width of an answer's button that its text cannot use
constexpr float kBetweenParts = 14;
constexpr float kMore = 26;  // px of height of the "more below" sign
constexpr float kSpare = 8;  // px of the gap above the buttons that text may use

float size_of_card_text(bool narrow) { return narrow ? type::kLarge - 1 : type::kLarge; }
float height_of_card_button(bool narrow) { return narrow ? kTouchTarget : 34; }

Pen pen_of_card(const Ui& ui, Rgb color) { return ui.regular(size_of_card_text(ui.narrow()) - 1, color); }

float height_of_choice(const Card::Choice& choice, const Ui& ui, bool narrow, float width) {
  const float words = wrapped_height(pen_of_card(ui, 0), width - kBesideChoice, choice.says);
  return std::max(narrow ? kTouchTarget : 32.0F, words + 14);
}

// While an answer is being tested, and after a right one, a phone shows only the chosen answer. The logs, which it is
// about, need the room. Of a grid it shows none, because the verdict repeats the answer.
bool is_answered(const Card& card) {
  if (card.shape == Card::Shape::Game) return false;
  return card.waits || (!card.choices.empty() && !card.verdict.empty() && card.is_good);
}

// Short answers stand side by side, in rows of equal length.
std::size_t columns_of_choices(const Card& card, const Ui& ui, bool narrow, float width) {
  const bool is_list = narrow && !card.grid && (card.shape != Card::Shape::Task || is_answered(card));
  if (is_list || card.choices.empty()) return 1;
  float widest = 0;
  for (const Card::Choice& choice : card.choices)
    widest = std::max(widest, text_width(pen_of_card(ui, 0), choice.says));
  const auto fit =
      std::max<std::size_t>(1, static_cast<std::size_t>((width + 6) / (widest + kBesideChoice + 8)));
  const std::size_t rows = (card.choices.size() + fit - 1) / fit;
  return (card.choices.size() + rows - 1) / rows;
}

float height_of_goal(const Card::Goal& goal, const Ui& ui, float width) {
  return wrapped_height(pen_of_card(ui, 0), width - kSign, goal.says) + 6;
}

// Choices that belong to questions are drawn with those.
bool has_own_choices(const Card& card) { return !card.choices.empty() && card.questions.empty(); }
bool shows_choice(const Card& card, const Card::Choice& choice, bool narrow) {
  if (!has_own_choices(card)) return false;
  return !narrow || !is_answered(card) || (!card.grid && choice.mark != Card::Choice::Mark::None);
}
std::span<const lab::Paragraph> paragraphs_of(const Card& card, bool narrow) {
  if (narrow && is_answered(card)) return {};
  return card.text;
}

float height_of_whose(const Card& card, bool narrow) {
  return card.whose.empty() && !card.is_uncounted ? 0 : narrow ? kTouchTarget : 28;
}

float height_of_head(const Card& card) { return kHead + (card.part_of.empty() ? 0 : kPartOf); }

// Names the student, so that the next one at this computer does not work under that id.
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

// Presentation mode has a wide and low card under the stage. Its title and its buttons share one row.
bool is_caption(bool narrow, float width) { return !narrow && width > 500; }
constexpr float kCaptionGap = 8;

// An exercise's field takes an expression to check, and any other field a goal to search for.
bool takes_expression(const Card& card) { return card.field != nullptr && card.shape == Card::Shape::Task; }

// The field for an expression is below the body, so that it stays in sight while the body is scrolled.
float height_of_expression(const Card& card, bool narrow) {
  return takes_expression(card) ? kBetweenParts + height_of_card_button(narrow) : 0;
}

// Height of everything except the part between title and buttons.
float height_around(const Card& card, bool narrow, float width) {
  if (is_caption(narrow, width))
    return height_of_whose(card, false) + height_of_card_button(false) + 3 * kCaptionGap +
           height_of_expression(card, false);
  return std::max(14.0F, height_of_whose(card, narrow) + 4) + height_of_head(card) + 14 +
         height_of_card_button(narrow) + 16 + height_of_expression(card, narrow);
}

void draw_goal(const Card::Goal& goal, Ui& ui, const Rect& row) {
  const Theme& theme = ui.theme();
  const Vec2 sign{row.x + 8, row.y + 9};
  if (goal.reached) {
    draw_tick(ui.list(), sign, ink(theme.good));
  } else {
    ui.list()->AddCircle(im(sign), 5, ink(theme.muted), 0, 1.5F);
  }
  draw_card_mentions(ui, pen_of_card(ui, 0), {row.x + kSign, row.y}, row.w - kSign, goal.says);
  draw_wrapped(ui.list(), pen_of_card(ui, theme.text), {row.x + kSign, row.y}, row.w - kSign, goal.says);
}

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

bool draw_choice(const Card::Choice& choice, const std::string& name, Ui& ui, const Rect& row) {
  const Theme& theme = ui.theme();
  const Item it = ui.item(name, row);
  ui.call(Words(choice.says) + words_of(choice.mark));
  fill(ui.list(), row, ink(it.hovered ? theme.hover : theme.raised), kCorner);
  const bool marked = choice.mark != Card::Choice::Mark::None;
  outline(ui.list(), row, ink(tone_of(choice.mark, theme)), kCorner, marked ? 1.5F : 1.0F);
  draw_sign(choice, ui, {row.x + 16, row.center().y});
  const Pen pen = pen_of_card(ui, theme.text);
  const float room = row.w - kBesideChoice;
  const float height = wrapped_height(pen, room, choice.says);
  draw_card_mentions(ui, pen, {row.x + kSign + 8, row.center().y - height / 2}, room, choice.says);
  draw_wrapped(ui.list(), pen, {row.x + kSign + 8, row.center().y - height / 2}, room, choice.says);
  return it.clicked;
}

void draw_verdict(const Card& card, Ui& ui, const Rect& area) {
  const Theme& theme = ui.theme();
  const Pen pen = pen_of_card(ui, theme.text);
  fill(ui.list(), {area.x, area.y + 1, 3, area.h - 2}, ink(card.is_good ? theme.good : theme.warning), 1);
  draw_card_mentions(ui, pen, {area.x + 14, area.y}, area.w - 14, card.verdict);
  draw_wrapped(ui.list(), pen, {area.x + 14, area.y}, area.w - 14, card.verdict);
  explain_terms(ui, pen, {area.x + 14, area.y}, area.w - 14, card.verdict);
  ui.region("card.verdict", area);
  ui.read(card.verdict);
}

void draw_card_field(const Card& card, CommandSink& commands, Ui& ui, Rect row) {
  const Theme& theme = ui.theme();
  std::string& text = ui.kept<CardProse>().written;
  const char* label = card.takes_prose ? "Answer" : takes_expression(card) ? text::kCheck : "Search";
  const Pen pen = takes_expression(card) && !card.takes_prose ? ui.mono(type::kSmall, theme.text)
                                                              : pen_of_card(ui, theme.text);
  const Rect go = row.cut_right(ui.button_width(label));
  row.cut_right(6);
  const Written written = ui.text_field(row, {"card.field", pen, theme.ground, card.field}, text);
  outline(ui.list(), row, ink(written.active ? theme.accent : theme.line), kCorner);
  if (ui.button(go, {"card.go", label, "", "Enter", Icon::None, Button::Style::Plain, !text.empty()}) ||
      written.entered)
    commands.steer(cmd::WriteAnswer{text});
}

void draw_expression(const Card& card, CommandSink& commands, Ui& ui, Rect area) {
  area.cut_top(kBetweenParts);
  if (takes_expression(card)) draw_card_field(card, commands, ui, area);
}

void lay_out_choices(const Card& card, CommandSink* commands, Column& column) {
  Ui& ui = column.ui;
  if (has_own_choices(card)) column.gap(kBetweenParts);
  const std::size_t columns = columns_of_choices(card, ui, ui.narrow(), column.width);
  const float each = (column.width + 6) / static_cast<float>(columns);
  // Tab passes over answers that can no longer be changed.
  const bool is_final =
      !card.verdict.empty() && (card.shape == Card::Shape::Slide ||
                                (card.shape == Card::Shape::Task && card.is_good && !card.waits));
  for (std::size_t first = 0; first < card.choices.size(); first += columns) {
    if (!shows_choice(card, card.choices[first], ui.narrow())) continue;
    column.row(height_of_choice(card.choices[first], ui, ui.narrow(), column.width), [&](const Rect& row) {
      for (std::size_t i = first; i < std::min(first + columns, card.choices.size()); ++i) {
        const Rect cell{row.x + each * static_cast<float>(i - first), row.y, each - 6, row.h};
        if (draw_choice(card.choices[i], "card.choice." + std::to_string(i), ui, cell))
          commands->steer(cmd::ChooseAnswer{i});
        if (is_final) ui.listed().stop = false;
      }
    });
    column.gap(6);
  }
}

// The part between title and buttons. Returns its height. Without `commands`, it only measures.
float lay_out_body(const Card& card, CommandSink* commands, Ui& ui, const Rect& area) {
  Column column{ui, commands != nullptr, area.x, area.w, area.y};
  const Prose& prose = ui.kept<CardProse>();
  const float button = height_of_card_button(ui.narrow());
  column.row(prose.height(), [&](const Rect& row) {
    prose.draw(ui, row.min());
    ui.region("card.text", row);
  });
  lay_out_turn(card, commands, column);
  if (!card.measure.empty()) {
    column.gap(kBetweenParts);
    column.row(button, [&](const Rect& row) {
      if (ui.button({row.x, row.y, std::min(row.w, 340.0F), row.h},
                    {"card.measure", card.measure, "", "", Icon::None,
                     measures_first(card) ? Button::Style::Primary : Button::Style::Plain}))
        commands->steer(cmd::ShowView{View::Measure});
    });
  }
  if (!card.goals.empty()) column.gap(kBetweenParts);
  for (const Card::Goal& goal : card.goals)
    column.row(height_of_goal(goal, ui, area.w), [&](const Rect& row) { draw_goal(goal, ui, row); });
  lay_out_choices(card, commands, column);
  if (card.field != nullptr && !takes_expression(card))
    column.row(button, [&](const Rect& row) { draw_card_field(card, *commands, ui, row); });
  if (!card.verdict.empty()) column.gap(kBetweenParts);
  if (!card.verdict.empty() && !card.finding.empty()) lay_out_finding(card, column);
  if (!card.verdict.empty() && card.finding.empty())
    column.row(wrapped_height(pen_of_card(ui, 0), area.w - 14, card.verdict),
               [&](const Rect& row) { draw_verdict(card, ui, row); });
  return column.y - area.y;
}

float height_of_body(const Card& card, Ui& ui, float width) {
  return lay_out_body(card, nullptr, ui, {0, 0, width, 0});
}

bool has_buttons_above(const Card& card, const Ui& ui) {
  return card.shape != Card::Shape::Free && card.shape != Card::Shape::Game && !ui.narrow();
}

bool exits_lesson(const Card& card) { return card.leave == text::kLeaveLesson; }

// The button to leave is in the card's corner if it ends a task, or if the row of buttons is too narrow.
bool leaves_by_corner(const Card& card, const Ui& ui, float width) {
  if (card.shape == Card::Shape::Task || card.shape == Card::Shape::Game || exits_lesson(card)) return true;
  float wanted = card.leave.empty() ? 0 : 12;
  if (card.shape == Card::Shape::Slide && card.back.empty()) wanted += ui.button_width(text::kCardBack) + 8;
  for (const std::string* label : {&card.button, &card.back, &card.hint, &card.leave})
    wanted += label->empty() ? 0 : ui.button_width(*label) + 8;
  return wanted > width + 8;
}

bool has_chosen(const Card& card) {
  return std::ranges::contains(card.choices, Card::Choice::Mark::Chosen, &Card::Choice::mark);
}

bool is_asking(const Card& card) { return !card.questions.empty() && card.verdict.empty(); }

// `row` is empty if the player's bar has the buttons.
void draw_buttons(const Card& card, CommandSink& commands, Ui& ui, Rect row, const Rect& corner) {
  using Style = Button::Style;
  const auto press = [&](const Rect& at, const Button& button, cmd::CardButton which) {
    if (ui.button(at, button)) commands.steer(which);
  };
  if (row.h > 0) draw_card_buttons(card, commands, ui, row);
  ui.set_first_stop(!card.measure.empty()                                                ? "card.measure"
                    : card.still && (card.shape != Card::Shape::Game || is_asking(card)) ? "card.choice.0"
                    : takes_expression(card)                                             ? "card.field"
                    : card.button.empty()                                                ? "card.hint"
                                                                                         : "card.next");
  if (card.leave.empty() || row.h <= 0) return;
  if (corner.w > 0 && corner.w == corner.h)
    return press(corner, {"card.leave", "", card.leave, "", Icon::Close, Style::Ghost},
                 cmd::CardButton::Leave);
  press(corner.w > 0 ? corner : row.cut_right(ui.button_width(card.leave)),
        {"card.leave", card.leave, exits_lesson(card) ? text::kLeaveLessonTip : "", "", Icon::None,
         Style::Ghost},
        cmd::CardButton::Leave);
}

// Lists the texts whole, also those that a phone has no room for.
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

// Longer text is scrolled, with a scroll bar in the margin.
void draw_scrolled_body(const Card& card, CommandSink& commands, Ui& ui, const Rect& rest, float wanted,
                        Rgb ground) {
  const Rect child{rest.x - 6, rest.y, rest.w + 20, rest.h};
  ImGui::SetCursorScreenPos(im(child.min()));
  ImGui::BeginChild("card", im({child.w, child.h}), ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  // Show the result of an answer and a new hint, which are at the end.
  // The rows of a game's answers, and boxes that are ticked, stay where they are while the user chooses.
  const bool ends_with_news = (!card.verdict.empty() && !card.opens_at_top) || has_chosen(card) ||
                              (!card.text.empty() && card.text.back().item);
  const bool has_grown = std::exchange(ui.kept<CardProse>().scrolled_height, wanted) != wanted;
  if (std::exchange(ui.kept<CardProse>().scrolled, card.id) != card.id &&
      !(has_chosen(card) && (is_asking(card) || (card.verdict.empty() && !has_grown))))
    ImGui::SetScrollY(ends_with_news ? wanted : 0);
  const bool goes_on = ImGui::GetScrollY() < ImGui::GetScrollMaxY() - 1;
  const Rect more{child.center().x - kTouchTarget / 2, child.bottom() - kMore, kTouchTarget, kMore};
  // Made before the text below it, so that it gets the pointer. It scrolls by nearly the visible height.
  ui.set_each_alone(false);
  if (goes_on) {
    const float reach = ui.narrow() ? kTouchTarget : kMore;
    if (ui.item("card.more", {more.x, more.bottom() - reach, more.w, reach}).clicked)
      ImGui::SetScrollY(ImGui::GetScrollY() + (child.h - kMore) * 0.9F);
    ui.listed().role = Listed::Role::None;  // the listing has the whole text anyway
  }
  ui.set_each_alone(true);
  lay_out_body(card, &commands, ui, {origin.x + 6, origin.y, rest.w, wanted});
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, wanted});
  fade_scrolled(child, ground);
  if (goes_on) {
    fill(ui.list(), more, ink(ui.theme().accent), kMore / 2);
    draw_icon(ui.list(), Icon::Chevron, more.center(), 9, ink(ground));
  }
  ImGui::EndChild();
}

void draw_as_caption(const Card& card, CommandSink& commands, Ui& ui, const Rect& area, Rgb ground,
                     bool has_buttons) {
  constexpr float kSteadyButtons = 230;  // px of width, so that they stay in place
  Rect rest = area.inset(kMargin, kCaptionGap);
  const Rect whose = rest.cut_top(height_of_whose(card, false));
  Rect head = rest.cut_top(height_of_card_button(false));
  rest.cut_top(kCaptionGap);
  const Rect corner = head.cut_right(card.leave.empty() || !has_buttons ? 0 : head.h);
  float width = card.shape == Card::Shape::Task ? ui.button_width(text::kSubmit) + 6 : 0;
  for (const std::string* label : {&card.button, &card.back, &card.hint})
    width += label->empty() ? 0 : ui.button_width(*label) + 12;
  const Rect buttons =
      !has_buttons
          ? Rect()
          : head.cut_right(std::max(width + 6, card.shape == Card::Shape::Free ? 0 : kSteadyButtons));
  const Pen small = ui.mono(type::kSmall, ui.theme().muted);
  draw_text(ui.list(), small, {head.right() - 12, head.center().y}, card.progress, Align::Right);
  const float room = head.w - text_width(small, card.progress) - 20;
  Pen title = ui.semibold(type::kTitle, ui.theme().text);
  if (text_width(title, card.title) > room) title = ui.semibold(type::kLarge, ui.theme().text);
  draw_text(ui.list(), title, {head.x, head.center().y}, fitted(title, card.title, room));
  const Rect expression = rest.cut_bottom(height_of_expression(card, false));
  const float wanted = height_of_body(card, ui, rest.w);
  if (wanted <= rest.h + kSpare) {
    lay_out_body(card, &commands, ui, rest);
  } else {
    draw_scrolled_body(card, commands, ui, rest, wanted, ground);
  }
  draw_expression(card, commands, ui, expression);
  draw_buttons(card, commands, ui, buttons, corner);
  draw_whose(card, commands, ui, whose);
  ui.set_each_alone(false);
}

}  // namespace

void draw_tick(ImDrawList* list, Vec2 at, ImU32 color) {
  line(list, at + Vec2{-5, 0}, at + Vec2{-1, 4}, color, 2);
  line(list, at + Vec2{-1, 4}, at + Vec2{5, -4}, color, 2);
}

float card_height(const Card& card, Ui& ui, bool narrow, float width, bool has_buttons) {
  if (card.shape == Card::Shape::Step) return 0;  // the layout decides
  const float room = width - 2 * kMargin;
  Prose& prose = ui.kept<CardProse>();
  prose.lay_out(card.id, paragraphs_of(card, narrow), ui, size_of_card_text(narrow), room);
  if (card.shape == Card::Shape::Game)
    return ImGui::GetIO().DisplaySize.y;  // so that the stage keeps its size
  const float spared = has_buttons || is_caption(narrow, width) ? 0 : 14 + height_of_card_button(narrow);
  return height_around(card, narrow, width) - spared + height_of_body(card, ui, room);
}

void draw_card(const Card& card, CommandSink& commands, Ui& ui, const Rect& area, bool has_buttons,
               bool has_title) {
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const Rgb ground =
      blend(theme.panel, theme.accent, card.shape == Card::Shape::Game || !has_buttons ? 0.0F : 0.06F);
  fill(list, area, ink(ground));
  fill(list, {area.x, area.bottom() - 1, area.w, 1}, ink(theme.line));
  if (has_buttons || card.share > 0)
    fill(list, {area.x, area.y, area.w, 3}, ink(theme.accent, card.share > 0 ? 0.22F : 1.0F));
  fill(list, {area.x, area.y, area.w * card.share, 3}, ink(theme.accent));
  read_card(card, ui);
  const bool is_new = std::exchange(ui.kept<CardProse>().drawn, card.id) != card.id;
  if (is_new && card.field != nullptr) {
    CardProse& prose = ui.kept<CardProse>();
    const std::string owner = takes_expression(card) ? card.title + card.whose : "";
    if (std::exchange(prose.written_for, owner) != owner) prose.written.clear();
  }
  if (is_new && (is_asking(card) || (card.still && card.steps > 0)) && !has_chosen(card) &&
      ui.has_focus("card.next"))
    ui.focus_on("card.choice.0");
  if (is_new && area.contains(vec(ImGui::GetIO().MousePos))) ui.hush();
  ui.set_each_alone(true);
  if (is_caption(ui.narrow(), area.w) && card.shape != Card::Shape::Game)
    return draw_as_caption(card, commands, ui, area, ground, has_buttons);
  Rect rest = area.inset(kMargin, 0);
  const bool by_corner = has_buttons && leaves_by_corner(card, ui, rest.w);
  Rect whose = rest.cut_top(std::max(14.0F, height_of_whose(card, ui.narrow()) + 4));
  whose.cut_bottom(4);
  if (by_corner) whose.cut_right(height_of_card_button(ui.narrow()) - kMargin);
  const float wanted = height_of_body(card, ui, rest.w);
  // If the text has to be scrolled on a phone, leave out the line above the title.
  const bool brief =
      ui.narrow() && card.dots.empty() && height_around(card, true, area.w) + wanted > area.h + kSpare;
  Rect corner;
  if (!card.part_of.empty() && !brief && has_title) {
    const Rect above = rest.cut_top(kPartOf);
    const float corner_size = height_of_card_button(ui.narrow()) - 8;  // of its sign
    draw_dots(card, ui,
              {above.x, above.y, above.w - (whose.h >= corner_size ? 0 : kTouchTarget - kMargin), 10});
    const Pen pen = ui.semibold(type::kSmall, theme.accent);
    draw_text(list, pen, {above.x, above.y + 5}, fitted(pen, card.part_of, above.w));
  }
  Rect head = rest.cut_top(kHead);
  if (by_corner) {
    const float size = height_of_card_button(ui.narrow());
    corner = {area.right() - size, area.y, size, size};
    head.cut_right(size - kMargin);
  }
  const Pen small = ui.mono(type::kSmall, theme.muted);
  const float room = head.w - (card.progress.empty() ? 0 : text_width(small, card.progress) + 12);
  const Pen title = ui.semibold(type::kLarge + 2, theme.text);
  draw_text(list, title, {head.x, head.y + 10}, fitted(title, has_title ? card.title : card.part_of, room));
  draw_text(list, small, {head.right(), head.y + 10}, card.progress, Align::Right);
  rest.cut_bottom(16);
  const float high = height_of_card_button(ui.narrow());
  const bool above = has_buttons_above(card, ui);
  if (card.shape == Card::Shape::Game && !ui.narrow()) rest.h = std::min(rest.h, wanted + 14 + high);
  const auto cut = [&](float height) {
    return !has_buttons ? Rect() : above ? rest.cut_top(height) : rest.cut_bottom(height);
  };
  const Rect buttons = cut(high);
  cut(14);
  const Rect expression = rest.cut_bottom(height_of_expression(card, ui.narrow()));
  // Text that is only slightly too long extends into the gap below it.
  if (wanted <= rest.h + kSpare) {
    lay_out_body(card, &commands, ui, rest);
  } else {
    if (brief) rest.h += kSpare;
    draw_scrolled_body(card, commands, ui, rest, wanted, ground);
  }
  draw_expression(card, commands, ui, expression);
  draw_buttons(card, commands, ui, buttons, corner);
  draw_whose(card, commands, ui, whose);
  ui.set_each_alone(false);
}

}  // namespace raftarium::viz
