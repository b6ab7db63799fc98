#include "viz/watch/watch.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "check/record/verdict.h"
#include "viz/actions/keyboard.h"
#include "viz/actions/playback.h"
#include "viz/frame/find.h"
#include "viz/panels/panels.h"
#include "viz/watch/replay_cursor.h"
#include "viz/watch/watch_sheets.h"

namespace raftarium::viz {
namespace {

using Steered = Steering::Kind;

constexpr const char* kOnlyARecording =
    "This is a recording. To act on the program, start it with: raftarium desktop --check -- PROGRAM";
constexpr const char* kOnlyInTheLaboratory = "This works only in the laboratory.";
constexpr std::string_view kWatchPopups[] = {"menu", "form", "help", "signs", "properties"};
constexpr std::int64_t kSearchedUs =
    3'000'000;  // a live program is played this far in search of a step or a mark

class Recorded : public RunSource {
 public:
  explicit Recorded(check::Recording recording) : recording_(std::move(recording)) {}
  const check::Recording& recording() const override { return recording_; }

 private:
  check::Recording recording_;
};

class Watch : public FullScreenView, private CommandSink {
 public:
  Watch(std::unique_ptr<RunSource> run, SaveFile save)
      : run_(std::move(run)), save_(std::move(save)), cursor_(std::in_place, recording()) {
    cursor_->seek_time(0);
    selection_.chosen = true;  // so that the inspector begins with the verdict
    stop_at_finding();
  }

  bool take_keys(Ui& ui) override {
    handle_keys(frame(), selection_, *this, ui);
    if (!selection_.wanted_popup.empty())
      selection_.open_popup = std::exchange(selection_.wanted_popup, {});
    return true;
  }

  DrawResult draw(Ui& ui, const Rect& window) override {
    play(ui.real_s());
    ui.set_live(playback_.playing());
    chrome_.playing = playback_.playing();
    chrome_.speed = playback_.speed();
    Sight sight;
    sight.servers = static_cast<float>(recording().servers());
    const Frame& shown = frame();
    draw_panels(
        shown, ui,
        compute_layout({window.w, window.h}, selection_.dock_high, !shown.broken.empty(), 0, sight));
    const std::string popup = std::exchange(selection_.open_popup, {});
    if (!popup.empty() && std::count(std::begin(kWatchPopups), std::end(kWatchPopups), popup) == 0)
      result_.notice = kOnlyInTheLaboratory;
    result_.moves = !steered_.empty() || !acts_.empty();
    for (const Steering& steering : std::exchange(steered_, {})) carry_out(steering);
    for (const sim::Command& command : std::exchange(acts_, {})) carry_out(command);
    result_.moves = result_.moves || saved_s_ > 0 || playback_.playing() || runs_in_real_time();
    return std::exchange(result_, {});
  }

 private:
  void act(sim::Command command) override { acts_.push_back(std::move(command)); }
  void steer(Steering steering) override { steered_.push_back(std::move(steering)); }
  const check::Recording& recording() const { return run_->recording(); }
  const Frame& frame() { return cursor_->frame(selection_.log_from); }
  bool runs_in_real_time() const { return run_->is_live() && recording().real_time; }

  void seek_time(std::int64_t time_us) {
    run_->advance(std::min(time_us, cursor_->end_us() + kSearchedUs));
    cursor_->seek_time(time_us);
  }

  void stop_at_finding() {
    if (!recording().finding || std::exchange(has_stopped_, true)) return;
    evidence_ = check::evidence_of(recording());
    cursor_->seek_line(recording().finding->line);
    playback_.pause();
    selection_.clear();
  }

  // A program in real time does not wait for the screen, so playing shows its present.
  void play(double real_s) {
    const std::int64_t forward_us = playback_.advance(real_s);
    if (runs_in_real_time()) run_->advance(0);
    if (forward_us > 0) seek_time(runs_in_real_time() ? cursor_->end_us() : cursor_->now_us() + forward_us);
    if (!run_->is_live() && cursor_->now_us() >= cursor_->end_us()) playback_.pause();
    stop_at_finding();
  }

  // The recording may be another one afterwards, even if `change` has failed.
  template <class Change>
  void change_run(const Change& change) {
    const std::int64_t before_us = cursor_->now_us();
    const base::Status done = change();
    cursor_.emplace(recording());
    cursor_->seek_time(done ? cursor_->end_us() : before_us);
    if (!done) result_.notice = done.error().message;
    if (recording().finding) evidence_ = check::evidence_of(recording());
    has_stopped_ = !done && recording().finding;
  }

