#include "logs/why/sides.h"

#include "logs/why/liveness_evidence.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kMissedUs = 2 * kSecondUs;   // a log must begin this long before an outage ends
constexpr TimeUs kMissingUs = 5 * kSecondUs;  // how long a member is missing before the leader reports it

// Joins sides that never tried to contact each other, because nothing shows that they were separated.
void join_sides(std::vector<MemberList>& sides, const std::set<Pair>& broken) {
  const auto are_apart = [&](const auto& one, const auto& other) {
    return any_of(broken, [&](const Pair& pair) {
      return (contains(one, pair.first) && contains(other, pair.second)) ||
             (contains(one, pair.second) && contains(other, pair.first));
    });
  };
  for (std::size_t i = 0; i < sides.size(); ++i) {
    for (std::size_t j = i + 1; j < sides.size(); ++j) {
      if (are_apart(sides[i], sides[j])) continue;
      add_members(sides[i], sides[j]);
      sides.erase(sides.begin() + static_cast<std::ptrdiff_t>(std::exchange(j, i)));
    }
  }
}

}  // namespace

Callers::Callers(const History& history) {
  for (const MemberId member : history.everyone()) {
    if (any_process(history, member, [](const Process& one) { return one.dialect == Dialect::Hashicorp; }))
      leads_[member];
  }
  // A paused leader reports everything that it missed when it continues, and then steps down.
  struct Speech {
    bool leads = false;
    TimeUs last_us = 0;
    TimeUs before_us = 0;  // its last line before a burst of lines
  };
  std::vector<Speech> all(history.members().size());
  for (const Event& event : history.events()) {
    if (!leads_.contains(event.self)) continue;
    Speech& speech = all[event.self];
    std::vector<Span>& spans = leads_[event.self];
    if (event.time_us - speech.last_us > kAwakeUs) speech.before_us = speech.last_us;
    speech.last_us = event.time_us;
    if (event.is(Kind::Leader)) {
      spans.push_back({event.time_us, history.end_us()});
      speech.leads = true;
    } else if ((is_start(event) || is_role(event)) && std::exchange(speech.leads, false)) {
      spans.back().until_us = std::max(spans.back().from_us, speech.before_us);
    }
  }
}

bool Callers::calls(MemberId member, TimeUs from_us, TimeUs until_us) const {
  // A leader that steps down soon may not have noticed all missing members.
  const TimeUs least_us = std::min(kMissingUs, until_us - from_us);
  const auto lasts = [&](const Span& span) {
    return std::min(span.until_us, until_us) - std::max(span.from_us, from_us) >= least_us;
  };
  if (!leads_.contains(member)) return true;
  const std::vector<Span>& spans = leads_.at(member);
  auto first = std::ranges::partition_point(
      spans, [&](const Span& span) { return span.from_us <= std::min(from_us, until_us); });
  if (first != spans.begin()) --first;
  const auto end = std::ranges::partition_point(
      spans, [&](const Span& span) { return span.from_us <= std::max(from_us, until_us); });
  return std::any_of(first, end, lasts);
}

std::vector<MemberList> find_sides(const History& history, const Callers& callers,
                                   const MemberList& members, const Breaks& breaks) {
  std::vector<MemberList> sides;
  std::set<MemberId> seen;
  MemberList unreached;
  const TimeUs seen_us = breaks.seen_us;
  const TimeUs until_us = std::max(seen_us, breaks.until_us - kMissedUs);
  const auto tells = [&](MemberId member) { return history.tells_of(member, seen_us - 1, until_us); };
  const auto would_complain = [&](MemberId member) {
    return tells(member) && callers.calls(member, seen_us, until_us);
  };
  for (const std::uint32_t first : members) {
    if (!seen.insert(first).second) continue;
    MemberList side{first};
    for (std::size_t i = 0; i < side.size(); ++i) {
      for (const MemberId other : members) {
        const Pair pair = std::minmax(side[i], other);
        const bool told = would_complain(side[i]) || would_complain(other) || breaks.whole.contains(pair);
        if (told && !breaks.broken.contains(pair) && seen.insert(other).second) side.push_back(other);
      }
    }
    std::ranges::sort(side);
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
    const auto suspicion = [&](const MemberList& side) {
      const auto has = [&](MemberId member) { return contains(side, member); };
      const auto lost =
          count_of(breaks.broken, [&](const Pair& pair) { return has(pair.first) != has(pair.second); });
      return std::pair(lost, !any_of(breaks.complaining, has));
    };
    std::ranges::stable_sort(sides, {}, suspicion);
    join_sides(sides, breaks.broken);
  }
  const auto weight = [&](const MemberList& side) { return std::pair(side.size(), count_of(side, tells)); };
  std::ranges::stable_sort(sides, std::greater(), weight);
  return sides;
}

}  // namespace raftarium::logs
