// The safety checks: a mark that says whether all hold, the panel of a violation, and a list that explains each check.

#include <algorithm>

#include "viz/drawing/text.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

// "at 2.500 s", or the number of times with the first and last one.
Words seen_in_words(const ViolationView& violation) {
  const Words first = text::seconds(violation.time_us) + " s";
  if (violation.times == 1) return "at " + first;
  return digits(violation.times) + " times, from " + first + " to " + text::seconds(violation.last_us) +
         " s";
}

void go_to_violation(std::uint64_t event, CommandSink& commands) { commands.steer(cmd::SeekEvent{event}); }

constexpr float kPropertyGap = 9;  // px between rows

// The rows of the list from the top. If `draws` is false, only measures them.
struct PropertyList {
  Ui& ui;
  CommandSink& commands;
  float x;
  float room;
  float y;
  bool draws;
  const char* region = "violation.";

  void heading(const char* words) {
    if (draws) draw_text(ui.list(), ui.medium(type::kSmall, ui.theme().muted), {x, y + 9}, words);
    y += 24;
  }

  float words(const Pen& pen, float at_y, std::string_view what) {
    if (draws) draw_wrapped(ui.list(), pen, {x + 24, at_y}, room, what);
    return wrapped_height(pen, room, what);
  }

  // A click goes to the event that broke the property.
  void violation(const ViolationView& violation, std::size_t number) {
    const Theme& theme = ui.theme();
    const Pen why = ui.medium(type::kSmall, theme.bad);
    const Words seen = Words(violation.property) + ", " + seen_in_words(violation);
    const Pen small = ui.regular(type::kSmall, theme.muted);
    const float high = wrapped_height(why, room, violation.why) + 2 + wrapped_height(small, room, seen);
    if (draws) {
      lead_to(violation.event, region + digits(number), {x, y, room + 24, high});
      draw_tick_or_cross(ui, false, {x + 6, y + 8}, ink(theme.bad));
    }
    const float below = y + words(why, y, violation.why) + 2;
    words(small, below, seen);
    y += high + kPropertyGap;
  }

  // If it is broken, a click goes to its first violation.
  void property(const PropertyView& property) {
    const Theme& theme = ui.theme();
    const Pen says = ui.regular(type::kSmall, theme.muted);
    const float high = 17 + wrapped_height(says, room, property.says);
    const Rect row{x, y, room + 24, high};
    const Words name = Words("property.") + property.name;
    if (draws && property.holds) ui.region(name, row);
    if (draws && !property.holds) lead_to(property.event, name, row);
    if (draws) {
      draw_tick_or_cross(ui, property.holds, {x + 6, y + 8}, ink(property.holds ? theme.good : theme.bad));
      draw_text(ui.list(), ui.semibold(type::kSmall, theme.text), {x + 24, y + 8}, property.name);
    }
    words(says, y + 17, property.says);
    y += high + kPropertyGap;
  }

  void lead_to(std::uint64_t event, const Words& name, const Rect& row) {
    const Item it = ui.item(name, row.inset(-6, -3));
    ui.tooltip(text::kToViolation);
    if (it.hovered) fill(ui.list(), row.inset(-6, -3), ink(ui.theme().hover), kCorner);
    if (!it.clicked) return;
    go_to_violation(event, commands);
    ImGui::CloseCurrentPopup();
  }

  void all(const Frame& frame) {
    if (!frame.broken.empty()) heading("Violations, most serious first");
    for (std::size_t i = 0; i < frame.broken.size(); ++i) violation(frame.broken[i], i);
    if (!frame.broken.empty()) heading("All safety checks");
    for (const PropertyView& each : frame.properties) property(each);
  }
};

// The gravest violation as a box that leads to its event. Returns its height.
float draw_gravest(const ViolationView& broken, CommandSink& commands, Ui& ui, Vec2 at, float width) {
  constexpr float kInside = 14;
  const Theme& theme = ui.theme();
  const float room = width - 2 * kInside;
  const Pen title = ui.semibold(type::kLarge, theme.bad);
  const Pen why = ui.regular(type::kBody, theme.text);
  const Pen seen = ui.regular(type::kSmall, theme.muted);
  const Words heading = Words("Violated: ") + broken.property;
  const Words when = "Seen " + seen_in_words(broken) + ". " + text::kToViolation;
  const float why_from = kInside + wrapped_height(title, room - 20, heading) + 8;
  const float when_from = why_from + wrapped_height(why, room, broken.why) + 8;
  const Rect box{at.x, at.y, width, when_from + wrapped_height(seen, room, when) + kInside};
  const Item it = ui.item("properties", box);
  ui.call(heading + ". " + broken.why + " " + when);
  fill(ui.list(), box, ink(blend(theme.panel, theme.bad, it.hovered ? 0.2F : 0.12F)), kCorner);
  outline(ui.list(), box, ink(theme.bad), kCorner, 1.5F);
  draw_tick_or_cross(ui, false, at + Vec2{kInside + 5, kInside + 9}, ink(theme.bad));
  draw_wrapped(ui.list(), title, at + Vec2{kInside + 20, kInside}, room - 20, heading);
  draw_wrapped(ui.list(), why, at + Vec2{kInside, why_from}, room, broken.why);
  draw_wrapped(ui.list(), seen, at + Vec2{kInside, when_from}, room, when);
  ui.region("properties.words", {at.x + kInside, at.y + why_from, room, box.h - why_from - kInside});
  if (it.focused) ui.ring(box);
  if (it.clicked) go_to_violation(broken.event, commands);
  return box.h;
}

