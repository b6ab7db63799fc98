#include "logs/why/chronicle.h"

#include <deque>
#include <map>

#include "logs/why/liveness_evidence.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kCalmUs = 500'000;  // a member replays its log until this long after it finds a leader
constexpr TimeUs kSeenUs = 500'000;  // how long a process may run before others see that it is back
constexpr TimeUs kOneChangeUs = 100'000;  // between lines about the same change

struct Belonging {
  MemberList voters;
  MemberList learners;
  friend bool operator==(const Belonging&, const Belonging&) = default;
  std::size_t size() const { return voters.size() + learners.size(); }
};

void compare(const Belonging& before, const Belonging& after, const Event& event,
             std::vector<Change>& changes) {
  using Did = Change::Kind;
  const auto add = [&](Did kind, MemberId member) {
    changes.push_back({kind, member, event.time_us, &event});
  };
  for (const MemberId member : after.voters) {
    if (!contains(before.voters, member))
      add(contains(before.learners, member) ? Did::Promoted : Did::AddedVoter, member);
  }
  for (const MemberId member : after.learners) {
    if (!contains(before.learners, member))
      add(contains(before.voters, member) ? Did::Demoted : Did::AddedLearner, member);
  }
  for (const auto* list : {&before.voters, &before.learners}) {
    for (const MemberId member : *list) {
      if (!contains(after.voters, member) && !contains(after.learners, member)) add(Did::Removed, member);
    }
  }
}

// Whether the member was cut off or down during an outage that the leader was not part of. If the only witness never
// hears of the leader again, the leader may be the one that failed.
bool is_apart(const History& history, const Chronicle& chronicle, MemberId member, MemberId leader,
              TimeUs time_us) {
  return any_of(chronicle.outages_in(time_us - kSecondUs, time_us + kSecondUs), [&](const Outage& outage) {
    return outage.has(member) && !outage.has(leader) &&
           touches(outage, time_us - kSecondUs, time_us + kSecondUs) &&
           (!is_only_witness(history, outage) || is_heard_after(history, leader, time_us));
  });
}

// If only others mention a leader, it lost its majority when enough members that could hear it had lost it.
void find_last_word(const History& history, const Chronicle& chronicle, LeaderTerm& leader_term) {
  std::map<MemberId, const Event*> lost;
  for (const Event& event : history.between(leader_term.begun->time_us, leader_term.until_us)) {
    if (&event < leader_term.begun) continue;
    const bool misses = event.is(Kind::TimedOut, Kind::Candidate) ||
                        (event.is(Kind::LostLeader) && event.peer == leader_term.member);
    if (misses && !lost.contains(event.self) && leave_before(history, event) == nullptr &&
        !is_apart(history, chronicle, event.self, leader_term.member, event.time_us))
      lost.emplace(event.self, &event);
    if (event.is(Kind::Follows) && event.peer == leader_term.member) lost.erase(event.self);
    // A member that refuses a vote in the leader's name still hears it.
    if (history.member_named(event.leader_name) == leader_term.member) lost.clear();
  }
  MemberList telling = history.witnesses(leader_term.from_us, leader_term.until_us);
  std::erase(telling, leader_term.member);
  std::size_t needed = std::clamp<std::size_t>(telling.size(), 1, (history.members().size() + 1) / 2);
  Lines lines = mapped(lost, [](const auto& one) { return one.second; });
  std::ranges::sort(lines);
  for (const Event* line : lines) {
    if (--needed == 0 || line->self == leader_term.member)
      return leader_term.end(Ending::Unseen, line, line->time_us);
  }
}

