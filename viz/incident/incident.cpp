#include "viz/incident/incident.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "logs/tell/reproduce.h"
#include "logs/why/wording.h"
#include "viz/incident/incident_lanes.h"
#include "viz/incident/incident_lists.h"
#include "viz/incident/incident_source.h"
#include "viz/screen/cluster_screen.h"

namespace raftarium::viz {
namespace {

constexpr const char* kIncidentTitle = "Logs of this cluster";
constexpr const char* kStoryHeading = "What happened";
constexpr float kHeadingHeight = 34;
constexpr float kStatusPadding = 8;
// Heights in px of the quoted log line.
constexpr float kWideLine = 112;
constexpr float kNarrowLine = 58;

void draw_heading(Ui& ui, const Rect& row, const char* heading) {
  fill(ui.list(), row, ink(ui.theme().panel));
  draw_text(ui.list(), ui.semibold(type::kBody, ui.theme().text), {row.x + 18, row.center().y + 2},
            heading);
}

void draw_upper_edge(Ui& ui, const Rect& area) {
  line(ui.list(), area.min(), {area.right(), area.y}, ink(ui.theme().line));
}

// The causes take the inspector's place, the story is in the dock, and the lanes are the timeline.
class Incident : public GrowingIncident, private PanelSet {
 public:
  Incident(std::shared_ptr<const IncidentModel> model, std::string title, bool grows,
           std::unique_ptr<StatusPanel> status)
      : title_(std::move(title)),
        grows_(grows),
        status_(std::move(status)),
        source_(std::move(model)),
        screen_(source_, chrome_),
        lanes_(source_, grows, status_ != nullptr),
        story_(source_, lanes_, grows) {
    screen_.playback().pause();
    if (!source_.history().events().empty()) reproduction_ = reproduce(account());
    // Start at the incident's cause, because that is what the user is looking for.
    const auto& findings = account().diagnosis.findings;
    if (!grows_ && !findings.empty()) source_.set_time(findings.front().from_us);
  }

  void update(std::shared_ptr<const IncidentModel> model) override {
    source_.update(std::move(model));
    if (lanes_.is_newest()) lanes_.show_newest();
    reproduction_.reset();
    story_.invalidate();
  }

  DrawResult draw(Ui& ui, const Rect& /*window*/) override {
    handle_keys();
    screen_.draw(*this, ui);
    if (const auto annotation = std::exchange(screen_.selection().annotation, std::nullopt))
      source_.show_evidence(*annotation);
    screen_.carry_out_commands(result_);
    lanes_.follow_playhead();
    return std::exchange(result_, {});
  }

 private:
  const logs::Account& account() const { return source_.model().account; }
  void steer(const cmd::Move& move) { screen_.commands().steer(move); }

  // Most of the laboratory's keys would act on the cluster, so only these work here.
  void handle_keys() {
    const auto pressed = [](ImGuiKey key) { return ImGui::IsKeyPressed(key); };
    const ImGuiIO& io = ImGui::GetIO();
    if (io.WantTextInput || source_.history().members().empty()) return;
    for (const bool forward : {false, true}) {
      if (!pressed(forward ? ImGuiKey_RightArrow : ImGuiKey_LeftArrow)) continue;
      const Direction direction = forward ? Direction::Forward : Direction::Back;
      if (io.KeyCtrl) {
        lanes_.scroll(direction);
      } else if (io.KeyShift) {
        steer(cmd::ToMark{direction});
      } else {
        steer(cmd::Step{direction});
      }
    }
    if (pressed(ImGuiKey_Equal) || pressed(ImGuiKey_KeypadAdd)) lanes_.zoom(0.5F);
    if (pressed(ImGuiKey_Minus) || pressed(ImGuiKey_KeypadSubtract)) lanes_.zoom(2);
    if (pressed(ImGuiKey_Home)) steer(cmd::ToStart{});
    if (pressed(ImGuiKey_End)) {
      if (!grows_) steer(cmd::ToEnd{});
      lanes_.show_newest();
    }
  }

