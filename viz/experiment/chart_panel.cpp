// The chart of an experiment: a row of dots for each variant, and a callout at the dot under the pointer.

#include <algorithm>
#include <cmath>
#include <vector>

#include "measure/numbers.h"
#include "viz/experiment/experiment_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kChartHead = 20;  // the headings of the figures
constexpr float kAxisHeight = 26;
constexpr float kFigureWidth = 78;
constexpr float kNarrowLabel = 24;  // a narrow window has the label and the figures above the dots
constexpr float kHighestRow = 190;

// The rows on the screen: all, or the one that the slider has chosen.
struct ShownRows {
  std::size_t first = 0;
  std::size_t count = 0;
};
ShownRows shown_rows(const Study& study) {
  return study.experiment().slider.empty() ? ShownRows{0, study.plan().rows.size()}
                                           : ShownRows{study.row(), 1};
}

bool has_notes(const measure::Plan& plan) {
  return std::ranges::any_of(plan.rows, [](const measure::Row& row) { return !row.note.empty(); });
}

float least_row_height(const StudyRoom& room) {
  if (shown_rows(room.study).count == 1) return 150;
  return !room.ui.narrow() ? 42 : kNarrowLabel + 60;
}

struct ChartPlaces {
  float left = 0;  // of the axis
  float scale = 0;
  float x(int place) const { return left + scale * static_cast<float>(place); }
  Vec2 of(const measure::Dot& dot, const Rect& lane) const {
    return {x(dot.x), lane.center().y + lane.h * 0.4F * static_cast<float>(dot.y) / measure::kRowEdge};
  }
};

// The second line of a row's label: its note, or else what the label is a value of.
std::string_view second_line(const measure::Row& row) { return row.note.empty() ? row.detail : row.note; }

Pen row_label_pen(const StudyRoom& room, Rgb color) {
  const bool is_large = !room.ui.narrow() && shown_rows(room.study).count <= 4;
  return room.ui.semibold(is_large ? type::kLarge + 1 : type::kBody, color);
}

float label_width(const StudyRoom& room, float most) {
  float widest = 0;
  for (const measure::Row& row : room.study.plan().rows) {
    widest = std::max({widest, text_width(row_label_pen(room, 0), row.label),
                       text_width(room.ui.regular(type::kSmall, 0), second_line(row))});
  }
  return std::min(widest + 32, most);
}

std::vector<measure::Figure> main_figures(const Study& study, std::size_t row) {
  std::vector<measure::Figure> figures = figures_of(study.plan(), row, study.summary(row), study.metric());
  std::erase_if(figures, [](const measure::Figure& figure) { return !figure.is_main; });
  return figures;
}

// The label chooses the row for the sentence.
void take_row(const StudyRoom& room, std::size_t row, const Rect& label, const Rect& whole) {
  if (shown_rows(room.study).count == 1) return;
  Ui& ui = room.ui;
  const measure::Row& its = room.study.plan().rows[row];
  const Item it = ui.item("experiment.row." + digits(row), label);
  ui.call(Words("Answer for ") + its.phrase, row == room.study.row());
  if (it.clicked) room.desk.choice.row = row;
  if (row == room.study.row() || it.hovered)
    fill(ui.list(), whole, ink(ui.theme().accent, row == room.study.row() ? 0.06F : 0.03F), kCorner);
}

