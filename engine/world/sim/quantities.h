#pragma once
// Quantity: a duration that several settings describe, as a minimum with a jitter or as a tail (tails.h). It has one
// value, so the later description replaces the earlier one. Files, options and the action "configure" share this rule.

#include <array>
#include <functional>
#include <string_view>

#include "base/result.h"
#include "sim/world_config.h"

namespace raftarium::sim {

struct Quantity {
  struct Part {
    std::string_view field;  // a row of settings()
    TimeUs WorldConfig::* place;

    std::string_view name() const { return field.substr(0, field.rfind('_')); }  // without "_us"
  };
  Part min;
  Part jitter;
  Part median;
  Part p99;

  bool is_plain(std::string_view field) const { return field == min.field || field == jitter.field; }
  bool is_tail(std::string_view field) const { return field == median.field || field == p99.field; }
};
inline constexpr Quantity kLatencyQuantity{{"latency_min_us", &WorldConfig::latency_min_us},
                                           {"latency_mean_us", &WorldConfig::latency_mean_us},
                                           {"latency_median_us", &WorldConfig::latency_median_us},
                                           {"latency_p99_us", &WorldConfig::latency_p99_us}};
inline constexpr Quantity kSyncQuantity{{"sync_min_us", &WorldConfig::sync_min_us},
                                        {"sync_mean_us", &WorldConfig::sync_mean_us},
                                        {"sync_median_us", &WorldConfig::sync_median_us},
                                        {"sync_p99_us", &WorldConfig::sync_p99_us}};
inline constexpr std::array kQuantities{kLatencyQuantity, kSyncQuantity};

// Call this after some fields of `config` were set together; `is_named` tells which.
// - A minimum or a jitter removes an earlier tail.
// - A median becomes the minimum too, without jitter, so that no forgotten value can return. It removes an earlier 99th
//   percentile that is below it.
// Refuses a minimum or a jitter that is named beside a median.
base::Status settle_quantities(const std::function<bool(std::string_view field)>& is_named,
                               WorldConfig& config);

// Whether the field is a minimum or a jitter that a median replaces.
bool is_replaced(std::string_view field, const WorldConfig& config);

}  // namespace raftarium::sim