// A leader was cut off if it missed its majority while that majority missed it and elected another one. A short cut
// leaves no other trace, because etcd gives up a connection only after seconds.
std::optional<Outage> unreported_cut(const History& history, const Chronicle& chronicle,
                                     const LeaderTerm& leader_term) {
  if (leader_term.ending != Ending::NoQuorum || history.program() == Dialect::Hashicorp ||
      outage_of(chronicle, leader_term.member, leader_term.until_us) != nullptr)
    return std::nullopt;
  const TimeUs timeout_us = history.timeout_us();
  const auto around = history.between(std::max(leader_term.from_us, leader_term.until_us - 2 * timeout_us),
                                      leader_term.until_us + 4 * timeout_us);
  const auto by_other = [&](Kind kind) {
    return first_of(around,
                    [&](const Event& event) { return event.is(kind) && event.self != leader_term.member; });
  };
  const Event* missed = by_other(Kind::TimedOut);
  const Event* elected = by_other(Kind::Leader);
  if (missed == nullptr || elected == nullptr || missed->time_us > leader_term.until_us + timeout_us)
    return std::nullopt;
  const TimeUs from_us =
      std::max(leader_term.from_us, std::min(missed->time_us, leader_term.until_us) - timeout_us * 3 / 2);
  const Event* back =
      first_of(history.since(std::max(from_us, missed->time_us + 1)), [&](const Event& event) {
        return is_heard(event) && event.peer_name != 0 &&
               (event.self == leader_term.member) != (event.peer == leader_term.member);
      });
  const auto is_slow = [&](const Event& event) {
    return event.is(Kind::SlowSync, Kind::LateHeartbeat) && event.self == leader_term.member &&
           event.time_us - event.duration_us < leader_term.until_us + timeout_us;
  };
  if ((back != nullptr && back->time_us <= elected->time_us) ||
      any_of(history.between(from_us, leader_term.until_us + kLongestSyncUs), is_slow))
    return std::nullopt;
  const TimeUs until_us = back == nullptr ? history.end_us() : back->time_us;
  Lines signs{first_of(history.between(from_us, until_us), Like{Kind::PeerDown, {}, leader_term.member}),
              missed};
  std::erase(signs, nullptr);
  return Outage{Outage::Kind::CutOff, {leader_term.member}, from_us, until_us, signs, back != nullptr};
}

// In order. A change that a member only reads again from its log after a start does not count.
std::vector<Change> find_changes(const History& history, const std::vector<LeaderTerm>& leader_terms) {
  constexpr std::size_t kRecent = 8;  // configurations that members may still be reading in their logs
  std::vector<Change> changes;
  std::vector<TimeUs> calm_from = mapped(history.everyone(), [&](MemberId member) {
    return begins_midway(history, member) ? history.first_run(member).first_us + kCalmUs : history.end_us();
  });
  const SpanIndex index(leader_terms);
  std::deque<Belonging> recent;
  Belonging now;
  for (const Event& event : history.events()) {
    TimeUs& calm_us = calm_from[event.self];
    if (is_start(event)) calm_us = history.end_us();
    if (event.is(Kind::Leader, Kind::Follows)) calm_us = std::min(calm_us, event.time_us + kCalmUs);
    // Only voters are elected. The logs may lack the line about the promotion.
    if (event.is(Kind::Leader) && std::erase(now.learners, event.self) > 0)
      add_member(now.voters, event.self);
    const Belonging told{history.voters(event), history.learners(event)};
    if (told == now || told.voters.empty()) continue;
    // Before the first leader, the largest configuration that any member reports is the first one.
    if (event.time_us < calm_us) {
      if (changes.empty() && told.size() > now.size()) now = told;
      continue;
    }
    const auto leads = [&](const LeaderTerm& leader_term) {
      return leader_term.member == event.self && covers(leader_term, event.time_us);
    };
    if (contains(recent, told) && !any_of(index.find(leader_terms, event.time_us, event.time_us), leads))
      continue;
    if (now.voters.empty()) {
      // Before the first configuration, there was the same with any member that is removed at that moment.
      now = told;
      for (const Event& next : history.between(event.time_us, event.time_us + kOneChangeUs)) {
        if (next.is(Kind::Removed)) add_member(now.voters, next.peer);
      }
    }
    compare(now, told, event, changes);
    recent.push_back(std::exchange(now, told));
    if (recent.size() > kRecent) recent.pop_front();
  }
  return changes;
}

// A process that crashed ended when others noticed, not when the next one started. A leader term ends when its
// process starts again, even if some of its first lines precede the one about the start.
void end_with_process(const Chronicle& chronicle, LeaderTerm& leader_term) {
  const bool open = leader_term.ending == Ending::Died || leader_term.ending == Ending::Unseen;
  const auto outages = chronicle.outages_in(leader_term.from_us, leader_term.until_us);
  const auto* found = first_of(outages, [&](const Outage& outage) {
    // If it led before the logs begin, they may only show that it was down by then.
    const bool within = outage.from_us >= leader_term.from_us ||
                        (leader_term.before && outage.until_us > leader_term.from_us);
    return outage.is_down(leader_term.member) && within && outage.from_us <= leader_term.until_us &&
           (open || outage.was_asked || outage.until_us <= leader_term.until_us + kSeenUs);
  });
  if (found == nullptr) return;
  const Outage* down = &found->get();
  leader_term.from_us = std::min(leader_term.from_us, down->from_us);
  // If only the next start shows the end, lines about the next leader are no evidence for it.
  const Event* line =
      down->signs.empty() && leader_term.tells_own_end() ? leader_term.ended : down->first_sign();
  leader_term.end(down->was_asked ? Ending::Stopped : Ending::Died, line, down->from_us);
}

