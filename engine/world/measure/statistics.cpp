#include "measure/statistics.h"

#include <algorithm>

namespace raftarium::measure {

namespace {

constexpr std::int64_t kZ = 1960;         // thousandths of a standard deviation, for 95 %
constexpr std::int64_t kZSquared = 3842;  // in thousandths too

// Deviations are scaled down so that the sum of their squares cannot overflow.
std::int64_t margin_of_sum(const std::vector<std::int64_t>& sorted, std::int64_t count, std::int64_t sum) {
  if (count < 2) return 0;
  const std::int64_t scale = sorted[static_cast<std::size_t>(count - 1)] / (1 << 20) + 1;
  const std::int64_t mean = sum / count;
  std::int64_t squares = 0;
  for (std::size_t i = 0; i < static_cast<std::size_t>(count); ++i)
    squares += (sorted[i] - mean) / scale * ((sorted[i] - mean) / scale);
  // The mean was rounded down, which matters for small counts.
  const std::int64_t excess = (sum - mean * count) / scale;
  squares = std::max<std::int64_t>(0, squares - excess * excess / count);
  return (square_root(squares + squares / (count - 1)) * kZ + 999) / 1000 * scale;
}

}  // namespace

std::int64_t square_root(std::int64_t number) {
  std::int64_t root = 0;
  for (std::int64_t bit = std::int64_t{1} << 31; bit > 0; bit /= 2) {
    if (root + bit <= number / (root + bit)) root += bit;
  }
  return root;
}

// The number of values below the true percentile is binomial, which gives the ranks of the interval's ends.
std::optional<Estimate> percentile_of(const std::vector<std::int64_t>& values,
                                      const PercentileInfo& percentile) {
  if (values.size() < percentile.least_runs) return std::nullopt;
  const auto count = static_cast<std::int64_t>(values.size());
  const auto at = [&](std::int64_t rank) {
    return values[static_cast<std::size_t>(std::clamp<std::int64_t>(rank, 1, count) - 1)];
  };
  const std::int64_t middle = count * percentile.percent;  // hundredths of a rank
  const std::int64_t margin = square_root(middle * (100 - percentile.percent)) * kZ / 1000;
  return Estimate{at((middle + 99) / 100), at((middle - margin) / 100),
                  at((middle + margin + 99) / 100 + 1)};
}

Summary summary_of(const Results& results, std::size_t row, std::size_t metric) {
  Summary summary{results.runs()};
  if (summary.runs == 0) return summary;
  std::vector<std::int64_t> values;
  values.reserve(static_cast<std::size_t>(summary.runs));
  for (std::uint64_t run = 0; run < summary.runs; ++run) {
    const Sample& sample = results.at(row, run);
    values.push_back(sample.values[metric]);
    ++summary.causes[static_cast<std::size_t>(sample.causes[metric])];
    if (values.back() == kUnfinished) {
      ++summary.unfinished;
      ++summary.obstacles[static_cast<std::size_t>(sample.obstacle)];
    } else {
      summary.sum += values.back();
      if (values.back() != 0) ++summary.nonzero;
    }
  }
  std::ranges::sort(values);
  for (std::size_t i = 0; i < kPercentiles.size(); ++i)
    summary.percentiles[i] = percentile_of(values, kPercentiles[i]);
  summary.min = values.front();
  summary.max = values.back();
  summary.sum_margin = margin_of_sum(values, static_cast<std::int64_t>(summary.finished()), summary.sum);
  while (results.at(row, summary.median_run).values[metric] != values[(values.size() - 1) / 2])
    ++summary.median_run;
  return summary;
}

std::vector<RowSummary> summaries_of(const Plan& plan, const Results& results) {
  std::vector<RowSummary> all(plan.rows.size());
  for (std::size_t row = 0; row < all.size(); ++row) {
    RowSummary& summary = all[row];
    for (std::size_t metric = 0; metric < plan.metrics().size(); ++metric)
      summary.metrics[metric] = summary_of(results, row, metric);
    for (std::uint64_t run = 0; run < results.runs(); ++run) {
      const Sample& sample = results.at(row, run);
      if (sample.tally) summary.tally.add(*sample.tally);
      if (!sample.is_checked) ++summary.unchecked;
      if (sample.obstacle == Obstacle::Undone && summary.undone++ == 0) summary.first_undone_run = run;
      if (sample.violated == 0) continue;
      if (summary.violations++ == 0) summary.first_violating_run = run;
      for (std::size_t property = 0; property < sim::kPropertyCount; ++property)
        summary.violated[property] += sample.violates(property) ? 1U : 0U;
    }
  }
  return all;
}

Estimate mean_of(const Summary& summary) {
  const auto runs = static_cast<std::int64_t>(summary.finished());
  return {summary.sum / runs, std::max<std::int64_t>(0, summary.sum - summary.sum_margin) / runs,
          (summary.sum + summary.sum_margin) / runs};
}

Estimate thousandths_of_events(const Summary& counts) {
  const std::int64_t events = counts.sum;
  if (events == 0) return {0, 0, 3000};
  const std::int64_t by_poisson = kZ * square_root(events * 10'000 + kZSquared * 10 / 4) / 100;
  const std::int64_t margin = std::max(by_poisson, counts.sum_margin * 1000);
  const std::int64_t middle = events * 1000 + kZSquared / 2;
  return {events * 1000, std::clamp<std::int64_t>(middle - margin, 0, events * 1000), middle + margin};
}

Estimate chance_of(std::uint64_t some, std::uint64_t all) {
  constexpr std::int64_t kMillion = 1'000'000;
  const auto k = static_cast<std::int64_t>(some);
  const auto n = static_cast<std::int64_t>(all);
  if (k == 0) return {0, 0, std::min(kMillion, 3 * kMillion / n)};
  // In thousandths of a run.
  const std::int64_t middle = k * 1000 + kZSquared / 2;
  const std::int64_t margin = kZ * square_root(k * (n - k) * kMillion / n + kZSquared * 1000 / 4) / 1000;
  const auto share = [&](std::int64_t runs) {
    return std::clamp<std::int64_t>(runs * kMillion / (n * 1000 + kZSquared), 0, kMillion);
  };
  return {k * kMillion / n, share(middle - margin), k == n ? kMillion : share(middle + margin)};
}

}  // namespace raftarium::measure
