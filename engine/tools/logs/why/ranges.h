#pragma once
// Questions about events, members and times that all parts of the explanation ask.

#include <vector>

#include "logs/merge/history.h"

namespace raftarium::logs {

using Lines = std::vector<const Event*>;

// A test for events of one kind, perhaps only those by or about one member.
struct Like {
  Kind kind;
  std::optional<MemberId> self{};
  std::optional<MemberId> peer{};
  bool operator()(const Event& event) const {
    return event.kind == kind && self.value_or(event.self) == event.self &&
           peer.value_or(event.peer) == event.peer;
  }
};

// Whether something with from_us and until_us has a moment in common with this time. All ends are included.
template <class Span>
bool touches(const Span& span, TimeUs from_us, TimeUs until_us) {
  return span.from_us <= until_us && span.until_us >= from_us;
}
template <class Span>
bool covers(const Span& span, TimeUs time_us) {
  return touches(span, time_us, time_us);
}

// Keeps the list sorted and without duplicates. Ignores kNobody.
inline void add_member(MemberList& members, MemberId member) {
  if (member != kNobody && !contains(members, member))
    members.insert(std::ranges::upper_bound(members, member), member);
}
inline void add_members(MemberList& members, const MemberList& more) {
  for (const MemberId member : more) add_member(members, member);
}

// Whether any run of the member passes the test.
template <class Test>
bool any_process(const History& history, MemberId member, const Test& test) {
  return any_of(history.member(member).processes,
                [&](std::uint32_t index) { return std::invoke(test, history.process(index)); });
}
inline bool shows_start(const Process& process) { return process.begins || process.restored; }
// If the start of its log is missing, the member may have had a leader before.
inline bool begins_midway(const History& history, MemberId member) {
  return history.member(member).has_log() && !shows_start(history.first_run(member));
}
inline bool is_start(const Event& event) { return event.is(Kind::Started, Kind::Restored); }
// Whether the process ends by itself with this event.
inline bool is_fatal(const Event& event) {
  return event.is(Kind::RefusedStart) ||
         (event.is(Kind::Failed) && (is_one_of(event.reason, Reason::Panic, Reason::LostLog) ||
                                     (event.reason == Reason::None && is_generic(event.dialect))));
}
// Whether the event shows that a connection failed. Products also report unanswered probes, which have no reason. In
// the format for any program, the reason is optional.
inline bool is_broken_connection(const Event& event) {
  return event.is(Kind::PeerDown) &&
         (event.reason != Reason::None || (is_generic(event.dialect) && !event.out_of_date));
}
inline bool is_role(const Event& event) {
  return event.is(Kind::Follower, Kind::PreCandidate, Kind::Candidate, Kind::Leader);
}
inline bool seeks_votes(const Event& event) {
  return event.is(Kind::TimedOut, Kind::PreCandidate, Kind::Candidate);
}
// Whether the event's member knows a leader afterwards. Followers of hashicorp/raft name it as their peer.
inline bool knows_leader(const Event& event) {
  return event.is(Kind::Leader, Kind::Follows) || (event.is(Kind::Follower) && event.peer_name != 0);
}
// Whether the event involves another member.
inline bool has_peer(const Event& event) { return event.peer != kNobody && event.peer != event.self; }
inline bool is_hashicorp(const Event& event) { return event.dialect == Dialect::Hashicorp; }

}  // namespace raftarium::logs