// One run says nothing about a changed rule, and the verdict beside it may be "Unsafe".
Words safety_word(const Frame& frame, std::string_view run) {
  return frame.broken.empty() ? Words(run) + (frame.bends_rules ? "so far" : "safe") : Words("violated");
}

}  // namespace

void draw_tick_or_cross(Ui& ui, bool holds, Vec2 at, ImU32 color) {
  if (!holds) return cross(ui.list(), at, 4, color, 2);
  line(ui.list(), at + Vec2{-5, 0}, at + Vec2{-1.5F, 4}, color, 2);
  line(ui.list(), at + Vec2{-1.5F, 4}, at + Vec2{5, -4.5F}, color, 2);
}

float safety_mark_width(const Frame& frame, const Ui& ui, std::string_view run) {
  return text_width(ui.semibold(type::kBody, 0), safety_word(frame, run)) + 42;
}

void draw_safety_mark(const Frame& frame, Selection& selection, Ui& ui, Rect row, std::string_view run) {
  const Theme& theme = ui.theme();
  const bool safe = frame.broken.empty();
  const Pen pen = ui.semibold(type::kBody, safe ? theme.good : theme.bad);
  const bool is_changed = frame.bends_rules;
  const Words word = safety_word(frame, run);
  const Rect mark = row.cut_right(safety_mark_width(frame, ui, run));
  const Item it = ui.item("safety", mark);
  ui.call(safe && is_changed ? Words("No safety violation so far in this run")
          : safe             ? "Safe: all " + digits(frame.properties.size()) + " safety checks hold"
                             : Words("Violated: ") + frame.broken.front().property,
          selection.violation);
  ui.tooltip(safe ? "Every safety check has held after every event. Click to list them."
                  : "Show the violation.");
  if (it.hovered) fill(ui.list(), mark.inset(3, 4), ink(theme.hover), kCorner);
  draw_tick_or_cross(ui, safe, {mark.x + 17, mark.center().y}, pen.color);
  draw_text(ui.list(), pen, {mark.x + 30, mark.center().y}, word);
  if (selection.violation)
    fill(ui.list(), {mark.x + 12, mark.center().y + 11, mark.w - 24, 2}, pen.color, 1);
  if (it.clicked && safe) selection.open_popup = "properties";
  if (it.clicked && !safe) selection.violation = true;
}

void draw_violation(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui,
                    const Rect& area) {
  constexpr float kMargin = 14;
  const Theme& theme = ui.theme();
  fill(ui.list(), area, ink(theme.panel));
  ui.region("panel.properties", area);
  ImGui::SetCursorScreenPos(im(area.min()));
  ImGui::BeginChild("violation", {area.w, area.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  const float x = origin.x + kMargin;
  const float width = area.w - 2 * kMargin;
  float y = origin.y + 8;
  y += draw_gravest(frame.broken.front(), commands, ui, {x, y}, width) + 10;
  Rect row{x, y, width, ui.narrow() ? kTouchTarget : 30};
  if (ui.button(row.cut_left(width / 2 - 3),
                {"properties.story", "Show the story", "The events that led to it.", ""}))
    selection.open(Tab::Story);
  if (ui.button(row.cut_right(width / 2 - 3),
                {"properties.explain", "All safety checks", text::kProperties, ""}))
    selection.open_popup = "properties";
  PropertyList others{ui, commands, x + 4, width - 32, row.bottom() + 14, true, "properties.other."};
  for (const PropertyView& property : frame.properties) {
    if (property.name != frame.broken.front().property) continue;
    others.heading("The property");
    others.y += draw_wrapped(ui.list(), ui.regular(type::kBody, theme.text), {x + 4, others.y}, width - 8,
                             property.says) +
                14;
  }
  if (frame.broken.size() > 1) others.heading("Other violations");
  for (std::size_t i = 1; i < frame.broken.size(); ++i) others.violation(frame.broken[i], i);
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, others.y - origin.y});
  fade_scrolled(area, theme.panel);
  ui.scroll_by_keys("violations", area);
  ImGui::EndChild();
}

void draw_property_list(const Frame& frame, Selection& selection, CommandSink& commands, Ui& ui) {
  const bool asked = selection.open_popup == "properties";
  if (!asked && !ImGui::IsPopupOpen("properties")) return;
  constexpr float kMargin = 22;
  constexpr float kTop = 62;
  const float width = std::min(600.0F, ImGui::GetIO().DisplaySize.x - 16);
  const float room = width - 2 * kMargin - 24;
  PropertyList measured{ui, commands, 0, room, 0, false};
  measured.all(frame);
  const float height = kTop + measured.y + 12;
  if (!ui.open_popup("properties", asked, {}, {width, height}, true)) return;
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  draw_text(ui.list(), ui.semibold(type::kTitle, ui.theme().text), origin + Vec2{kMargin, 30},
            "Safety checks");
  const float target = ui.narrow() ? kTouchTarget : 30;
  const Rect close{origin.x + width - target - 12, origin.y + 14, target, target};
  if (ui.button(close, {"properties.close", "", "Close.", "Esc", Icon::Close, Button::Style::Ghost, true}))
    ImGui::CloseCurrentPopup();
  PropertyList{ui, commands, origin.x + kMargin, room, origin.y + kTop, true}.all(frame);
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, height});
  ui.scroll_by_keys("property.list", {origin.x, close.bottom(), width, height});
  ui.close_popup();
}

}  // namespace raftarium::viz