  // These two take their room from the right end of `row`.
  void draw_step_buttons(Ui& ui, Rect& row) {
    if (ui.button(row.cut_right(row.h),
                  {"incident.next", "", "Next event.", "Right", Icon::Step, Button::Style::Ghost}))
      steer(cmd::Step{Direction::Forward});
    ui.call("Next event");
    if (ui.button(row.cut_right(row.h),
                  {"incident.previous", "", "Previous event.", "Left", Icon::Back, Button::Style::Ghost}))
      steer(cmd::Step{Direction::Back});
    ui.call("Previous event");
  }

  void draw_actions(Ui& ui, Rect& row) {
    const auto press = [&](const Button& button) {
      const Rect place = row.cut_right(ui.button_width(button.label));
      row.cut_right(8);
      return ui.button(place, button);
    };
    if (reproduction_ && *reproduction_ && (*reproduction_)->mended) {
      const std::string& remedy = (*reproduction_)->remedy;
      const std::string label = "With " + remedy.substr(0, remedy.find(" that"));
      if (press({"incident.mended", label,
                 "Replays the same faults with the fix, so that fewer leaders step down.", ""}))
        result_.scenario = *(*reproduction_)->mended;
    }
    if (press(
            {"incident.reproduce", "Reproduce",
             "Reproduces the incident in the laboratory, with the same cluster size, settings and faults, and "
             "the same leaders.",
             "", Icon::None, Button::Style::Primary})) {
      if (!reproduction_) reproduction_ = reproduce(account());
      if (*reproduction_) {
        result_.scenario = (*reproduction_)->scenario;
      } else {
        result_.refuse(reproduction_->error().message);
      }
    }
    if (!lanes_.is_newest() &&
        press({"incident.newest", grows_ ? "Newest" : "All",
               grows_ ? "Follows the newest events." : "Show the whole time range of these logs.", "End"}))
      lanes_.show_newest();
  }

  float status_height(const Ui& ui) const {
    return status_ == nullptr ? 0 : status_->height(ui) + 2 * kStatusPadding;
  }

  void arrange(Sight& sight, const Frame& /*frame*/, const Ui& ui) override {
    sight.story = sight.properties = false;
    sight.dock_open = true;
    sight.timeline_height = status_height(ui) + lanes_.wanted_height() + (ui.narrow() ? kNarrowLine : 0);
    sight.narrow_stage = shows_stage_ ? Sight::NarrowStage::OpenTab : Sight::NarrowStage::ClosedTab;
  }

  void top_bar(const PanelRoom& room) override {
    Ui& ui = room.ui;
    const logs::History& history = source_.history();
    const Rect& bar = room.layout.top_bar;
    draw_top_bar_ground(ui, bar);
    Rect row = bar.inset(ui.narrow() ? 8 : 12, (bar.h - (ui.narrow() ? kTouchTarget : 30)) / 2);
    result_.leaves = ui.button(row.cut_right(row.h), {"incident.close", "", "Back to the laboratory.",
                                                      "Esc", Icon::Close, Button::Style::Ghost});
    ui.call("Close");
    row.cut_right(8);
    row.cut_left(6);
    if (!ui.narrow()) {
      draw_manual_button(ui, row, topic::kIncidents);
      draw_actions(ui, row);
      draw_step_buttons(ui, row);
    }
    if (!ui.narrow() && !history.members().empty() && history.collection().has_times) {
      const Pen clock = ui.mono(type::kBody, ui.theme().text);
      const std::string time = when(history, source_.time_us());
      const Rect place = row.cut_right(text_width(clock, time) + 24);
      draw_text(ui.list(), clock, place.center(), time, Align::Center);
      ui.read("At " + time);
    }
    const Pen large = ui.semibold(type::kBody, ui.theme().text);
    const Pen small = ui.regular(type::kSmall, ui.theme().muted);
    const std::string zone = date_and_zone(history);
    const std::string summary = heading(account()) + (zone.empty() ? "" : "; " + zone);
    draw_text(ui.list(), large, {row.x, row.center().y - 9}, fitted(large, title_, row.w));
    draw_text(ui.list(), small, {row.x, row.center().y + 9}, fitted(small, summary, row.w));
    ui.read(title_, Listed::Role::Heading);
    ui.read(summary);
  }

