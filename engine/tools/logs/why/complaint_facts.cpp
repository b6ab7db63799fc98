// The facts that say whether a complaint counts: it may be over, or follow from an outage or an election.

#include "logs/why/facts.h"
#include "logs/why/liveness_evidence.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kCalmAgainUs = 120 * kSecondUs;  // a complaint that is not repeated for this long is over

// The members reached the others again, or went on for long without the complaint. If it names no others, an event
// that passes `ends` is enough.
bool has_ended(In in, bool (*ends)(const Event&)) {
  const Fact& about = in.about;
  const auto mends = [&](const Event& event) {
    if (!contains(about.members, event.self)) return false;
    if (about.others.empty()) return ends(event);
    return is_heard(event) && contains(about.others, event.peer);
  };
  const auto goes_on = [&](MemberId member) {
    return in.history.tells_of(member, about.until_us + kCalmAgainUs, in.history.end_us());
  };
  return any_of(in.history.since(about.until_us + 1), mends) ||
         (!about.members.empty() && all_of(about.members, goes_on));
}

Answer is_over(In in) { return holds(has_ended(in, knows_leader)); }

// It was over soon, as while a cluster or a pod starts. If the member had a leader then, a new one fixes nothing.
Answer is_passing(In in) {
  if (in.about.until_us - in.about.from_us >= 3 * kNearbyUs) return std::nullopt;
  const Event* last = last_of(in.history.until(in.about.until_us), [&](const Event& event) {
    return contains(in.about.members, event.self) &&
           (is_start(event) || is_role(event) ||
            event.is(Kind::Follows, Kind::TimedOut, Kind::LostLeader, Kind::NoLeader, Kind::CannotStand));
  });
  return holds(has_ended(in, last != nullptr && knows_leader(*last) ? is_start : knows_leader));
}

// The own logs of the other side show that it was down.
Answer others_were_down(In in) {
  return holds(any_of(in.about.others, [&](MemberId other) {
    const Outage* outage = outage_of(in.chronicle, other, in.about.from_us);
    return outage != nullptr && outage->kind == Outage::Kind::Down && in.history.member(other).has_log();
  }));
}

Answer others_were_away(In in) {
  const auto is_away = [&](MemberId other) {
    return outage_of(in.chronicle, other, in.about.until_us) != nullptr;
  };
  return holds(any_of(in.about.others, is_away));
}

// The member was paused at the time of its line. It then also reports slow syncs and late heartbeats.
Answer was_paused(In in) {
  const auto at = [&](TimeUs time_us) { return is_paused(in.chronicle, in.about.members[0], time_us); };
  return holds(!in.about.members.empty() && at(in.about.from_us) && at(in.about.until_us));
}

// The logs are too short for leader terms and outages, so single complaints are all they can tell.
Answer is_fragment(In in) {
  const bool brief = in.history.end_us() - in.history.begin_us() < kNearbyUs;
  return holds(in.chronicle.outages.empty() && (in.chronicle.leader_terms.empty() ||
                                                (brief && !any_of(in.history.processes(), shows_start))));
}

bool is_coming_or_going(const Event& event) {
  return is_start(event) || event.is(Kind::Stopping, Kind::Added, Kind::Removed, Kind::RemovedSelf);
}

// Whether an outage at this time affects the connection between the sides of the case.
bool is_in_outage(In in, TimeUs from_us, TimeUs until_us) {
  return any_of(in.chronicle.outages, [&](const Outage& outage) {
    if (outage.from_us > until_us + kNearbyUs ||
        (outage.came_back && outage.until_us < from_us - kNearbyUs))
      return false;
    const auto has = [&](MemberId member) { return outage.has(member); };
    const bool own = any_of(in.about.members, has);
    const bool other = any_of(in.about.others, has);
    return outage.kind == Outage::Kind::Link ? own && (other || in.about.others.empty()) : own || other;
  });
}

// The case begins or ends when nothing makes complaints usual: no election, start, shutdown or change of members, and
// no outage of its own members. A fragment counts as calm.
Answer is_calm(In in) {
  const auto is_change = [](const Event& event) {
    return is_coming_or_going(event) || event.is(Kind::Leader, Kind::Follows, Kind::LostLeader) ||
           seeks_votes(event);
  };
  const auto is_calm_at = [&](TimeUs time_us) {
    return !any_of(in.history.between(time_us - kNearbyUs, time_us + kNearbyUs), is_change) &&
           !is_in_outage(in, time_us, time_us);
  };
  return holds(is_fragment(in) || is_calm_at(in.about.from_us) || is_calm_at(in.about.until_us));
}

// The member in the detail of the case's line had an outage. If the logs do not know that name, any outage counts.
Answer detail_was_away(In in) {
  const MemberId named =
      in.about.lines.empty() ? kNobody : in.history.member_named(in.about.lines[0]->detail);
  return holds(any_of(in.chronicle.outages_in(in.about.from_us - kNearbyUs, in.about.until_us + kNearbyUs),
                      [&](const Outage& outage) { return named == kNobody || outage.has(named); }));
}

// No outage covers the failed connection, and neither side was just coming or going. A connection that closes as the
// logs end does not count, because all members may have been killed together.
Answer fails_without_outage(In in) {
  const auto is_side = [&](MemberId member) {
    return contains(in.about.members, member) || contains(in.about.others, member);
  };
  const auto excuses = [&](const Event& event) {
    if (is_coming_or_going(event))
      return is_side(event.is(Kind::Added, Kind::Removed) ? event.peer : event.self);
    return event.is(Kind::PeerDown) && event.reason == Reason::Closed &&
           contains(in.about.others, event.peer);
  };
  return holds(
      !is_in_outage(in, in.about.from_us, in.about.until_us) &&
      !any_of(in.history.between(in.about.until_us - kNearbyUs, in.about.until_us + kNearbyUs), excuses));
}

constexpr NamedFact kFactsOfComplaints[] = {
    {"over", is_over},
    {"passing", is_passing},
    {"others_were_down", others_were_down},
    {"others_were_away", others_were_away},
    {"paused", was_paused},
    {"fragment", is_fragment},
    {"calm", is_calm},
    {"detail_was_away", detail_was_away},
    {"without_outage", fails_without_outage},
};

}  // namespace

std::span<const NamedFact> facts_of_complaints() { return kFactsOfComplaints; }

}  // namespace raftarium::logs
