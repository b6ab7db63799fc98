// The answer of an experiment: its sentence first, then the chart with what stands around it.

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <string>

#include "lab/scenario/settings.h"
#include "measure/numbers.h"
#include "viz/experiment/experiment_parts.h"

namespace raftarium::viz {
namespace {

constexpr float kLegendLine = 22;

// Takes the room for at least `lines` lines, so that the chart stays in place while the numbers change.
void draw_paragraph(Ui& ui, Rect& rest, const Pen& pen, std::string_view words, int lines,
                    const char* region) {
  const float least = wrapped_height(pen, rest.w, "x") * static_cast<float>(lines);
  const Rect area = rest.cut_top(std::max(wrapped_height(pen, rest.w - 20, words), least) + 6).inset(10, 0);
  draw_wrapped(ui.list(), pen, area.min(), area.w, words);
  ui.region(region, area);
}

void draw_violations(const StudyRoom& room, Rect& rest) {
  const std::optional<RunId> run = room.study.violating_run();
  if (!run) return;
  Ui& ui = room.ui;
  const std::string words = room.study.violations(run->row);
  const Pen pen = ui.semibold(ui.narrow() ? type::kLarge : type::kTitle - 1, ui.theme().bad);
  const float width = rest.w - 20 - (ui.narrow() ? 0 : 150.0F);
  Rect box = rest.cut_top(wrapped_height(pen, width, words) + (ui.narrow() ? kTouchTarget + 10 : 20));
  rest.cut_top(10);
  fill(ui.list(), box, ink(ui.theme().bad, 0.08F), kCorner);
  ui.region("experiment.violations", box);
  ui.read(words, Listed::Role::Heading);
  draw_wrapped(ui.list(), pen, {box.x + 10, box.y + 10}, width, words);
  Rect link = ui.narrow() ? box.cut_bottom(kTouchTarget) : box.cut_right(140).inset(0, box.h / 2 - 15);
  if (link_button(ui, link, "experiment.violation", "Watch a violation"))
    room.watch(room.study.detail(*run));
}

void draw_assumptions(const StudyRoom& room, Rect& rest) {
  const std::string& words = room.study.assumptions();
  if (words.empty()) return;
  room.ui.read(words);
  draw_paragraph(room.ui, rest,
                 room.ui.regular(room.ui.narrow() ? type::kSmall : type::kBody, room.ui.theme().muted),
                 words, 1, "experiment.assumptions");
}

void draw_heading(const StudyRoom& room, Rect& rest) {
  Ui& ui = room.ui;
  const Study& study = room.study;
  const Theme& theme = ui.theme();
  const bool has_dots = !study.plan().metrics().empty();
  const std::string sentence =
      study.is_running() && study.shown_runs() == 0 ? "Running …" : study.sentence();
  ui.read(sentence, Listed::Role::Heading);
  // Below a warning, the figures are not the headline.
  const Pen pen = study.violating_run()
                      ? ui.regular(type::kLarge, theme.text)
                      : ui.semibold(ui.narrow() ? type::kLarge : type::kTitle - 1, theme.text);
  draw_paragraph(ui, rest, pen, sentence, !has_dots ? 1 : ui.narrow() ? 3 : 2, "experiment.sentence");
  draw_assumptions(room, rest);
}

// It describes the chosen metric, so it stands below the tabs.
void draw_chart_caption(const StudyRoom& room, Rect& rest) {
  Ui& ui = room.ui;
  const Study& study = room.study;
  const Theme& theme = ui.theme();
  const bool has_dots = !study.plan().metrics().empty();
  std::string caption = caption_of(study.plan(), study.row(), study.shown_runs(), study.metric());
  if (has_dots)
    caption += study.shown_runs() > measure::kMaxDots
                   ? " The first " + base::grouped(measure::kMaxDots) + " are dots."
                   : " One dot is one run.";
  if (has_dots) caption += ui.narrow() ? " Tap one to watch it." : " Click one to watch it.";
  ui.read(caption);
  draw_paragraph(ui, rest, ui.regular(type::kSmall, theme.muted), caption, 1, "experiment.caption");
}

void draw_metrics_row(const StudyRoom& room, Rect& rest) {
  Ui& ui = room.ui;
  const Study& study = room.study;
  const std::vector<measure::Metric>& metrics = study.plan().metrics();
  if (metrics.size() < 2) return;
  Rect row = rest.cut_top(room.control() + 4);
  fill(ui.list(), {row.x, row.bottom() - 1, row.w, 1}, ink(ui.theme().line));
  const float share = row.w / static_cast<float>(metrics.size());
  for (std::size_t i = 0; i < metrics.size(); ++i) {
    const Rect tab = row.cut_left(ui.narrow() ? share : ui.button_width(metrics[i].label) + 6);
    if (draw_tab(ui, tab, Words("experiment.metric.") + metrics[i].key, metrics[i].label,
                 i == study.metric()))
      room.desk.choice.metric = i;
  }
  rest.cut_top(6);
}

// Chooses the one variant that is shown.
void draw_variant_slider(const StudyRoom& room, Rect& rest) {
  Ui& ui = room.ui;
  const Study& study = room.study;
  const Theme& theme = ui.theme();
  const std::size_t last = study.plan().rows.size() - 1;
  if (study.experiment().slider.empty() || last == 0) return;
  const Pen pen = ui.semibold(type::kBody, theme.text);
  const Rect head = rest.cut_top(28).inset(10, 0);
  draw_text(
      ui.list(), pen, head.center(),
      fitted(pen, Words(study.experiment().slider) + ": " + study.plan().rows[study.row()].label, head.w),
      Align::Center);
  const Rect whole = rest.cut_top(room.control());
  const Rect area = whole.inset(std::max(10.0F, whole.w / 2 - 260), 0);
  const std::optional<std::size_t> to =
      step_slider(ui, "experiment", area, {study.row(), study.row() + 1, last + 1}).to;
  if (to) room.desk.choice.row = to;
  rest.cut_top(6);
}

// The median request of the chosen row, as a bar of its parts.
void draw_request_bar(const StudyRoom& room, Rect& rest) {
  Ui& ui = room.ui;
  const Study& study = room.study;
  if (study.experiment().question != measure::Question::Latency) return;
  // A request that is forwarded, or that waits behind others, is not divided into parts.
  if (study.summary(study.row())[study.metric()]
          .causes[static_cast<std::size_t>(measure::Cause::FirstAttempt)] > 0)
    return;
  Rect area = rest.cut_top(ui.narrow() ? 80 : 62).inset(10, 0);
  if (study.shown_runs() == 0) return;
  const measure::RequestParts parts = study.detail(study.median_run()).parts;
  const auto total = static_cast<float>(std::accumulate(parts.begin(), parts.end(), sim::TimeUs{0}));
  if (total <= 0) return;
  area.cut_top(4);
  Rect bar = area.cut_top(18);
  const float width = bar.w;
  Words words = "The median request: ";
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (parts[i] == 0) continue;
    const auto cause = static_cast<measure::Cause>(static_cast<std::size_t>(measure::Cause::Network) + i);
    const Rgb color = tone_color(ui.theme(), measure::info_of(cause).tone);
    const Rect part = bar.cut_left(width * static_cast<float>(parts[i]) / total);
    fill(ui.list(), {part.x, part.y, std::max(1.0F, part.w - 1), part.h}, ink(color), 2);
    const Pen on_part = ui.semibold(type::kSmall, ink_on(color));
    if (text_width(on_part, measure::kRequestParts[i]) + 8 < part.w)
      draw_text(ui.list(), on_part, part.center(), measure::kRequestParts[i], Align::Center);
    words += Words(words.back() == ' ' ? "" : " + ") + measure::kRequestParts[i] + " " +
             value_text(parts[i], measure::Unit::Microseconds);
  }
  ui.region("experiment.request", area);
  ui.read(words);
  draw_wrapped(ui.list(), ui.regular(type::kSmall, ui.theme().muted), {area.x, area.y + 6}, area.w, words);
}

float legend_height(const StudyRoom& room) {
  return room.ui.narrow() ? 2 * kLegendLine + kTouchTarget : 30;
}

void draw_chart_legend(const StudyRoom& room, Rect area) {
  Ui& ui = room.ui;
  const Study& study = room.study;
  if (study.shown_runs() == 0) return;
  Rect links = ui.narrow() ? area.cut_bottom(kTouchTarget) : area.cut_right(276);
  const bool is_time = study.plan().metrics()[study.metric()].unit == measure::Unit::Microseconds;
  if (link_button(ui, links, "experiment.median", "Watch a median run"))
    room.watch(study.detail(study.median_run()));
  if (link_button(ui, links, "experiment.highest", is_time ? "Watch the longest" : "Watch the highest"))
    room.watch(study.detail(study.highest_run()));
  const Pen pen = ui.regular(type::kSmall, ui.theme().muted);
  Vec2 at{area.x + 10, ui.narrow() ? area.y + kLegendLine / 2 : area.center().y};
  for (const measure::Cause cause : study.chart().causes) {
    const measure::CauseInfo& info = measure::info_of(cause);
    const float width = text_width(pen, info.label) + 13;
    if (at.x + width > area.right()) at = {area.x + 10, at.y + kLegendLine - 4};
    draw_run_mark(ui, {at.x + 4, at.y}, 4, cause, 1);
    draw_text(ui.list(), pen, {at.x + 13, at.y}, info.label);
    at.x += width + 14;
  }
}

// The first warning about the settings, or else what the experiment says about itself.
std::string_view remark_of(const Study& study) {
  const std::vector<std::string>& warnings = study.plan().warnings;
  if (!study.experiment().description.empty() || warnings.empty()) return study.experiment().description;
  // A warning may begin with its setting's key.
  const std::string_view first = warnings.front();
  const std::size_t colon = first.find(": ");
  const bool has_key = colon != first.npos && lab::setting_named(first.substr(0, colon)) != nullptr;
  return has_key ? first.substr(colon + 2) : first;
}

// Returns the height that it takes. It draws nothing if `rest` is null.
float draw_answer_footer(const StudyRoom& room, float width, Rect* rest) {
  Ui& ui = room.ui;
  const Study& study = room.study;
  const Pen note = ui.regular(type::kSmall, ui.theme().muted);
  const Pen pen = ui.regular(
      type::kSmall, study.experiment().description.empty() ? ui.theme().warning : ui.theme().muted);
  const std::string_view remark = remark_of(study);
  const float link = ui.narrow() ? 0 : 150;
  const float above = remark.empty() ? 0 : wrapped_height(pen, width - 20, remark) + 6;
  const float height = std::max(wrapped_height(note, width - link - 20, measure::kSimulatedNote) + 6,
                                ui.narrow() ? 0.0F : 26.0F);
  if (rest == nullptr) return above + height + 8;
  if (!remark.empty()) {
    ui.read(remark);
    draw_paragraph(ui, *rest, pen, remark, 1, "experiment.description");
  }
  Rect row = rest->cut_top(height);
  Rect button = ui.narrow() ? rest->cut_top(kTouchTarget) : row.cut_right(link).cut_top(20).inset(0, -3);
  ui.read(measure::kSimulatedNote);
  draw_paragraph(ui, row, note, measure::kSimulatedNote, 1, "experiment.note");
  if (link_button(ui, button, "experiment.limits", "Limits of the model"))
    room.selection.open_popup = "limits";
  return above + height + 8;
}

}  // namespace

