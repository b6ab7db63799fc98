// The timeline's axis: time, and the columns of moves by hand.

#include <algorithm>
#include <ranges>

#include "viz/panels/timeline/timeline_parts.h"

namespace raftarium::viz {
namespace {

using MoveColumn = lab::MoveList::Column;

// The number of columns that begin at or before `at`.
std::size_t columns_left_of(const TimeScale& scale, float at) {
  if (scale.moves == nullptr) return 0;
  const std::vector<MoveColumn>& all = scale.moves->columns;
  const auto is_left = [&](const MoveColumn& one) { return scale.x(one.time_us, one.first_event) <= at; };
  return static_cast<std::size_t>(std::ranges::partition_point(all, is_left) - all.begin());
}

std::int64_t last_time_of(const Frame& frame) {
  std::int64_t last_us = frame.time_us;
  for (const lab::BranchView& branch : frame.branches) last_us = std::max(last_us, branch.end_us);
  for (std::size_t at = frame.moves != nullptr ? frame.moves->order.size() : 0; at-- > 0;) {
    if (const auto time_us = frame.moves->action(at).time_us) return std::max(last_us, *time_us);
  }
  return last_us;
}

std::int64_t rounded_up(std::int64_t end_us) {
  for (std::int64_t step = 500'000;; step *= 2) {
    if (end_us <= step) return step;
    if (end_us <= step + step / 2) return step + step / 2;
  }
}

}  // namespace

float TimeScale::x(std::int64_t us, std::uint64_t event) const {
  const float of_time =
      left + width * static_cast<float>(static_cast<double>(us) / static_cast<double>(end_us));
  if (moves == nullptr) return of_time;
  const auto is_over = [&](const MoveColumn& one) {
    return one.time_us < us || (one.time_us == us && one.last_event < event);
  };
  return of_time + column * static_cast<float>(std::ranges::partition_point(moves->columns, is_over) -
                                               moves->columns.begin());
}

float TimeScale::playhead(std::int64_t us, std::uint64_t event) const {
  const MoveColumn* own = moves != nullptr ? moves->column_at(event) : nullptr;
  return x(us, event) + (own != nullptr && own->time_us == us ? column / 2 : 0);
}

std::int64_t TimeScale::time(float at) const {
  const std::size_t count = columns_left_of(*this, at);
  const double share =
      std::clamp((at - left - column * static_cast<float>(count)) / std::max(width, 1.0F), 0.0F, 1.0F);
  return std::max(static_cast<std::int64_t>(share * static_cast<double>(end_us)),
                  count > 0 ? moves->columns[count - 1].time_us : 0);
}

Steering TimeScale::seek(float at) const {
  if (const std::size_t count = columns_left_of(*this, at); count > 0) {
    const MoveColumn& last = moves->columns[count - 1];
    if (time(at) == last.time_us) return cmd::Seek{{last.time_us, last.last_event, true}};
  }
  return moves != nullptr && at < left ? Steering(cmd::ToStart{}) : cmd::SeekTime{time(at)};
}

TimeScale scale_of(const Frame& frame, float left, float width, const Frame* other) {
  constexpr float kWidestColumn = 110;
  const std::int64_t last_us = last_time_of(frame);
  std::size_t count = 0;
  bool ends_with_move = false;
  for (const Frame* one : {&frame, other}) {
    if (frame.moves == nullptr || one == nullptr || one->moves == nullptr || one->moves->columns.empty())
      continue;
    count = std::max(count, one->moves->columns.size());
    ends_with_move = ends_with_move || one->moves->columns.back().time_us == last_us;
  }
  if (count == 0) return {left, width, rounded_up(last_us)};
  const float of_moves =
      std::min(kWidestColumn * static_cast<float>(count), width * (last_us == 0     ? 1
                                                                   : ends_with_move ? 0.8F
                                                                                    : 0.6F));
  return {left, last_us == 0 ? 0 : width - of_moves,
          ends_with_move ? std::max<std::int64_t>(last_us, 1) : rounded_up(last_us), frame.moves,
          of_moves / static_cast<float>(count)};
}

}  // namespace raftarium::viz
