#pragma once
// Sides: divides the members into the sides of a broken network. Private to logs/.

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "logs/why/ranges.h"

namespace raftarium::logs {

using Pair = std::pair<MemberId, MemberId>;

// Tells which members contact all others at a time. In hashicorp/raft, only the leader does, so silence between
// two other members proves nothing.
class Callers {
 public:
  explicit Callers(const History& history);
  bool calls(MemberId member, TimeUs from_us, TimeUs until_us) const;
  // Whether all members do.
  bool are_all() const { return leads_.empty(); }

 private:
  struct Span {
    TimeUs from_us = 0;
    TimeUs until_us = 0;
  };
  std::map<MemberId, std::vector<Span>> leads_;  // of the members that call only while they lead
};

// The signs of a broken network in the logs.
struct Breaks {
  TimeUs seen_us = 0;  // when the first member complains
  TimeUs until_us = 0;
  std::set<Pair> broken{};  // with the lower member first
  std::set<MemberId> complaining{};
  std::set<Pair> whole{};  // one of the two heard from the other meanwhile
};

// Groups the members that can reach each other, directly or through others. The largest group comes first, then those
// with logs. Members without a log of this time that nobody reaches form one group, because their connections are
// unknown.
std::vector<MemberList> find_sides(const History& history, const Callers& callers,
                                   const MemberList& members, const Breaks& breaks);

}  // namespace raftarium::logs
