// The course's table of contents: Invent Raft, and each chapter with its answers, lessons and exercises.
// The handbook's chapters are listed below them.

#include "classroom/catalog/course.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "classroom/answers/handbook.h"
#include "viz/actions/answer_card.h"
#include "viz/drawing/text.h"
#include "viz/panels/cards/card_parts.h"

namespace raftarium::viz {
namespace {

using classroom::CourseItem;

struct CourseView {
  std::optional<std::size_t> open = 0;  // 0: Invent Raft; otherwise the number of a chapter
};

struct CourseContents {
  const Chrome& chrome;
  Ui& ui;
  std::optional<std::size_t>& open = ui.kept<CourseView>().open;
  const Theme& theme = ui.theme();
  std::optional<cmd::OpenCourseItem> chosen{};

  static const lab::Chapter& chapter_of(std::size_t section) {
    return section == 0 ? classroom::invent_raft() : classroom::chapters()[section - 1];
  }

  static std::vector<CourseItem> items_in(std::size_t section) {
    return section > 0 ? classroom::items_of(chapter_of(section)) : classroom::first_path();
  }

  // The story counts its ten rounds, without its ending and the extra rounds.
  static std::vector<CourseItem> counted_in(std::size_t section) {
    std::vector<CourseItem> items = items_in(section);
    if (section > 0) return items;
    const auto is_finale = [](const CourseItem& item) {
      const lab::Answer& answer = *classroom::find_answer(item.name).answer;
      return answer.run && answer.run->is_finale();
    };
    items.erase(std::ranges::find_if(items, is_finale), items.end());
    return items;
  }

  static bool is_handbook(std::size_t section) { return classroom::is_in_handbook(chapter_of(section)); }

  std::string_view title_of(const CourseItem& item) const {
    if (item.kind == CourseItem::Kind::Answer) return classroom::find_answer(item.name).answer->question;
    for (const ScenarioInfo& info : chrome.scenarios) {
      if (info.is_task() && info.name == item.name) return info.title;
    }
    return item.name;
  }

  // `round`: its number among the story's ten, or 0.
  void draw_item(Column& column, const CourseItem& item, bool on_path, std::size_t round) {
    const bool is_done = chrome.is_done(item.key());
    const Words kind = round > 0 ? "round " + digits(round)
                                 : Words(item.kind == CourseItem::Kind::Lesson     ? "lesson"
                                         : item.kind == CourseItem::Kind::Exercise ? "exercise"
                                                                                   : "");
    const Column::Entry entry =
        column.entry("course." + item.key(),
                     ui.regular(type::kBody + 1, item.name == chrome.scenario ? theme.accent : theme.text),
                     title_of(item), 26, kind.empty() ? 0.0F : 60.0F);
    ui.call(Words(title_of(item)) + (kind.empty() ? "" : ", ") + kind + (is_done ? ", done" : ""));
    const Vec2 sign{entry.area.x + 8, entry.area.center().y};
    is_done ? draw_tick(ui.list(), sign, ink(theme.good))
            : ui.list()->AddCircle(im(sign), 4, ink(theme.muted));
    draw_text(ui.list(), ui.regular(type::kSmall, theme.muted), {entry.area.right(), sign.y}, kind,
              Align::Right);
    if (entry.clicked) chosen = {item, on_path};
  }

  void draw_items(Column& column, std::size_t section) {
    column.gap(6);
    column.paragraph(ui.regular(type::kBody, theme.muted),
                     lab::plain_text(chapter_of(section).introduction), "course.introduction");
    const std::size_t rounds = section == 0 ? counted_in(section).size() : 0;
    for (std::size_t number = 1; const CourseItem& item : items_in(section)) {
      draw_item(column, item, section == 0, number <= rounds ? number : 0);
      ++number;
    }
    column.gap(10);
  }

