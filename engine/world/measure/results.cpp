#include "measure/results.h"

#include <utility>

#include "base/encoding.h"

namespace raftarium::measure {

namespace {

// No time of a run is longer, so sums over all runs cannot overflow.
constexpr std::int64_t kMaxValue = std::int64_t{1} << 35;

}  // namespace

void Results::add(std::uint64_t first, std::vector<Sample> samples) {
  early_.emplace(first, std::move(samples));
  while (!early_.empty() && early_.begin()->first == runs()) {
    const auto next = early_.extract(early_.begin());
    if (samples_.empty()) {
      samples_ = std::move(next.mapped());
    } else {
      samples_.insert(samples_.end(), next.mapped().begin(), next.mapped().end());
    }
  }
}

// Each metric is its cause in one byte, and then, unless it is unfinished, its value in LEB128.
std::string packed(const Plan& plan, std::span<const Sample> samples) {
  std::string bytes;
  for (const Sample& sample : samples) {
    for (std::size_t metric = 0; metric < plan.metrics().size(); ++metric) {
      bytes += static_cast<char>(sample.causes[metric]);
      if (sample.causes[metric] == Cause::Unfinished) continue;
      std::int64_t value = sample.values[metric];
      for (; value >= 128; value /= 128) bytes += static_cast<char>(128 + value % 128);
      bytes += static_cast<char>(value);
    }
  }
  return base::base64url(bytes);
}

std::optional<std::vector<Sample>> unpacked(const Plan& plan, std::string_view text) {
  const auto bytes = base::parse_base64url(text);
  if (!bytes || plan.metrics().empty()) return std::nullopt;
  std::size_t at = 0;
  // Beyond the end, every byte is invalid.
  const auto next = [&]() -> std::int64_t {
    return at < bytes->size() ? static_cast<unsigned char>((*bytes)[at++]) : 255;
  };
  std::vector<Sample> samples;
  while (at < bytes->size()) {
    Sample& sample = samples.emplace_back();
    for (std::size_t metric = 0; metric < plan.metrics().size(); ++metric) {
      const std::int64_t cause = next();
      if (cause >= static_cast<std::int64_t>(kCauses)) return std::nullopt;
      sample.causes[metric] = static_cast<Cause>(cause);
      if (sample.causes[metric] == Cause::Unfinished) continue;
      sample.values[metric] = 0;
      for (std::int64_t unit = 1, byte = 128; byte >= 128; unit *= 128) {
        if (unit == kMaxValue) return std::nullopt;
        byte = next();
        sample.values[metric] += byte % 128 * unit;
      }
    }
  }
  if (samples.size() % plan.rows.size() != 0) return std::nullopt;
  return samples;
}

}  // namespace raftarium::measure