// A removed leader hears no majority, because nobody answers it. The others miss it.
void end_with_removal(const Chronicle& chronicle, LeaderTerm& leader_term) {
  const std::vector<Change>& all = chronicle.changes;
  const auto from = std::ranges::partition_point(
      all, [&](const Change& change) { return change.time_us < leader_term.from_us; });
  const auto end = std::max(from, std::ranges::partition_point(all, [&](const Change& change) {
                              return change.time_us <= leader_term.until_us;
                            }));
  const auto removal = std::find_if(from, end, [&](const Change& change) {
    return change.kind == Change::Kind::Removed && change.member == leader_term.member;
  });
  if (removal != end && is_one_of(leader_term.ending, Ending::NoQuorum, Ending::Unseen))
    leader_term.end(Ending::Removed, removal->event,
                    leader_term.ending == Ending::Unseen ? removal->time_us : leader_term.until_us);
}

// The members that a line shows to be outside the cluster, and that no later line adds or lists again.
MemberList find_outsiders(const History& history) {
  MemberList outsiders;
  for (const Event& event : history.events()) {
    const bool is_stranger = event.is(Kind::PeerDown, Kind::RefusedVote) &&
                             is_one_of(event.reason, Reason::OtherCluster, Reason::NotInConfiguration);
    if (is_stranger || event.is(Kind::Removed, Kind::RefusedRemoved)) add_member(outsiders, event.peer);
    if (event.is(Kind::RemovedSelf)) add_member(outsiders, event.self);
    if (event.is(Kind::Added)) std::erase(outsiders, event.peer);
    for (const MemberId voter : history.voters(event)) std::erase(outsiders, voter);
    for (const MemberId learner : history.learners(event)) std::erase(outsiders, learner);
  }
  return outsiders;
}

// A member that starts goes through all earlier configurations, and logs each change. So a change gives the size only
// in a log that has the start, and if a leader is known afterwards.
bool is_settled(const History& history, const Event& list) {
  if (!list.is(Kind::Configuration)) return true;
  const Process& process = history.process(list);
  return process.begins && (process.restored || is_generic(process.dialect)) && !process.searched &&
         any_of(history.since(list.time_us), knows_leader);
}

// A member that restarts and lists the same members again does not put a settled list in doubt.
bool repeats_settled(const History& history, const Event& last) {
  for (const Event* list = &last; list != nullptr; list = history.last_configuration(list->time_us - 1)) {
    if (history.voters(*list) != history.voters(last) || history.learners(*list) != history.learners(last))
      break;
    if (is_settled(history, *list)) return true;
  }
  return false;
}

// The size is exact if the last list of members is settled, and the logs show no member beyond it.
ClusterSize find_size(const History& history, const Chronicle& chronicle) {
  const MemberList outsiders = find_outsiders(history);
  const MemberList seen = filtered(history.everyone(), [&](MemberId id) {
    return !history.member(id).is_client && !history.member(id).may_be_alias && !contains(outsiders, id);
  });
  const std::size_t at_least = count_of(seen, [&](MemberId id) {
    return membership_before(chronicle, id, history.end_us() + 1).as != Membership::As::Nothing;
  });
  const Event* list = history.last_configuration(history.end_us() + 1);
  if (list == nullptr) return {at_least, false};
  MemberList listed = history.voters(*list);
  add_members(listed, history.learners(*list));
  const Configuration& names = history.collection().configuration(*list);
  const std::size_t length = names.voters.size() + names.learners.size();
  const std::size_t left = count_of(listed, [&](MemberId id) { return contains(outsiders, id); });
  // A log without an id may be that of any listed member.
  const auto is_beyond = [&](MemberId id) {
    return !contains(listed, id) && !(history.member(id).has_log() && history.member(id).id.empty());
  };
  if (left == 0 && seen.size() <= length && !any_of(seen, is_beyond) && repeats_settled(history, *list))
    return {length, true};
  return {std::max(at_least, length - left), false};
}

}  // namespace

