// The facts about an outage. For a fall, they refer to the leader's own outage.

#include "logs/why/facts.h"
#include "logs/why/hearsay.h"

namespace raftarium::logs {

namespace {

template <class Test>
bool any_sign(const Inquiry& in, const Test& test) {
  return any_of(in.outage->signs, [&](EventIndex sign) { return test(in.event(sign)); });
}

// The outage, if it is of one of the given kinds.
std::optional<Fact> outage_is(const Inquiry& in) {
  const Outage& outage = *in.outage;
  if (!lists(in.argument, name_of(outage.kind))) return std::nullopt;
  Fact fact = fact_of(outage);
  if (outage.kind == Outage::Kind::StoodStill) {
    // Others can tell the length by the connections they gave up. The process itself only knows a minimum.
    const bool seen = in.reign != nullptr || any_sign(in, [&](const Event& sign) {
                        return sign.kind == Kind::LateHeartbeat ||
                               (sign.time_us < outage.until_us && !outage.has(in.history.self(sign)));
                      });
    fact.bound = seen ? Fact::Bound::About : Fact::Bound::AtLeast;
  } else if (outage.kind != Outage::Kind::Down && !outage.signs.empty()) {
    // If the logs begin in the middle, the outage may have started before them.
    const Process& witness = in.history.process(in.event(outage.signs.front()));
    if (!shows_start(witness) && outage.from_us < witness.first_us + kSecondUs)
      fact.bound = Fact::Bound::AtLeast;
  }
  return fact;
}

std::optional<Fact> came_back(const Inquiry& in) {
  return in.outage->came_back ? std::optional(fact_of(*in.outage)) : std::nullopt;
}

// It did not come back, and its witnesses would have said so.
std::optional<Fact> stayed_away(const Inquiry& in) {
  const auto tells_return = [&](const Event& event) {
    return is_heard(event.kind) &&
           any_sign(in, [&](const Event& sign) { return in.history.self(sign) == in.history.self(event); });
  };
  const Outage& outage = *in.outage;
  return holds(!outage.came_back &&
               (outage.was_asked || outage.signs.empty() || any_of(in.history.events(), tells_return)));
}

std::optional<Fact> was_asked(const Inquiry& in) { return holds(in.outage->was_asked); }
std::optional<Fact> was_noticed(const Inquiry& in) { return holds(!in.outage->signs.empty()); }
std::optional<Fact> has_witnesses(const Inquiry& in) { return holds(in.outage->signs.size() > 1); }

std::optional<Fact> late_by_itself(const Inquiry& in) {
  return holds(any_sign(in, [](const Event& sign) { return sign.kind == Kind::LateHeartbeat; }));
}

// The logs of all its members cover the outage.
std::optional<Fact> all_ran(const Inquiry& in) {
  return holds(all_of(in.outage->members, [&](std::uint32_t member) {
    return in.history.tells_of(member, in.outage->from_us, in.outage->until_us);
  }));
}

// A Vault has started again, but was never unsealed.
std::optional<Fact> still_sealed(const Inquiry& in) {
  const auto& runs = in.history.member(in.outage->members[0]).processes;
  if (in.outage->came_back || runs.empty() || !stays_sealed(in.history, runs.back())) return std::nullopt;
  return Fact{in.outage->members, in.history.process(runs.back()).first_us};
}

// The member lost all others, and no other log says which side failed.
std::optional<Fact> only_witness(const Inquiry& in) {
  if (!is_only_witness(in.history, *in.outage)) return std::nullopt;
  Fact fact = fact_of(*in.outage);
  for (const EventIndex sign : in.outage->signs) add_member(fact.others, in.history.peer(in.event(sign)));
  return fact;
}

// Whether the event shows that this leader leads. Returns nullopt if it says nothing about that.
std::optional<bool> shows_leader(const History& history, const Reign& leader, const Event& event) {
  const std::uint32_t self = history.self(event);
  const bool this_term = event.term == 0 || leader.term == 0 || event.term == leader.term;
  if (knows_leader(event))
    return this_term && leader.member == (event.kind == Kind::Leader ? self : history.peer(event));
  const bool stepped_down = event.kind == Kind::Follower && (!this_term || self == leader.member);
  if (stepped_down || seeks_votes(event) || is_one_of(event.kind, Kind::LostLeader, Kind::NoQuorum))
    return false;
  return std::nullopt;
}

// A member reports the same leader and term before and after the outage, or had that leader all the time.
std::optional<Fact> leader_stayed(const Inquiry& in) {
  const Outage& outage = *in.outage;
  const Reign* leader = leader_at(in.chronicle, outage.from_us);
  const bool has_just_led = any_of(in.chronicle.reigns, [&](const Reign& reign) {
    return outage.has(reign.member) && reign.until_us <= outage.from_us &&
           reign.until_us + kBecauseUs > outage.from_us;
  });
  if (leader == nullptr || leader->until_us < outage.until_us || has_just_led) return std::nullopt;
  const auto& processes = in.history.processes();
  std::vector<bool> follows(processes.size(), false);
  for (const Event& event : in.history.events()) {
    const std::optional<bool> leads = shows_leader(in.history, *leader, event);
    if (!leads) continue;
    if (event.time_us > outage.until_us) {
      if (*leads && event.term != 0 && event.term == leader->term) return Fact{{leader->member}};
    } else if (event.time_us <= outage.from_us || !*leads) {
      // A member that finds the leader only during the outage may have missed its fall.
      follows[event.process] = *leads;
    }
  }
  for (std::size_t i = 0; i < processes.size(); ++i) {
    if (follows[i] && processes[i].first_us <= outage.from_us && processes[i].last_us >= outage.until_us)
      return Fact{{leader->member}};
  }
  return std::nullopt;
}

constexpr NamedFact kFactsOfOutages[] = {
    {"outage", outage_is, NamedFact::Takes::Words},
    {"came_back", came_back},
    {"stayed_away", stayed_away},
    {"asked_to_stop", was_asked},
    {"noticed", was_noticed},
    {"witnesses", has_witnesses},
    {"late_by_itself", late_by_itself},
    {"all_ran", all_ran},
    {"still_sealed", still_sealed},
    {"only_witness", only_witness},
    {"leader_stayed", leader_stayed},
};

}  // namespace

std::span<const NamedFact> facts_of_outages() { return kFactsOfOutages; }

}  // namespace raftarium::logs
