// Make an exercise: the goals and questions that this moment offers, the task's words, and the ways to hand it out.

#include <algorithm>
#include <utility>

#include "classroom/exercises/exercise.h"
#include "classroom/making/drafts.h"
#include "viz/actions/maker_choice.h"
#include "viz/drawing/scrolled.h"
#include "viz/drawing/text.h"
#include "viz/panels/dialogs/fields.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {
namespace {

using classroom::Draft;
using MakerWrites = MakerView::Writes;

class MakerPanel {
 public:
  explicit MakerPanel(const DockRoom& room)
      : room_(room),
        ui_(room.ui),
        theme_(room.ui.theme()),
        view_(room.selection.maker),
        drafts_(room.chrome.drafts.get()),
        chosen_(drafts_ != nullptr ? chosen_draft(*drafts_, view_) : nullptr),
        control_(room.ui.narrow() ? kTouchTarget : 34) {}

  // Returns true if the user is done with it.
  bool draw() {
    Rect rest = room_.area;
    const bool has_frame = !ui_.narrow() || view_.is_of_table;  // a phone's tab scrolls as a whole
    if (has_frame) draw_title(rest.cut_top(48).inset(18, 0));
    const Rect foot = rest.cut_bottom(has_frame ? 2 * control_ + 26 : 0);
    if (rest.h < 1) return is_done_;
    draw_scrolled("maker", rest, 0, [&](const Rect& area) {
      column_ = area.inset(14, 0);
      column_.cut_left(4);
      if (!view_.is_of_table) draw_kinds(column_.cut_top(control_));
      draw_body();
      if (!has_frame) draw_buttons(column_.cut_top(2 * control_ + 14).inset(0, 4));
      return column_.y - area.y + 6;
    });
    if (has_frame) draw_buttons(foot.inset(18, 10));
    return is_done_;
  }

 private:
  void draw_title(Rect row) {
    const float side = ui_.narrow() ? kTouchTarget : 28;
    if (ui_.button(row.cut_right(side).inset(0, (row.h - side) / 2),
                   {"maker.close", "", "", "", Icon::Close, Button::Style::Ghost})) {
      is_done_ = true;
      view_.is_open = false;
      room_.selection.close_side();
    }
    ui_.call("Close Make an exercise");
    draw_text(ui_.list(), ui_.semibold(type::kLarge + 2, theme_.text), {row.x, row.center().y},
              "Make an exercise");
  }

  void draw_kinds(Rect row) {
    const float half = row.w / 2;
    for (const bool predicts : {false, true}) {
      if (!draw_tab(ui_, row.cut_left(half), predicts ? "maker.predict" : "maker.reach",
                    predicts ? "Predict" : "Reach a goal", view_.predicts == predicts, type::kBody))
        continue;
      view_.predicts = predicts;
      view_.writes = MakerWrites::Nothing;
    }
  }

  void draw_body() {
    column_.cut_top(8);
    if (drafts_ == nullptr)
      return paragraph("maker.note", "Pause the run at the moment at which students start.", theme_.muted);
    if (!drafts_->problem().empty()) return paragraph("maker.note", drafts_->problem(), theme_.warning);
    const std::vector<Draft>& offered =
        view_.predicts || view_.is_of_table ? drafts_->questions() : drafts_->goals();
    if (offered.empty()) return paragraph("maker.note", "Looking at this moment …", theme_.muted);
    const bool is_long = view_.predicts && !view_.is_of_table;
    // A moment's questions are many and long, so what belongs to the chosen one stands directly below it.
    for (const Draft& draft : offered) {
      draw_draft(draft, static_cast<std::size_t>(&draft - offered.data()));
      if (is_long && &draft == chosen_) draw_chosen();
    }
    if (is_long) return;
    if (!view_.is_of_table) draw_own_goal();
    if (chosen_ != nullptr) draw_chosen();
  }

