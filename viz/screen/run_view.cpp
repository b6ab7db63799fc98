#include "viz/screen/run_view.h"

#include <algorithm>
#include <utility>

#include "viz/screen/cluster_screen.h"
#include "viz/screen/timeline_source.h"

namespace raftarium::viz {
namespace {

class RunView : public FullScreenView, private PanelSet {
 public:
  explicit RunView(ShownRun run) : run_(std::move(run)), screen_(source_, chrome_) {
    source_.open(lab::Timeline(run_.scenario));
    source_.set_filter(&no_edits_);
    // The timeline shows what is to come.
    source_.seek_time(run_.scenario.end_us());
    source_.seek_time(run_.begin_us);
    screen_.playback().fit_to(run_.scenario.cluster.shortest_election_us());
  }

  bool take_keys(Ui& ui) override {
    // Escape closes a pop-up, then clears the selection, and only then leaves.
    const bool is_plain = !ui.popup_is_open() && screen_.selection().side != Tab::Member;
    result_.leaves = is_plain && ImGui::IsKeyPressed(ImGuiKey_Escape, false);
    screen_.handle_keys(ui);
    return true;
  }

  DrawResult draw(Ui& ui, const Rect& /*window*/) override {
    Playback& playback = screen_.playback();
    if (std::exchange(is_new_, false) && ui.reduced_motion()) playback.pause();
    lab::Timeline& timeline = source_.timeline();
    const std::int64_t end_us = run_.scenario.end_us();
    const bool was_before_end = timeline.now_us() < end_us;
    const std::int64_t to_us = timeline.now_us() + playback.advance(ui.real_s());
    if (playback.playing())
      timeline.run_until(was_before_end ? std::min(to_us, end_us) : to_us, kStepsPerFrame);
    if (was_before_end && timeline.now_us() >= end_us) playback.pause();
    screen_.draw(*this, ui);
    screen_.carry_out_commands(result_);
    result_.moves = result_.moves || playback.playing();
    return std::exchange(result_, {});
  }

 private:
  void top_bar(const PanelRoom& room) override {
    Ui& ui = room.ui;
    const Rect& bar = room.layout.top_bar;
    draw_top_bar_ground(ui, bar);
    Rect row = bar.inset(ui.narrow() ? 4 : 12, (bar.h - (ui.narrow() ? kTouchTarget : 30)) / 2);
    const char* back = ui.narrow() ? run_.back_brief : run_.back;
    if (ui.button(row.cut_left(ui.button_width(back)),
                  {"run.back", back, "", "Esc", Icon::None, Button::Style::Primary}))
      result_.leaves = true;
    const char* open = ui.narrow() ? "Open" : "Open in the laboratory";
    if (ui.button(row.cut_right(ui.button_width(open)),
                  {"run.open", open, "To change, share or export this run.", ""}))
      result_.scenario = run_.scenario;
    row = row.inset(12, 0);
    if (!ui.narrow())
      draw_transport(room.frame, room.chrome, room.selection, room.commands, ui,
                     row.cut_right(std::min(470.0F, row.w)));
    const Pen title = ui.semibold(type::kBody, ui.theme().text);
    const Pen story = ui.regular(type::kSmall, ui.theme().muted);
    draw_text(ui.list(), title, {row.x, row.center().y - 8}, fitted(title, run_.scenario.title, row.w - 8));
    draw_text(ui.list(), story, {row.x, row.center().y + 9}, fitted(story, story_now(), row.w - 8));
    ui.region("run.title", row);
  }

  std::string_view story_now() {
    if (!run_.story.empty()) return run_.story;
    std::string_view latest = run_.scenario.description;
    for (const lab::MomentPlace& place : source_.timeline().moments()) {
      if (place.has_come(source_.timeline().instant())) latest = run_.scenario.moments[place.number].say;
    }
    return latest;
  }

  void popups(const PanelRoom& room) override { refuse_other_popups(room.selection, result_); }

  ShownRun run_;
  FrameFilter no_edits_;
  TimelineSource source_;
  Chrome chrome_;
  ClusterScreen screen_;
  DrawResult result_;
  bool is_new_ = true;
};

}  // namespace

std::unique_ptr<FullScreenView> make_run_view(ShownRun run) {
  return std::make_unique<RunView>(std::move(run));
}

}  // namespace raftarium::viz
