#pragma once
// Searches in the events of a history.

#include <algorithm>
#include <span>
#include <vector>

#include "logs/merge/history.h"

namespace raftarium::logs {

using EventIndex = std::size_t;  // position in History::events()
inline constexpr EventIndex kNoEvent = static_cast<EventIndex>(-1);

// The events from one time to another, both included.
inline std::span<const Event> between(const History& history, TimeUs from_us, TimeUs until_us) {
  const std::size_t first = history.first_at(from_us);
  return {history.events().data() + first, std::max(first, history.first_at(until_us + 1)) - first};
}
// Returns kNoEvent for null.
inline EventIndex index_of(const History& history, const Event* event) {
  return event == nullptr ? kNoEvent : static_cast<EventIndex>(event - history.events().data());
}

inline bool has_member(const std::vector<std::uint32_t>& members, std::uint32_t member) {
  return is_in(members, member);
}
// Keeps the list sorted and without duplicates. Ignores kNobody.
inline void add_member(std::vector<std::uint32_t>& members, std::uint32_t member) {
  if (member != kNobody && !has_member(members, member))
    members.insert(std::upper_bound(members.begin(), members.end(), member), member);
}

// Whether any run of the member passes the test.
template <class Test>
bool any_process(const History& history, std::uint32_t member, const Test& test) {
  return any_of(history.member(member).processes,
                [&](std::uint32_t index) { return test(history.process(index)); });
}
inline bool shows_start(const Process& process) { return process.begins || process.restored; }
inline bool is_start(const Event& event) { return is_one_of(event.kind, Kind::Started, Kind::Restored); }
inline bool is_fatal(const Event& event) { return is_fatal(event.kind, event.reason); }
inline bool seeks_votes(const Event& event) {
  return is_one_of(event.kind, Kind::TimedOut, Kind::PreCandidate, Kind::Candidate);
}
// Whether the event's member knows a leader afterwards. Followers of hashicorp/raft name it as their peer.
inline bool knows_leader(const Event& event) {
  return is_one_of(event.kind, Kind::Leader, Kind::Follows) ||
         (event.kind == Kind::Follower && event.peer != 0);
}
inline bool is_hashicorp(const History& history, const Event& event) {
  return history.process(event).dialect == Dialect::Hashicorp;
}

}  // namespace raftarium::logs
