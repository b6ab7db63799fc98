#include "viz/incident/incident.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/text.h"
#include "logs/tell/reproduce.h"
#include "viz/drawing/layout.h"
#include "viz/incident/incident_lanes.h"
#include "viz/incident/incident_stage.h"

namespace raftarium::viz {

namespace {

constexpr const char* kTitle = "Logs of this cluster";
constexpr float kMargin = 16;
constexpr float kLane = 36;
constexpr float kLeastLane = 15;
constexpr float kTimes = 104;     // px for the time of a sentence
constexpr float kHeading = 34;    // px above a column
constexpr float kQuoteHead = 18;  // px for the time and place of a quoted line
constexpr int kQuotedLines = 3;
constexpr float kOutOfSight = 600;     // px around a list that are drawn too
constexpr float kThreeColumns = 1100;  // px; in narrower windows, the stage and the causes share a place

class Incident : public GrowingIncident {
 public:
  Incident(std::shared_ptr<const IncidentModel> model, std::string title, bool grows,
           std::unique_ptr<StatusPanel> status)
      : model_(std::move(model)),
        title_(std::move(title)),
        grows_(grows),
        status_(std::move(status)),
        lanes_(model_, grows, status_ != nullptr) {
    if (!account().history.events().empty()) again_ = reproduce(account());
  }

  void update(std::shared_ptr<const IncidentModel> model) override {
    model_ = std::move(model);
    lanes_.update(model_);
    again_.reset();
    heights_.clear();
  }

  DrawResult draw(Ui& ui, const Rect& window) override {
    ui_ = &ui;
    result_ = {};
    lanes_.handle_keys();
    Rect rest = window.inset(ui.narrow() ? 8 : kMargin, ui.narrow() ? 8 : kMargin);
    lies_ = lies({window.w, window.h});
    draw_head(rest.cut_top(ui.narrow() && !lies_ ? 92 : 52));
    if (status_ != nullptr) {
      const std::string notice = status_->draw(ui, rest.cut_top(status_->height(ui)));
      if (!notice.empty()) result_.refuse(notice);
      rest.cut_top(8);
    }
    Rect columns;
    if (lies_) {
      columns = rest.cut_right(side_width({window.w, window.h}));
      rest.cut_right(8);
    }
    const float lane = std::clamp(
        rest.h * (lies_ ? 0.6F : 0.42F) / static_cast<float>(std::max<std::size_t>(members(), 1)),
        kLeastLane, kLane);
    const float high = IncidentLanes::kHours + lane * static_cast<float>(members()) + 8;
    lanes_.draw(ui, rest.cut_top(high), lane);
    draw_line(rest.cut_bottom(58));
    draw_columns(lies_ ? columns : rest);
    return std::exchange(result_, {});
  }

 private:
  const logs::Account& account() const { return model_->account; }
  const logs::History& history() const { return account().history; }
  std::size_t members() const { return history().members().size(); }
  const Theme& theme() const { return ui_->theme(); }

  // Draws as many columns as fit side by side.
  void draw_columns(Rect rest) {
    if (ui_->narrow()) {
      if (choose_view(rest.cut_top(kTouchTarget), "In words")) return draw_stage(rest);
      draw_causes(rest.cut_top(rest.h / 2));
      return draw_story(rest);
    }
    const bool three = rest.w >= kThreeColumns;
    // The answer comes first.
    Rect side = rest.cut_left(rest.w * (three ? 0.32F : 0.45F));
    rest.cut_left(kMargin);
    if (three) {
      draw_causes(side);
      draw_stage(rest.cut_right(rest.w * 0.48F));
      rest.cut_right(kMargin);
    } else if (choose_view(side.cut_top(30), "Why")) {
      draw_stage(side);
    } else {
      draw_causes(side);
    }
    draw_story(rest);
  }
  // Draws the tabs of a shared place. Returns true if the stage is selected.
  bool choose_view(const Rect& row, const char* other) {
    line(ui_->list(), {row.x, row.bottom() - 0.5F}, {row.right(), row.bottom() - 0.5F}, ink(theme().line));
    for (const bool stage : {false, true}) {
      const Rect tab{row.x + (stage ? row.w / 2 : 0), row.y, row.w / 2, row.h};
      const Item it = ui_->item(stage ? "incident.show_stage" : "incident.words", tab);
      if (it.clicked) on_stage_ = stage;
      const bool now = on_stage_ == stage;
      if (it.hovered && !now) fill(ui_->list(), tab.inset(3, 4), ink(theme().hover), kCorner);
      draw_text(ui_->list(), ui_->medium(type::kBody, now ? theme().text : theme().muted), tab.center(),
                stage ? "Stage" : other, Align::Center);
      if (now) fill(ui_->list(), {tab.x + 8, tab.bottom() - 2, tab.w - 16, 2}, ink(theme().accent));
    }
    return on_stage_;
  }

