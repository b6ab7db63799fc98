// The first visit: one line about Raft's purpose, the ways in, the search, and a running cluster with a caption.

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

// Cuts two rows off the top of `rest`: the course with a line about it, and the other ways in.
void draw_choices(const Card& card, Selection& selection, CommandSink& commands, Ui& ui, Rect& rest) {
  constexpr float kBetween = 8;
  const Pen small = ui.regular(type::kBody, ui.theme().muted);
  Rect row = rest.cut_top(kTouchTarget);
  if (ui.button(row.inset(std::max(8.0F, (row.w - 240) / 2), 0),
                {"card.next", card.button, "", "Enter", Icon::None, Button::Style::Primary}))
    commands.steer(cmd::CardButton::Next);
  row = rest.cut_top(28).inset(8, 0);
  draw_text(ui.list(), small, row.center(), fitted(small, card.verdict, row.w), Align::Center);
  ui.region("welcome.next", row);
  ui.read(card.verdict);
  const float ask = rest.w < 560 ? kTouchTarget : kAskButtonWidth + 16;
  const auto width_of = [&](std::string_view label) { return ui.button_width(label) + 12; };
  row = rest.cut_top(ui.narrow() ? kTouchTarget : 36);
  row.cut_left((row.w - width_of(card.leave) - width_of("Course") - ask - 2 * kBetween) / 2);
  const auto offer = [&](const char* name, std::string_view label) {
    const bool is_pressed = ui.button(row.cut_left(width_of(label)), {name, label, "", ""});
    row.cut_left(kBetween);
    return is_pressed;
  };
  if (offer("card.leave", card.leave)) commands.steer(cmd::CardButton::Leave);
  if (offer("course", "Course")) selection.wanted_popup = "course";
  if (draw_ask_button(ui, row.cut_left(ask), "ask_raft")) selection.wanted_popup = "ask_raft";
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
  rest.cut_top(is_column ? (rest.h - lines - 180) / 2 : is_roomy ? rest.h * 0.03F : 8);
  draw_brand(ui, rest.cut_top(32).center(), Align::Center);
  rest.cut_top(is_roomy ? 12 : 4);
  const Rect heading = rest.cut_top(lines).inset(16, 0);
  centred_lines(ui.list(), pen, heading, card.title);
  ui.region("welcome.purpose", heading);
  ui.read(card.title, Listed::Role::Heading);
  rest.cut_top(is_roomy ? 14 : 8);
  draw_choices(card, selection, commands, ui, rest);
  rest.cut_top(is_roomy ? 6 : 2);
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
  draw_stage(frame, selection, commands, ui, rest, {.aligns_logs = false});
  draw_notice(chrome, ui, rest);
  // A click on a server asks for the inspector. The keyboard's focus selects servers too, but only passes by.
  if (ImGui::IsMouseReleased(ImGuiMouseButton_Left) && selection.subject() != Subject{} &&
      rest.contains(vec(ImGui::GetIO().MousePos)))
    commands.steer(cmd::CardButton::Leave);
}

}  // namespace raftarium::viz
