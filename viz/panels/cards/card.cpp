// The card: text with buttons, for a step of a lesson, a named moment of a scenario, a game or a question.

#include <algorithm>
#include <utility>

#include "viz/drawing/prose.h"
#include "viz/drawing/text.h"
#include "viz/panels/cards/card_parts.h"

namespace raftarium::viz {
namespace {

struct CardProse : Prose {
  std::uint64_t scrolled = 0;  // id of the last card that was scrolled to its start position
  float scrolled_height = 0;   // of the body in the last picture
  std::uint64_t drawn = 0;     // id of the last card
};

constexpr float kMargin = 18;
constexpr float kHead = 30;    // height of the title's line
constexpr float kPartOf = 20;  // height of the line above the title
constexpr float kBetweenParts = 14;
constexpr float kSpare = 8;  // px of the gap above the buttons that text may use

float height_of_head(const Card& card) { return kHead + (card.part_of.empty() ? 0 : kPartOf); }

// Presentation mode has a wide and low card under the stage. Its title and its buttons share one row.
bool is_caption(bool narrow, float width) { return !narrow && width > 500; }
constexpr float kCaptionGap = 8;

// Height of everything except the part between title and buttons.
float height_around(const Card& card, bool narrow, float width) {
  if (is_caption(narrow, width))
    return height_of_whose(card, false) + height_of_card_button(false) + 3 * kCaptionGap;
  return std::max(14.0F, height_of_whose(card, narrow) + 4) + height_of_head(card) + 14 +
         height_of_card_button(narrow) + 16;
}

// The part between title and buttons. Returns its height. Without `commands`, it only measures.
float lay_out_body(const Card& card, CommandSink* commands, Ui& ui, const Rect& area) {
  Column column{ui, commands != nullptr, area.x, area.w, area.y};
  const Prose& prose = ui.kept<CardProse>();
  column.row(prose.height(), [&](const Rect& row) {
    prose.draw(ui, row.min());
    ui.region("card.text", row);
  });
  lay_out_turn(card, commands, column);
  if (!card.measure.empty()) {
    column.gap(kBetweenParts);
    lay_out_experiment_button(card, commands, column);
  }
  if (!card.goals.empty()) column.gap(kBetweenParts);
  for (const Card::Goal& goal : card.goals) lay_out_goal(goal, column);
  // Choices that belong to questions are drawn with those.
  if (!card.choices.empty() && card.questions.empty()) {
    column.gap(kBetweenParts);
    lay_out_choices(card, commands, column);
  }
  if (card.field != nullptr)
    column.row(height_of_card_button(ui.narrow()),
               [&](const Rect& row) { draw_card_field(card, *commands, ui, row); });
  if (!card.verdict.empty()) column.gap(kBetweenParts);
  if (!card.verdict.empty() && !card.finding.empty()) lay_out_finding(card, column);
  if (!card.verdict.empty() && card.finding.empty()) lay_out_verdict(card, column);
  return column.y - area.y;
}

float height_of_body(const Card& card, Ui& ui, float width) {
  return lay_out_body(card, nullptr, ui, {0, 0, width, 0});
}

bool has_buttons_above(const Card& card, const Ui& ui) {
  return card.shape != Card::Shape::Free && card.shape != Card::Shape::Game && !ui.narrow();
}

bool exits_lesson(const Card& card) { return card.leave == text::kLeaveLesson; }

// The button to leave is in the card's corner if it ends a game or a lesson, or if the row of buttons is too narrow.
bool leaves_by_corner(const Card& card, const Ui& ui, float width) {
  if (card.shape == Card::Shape::Game || exits_lesson(card)) return true;
  float wanted = card.leave.empty() ? 0 : 12;
  if (card.shape == Card::Shape::Slide && card.back.empty()) wanted += ui.button_width(text::kCardBack) + 8;
  for (const std::string* label : {&card.button, &card.back, &card.hint, &card.leave})
    wanted += label->empty() ? 0 : ui.button_width(*label) + 8;
  return wanted > width + 8;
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
  const MoreSign more(ui, child, ground);
  lay_out_body(card, &commands, ui, {origin.x + 6, origin.y, rest.w, wanted});
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, wanted});
  fade_scrolled(child, ground);
  more.draw();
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
  float width = 0;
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
  const float wanted = height_of_body(card, ui, rest.w);
  if (wanted <= rest.h + kSpare) {
    lay_out_body(card, &commands, ui, rest);
  } else {
    draw_scrolled_body(card, commands, ui, rest, wanted, ground);
  }
  draw_buttons(card, commands, ui, buttons, corner);
  draw_whose(card, commands, ui, whose);
  ui.set_each_alone(false);
}

}  // namespace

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
  // Text that is only slightly too long extends into the gap below it.
  if (wanted <= rest.h + kSpare) {
    lay_out_body(card, &commands, ui, rest);
  } else {
    if (brief) rest.h += kSpare;
    draw_scrolled_body(card, commands, ui, rest, wanted, ground);
  }
  draw_buttons(card, commands, ui, buttons, corner);
  draw_whose(card, commands, ui, whose);
  ui.set_each_alone(false);
}

}  // namespace raftarium::viz
