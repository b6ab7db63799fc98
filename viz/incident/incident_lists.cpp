#include "viz/incident/incident_lists.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/text.h"
#include "logs/why/wording.h"
#include "viz/drawing/layout.h"

namespace raftarium::viz {
namespace {

constexpr float kTimes = 104;     // px for the time of a sentence
constexpr float kQuoteHead = 18;  // px for the time and place of a quoted line
constexpr int kQuotedLines = 3;
constexpr float kOutOfSight = 600;  // px around a list that are drawn too

// Returns a file and line. A path that is too wide loses its front, which tells least.
std::string place_within(const logs::History& history, const Pen& pen, logs::Place line, float width) {
  std::string place = history.collection().place(line);
  while (place.contains('/') && text_width(pen, place) > width) place.erase(0, place.find('/') + 1);
  return place;
}

// `draw_rows` gets the list's top left corner, its width and its visible area, and returns its bottom.
template <class DrawRows>
void scrolled_list(Ui& ui, const char* name, Rect area, const DrawRows& draw_rows) {
  fill(ui.list(), area, ink(ui.theme().panel));
  area.cut_left(10);
  ui.region(Words("incident.") + name, area);
  ImGui::SetCursorScreenPos(im(area.min()));
  ImGui::BeginChild(name, {area.w, area.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  const float end = draw_rows(origin, area.w - 14, area);
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, end - origin.y});
  fade_scrolled(area, ui.theme().panel);
  ImGui::EndChild();
}

// Returns true if the user chose it.
bool selectable_row(Ui& ui, const std::string& name, const Rect& area, bool selected) {
  const Item it = ui.item(name, area);
  if (selected || it.hovered)
    fill(ui.list(), area, ink(selected ? ui.theme().raised : ui.theme().hover), 4);
  return it.clicked;
}

}  // namespace

void draw_incident_line(const IncidentSource& source, Ui& ui, const Rect& area) {
  const Theme& theme = ui.theme();
  fill(ui.list(), area, ink(theme.panel));
  const Rect box = area.inset(8, 4);
  fill(ui.list(), box, ink(theme.ground), kCorner);
  ui.region("incident.line", box);
  const Rect room = box.inset(10, 6);
  const logs::History& history = source.history();
  const logs::Event* event = source.line();
  const Pen pen =
      event == nullptr ? ui.regular(type::kSmall, theme.muted) : ui.mono(type::kSmall, theme.text);
  const std::string text = event == nullptr
                               ? source.no_line()
                               : base::text(place_within(history, pen, event->place, room.w / 3), "  ",
                                            history.collection().text(*event));
  const int lines = std::max(1, static_cast<int>(room.h / wrapped_height(pen, room.w, "x")));
  draw_wrapped(ui.list(), pen, room.min(), room.w, fitted_lines(pen, text, room.w, lines));
}

void draw_incident_causes(IncidentSource& source, Ui& ui, const Rect& area) {
  const logs::History& history = source.history();
  scrolled_list(ui, "why", area, [&](Vec2 at, float width, const Rect&) {
    const logs::Diagnosis& diagnosis = source.model().account.diagnosis;
    const auto say = [&](const Pen& pen, const std::string& text) {
      draw_wrapped(ui.list(), pen, at + Vec2{8, 0}, width - 16, text);
      at.y += wrapped_height(pen, width - 16, text) + 5;
    };
    if (diagnosis.findings.empty()) {
      at.y += 6;
      say(ui.semibold(type::kBody, ui.theme().text), diagnosis.summary);
      say(ui.regular(type::kSmall, ui.theme().muted), diagnosis.advice);
    }
    std::size_t number = 0;
    for (const logs::Finding& finding : diagnosis.findings) {
      const std::string name = "incident.why." + std::to_string(number++);
      const Vec2 top = at;
      at.y += 6;
      say(ui.semibold(type::kBody, ui.theme().text),
          finding.what + " (" + sureness_in_words(finding) + ")");
      for (const auto& [label, text] : parts_of(finding)) {
        const bool acts = text == finding.remedy || text == finding.harm;
        say(ui.regular(type::kSmall, acts ? ui.theme().text : ui.theme().muted), label + (": " + text));
      }
      ui.region(name, {top.x, top.y, width, at.y - top.y});
      std::size_t line_number = 0;
      const Pen mono = ui.mono(type::kSmall, ui.theme().muted);
      for (const logs::Event* sign : finding.quoted()) {
        const logs::Event& event = *sign;
        const std::string time = event.has_time ? when(history, event.time_us) + "  " : "";
        const float room = width - 16;
        const std::string head =
            time + place_within(history, mono, event.place, room - text_width(mono, time));
        const Words text = fitted_lines(mono, history.collection().text(event), room, kQuotedLines);
        const float high = kQuoteHead + wrapped_height(mono, room, text) + 4;
        const Rect place{at.x + 4, at.y, width - 8, std::max(high, ui.narrow() ? kTouchTarget : 0)};
        if (selectable_row(ui, name + ".line." + std::to_string(line_number++), place,
                           sign == source.line()))
          source.seek_line(event);
        draw_text(ui.list(), mono, {place.x + 4, place.y + kQuoteHead / 2}, fitted(mono, head, room));
        draw_wrapped(ui.list(), mono, {place.x + 4, place.y + kQuoteHead}, room, text);
        at.y += place.h;
      }
      at.y += 12;
    }
    number = 0;
    for (const logs::TemplateList& list : source.model().template_lists) {
      at.y += 6;
      say(ui.semibold(type::kBody, ui.theme().text), list.title);
      for (const logs::TemplateRow& row : list.rows) {
        const Vec2 top = at;
        const Pen label = ui.regular(type::kSmall, ui.theme().text);
        say(label, row.label + ", " + place_within(history, label, row.place, width - 16));
        say(ui.mono(type::kSmall, ui.theme().muted), row.text);
        if (!row.guess.empty()) say(label, row.guess);
        ui.region("incident.unexplained." + std::to_string(number++), {top.x, top.y, width, at.y - top.y});
        at.y += 4;
      }
      if (!list.rest.empty()) say(ui.regular(type::kSmall, ui.theme().muted), list.rest);
    }
    return at.y;
  });
}

void IncidentStory::draw(Ui& ui, const Rect& area) {
  scrolled_list(ui, "story", area, [&](Vec2 at, float width, const Rect& sight) {
    const Pen time = ui.mono(type::kSmall, ui.theme().muted);
    const Pen pen = ui.regular(type::kBody, ui.theme().text);
    const std::vector<logs::Sentence>& story = source_.model().account.story;
    if (heights_.size() != story.size() || heights_of_ != width) {
      heights_of_ = width;
      heights_.clear();
      for (const logs::Sentence& sentence : story)
        heights_.push_back(wrapped_height(pen, width - kTimes - 8, sentence.what) + 8);
    }
    for (std::size_t i = 0; i < story.size(); ++i) {
      const logs::Sentence& sentence = story[i];
      const Vec2 top = at;
      at.y += heights_[i];
      if (i + 1 == source_.sentences()) show_present(top.y, at.y, sight);
      if (at.y < sight.y - kOutOfSight || top.y > sight.bottom() + kOutOfSight) continue;
      const bool now = i + 1 == source_.sentences();
      if (selectable_row(ui, "incident.story." + std::to_string(i), {top.x, top.y, width, heights_[i]},
                         now))
        source_.seek_sentence(i);
      draw_text(ui.list(), time, {top.x + 4, top.y + 12},
                (sentence.about ? "~" : " ") + when(source_.history(), sentence.time_us));
      draw_wrapped(ui.list(), pen, {top.x + kTimes, top.y + 4}, width - kTimes - 8, sentence.what);
    }
    if (grows_) follow_newest(sight, at.y);
    return at.y;
  });
}

// Scrolls to the sentence at the playhead after the playhead has moved.
void IncidentStory::show_present(float top, float bottom, const Rect& sight) {
  if (std::exchange(shown_, source_.sentences()) == source_.sentences()) return;
  const float hidden = top < sight.y ? top - sight.y : std::max(0.0F, bottom - sight.bottom());
  if (hidden != 0) ImGui::SetScrollY(ImGui::GetScrollY() + hidden);
}

// Scrolls to the newest sentence, unless the user has scrolled up.
void IncidentStory::follow_newest(const Rect& sight, float end) {
  if (ImGui::IsWindowHovered() && ImGui::GetIO().MouseWheel > 0 && ImGui::GetScrollY() > 0)
    lanes_.leave_newest();
  if (lanes_.is_newest() && end > sight.bottom() + 1)
    ImGui::SetScrollY(ImGui::GetScrollY() + end - sight.bottom());
}

}  // namespace raftarium::viz
