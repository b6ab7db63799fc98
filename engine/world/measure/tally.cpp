#include "measure/tally.h"

#include <algorithm>
#include <cstddef>

namespace raftarium::measure {

namespace {

std::int64_t& writes_with(sim::TimeUs latency_us, Tally& tally) {
  auto& all = tally.latencies;
  const auto at =
      std::ranges::partition_point(all, [&](const auto& one) { return one.first < latency_us; });
  return (at != all.end() && at->first == latency_us ? at : all.emplace(at, latency_us, 0))->second;
}

}  // namespace

void Tally::add_write(sim::TimeUs latency_us) {
  sim::TimeUs step_us = 1;
  while (latency_us >= 500 * step_us) step_us *= 10;
  ++writes_with((latency_us + step_us / 2) / step_us * step_us, *this);
}

void Tally::add(const Tally& other) {
  for (const auto& [time_us, count] : other.latencies) writes_with(time_us, *this) += count;
  stalls += other.stalls;
  late_elections += other.late_elections;
  leaders.resize(std::max(leaders.size(), other.leaders.size()));
  for (std::size_t i = 0; i < other.leaders.size(); ++i) {
    leaders[i].led_us += other.leaders[i].led_us;
    leaders[i].times_replaced += other.leaders[i].times_replaced;
  }
}

std::int64_t Tally::acknowledged() const {
  std::int64_t all = 0;
  for (const auto& one : latencies) all += one.second;
  return all;
}

sim::TimeUs Tally::latency_us(std::int64_t percent) const {
  std::int64_t left = (acknowledged() * percent + 99) / 100;
  return std::ranges::find_if(latencies, [&](const auto& one) { return (left -= one.second) <= 0; })->first;
}

}  // namespace raftarium::measure
