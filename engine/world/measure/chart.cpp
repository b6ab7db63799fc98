#include "measure/chart.h"

#include <algorithm>

#include "base/duration.h"
#include "measure/numbers.h"
#include "sim/tails.h"

namespace raftarium::measure {

namespace {

// 1, 2, 5, 10, 20, ...
std::int64_t next_round(std::int64_t round) {
  std::int64_t first_digit = round;
  while (first_digit >= 10) first_digit /= 10;
  return first_digit == 2 ? round / 2 * 5 : round * 2;
}

std::string tick_label(std::int64_t value, std::int64_t scale, Unit unit) {
  if (unit == Unit::Count) return grouped(static_cast<std::uint64_t>(value));
  if (unit == Unit::PerMillion) return exact_decimal(value, 4) + " %";
  return base::duration_for_people(value, scale >= 1'000'000);
}

struct Extent {
  std::int64_t least = kUnfinished;
  std::int64_t most = 0;
  std::int64_t usual = 0;  // no row has more than one run in 200 above it
  std::int64_t least_median = kUnfinished;
  std::int64_t most_median = 0;
};

Extent extent_of(const Plan& plan, const Results& results, std::size_t metric) {
  Extent extent;
  for (std::size_t row = 0; row < plan.rows.size(); ++row) {
    std::vector<std::int64_t> values;
    for (std::uint64_t run = 0; run < std::min(results.runs(), kMaxDots); ++run) {
      if (const std::int64_t value = results.at(row, run).values[metric]; value != kUnfinished)
        values.push_back(value);
    }
    if (values.empty()) continue;
    std::ranges::sort(values);
    extent.least = std::min(extent.least, values.front());
    extent.most = std::max(extent.most, values.back());
    extent.usual = std::max(extent.usual, values[values.size() - 1 - values.size() / 200]);
    extent.least_median = std::min(extent.least_median, values[values.size() / 2]);
    extent.most_median = std::max(extent.most_median, values[values.size() / 2]);
  }
  if (extent.usual == 0) extent.usual = extent.most;
  return extent;
}

Axis logarithmic_axis(const Extent& extent, Unit unit) {
  Axis axis{.from = 1, .is_logarithmic = true};
  while (next_round(axis.from) <= extent.least) axis.from = next_round(axis.from);
  for (axis.to = axis.from; axis.to < extent.most;) axis.to = next_round(axis.to);
  const bool has_only_powers = axis.to / axis.from > 500;
  for (std::int64_t value = axis.from; value <= axis.to; value = next_round(value)) {
    if (!has_only_powers || std::to_string(value).front() == '1')
      axis.ticks.push_back({axis.place_of(value), tick_label(value, value, unit)});
  }
  return axis;
}

Axis axis_of(const Extent& extent, Unit unit) {
  constexpr std::int64_t kMostSteps = 8;
  if (unit == Unit::Microseconds && extent.least > 0 && extent.most_median / 12 > extent.least_median)
    return logarithmic_axis(extent, unit);
  const std::int64_t wanted = extent.usual > 0 ? extent.usual : unit == Unit::Count ? 1 : 1'000'000;
  std::int64_t step = 1;
  while (step * kMostSteps < wanted) step = next_round(step);
  Axis axis{.to = (wanted + step - 1) / step * step};
  for (std::int64_t value = 0; value <= axis.to; value += step)
    axis.ticks.push_back({axis.place_of(value), tick_label(value, axis.to, unit)});
  if (extent.most > axis.to) axis.ticks.back().label += '+';
  return axis;
}

// Multiples of an irrational number fill an interval evenly, however many there are. Returns -kRowEdge to kRowEdge.
int scatter(std::size_t run, std::uint32_t fraction) {
  return static_cast<int>((static_cast<std::uint32_t>(run) * fraction >> 16U) * 2 * kRowEdge >> 16U) -
         kRowEdge;
}

void spread(std::vector<Dot>& dots) {
  constexpr int kBin = 125;
  std::array<std::int64_t, kUnfinishedPlace / kBin + 3> counts{};
  // Each dot counts for the two nearest bins, so the outline has no steps.
  for (const Dot& dot : dots) {
    counts.at(static_cast<std::size_t>(dot.x / kBin)) += kBin - dot.x % kBin;
    counts.at(static_cast<std::size_t>(dot.x / kBin) + 1) += dot.x % kBin;
  }
  const std::int64_t densest = std::max<std::int64_t>(*std::ranges::max_element(counts), 12 * kBin);
  for (std::size_t run = 0; run < dots.size(); ++run) {
    Dot& dot = dots[run];
    const auto bin = static_cast<std::size_t>(dot.x / kBin);
    const std::int64_t density =
        (counts.at(bin) * (kBin - dot.x % kBin) + counts.at(bin + 1) * (dot.x % kBin)) / kBin;
    const std::int64_t share = density * kRowEdge / densest;
    const std::int64_t thickness = (share + square_root(share * kRowEdge)) / 2;
    dot.y = static_cast<int>(scatter(run, 0x9E3779B9U) * thickness / kRowEdge);
  }
}

}  // namespace

int Axis::place_of(std::int64_t value) const {
  if (value == kUnfinished) return kUnfinishedPlace;
  value = std::clamp(value, from, to);
  if (!is_logarithmic) return static_cast<int>((value - from) * kAxisEnd / (to - from));
  const std::int64_t origin = sim::scaled_log2(from);
  return static_cast<int>((sim::scaled_log2(value) - origin) * kAxisEnd / (sim::scaled_log2(to) - origin));
}

Chart chart_of(const Plan& plan, const Results& results, const std::vector<RowSummary>& summaries,
               std::size_t metric) {
  const Unit unit = plan.metrics()[metric].unit;
  Chart chart{axis_of(extent_of(plan, results, metric), unit)};
  std::array<bool, kCauses> occurs{};
  for (std::size_t row = 0; row < plan.rows.size(); ++row) {
    std::vector<Dot>& dots = chart.dots.emplace_back();
    for (std::size_t run = 0; run < std::min(results.runs(), kMaxDots); ++run) {
      const Sample& sample = results.at(row, run);
      dots.push_back({chart.axis.place_of(sample.values[metric]), 0,
                      sample.violated != 0 ? Cause::Violation : sample.causes[metric]});
    }
    spread(dots);
    // Equal values, such as counts, would hide each other.
    for (std::size_t run = 0; run < dots.size(); ++run) {
      const std::int64_t value = results.at(row, run).values[metric];
      if (unit == Unit::Count || value == kUnfinished || value == 0)
        dots[run].x += scatter(run, 0x6A09E667U) / 8;
    }
    if (summaries[row].violations > 0) occurs[static_cast<std::size_t>(Cause::Violation)] = true;
    const Summary& summary = summaries[row][metric];
    const auto& median = summary.percentiles.front();
    chart.medians.push_back(median ? std::optional(chart.axis.place_of(median->value)) : std::nullopt);
    for (std::size_t cause = 0; cause < kCauses; ++cause)
      occurs[cause] = occurs[cause] || summary.causes[cause] > 0;
  }
  for (std::size_t i = 1; i <= kCauses; ++i) {
    if (occurs[i % kCauses]) chart.causes.push_back(static_cast<Cause>(i % kCauses));
  }
  return chart;
}

}  // namespace raftarium::measure