  void draw_stage(Rect area) {
    Rect head = area.cut_top(ui_->narrow() ? kTouchTarget + 8 : kHeading);
    const float size = ui_->narrow() ? kTouchTarget : 26;
    head.y += ui_->narrow() ? 0 : 3;  // as the others
    head = head.inset(0, (head.h - size) / 2);
    if (ui_->button(head.cut_right(size),
                    {"incident.next", "", "To the next moment at which something changes.", "Right",
                     Icon::Step, Button::Style::Ghost, true}))
      lanes_.step(1);
    if (ui_->button(head.cut_right(size), {"incident.previous", "", "To the moment before.", "Left",
                                           Icon::Back, Button::Style::Ghost, true}))
      lanes_.step(-1);
    const Pen pen = ui_->semibold(type::kBody, theme().text);
    draw_text(ui_->list(), pen, {head.x, head.center().y},
              fitted(pen,
                     members() == 0 || !history().collection().has_times
                         ? "The servers"
                         : "At " + when(history(), lanes_.moment().time_us),
                     head.w - 8));
    const logs::Event* asked = draw_incident_stage(*ui_, area, history(), lanes_.moment());
    if (asked != nullptr) lanes_.choose(asked);
  }

  void draw_head(Rect area) {
    ImDrawList* list = ui_->list();
    const float high = ui_->narrow() ? kTouchTarget : 30;
    const bool below = ui_->narrow() && !lies_;
    Rect buttons = below ? area.cut_bottom(high) : Rect{area.x, area.y, area.w, high};
    if (ui_->button(buttons.cut_right(high), {"incident.close", "", "Back to the laboratory.", "Esc",
                                              Icon::Close, Button::Style::Ghost, true}))
      result_.leaves = true;
    const bool again = again_ && *again_;
    if (again && (*again_)->mended) {
      const std::string& remedy = (*again_)->remedy;
      const std::string label = "With " + remedy.substr(0, remedy.find(" that"));
      buttons.cut_right(8);
      if (ui_->button(buttons.cut_right(ui_->button_width(label)),
                      {"incident.mended", label, "The same faults, with the remedy: fewer leaders fall.",
                       "", Icon::None, Button::Style::Plain, true}))
        result_.scenario = *(*again_)->mended;
    }
    buttons.cut_right(8);
    if (ui_->button(
            buttons.cut_right(ui_->button_width("Reproduce")),
            {"incident.reproduce", "Reproduce",
             "Plays it again in the laboratory: the same size, settings and faults, and the same leaders.",
             "", Icon::None, Button::Style::Primary, true})) {
      if (!again_) again_ = reproduce(account());
      if (*again_) {
        result_.scenario = (*again_)->scenario;
      } else {
        result_.refuse(again_->error().message);
      }
    }
    if (!lanes_.is_newest()) {
      const std::string label = grows_ ? "Newest" : "All";
      buttons.cut_right(8);
      if (ui_->button(buttons.cut_right(ui_->button_width(label)),
                      {"incident.newest", label,
                       grows_ ? "Follows the newest events." : "The whole time of these logs.", "End",
                       Icon::None, Button::Style::Plain, true}))
        lanes_.show_newest();
    }
    const float room = below ? area.w : buttons.w - 16;
    draw_text(list, ui_->semibold(type::kLarge, theme().text), {area.x, area.y + 12},
              fitted(ui_->semibold(type::kLarge, theme().text), title_, room));
    const Pen small = ui_->regular(type::kSmall, theme().muted);
    const std::string zone = date_and_zone(history());
    draw_text(list, small, {area.x, area.y + 34},
              fitted(small, heading(account()) + (zone.empty() ? "" : "; " + zone), room));
  }

