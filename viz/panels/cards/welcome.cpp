// The first visit: one line about Raft's purpose, two choices, the search, and a running cluster with a caption.

#include <algorithm>
#include <cmath>

#include "viz/drawing/text.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

// Breaks the text into the fewest lines of about equal length, and centres each. Returns their height. Only measures
// if `list` is null.
float centred_lines(ImDrawList* list, const Pen& pen, const Rect& area, std::string_view words) {
  const float whole = text_width(pen, words);
  const float even = whole / std::ceil(whole / area.w);
  const float height = std::round(pen.size * 1.08F);
  float y = area.y;
  for (; !words.empty(); y += height) {
    std::size_t end = 0;
    while (end < words.size() && text_width(pen, words.substr(0, end)) < even - pen.size) {
      const std::size_t next = std::min(words.find(' ', end + 1), words.size());
      if (end > 0 && text_width(pen, words.substr(0, next)) > area.w) break;
      end = next;
    }
    if (end == 0 || text_width(pen, words) <= area.w) end = words.size();
    if (list != nullptr)
      draw_text(list, pen, {area.center().x, y + height / 2}, words.substr(0, end), Align::Center);
    words.remove_prefix(std::min(end + 1, words.size()));
  }
  return y - area.y;
}

// Cuts the choices and the search off the top of `rest`. They share a row if it is wide enough.
void draw_choices(const Card& card, Selection& selection, CommandSink& commands, Ui& ui, Rect& rest) {
  constexpr float kBetween = 10;
  constexpr float kCourseWidth = 104;
  constexpr float kAskWidth = kCourseWidth + kBetween + kAskButtonWidth + 32;  // with the course
  Rect row = rest.cut_top(kTouchTarget).inset(8, 0);
  const float tour = ui.button_width(card.button);
  const float play = ui.button_width(card.leave);
  const float more = std::min(28.0F, (row.w - tour - play - kBetween) / 2);
  const float both = tour + play + 2 * more + kBetween;
  const bool is_one_row = both + kBetween + kAskWidth <= row.w;
  row.cut_left((row.w - both - (is_one_row ? kBetween + kAskWidth : 0)) / 2);
  if (ui.button(row.cut_left(tour + more),
                {"card.next", card.button, "", "Enter", Icon::None, Button::Style::Primary}))
    commands.steer(cmd::CardButton::Next);
  row.cut_left(kBetween);
  if (ui.button(row.cut_left(play + more), {"card.leave", card.leave, "", ""}))
    commands.steer(cmd::CardButton::Leave);
  row.cut_left(kBetween);
  if (!is_one_row) {
    rest.cut_top(8);
    row = rest.cut_top(kTouchTarget).inset((rest.w - both) / 2, 0);
  }
  if (is_one_row) row.w = kAskWidth;
  if (ui.button(row.cut_left(kCourseWidth), {"course", "Course", "", ""}))
    selection.wanted_popup = "course";
  row.cut_left(kBetween);
  if (draw_ask_button(ui, row, "ask_raft")) selection.wanted_popup = "ask_raft";
  ui.set_first_stop("card.next");
}

// Cuts the heading and the choices off the top of `rest`. In a column they are centred vertically.
void draw_heading(const Card& card, Selection& selection, CommandSink& commands, Ui& ui, Rect& rest,
                  bool is_column) {
  const Theme& theme = ui.theme();
  const bool is_roomy = rest.h >= 640;
  const Rect text = rest.inset(16, 0);
  const Pen pen = ui.semibold(std::clamp(text.w / 42, type::kTitle, 36.0F), theme.text);
  const float lines = centred_lines(nullptr, pen, text, card.title);
  rest.cut_top(is_column ? (rest.h - lines - 150) / 2 : is_roomy ? rest.h * 0.03F : 8);
  draw_brand(ui, rest.cut_top(32).center(), Align::Center);
  rest.cut_top(is_roomy ? 12 : 4);
  const Rect heading = rest.cut_top(lines).inset(16, 0);
  centred_lines(ui.list(), pen, heading, card.title);
  ui.region("welcome.purpose", heading);
  ui.read(card.title, Listed::Role::Heading);
  rest.cut_top(is_roomy ? 18 : 10);
  draw_choices(card, selection, commands, ui, rest);
  rest.cut_top(is_roomy ? 16 : 4);
}

void draw_welcome_caption(const Chrome& chrome, CommandSink& commands, Ui& ui, Rect row) {
  const Card& card = *chrome.card;
  const Pen pen = ui.medium(ui.narrow() ? type::kLarge : type::kTitle, ui.theme().text);
  const float width = chrome.playing ? kTouchTarget : ui.button_width("Play") + 20;
  const Rect button = row.cut_left(width).inset(0, (row.h - kTouchTarget) / 2);
  const Button pause{"transport.play", "", text::kPause, "Space", Icon::Pause, Button::Style::Ghost};
  if (ui.button(button, chrome.playing ? pause : Button{"transport.play", "Play", "", "Space"}))
    commands.steer(cmd::TogglePlay{});
  ui.call(chrome.playing ? "Pause" : "Play");
  row.cut_left(8);
  if (!ui.narrow()) row.cut_right(width + 8);
  const float height = centred_lines(nullptr, pen, row, card.line);
  const Rect lines = row.inset(0, (row.h - height) / 2);
  centred_lines(ui.list(), pen, lines, card.line);
  ui.region("welcome.caption", lines);
  ui.read(card.line);
}

}  // namespace

void draw_brand(Ui& ui, Vec2 at, Align align) {
  constexpr float kMark = 13;
  const Pen name = ui.semibold(type::kLarge, ui.theme().text);
  if (align == Align::Center) at.x -= (2 * kMark + 8 + text_width(name, "Raftarium")) / 2;
  draw_mark(ui, at + Vec2{kMark, 0}, kMark);
  draw_text(ui.list(), name, at + Vec2{2 * kMark + 8, 0}, "Raftarium");
}

void draw_welcome(const Frame& frame, const Chrome& chrome, Selection& selection, CommandSink& commands,
                  Ui& ui, const Rect& window) {
  constexpr float kWidestStage = 1.5F;  // times its height, so that the client stays near the servers
  fill(ui.list(), window, ink(ui.theme().ground));
  Rect rest = window;
  const bool is_low = lies({window.w, window.h});
  Rect column = is_low ? rest.cut_left(window.w * 0.44F) : Rect{};
  ui.begin_area(Area::Card);
  ui.set_each_alone(true);
  draw_heading(*chrome.card, selection, commands, ui, is_low ? column : rest, is_low);
  ui.set_each_alone(false);
  rest = rest.inset(std::max(0.0F, (rest.w - rest.h * kWidestStage) / 2), 0);
  ui.begin_area(Area::Transport);
  draw_welcome_caption(chrome, commands, ui, rest.cut_bottom(rest.h > 480 ? 72 : 60).inset(12, 0));
  ui.begin_area(Area::Stage);
  draw_stage(frame, selection, commands, ui, rest);
  draw_notice(chrome, ui, rest);
  // A click on a server asks for the inspector. The keyboard's focus selects servers too, but only passes by.
  if (ImGui::IsMouseReleased(ImGuiMouseButton_Left) && selection.subject() != Subject{} &&
      rest.contains(vec(ImGui::GetIO().MousePos)))
    commands.steer(cmd::CardButton::Leave);
}

}  // namespace raftarium::viz
