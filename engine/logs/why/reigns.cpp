#include "logs/why/reigns.h"

#include <set>
#include <utility>

namespace raftarium::logs {

namespace {

constexpr TimeUs kMillisecondUs = 1000;
constexpr TimeUs kSoonUs = 1'000'000;       // between a higher term and the line about the lost leader
constexpr TimeUs kTransferUs = 10'000'000;  // how long a leader tries to transfer its leadership

class Reigns {
 public:
  explicit Reigns(const History& history) : history_(history), of_(history.members().size()) {}

  std::vector<Reign> find() {
    for (const Event& event : history_.events()) {
      if (event.kind == Kind::Leader) told_.insert({history_.self(event), event.term});
    }
    for (EventIndex i = 0; i < history_.events().size(); ++i) look(i);
    for (std::uint32_t member = 0; member < of_.size(); ++member) finish(member, kNoEvent);
    std::sort(reigns_.begin(), reigns_.end(), [](const Reign& a, const Reign& b) {
      return std::tuple(a.from_us, a.term, a.member) < std::tuple(b.from_us, b.term, b.member);
    });
    name_heirs();
    return std::move(reigns_);
  }

 private:
  struct State {
    std::size_t leads = kNoEvent;    // its current reign
    std::size_t last = kNoEvent;     // its last reign
    std::uint64_t term = 0;          // the highest that it reported
    std::uint32_t heir = kNobody;    // its chosen successor
    EventIndex transfer = kNoEvent;  // when it began a transfer
    EventIndex higher = kNoEvent;    // when it last received a higher term
    EventIndex removed = kNoEvent;   // the first line about its removal
    EventIndex stepped = kNoEvent;   // when it last reported that it does not lead
    bool tells_role = false;         // its log contains its roles
  };

  const Event& line(EventIndex index) const { return history_.events()[index]; }

  // If a leader does not name its successor, it is the next leader.
  void name_heirs() {
    for (std::size_t i = 0; i + 1 < reigns_.size(); ++i) {
      Reign& reign = reigns_[i];
      const Reign& next = reigns_[i + 1];
      const bool follows = next.member != reign.member && (next.term == 0 || next.term == reign.term + 1);
      if (reign.ending == Ending::HandedOver && reign.other == kNobody && follows)
        reign.other = next.member;
    }
  }

  bool hands_over(std::uint32_t member, TimeUs time_us) const {
    const EventIndex begun = of_[member].transfer;
    return of_[member].heir != kNobody ||
           (begun != kNoEvent && time_us - line(begun).time_us < kTransferUs);
  }

  void look(EventIndex at) {
    const Event& event = line(at);
    const std::uint32_t self = history_.self(event);
    const std::uint32_t peer = history_.peer(event);
    if (event.term > 0) of_[self].term = std::max(of_[self].term, event.term);
    if (is_start(event) ||
        is_one_of(event.kind, Kind::Follower, Kind::PreCandidate, Kind::Candidate, Kind::Leader))
      of_[self].tells_role = true;
    if (is_start(event) || is_fatal(event)) return end(at, self, Ending::Died, kNobody);
    if (event.kind == Kind::Follower || event.kind == Kind::Candidate) of_[self].stepped = at;
    switch (event.kind) {
      case Kind::Leader:
        return begin(at, self, event.term > 0 ? event.term : of_[self].term, false);
      case Kind::Follows:
        return hear_of(at, self, peer, event.term);
      case Kind::Follower:
        // hashicorp/raft names the leader it follows in this line.
        if (peer != kNobody && peer != self) hear_of(at, self, peer, event.term);
        return end(at, self, hands_over(self, event.time_us) ? Ending::HandedOver : ending_by(event),
                   of_[self].heir);
      case Kind::HigherTerm:
        of_[self].higher = at;
        // In hashicorp/raft, only a leader names the member with the higher term.
        if (peer != kNobody && is_hashicorp(history_, event) && of_[self].last == kNoEvent)
          return led_before(at, self);
        if (of_[self].leads == kNoEvent) return explain_end(at, self, peer);
        if (hands_over(self, event.time_us)) return end(at, self, Ending::HandedOver, of_[self].heir);
        return end(at, self, Ending::HigherTerm, peer);
      case Kind::TimedOut:
        // hashicorp/raft names the previous leader in this line.
        if (peer != kNobody && peer != self) led_before(at, peer);
        return;
      case Kind::LostLeader:
        // hashicorp/raft writes this about the member itself.
        led_before(at, event.peer == 0 ? self : peer);
        lost_ = {event.peer == 0 ? self : peer, event.time_us};
        return;
      case Kind::NoQuorum:
        led_before(at, self);
        return end(at, self, Ending::NoQuorum, kNobody);
      case Kind::TransferBegun:
        of_[self].heir = peer;
        of_[self].transfer = at;
        return;
      case Kind::TransferAsked:
        // The leader's own log may be missing.
        if (peer != kNobody && of_[peer].leads != kNoEvent && reigns_[of_[peer].leads].by_others)
          end(at, peer, Ending::HandedOver, self);
        return;
      case Kind::Candidate:
      case Kind::PreCandidate:
        // Others may have reported the same event earlier.
        if (of_[self].leads != kNoEvent && event.term > 0 && reigns_[of_[self].leads].by_others &&
            reigns_[of_[self].leads].term == event.term)
          return;
        return end(at, self, ending_by(event), kNobody);
      case Kind::RemovedSelf:
        return end(at, self, Ending::Removed, kNobody);
      case Kind::Removed:
      case Kind::RefusedRemoved:
        if (peer != kNobody) of_[peer].removed = std::min(of_[peer].removed, at);
        return end(at, peer, Ending::Removed, kNobody);
      case Kind::Stopping:
        return end(at, self, is_request_to_stop(history_, event) ? Ending::Stopped : Ending::Died, kNobody);
      case Kind::RefusedVote:
        // A refusal may be the only line that names the leader.
        if (!reigns_.empty() || history_.leader(event) == kNobody) return;
        begin(at, history_.leader(event), 0, history_.leader(event) != self);
        reigns_.back().before = true;
        reigns_.back().from_us = history_.begin_us();
        return;
      default:
        return;
    }
  }

