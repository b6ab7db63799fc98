// The controls of the player that answers, lessons and exercises share.

#include <algorithm>

#include "viz/actions/answer_card.h"
#include "viz/drawing/text.h"
#include "viz/panels/cards/card_parts.h"

namespace raftarium::viz {
namespace {

// A phone's dots are too close together for a finger, so they only show the progress.
void draw_step_dots(const Card& card, CommandSink& commands, Ui& ui, Rect row) {
  const Theme& theme = ui.theme();
  const float each = ui.narrow() ? 11 : 26;
  if (each * static_cast<float>(card.steps) > row.w) return;
  for (std::size_t i = 0; i < card.steps; ++i) {
    const Rect box = row.cut_left(each);
    const Item it = ui.narrow() ? Item() : ui.item("card.step." + digits(i + 1), box, false);
    if (!ui.narrow()) ui.call("Step " + digits(i + 1), i == card.step);
    if (it.clicked) commands.steer(cmd::GoToStep{i});
    const Rgb tone = i != card.step && !it.hovered ? theme.muted : card.harms ? theme.bad : theme.accent;
    ui.list()->AddCircleFilled(im(box.center()), ui.narrow() ? 3.5F : 5.5F,
                               ink(tone, i > card.step ? 0.35F : 1.0F));
  }
}

}  // namespace

bool measures_first(const Card& card) {
  return !card.measure.empty() && (card.shape != Card::Shape::Task || !card.is_good);
}

// Labels of a fixed width come first, so that no button moves when another one changes.
void draw_card_buttons(const Card& card, CommandSink& commands, Ui& ui, Rect& row, bool is_bar,
                       bool* reads) {
  using Style = Button::Style;
  const auto press = [&](const Rect& at, const Button& button, cmd::CardButton which) {
    if (ui.button(at, button)) commands.steer(which);
  };
  const auto place = [&](std::string_view label, float more = 0) {
    const Rect at = row.cut_left(std::min(row.w, ui.button_width(label) + more));
    row.cut_left(std::min(row.w, 6.0F));
    return at;
  };
  const bool is_task = card.shape == Card::Shape::Task;
  const bool is_slide = card.shape == Card::Shape::Slide || card.steps > 0 || (is_task && is_bar);
  const bool has_back = !card.back.empty();
  const char* first = is_bar ? text::kStartAgain : has_back ? card.back.c_str() : text::kCardBack;
  const Rect back = has_back || is_slide ? place(first) : Rect{};
  Rect hint = is_task && !is_bar ? place(text::kSubmit) : Rect{};
  const float slack = std::max(0.0F, ui.button_width("Now break the rule") - ui.button_width(card.button));
  const Rect fixed = (card.shape == Card::Shape::Step && !card.button.empty()) || (is_task && is_bar)
                         ? place(card.button, slack)
                         : Rect{};
  if (reads != nullptr) {
    *reads = ui.button(fixed, {"card.next", "Read the answer", "", "", Icon::None, Style::Primary});
  } else if (!card.button.empty()) {
    press(fixed.empty() ? place(card.button, 12) : fixed,
          {"card.next", card.button, "", "Enter", Icon::None,
           card.busy || measures_first(card) ? Style::Plain : Style::Primary, !card.busy, card.busy},
          cmd::CardButton::Next);
  } else if (is_task && is_bar) {
    ui.button(fixed, {"card.later", text::kNext, "", "", Icon::None, Style::Plain, false});
  }
  if (!is_task || is_bar) hint = place(card.hint, card.button.empty() ? 12 : 0);
  if (!card.hint.empty()) press(hint, {"card.hint", card.hint, "", ""}, cmd::CardButton::Hint);
  if (has_back) {
    press(back, {"card.back", card.back, "", ""}, cmd::CardButton::Back);
  } else if (is_slide) {
    ui.button(back, {"card.first", text::kCardBack, "", "", Icon::None, Style::Plain, false});
  }
}

void draw_step_bar(const DockRoom& room, const Layout& layout) {
  const auto& [frame, chrome, selection, commands, ui, area] = room;
  const Card& card = *chrome.card;
  const bool is_answer = card.shape == Card::Shape::Step;
  const bool has_run = !layout.stage.empty();
  is_answer&& has_run ? fill(ui.list(), area, ink(ui.theme().panel)) : draw_tabs_ground(ui, area);
  ui.region("panel.steps", area);
  ui.begin_drawing();
  Rect row = area.inset(ui.narrow() ? 8 : 18, ui.narrow() ? 6 : 9);
  if (is_answer) ui.set_first_stop("card.next");
  if (is_answer && !has_run) row.cut_left(layout.answer.x);
  // A phone shows the answer's text instead of its run: on demand, and after the last step.
  const bool is_at_end = card.finishes && card.steps > 0;
  if (is_answer && !has_run && !card.title.empty()) {
    if (ui.button(row.cut_left(is_at_end ? row.w / 2 - 3 : row.w),
                  {"answer.run", "Back to the run", "", ""}))
      selection.dock.high = false;
    if (is_at_end && ui.button(row.cut_right(row.w - 6),
                               {"card.next", card.button, "", "Enter", Icon::None, Button::Style::Primary}))
      commands.steer(cmd::CardButton::Next);
    return;
  }
  const Demonstration* shown =
      is_answer && selection.answer->demonstration ? &*selection.answer->demonstration : nullptr;
  ui.set_each_alone(!is_answer);
  draw_card_buttons(
      card, commands, ui, row, !ui.narrow(),
      is_answer && is_at_end && ui.narrow() && shown == nullptr ? &selection.dock.high : nullptr);
  if (!card.leave.empty() && ui.find_region("card.leave") == nullptr &&
      ui.button(row.cut_right(ui.button_width(card.leave)),
                {"card.leave", card.leave, "", "", Icon::None, Button::Style::Ghost}))
    commands.steer(cmd::CardButton::Leave);
  ui.set_each_alone(false);
  // At a stop, the main button plays on.
  const bool is_on_course = is_answer ? card.steps > 0 : !card.line.empty();
  const bool plays = shown != nullptr ? !shown->is_paused : chrome.playing;
  const bool can_pause = plays || !is_on_course || (shown != nullptr && !card.finishes);
  if (layout.transport.empty() && has_run && row.w >= row.h && can_pause) {
    const char* name = plays ? "Pause" : "Play";
    if (ui.button(row.cut_right(row.h), {"transport.play", "", name, "Space",
                                         plays ? Icon::Pause : Icon::Play, Button::Style::Ghost}))
      commands.steer(cmd::TogglePlay{});
    ui.call(name);
  }
  if (!ui.narrow()) row.cut_left(std::clamp(area.x + 380 - row.x, 0.0F, row.w));
  draw_step_dots(card, commands, ui, row);
}

}  // namespace raftarium::viz
