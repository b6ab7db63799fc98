#include "viz/screen/run_preview.h"

#include <algorithm>
#include <utility>

namespace raftarium::viz {

void RunPreview::open(std::shared_ptr<const ShownRun> run) {
  run_ = std::move(run);
  source_.open(lab::Timeline(run_->scenario));
  source_.set_filter(&no_edits_);
  source_.seek_time(run_->scenario.end_us());  // so that the timeline shows what is to come
  source_.seek_time(run_->begin_us);
}

void RunPreview::advance(Playback& playback, double real_s) {
  if (!playback.playing()) return;
  lab::Timeline& timeline = source_.timeline();
  const std::int64_t end_us = run_->scenario.end_us();
  const bool was_before_end = timeline.now_us() < end_us;
  const std::int64_t to_us =
      timeline.now_us() + playback.advance(real_s, &timeline, end_us, source_.focus_timer());
  timeline.run_until(was_before_end ? std::min(to_us, end_us) : to_us, kStepsPerFrame);
  if (was_before_end && timeline.now_us() >= end_us) playback.pause();
}

std::string_view RunPreview::story() const {
  if (!run_->story.empty()) return run_->story;
  std::string_view latest = run_->scenario.description;
  for (const lab::MomentPlace& place : source_.timeline().moments()) {
    if (place.has_come(source_.timeline().instant())) latest = run_->scenario.moments[place.number].say;
  }
  return latest;
}

}  // namespace raftarium::viz
