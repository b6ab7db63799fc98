#pragma once
// LivenessEvidence: when members heard from each other, which proves that they were running. Private to logs/.

#include <map>
#include <utility>
#include <vector>

#include "logs/why/chronicle.h"

namespace raftarium::logs {

// Whether the event shows that its member reached the other one.
inline bool is_contact(const Event& event) {
  return event.is(Kind::PeerUp, Kind::GotVote, Kind::GotRefusal, Kind::CastVote, Kind::RefusedVote,
                  Kind::HigherTerm, Kind::LowerTerm, Kind::TransferAsked);
}
// Whether the event shows that the other member was running.
inline bool is_heard(const Event& event) { return is_contact(event) || event.is(Kind::Follows); }
// Whether the member wrote a line after this time, or another member heard from it.
bool is_heard_after(const History& history, MemberId member, TimeUs time_us);

inline constexpr TimeUs kGapUs = 10 * kSecondUs;           // between complaints about one problem, at most
inline constexpr TimeUs kLongestSyncUs = 300 * kSecondUs;  // a slow sync is reported only when it ends
inline constexpr TimeUs kFarewellUs = 60 * kSecondUs;      // from the request to shut down until the end
inline constexpr TimeUs kAwakeUs = kSecondUs / 2;          // a member runs this long before others hear it
inline constexpr TimeUs kGivenUpUs = 5 * kSecondUs;        // after this silence, etcd closes a connection
inline constexpr TimeUs kBeatUs = kGivenUpUs / 3;          // between messages on a working connection

// The outages that paused leaders report themselves.
std::vector<Outage> find_stalls(const History& history);

class LivenessEvidence {
 public:
  explicit LivenessEvidence(const History& history);

  // When others last heard from a member between two times. If they did not, the first time.
  TimeUs last_us(MemberId member, TimeUs from_us, TimeUs until_us) const;
  // Returns the time of the last contact between these members and the rest before `until_us`, or 0.
  TimeUs last_across(const MemberList& some, TimeUs until_us) const;
  // Whether any member except these heard from it, from the first time until before the second one.
  bool by_others(MemberId member, const MemberList& but, TimeUs from_us, TimeUs until_us) const;
  // Whether any member except these had a connection to it all the time. Only etcd reports every lost connection.
  bool is_kept(MemberId member, const MemberList& but, TimeUs from_us, TimeUs until_us) const;

 private:
  struct Connection {
    MemberId by;
    TimeUs from_us;
    TimeUs until_us;  // when it was lost, or the end of the process's log
  };
  // The lines in which others heard from the member before this time.
  std::span<const Event* const> before(MemberId member, TimeUs until_us) const;

  std::vector<Lines> of_;  // by member, in order of time
  std::map<std::pair<MemberId, MemberId>, std::vector<TimeUs>>
      contacts_;  // when the first heard the second
  std::vector<std::vector<Connection>> to_;
  std::vector<SpanIndex> indexes_;  // of to_
};

// Returns the line with which the event's process began to leave the cluster shortly before, or null. The leader sends
// it no more heartbeats, so its timeouts say nothing about the leader.
inline const Event* leave_before(const History& history, const Event& event) {
  constexpr TimeUs kLongestLeaveUs = 30 * kSecondUs;
  if (!is_hashicorp(event)) return nullptr;
  return last_of(history.between(event.time_us - kLongestLeaveUs, event.time_us), [&](const Event& one) {
    return one.process == event.process && history.collection().sign(one) == "leaving";
  });
}

}  // namespace raftarium::logs
