// Finds the leaders with their terms and times, and how each leader term ended.

#include <deque>
#include <map>
#include <set>

#include "logs/why/chronicle.h"

namespace raftarium::logs {

namespace {

constexpr TimeUs kMillisecondUs = 1000;
constexpr TimeUs kSoonUs = 1'000'000;       // between a higher term and the line about the lost leader
constexpr TimeUs kTransferUs = 10'000'000;  // how long a leader tries to transfer its leadership

class LeaderTerms {
 public:
  explicit LeaderTerms(const History& history) : history_(history), of_(history.members().size()) {}

  std::vector<LeaderTerm> find() {
    for (const Event& event : history_.events()) {
      if (event.is(Kind::Leader)) told_.insert({event.self, event.term});
    }
    for (const Event& event : history_.events()) look(event);
    // An ignored heartbeat may be the only line that names a leader.
    const Event* ignored = last_of(history_.events(), [&](const Event& event) {
      return event.is(Kind::LowerTerm) && has_peer(event) &&
             history_.collection().sign(event) == "from_leader";
    });
    if (leader_terms_.empty() && ignored != nullptr)
      date_back(begin(*ignored, ignored->peer, ignored->other_term), history_.begin_us());
    for (State& state : of_) finish(state, nullptr);
    std::vector<LeaderTerm> all(leader_terms_.begin(), leader_terms_.end());
    std::ranges::stable_sort(all, {}, [](const LeaderTerm& leader_term) {
      return std::tuple(leader_term.from_us, leader_term.term, leader_term.member);
    });
    // If a leader does not name its successor, it is the next leader.
    for (std::size_t i = 1; i < all.size(); ++i) {
      LeaderTerm& leader_term = all[i - 1];
      const bool follows =
          all[i].member != leader_term.member && is_one_of(all[i].term, 0U, leader_term.term + 1);
      if (leader_term.ending == Ending::HandedOver && leader_term.other == kNobody && follows)
        leader_term.other = all[i].member;
    }
    return all;
  }

 private:
  struct State {
    LeaderTerm* leads = nullptr;      // its current leader term
    LeaderTerm* last = nullptr;       // its last leader term
    std::uint64_t term = 0;           // the highest that it reported
    MemberId heir = kNobody;          // its chosen successor
    const Event* transfer = nullptr;  // when it began a transfer
    const Event* higher = nullptr;    // when it last received a higher term
    const Event* removed = nullptr;   // the first line about its removal
    const Event* stopping = nullptr;  // when it was last asked to shut down
    const Event* stepped = nullptr;   // when it last reported that it does not lead
    std::set<std::uint64_t> terms{};  // in which it led
    std::size_t position = 0;         // in leader_terms_: no leader term before it began after its last one
    bool tells_role = false;          // its log contains its roles

    bool leads_by_others(std::uint64_t in_term) const {
      return leads != nullptr && leads->by_others && leads->term == in_term;
    }
    bool is_named_by(MemberId member) const { return leads_by_others(0) && leads->begun->self == member; }
    LeaderTerm& resign() {
      transfer = nullptr;
      heir = kNobody;
      return *std::exchange(leads, nullptr);
    }
  };