const char* name_of(Change::Kind kind) {
  static constexpr const char* kNames[] = {"added_voter", "added_learner", "promoted", "demoted",
                                           "removed"};
  return kNames[static_cast<std::size_t>(kind)];
}

Chronicle make_chronicle(const History& history) {
  Chronicle chronicle;
  chronicle.leader_terms = find_leader_terms(history);
  chronicle.outages = find_outages(history);
  chronicle.outage_index = SpanIndex(chronicle.outages);
  chronicle.changes = find_changes(history, chronicle.leader_terms);
  for (LeaderTerm& leader_term : chronicle.leader_terms) {
    end_with_process(chronicle, leader_term);
    end_with_removal(chronicle, leader_term);
    if (leader_term.by_others && is_one_of(leader_term.ending, Ending::GoesOn, Ending::Unseen))
      find_last_word(history, chronicle, leader_term);
    if (const std::optional<Outage> cut = unreported_cut(history, chronicle, leader_term))
      chronicle.outage_index.add(chronicle.outages.emplace_back(*cut));
  }
  std::ranges::stable_sort(chronicle.outages, {}, &Outage::from_us);
  chronicle.outage_index = SpanIndex(chronicle.outages);
  chronicle.leader_term_index = SpanIndex(chronicle.leader_terms);
  const auto lacks = [](const Process& process) { return !process.pre_vote.value_or(true); };
  const auto asks = [](const Event& event) { return event.is(Kind::PreCandidate) || event.pre_vote; };
  chronicle.uses_pre_vote = !any_of(history.processes(), lacks) && any_of(history.events(), asks);
  const Event* last =
      last_of(history.events(), [&](const Event& event) { return !history.voters(event).empty(); });
  if (last != nullptr) chronicle.voters = history.voters(*last);
  chronicle.size = find_size(history, chronicle);
  return chronicle;
}

Membership membership_before(const Chronicle& chronicle, MemberId member, TimeUs time_us) {
  using As = Membership::As;
  using Did = Change::Kind;
  Membership now;
  for (const Change& change : chronicle.changes) {
    if (change.member != member) continue;
    const bool learns = change.kind == Did::AddedLearner || change.kind == Did::Demoted;
    if (change.time_us < time_us) {
      now = {change.kind == Did::Removed ? As::Nothing : learns ? As::Learner : As::Voter, &change};
    } else if (now.since == nullptr) {
      // The change shows the member's role before it.
      const bool added = change.kind == Did::AddedVoter || change.kind == Did::AddedLearner;
      return {added ? As::Nothing : change.kind == Did::Promoted ? As::Learner : As::Voter, nullptr};
    }
  }
  return now;
}

std::size_t voters_at(const History& history, const Chronicle& chronicle, TimeUs time_us) {
  if (!chronicle.size.is_exact) return 0;
  return count_of(history.everyone(), [&](MemberId member) {
    const bool changes = any_of(chronicle.changes, [&](const Change& one) { return one.member == member; });
    return changes ? membership_before(chronicle, member, time_us).as == Membership::As::Voter
                   : contains(chronicle.voters, member);
  });
}

const Outage* outage_of(const Chronicle& chronicle, MemberId member, TimeUs time_us) {
  const Outage* last = nullptr;
  for (const Outage& outage : chronicle.outages_in(time_us - kBecauseUs, time_us)) {
    const bool fits = touches(outage, time_us - kBecauseUs, time_us) && outage.has(member);
    if (fits && (last == nullptr || outage.from_us >= last->from_us)) last = &outage;
  }
  return last;
}

bool is_paused(const Chronicle& chronicle, MemberId member, TimeUs time_us) {
  return any_of(chronicle.outages_in(time_us - kSecondUs, time_us), [&](const Outage& outage) {
    return outage.is_paused(member) && touches(outage, time_us - kSecondUs, time_us);
  });
}

const LeaderTerm* leader_at(const Chronicle& chronicle, TimeUs time_us) {
  const LeaderTerm* leader = nullptr;
  for (const LeaderTerm& leader_term : chronicle.leader_terms_in(time_us, time_us)) {
    if (covers(leader_term, time_us) && (leader == nullptr || leader_term.term >= leader->term))
      leader = &leader_term;
  }
  return leader;
}

}  // namespace raftarium::logs
