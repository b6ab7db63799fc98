#include "viz/app/activities/step_player.h"

#include <algorithm>
#include <utility>

#include "viz/actions/step_look.h"

namespace raftarium::viz {

void StepPlayer::end() {
  bench().sight() = {};
  bench().selection().guide = {};
  bench().selection().dock.is_open = false;
  Playback& playback = bench().playback();
  const bool plays = playback.playing();
  playback = {};
  playback.set_playing(plays);
}

std::optional<lab::BranchId> StepPlayer::branch_of_b() const {
  const SideBySide* runs = bench().runs();
  return runs != nullptr ? std::optional(runs->other().branch()) : std::nullopt;
}

void StepPlayer::enter(Phase phase) {
  phase_ = phase;
  branch_ = timeline().branch();
  branch_of_b_ = branch_of_b();
  since_ = timeline().instant();
  Playback& playback = bench().playback();
  was_playing_ = phase == Phase::Running || (phase == Phase::Detour && playback.playing());
  playback.pause();  // which drops its aim
  playback.set_playing(was_playing_);
  show_step();
}

bool StepPlayer::is_on_course() const {
  const lab::Instant here = timeline().instant();
  if (timeline().branch() != branch_ || branch_of_b() != branch_of_b_) return false;
  if (phase_ != Phase::Running) return here.event == since_.event && here.time_us == since_.time_us;
  return here.event >= since_.event && here.time_us >= since_.time_us && here.time_us <= target().time_us;
}

bool StepPlayer::follows_path_at(const classroom::CourseItem& item) const {
  return item == classroom::CourseItem{classroom::CourseItem::Kind::Lesson, classroom::kTourLesson} ||
         (bench().chrome().follows_path && classroom::is_on_first_path(item));
}

void StepPlayer::continue_course(const classroom::CourseItem& after) const {
  const bool on_path = follows_path_at(after);
  const auto item = classroom::next_in_course(after, on_path);
  if (item) {
    bench().steer(cmd::OpenCourseItem{*item, on_path});
  } else {
    bench().open_popup("course");
  }
}

void StepPlayer::play(std::int64_t to_us) {
  if (phase_ != Phase::Running) {
    timeline().run_until(to_us, kStepsPerFrame);
    return;
  }
  const classroom::StepEnd end = target();
  const std::int64_t before_us = std::min(to_us, end.time_us - 1);
  if (before_us > timeline().now_us() && !timeline().run_until(before_us, kStepsPerFrame)) return;
  if (to_us < end.time_us) return;
  if (end.event != timeline().event_count()) classroom::seek_step_end(timeline(), end);
  arrive();
}

void StepPlayer::begin_picture(double /*real_s*/) {
  watch_user();
  if (bench().is_loading() || !bench().playback().playing() || phase_ == Phase::Detour ||
      phase_ == Phase::Over)
    return;
  if (phase_ != Phase::Running) next();  // Play does the same as the card's button
  if (bench().is_loading() || phase_ != Phase::Running) return;
  if (target().time_us <= timeline().now_us()) return play(timeline().now_us());
  Playback& playback = bench().playback();
  if (playback.lacks_aim(target().time_us))
    loader().add(
        playback.aim_in_parts(timeline().copy(), target().time_us, longest_step_s(), shortest_step_s()));
}

double StepPlayer::longest_step_s() const { return kLongestStepS; }

void StepPlayer::follow() {
  const bool plays = bench().playback().playing();
  if (std::exchange(was_playing_, plays) != plays && phase_ == Phase::Running) show_step();
}

}  // namespace raftarium::viz
