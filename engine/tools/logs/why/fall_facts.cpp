// The facts about a leader that fell.

#include <cstdlib>

#include "logs/merge/votes.h"
#include "logs/why/facts.h"
#include "logs/why/liveness_evidence.h"

namespace raftarium::logs {

namespace {

using Bound = Fact::Bound;

constexpr TimeUs kNoTimeToCommitUs = 10'000;  // a shorter leader term does not end a time without writes
constexpr TimeUs kFreshUs = 60 * kSecondUs;   // a process has just started
constexpr int kMaxShortLeaderTerms =
    100;  // that one time without writes spans, so that each fall takes constant time
constexpr int kCalmTimeouts = 6;  // a follower misses its leader after two, if its timeout is the usual one

// The next leader, or null. It may have been elected before this leader term ended.
const LeaderTerm* successor(const Chronicle& chronicle, const LeaderTerm& leader_term) {
  const auto& all = chronicle.leader_terms;
  const TimeUs next_us = std::max(leader_term.until_us, leader_term.from_us + 1);
  const auto later =
      std::ranges::partition_point(all, [&](const LeaderTerm& one) { return one.from_us < next_us; });
  constexpr std::ptrdiff_t kMaxAtOnce = 16;
  for (auto other = later; other != all.begin() && later - other < kMaxAtOnce;) {
    --other;
    const bool is_newer = other->term > leader_term.term ||
                          (leader_term.before && !other->before && other->from_us == leader_term.from_us);
    if (is_newer && other->until_us >= leader_term.until_us && other->member != leader_term.member)
      return &*other;
  }
  return later == all.end() ? nullptr : &*later;
}

Answer next_leader(In in) {
  const LeaderTerm* next = successor(in.chronicle, *in.leader_term);
  return next == nullptr ? Answer() : Fact{{next->member}, next->from_us};
}

Answer elected_again(In in) {
  const LeaderTerm* next = successor(in.chronicle, *in.leader_term);
  return holds(next != nullptr && next->member == in.leader_term->member);
}

// The fall together with the leader's own outage and its lines, if it had one.
Answer with_outage(In in) {
  Fact fact = in.about;
  if (in.outage != nullptr) fact.join(fact_of(*in.outage));
  fact.members = in.about.members;
  fact.from_us = in.about.from_us;
  return fact;
}

// Another member heard from the leader after its fall.
Answer heard_again(In in) {
  return holds(is_heard_after(in.history, in.leader_term->member, in.leader_term->until_us));
}

// The cluster has a leader again, but the fallen one is down, and others still miss it shortly before the logs end.
Answer still_down(In in) {
  const MemberId member = in.leader_term->member;
  const TimeUs end_us = in.history.end_us();
  const Outage* outage = last_of(in.chronicle.outages, [&](const Outage& one) { return one.has(member); });
  if (outage == nullptr || outage->kind != Outage::Kind::Down || outage->came_back ||
      leader_at(in.chronicle, end_us) == nullptr || is_removed(in.history, in.chronicle, member))
    return std::nullopt;
  const TimeUs late_us = std::max(outage->from_us + kNearbyUs, end_us - 3 * kNearbyUs);
  const auto misses = [&](const Event& event) {
    return event.is(Kind::PeerDown) && event.peer == member && event.until_us >= late_us;
  };
  return holds(any_of(in.history.since(outage->from_us), misses), fact_of(*outage));
}

// At least half of the voters were down or unreachable. The fact begins when the last of them went. Members that had
// been removed do not count. The count is that of the voters, if it is known.
Answer majority_down(In in) {
  const TimeUs fell_us = in.leader_term->until_us;
  Fact down{{}, 0, fell_us};
  // The last complaint may come shortly before the leader gives up.
  const TimeUs recent_us = fell_us - (in.leader_term->ending == Ending::NoQuorum ? kBecauseUs : 0);
  for (const Outage& outage : in.chronicle.outages_in(recent_us, fell_us)) {
    const bool lasts = touches(outage, outage.came_back ? fell_us : recent_us, fell_us);
    const bool is_gone = is_one_of(outage.kind, Outage::Kind::Down, Outage::Kind::Unknown);
    if (!is_gone || !lasts || !outage.is_beginning_seen()) continue;
    const MemberList missed = filtered(outage.members, [&](MemberId member) {
      const Membership then = membership_before(in.chronicle, member, fell_us);
      return then.since == nullptr || then.as != Membership::As::Nothing;
    });
    if (missed.empty()) continue;
    add_members(down.members, missed);
    for (const Event* sign : outage.signs) down.prove(sign);
    down.from_us = std::max(down.from_us, outage.from_us);
  }
  if (down.members.empty()) return std::nullopt;
  down.count = voters_at(in.history, in.chronicle, fell_us);
  if (down.count > 0) return holds(down.count > 1 && down.members.size() * 2 >= down.count, down);
  // The cluster may have more members than the logs show, so the leader itself must have missed its majority.
  return holds(in.leader_term->ending == Ending::NoQuorum && down.members.size() > 1 &&
                   down.members.size() * 2 >= in.chronicle.size.members,
               down);
}

// Every member that makes up the missing majority was asked to stop.
Answer majority_stopped(In in) {
  const Answer down = majority_down(in);
  return holds(down && all_of(down->members, [&](MemberId member) {
                 const Outage* outage = outage_of(in.chronicle, member, in.leader_term->until_us);
                 return outage != nullptr && outage->was_asked;
               }));
}

// A majority crashed at the same time as the leader. Members that crash together cannot notice each other's end.
Answer died_together(In in) {
  if (in.leader_term->ending != Ending::Died || in.outage == nullptr) return std::nullopt;
  const Outage& own = *in.outage;
  Fact all = fact_of(own);
  for (const Outage& outage : in.chronicle.outages_in(own.from_us, own.until_us)) {
    const bool unseen = !outage.is_beginning_seen() && !own.is_beginning_seen();
    const bool together = unseen ? std::abs(outage.until_us - own.until_us) < kFreshUs
                                 : std::abs(outage.from_us - own.from_us) < kSecondUs;
    const bool overlaps = outage.from_us < own.until_us && outage.until_us > own.from_us;
    if (outage.kind != Outage::Kind::Down || outage.was_asked || !together || !overlaps) continue;
    const TimeUs from_us = std::max(all.from_us, outage.from_us);
    all.join(fact_of(outage));
    all.from_us = from_us;
    all.prove(first_of(in.history.between(outage.until_us - kSecondUs, all.until_us + kSecondUs),
                       [&](const Event& event) { return is_start(event) && outage.has(event.self); }));
  }
  if (all.members.size() < 2) return std::nullopt;
  const std::size_t voters = voters_at(in.history, in.chronicle, own.from_us);
  return holds(voters > 0 && all.members.size() * 2 > voters, all);
}

// The leader's slow syncs around its fall. The fact begins with the longest one.
Answer leader_sync(In in) {
  const TimeUs fell_us = in.leader_term->until_us;
  Answer slow;
  for (const Event* sync :
       in.history.slow_syncs(fell_us - 3 * in.history.timeout_us() - kNearbyUs, fell_us + kLongestSyncUs)) {
    const bool is_late = sync->time_us - sync->duration_us > fell_us + 2 * in.history.timeout_us();
    if (sync->self != in.leader_term->member || is_late) continue;
    // A paused process also reports a slow sync.
    if (!is_paused(in.chronicle, in.leader_term->member, sync->time_us))
      join(slow, fact_of(in.history, *sync));
  }
  if (!slow) return slow;
  slow->from_us = std::min(slow->lines.front()->time_us - slow->amount_us, fell_us);
  slow->until_us = std::max(slow->until_us, fell_us);
  return slow;
}

Answer sync_outlasts_timeout(In in) {
  const Answer slow = leader_sync(in);
  return holds(slow && slow->amount_us >= in.history.timeout_us());
}

// The leader was on the smaller side of a broken network. The others are its companions there.
Answer leader_cut_off(In in) {
  const LeaderTerm& leader_term = *in.leader_term;
  if (in.outage == nullptr || !in.outage->is_of_network()) return std::nullopt;
  const bool in_time = leader_term.ending == Ending::HigherTerm
                           ? leader_term.before || in.outage->from_us > leader_term.from_us
                           : in.outage->until_us > leader_term.until_us - kSecondUs;
  if (!in_time) return std::nullopt;
  Fact cut = fact_of(*in.outage);
  cut.others = cut.members;
  std::erase(cut.others, leader_term.member);
  return cut;
}

// The only members with logs lost the others at once, and never heard of this leader again.
Answer witness_lost_all(In in) {
  for (const Outage& outage : in.chronicle.outages_in(in.leader_term->until_us, in.leader_term->until_us)) {
    if (!covers(outage, in.leader_term->until_us) || outage.has(in.leader_term->member)) continue;
    if (Answer lost = ask({in.history, in.chronicle, in.about, nullptr, &outage}, "only_witness"))
      return lost;
  }
  return std::nullopt;
}

struct Returner {
  MemberList members;              // several if it was one of them
  const Outage* outage = nullptr;  // null if unknown
  std::uint64_t term = 0;          // 0 if unknown
};

// Returns the highest term in which the member was a candidate while it was away, as any member reports it. After its
// return, others may report a term that is lower by one.
std::uint64_t term_while_away(In in, MemberId member, const Outage& outage) {
  const LeaderTerm& leader_term = *in.leader_term;
  std::uint64_t term = 0;
  for (const Event& event : in.history.between(outage.from_us, leader_term.until_us + kSecondUs)) {
    if (event.is(Kind::Candidate) && event.self == member && event.time_us <= outage.until_us)
      term = std::max(term, event.term);
    if (event.peer != member) continue;
    const bool ahead = event.other_term > std::max(event.term, leader_term.term) + 1 ||
                       (outage.has(event.self) && event.term > leader_term.term);
    if (event.is(Kind::HigherTerm) && ahead) term = std::max(term, event.other_term);
    // This answer is given only to candidates with a higher term.
    const bool ignored =
        event.is(Kind::RefusedVote) && event.reason == Reason::HasLeader && !event.pre_vote;
    if (ignored && event.time_us <= leader_term.until_us) term = std::max(term, event.term + 1);
  }
  return term;
}

// Returns the member that sent the leader its higher term. If the logs do not name it, it is one that was cut off, was
// a candidate meanwhile, and returned shortly before. The sender may also have the term from such a member.
Returner find_returner(In in) {
  const LeaderTerm& leader_term = *in.leader_term;
  if (leader_term.ended == nullptr) return {};
  Returner told;
  if (leader_term.ending == Ending::HigherTerm && leader_term.other != kNobody) {
    // A member that is still away has not returned, and one that was down was no candidate.
    const Outage* outage = outage_of(in.chronicle, leader_term.other, leader_term.until_us);
    const bool away = outage != nullptr && outage->until_us <= leader_term.until_us + kSecondUs &&
                      outage->kind != Outage::Kind::Down;
    told = {{leader_term.other}, away ? outage : nullptr, leader_term.ended->other_term};
    if (away) return told;
  } else if (leader_term.ending != Ending::Unseen) {
    return {};
  }
  Returner inferred;
  for (const Outage& outage :
       in.chronicle.outages_in(leader_term.until_us - kNearbyUs, leader_term.until_us)) {
    const bool just_back = outage.came_back && outage.until_us + kBecauseUs >= leader_term.from_us &&
                           outage.until_us <= leader_term.until_us &&
                           leader_term.until_us <= outage.until_us + kNearbyUs;
    if (!just_back || outage.has(leader_term.member) || !outage.is_of_network()) continue;
    std::uint64_t term = 0;
    for (const MemberId member : outage.members) term = std::max(term, term_while_away(in, member, outage));
    if (term <= leader_term.term) continue;
    if (inferred.outage != nullptr) return told;  // there are two possible members
    inferred = {outage.members, &outage, term};
  }
  return inferred.members.empty() ? told : inferred;
}

// A member raised its term in vain, and deposed the leader with it. The amount is its time away, the count its
// candidacies, and the numbers are its term and the leader's.
Answer returner(In in) {
  const LeaderTerm& leader_term = *in.leader_term;
  const Returner found = find_returner(in);
  const Outage* outage = found.outage;
  const bool is_other =
      outage != nullptr && (outage->kind == Outage::Kind::Link || outage->has(leader_term.member));
  if (found.members.empty() || is_other) return std::nullopt;
  Fact fact{found.members, outage == nullptr ? leader_term.until_us : outage->from_us,
            leader_term.until_us};
  for (const Event& event : in.history.between(leader_term.from_us, leader_term.until_us)) {
    const bool stands = event.is(Kind::Candidate) && contains(found.members, event.self);
    if (stands && ++fact.count == 1) fact.prove(&event);
  }
  if (found.term > leader_term.term + 1) fact.number = found.term;
  fact.other_number = leader_term.term;
  const bool has_won = in.history.collection().sign(*leader_term.ended) == "from_leader";
  if (outage == nullptr) return holds(!has_won && (fact.number > 0 || fact.count > 1), fact);
  fact.amount_us = outage->until_us - outage->from_us;
  if (outage->from_us < in.history.begin_us() + kSecondUs) fact.bound = Bound::AtLeast;
  for (const Event* sign : outage->signs) fact.prove(sign);
  return fact;
}

Answer return_was_seen(In in) {
  return holds(in.leader_term->ending == Ending::HigherTerm && find_returner(in).outage != nullptr);
}

// A broken link of the leader, or of the member that deposed it.
Answer broken_link(In in) {
  for (const Outage* outage : {find_returner(in).outage, in.outage}) {
    if (outage != nullptr && outage->kind == Outage::Kind::Link) return fact_of(*outage);
  }
  return std::nullopt;
}

// A member started, knew no leader yet, and stood for election just before the fall. The amount is how long it waited.
Answer restarted_candidate(In in) {
  const LeaderTerm& leader_term = *in.leader_term;
  const auto stands = [&](const Event& event) {
    return event.is(Kind::Candidate) && event.self != leader_term.member &&
           is_one_of(leader_term.other, event.self, kNobody);
  };
  const Event* stood = last_of(
      in.history.between(leader_term.until_us - 3 * in.history.timeout_us(), leader_term.until_us), stands);
  if (stood == nullptr || leader_term.ending != Ending::HigherTerm) return std::nullopt;
  const Process& process = in.history.process(*stood);
  const bool had_leader =
      any_of(in.history.between(process.first_us, stood->time_us - 1), [&](const Event& event) {
        return event.process == stood->process &&
               (knows_leader(event) || (event.is(Kind::TimedOut) && event.peer_name != 0));
      });
  const TimeUs waited_us = stood->time_us - process.first_us;
  if (!shows_start(process) || had_leader || process.first_us < leader_term.from_us || waited_us > kFreshUs)
    return std::nullopt;
  return Fact{{stood->self}, process.first_us, leader_term.until_us, waited_us, {stood}};
}

// The member that deposed the leader did not become leader itself. hashicorp/raft does not log the terms.
Answer deposed_by_loser(In in) {
  const LeaderTerm& leader_term = *in.leader_term;
  const LeaderTerm* next = successor(in.chronicle, leader_term);
  const bool replaced = next != nullptr && next->member != leader_term.member &&
                        next->from_us < leader_term.until_us + kSecondUs;
  const bool is_deposed = leader_term.ending == Ending::HigherTerm && leader_term.other != kNobody;
  return holds(is_deposed && !replaced && is_hashicorp(*leader_term.ended),
               {{leader_term.other}, leader_term.until_us, leader_term.until_us});
}

// A vote's round trip takes more than a fifth of the election timeout.
Answer slow_votes(In in) {
  Fact trip = in.about;
  trip.amount_us = round_trip_us(in.history, in.leader_term->until_us);
  return holds(trip.amount_us * 5 > in.history.timeout_us(), trip);
}

// The last line before the fall, within three election timeouts, that passes the test.
template <class Test>
Answer shortly_before(In in, const Test& test) {
  const TimeUs from_us =
      std::max(in.leader_term->from_us, in.leader_term->until_us - 3 * in.history.timeout_us());
  const Event* last = last_of(in.history.between(from_us, in.leader_term->until_us), test);
  return last == nullptr ? std::nullopt : std::optional(fact_of(in.history, *last));
}

Answer challenger(In in) {
  return shortly_before(in, [&](const Event& event) {
    return event.is(Kind::TimedOut) && event.self != in.leader_term->member;
  });
}

// A follower got a higher term from a member other than the leader. The members are the sender, the others the
// follower, and the numbers their terms.
Answer term_sender(In in) {
  Answer sent = shortly_before(in, [&](const Event& event) {
    return event.is(Kind::HigherTerm) && event.peer != kNobody && event.other_term > in.leader_term->term &&
           !is_one_of(in.leader_term->member, event.self, event.peer);
  });
  if (!sent) return sent;
  std::swap(sent->members, sent->others);
  sent->number = sent->lines[0]->other_term;
  sent->other_number = sent->lines[0]->term;
  return sent;
}

// That follower only learned of the election: it had not missed the leader, which still had its majority.
Answer bystander(In in) {
  const Answer sent = term_sender(in);
  if (!sent || in.leader_term->ending == Ending::NoQuorum) return std::nullopt;
  const auto stands = [&](const Event& event) {
    return seeks_votes(event) && contains(sent->others, event.self);
  };
  return holds(!shortly_before(in, stands), {sent->others});
}

// That sender was more than one term ahead. A leadership transfer raises the term by one.
Answer skipped_terms(In in) {
  const Answer sent = term_sender(in);
  return sent && sent->other_number > 0 && sent->number > sent->other_number + 1 ? sent : std::nullopt;
}

// The follower refused that sender its vote, for an older log. A leader first brings its successor up to date.
Answer stale_challenger(In in) {
  Answer sent = term_sender(in);
  if (!sent) return sent;
  const Event& request = *sent->lines[0];
  const Event* refusal =
      first_of(in.history.between(request.time_us, request.time_us + kSecondUs), [&](const Event& event) {
        return event.is(Kind::RefusedVote) && event.reason == Reason::OlderLog &&
               event.self == request.self && event.peer == request.peer && event.term == request.other_term;
      });
  sent->prove(refusal);
  return holds(refusal != nullptr, *sent);
}

// A message from the leader's old term arrived well after its fall. In a transfer, the leader steps down at once.
Answer still_sends(In in) {
  const TimeUs fell_us = in.leader_term->until_us;
  const Event* stale = last_of(in.history.between(fell_us, fell_us + kNearbyUs), [&](const Event& event) {
    return event.is(Kind::LowerTerm) && event.peer == in.leader_term->member &&
           is_one_of(in.leader_term->term, 0U, event.other_term);
  });
  if (stale == nullptr || stale->until_us - fell_us < in.history.timeout_us() / 2) return std::nullopt;
  return Fact{{}, fell_us, stale->until_us, stale->until_us - fell_us, {stale}};
}

// A connection with the leader failed, too briefly for an outage.
Answer short_break(In in) {
  return shortly_before(in, [&](const Event& event) {
    return is_broken_connection(event) && !event.out_of_date && event.peer != kNobody &&
           is_one_of(in.leader_term->member, event.peer, event.self);
  });
}

// A member without PreVote came back shortly before. The amount is the time since then.
Answer just_returned(In in) {
  const TimeUs fell_us = in.leader_term->until_us;
  const Outage* outage = last_of(in.chronicle.outages, [&](const Outage& one) {
    return one.is_of_network() && one.came_back && !one.has(in.leader_term->member) &&
           one.until_us <= fell_us && fell_us - one.until_us < kBecauseUs;
  });
  const auto prevents = [](const Process& process) { return process.pre_vote.value_or(false); };
  if (outage == nullptr || any_of(in.history.processes(), prevents)) return std::nullopt;
  return Fact{outage->members, outage->until_us, fell_us, fell_us - outage->until_us};
}

// How long the leader had no majority before it stepped down. etcd waits for one to two timeouts. hashicorp/raft waits
// for half of one, unless its lines show a shorter lease.
TimeUs without_quorum_us(In in) {
  if (in.history.program() != Dialect::Hashicorp) return in.history.timeout_us() * 3 / 2;
  TimeUs lease_us = in.history.timeout_us() / 2;
  for (const Event& event :
       in.history.between(in.leader_term->until_us - lease_us, in.leader_term->until_us)) {
    if (event.is(Kind::PeerDown) && event.self == in.leader_term->member && event.duration_us > 0)
      lease_us = std::min(lease_us, event.duration_us);
  }
  return lease_us;
}

// When the leader could no longer commit. That is often seconds before it steps down.
Fact last_commit(In in) {
  const LeaderTerm& leader_term = *in.leader_term;
  const auto about = [&](TimeUs from_us) {
    return Fact{.from_us = leader_term.before ? from_us : std::max(from_us, leader_term.from_us),
                .bound = Bound::About};
  };
  Fact gap{{}, leader_term.until_us};
  if (is_one_of(leader_term.ending, Ending::Died, Ending::Stopped, Ending::Removed)) {
    if (const auto all = died_together(in)) gap.from_us = all->from_us;
    if (in.outage != nullptr && in.outage->is_inferred) gap.bound = Bound::About;
    if (!leader_term.is_end_seen() || (in.outage != nullptr && !in.outage->is_beginning_seen()))
      gap.bound = Bound::AtMost;
    return gap;
  }
  if (const auto down = majority_down(in)) return about(down->from_us);
  if (const auto slow = leader_sync(in);
      slow && slow->from_us + slow->amount_us + in.history.timeout_us() >= leader_term.until_us)
    return about(slow->from_us);
  const bool paused = in.outage != nullptr && in.outage->kind == Outage::Kind::StoodStill &&
                      in.outage->until_us + kSecondUs >= leader_term.until_us;
  if (paused || leader_cut_off(in)) return about(in.outage->from_us);
  if (const auto lost = witness_lost_all(in)) return about(lost->from_us);
  if (leader_term.ending == Ending::NoQuorum) return about(leader_term.until_us - without_quorum_us(in));
  // Other members notice the end of a leader term only after it.
  if (leader_term.by_others && leader_term.ending == Ending::Unseen) gap.bound = Bound::AtLeast;
  return gap;
}

// Followers of hashicorp/raft do not log a new leader. Returns the line with which the last candidate gave up, if it
// then ran for several timeouts without missing a leader.
const Event* settled(In in, const Event* last_miss) {
  if (last_miss == nullptr || !is_hashicorp(*last_miss)) return nullptr;
  const auto next = [&](Kind kind) {
    return first_of(in.history.since(last_miss->time_us), [&](const Event& event) {
      return event.is(kind) && event.process == last_miss->process;
    });
  };
  const Event* follower = next(Kind::Follower);
  const Event* stop = next(Kind::Stopping);  // a sealed Vault goes on writing
  const TimeUs ran_until_us = stop != nullptr ? stop->time_us : in.history.process(*last_miss).last_us;
  const TimeUs calm_us = kCalmTimeouts * in.history.timeout_us();
  return follower != nullptr && ran_until_us > follower->time_us + calm_us ? follower : nullptr;
}

// The time in which nothing could be committed. If leaders may be missing from the logs, the members are those whose
// logs show it. Does not hold if the logs cannot tell.
Answer no_writes(In in) {
  const LeaderTerm& leader_term = *in.leader_term;
  const LeaderTerm* next = successor(in.chronicle, leader_term);
  const auto is_too_short = [&](const LeaderTerm& one) {
    return one.ending != Ending::GoesOn && one.until_us - one.from_us < kNoTimeToCommitUs &&
           !one.by_others && successor(in.chronicle, one) > &one;
  };
  for (int skipped = 0; skipped < kMaxShortLeaderTerms && next != nullptr && is_too_short(*next); ++skipped)
    next = successor(in.chronicle, *next);
  Fact gap = last_commit(in);
  gap.until_us = next == nullptr ? in.history.end_us() : next->from_us;
  gap.amount_us = gap.until_us - gap.from_us;
  if (next == nullptr) {
    const auto misses = [](const Event& event) { return seeks_votes(event) || event.is(Kind::NoLeader); };
    const Event* last_miss = last_of(in.history.between(leader_term.until_us, gap.until_us), misses);
    if ((last_miss == nullptr || !tell_of_leaders(in.history)) && !majority_down(in)) return std::nullopt;
    if (const Event* follower = settled(in, last_miss))
      return Fact{.from_us = gap.from_us,
                  .until_us = follower->time_us,
                  .amount_us = follower->time_us - gap.from_us,
                  .bound = Bound::About};
    gap.goes_on = true;
    gap.bound = Bound::AtLeast;
  } else {
    // The logs may only show that the next one led when a member noticed it.
    const bool learned_late = next->by_others && (next->before || outage_of(in.chronicle, next->begun->self,
                                                                            next->from_us) != nullptr);
    const bool vague = gap.bound == Bound::AtLeast && gap.amount_us < in.history.timeout_us();
    if (learned_late || vague || gap.amount_us < 1000) return std::nullopt;
    if (leader_term.term == 0 || next->term <= leader_term.term + 1) return gap;
  }
  // Every leader is elected by a majority, so the logs of a majority would show it.
  gap.members = in.history.witnesses(gap.from_us, gap.until_us);
  const bool is_majority = in.chronicle.size.is_exact &&
                           gap.members.size() > std::max<std::size_t>(in.history.members().size() / 2, 1);
  if (is_majority || majority_down(in)) gap.members.clear();
  return gap;
}

constexpr NamedFact kFactsOfFalls[] = {
    {"ended", [](In in) { return holds(lists(in.argument, name_of(in.leader_term->ending))); },
     NamedFact::Takes::Words},
    {"next_leader", next_leader},
    {"elected_again", elected_again},
    {"reports_own_end", [](In in) { return holds(in.leader_term->tells_own_end()); }},
    {"with_outage", with_outage},
    {"heard_again", heard_again},
    {"still_down", still_down},
    {"majority_down", majority_down},
    {"majority_stopped", majority_stopped},
    {"died_together", died_together},
    {"leader_sync", leader_sync},
    {"sync_outlasts_timeout", sync_outlasts_timeout},
    {"leader_cut_off", leader_cut_off},
    {"witness_lost_all", witness_lost_all},
    {"returner", returner},
    {"return_was_seen", return_was_seen},
    {"broken_link", broken_link},
    {"restarted_candidate", restarted_candidate},
    {"deposed_by_loser", deposed_by_loser},
    {"slow_votes", slow_votes},
    {"challenger", challenger},
    {"bystander", bystander},
    {"skipped_terms", skipped_terms},
    {"stale_challenger", stale_challenger},
    {"still_sends", still_sends},
    {"short_break", short_break},
    {"just_returned", just_returned},
    {"no_writes", no_writes},
};

}  // namespace

std::span<const NamedFact> facts_of_falls() { return kFactsOfFalls; }

}  // namespace raftarium::logs
