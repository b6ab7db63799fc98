// The first screen: what Raft is for, the ways in, the search, and a running cluster with a caption.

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

struct WayIn {
  const char* name;
  std::string_view title;
  std::string_view line;
  Steering command;
};

// A low one has no room for its line.
void draw_way_in(const WayIn& way, bool is_first, CommandSink& commands, Ui& ui, const Rect& box) {
  const Theme& theme = ui.theme();
  const Item it = ui.item(way.name, box);
  ui.call(way.title);
  const Rgb ground = is_first ? theme.accent : theme.raised;
  fill(ui.list(), box, ink(it.hovered ? blend(ground, theme.text, 0.1F) : ground), 2 * kCorner);
  if (!is_first) outline(ui.list(), box, ink(theme.line), 2 * kCorner);
  const bool is_large = box.h >= 68;
  Rect rest = box.inset(is_large ? 22 : 14, 0);
  const Pen title =
      ui.semibold(is_large ? type::kLarge + 2 : type::kLarge, is_first ? theme.on_accent : theme.text);
  const Pen small =
      ui.regular(is_large ? type::kBody : type::kSmall, is_first ? theme.on_accent : theme.muted);
  if (is_large) draw_text(ui.list(), title, rest.cut_right(20).center(), "→", Align::Center);
  const bool has_line = box.h >= 52 && !way.line.empty();
  const float apart = !has_line ? 0.0F : is_large ? 13.0F : 10.0F;
  draw_text(ui.list(), title, {rest.x, box.center().y - apart}, way.title);
  const Words line = has_line ? fitted(small, way.line, rest.w) : Words();
  draw_text(ui.list(), small, {rest.x, box.center().y + apart + 1}, line);
  if (line != way.line) ui.tooltip(way.line);
  if (it.focused) ui.ring(box);
  if (it.clicked) commands.steer(way.command);
}

// Cuts the heading off the top of `rest`.
void draw_purpose(const Card& card, const Pen& pen, Ui& ui, Rect& rest) {
  const Rect heading = rest.cut_top(std::round(pen.size * 2.4F));
  draw_text(ui.list(), pen, {heading.x, heading.y + heading.h * 0.25F}, card.title);
  Pen dare = pen;
  dare.color = ink(ui.theme().good);
  draw_text(ui.list(), dare, {heading.x, heading.y + heading.h * 0.75F}, "Try to break it.");
  ui.region("welcome.purpose", heading);
  ui.read(Words(card.title) + " Try to break it.", Listed::Role::Heading);
}

// Cuts the heading and the choices off the top of `rest`. In a column they are centred vertically.
void draw_choices(const Card& card, Selection& selection, CommandSink& commands, Ui& ui, Rect& rest,
                  bool is_column) {
  constexpr const char* kAbout =
      "Five servers keep copies of one database, even when some of them fail. "
      "Kubernetes, etcd and Consul depend on it.";
  Passing<WayIn> ways;
  if (card.button != card.leave)
    ways.push_back({"card.next", card.button, card.verdict, cmd::CardButton::Next});
  ways.push_back({"card.leave", card.leave, "Crash the leader, cut the network, step through time.",
                  cmd::CardButton::Leave});
  ways.push_back({"welcome.break", "Can you break Raft?", "Try to lose a write. Then switch off one rule.",
                  cmd::ChooseAnswer{0}});
  ways.push_back({"welcome.invent", text::kInventRaft,
                  "Start with one server, and discover each rule yourself.", cmd::ChooseAnswer{1}});
  const auto count = static_cast<float>(ways.size());
  const bool is_roomy = is_column && rest.h >= 520;
  Pen title = ui.semibold(36, ui.theme().text);
  title = ui.semibold(
      std::min(is_roomy ? 40.0F : 24.0F, std::floor(36 * (rest.w - 4) / text_width(title, card.title))),
      ui.theme().text);
  const Pen about = ui.regular(type::kLarge, ui.theme().text);
  const float about_height = is_roomy ? wrapped_height(about, rest.w, kAbout) + 36 : 6;
  const float words = std::round(title.size * 2.4F) + about_height + kTouchTarget;
  const float gap = is_roomy ? 12 : 6;
  const float room = is_column ? rest.h : rest.h * 0.48F;
  const float each =
      std::clamp(std::floor((room - words) / count) - gap, kTouchTarget, is_roomy ? 76.0F : 52.0F);
  if (is_column) rest.cut_top(std::max(0.0F, std::floor((rest.h - words - count * (each + gap)) * 0.4F)));
  draw_purpose(card, title, ui, rest);
  const Rect below = rest.cut_top(about_height);
  if (is_roomy) draw_wrapped(ui.list(), about, {below.x, below.y + 10}, below.w, kAbout);
  ui.read(kAbout);
  for (const WayIn& way : ways) {
    Rect box = rest.cut_top(each);
    box.w = std::min(box.w, 480.0F);
    draw_way_in(way, &way == &ways.front(), commands, ui, box);
    rest.cut_top(gap);
  }
  Rect links = rest.cut_top(kTouchTarget);
  if (link_button(ui, links, "course", "Course")) selection.wanted_popup = "course";
  if (link_button(ui, links, "ask_raft", "Ask about Raft")) selection.wanted_popup = "ask_raft";
  ui.set_first_stop(ways.front().name);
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
  const bool is_beside = window.w > window.h;
  const float margin = ui.narrow() ? 16 : std::floor(window.w * 0.04F);
  Rect column = (is_beside ? rest.cut_left(std::floor(window.w * 0.47F)) : rest).inset(margin, 0);
  draw_brand(ui, {column.x, column.cut_top(ui.narrow() ? 40 : 52).center().y}, Align::Left);
  ui.begin_area(Area::Card);
  ui.set_each_alone(true);
  draw_choices(*chrome.card, selection, commands, ui, column, is_beside);
  ui.set_each_alone(false);
  if (!is_beside) rest.cut_top(column.y - rest.y);
  if (is_beside) rest = rest.inset(0, std::max(0.0F, std::floor((rest.h - rest.w * 1.05F) / 2)));
  rest = rest.inset(std::max(0.0F, (rest.w - rest.h * kWidestStage) / 2), 0);
  ui.begin_area(Area::Transport);
  draw_welcome_caption(chrome, commands, ui, rest.cut_bottom(rest.h > 480 ? 72 : 60).inset(12, 0));
  ui.begin_area(Area::Stage);
  draw_stage(frame, selection, commands, ui, rest, {.aligns_logs = false});
  draw_notice(chrome, ui, rest);
  // A click on a server asks for the inspector. The keyboard's focus selects servers too, but only passes by.
  if (ImGui::IsMouseReleased(ImGuiMouseButton_Left) && selection.subject() != Subject{} &&
      !ui.popup_is_open() && rest.contains(vec(ImGui::GetIO().MousePos)))
    commands.steer(cmd::CardButton::Leave);
}

}  // namespace raftarium::viz
