// The assignment that a teacher is creating: its title, the student ID that it asks for, its size and its link.

#include <algorithm>

#include "viz/drawing/text.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

namespace {

float row_height(const Ui& ui) { return ui.narrow() ? kTouchTarget : 32; }

void draw_practice_note(const Chrome& chrome, const TaskSet& set, Ui& ui, Rect row) {
  const bool has_points = chrome.has_points(set);
  const Pen pen = ui.semibold(type::kSmall, has_points ? ui.theme().muted : ui.theme().warning);
  std::string note = has_points ? "" : "Nothing to submit. ";
  note += std::to_string(set.practice.size()) +
          (set.practice.size() == 1 ? " exercise is practice" : " exercises are practice");
  note += ui.narrow() ? "." : ", because the answer is the same for all students.";
  draw_text(ui.list(), pen, {row.x, row.center().y}, fitted(pen, note, row.w - 8));
  ui.region(has_points ? "set.practice" : "set.warning", row);
}

// Warns if students will have nothing to submit, says which exercises are practice, and offers
// points for turns if a chosen chapter has any.
void draw_points_row(const Chrome& chrome, TaskSet& set, Ui& ui, Rect row) {
  const bool has_turns = std::ranges::any_of(chrome.scenarios, [&](const ScenarioInfo& info) {
    return info.has_turns && set.place(info.name) > 0;
  });
  set.counts_turns = set.counts_turns && has_turns;
  if (has_turns && ui.button(row.cut_right(ui.button_width("Challenges: practice")),
                             {"set.turns", set.counts_turns ? "Challenges: graded" : "Challenges: practice",
                              text::kTurnsTip, "", Icon::None, Button::Style::Plain}))
    set.counts_turns = !set.counts_turns;
  if (!set.practice.empty()) return draw_practice_note(chrome, set, ui, row);
  if (set.names.empty() || chrome.has_points(set)) return;
  const Pen pen = ui.semibold(type::kSmall, ui.theme().warning);
  const char* warning =
      ui.narrow() ? "Nothing to submit."
      : has_turns ? "Students will have nothing to submit. Add an exercise, or grade the challenges."
                  : "Students will have nothing to submit. Add an exercise if you want grades.";
  draw_text(ui.list(), pen, {row.x, row.center().y}, fitted(pen, warning, row.w - 8));
  ui.region("set.warning", row);
}

}  // namespace

float making_set_height(const Ui& ui) {
  return ui.narrow() ? 4 * row_height(ui) + 26 : 2 * row_height(ui) + 20;
}

void draw_making_set(const Chrome& chrome, Selection& selection, CommandSink& commands, Ui& ui, Rect area) {
  const Theme& theme = ui.theme();
  MakingSet& making = selection.gallery.making;
  const std::size_t count = making.set.names.size();
  const float row = row_height(ui);
  line(ui.list(), area.min(), {area.right(), area.y}, ink(theme.line));
  area.cut_top(ui.narrow() ? 6.0F : 10.0F);
  draw_points_row(chrome, making.set, ui, area.cut_top(row));
  area.cut_top(4);
  Rect buttons = ui.narrow() ? area.cut_bottom(row) : area;
  const auto press = [&](const char* name, const char* label, const char* tip, Button::Style style,
                         bool enabled) {
    const Rect at = buttons.cut_right(ui.button_width(label));
    buttons.cut_right(8);
    return ui.button({at.x, at.y, at.w, row}, {name, label, tip, "", Icon::None, style, enabled});
  };
  if (press("set.copy", "Copy link", "", Button::Style::Primary, count > 0 && chrome.can_share))
    commands.steer(cmd::ShareAssignment{});
  if (press("set.clear", "Clear", "", Button::Style::Plain, count > 0)) making = {true};
  if (press("set.leave", "Back", "Back to the gallery.", Button::Style::Ghost, true)) making.on = false;
  if (ui.narrow()) area.cut_bottom(4);
  const char* counting = making.set.counts_first ? "First answer counts" : "Retries count";
  const float widest = ui.button_width("First answer counts");
  Rect toggle = (ui.narrow() ? Rect{area.x, area.bottom() - row, area.w, row} : buttons).cut_right(widest);
  toggle.h = row;
  if (!ui.narrow()) buttons.cut_right(widest + 8);
  if (ui.button(toggle, {"set.count", counting, text::kCountingTip, "", Icon::None, Button::Style::Plain}))
    making.set.counts_first = !making.set.counts_first;

  Rect fields =
      ui.narrow() ? area.cut_top(row) : Rect{buttons.x, buttons.y, std::min(460.0F, 0.7F * buttons.w), row};
  Rect words = area;
  if (ui.narrow()) words.cut_right(widest + 8);
  if (!ui.narrow()) words = {fields.right() + 14, buttons.y, buttons.right() - fields.right() - 14, row};
  const auto write = [&](const Rect& field, const char* name, const char* example, std::string& value) {
    const Written written = ui.text_field(
        field, {name, ui.regular(type::kBody, theme.text), theme.panel, example, false}, value);
    outline(ui.list(), field, ink(written.active ? theme.accent : theme.line), kCorner);
  };
  write(fields.cut_left(0.42F * fields.w), "set.title", text::kSetTitle, making.set.title);
  fields.cut_left(8);
  write(fields, "set.id", text::kSetId, making.set.id);
  const Pen pen = ui.regular(type::kSmall, theme.muted);
  const std::string told = std::to_string(count) + (count == 1 ? " item" : " items");
  draw_text(ui.list(), pen, {words.x, words.center().y}, fitted(pen, told, words.w));
}

}  // namespace raftarium::viz