// Returns the area that is left for the dots.
Rect draw_wide_row(const StudyRoom& room, std::size_t row, Rect area, float labels) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const measure::Row& its = room.study.plan().rows[row];
  const Rect whole = area;
  const Rect label = area.cut_left(labels);
  take_row(room, row, label, whole);
  const Pen pen = row_label_pen(room, room.study.summary(row).violations > 0 ? theme.bad : theme.text);
  const Pen small = ui.regular(type::kSmall, theme.muted);
  const float y = area.center().y;
  const std::string_view second = second_line(its);
  draw_text(ui.list(), pen, {label.x + 10, second.empty() ? y : y - 9},
            fitted(pen, its.label, label.w - 24));
  draw_text(ui.list(), small, {label.x + 10, y + 10}, fitted(small, second, label.w - 24));
  // Its figures would invite a comparison with a correct Raft.
  if (room.study.summary(row).violations > 0) {
    draw_text(ui.list(), ui.semibold(type::kLarge, theme.bad), {area.right() - 10, y}, "unsafe",
              Align::Right);
    return area;
  }
  float x = area.right() - 10 - kFigureWidth;
  for (const measure::Figure& figure : main_figures(room.study, row)) {
    Pen value = ui.semibold(type::kLarge, theme.text);
    if (text_width(value, figure.text) > kFigureWidth - 8) value = ui.semibold(type::kSmall, theme.text);
    draw_text(ui.list(), value, {x, y}, fitted(value, figure.text, kFigureWidth - 4), Align::Right);
    x += kFigureWidth;
  }
  return area;
}

Rect draw_narrow_row(const StudyRoom& room, std::size_t row, Rect area) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const measure::Row& its = room.study.plan().rows[row];
  take_row(room, row, {area.x, area.y, area.w, kTouchTarget}, area);
  const Rect head = area.cut_top(kNarrowLabel).inset(10, 0);
  Words figures;
  for (const measure::Figure& figure : main_figures(room.study, row))
    figures += Words(figures.empty() ? "" : " · ") + figure.heading + " " + figure.text;
  const bool is_unsafe = room.study.summary(row).violations > 0;
  if (is_unsafe) figures = "unsafe";
  const Pen small = ui.regular(type::kSmall, is_unsafe ? theme.bad : theme.text);
  const Pen pen = row_label_pen(room, is_unsafe ? theme.bad : theme.text);
  draw_text(ui.list(), small, {head.right(), head.center().y}, figures, Align::Right);
  draw_text(ui.list(), pen, {head.x, head.center().y},
            fitted(pen, its.label, head.w - text_width(small, figures) - 8));
  const Pen muted = ui.regular(type::kSmall, theme.muted);
  const Rect second = area.cut_top(14).inset(10, 0);
  draw_text(ui.list(), muted, {second.x, second.y + 5}, fitted(muted, second_line(its), second.w));
  return area;
}

void draw_dots(const StudyRoom& room, std::size_t row, const ChartPlaces& places, const Rect& lane) {
  const measure::Chart& chart = room.study.chart();
  const Theme& theme = room.ui.theme();
  ImDrawList* list = room.ui.list();
  for (const measure::Axis::Tick& tick : chart.axis.ticks) {
    const float x = std::round(places.x(tick.place));
    fill(list, {x, lane.y, 1, lane.h}, ink(theme.line, 0.7F));
  }
  const float radius = lane.h < 70 ? 1.6F : 2.1F;
  for (const bool violates : {false, true}) {  // no disc hides a cross
    for (const measure::Dot& dot : chart.dots[row]) {
      if (violates == (dot.cause == measure::Cause::Violation))
        draw_run_mark(room.ui, places.of(dot, lane), radius, dot.cause, 0.72F);
    }
  }
  if (const std::optional<int>& median = chart.medians[row])
    fill(list, {places.x(*median) - 1, lane.y + 3, 2, lane.h - 6}, ink(theme.text), 1);
}

struct PointedDot {
  RunId id;
  Vec2 at;
};

std::optional<PointedDot> dot_near(const StudyRoom& room, std::size_t row, const ChartPlaces& places,
                                   const Rect& lane) {
  const Vec2 pointer = vec(ImGui::GetIO().MousePos);
  const std::vector<measure::Dot>& dots = room.study.chart().dots[row];
  std::optional<PointedDot> found;
  float nearest = room.ui.narrow() ? kTouchTarget / 2 : 14;
  for (std::size_t run = 0; run < dots.size(); ++run) {
    const Vec2 at = places.of(dots[run], lane);
    if (length(at - pointer) >= nearest) continue;
    nearest = length(at - pointer);
    found = {{row, run}, at};
  }
  return found;
}

