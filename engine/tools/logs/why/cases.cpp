// Finds the cases in the logs that need an explanation.

#include <cstdlib>
#include <map>
#include <set>
#include <tuple>

#include "logs/why/facts.h"

namespace raftarium::logs {

namespace {

using Cases = std::vector<Case>;

// A case is a burst of equal lines of one member about one peer.
Cases line_cases(const History& history, const Chronicle&) {
  constexpr TimeUs kBurstUs = 90 * kSecondUs;  // between two lines of a burst, at most
  constexpr std::size_t kMaxBursts = 100;      // of equal lines; further lines join the last burst
  struct Bursts {
    std::size_t last = 0;
    std::size_t count = 0;
  };
  std::map<std::tuple<MemberId, MemberId, Kind, Reason, Names::Id>, Bursts> known;
  Cases cases;
  for (const Event& event : history.events()) {
    if (event.kind >= Kind::Appended) continue;
    Bursts& bursts = known[{event.self, event.peer, event.kind, event.reason, event.sign}];
    const bool open = bursts.count > 0 && event.time_us - cases[bursts.last].fact.until_us <= kBurstUs;
    if (open || bursts.count == kMaxBursts) {
      cases[bursts.last].fact.join(fact_of(history, event));
    } else {
      bursts = {cases.size(), bursts.count + 1};
      cases.push_back({fact_of(history, event)});
    }
  }
  return cases;
}

Cases fall_cases(const History&, const Chronicle& chronicle) {
  Cases cases;
  for (const LeaderTerm& leader_term : chronicle.leader_terms) {
    if (is_one_of(leader_term.ending, Ending::GoesOn, Ending::HandedOver)) continue;
    Fact fall{{leader_term.member}, leader_term.until_us, leader_term.until_us};
    fall.prove(leader_term.ended);
    cases.push_back({fall, &leader_term, outage_of(chronicle, leader_term.member, leader_term.until_us)});
  }
  return cases;
}

Cases outage_cases(const History&, const Chronicle& chronicle) {
  return mapped(chronicle.outages,
                [](const Outage& outage) { return Case{fact_of(outage), nullptr, &outage}; });
}

// A member knows no leader, and no fall explains that: before the first leader term, or while the last seems to go on.
// The count is its elections, and the others are the peers that it could not reach.
Cases leaderless_cases(const History& history, const Chronicle& chronicle) {
  constexpr TimeUs kBootstrapUs = 60 * kSecondUs;  // members that start may wait this long for each other
  const std::vector<LeaderTerm>& leader_terms = chronicle.leader_terms;
  const TimeUs first_led_us = leader_terms.empty() ? history.end_us() + 1 : leader_terms.front().from_us;
  const bool led_at_last =
      !leader_terms.empty() && is_one_of(leader_terms.back().ending, Ending::GoesOn, Ending::HandedOver);
  struct Spell {
    Fact fact;
    std::uint64_t timeouts = 0;
    bool said_so = false;
  };
  std::map<MemberId, Spell> early;
  std::map<MemberId, Spell> late;
  std::set<std::uint32_t> stopping;  // processes, which need no leader any more
  for (const Event& event : history.events()) {
    if (is_request_to_stop(history, event)) stopping.insert(event.process);
    // A follower of hashicorp/raft may show that it has a leader without naming it.
    if (leader_terms.empty() && event.is(Kind::Follows)) early.erase(event.self);
    // Lines with times in whole seconds may share the time of the election.
    const bool is_early = event.time_us < first_led_us ||
                          (!leader_terms.front().before && &event < leader_terms.front().begun);
    if (!is_early && !(led_at_last && event.time_us > leader_terms.back().from_us)) continue;
    if (knows_leader(event) || event.is(Kind::Follower)) late.erase(event.self);
    const bool says_so = event.is(Kind::NoLeader, Kind::CannotStand);
    if (!says_so && !seeks_votes(event)) continue;
    if (event.is(Kind::CannotStand) && stopping.contains(event.process)) continue;
    Spell& spell = (is_early ? early : late)[event.self];
    if (spell.fact.members.empty()) spell.fact = {{event.self}, event.time_us};
    spell.fact.until_us = event.until_us;
    if (spell.fact.lines.size() < 2) spell.fact.prove(&event);
    spell.fact.count += event.is(Kind::Candidate) ? event.times : 0;
    spell.timeouts += event.is(Kind::TimedOut) ? event.times : 0;
    spell.said_so = spell.said_so || says_so;
  }
  Cases cases;
  for (auto* spells : {&early, &late}) {
    for (auto& [member, spell] : *spells) {
      Fact& fact = spell.fact;
      const bool ended = spells == &early && !leader_terms.empty();
      fact.count = std::max(fact.count, spell.timeouts);
      fact.goes_on = !ended;
      if (ended) fact.until_us = first_led_us;
      fact.amount_us = fact.until_us - fact.from_us;
      const bool starts = any_process(history, member, shows_start);
      if (!ended || !starts) fact.bound = Fact::Bound::AtLeast;
      // One election is usual, unless the only log of a running member shows that it lost it.
      const bool lost = ended && !starts && leader_terms.front().by_others &&
                        !history.member(leader_terms.front().member).has_log();
      const bool usual = (fact.count < 2 && !spell.said_so) ||
                         (ended && fact.amount_us < (starts ? kBootstrapUs : kSecondUs));
      if (!leader_terms.empty() && usual && !lost) continue;
      // An outage of the member has its own case, and a removed member has no leader to find.
      const bool removed =
          membership_before(chronicle, member, fact.until_us).as == Membership::As::Nothing;
      if (spells == &late && (removed || outage_of(chronicle, member, fact.until_us) != nullptr)) continue;
      for (const Event& event :
           history.between(fact.from_us - kNearbyUs, fact.until_us + (ended ? 0 : kNearbyUs))) {
        if (!Like{Kind::PeerDown, member}(event) || event.peer == kNobody) continue;
        if (spells->contains(event.peer) || contains(fact.others, event.peer)) continue;
        add_member(fact.others, event.peer);
        fact.lines.insert(fact.lines.begin(), &event);
      }
      fact.lines.resize(std::min(fact.lines.size(), kMaxEvidence));
      cases.push_back({fact});
    }
  }
  return cases;
}

// A member's clock was wrong all the time. The detail is "ahead" or "behind". Whole time zones do not count.
Cases clock_offset_cases(const History& history, const Chronicle&) {
  Cases cases;
  for (MemberId member = 0; member < history.members().size(); ++member) {
    const TimeUs offset_us = history.member(member).offset_us;
    const TimeUs beside_us = std::abs(offset_us) % kQuarterUs;
    // If the member's clock jumped, the offset depends on which part was corrected.
    const bool jumped = any_of(history.collection().jumps, [&](const ClockJump& jump) {
      return history.member_of(jump.process) == member;
    });
    if (beside_us < kSecondUs || kQuarterUs - beside_us < kSecondUs || jumped) continue;
    cases.push_back({{{member}, history.begin_us(), history.end_us(), std::abs(offset_us)}});
    cases.back().fact.detail = offset_us < 0 ? "ahead" : "behind";
  }
  return cases;
}

// A member's clock jumped. The lines are the first ones after each jump.
Cases clock_jump_cases(const History& history, const Chronicle&) {
  std::map<MemberId, Fact> jumps;
  for (const ClockJump& jump : history.collection().jumps) {
    const MemberId member = history.member_of(jump.process);
    if (member == kNobody) continue;
    Fact& fact =
        jumps.try_emplace(member, Fact{{member}, history.begin_us(), history.end_us()}).first->second;
    fact.amount_us = std::max(fact.amount_us, std::abs(jump.by_us));
    for (const Place place : {jump.from, jump.until}) {
      fact.prove(first_of(history.events(), [&](const Event& event) { return event.place == place; }));
    }
    if (fact.lines.empty()) continue;
    std::ranges::sort(fact.lines);
    fact.from_us = fact.lines.front()->time_us;
    fact.until_us = fact.lines.back()->time_us;
  }
  return mapped(jumps, [](const auto& jump) { return Case{jump.second}; });
}

Cases broken_rule_cases(const History& history, const Chronicle&) {
  return mapped(find_broken_rules(history), [](const Fact& fact) { return Case{fact}; });
}

struct KindOfCase {
  const char* name;
  Cases (*find)(const History&, const Chronicle&);
};
constexpr KindOfCase kKindsOfCases[] = {
    {"line", line_cases},
    {"fall", fall_cases},
    {"outage", outage_cases},
    {"no_leader", leaderless_cases},
    {"clock_offset", clock_offset_cases},
    {"clock_jump", clock_jump_cases},
    {"broken_rule", broken_rule_cases},
};

}  // namespace

std::vector<std::string> kinds_of_cases() {
  return mapped(kKindsOfCases, [](const KindOfCase& kind) { return std::string(kind.name); });
}

std::map<std::string, Cases> find_cases(const History& history, const Chronicle& chronicle) {
  std::map<std::string, Cases> all;
  for (const KindOfCase& kind : kKindsOfCases) all[kind.name] = kind.find(history, chronicle);
  return all;
}

}  // namespace raftarium::logs
