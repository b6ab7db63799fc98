#include "logs/tell/axis.h"

#include <algorithm>

namespace raftarium::logs {

namespace {

constexpr TimeUs kQuietUs = 3'000'000;  // the length to which longer silences are shortened
constexpr TimeUs kParts = 10'000;       // splits a silence, which may last for years

}  // namespace

Axis::Axis(const Account& account) {
  std::vector<TimeUs> moments = mapped(account.story, &Sentence::time_us);
  moments.insert(moments.end(), {account.history.begin_us(), account.history.end_us()});
  for (const Event& event : account.history.events()) {
    if (event.is(Kind::AskedVote, Kind::Candidate, Kind::SlowSync)) moments.push_back(event.time_us);
  }
  std::ranges::sort(moments);
  TimeUs at = 0;
  for (std::size_t i = 0; i < moments.size(); ++i) {
    const TimeUs gap_us = i == 0 ? 0 : moments[i] - moments[i - 1];
    if (i > 0 && gap_us == 0) continue;
    if (gap_us > 2 * kQuietUs) folds_.push_back({moments[i - 1], moments[i]});
    at += gap_us > 2 * kQuietUs ? kQuietUs : gap_us;
    knots_.push_back({moments[i], at});
  }
  length_ = std::max<TimeUs>(at, 1);
}

TimeUs Axis::folded(TimeUs time_us) const {
  const auto next =
      std::ranges::partition_point(knots_, [&](const auto& knot) { return knot.first < time_us; });
  if (next == knots_.end()) return length_;
  if (next == knots_.begin() || next->first == time_us) return next->second;
  const auto before = std::prev(next);
  const TimeUs part_us = std::max<TimeUs>(1, (next->first - before->first) / kParts);
  const TimeUs parts = std::min(kParts, (time_us - before->first) / part_us);
  return before->second + (next->second - before->second) * parts / kParts;
}

TimeUs Axis::unfolded(TimeUs folded_us) const {
  const auto next =
      std::ranges::partition_point(knots_, [&](const auto& knot) { return knot.second < folded_us; });
  if (next == knots_.end()) return knots_.back().first;
  if (next == knots_.begin()) return next->first;
  const auto before = std::prev(next);
  const TimeUs gap_us = next->first - before->first;
  const TimeUs here_us = next->second - before->second;
  const TimeUs part_us = folded_us - before->second;
  return before->first + (gap_us == here_us ? part_us : gap_us / kParts * (part_us * kParts / here_us));
}

}  // namespace raftarium::logs