  void transport(const PanelRoom& room) override {
    Rect row = room.layout.transport.inset(8, (room.layout.transport.h - kTouchTarget) / 2);
    draw_actions(room.ui, row);
  }

  void tabs(const PanelRoom& room) override {
    Ui& ui = room.ui;
    Rect row = room.layout.tabs;
    if (!ui.narrow()) {
      draw_heading(ui, row, kStoryHeading);
      return draw_upper_edge(ui, row);
    }
    draw_tabs_ground(ui, row);
    draw_step_buttons(ui, row);
    if (draw_tab(ui, row.cut_left(row.w / 2), "incident.words", "Story", !shows_stage_))
      shows_stage_ = false;
    if (draw_tab(ui, row, "incident.show_stage", "Stage", shows_stage_)) shows_stage_ = true;
  }

  void draw_causes(Ui& ui, Rect area) {
    draw_heading(ui, area.cut_top(kHeadingHeight), "Why");
    draw_incident_causes(source_, ui, area);
  }

  void dock(const PanelRoom& room) override {
    Rect rest = room.layout.dock;
    if (room.ui.narrow()) {
      draw_causes(room.ui, rest.cut_top(rest.h / 2));
      draw_heading(room.ui, rest.cut_top(kHeadingHeight), kStoryHeading);
    }
    story_.draw(room.ui, rest);
  }

  void inspector(const PanelRoom& room) override {
    Rect rest = room.layout.side;
    const Rect quote = rest.cut_bottom(std::min(kWideLine, rest.h / 3));
    draw_causes(room.ui, rest);
    draw_incident_line(source_, room.ui, quote);
  }

  void timeline(const PanelRoom& room) override {
    Ui& ui = room.ui;
    ui.begin_area(Area::Dock);  // so that screen readers get its texts, which they do not for a timeline
    Rect rest = room.layout.timeline;
    fill(ui.list(), rest, ink(ui.theme().panel));
    draw_upper_edge(ui, rest);
    if (status_ != nullptr) {
      std::string failure = status_->draw(ui, rest.cut_top(status_height(ui)).inset(16, kStatusPadding));
      if (!failure.empty()) result_.refuse(std::move(failure));
    }
    const Rect quote = rest.cut_bottom(ui.narrow() ? kNarrowLine : 0);
    lanes_.draw(ui, rest);
    if (ui.narrow()) draw_incident_line(source_, ui, quote);
  }

  std::string title_;
  bool grows_;
  std::unique_ptr<StatusPanel> status_;
  IncidentSource source_;
  Chrome chrome_;
  ClusterScreen screen_;
  IncidentLanes lanes_;
  IncidentStory story_;
  std::optional<base::Result<logs::Reproduction>>
      reproduction_;          // nullopt if not tried since the logs grew
  bool shows_stage_ = false;  // in a narrow window
  DrawResult result_;
};

}  // namespace

std::shared_ptr<const IncidentModel> prepare(logs::Account account) {
  return std::make_shared<const IncidentModel>(std::move(account));
}

std::unique_ptr<FullScreenView> make_incident(logs::Account account) {
  return std::make_unique<Incident>(prepare(std::move(account)), kIncidentTitle, false, nullptr);
}

std::unique_ptr<GrowingIncident> make_growing_incident(std::shared_ptr<const IncidentModel> model,
                                                       std::string title,
                                                       std::unique_ptr<StatusPanel> status) {
  return std::make_unique<Incident>(std::move(model), title.empty() ? kIncidentTitle : std::move(title),
                                    true, std::move(status));
}

}  // namespace raftarium::viz