  // The leader has changed its role, and the line with the reason is missing. Only a higher term is certain.
  Ending ending_by(const Event& event) const {
    const std::size_t leads = of_[history_.self(event)].leads;
    const bool higher =
        leads != kNoEvent && event.term > reigns_[leads].term && event.kind == Kind::Follower;
    return higher ? Ending::HigherTerm : Ending::Unseen;
  }

  bool is_known(std::uint32_t member, std::uint64_t term) const {
    return any_of(reigns_, [&](const Reign& reign) {
      return reign.member == member && (reign.term == term || term == 0) &&
             (term != 0 || reign.ending == Ending::GoesOn);
    });
  }

  void begin(EventIndex at, std::uint32_t member, std::uint64_t term, bool by_others) {
    const TimeUs time_us = line(at).time_us;
    // By their clocks, others may have reported the leader before it did.
    if (of_[member].leads != kNoEvent && !by_others) {
      Reign& known = reigns_[of_[member].leads];
      if (known.by_others && known.term == term) {
        known.by_others = false;
        known.begun = at;
        return;
      }
    }
    // No member leads the same term twice. If it seems to, clocks differ: it was leader before its process seemed to
    // start.
    const std::size_t last = of_[member].last;
    if (last != kNoEvent && term > 0 && reigns_[last].term == term &&
        reigns_[last].ending == Ending::Died) {
      of_[member].leads = last;
      reigns_[last] = {member, term, time_us, time_us, Ending::GoesOn, kNobody, at, kNoEvent, by_others};
      return;
    }
    finish(member, at);
    of_[member].leads = of_[member].last = reigns_.size();
    reigns_.push_back({member, term, time_us, time_us, Ending::GoesOn, kNobody, at, kNoEvent, by_others});
  }

  // A reign ends without a line about its start, so it began before the logs.
  void led_before(EventIndex at, std::uint32_t member) {
    if (member == kNobody || of_[member].last != kNoEvent) return;
    const Event& event = line(at);
    const std::uint32_t self = history_.self(event);
    begin(at, member, 0, self != member);
    Reign& reign = reigns_.back();
    const auto& [before, lost_us] = lost_;
    reign.before = before == kNobody;
    reign.from_us = reign.before ? std::min(history_.process(event).first_us, event.time_us) : lost_us;
    const EventIndex higher = of_[member].higher;
    const bool told =
        self == member && higher != kNoEvent && event.time_us - line(higher).time_us < kSoonUs;
    if (told) {
      reign.term = line(higher).term;
      end(higher, member, Ending::HigherTerm, history_.peer(line(higher)));
    } else if (of_[member].removed != kNoEvent) {
      end(of_[member].removed, member, Ending::Removed, kNobody);
    } else if (self != member && of_[member].stepped != kNoEvent) {
      end(of_[member].stepped, member, Ending::Unseen, kNobody);  // this line only reports it later
    } else if (self != member) {
      return;  // only this member has lost it; it may still be leader
    } else if (event.kind != Kind::NoQuorum) {
      end(at, member, Ending::Unseen, kNobody);
    } else {
      reign.term = event.term;
    }
  }

  // Another member mentions a leader whose own log is missing or begins later.
  void hear_of(EventIndex at, std::uint32_t self, std::uint32_t leader, std::uint64_t term) {
    if (leader == kNobody || is_known(leader, term)) return;
    if (leader == self) return hear_of_itself(at, self, term);
    const TimeUs time_us = line(at).time_us;
    const bool tells = history_.tells_of(leader, time_us);
    // The leader's own line is better, unless its log may have been filtered.
    if (tells && of_[leader].tells_role && (term == 0 || told_.count({leader, term}) > 0)) return;
    const bool is_first = of_[leader].term == 0 || of_[leader].term >= term;
    const auto is_earlier = [&](const Reign& reign) { return reign.term > 0 && reign.term < term; };
    const bool before = is_first && !any_of(reigns_, is_earlier);
    begin(at, leader, term, true);
    if (term == 0) end_told_by(at, self, leader);
    if (!tells || of_[leader].tells_role || !before) return;
    Reign& reign = reigns_.back();
    const std::uint32_t first = history_.member(leader).processes.front();
    reign.before = true;
    reign.from_us = std::min(history_.process(first).first_us, time_us);
  }

