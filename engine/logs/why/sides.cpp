#include "logs/why/sides.h"

#include "logs/why/hearsay.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kMissedUs = 2 * kSecondUs;   // a log must begin this long before an outage ends
constexpr TimeUs kMissingUs = 5 * kSecondUs;  // how long a member is missing before the leader reports it

// Joins sides that never tried to contact each other, because nothing shows that they were separated.
void join_sides(std::vector<std::vector<std::uint32_t>>& sides, const std::set<Pair>& broken) {
  const auto are_apart = [&](const auto& one, const auto& other) {
    return any_of(broken, [&](const Pair& pair) {
      return (has_member(one, pair.first) && has_member(other, pair.second)) ||
             (has_member(one, pair.second) && has_member(other, pair.first));
    });
  };
  for (std::size_t i = 0; i < sides.size(); ++i) {
    for (std::size_t j = i + 1; j < sides.size();) {
      if (are_apart(sides[i], sides[j])) {
        ++j;
        continue;
      }
      for (const std::uint32_t member : sides[j]) add_member(sides[i], member);
      sides.erase(sides.begin() + static_cast<std::ptrdiff_t>(j));
      j = i + 1;
    }
  }
}

}  // namespace

Callers::Callers(const History& history)
    : always_(history.members().size(), true), leads_(history.members().size()) {
  for (std::uint32_t member = 0; member < always_.size(); ++member) {
    always_[member] =
        !any_process(history, member, [](const Process& one) { return one.dialect == Dialect::Hashicorp; });
    all_ = all_ && always_[member];
  }
  std::vector<bool> leads(always_.size(), false);
  // The member's last line, and the last one before a burst of lines. A paused leader reports everything that it missed
  // when it continues, and then steps down.
  std::vector<TimeUs> last_us(always_.size(), 0);
  std::vector<TimeUs> before_us(always_.size(), 0);
  for (const Event& event : history.events()) {
    const std::uint32_t self = history.self(event);
    if (always_[self]) continue;
    if (event.time_us - last_us[self] > kAwakeUs) before_us[self] = last_us[self];
    last_us[self] = event.time_us;
    if (event.kind == Kind::Leader) leads_[self].push_back({event.time_us, history.end_us()});
    const bool steps_down =
        is_start(event) || is_one_of(event.kind, Kind::Follower, Kind::Candidate, Kind::PreCandidate);
    if (steps_down && leads[self])
      leads_[self].back().until_us = std::max(leads_[self].back().from_us, before_us[self]);
    leads[self] = event.kind == Kind::Leader || (leads[self] && !steps_down);
  }
}

bool Callers::calls(std::uint32_t member, TimeUs from_us, TimeUs until_us) const {
  // A leader that steps down soon may not have noticed all missing members.
  const TimeUs least_us = std::min(kMissingUs, until_us - from_us);
  return always_[member] || any_of(leads_[member], [&](const Span& span) {
           return std::min(span.until_us, until_us) - std::max(span.from_us, from_us) >= least_us;
         });
}

std::vector<std::vector<std::uint32_t>> find_sides(const History& history, const Callers& callers,
                                                   const std::vector<std::uint32_t>& members,
                                                   const Breaks& breaks) {
  std::vector<std::vector<std::uint32_t>> sides;
  std::set<std::uint32_t> seen;
  std::vector<std::uint32_t> unreached;
  const TimeUs seen_us = breaks.seen_us;
  const TimeUs until_us = std::max(seen_us, breaks.until_us - kMissedUs);
  const auto tells = [&](std::uint32_t member) { return history.tells_of(member, seen_us - 1, until_us); };
  const auto would_complain = [&](std::uint32_t member) {
    return tells(member) && callers.calls(member, seen_us, until_us);
  };
  for (const std::uint32_t first : members) {
    if (!seen.insert(first).second) continue;
    std::vector<std::uint32_t> side{first};
    for (std::size_t i = 0; i < side.size(); ++i) {
      for (const std::uint32_t other : members) {
        const Pair pair = pair_of(side[i], other);
        const bool told = would_complain(side[i]) || would_complain(other) || breaks.whole.count(pair) > 0;
        const bool reached = told && breaks.broken.count(pair) == 0;
        if (reached && seen.insert(other).second) side.push_back(other);
      }
    }
    std::sort(side.begin(), side.end());
    if (callers.are_all() && side.size() == 1 && !history.member(first).has_log()) {
      unreached.push_back(first);
    } else {
      sides.push_back(std::move(side));
    }
  }
  if (!unreached.empty()) sides.push_back(std::move(unreached));
  if (!callers.are_all()) {
    // The side that lost most connections was probably the one cut off. If two sides lost each other, the one
    // that does not report it was probably cut off.
    const auto suspicion = [&](const std::vector<std::uint32_t>& side) {
      const auto has = [&](std::uint32_t member) { return has_member(side, member); };
      const auto lost =
          count_of(breaks.broken, [&](const Pair& pair) { return has(pair.first) != has(pair.second); });
      return std::pair(lost, !any_of(breaks.complaining, has));
    };
    sort_by(sides, suspicion);
    join_sides(sides, breaks.broken);
  }
  const auto weight = [&](const std::vector<std::uint32_t>& side) {
    return std::pair(side.size(), count_of(side, tells));
  };
  std::stable_sort(sides.begin(), sides.end(),
                   [&](const auto& a, const auto& b) { return weight(a) > weight(b); });
  return sides;
}

}  // namespace raftarium::logs
