#pragma once
// RecordingSource: frames of a foreign program's run. If the program is live, seeking forward lets it run.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>

#include "check/record/evidence.h"
#include "viz/screen/frame_source.h"
#include "viz/watch/replay_cursor.h"
#include "viz/watch/run_source.h"

namespace raftarium::viz {

class RecordingSource : public FrameSource {
 public:
  explicit RecordingSource(std::unique_ptr<RunSource> run);

  const Frame& frame(const Looking& looking) override { return cursor_->frame(looking.entry); }
  void seek_time(std::int64_t time_us) override;
  void seek_event(std::uint64_t event) override { cursor_->seek_line(static_cast<std::size_t>(event)); }
  void seek_start() override { seek_time(0); }
  void seek_end() override { seek_time(cursor_->end_us()); }
  void step(Direction direction) override;
  base::Status step_to_mark(Direction direction, std::uint32_t kinds) override;
  base::Status act(const sim::Command& command) override;
  base::Status undo() override;

  // Plays this much further. A program in real time does not wait for the screen, so playing shows its present. Call it
  // with 0 while paused.
  void play(std::int64_t forward_us);
  bool has_ended() const { return !run_->is_live() && cursor_->now_us() >= cursor_->end_us(); }
  bool runs_in_real_time() const { return run_->is_live() && recording().real_time; }
  // If a rule was broken since the last call, goes there and returns true.
  bool seek_new_finding();

  const check::Recording& recording() const { return run_->recording(); }
  bool takes_acts() const { return run_->takes_acts(); }
  // Valid until act() or undo() is called.
  const ReplayCursor& cursor() const { return *cursor_; }
  // The lines that explain the finding.
  const check::Evidence& evidence() const { return evidence_; }

 private:
  template <class Find>
  void go_forward(const Find& find);
  std::optional<std::size_t> find_mark(Direction direction, std::uint32_t kinds);
  base::Status restart_cursor(base::Status changed, std::int64_t before_us);

  std::unique_ptr<RunSource> run_;
  std::optional<ReplayCursor> cursor_;  // never empty
  check::Evidence evidence_;
  bool has_shown_finding_ = false;
};

}  // namespace raftarium::viz