constexpr float kCalloutWidth = 250;

// Above the dot if there is room.
Rect callout_place(const StudyRoom& room, const PointedDot& dot, const Rect& visible) {
  const Pen pen = room.ui.regular(type::kBody, 0);
  const float height = 40 + wrapped_height(pen, kCalloutWidth - 24, room.study.detail(dot.id).story);
  const float above = dot.at.y - 14 - height;
  return {std::clamp(dot.at.x - kCalloutWidth / 2, visible.x + 4, visible.right() - kCalloutWidth - 16),
          above >= visible.y ? above : dot.at.y + 14, kCalloutWidth, height};
}

void draw_dot_callout(const StudyRoom& room, const PointedDot& dot, const Rect& box) {
  Ui& ui = room.ui;
  const Theme& theme = ui.theme();
  const measure::RunDetail& detail = room.study.detail(dot.id);
  const std::int64_t value = detail.sample.values[room.study.metric()];
  ui.list()->AddCircle(im(dot.at), 6, ink(theme.text), 20, 2);
  fill(ui.list(), {box.x, box.y + 2, box.w, box.h}, ink(0, 0.12F), kCorner + 2);
  fill(ui.list(), box, ink(theme.panel), kCorner + 2);
  outline(ui.list(), box, ink(theme.dim), kCorner + 2);
  const std::string words = value == measure::kUnfinished
                                ? "unfinished"
                                : value_text(value, room.study.plan().metrics()[room.study.metric()].unit);
  draw_text(ui.list(), ui.semibold(type::kBody, theme.text), {box.x + 12, box.y + 18},
            Words("Run ") + base::grouped(room.study.plan().seed_of(dot.id.run)) + ": " + words);
  draw_text(ui.list(), ui.semibold(type::kBody, theme.accent), {box.right() - 12, box.y + 18}, "Watch",
            Align::Right);
  draw_wrapped(ui.list(), ui.regular(type::kBody, theme.muted), {box.x + 12, box.y + 30}, box.w - 24,
               detail.story);
  ui.region("experiment.callout", box);
}

// Leaves out labels that would touch the one to their right.
void draw_axis(const StudyRoom& room, const ChartPlaces& places, const Rect& strip) {
  Ui& ui = room.ui;
  const measure::Chart& chart = room.study.chart();
  fill(ui.list(), strip, ink(ui.theme().panel));
  float free_until = strip.right();
  const auto put = [&](int place, std::string_view label, Rgb color) {
    const Pen pen = ui.regular(type::kSmall, color);
    const float half = text_width(pen, label) / 2;
    const float x = std::clamp(places.x(place), strip.x + half, strip.right() - half);
    if (x + half > free_until) return;
    draw_text(ui.list(), pen, {x, strip.center().y}, label, Align::Center);
    free_until = x - half - 10;
  };
  if (chart.last_place() > measure::kAxisEnd) put(chart.last_place(), "unfinished", ui.theme().bad);
  for (auto tick = chart.axis.ticks.rbegin(); tick != chart.axis.ticks.rend(); ++tick)
    put(tick->place, tick->label, ui.theme().muted);
}

void draw_figure_headings(const StudyRoom& room, const Rect& head) {
  float x = head.right() - 10 - kFigureWidth;
  for (const measure::Figure& figure : main_figures(room.study, 0)) {
    draw_text(room.ui.list(), room.ui.regular(type::kSmall, room.ui.theme().muted), {x, head.center().y},
              figure.heading, Align::Right);
    x += kFigureWidth;
  }
}

// The callout of a tapped dot, where the last picture had it.
struct TappedCallout {
  Rect box;
};

}  // namespace

