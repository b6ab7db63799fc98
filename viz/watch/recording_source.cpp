#include "viz/watch/recording_source.h"

#include <algorithm>
#include <utility>

#include "viz/actions/breakpoints.h"

namespace raftarium::viz {
namespace {

// A live program runs this far in search of a step or a mark.
constexpr std::int64_t kSearchedUs = 3'000'000;

}  // namespace

RecordingSource::RecordingSource(std::unique_ptr<RunSource> run)
    : run_(std::move(run)), cursor_(std::in_place, run_->recording()) {
  cursor_->seek_time(0);
}

void RecordingSource::seek_time(std::int64_t time_us) {
  run_->advance(std::min(time_us, cursor_->end_us() + kSearchedUs));
  cursor_->seek_time(time_us);
}

void RecordingSource::play(std::int64_t forward_us) {
  if (runs_in_real_time()) run_->advance(0);
  if (forward_us > 0) seek_time(runs_in_real_time() ? cursor_->end_us() : cursor_->now_us() + forward_us);
}

bool RecordingSource::seek_new_finding() {
  if (!recording().finding || std::exchange(has_shown_finding_, true)) return false;
  evidence_ = check::gather_evidence(recording());
  cursor_->seek_line(recording().finding->line);
  return true;
}

// `find` returns the line to go to, or nullopt if the recording does not have it yet.
template <class Find>
void RecordingSource::go_forward(const Find& find) {
  constexpr std::int64_t kSliceUs = 10'000;
  const std::int64_t until_us = cursor_->end_us() + kSearchedUs;
  while (!find() && run_->is_live() && !recording().real_time && cursor_->end_us() < until_us)
    run_->advance(cursor_->end_us() + kSliceUs);
  if (const std::optional<std::size_t> line = find()) cursor_->seek_line(*line);
}

void RecordingSource::step(Direction direction) {
  if (direction == Direction::Back) return cursor_->seek_line(cursor_->previous_step());
  go_forward([&] { return cursor_->next_step(); });
}

std::optional<std::size_t> RecordingSource::find_mark(Direction direction, std::uint32_t kinds) {
  const std::size_t here = cursor_->line();
  std::optional<std::size_t> found;
  for (const lab::Mark& mark : cursor_->marks()) {
    const bool is_nearer =
        direction == Direction::Forward ? mark.event > here && !found : mark.event < here;
    if (is_nearer && stops_at(kinds, mark.kind)) found = static_cast<std::size_t>(mark.event);
  }
  return found;
}

base::Status RecordingSource::step_to_mark(Direction direction, std::uint32_t kinds) {
  if (direction == Direction::Back) {
    cursor_->seek_line(find_mark(direction, kinds).value_or(0));
  } else {
    go_forward([&] { return find_mark(direction, kinds); });
  }
  return {};
}

// The run may have another recording after a change, even after one that failed.
base::Status RecordingSource::restart_cursor(base::Status changed, std::int64_t before_us) {
  cursor_.emplace(recording());
  cursor_->seek_time(changed ? cursor_->end_us() : before_us);
  if (recording().finding) evidence_ = check::gather_evidence(recording());
  has_shown_finding_ = !changed && recording().finding;
  return changed;
}

base::Status RecordingSource::act(const sim::Command& command) {
  const std::int64_t now_us = cursor_->now_us();
  return restart_cursor(run_->act(command, now_us), now_us);
}

base::Status RecordingSource::undo() {
  const std::int64_t now_us = cursor_->now_us();
  return restart_cursor(run_->undo(), now_us);
}

}  // namespace raftarium::viz
