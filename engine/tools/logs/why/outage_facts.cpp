// The facts about an outage. For a fall, they refer to the leader's own outage.

#include "logs/why/facts.h"
#include "logs/why/liveness_evidence.h"

namespace raftarium::logs {

namespace {

// The outage, if it is of one of the given kinds.
Answer outage_is(In in) {
  const Outage& outage = *in.outage;
  if (!lists(in.argument, name_of(outage.kind))) return std::nullopt;
  Fact fact = fact_of(outage);
  if (outage.kind == Outage::Kind::StoodStill) {
    // Others can tell the length by the connections they gave up. The process itself only knows a minimum.
    const auto shows_length = [&](const Event* sign) {
      return sign->is(Kind::LateHeartbeat) || (sign->time_us < outage.until_us && !outage.has(sign->self));
    };
    const bool seen = in.leader_term != nullptr || any_of(outage.signs, shows_length);
    fact.bound = seen ? Fact::Bound::About : Fact::Bound::AtLeast;
  } else if (outage.kind != Outage::Kind::Down && !outage.signs.empty()) {
    // If the logs begin in the middle, the outage may have started before them.
    const Process& witness = in.history.process(*outage.signs.front());
    if (!shows_start(witness) && outage.from_us < witness.first_us + kSecondUs)
      fact.bound = Fact::Bound::AtLeast;
  }
  return fact;
}

// It did not come back, and its witnesses would have said so.
Answer stayed_away(In in) {
  const Outage& outage = *in.outage;
  const MemberList witnesses = mapped(outage.signs, &Event::self);
  const auto tells_return = [&](const Event& event) {
    return is_heard(event) && contains(witnesses, event.self);
  };
  return holds(!outage.came_back &&
               (outage.was_asked || outage.signs.empty() || any_of(in.history.events(), tells_return)));
}

Answer late_by_itself(In in) {
  return holds(contains(mapped(in.outage->signs, &Event::kind), Kind::LateHeartbeat));
}

// The members of the outage that may not have been running.
Answer not_seen_running(In in) {
  const Outage& outage = *in.outage;
  const MemberList unseen = filtered(outage.members, [&](MemberId member) {
    return outage.kind == Outage::Kind::Unknown ||
           !in.history.tells_of(member, outage.from_us, outage.until_us);
  });
  return holds(!unseen.empty(), {unseen});
}

// Both sides have logs of that time, among them all members of the outage.
Answer all_ran(In in) { return holds(!not_seen_running(in) && !is_only_witness(in.history, *in.outage)); }

// The members that report the outage, if all logs of that time are from outside it, and not from a majority.
Answer few_report(In in) {
  const Outage& outage = *in.outage;
  const MemberList witnesses = in.history.witnesses(outage.from_us, outage.until_us);
  Fact fact;
  for (const Event* sign : outage.signs) add_member(fact.members, sign->self);
  return holds(witnesses.size() * 2 <= in.chronicle.size.members &&
                   !any_of(witnesses, [&](MemberId member) { return outage.has(member); }),
               fact);
}

// A Vault has started again, but was never unsealed.
Answer still_sealed(In in) {
  const auto& runs = in.history.member(in.outage->members[0]).processes;
  if (in.outage->came_back || runs.empty() || !stays_sealed(in.history, runs.back())) return std::nullopt;
  return Fact{in.outage->members, in.history.process(runs.back()).first_us};
}

// Members lost the others, and no log of those says which side failed.
Answer only_witness(In in) {
  if (!is_only_witness(in.history, *in.outage)) return std::nullopt;
  Fact fact = fact_of(*in.outage);
  fact.members = in.history.witnesses(fact.from_us, fact.until_us);
  for (const Event* sign : in.outage->signs) add_member(fact.others, sign->peer);
  return fact;
}

// Whether the event shows that this leader leads. Returns nullopt if it says nothing about that.
std::optional<bool> shows_leader(const LeaderTerm& leader, const Event& event) {
  const bool this_term = event.term == 0 || leader.term == 0 || event.term == leader.term;
  if (knows_leader(event))
    return this_term && leader.member == (event.is(Kind::Leader) ? event.self : event.peer);
  const bool stepped_down = event.is(Kind::Follower) && (!this_term || event.self == leader.member);
  if (stepped_down || seeks_votes(event) || event.is(Kind::LostLeader, Kind::NoQuorum)) return false;
  return std::nullopt;
}

// A member reports the same leader and term before and after the outage, or had that leader all the time.
Answer leader_stayed(In in) {
  const Outage& outage = *in.outage;
  const LeaderTerm* leader = leader_at(in.chronicle, outage.from_us);
  const bool has_just_led = any_of(in.chronicle.leader_terms, [&](const LeaderTerm& leader_term) {
    return outage.has(leader_term.member) && leader_term.until_us <= outage.from_us &&
           leader_term.until_us + kBecauseUs > outage.from_us;
  });
  if (leader == nullptr || leader->until_us < outage.until_us || has_just_led) return std::nullopt;
  // Without a return, the outage may have lasted beyond its last sign.
  if (!outage.came_back && leader->ending != Ending::GoesOn) return std::nullopt;
  const auto& processes = in.history.processes();
  std::vector<bool> follows(processes.size(), false);
  for (const Event& event : in.history.events()) {
    const std::optional<bool> leads = shows_leader(*leader, event);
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
    {"came_back", [](In in) { return holds(in.outage->came_back, fact_of(*in.outage)); }},
    {"stayed_away", stayed_away},
    {"asked_to_stop", [](In in) { return holds(in.outage->was_asked); }},
    {"noticed", [](In in) { return holds(!in.outage->signs.empty()); }},
    {"witnesses", [](In in) { return holds(in.outage->signs.size() > 1); }},
    {"late_by_itself", late_by_itself},
    {"not_seen_running", not_seen_running},
    {"all_ran", all_ran},
    {"few_report", few_report},
    {"still_sealed", still_sealed},
    {"only_witness", only_witness},
    {"leader_stayed", leader_stayed},
};

}  // namespace

std::span<const NamedFact> facts_of_outages() { return kFactsOfOutages; }

}  // namespace raftarium::logs