Rgb tone_color(const Theme& theme, std::size_t tone) {
  return (theme.dark ? measure::kDarkTones : measure::kLightTones).at(tone);
}

void draw_run_mark(Ui& ui, Vec2 at, float radius, measure::Cause cause, float opacity) {
  const Rgb color = tone_color(ui.theme(), measure::info_of(cause).tone);
  if (cause != measure::Cause::Violation)
    return ui.list()->AddCircleFilled(im(at), radius, ink(color, opacity), radius < 3 ? 6 : 12);
  const float arm = std::max(radius, 2.75F);
  for (const float slope : {-arm, arm})
    ui.list()->AddLine({at.x - arm, at.y - slope}, {at.x + arm, at.y + slope}, ink(color), 1.25F);
}

float chart_height(const StudyRoom& room) {
  return (room.ui.narrow() ? 0 : kChartHead) + kAxisHeight +
         least_row_height(room) * static_cast<float>(shown_rows(room.study).count);
}

void draw_chart(const StudyRoom& room, Rect area, const Rect& visible) {
  Ui& ui = room.ui;
  const Study& study = room.study;
  std::optional<RunId>& tapped = room.desk.tapped;
  ui.region("experiment.chart", area);
  Rect& callout = ui.kept<TappedCallout>().box;
  // Made before the rows, so that it gets the pointer.
  if (tapped && ui.item("experiment.watch", callout, false).clicked) room.watch(study.detail(*tapped));
  const ShownRows rows = shown_rows(study);
  const float labels =
      ui.narrow() ? 0 : label_width(room, area.w * (has_notes(study.plan()) ? 0.34F : 0.26F));
  const float width = area.w - labels - (ui.narrow() ? 28 : 2 * kFigureWidth + 34);
  const ChartPlaces places{area.x + labels + 14, width / static_cast<float>(study.chart().last_place())};
  const float head = ui.narrow() ? 0 : kChartHead;
  const float count = static_cast<float>(rows.count);
  const float most = rows.count == 1 ? 2 * kHighestRow : kHighestRow;
  const float height = std::min((area.h - head - kAxisHeight) / count, most);
  if (head > 0) draw_figure_headings(room, area.cut_top(head));
  std::optional<PointedDot> pointed;
  for (std::size_t row = rows.first; row < rows.first + rows.count; ++row) {
    const Rect whole = area.cut_top(height);
    const Rect lane =
        ui.narrow() ? draw_narrow_row(room, row, whole) : draw_wide_row(room, row, whole, labels);
    if (!overlap(lane, visible)) continue;
    draw_dots(room, row, places, lane);
    const Item it = ui.item("experiment.dots." + digits(row), lane, false);
    ui.listed().role = Listed::Role::None;
    const std::vector<measure::Dot>& dots = study.chart().dots[row];
    if (!dots.empty()) {
      const Vec2 first = places.of(dots.front(), lane);
      ui.region("experiment.first_dot." + digits(row), {first.x - 1, first.y - 1, 2, 2});
    }
    if (ui.narrow() && it.clicked) {
      const std::optional<PointedDot> near = dot_near(room, row, places, lane);
      tapped = near ? std::optional(near->id) : std::nullopt;
    } else if (!ui.narrow() && (it.hovered || it.clicked)) {
      pointed = dot_near(room, row, places, lane);
      if (pointed) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
      if (pointed && it.clicked) room.watch(study.detail(pointed->id));
    }
    if (tapped && tapped->row == row && tapped->run < dots.size())
      pointed = {*tapped, places.of(dots[static_cast<std::size_t>(tapped->run)], lane)};
  }
  const float axis = std::clamp(visible.bottom() - kAxisHeight, area.y - height * (count - 1), area.y);
  draw_axis(room, places, {area.x, axis, area.w, kAxisHeight});
  if (!pointed) return tapped.reset();
  callout = callout_place(room, *pointed, visible);
  draw_dot_callout(room, *pointed, callout);
}

}  // namespace raftarium::viz
