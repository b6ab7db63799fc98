#pragma once
// TimelineSource: frames of a simulated cluster. It is empty until a timeline is opened.

#include <cstdint>
#include <optional>
#include <string>

#include "lab/timeline/timeline.h"
#include "viz/frame/marks/focus_timer.h"
#include "viz/screen/frame_source.h"

namespace raftarium::viz {

// The world's steps for one picture: about 10 ms of work.
inline constexpr std::uint64_t kStepsPerFrame = 20'000;

// Removes from frames and marks what would give away the answer to a question.
class FrameFilter {
 public:
  FrameFilter() = default;
  FrameFilter(const FrameFilter&) = delete;
  FrameFilter& operator=(const FrameFilter&) = delete;
  virtual ~FrameFilter() = default;

  // True while trim() removes lines of the story or marks.
  virtual bool is_quiet() const { return false; }
  virtual bool hides(const std::string& /*event*/) const { return false; }
  virtual void trim(Frame& /*frame*/) const {}
  // If false, frames have no actions either, because those to come would give answers away.
  virtual bool allows_edits() const { return false; }
  virtual bool lists_moves() const { return allows_edits(); }
  virtual RuleAccess rule_access() const { return RuleAccess::Live; }
  virtual bool shows_decision() const { return rule_access() == RuleAccess::Live; }
  virtual bool shows_focus() const { return !is_quiet(); }
};

class TimelineSource : public FrameSource {
 public:
  void open(lab::Timeline timeline);
  // Returns the timeline that was open.
  std::optional<lab::Timeline> close();
  bool is_open() const { return timeline_.has_value(); }
  // `filter` may be null. Otherwise it must stay alive until the next call.
  void set_filter(const FrameFilter* filter);

  // Both are empty while no timeline is open.
  const Frame& frame(const Looking& looking) override;
  const Frame& last_frame() const { return frame_; }
  // For automatic speed. Null if the last frame has no focus.
  const FocusTimer* focus_timer() const { return frame_.focus != nullptr ? &focus_timer_ : nullptr; }
  // After a change of the past, such as the name of a moment: the next frame takes nothing from the last one.
  void rebuild() {
    frame_ = Frame();
    focus_timer_ = {};
    invalidate();
  }
  // Call it after a change that does not move the position, such as renaming a branch.
  void invalidate() { built_for_.reset(); }

  // REQUIRES for the following: is_open().
  lab::Timeline& timeline() { return *timeline_; }
  const lab::Timeline& timeline() const { return *timeline_; }

  void seek_time(std::int64_t time_us) override { timeline_->seek_time(time_us); }
  void seek_event(std::uint64_t event) override { timeline_->seek_event(event); }
  void seek(const lab::Position& position) override { timeline_->seek(position); }
  void seek_start() override { timeline_->seek_event(0); }
  void seek_end() override;
  void seek_origin(const ServerValue& value) override { viz::seek_origin(*timeline_, value); }
  void step(Direction direction) override;
  void step_to_change(Direction direction) override;
  void step_to_message() override;
  base::Status step_to_mark(Direction direction, std::uint32_t kinds) override;
  base::Status check(const sim::Command& command) const;  // returns why act() would refuse it
  base::Status act(const sim::Command& command) override { return act(command, lab::Press::Own); }
  base::Status act(const sim::Command& command, lab::Press press);

  // The position to which the timeline is on its way. Every command but a change of a setting cancels that.
  void set_seek_target(const lab::Position& position) { seek_target_ = position; }
  const std::optional<lab::Position>& seek_target() const { return seek_target_; }
  void cancel_seek() { seek_target_.reset(); }

 private:
  struct Position {
    lab::BranchId branch = 0;
    std::uint64_t event = 0;
    std::int64_t time_us = 0;
    Looking looking;
    RuleAccess rule_access = RuleAccess::None;
    friend bool operator==(const Position&, const Position&) = default;
  };

  std::optional<std::uint64_t> find_mark(Direction direction, std::uint32_t kinds,
                                         std::uint64_t from) const;

  std::optional<lab::Timeline> timeline_;
  const FrameFilter* filter_ = nullptr;
  std::optional<lab::Position> seek_target_;
  Frame frame_;
  FocusTimer focus_timer_;
  std::optional<Position> built_for_;
  bool was_quiet_ = false;  // the filter has removed parts of `frame_`
};

}  // namespace raftarium::viz
