#pragma once
// CaptureRenderer: draws a scenario at any time, as the capture options specify. It ignores the pointer.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "base/result.h"
#include "lab/timeline/timeline.h"
#include "viz/actions/commands.h"
#include "viz/actions/selection.h"
#include "viz/drawing/ui.h"
#include "viz/frame/frame.h"
#include "viz/screen/side_by_side.h"
#include "viz/video/capture_options.h"

namespace raftarium::viz {

class CaptureRenderer : private CommandSink {
 public:
  explicit CaptureRenderer(lab::Scenario scenario) : timeline_(std::move(scenario)) {}

  // Goes to this time, or to the view's position if that has this time. Returns what is wrong with the capture's view;
  // the rest of it applies.
  // REQUIRES: check(capture) has succeeded.
  base::Status set(const CaptureOptions& capture, std::int64_t time_us);
  // Plays a video once, and sets its pace, if it has automatic speed, moves by hand or notes. That ends early if it
  // needs more than kMostPictures. A range of moves sets its times too, unless the moves do not exist.
  base::Status plan(CaptureOptions& capture);
  // Goes to a picture of a video, counted from 0.
  void set_picture(const CaptureOptions& capture, int picture);
  // Goes to this frame of capture.answer.
  void set_shot(const CaptureOptions& capture, std::size_t shot);
  // REQUIRES: one of them was called. Call it between Ui::begin() and Ui::end().
  void draw(Ui& ui, Rect area);
  const Frame& frame() const { return frame_; }

 private:
  void act(sim::Command) override {}
  void steer(Steering) override {}
  base::Status follow_link(const std::string& view);
  base::Status show(const CaptureOptions& capture, const lab::Position& position,
                    std::optional<PlayClock> clock);
  base::Result<std::pair<lab::Position, lab::Position>> range_of(const CaptureOptions& capture);
  std::string note_here(const CaptureOptions& capture) const;  // empty if there is none
  void draw_title_and_note(Ui& ui, Rect& area) const;
  void draw_shot(Ui& ui, Rect area);

  lab::Timeline timeline_;
  CaptureOptions capture_;
  std::size_t shot_ = 0;
  Selection selection_;
  Frame frame_;
  FocusTimer focus_timer_;
  std::optional<base::Status> linked_;  // the result of follow_link()
  std::optional<SideBySide> side_by_side_;
};

}  // namespace raftarium::viz