  // Returns an event's file and line. A path that is too wide loses its front, which tells least.
  std::string place_within(const Pen& pen, const logs::Event& event, float width) const {
    std::string place = history().collection().place(event.place);
    while (place.find('/') != std::string::npos && text_width(pen, place) > width)
      place.erase(0, place.find('/') + 1);
    return place;
  }

  // Draws the log line behind the selection.
  void draw_line(Rect area) {
    area.cut_top(8);
    fill(ui_->list(), area, ink(theme().panel), kCorner);
    ui_->region("incident.line", area);
    const Rect room = area.inset(10, 6);
    const bool none = lanes_.chosen() == nullptr;
    const Pen pen =
        none ? ui_->regular(type::kSmall, theme().muted) : ui_->mono(type::kSmall, theme().text);
    const logs::Event* event = lanes_.chosen();
    const std::string text =
        none ? lanes_.no_line()
             : base::text(place_within(pen, *event, room.w / 3), "  ", history().collection().text(*event));
    draw_wrapped(ui_->list(), pen, room.min(), room.w, fitted_lines(pen, text, room.w, 2));
  }

  // Draws a scrolling list. `draw_rows` gets its top left corner and its width, and returns its bottom.
  template <class DrawRows>
  void scrolled(const char* name, const char* title, Rect area, const DrawRows& draw_rows) {
    draw_text(ui_->list(), ui_->semibold(type::kBody, theme().text), {area.x, area.y + 20}, title);
    area.cut_top(34);
    ui_->region(std::string("incident.") + name, area);
    ImGui::SetCursorScreenPos(im(area.min()));
    ImGui::BeginChild(name, {area.w, area.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
    const Vec2 origin = vec(ImGui::GetCursorScreenPos());
    const float end = draw_rows(origin, area.w - 14, area);
    ImGui::SetCursorScreenPos(im(origin));
    ImGui::Dummy({1, end - origin.y});
    fade_scrolled(area, theme().ground);
    ImGui::EndChild();
  }

  // Returns true if the user chose it.
  bool row(const std::string& name, const Rect& area, bool now) {
    const Item it = ui_->item(name, area);
    if (now || it.hovered) fill(ui_->list(), area, ink(now ? theme().raised : theme().hover), 4);
    return it.clicked;
  }

  void draw_story(const Rect& area) {
    scrolled("story", "What happened", area, [&](Vec2 at, float width, const Rect& sight) {
      const Pen time = ui_->mono(type::kTiny, theme().muted);
      const Pen pen = ui_->regular(type::kBody, theme().text);
      const std::vector<logs::Sentence>& story = account().story;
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
        if (i + 1 == lanes_.sentences()) show_present(top.y, at.y, sight);
        if (at.y < sight.y - kOutOfSight || top.y > sight.bottom() + kOutOfSight) continue;
        const bool now = i + 1 == lanes_.sentences();
        if (row("incident.story." + std::to_string(i), {top.x, top.y, width, heights_[i]}, now))
          lanes_.go_to_sentence(i);
        draw_text(ui_->list(), time, {top.x + 4, top.y + 12},
                  (sentence.about ? "~" : " ") + when(history(), sentence.time_us));
        draw_wrapped(ui_->list(), pen, {top.x + kTimes, top.y + 4}, width - kTimes - 8, sentence.what);
      }
      if (grows_) follow_story(sight, at.y);
      return at.y;
    });
  }

  // Scrolls to the sentence at the playhead after the playhead has moved.
  void show_present(float top, float bottom, const Rect& sight) {
    if (std::exchange(shown_, lanes_.sentences()) == lanes_.sentences()) return;
    const float hidden = top < sight.y ? top - sight.y : std::max(0.0F, bottom - sight.bottom());
    if (hidden != 0) ImGui::SetScrollY(ImGui::GetScrollY() + hidden);
  }

  // Scrolls to the newest sentence, unless the user has scrolled up.
  void follow_story(const Rect& sight, float end) {
    if (ImGui::IsWindowHovered() && ImGui::GetIO().MouseWheel > 0 && ImGui::GetScrollY() > 0)
      lanes_.leave_newest();
    if (lanes_.is_newest() && end > sight.bottom() + 1)
      ImGui::SetScrollY(ImGui::GetScrollY() + end - sight.bottom());
  }

  void draw_causes(const Rect& area) {
    scrolled("why", "Why", area, [&](Vec2 at, float width, const Rect&) {
      const logs::Diagnosis& diagnosis = account().diagnosis;
      const auto say = [&](const Pen& pen, const std::string& text) {
        draw_wrapped(ui_->list(), pen, at + Vec2{8, 0}, width - 16, text);
        at.y += wrapped_height(pen, width - 16, text) + 5;
      };
      if (diagnosis.findings.empty()) {
        at.y += 6;
        say(ui_->semibold(type::kBody, theme().text), diagnosis.summary);
        say(ui_->regular(type::kSmall, theme().muted), diagnosis.advice);
      }
      std::size_t number = 0;
      for (const logs::Finding& finding : diagnosis.findings) {
        const std::string name = "incident.why." + std::to_string(number++);
        const Vec2 top = at;
        at.y += 6;
        say(ui_->semibold(type::kBody, theme().text),
            finding.what + " (" + sureness_in_words(finding) + ")");
        for (const auto& [label, text] : parts_of(finding)) {
          const bool acts = text == finding.remedy || text == finding.harm;
          say(ui_->regular(type::kSmall, acts ? theme().text : theme().muted), label + (": " + text));
        }
        ui_->region(name, {top.x, top.y, width, at.y - top.y});
        std::size_t line_number = 0;
        const Pen mono = ui_->mono(type::kTiny, theme().muted);
        for (const logs::Event* sign : finding.quoted()) {
          const logs::Event& event = *sign;
          const std::string time = event.has_time ? when(history(), event.time_us) + "  " : "";
          const float room = width - 16;
          const std::string head = time + place_within(mono, event, room - text_width(mono, time));
          const Words text = fitted_lines(mono, history().collection().text(event), room, kQuotedLines);
          const float high = kQuoteHead + wrapped_height(mono, room, text) + 4;
          const Rect place{at.x + 4, at.y, width - 8, std::max(high, ui_->narrow() ? kTouchTarget : 0)};
          if (row(name + ".line." + std::to_string(line_number++), place, sign == lanes_.chosen()))
            lanes_.go_to_event(sign);
          draw_text(ui_->list(), mono, {place.x + 4, place.y + kQuoteHead / 2}, fitted(mono, head, room));
          draw_wrapped(ui_->list(), mono, {place.x + 4, place.y + kQuoteHead}, room, text);
          at.y += place.h;
        }
        at.y += 12;
      }
      return at.y;
    });
  }

  std::shared_ptr<const IncidentModel> model_;
  std::string title_;
  bool grows_;
  std::unique_ptr<StatusPanel> status_;
  std::optional<base::Result<logs::Reproduction>>
      again_;  // nullopt if it was not tried since the logs grew
  IncidentLanes lanes_;
  bool on_stage_ = false;       // which one of a shared place is shown
  std::size_t shown_ = 0;       // the last sentence that was scrolled into sight
  std::vector<float> heights_;  // of the sentences, at this width
  float heights_of_ = 0;
  Ui* ui_ = nullptr;  // of this picture
  bool lies_ = false;
  DrawResult result_;
};

}  // namespace

std::shared_ptr<const IncidentModel> prepare(logs::Account account) {
  return std::make_shared<const IncidentModel>(std::move(account));
}

std::unique_ptr<FullScreenView> make_incident(logs::Account account) {
  return std::make_unique<Incident>(prepare(std::move(account)), kTitle, false, nullptr);
}

std::unique_ptr<GrowingIncident> make_growing_incident(std::shared_ptr<const IncidentModel> model,
                                                       std::string title,
                                                       std::unique_ptr<StatusPanel> status) {
  return std::make_unique<Incident>(std::move(model), title.empty() ? kTitle : std::move(title), true,
                                    std::move(status));
}

}  // namespace raftarium::viz