  void carry_out(const sim::Command& command) {
    change_run([&] { return run_->act(command, cursor_->now_us()); });
  }

  template <class Find>
  void go_forward(const Find& find) {
    constexpr std::int64_t kSliceUs = 10'000;
    const std::int64_t until_us = cursor_->end_us() + kSearchedUs;
    while (!find() && run_->is_live() && !recording().real_time && cursor_->end_us() < until_us)
      run_->advance(cursor_->end_us() + kSliceUs);
    if (const std::optional<std::size_t> line = find()) cursor_->seek_line(*line);
  }

  std::optional<std::size_t> mark_beside(std::uint32_t kinds, bool next) {
    std::optional<std::size_t> found;
    for (const lab::Mark& mark : frame().marks) {
      const bool suits = next ? mark.event > cursor_->line() && !found : mark.event < cursor_->line();
      if (suits && stops_at(kinds == 0 ? kNotable : kinds, mark.kind))
        found = static_cast<std::size_t>(mark.event);
    }
    return found;
  }

  // Returns false if the steering is no move in time.
  bool move(const Steering& steering) {
    switch (steering.kind) {
      case Steered::StepForward:
      case Steered::NextMessage:
        go_forward([&] { return cursor_->next_step(); });
        return true;
      case Steered::NextMark:
        go_forward([&] { return mark_beside(static_cast<std::uint32_t>(steering.number), true); });
        return true;
      case Steered::PreviousMark:
        cursor_->seek_line(mark_beside(0, false).value_or(0));
        return true;
      case Steered::StepBack:
        cursor_->seek_line(cursor_->previous_step());
        return true;
      case Steered::SeekEvent:
        cursor_->seek_line(static_cast<std::size_t>(steering.number));
        return true;
      case Steered::ToStart:
      case Steered::SeekTime:
        seek_time(steering.number);
        return true;
      case Steered::ToEnd:
        seek_time(cursor_->end_us());
        return true;
      case Steered::Undo:
        change_run([&] { return run_->undo(); });
        return true;
      default:
        return false;
    }
  }

  void carry_out(const Steering& steering) {
    if (move(steering) || (steering.kind == Steered::TogglePlay && playback_.playing())) {
      playback_.pause();
    } else if (steering.kind == Steered::TogglePlay) {
      playback_.play();
    } else if (steering.kind == Steered::SetSpeed) {
      playback_.set_speed(static_cast<int>(steering.number));
    } else if (steering.kind == Steered::Faster || steering.kind == Steered::Slower) {
      playback_.set_speed(playback_.speed() + (steering.kind == Steered::Faster ? 1 : -1));
    } else {
      result_.notice = steering.kind == Steered::Say ? steering.text : kOnlyInTheLaboratory;
    }
  }

  void draw_bar(const Frame& shown, Ui& ui, const Layout& layout) {
    const Theme& theme = ui.theme();
    const Rect& bar = layout.top_bar;
    fill(ui.list(), bar, ink(theme.panel));
    line(ui.list(), {bar.x, bar.bottom() - 0.5F}, {bar.right(), bar.bottom() - 0.5F}, ink(theme.line));
    const float size = layout.narrow ? kTouchTarget : 30;
    Rect row = bar.inset(12, (bar.h - size) / 2);
    const auto press = [&](const char* name, const char* label, const char* tip, Icon icon) {
      const Rect place = row.cut_right(*label == 0 ? size : ui.button_width(label));
      row.cut_right(6);
      return ui.button(place, {name, label, tip, "", icon, Button::Style::Plain, true});
    };
    result_.leaves = press("watch.close", "", "Back to the laboratory.", Icon::Close);
    if (!layout.narrow && press("help", "", "Keys and gestures.", Icon::Help))
      selection_.open_popup = "help";
    if (save_ && press("watch.save", "Save", "Save this run as a recording.", Icon::None)) {
      const auto saved = save_("check_live.ndjson", to_ndjson(recording()));
      chrome_.notice = saved ? "Saved " + *saved : "";
      if (!saved) result_.notice = saved.error().message;
      saved_s_ = kSavedS;
    }
    if (!layout.narrow)
      draw_transport(shown, chrome_, selection_, *this, ui, row.cut_right(std::min(560.0F, row.w)));
    const Pen pen = ui.medium(type::kBody, theme.text);
    const Words title = Words(shown.scenario_title) + " · " + shown.scenario_description;
    draw_text(ui.list(), pen, {row.x + 4, row.center().y}, fitted(pen, title, row.w - 16));
    ui.region("watch.title", row);
  }

