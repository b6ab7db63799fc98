// The card of the first play: a button for each thing to try, what it has caused, and the way on.

#include <cmath>

#include "viz/drawing/column.h"
#include "viz/drawing/text.h"
#include "viz/panels/cards/card_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kSuggestionGap = 8;

// The buttons stand in one column beside the stage, and in two below it or in a low window, where the story needs
// the room. Two columns have four cells, so the link gives way to a fourth button, and the title to the sentence.
struct SuggestionGrid {
  SuggestionGrid(bool narrow, float width)
      : columns(narrow || width > 500 || ImGui::GetIO().DisplaySize.y < 760 ? 2 : 1),
        margin(narrow ? 10 : 18),
        head(columns == 1 ? 74 : 56),
        row(narrow ? kTouchTarget : 34) {}

  std::size_t columns;
  float margin;
  float head;  // height of the title and of the line that goes with it
  float row;
};

// Below the buttons, so that they stay in place. Returns true if the question was clicked.
bool lay_out_consequence(const Card& card, Column& column) {
  if (card.verdict.empty()) return false;
  column.gap(4);
  column.paragraph(column.ui.medium(type::kBody, column.theme.text), card.verdict, "card.verdict");
  return column.entry("card.why", column.ui.medium(type::kBody, column.theme.accent), card.button).clicked;
}

void draw_brief_consequence(const Card& card, CommandSink& commands, Ui& ui, Rect area) {
  const Pen pen = ui.medium(type::kSmall, ui.theme().text);
  Column column{ui, true, area.x, area.w - kTouchTarget, area.center().y};
  column.y -= wrapped_height(pen, column.width, card.verdict) / 2;
  column.paragraph(pen, card.verdict, "card.verdict");
  column.width = area.w - 6;
  column.y = area.center().y - column.target / 2;
  if (column.link("card.why", "Why?", card.button, Align::Right)) commands.steer(cmd::CardButton::Next);
}

void draw_suggestion_head(const Card& card, CommandSink& commands, Ui& ui, const SuggestionGrid& grid,
                          const Rect& area) {
  const bool is_stacked = grid.columns == 1;
  const Pen title = ui.semibold(is_stacked ? type::kTitle : type::kLarge + 2, ui.theme().text);
  const Pen note = ui.regular(is_stacked ? type::kBody : type::kSmall, ui.theme().muted);
  const Vec2 at{area.x + grid.margin, area.y + (is_stacked ? 28 : grid.head / 2)};
  const Vec2 note_at = at + (is_stacked ? Vec2{0, 26} : Vec2{text_width(title, card.title) + 10, 2});
  const Rect close{area.right() - grid.row - (is_stacked ? 8.0F : 0.0F), at.y - grid.row / 2, grid.row,
                   grid.row};
  ui.begin_drawing();
  ui.read(card.title, Listed::Role::Heading);
  if (!is_stacked && !card.verdict.empty()) {
    draw_brief_consequence(card, commands, ui, {at.x, area.y, close.x - at.x, grid.head});
  } else {
    ui.read(text::kStepBackAnyTime);
    draw_text(ui.list(), title, at, card.title);
    if (is_stacked || note_at.x + text_width(note, text::kStepBackAnyTime) <= close.x)
      draw_text(ui.list(), note, note_at, text::kStepBackAnyTime);
  }
  if (ui.button(close, {"card.leave", "", text::kCloseSuggestions, "", Icon::Close, Button::Style::Ghost}))
    commands.steer(cmd::CardButton::Leave);
  ui.call("Close the suggestions");
}

}  // namespace

float height_of_suggestions(const Card& card, Ui& ui, bool narrow, float width) {
  const SuggestionGrid grid(narrow, width);
  const std::size_t rows = grid.columns == 1 ? card.suggestions.size() + 1 : 2;
  Column column{ui, false, 0, width - 2 * grid.margin, grid.head};
  if (grid.columns == 1) lay_out_consequence(card, column);
  return column.y + static_cast<float>(rows) * (grid.row + kSuggestionGap);
}

void draw_suggestions(const Card& card, CommandSink& commands, Ui& ui, const Rect& area) {
  const Theme& theme = ui.theme();
  const SuggestionGrid grid(ui.narrow(), area.w);
  fill(ui.list(), area, ink(blend(theme.panel, theme.accent, 0.06F)));
  fill(ui.list(), {area.x, area.bottom() - 1, area.w, 1}, ink(theme.line));
  draw_suggestion_head(card, commands, ui, grid, area);
  const float pitch = (area.w - 2 * grid.margin + kSuggestionGap) / static_cast<float>(grid.columns);
  const auto cell = [&](std::size_t i) {
    const std::size_t row = i / grid.columns;
    return Rect{area.x + grid.margin + pitch * static_cast<float>(i % grid.columns),
                area.y + grid.head + (grid.row + kSuggestionGap) * static_cast<float>(row),
                pitch - kSuggestionGap, grid.row};
  };
  bool has_primary = false;
  for (std::size_t i = 0; i < card.suggestions.size(); ++i) {
    const Card::Suggestion& one = card.suggestions[i];
    const bool is_possible = one.obstacle == nullptr;
    const bool is_next = !one.is_tried && !has_primary;
    has_primary = has_primary || is_next;
    const Words name = "card.try." + digits(i);
    const Rect at = cell(i);
    if (ui.button(at, {name, one.label, is_possible ? "" : one.obstacle, "", Icon::None,
                       is_next && is_possible ? Button::Style::Primary : Button::Style::Plain, is_possible,
                       !is_possible}))
      commands.steer(cmd::ChooseAnswer{i});
    ui.call(Words(one.label) + (one.is_tried ? " (done)" : ""));
    if (one.is_tried)
      draw_tick(ui.list(), {at.right() - (at.w < 200 ? 13.0F : 20.0F), at.center().y}, ink(theme.good));
    if (is_next) ui.set_first_stop(name);
  }
  Rect link = cell(card.suggestions.size());
  if (grid.columns == 1) {
    Column column{ui, true, link.x, link.w, link.y};
    if (lay_out_consequence(card, column)) commands.steer(cmd::CardButton::Next);
    link.y = column.y;
  } else if (card.suggestions.size() > 3) {
    return;
  }
  const char* tour = grid.columns == 1 ? text::kOrTakeTour : text::kOrTakeTourBrief;
  const char* label = card.hint.empty() ? tour : card.hint.c_str();
  // The link's words line up with the title, or with the labels above them.
  const float width = text_width(ui.medium(type::kBody, 0), label);
  link.x += grid.columns == 1 ? -10 : std::round((link.w - width) / 2) - 10;
  if (link_button(ui, link, "card.hint", label)) commands.steer(cmd::CardButton::Hint);
}

}  // namespace raftarium::viz