  // If a member's other lines are missing, it may mention its own election as others do.
  void hear_of_itself(EventIndex at, std::uint32_t self, std::uint64_t term) {
    if (term > 0 && !of_[self].tells_role) begin(at, self, term, false);
  }

  // Without terms, a member that names a new leader also ends the reign of the previous one it named.
  void end_told_by(EventIndex at, std::uint32_t witness, std::uint32_t next) {
    for (std::uint32_t member = 0; member < of_.size(); ++member) {
      if (member == next || of_[member].leads == kNoEvent) continue;
      const Reign& reign = reigns_[of_[member].leads];
      const bool told = reign.by_others && reign.term == 0 && reign.begun != kNoEvent;
      if (told && history_.self(line(reign.begun)) == witness) finish(member, at);
    }
  }

  void end(EventIndex at, std::uint32_t member, Ending ending, std::uint32_t other) {
    if (member == kNobody || of_[member].leads == kNoEvent) return;
    Reign& reign = reigns_[of_[member].leads];
    // Only others mentioned this leader, and they mentioned the next one long ago.
    const TimeUs long_since_us = line(at).time_us - kSoonUs;
    const auto is_next = [&](const Reign& next) {
      return next.member != member && next.term > reign.term && next.from_us < long_since_us;
    };
    if (reign.by_others && any_of(reigns_, is_next)) return finish(member, at);
    reign.until_us = line(at).time_us;
    reign.ending = ending;
    reign.other = other;
    reign.ended = at;
    of_[member].leads = of_[member].transfer = kNoEvent;
    of_[member].heir = kNobody;
  }

  // Lines of the same millisecond may have been sorted, so that the reason comes after the end.
  void explain_end(EventIndex at, std::uint32_t member, std::uint32_t peer) {
    if (of_[member].last == kNoEvent) return;
    Reign& reign = reigns_[of_[member].last];
    const bool open = reign.ending == Ending::HigherTerm && reign.other == kNobody;
    if (!open || line(at).time_us - reign.until_us > kMillisecondUs) return;
    reign.other = peer;
    reign.ended = at;
  }

  // Ends a reign without a line about its end: when the next leader of a later term begins, or at this event, or at the
  // end of the logs.
  void finish(std::uint32_t member, EventIndex at) {
    if (of_[member].leads == kNoEvent) return;
    Reign& reign = reigns_[of_[member].leads];
    of_[member].leads = of_[member].transfer = kNoEvent;
    of_[member].heir = kNobody;
    reign.until_us = at == kNoEvent ? history_.end_us() : line(at).time_us;
    reign.ending = at == kNoEvent ? Ending::GoesOn : Ending::Unseen;
    reign.ended = at;
    for (const Reign& next : reigns_) {
      const bool later =
          next.term == 0 || reign.term == 0 ? next.from_us > reign.from_us : next.term > reign.term;
      if (next.member == reign.member || !later || next.from_us > reign.until_us) continue;
      reign.until_us = next.from_us;
      reign.ending = Ending::Unseen;
      reign.other = next.member;
      reign.ended = next.begun;
    }
  }

  const History& history_;
  std::vector<Reign> reigns_;
  std::vector<State> of_;  // by member
  // Leaders that report their own election, with the term.
  std::set<std::pair<std::uint32_t, std::uint64_t>> told_;
  std::pair<std::uint32_t, TimeUs> lost_{kNobody, 0};  // the last leader that a member lost, and when
};

}  // namespace

bool tells_own_end(const History& history, const Reign& reign) {
  return reign.ended != kNoEvent && history.self(history.events()[reign.ended]) == reign.member;
}

bool is_end_seen(const History& history, const Reign& reign) {
  if (reign.ended == kNoEvent) return reign.ending != Ending::Died;
  return !tells_own_end(history, reign) || !is_start(history.events()[reign.ended]);
}

bool is_request_to_stop(const History& history, const Event& event) {
  const auto gives_up = [&](const Event& other) {
    return other.process == event.process && other.kind == Kind::RefusedStart;
  };
  return event.kind == Kind::Stopping &&
         !any_of(between(history, event.time_us - kSoonUs, event.time_us + kSoonUs), gives_up);
}

const char* name_of(Ending ending) {
  static constexpr const char* kNames[] = {"goes_on", "higher_term", "no_quorum", "handed_over",
                                           "stopped", "died",        "removed",   "unseen"};
  return kNames[static_cast<std::size_t>(ending)];
}

std::vector<Reign> find_reigns(const History& history) { return Reigns(history).find(); }

}  // namespace raftarium::logs
