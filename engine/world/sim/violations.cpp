#include "sim/violations.h"

#include <algorithm>
#include <utility>

#include "base/sort.h"

namespace raftarium::sim {

namespace {

bool are_the_same(const Violation& a, const Violation& b) {
  return a.property == b.property && a.about == b.about && a.nodes == b.nodes;
}

int rank(Property property) {
  if (property == Property::AcknowledgedWrite) return 0;
  return property == Property::Linearizability ? 1 : 2;
}

}  // namespace

const char* describe(Property property) {
  static constexpr std::array kNames{"election safety",     "leader append-only",   "log matching",
                                     "leader completeness", "state machine safety", "monotonic term",
                                     "monotonic commit",    "one vote a term",      "durability",
                                     "linearizability",     "monotonic match",      "overlapping quorums",
                                     "applied once",        "acknowledged write",   "lease"};
  return kNames.at(static_cast<std::size_t>(property));
}

std::vector<Violation> gravest_first(std::vector<Violation> violations) {
  base::sort_stably(violations, [](const Violation& a, const Violation& b) {
    return rank(a.property) < rank(b.property);
  });
  return violations;
}

void Violations::add(Violation violation) {
  const auto known =
      std::ranges::find_if(all_, [&](const Violation& before) { return are_the_same(before, violation); });
  if (known != all_.end()) {
    known->last_us = violation.time_us;
    known->last_event = violation.event;
    ++known->times;
    return;
  }
  std::size_t& kept = kept_[static_cast<std::size_t>(violation.property)];
  if (kept == kMaxOfOneProperty) {
    ++unlisted_;
    return;
  }
  ++kept;
  violation.last_us = violation.time_us;
  violation.last_event = violation.event;
  violation.times = 1;
  all_.push_back(std::move(violation));
}

}  // namespace raftarium::sim