  void draw_draft(const Draft& draft, std::size_t index) {
    using enum Draft::Verdict;
    const bool is_chosen = &draft == chosen_;
    const Pen pen = is_chosen && !draft.question ? ui_.semibold(type::kBody, theme_.text)
                                                 : ui_.regular(type::kBody, theme_.text);
    const Pen brief = ui_.regular(type::kBody, draft.verdict == Possible     ? theme_.good
                                               : draft.verdict == Impossible ? theme_.warning
                                                                             : theme_.muted);
    const float room = column_.w - 30 - text_width(brief, draft.brief) - 8;
    const float height = wrapped_height(pen, room, draft.label);
    const Rect row = column_.cut_top(std::max(control_, height + 12));
    const Item it = ui_.item("maker.draft." + digits(index), row);
    ui_.call(Words(draft.label) + (draft.brief.empty() ? "" : ": ") + draft.brief, is_chosen);
    if (it.clicked) view_.chosen = draft.label;
    if (is_chosen || it.hovered)
      fill(ui_.list(), row.inset(-6, 1), ink(it.hovered ? theme_.hover : theme_.raised), kCorner);
    const Vec2 dot{row.x + 9, row.center().y};
    ui_.list()->AddCircle(im(dot), 7, ink(is_chosen ? theme_.accent : theme_.muted), 0, 1.5F);
    if (is_chosen) ui_.list()->AddCircleFilled(im(dot), 3.5F, ink(theme_.accent));
    draw_wrapped(ui_.list(), pen, {row.x + 26, row.center().y - height / 2}, room, draft.label);
    draw_text(ui_.list(), brief, {row.right() - 2, row.center().y}, draft.brief, Align::Right);
  }

  void draw_own_goal() {
    Rect row = column_.cut_top(control_);
    if (view_.writes != MakerWrites::Goal) {
      row.cut_left(16);
      if (link(row, "maker.other", "Another goal …")) begin_writing(MakerWrites::Goal, view_.typed);
    } else if (write(row.inset(0, 2), "maker.goal", "Goal", "S3 leads, entry 2 is lost, two leaders …") &&
               !view_.text.empty()) {
      view_.chosen = view_.typed = view_.text;
    }
  }

  void draw_chosen() {
    const Draft& draft = *chosen_;
    column_.cut_top(4);
    if (!draft.detail.empty())
      paragraph("maker.detail", draft.detail, draft.is_ready() ? theme_.text : theme_.warning);
    if (draft.verdict == Draft::Verdict::Possible || room_.chrome.shows_solution) {
      Rect row = column_.cut_top(ui_.narrow() ? control_ : 26).inset(-10, 0);
      if (link(row, "maker.solution",
               room_.chrome.shows_solution ? "Back to the start" : "Watch a solution"))
        room_.commands.steer(cmd::MakeExercise::WatchSolution);
    }
    if (!draft.is_ready()) return;
    draw_wording(draft);
    paragraph("maker.fairness", draft.fairness, theme_.muted);
  }

  void draw_wording(const Draft& draft) {
    const auto found = view_.wordings.find(draft.label);
    const MakerView::Wording* wording = found == view_.wordings.end() ? nullptr : &found->second;
    const std::string& task = wording != nullptr && !wording->task.empty() ? wording->task : draft.task;
    column_.cut_top(6);
    if (draw_text_box("maker.task", draft.question ? "Question" : "Task", task, MakerWrites::Task, 0))
      wording_of(draft, view_).task = view_.text;
    const std::vector<std::string>& written = wording != nullptr ? wording->hints : draft.hints;
    const std::size_t hints = written.size();
    const bool adds = view_.writes == MakerWrites::Hint && view_.hint == hints;
    for (std::size_t i = 0; i < hints + (adds ? 1 : 0); ++i) {
      if (!draw_text_box("maker.hint." + digits(i), "Hint " + digits(i + 1),
                         i < hints ? std::string_view(written[i]) : "", MakerWrites::Hint, i))
        continue;
      std::vector<std::string>& all = wording_of(draft, view_).hints;
      all.resize(std::max(all.size(), i + 1));
      all[i] = view_.text;
      std::erase(all, "");
      return;
    }
    if (hints == classroom::kMaxExerciseHints || adds) return;
    Rect row = column_.cut_top(ui_.narrow() ? control_ : 28).inset(-10, 0);
    if (link(row, "maker.add_hint", "Add a hint")) begin_writing(MakerWrites::Hint, "", hints);
  }

