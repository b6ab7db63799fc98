// Finds the cases in the logs that need an explanation.

#include <cstdlib>
#include <map>
#include <tuple>

#include "logs/merge/clocks.h"
#include "logs/why/facts.h"
#include "logs/why/judge.h"

namespace raftarium::logs {

namespace {

using Cases = std::vector<Case>;

// A case is a burst of equal lines of one member about one peer.
Cases line_cases(const History& history, const Chronicle&) {
  constexpr TimeUs kBurstUs = 90 * kSecondUs;  // between two lines of a burst, at most
  constexpr std::size_t kMostBursts = 100;     // of equal lines; further lines join the last burst
  struct Bursts {
    std::size_t last = 0;
    std::size_t count = 0;
  };
  std::map<std::tuple<std::uint32_t, std::uint32_t, Kind, Reason, Names::Id>, Bursts> known;
  Cases cases;
  for (const Event& event : history.events()) {
    if (event.kind >= Kind::Appended) continue;
    Bursts& bursts =
        known[{history.self(event), history.peer(event), event.kind, event.reason, event.sign}];
    const bool open = bursts.count > 0 && event.time_us - cases[bursts.last].fact.until_us <= kBurstUs;
    if (open || bursts.count == kMostBursts) {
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
  for (const Reign& reign : chronicle.reigns) {
    if (is_one_of(reign.ending, Ending::GoesOn, Ending::HandedOver)) continue;
    cases.push_back({{{reign.member}, reign.until_us, reign.until_us},
                     &reign,
                     outage_of(chronicle, reign.member, reign.until_us)});
    cases.back().fact.prove(reign.ended);
  }
  return cases;
}

Cases outage_cases(const History&, const Chronicle& chronicle) {
  Cases cases;
  for (const Outage& outage : chronicle.outages) cases.push_back({fact_of(outage), nullptr, &outage});
  return cases;
}

// A member knows no leader, and no fall explains that: before the first reign, or while the last one seems to go on.
// The count is its elections, and the others are the peers that it could not reach.
Cases leaderless_cases(const History& history, const Chronicle& chronicle) {
  constexpr TimeUs kBootstrapUs = 60 * kSecondUs;  // members that start may wait this long for each other
  const std::vector<Reign>& reigns = chronicle.reigns;
  const TimeUs first_led_us = reigns.empty() ? history.end_us() + 1 : reigns.front().from_us;
  const bool led_at_last =
      !reigns.empty() && is_one_of(reigns.back().ending, Ending::GoesOn, Ending::HandedOver);
  struct Spell {
    Fact fact;
    std::uint64_t timeouts = 0;
    bool said_so = false;
  };
  std::map<std::uint32_t, Spell> early;
  std::map<std::uint32_t, Spell> late;
  for (const Event& event : history.events()) {
    const std::uint32_t self = history.self(event);
    // Lines with times in whole seconds may share the time of the election.
    const bool is_early = event.time_us < first_led_us ||
                          (!reigns.front().before && index_of(history, &event) < reigns.front().begun);
    if (!is_early && !(led_at_last && event.time_us > reigns.back().from_us)) continue;
    if (knows_leader(event) || event.kind == Kind::Follower) late.erase(self);
    const bool says_so = is_one_of(event.kind, Kind::NoLeader, Kind::CannotStand);
    if (!says_so && !seeks_votes(event)) continue;
    Spell& spell =
        (is_early ? early : late).try_emplace(self, Spell{{{self}, event.time_us}}).first->second;
    spell.fact.until_us = event.until_us;
    if (spell.fact.lines.size() < 2) spell.fact.prove(index_of(history, &event));
    spell.fact.count += event.kind == Kind::Candidate ? event.times : 0;
    spell.timeouts += event.kind == Kind::TimedOut ? event.times : 0;
    spell.said_so = spell.said_so || says_so;
  }
  Cases cases;
  for (auto* spells : {&early, &late}) {
    for (auto& [member, spell] : *spells) {
      Fact& fact = spell.fact;
      const bool ended = spells == &early && !reigns.empty();
      fact.count = std::max(fact.count, spell.timeouts);
      fact.goes_on = !ended;
      if (ended) fact.until_us = first_led_us;
      fact.amount_us = fact.until_us - fact.from_us;
      const bool starts = any_process(history, member, shows_start);
      if (!ended || !starts) fact.bound = Fact::Bound::AtLeast;
      // One election is usual, unless the only log of a running member shows that it lost it.
      const bool lost =
          ended && !starts && reigns.front().by_others && !history.member(reigns.front().member).has_log();
      const bool usual = (fact.count < 2 && !spell.said_so) ||
                         (ended && fact.amount_us < (starts ? kBootstrapUs : kSecondUs));
      if (!reigns.empty() && usual && !lost) continue;
      // An outage of the member has its own case, and a removed member has no leader to find.
      const bool removed =
          membership_before(chronicle, member, fact.until_us).as == Membership::As::Nothing;
      if (spells == &late && (removed || outage_of(chronicle, member, fact.until_us) != nullptr)) continue;
      for (const Event& event :
           between(history, fact.from_us - kNearbyUs, fact.until_us + (ended ? 0 : kNearbyUs))) {
        const std::uint32_t peer = history.peer(event);
        if (event.kind != Kind::PeerDown || peer == kNobody || spells->count(peer) > 0) continue;
        if (history.self(event) != member || has_member(fact.others, peer)) continue;
        add_member(fact.others, peer);
        fact.lines.insert(fact.lines.begin(), index_of(history, &event));
      }
      fact.lines.resize(std::min(fact.lines.size(), kMostEvidence));
      cases.push_back({fact});
    }
  }
  return cases;
}

// A member's clock was wrong all the time. The detail is "ahead" or "behind". Whole time zones do not count.
Cases clock_offset_cases(const History& history, const Chronicle&) {
  Cases cases;
  for (std::uint32_t member = 0; member < history.members().size(); ++member) {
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
  std::map<std::uint32_t, Fact> jumps;
  for (const ClockJump& jump : history.collection().jumps) {
    const std::uint32_t member = history.member_of(jump.process);
    if (member == kNobody) continue;
    Fact& fact =
        jumps.try_emplace(member, Fact{{member}, history.begin_us(), history.end_us()}).first->second;
    fact.amount_us = std::max(fact.amount_us, std::abs(jump.by_us));
    for (const Place place : {jump.from, jump.until}) {
      fact.prove(index_of(history, first_of(history.events(), [&](const Event& event) {
                            return place && event.place.file == place.file &&
                                   event.place.line == place.line;
                          })));
    }
    if (fact.lines.empty()) continue;
    std::sort(fact.lines.begin(), fact.lines.end());
    fact.from_us = history.events()[fact.lines.front()].time_us;
    fact.until_us = history.events()[fact.lines.back()].time_us;
  }
  Cases cases;
  for (const auto& [member, fact] : jumps) cases.push_back({fact});
  return cases;
}

Cases broken_rule_cases(const History& history, const Chronicle&) {
  Cases cases;
  for (const Fact& fact : find_broken_rules(history)) cases.push_back({fact});
  return cases;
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
  std::vector<std::string> names;
  for (const KindOfCase& kind : kKindsOfCases) names.emplace_back(kind.name);
  return names;
}

std::vector<Case> find_cases(const History& history, const Chronicle& chronicle, std::string_view kind) {
  const auto is_it = [&](const KindOfCase& known) { return kind == known.name; };
  return first_of(std::span(kKindsOfCases), is_it)->find(history, chronicle);
}

}  // namespace raftarium::logs