  // A phone has a section's items under its title, and a wide window beside the list.
  void draw_sections(const Rect& area) {
    ScrolledColumn column(ui, "chapters", area, {14, 4});
    column.target = std::max(column.target, 34.0F);
    for (std::size_t section = 0; section <= classroom::chapters().size(); ++section) {
      const std::vector<CourseItem> items = counted_in(section);
      const auto done = static_cast<std::size_t>(
          std::ranges::count_if(items, [&](const CourseItem& item) { return chrome.is_done(item.key()); }));
      const std::string_view title = chapter_of(section).title;
      const Pen pen = ui.semibold(type::kBody + 1, open == section ? theme.accent : theme.text);
      if (is_handbook(section) && !is_handbook(section - 1)) {
        column.gap(14);
        column.paragraph(ui.semibold(type::kSmall, theme.muted), "Handbook", "course.handbook");
      }
      const Column::Entry entry = column.entry("course.chapter." + digits(section), pen, title, 26, 52);
      if (is_handbook(section)) {
        ui.call(Words("Handbook: ").append(title), open == section);
      } else {
        const Words progress = digits(done) + " of " + digits(items.size());
        ui.call(Words(title) + ", " + progress + " done", open == section);
        const Pen small = ui.regular(type::kSmall, done == items.size() ? theme.good : theme.muted);
        if (section > 0)
          draw_text(ui.list(), small, {entry.area.x + 8, entry.area.center().y}, digits(section),
                    Align::Center);
        draw_text(ui.list(), small, {entry.area.right(), entry.area.center().y}, progress, Align::Right);
      }
      if (entry.clicked) open = ui.narrow() && open == section ? std::nullopt : std::optional(section);
      if (ui.narrow() && open == section) draw_items(column, section);
    }
  }

  // Returns true if the user closes the contents.
  bool draw_head(Rect head) {
    draw_text(ui.list(), ui.semibold(type::kTitle, theme.text), {head.x + 4, head.center().y}, "Course");
    const Rect corner = head.cut_right(head.h);
    head.cut_right(6);
    const std::optional<CourseItem> next = classroom::item_to_continue(chrome.followed);
    const char* label = chrome.followed.empty() ? text::kInventRaft : "Continue";
    if (next && ui.button(head.cut_right(ui.button_width(label)),
                          {"course.path", label, "", "", Icon::None, Button::Style::Primary}))
      chosen = {*next, classroom::is_on_first_path(*next)};
    return ui.button(corner, {"course.close", "", "Close", "Esc", Icon::Close, Button::Style::Ghost});
  }
};

}  // namespace

void draw_course(const Chrome& chrome, Selection& selection, CommandSink& commands, Ui& ui) {
  const Vec2 window = vec(ImGui::GetIO().DisplaySize);
  const Vec2 size{std::min(1000.0F, window.x - 24), std::min(720.0F, window.y - 76)};
  const bool is_asked = selection.open_popup == "course";
  if (!ui.open_popup("course", is_asked, {(window.x - size.x) / 2, 56}, size)) return;
  CourseContents contents{chrome, ui};
  if (is_asked && selection.answer != nullptr && selection.answer->is_built_in() &&
      selection.answer->chapter != &classroom::invent_raft()) {
    contents.open = static_cast<std::size_t>(selection.answer->chapter - classroom::chapters().data()) + 1;
  } else if (is_asked && ui.narrow()) {
    contents.open.reset();
  }
  const Vec2 at = vec(ImGui::GetCursorScreenPos());
  Rect rest = Rect{at.x, at.y, size.x, size.y}.inset(4, 4);
  ui.region("course.contents", rest);
  const bool closes = contents.draw_head(rest.cut_top(56).inset(10, ui.narrow() ? 6 : 11));
  ui.begin_drawing();
  if (classroom::has_chapters()) {
    contents.draw_sections(ui.narrow() ? rest : rest.cut_left(350));
  } else {
    draw_text(ui.list(), ui.regular(type::kBody, ui.theme().muted), rest.center(),
              classroom::kChaptersMissing, Align::Center);
  }
  if (!ui.narrow() && classroom::has_chapters()) {
    fill(ui.list(), {rest.x, rest.y, 1, rest.h - 8}, ink(ui.theme().line));
    ScrolledColumn column(ui, "items", rest, {20, 4});
    contents.draw_items(column, contents.open.value_or(0));
  }
  if (contents.chosen) commands.steer(*contents.chosen);
  if (closes || contents.chosen) ImGui::CloseCurrentPopup();
  ui.close_popup();
}

}  // namespace raftarium::viz