void draw_answer(const StudyRoom& room, Rect area) {
  constexpr float kUnbounded = 100'000;
  Ui& ui = room.ui;
  fill(ui.list(), area, ink(ui.theme().panel));
  const float margin = ui.narrow() ? 6 : 14;
  ImGui::SetCursorScreenPos(im(area.min()));
  ImGui::BeginChild("answer", {area.w, area.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  ui.begin_drawing();
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  Rect rest{origin.x + margin, origin.y, area.w - 2 * margin - (ui.narrow() ? 6.0F : 0.0F), kUnbounded};
  rest.cut_top(ui.narrow() ? 10 : 16);
  draw_violations(room, rest);
  draw_heading(room, rest);
  draw_metrics_row(room, rest);
  draw_chart_caption(room, rest);
  if (room.study.plan().metrics().empty()) {
    rest.cut_top(draw_losses(room, rest));
  } else {
    draw_variant_slider(room, rest);
    draw_request_bar(room, rest);
    const float left = area.h - (rest.y - origin.y) - legend_height(room) -
                       (ui.narrow() ? 1 : draw_answer_footer(room, rest.w, nullptr));
    draw_chart(room, rest.cut_top(std::max(left, chart_height(room))), area);
    draw_chart_legend(room, rest.cut_top(legend_height(room)));
  }
  rest.cut_top(6);
  draw_answer_footer(room, rest.w, &rest);
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, rest.y - origin.y});
  ImGui::EndChild();
}

}  // namespace raftarium::viz