  void look(const Event& event) {
    const MemberId peer = event.peer;
    State& own = of_[event.self];
    own.term = std::max(own.term, event.term);
    if (is_start(event) || is_role(event)) own.tells_role = true;
    if (is_start(event) || is_fatal(event)) return end(own, event, Ending::Died);
    if (event.is(Kind::Follower, Kind::Candidate)) own.stepped = &event;
    const bool hands_over = own.transfer != nullptr && event.time_us - own.transfer->time_us < kTransferUs;
    switch (event.kind) {
      case Kind::Leader:
        begin(event, event.self, event.term > 0 ? event.term : own.term);
        return;
      case Kind::Follows:
        return hear_of(event);
      case Kind::Follower:
        if (history_.collection().sign(event) == "was_leader") led_before(event, event.self);
        // hashicorp/raft names the leader it follows in this line.
        if (has_peer(event)) hear_of(event);
        if (hands_over) return end(own, event, Ending::HandedOver, own.heir);
        // The line with the reason is missing. Only a higher term is certain.
        return end(
            own, event,
            own.leads != nullptr && event.term > own.leads->term ? Ending::HigherTerm : Ending::Unseen);
      case Kind::HigherTerm:
        own.higher = &event;
        // In hashicorp/raft, only a leader names the member with the higher term.
        if (peer != kNobody && is_hashicorp(event) && own.last == nullptr)
          return led_before(event, event.self);
        if (own.leads == nullptr) return explain_end(own.last, event);
        return hands_over && may_come_from_heir(event, own.heir)
                   ? end(own, event, Ending::HandedOver, own.heir)
                   : end(own, event, Ending::HigherTerm, peer);
      case Kind::TimedOut:
        // hashicorp/raft names the previous leader in this line.
        if (!has_peer(event) || of_[peer].last != nullptr) return;
        // It cannot have led before a leader that the same member named earlier.
        return any_of(of_, [&](const State& other) { return other.is_named_by(event.self); })
                   ? hear_of(event)
                   : led_before(event, peer);
      case Kind::LostLeader:
        led_before(event, loses_own_lead(event) ? event.self : peer);
        lost_ = {loses_own_lead(event) ? event.self : peer, event.time_us};
        return;
      case Kind::NoQuorum:
        led_before(event, event.self);
        // Lines of the same second may be out of order, so that the reason comes after the end.
        if (own.last != nullptr && own.last->ending == Ending::Unseen &&
            event.time_us - own.last->until_us < kSoonUs)
          own.last->end(Ending::NoQuorum, &event, own.last->until_us);
        return end(own, event, Ending::NoQuorum);
      case Kind::TransferBegun:
        if (event.term > 0) led_before(event, event.self);
        own.heir = peer;
        own.transfer = &event;
        return;
      case Kind::TransferAsked:
        // The leader's own log may be missing.
        if (peer != kNobody && !history_.member(peer).has_log()) led_before(event, peer);
        if (peer != kNobody && of_[peer].leads != nullptr && of_[peer].leads->by_others)
          end(of_[peer], event, Ending::HandedOver, event.self);
        return;
      case Kind::Candidate:
      case Kind::PreCandidate:
        // Others may have reported the same event earlier.
        if (event.term == 0 || !own.leads_by_others(event.term)) end(own, event, Ending::Unseen);
        return;
      case Kind::RemovedSelf:
        return end(own, event, Ending::Removed);
      case Kind::Removed:
      case Kind::RefusedRemoved:
        if (peer == kNobody) return;
        if (of_[peer].removed == nullptr) of_[peer].removed = &event;
        return end(of_[peer], event, Ending::Removed);
      case Kind::Stopping:
        if (is_request_to_stop(history_, event)) own.stopping = &event;
        return end(own, event, is_request_to_stop(history_, event) ? Ending::Stopped : Ending::Died);
      case Kind::RefusedVote:
        // A refusal may be the only line that names the leader.
        if (const MemberId leader = history_.member_named(event.leader_name);
            leader_terms_.empty() && leader != kNobody)
          date_back(begin(event, leader, 0), history_.begin_us());
        return;
      default:
        return;
    }
  }

  // A third member may pass the successor's term on, but neither a later one nor one in which it leads itself.
  bool may_come_from_heir(const Event& higher, MemberId heir) const {
    if (heir == kNobody || is_one_of(higher.peer, heir, kNobody)) return true;
    return (higher.term == 0 || higher.other_term <= higher.term + 1) &&
           history_.collection().sign(higher) != "from_leader";
  }

  static void date_back(LeaderTerm& leader_term, TimeUs first_us) {
    leader_term.before = true;
    leader_term.from_us = std::min(first_us, leader_term.begun->time_us);
  }

