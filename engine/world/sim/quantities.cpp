#include "sim/quantities.h"

#include <algorithm>

#include "base/text.h"

namespace raftarium::sim {

base::Status settle_quantities(const std::function<bool(std::string_view field)>& is_named,
                               WorldConfig& config) {
  for (const Quantity& quantity : kQuantities) {
    const auto imply = [&](const Quantity::Part& part, TimeUs time_us) {
      if (!is_named(part.field)) config.*part.place = time_us;
    };
    const TimeUs median_us = config.*quantity.median.place;
    TimeUs& min_us = config.*quantity.min.place;
    TimeUs& jitter_us = config.*quantity.jitter.place;
    const bool names_plain = is_named(quantity.min.field) || is_named(quantity.jitter.field);
    const bool names_median = median_us > 0 && is_named(quantity.median.field);
    if (!names_plain && !names_median) continue;
    if (median_us > 0) {
      imply(quantity.min, median_us);
      imply(quantity.jitter, 0);
    }
    if (!names_median) {
      imply(quantity.median, 0);
      imply(quantity.p99, 0);
      continue;
    }
    if (const bool loses_min = min_us != 0 && min_us != median_us; loses_min || jitter_us != 0) {
      return base::Error{base::text((loses_min ? quantity.min : quantity.jitter).name(),
                                    " has no effect, because ", quantity.median.name(), " overrides it")};
    }
    min_us = median_us;
    if (config.*quantity.p99.place < median_us) imply(quantity.p99, 0);
  }
  return {};
}

bool is_replaced(std::string_view field, const WorldConfig& config) {
  return std::ranges::any_of(kQuantities, [&](const Quantity& quantity) {
    return quantity.is_plain(field) && config.*quantity.median.place > 0;
  });
}

}  // namespace raftarium::sim
