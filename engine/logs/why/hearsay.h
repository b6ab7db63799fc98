#pragma once
// Hearsay: when members heard from each other, which proves that they were running. Private to logs/.

#include <set>
#include <vector>

#include "logs/why/outages.h"

namespace raftarium::logs {

// Whether the event shows that its member reached the other one.
inline bool is_contact(Kind kind) {
  return is_one_of(kind, Kind::PeerUp, Kind::GotVote, Kind::GotRefusal, Kind::CastVote, Kind::RefusedVote,
                   Kind::HigherTerm, Kind::LowerTerm, Kind::TransferAsked);
}
// Whether the event shows that the other member was running.
inline bool is_heard(Kind kind) { return is_contact(kind) || kind == Kind::Follows; }
// Whether the member wrote a line after this time, or another member heard from it.
bool is_heard_after(const History& history, std::uint32_t member, TimeUs time_us);
// Whether the outage is that of the only member whose log covers it. It may then be the others that failed.
bool is_only_witness(const History& history, const Outage& outage);

inline constexpr TimeUs kGapUs = 10 * kSecondUs;           // between complaints about one problem, at most
inline constexpr TimeUs kLongestSyncUs = 300 * kSecondUs;  // a slow sync is reported only when it ends
inline constexpr TimeUs kFarewellUs = 60 * kSecondUs;      // from the request to shut down until the end
inline constexpr TimeUs kAwakeUs = kSecondUs / 2;          // a member runs this long before others hear it
inline constexpr TimeUs kGivenUpUs = 5 * kSecondUs;        // after this silence, etcd closes a connection
inline constexpr TimeUs kBeatUs = kGivenUpUs / 3;          // between messages on a working connection

// Whether the member that closed a silent connection was running during the silence: it wrote lines or missed its
// leader.
bool ran_before(const History& history, EventIndex given_up);

class Hearsay {
 public:
  explicit Hearsay(const History& history);

  // When others last heard from a member between two times. If they did not, the first time.
  TimeUs last_us(std::uint32_t member, TimeUs from_us, TimeUs until_us) const;
  // When any of these members and any of the others last heard from each other before this time, or 0.
  TimeUs last_across(const std::vector<std::uint32_t>& some, TimeUs until_us) const;
  // Whether any member except these heard from it, from the first time until before the second one.
  bool by_others(std::uint32_t member, const std::set<std::uint32_t>& but, TimeUs from_us,
                 TimeUs until_us) const;
  // Whether any member except these had a connection to it all the time. Only etcd reports every lost connection.
  bool is_kept(std::uint32_t member, const std::set<std::uint32_t>& but, TimeUs from_us,
               TimeUs until_us) const;

 private:
  struct Connection {
    std::uint32_t by;
    TimeUs from_us;
    TimeUs until_us;  // when it was lost, or the end of the process's log
  };
  struct Heard {
    TimeUs time_us;
    std::uint32_t by;
  };
  static bool is_before(const Heard& heard, TimeUs time_us) { return heard.time_us < time_us; }

  std::vector<std::vector<Heard>> of_;  // by member, in order of time
  std::vector<std::vector<Connection>> to_;
};

}  // namespace raftarium::logs