  // A click turns the box into a field. That has one line, so the whole text stays in sight below it. Returns true when
  // the user has finished.
  bool draw_text_box(const Words& name, const Words& label, std::string_view text, MakerWrites what,
                     std::size_t hint) {
    const Pen pen = ui_.regular(type::kBody, theme_.text);
    draw_text(ui_.list(), ui_.medium(type::kBody, theme_.muted),
              {column_.x, column_.cut_top(22).center().y}, label);
    const bool is_written = view_.writes == what && view_.hint == hint;
    if (is_written) {
      const bool is_done = write(column_.cut_top(control_), name + ".field", label, "");
      column_.cut_top(4);
      if (text_width(pen, view_.text) > column_.w - 20) paragraph(name, view_.text, theme_.muted);
      return is_done;
    }
    const Rect box = column_.cut_top(std::max(control_, wrapped_height(pen, column_.w - 20, text) + 16));
    const Item it = ui_.item(name, box);
    ui_.call("Reword: " + Words(text));
    fill(ui_.list(), box, ink(theme_.ground), kCorner);
    outline(ui_.list(), box, ink(it.hovered ? theme_.accent : theme_.line), kCorner);
    draw_wrapped(ui_.list(), pen, {box.x + 10, box.y + 8}, box.w - 20, text);
    column_.cut_top(4);
    if (it.clicked) begin_writing(what, std::string(text), hint);
    return false;
  }

  void draw_buttons(Rect area) {
    const bool is_ready = chosen_ != nullptr && chosen_->is_ready();
    const auto press = [&](const Rect& at, const char* name, const char* label, cmd::MakeExercise command) {
      const Button::Style style =
          command == cmd::MakeExercise::Assign ? Button::Style::Primary : Button::Style::Plain;
      if (ui_.button(at, {name, label, "", "", Icon::None, style, is_ready})) {
        room_.commands.steer(command);
        is_done_ = command != cmd::MakeExercise::Save;
      }
    };
    Rect first = area.cut_top(control_);
    if (room_.chrome.can_export) {
      press(first.cut_right(ui_.button_width("Save file")), "maker.save", "Save file",
            cmd::MakeExercise::Save);
      first.cut_right(6);
    }
    press(first, "maker.try", "Try it as a student", cmd::MakeExercise::Try);
    Rect row = area.cut_bottom(control_);
    press(row.cut_left(row.w / 2 - 3), "maker.link", "Copy link", cmd::MakeExercise::CopyLink);
    row.cut_left(6);
    press(row, "maker.assign", "Add to assignment", cmd::MakeExercise::Assign);
  }

  bool link(Rect& row, const char* name, const char* words) {
    Rect at = row.cut_left(text_width(ui_.medium(type::kBody, 0), words) + 20);
    return link_button(ui_, at, name, words);
  }

  void paragraph(std::string_view name, std::string_view text, Rgb color) {
    const Pen pen = ui_.regular(type::kBody, color);
    const Rect area = column_.cut_top(wrapped_height(pen, column_.w, text));
    draw_wrapped(ui_.list(), pen, area.min(), area.w, text);
    ui_.item(name, area, false);
    ui_.call(text);
    column_.cut_top(6);
  }

  void begin_writing(MakerWrites what, std::string text, std::size_t hint = 0) {
    view_.writes = what;
    view_.hint = hint;
    view_.text = std::move(text);
    view_.takes_keyboard = true;
  }

  // Returns true when the user has finished.
  bool write(const Rect& area, std::string_view name, std::string_view label, const char* hint) {
    const Written written = keyboard_field(ui_, area,
                                           {name, ui_.regular(type::kBody, theme_.text), theme_.ground,
                                            hint, std::exchange(view_.takes_keyboard, false), label},
                                           view_.text);
    if (!written.entered && !written.left) return false;
    view_.writes = MakerWrites::Nothing;
    ui_.clear_focus();
    return true;
  }

  const DockRoom& room_;
  Ui& ui_;
  const Theme& theme_;
  MakerView& view_;
  const classroom::Drafts* drafts_;  // may be null
  const Draft* chosen_;              // the same
  float control_;                    // px of height
  bool is_done_ = false;
  Rect column_;  // what is left of the scrolled area
};

}  // namespace

void draw_maker_dialog(const DockRoom& room) {
  Ui& ui = room.ui;
  if (!ui.open_popup("maker", room.selection.open_popup == "maker", {}, {520, 620}, true)) return;
  const Vec2 corner = vec(ImGui::GetCursorScreenPos());
  DockRoom inside = room;
  inside.area = {corner.x, corner.y, ImGui::GetWindowWidth(), ImGui::GetWindowHeight()};
  ui.region("panel.maker", inside.area);
  if (MakerPanel(inside).draw()) ImGui::CloseCurrentPopup();
  ui.close_popup();
}

void draw_maker(const DockRoom& room) {
  fill(room.ui.list(), room.area, ink(room.ui.theme().panel));
  room.ui.region("panel.maker", room.area);
  MakerPanel(room).draw();
}

}  // namespace raftarium::viz
