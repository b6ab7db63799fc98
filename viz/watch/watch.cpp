#include "viz/watch/watch.h"

#include <algorithm>
#include <utility>

#include "viz/screen/cluster_screen.h"
#include "viz/watch/recording_source.h"
#include "viz/watch/watch_sheets.h"

namespace raftarium::viz {
namespace {

class Watch : public FullScreenView, private PanelSet {
 public:
  Watch(std::unique_ptr<RunSource> run, SaveFile save)
      : source_(std::move(run)), screen_(source_, chrome_), save_(std::move(save)) {
    screen_.selection().inspect();  // so that the inspector begins with the verdict
    screen_.keep_side_panel();
    screen_.playback().set_speed(kUsualSpeed);  // a foreign program cannot be played ahead
    // A narrow window has no side panel, so the verdict needs its tab. A wide one goes back to the logs.
    if (source_.recording().finding) screen_.selection().tab = Tab::Member;
    stop_at_finding();
  }

  bool take_keys(Ui& ui) override {
    screen_.handle_keys(ui);
    return true;
  }

  DrawResult draw(Ui& ui, const Rect& /*window*/) override {
    Playback& playback = screen_.playback();
    source_.play(playback.advance(ui.real_s()));
    if (source_.has_ended()) playback.pause();
    stop_at_finding();
    screen_.draw(*this, ui);
    screen_.carry_out_commands(result_);
    result_.moves = result_.moves || playback.playing() || source_.runs_in_real_time();
    return std::exchange(result_, {});
  }

 private:
  void stop_at_finding() {
    if (!source_.seek_new_finding()) return;
    screen_.playback().pause();
    screen_.selection().clear();
    screen_.selection().inspect();  // with nothing selected, the inspector shows the verdict
    screen_.selection().open(Tab::Member);
  }

  void save() {
    const auto saved = save_("check_live.ndjson", to_ndjson(source_.recording()));
    if (!saved) return result_.refuse(saved.error().message);
    result_.notice = *saved;
  }

  WatchRoom sheets(const PanelRoom& room) const {
    return {source_.cursor(),
            source_.evidence(),
            source_.takes_acts(),
            {room.frame, room.selection, room.commands},
            room.ui};
  }

  void top_bar(const PanelRoom& room) override {
    Ui& ui = room.ui;
    const float size = ui.narrow() ? kTouchTarget : 30;
    const Rect& bar = room.layout.top_bar;
    draw_top_bar_ground(ui, bar);
    Rect row = bar.inset(12, (bar.h - size) / 2);
    const auto press = [&](const char* name, const char* label, const char* tip, Icon icon) {
      const Rect place = row.cut_right(*label == 0 ? size : ui.button_width(label));
      row.cut_right(6);
      return ui.button(place, {name, label, tip, "", icon, Button::Style::Plain, true});
    };
    result_.leaves = press("watch.close", "", "Back to the laboratory.", Icon::Close);
    ui.call("Close");
    if (!ui.narrow() && press("help", "", "Keys and gestures.", Icon::Help))
      room.selection.open_popup = "help";
    if (save_ && press("watch.save", "Save", "Save this run as a recording.", Icon::None)) save();
    if (!ui.narrow())
      draw_transport(room.frame, room.chrome, room.selection, room.commands, ui,
                     row.cut_right(std::min(276.0F, row.w)));
    const Pen pen = ui.medium(type::kBody, ui.theme().text);
    const Words title = Words(room.frame.scenario_title) + " · " + room.frame.scenario_description;
    draw_text(ui.list(), pen, {row.x + 4, row.center().y}, fitted(pen, title, row.w - 16));
    ui.region("watch.title", row);
  }

  void dock(const PanelRoom& room) override {
    const Rect& area = room.layout.dock;
    const Tab tab = room.selection.tab;
    if (tab == Tab::Member) return draw_watch_inspector(sheets(room), area);
    if (tab == Tab::Disk) return draw_saves(sheets(room), area);
    if (tab == Tab::Logs && !source_.cursor().tells_logs())
      return draw_unknown(
          room.ui, area,
          "The logs are unknown, because the program has reported no \"appended\" event. A solution of MIT 6.5840 "
          "cannot report one: select an AppendEntries message to see its entries.");
    if (std::exchange(room.selection.dock.stores, false))
      result_.refuse("The stores of a program are unknown.");
    PanelSet::dock(room);
  }

  void inspector(const PanelRoom& room) override { draw_watch_inspector(sheets(room), room.layout.side); }

  void popups(const PanelRoom& room) override { refuse_other_popups(room.selection, result_); }

  const ManualTopic& manual_topic(const PanelRoom& /*room*/) const override { return topic::kRecordings; }

  RecordingSource source_;
  Chrome chrome_;
  ClusterScreen screen_;
  SaveFile save_;
  DrawResult result_;
};

}  // namespace

std::unique_ptr<FullScreenView> make_watch(check::Recording recording) {
  return make_watch(std::make_unique<FinishedRun>(std::move(recording)), {});
}

std::unique_ptr<FullScreenView> make_watch(std::unique_ptr<RunSource> run, SaveFile save) {
  return std::make_unique<Watch>(std::move(run), std::move(save));
}

}  // namespace raftarium::viz