  LeaderTerm& begin(const Event& event, MemberId member, std::uint64_t term) {
    State& state = of_[member];
    const bool by_others = event.self != member;
    // By their clocks, others may have reported the leader before it did.
    if (!by_others && state.leads_by_others(term)) {
      state.leads->by_others = false;
      state.leads->begun = &event;
      return *state.leads;
    }
    // No member leads the same term twice. If it seems to, clocks differ: it was leader before its process seemed to
    // start.
    if (state.last == nullptr || term == 0 || state.last->term != term ||
        state.last->ending != Ending::Died) {
      finish(state, &event);
      // A member's first leader term may be dated back.
      state.position = state.last == nullptr ? 0 : leader_terms_.size();
      state.last = &leader_terms_.emplace_back();
    }
    state.leads = state.last;
    *state.leads = {member, 0, event.time_us, event.time_us, &event, by_others};
    set_term(*state.leads, term);
    return *state.leads;
  }

  void set_term(LeaderTerm& leader_term, std::uint64_t term) {
    leader_term.term = term;
    if (term != 0 && of_[leader_term.member].terms.insert(term).second)
      by_term_.emplace(term, &leader_term);
  }

  // The leader terms of the next higher terms so far.
  std::vector<const LeaderTerm*> next_terms(const LeaderTerm& leader_term) const {
    constexpr std::size_t kMost = 32;
    std::vector<const LeaderTerm*> next;
    for (auto at = by_term_.upper_bound(leader_term.term); at != by_term_.end() && next.size() < kMost;
         ++at)
      next.push_back(at->second);
    return next;
  }

  // A leader term ends without a line about its start, so it began before the logs.
  void led_before(const Event& event, MemberId member) {
    if (member == kNobody || of_[member].last != nullptr) return;
    State& state = of_[member];
    LeaderTerm& leader_term = begin(event, member, 0);
    leader_term.from_us = lost_.second;
    if (lost_.first == kNobody) date_back(leader_term, history_.process(event).first_us);
    if (event.is(Kind::TransferBegun, Kind::TransferAsked)) return set_term(leader_term, event.term);
    if (!leader_term.by_others && state.higher != nullptr &&
        event.time_us - state.higher->time_us < kSoonUs) {
      set_term(leader_term, state.higher->term);
      end(state, *state.higher, Ending::HigherTerm, state.higher->peer);
    } else if (state.removed != nullptr) {
      end(state, *state.removed, Ending::Removed);
    } else if (leader_term.by_others) {
      // This line only reports it later. If the leader has not stepped down, it may still lead.
      if (state.stepped != nullptr) end(state, *state.stepped, Ending::Unseen);
    } else if (event.is(Kind::NoQuorum)) {
      set_term(leader_term, event.term);
    } else {
      if (event.is(Kind::Follower)) set_term(leader_term, event.other_term);
      if (state.stopping != nullptr && state.stopping->process == event.process)
        return state.resign().end(Ending::Stopped, state.stopping, event.time_us);
      end(state, event, Ending::Unseen);
    }
  }

  // The event's peer leads. Its own log may be missing, or begin later.
  void hear_of(const Event& event) {
    const MemberId leader = event.peer;
    const std::uint64_t term = event.term;
    if (leader == kNobody) return;
    const State& state = of_[leader];
    if (term == 0 ? state.leads != nullptr : state.terms.contains(term)) return;
    const bool tells = leader != event.self && history_.tells_of(leader, event.time_us);
    // If a member's other lines are missing, it may mention its own election as others do.
    if (leader == event.self && (term == 0 || state.tells_role)) return;
    // The leader's own line is better, unless its log may have been filtered.
    if (tells && state.tells_role && (term == 0 || told_.contains({leader, term}))) return;
    const bool has_earlier = !by_term_.empty() && by_term_.begin()->first < term;
    const bool before = (state.term == 0 || state.term >= term) && !has_earlier;
    LeaderTerm& leader_term = begin(event, leader, term);
    // Without terms, a member that names a new leader also ends the leader term of the previous one it named.
    for (State& other : of_) {
      if (term == 0 && &other != &state && other.is_named_by(event.self)) finish(other, &event);
    }
    if (tells && !state.tells_role && before) date_back(leader_term, history_.first_run(leader).first_us);
  }

