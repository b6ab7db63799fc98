#include "measure/results.h"

#include <algorithm>
#include <utility>

namespace raftarium::measure {

void Results::add(std::uint64_t first, std::vector<Sample> samples) {
  early_.emplace(first, std::move(samples));
  while (!early_.empty() && early_.begin()->first == runs()) {
    const auto next = early_.extract(early_.begin());
    if (samples_.empty()) {
      samples_ = std::move(next.mapped());
    } else {
      samples_.append_range(next.mapped());
    }
  }
}

bool Results::has_violations() const {
  return std::ranges::any_of(samples_, [](const Sample& sample) { return sample.violated != 0; });
}

}  // namespace raftarium::measure
