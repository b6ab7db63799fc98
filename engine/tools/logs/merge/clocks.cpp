#include "logs/merge/clocks.h"

#include <algorithm>
#include <cstdlib>
#include <map>

#include "logs/merge/messages.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kAgreeUs = 5'000;  // smaller differences are ignored
constexpr TimeUs kJumpedUs = 1'000'000;
constexpr TimeUs kLateUs = 60'000'000;         // messages that matter for elections arrive within this time
constexpr TimeUs kNearQuarterUs = 30'000'000;  // the same, with some inaccuracy of the clocks
constexpr std::size_t kMostMoments = 300;      // limits how many events of a pair are compared

class Comparison {
 public:
  explicit Comparison(Collection& found) : bounds_(meetings_in(find_messages(found))) {
    for (const Event& event : found.events) {
      const bool follows = event.is(Kind::Follows, Kind::Follower);
      if (!event.is(Kind::Leader) && (!follows || is_one_of(event.peer, kNobody, event.self))) continue;
      auto& moments = follows ? follows_[{event.self, event.peer}] : leads_[event.self];
      if (moments.size() < kMostMoments) moments.push_back(event.time_us);
    }
  }

  // Returns what to add to the second member's times if the first one's are right, or nullopt if they had no contact.
  std::optional<TimeUs> apart(MemberId first, MemberId second) const {
    if (const auto found = bounds_.find(std::minmax(first, second)); found != bounds_.end())
      return first < second ? offset_in(found->second) : -offset_in(found->second);
    if (const auto offset = by_leader(first, second)) return offset;
    const auto offset = by_leader(second, first);
    return offset.transform(std::negate());
  }
  std::size_t pairs(MemberId first, MemberId second) const {
    const auto found = bounds_.find(std::minmax(first, second));
    return found == bounds_.end() ? 0 : found->second.messages;
  }

 private:
  static TimeUs offset_in(const Bounds& bounds) {
    const auto& [least, most, messages] = bounds;
    const bool wrong = (least && *least > kAgreeUs) || (most && *most < -kAgreeUs);
    // If a clock jumped at an unknown time, it was right before or after, so the middle would always be wrong.
    if (bounds.contradiction_us() >= kJumpedUs) return std::clamp<TimeUs>(0, *most, *least);
    if (least && most && wrong) {
      const auto zone_us = whole_quarters(bounds.nearest_us(), kNearQuarterUs);
      return zone_us && bounds.contains(*zone_us) ? *zone_us : bounds.middle_us();
    }
    if (wrong) return least && *least > kAgreeUs ? *least : *most;
    // With a limit on one side only, a difference of an hour must be a time zone, because no message takes that long.
    if (least && !most && messages > 1 && *least < -kLateUs) return *least;
    if (most && !least && messages > 1 && *most > kLateUs) return *most;
    return 0;
  }

  // hashicorp/raft reports no terms. Instead, use that members follow a leader soon after its election.
  std::optional<TimeUs> by_leader(MemberId leader, MemberId follower) const {
    const auto leads = leads_.find(leader);
    const auto follows = follows_.find({follower, leader});
    if (leads == leads_.end() || follows == follows_.end()) return std::nullopt;
    constexpr TimeUs kSoonUs = 5'000'000;
    const auto agreeing = [&](TimeUs offset) {
      return count_of(follows->second, [&](TimeUs follow) {
        const TimeUs until = follow + offset + kAgreeUs;
        const auto next = std::ranges::upper_bound(leads->second, until);
        return next != leads->second.begin() && until - *std::prev(next) < kSoonUs;
      });
    };
    std::pair<std::size_t, TimeUs> best{agreeing(0), 0};
    if (best.first > 0) return 0;
    for (const TimeUs lead : leads->second) {
      for (const TimeUs follow : follows->second) {
        if (const std::size_t count = agreeing(lead - follow); count > best.first)
          best = {count, lead - follow};
      }
    }
    // A single match may be a coincidence: a member that lost and found an old leader. Only a time zone's difference
    // counts then.
    const TimeUs beside = (best.second % kQuarterUs + kQuarterUs + kNearQuarterUs) % kQuarterUs;
    const bool zone = beside < 2 * kNearQuarterUs && std::abs(best.second) > kNearQuarterUs;
    return best.first > 1 || zone ? std::optional(best.second) : std::nullopt;
  }

  Meetings bounds_;
  std::map<MemberId, std::vector<TimeUs>> leads_;
  std::map<std::pair<MemberId, MemberId>, std::vector<TimeUs>> follows_;
};

// The clocks that most members agree with are right. The others are corrected.
void go_by_most(const MemberList& group, std::vector<TimeUs>& offsets) {
  constexpr TimeUs kSameUs = 1'000'000;
  const auto agreeing = [&](TimeUs offset) {
    return count_of(group, [&](MemberId other) { return std::abs(offsets[other] - offset) < kSameUs; });
  };
  TimeUs right = 0;
  for (const MemberId member : group) {
    if (agreeing(offsets[member]) > agreeing(right)) right = offsets[member];
  }
  for (const MemberId member : group) offsets[member] -= right;
}

std::vector<TimeUs> clock_offsets(Collection& found, const Members& members) {
  constexpr MemberId kMost = 100;  // because every pair is examined
  const auto count = static_cast<MemberId>(members.all.size());
  std::vector<TimeUs> offsets(count, 0);
  if (count > kMost) return offsets;
  const Comparison clocks(found);
  // Start with the member that most others had contact with, and continue with the pair that met most often.
  std::vector<std::size_t> met(count, 0);
  MemberList left;
  for (MemberId a = 0; a < count; ++a) {
    for (MemberId b = 0; b < count; ++b) met[a] += clocks.pairs(a, b);
    if (members.all[a].has_log()) left.push_back(a);
  }
  while (!left.empty()) {
    MemberList group;
    MemberId next = max_by(left, [&](MemberId member) { return met[member]; });
    while (next != kNobody) {
      std::erase(left, next);
      group.push_back(std::exchange(next, kNobody));
      std::size_t most = 0;
      TimeUs offset_us = 0;
      for (const MemberId from : group) {
        for (const MemberId to : left) {
          const auto apart_us = clocks.pairs(from, to) < most ? std::nullopt : clocks.apart(from, to);
          if (!apart_us) continue;
          most = clocks.pairs(from, to) + 1;
          next = to;
          offset_us = offsets[from] + *apart_us;
        }
      }
      if (next != kNobody) offsets[next] = offset_us;
    }
    go_by_most(group, offsets);
  }
  return offsets;
}

}  // namespace

void align_clocks(Collection& found, Members& members) {
  const std::vector<TimeUs> offsets = clock_offsets(found, members);
  for (std::size_t i = 0; i < offsets.size(); ++i) {
    members.all[i].offset_us = offsets[i];
    for (const std::uint32_t process : members.all[i].processes) found.processes[process].move(offsets[i]);
  }
  for (Event& event : found.events) event.move(offsets[event.self]);
}

}  // namespace raftarium::logs