  void end(State& state, const Event& event, Ending ending, MemberId other = kNobody) {
    if (state.leads == nullptr) return;
    LeaderTerm& leader_term = *state.leads;
    // Only others mentioned this leader, and they mentioned the next one long ago.
    const auto is_next = [&](const LeaderTerm* next) {
      return next->member != leader_term.member && next->from_us < event.time_us - kSoonUs;
    };
    if (leader_term.by_others && any_of(next_terms(leader_term), is_next)) return finish(state, &event);
    state.resign().end(ending, &event, event.time_us);
    // If addresses are masked, all members have the same one.
    leader_term.other = other == leader_term.member ? kNobody : other;
  }

  // Lines of the same millisecond may have been sorted, so that the reason comes after the end.
  static void explain_end(LeaderTerm* leader_term, const Event& event) {
    const bool open = leader_term != nullptr && leader_term->ending == Ending::HigherTerm &&
                      leader_term->other == kNobody;
    if (!open || event.time_us - leader_term->until_us > kMillisecondUs) return;
    leader_term->other = event.peer;
    leader_term->ended = &event;
  }

  // Ends a leader term whose end no line reports: when a leader of a later term begins, or at this event, or at the
  // end of the logs.
  void finish(State& state, const Event* at) {
    if (state.leads == nullptr) return;
    LeaderTerm& leader_term = state.resign();
    leader_term.end(at == nullptr ? Ending::GoesOn : Ending::Unseen, at,
                    at == nullptr ? history_.end_us() : at->time_us);
    const auto end_by = [&](const LeaderTerm& next) {
      // A leader from before the logs precedes one that begins with their first line.
      const bool later =
          next.term == 0 || leader_term.term == 0
              ? std::pair(next.from_us, !next.before) > std::pair(leader_term.from_us, !leader_term.before)
              : next.term > leader_term.term;
      if (next.member == leader_term.member || !later || next.from_us > leader_term.until_us) return;
      leader_term.end(Ending::Unseen, next.begun, next.from_us);
      leader_term.other = next.member;
    };
    for (const LeaderTerm* next : next_terms(leader_term)) end_by(*next);
    for (std::size_t i = state.position; i < leader_terms_.size(); ++i) end_by(leader_terms_[i]);
  }

  const History& history_;
  std::deque<LeaderTerm> leader_terms_;
  std::multimap<std::uint64_t, const LeaderTerm*> by_term_;  // without leader terms of an unknown term
  std::vector<State> of_;                                    // by member
  // Leaders that report their own election, with the term.
  std::set<std::pair<MemberId, std::uint64_t>> told_;
  std::pair<MemberId, TimeUs> lost_{kNobody, 0};  // the last leader that a member lost, and when
};

}  // namespace

bool is_request_to_stop(const History& history, const Event& event) {
  const auto gives_up = [&](const Event& other) {
    return other.process == event.process && other.is(Kind::RefusedStart);
  };
  return event.is(Kind::Stopping) &&
         !any_of(history.between(event.time_us - kSoonUs, event.time_us + kSoonUs), gives_up);
}

const char* name_of(Ending ending) {
  static constexpr const char* kNames[] = {"goes_on", "higher_term", "no_quorum", "handed_over",
                                           "stopped", "died",        "removed",   "unseen"};
  return kNames[static_cast<std::size_t>(ending)];
}

std::vector<LeaderTerm> find_leader_terms(const History& history) { return LeaderTerms(history).find(); }

}  // namespace raftarium::logs
