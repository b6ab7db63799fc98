#pragma once
// Opening: the wait for a document from a link, a file, a stored session or Undo. Its branches are simulated beside the
// open document, which stays as it is until they are ready. So cancelling loses nothing.

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "viz/app/document/run_loader.h"
#include "viz/screen/full_screen_view.h"

namespace raftarium::viz {

class Opening : public FullScreenView {
 public:
  // REQUIRES: `frame` outlives this.
  explicit Opening(const FrameBudget& frame) : loader_(frame, raft::kNoLimit) {}

  // Cancels the job before. Returns the job's result, or success if it is not done yet.
  base::Status begin(lab::Resumable<base::Status> job);
  bool is_busy() const { return loader_.is_busy(); }
  // Calls it when the job has succeeded, or at once if it is done.
  void then(std::function<void()> call) { loader_.then(std::move(call)); }
  // Does the next part.
  void advance(double real_s);
  void cancel();
  // Of the last job, or that it was cancelled.
  const base::Status& result() const { return result_; }

  // For a job: does `work`, which simulates `total_us` of the timeline's branches, and shows how far that is. Returns
  // false if it takes more than `max_events`.
  lab::Resumable<bool> simulate(lab::Resumable<> work, const lab::Timeline& timeline, sim::TimeUs total_us,
                                std::uint64_t max_events = raft::kNoLimit);

  // A short wait is not worth a screen of its own.
  bool has_lasted() const { return is_busy() && waited_s_ > 0.2; }
  DrawResult draw(Ui& ui, const Rect& window) override;

 private:
  lab::Resumable<> keep_result(lab::Resumable<base::Status> job);

  RunLoader loader_;
  base::Status result_;
  double waited_s_ = 0;
  std::string title_;  // of the scenario
  sim::TimeUs done_us_ = 0;
  sim::TimeUs total_us_ = 0;
};

}  // namespace raftarium::viz