  void draw_tab(const WatchRoom& room, const Rect& area) {
    const Tab tab = selection_.tab;
    if (tab == Tab::Member) return draw_watch_inspector(room, area);
    if (tab == Tab::Disk) return draw_saves(room, area);
    if (tab == Tab::Logs && !cursor_->tells_logs())
      return draw_unknown(room.ui, area,
                          "The logs are unknown: the program has not told lab the event \"appended\".");
    if (std::exchange(selection_.stores, false)) result_.notice = "The stores of a program are unknown.";
    draw_dock({room.asked.frame, chrome_, selection_, *this, room.ui, area});
  }

  void draw_panels(const Frame& shown, Ui& ui, const Layout& layout) {
    const WatchRoom room{*cursor_, evidence_, run_->takes_acts(), {shown, selection_, *this}, ui};
    const auto begins = [&](Area area, const char* name, const Rect& place) {
      if (place.h > 0) ui.begin_area(area);
      if (place.h > 0) ui.region(name, place);
      return place.h > 0;
    };
    selection_.docked = layout.dock.h > 0;
    ui.begin_area(Area::Stage);
    draw_stage(shown, selection_, *this, ui, layout.stage);
    saved_s_ -= ui.real_s();
    if (saved_s_ > 0) draw_notice(chrome_, ui, layout.stage);
    if (begins(Area::TopBar, "panel.top_bar", layout.top_bar)) draw_bar(shown, ui, layout);
    if (begins(Area::Transport, "panel.transport", layout.transport)) {
      fill(ui.list(), layout.transport, ink(ui.theme().panel));
      draw_transport(shown, chrome_, selection_, *this, ui, layout.transport.inset(8, 0));
    }
    if (begins(Area::Dock, "panel.dock", layout.dock)) {
      draw_tabs(selection_, ui, layout.tabs);
      draw_tab(room, layout.dock);
    }
    if (!layout.narrow) {
      if (begins(Area::Inspector, "panel.inspector", layout.inspector))
        draw_watch_inspector(room, layout.inspector);
      if (begins(Area::Story, "panel.story", layout.story))
        draw_story(shown, selection_, *this, ui, layout.story);
      if (begins(Area::Properties, "panel.properties", layout.properties))
        draw_properties(shown, selection_, *this, ui, layout.properties);
      line(ui.list(), {layout.stage.right(), layout.stage.y}, {layout.stage.right(), layout.timeline.y},
           ink(ui.theme().line));
    }
    if (begins(Area::Timeline, "panel.timeline", layout.timeline))
      draw_timeline(shown, selection_, *this, ui, layout.timeline);
    draw_stage_menu(shown, selection_, *this, ui);
    draw_form(selection_, *this, ui);
    draw_help(selection_, ui);
    draw_all_signs(selection_, ui);
    draw_property_list(shown, selection_, *this, ui);
  }

  static constexpr double kSavedS = 4;

  std::unique_ptr<RunSource> run_;
  SaveFile save_;
  std::optional<ReplayCursor> cursor_;  // never empty
  std::vector<std::size_t> evidence_;
  bool has_stopped_ = false;  // at the finding
  Playback playback_;
  Selection selection_;
  Chrome chrome_;
  double saved_s_ = 0;  // how long its notice is still shown
  DrawResult result_;
  std::vector<sim::Command> acts_;
  std::vector<Steering> steered_;
};

}  // namespace

base::Status RunSource::act(const sim::Command&, std::int64_t) { return base::Error{kOnlyARecording}; }

base::Status RunSource::undo() { return base::Error{kOnlyARecording}; }

std::unique_ptr<FullScreenView> make_watch(check::Recording recording) {
  return make_watch(std::make_unique<Recorded>(std::move(recording)), {});
}

std::unique_ptr<FullScreenView> make_watch(std::unique_ptr<RunSource> run, SaveFile save) {
  return std::make_unique<Watch>(std::move(run), std::move(save));
}

}  // namespace raftarium::viz
