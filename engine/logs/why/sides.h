#pragma once
// Sides: divides the members into the sides of a broken network. Private to logs/.

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "logs/why/ranges.h"

namespace raftarium::logs {

using Pair = std::pair<std::uint32_t, std::uint32_t>;  // two members, the lower index first
inline Pair pair_of(std::uint32_t a, std::uint32_t b) { return {std::min(a, b), std::max(a, b)}; }

// Tells which members contact all others at a time. In hashicorp/raft, only the leader does, so silence between
// two other members proves nothing.
class Callers {
 public:
  explicit Callers(const History& history);
  bool calls(std::uint32_t member, TimeUs from_us, TimeUs until_us) const;
  // Whether all members do.
  bool are_all() const { return all_; }

 private:
  struct Span {
    TimeUs from_us = 0;
    TimeUs until_us = 0;
  };
  bool all_ = true;
  std::vector<bool> always_;              // by member
  std::vector<std::vector<Span>> leads_;  // by member
};

// The signs of a broken network in the logs.
struct Breaks {
  std::set<Pair> broken;
  std::set<std::uint32_t> complaining;
  std::set<Pair> whole;  // one of the two heard from the other meanwhile
  TimeUs seen_us = 0;    // when the first member complains
  TimeUs until_us = 0;
};

// Groups the members that can reach each other, directly or through others. The largest group comes first, then those
// with logs. Members without a log of this time that nobody reaches form one group, because their connections are
// unknown.
std::vector<std::vector<std::uint32_t>> find_sides(const History& history, const Callers& callers,
                                                   const std::vector<std::uint32_t>& members,
                                                   const Breaks& breaks);

}  // namespace raftarium::logs
