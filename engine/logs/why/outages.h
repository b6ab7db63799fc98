#pragma once
// Outages: finds out when members were down, paused or unreachable. Logs only mention failed connections and starting
// processes. The rest follows from who complains about whom, and who continues to write meanwhile.

#include <cstdint>
#include <vector>

#include "logs/why/reigns.h"

namespace raftarium::logs {

struct Outage {
  enum class Kind : std::uint8_t {
    Down,        // the process ended
    StoodStill,  // the process did nothing for a while, and then continued
    CutOff,      // it was running but could not reach the others
    Link,        // a pair or several members could not reach each other, though others reached both
    Unknown,     // unreachable, and its own log does not cover the time
  };
  Kind kind = Kind::CutOff;
  std::vector<std::uint32_t> members = {};  // for Link, the pair with the longest outage
  TimeUs from_us = 0;                       // approximately
  TimeUs until_us = 0;
  std::vector<EventIndex> signs = {};  // at most kMostSigns
  bool came_back = false;              // before the end of the logs
  bool is_inferred = false;            // for Down: from_us is when others began to miss it
  bool was_asked = false;              // for Down: it was shut down and did not crash
  static constexpr std::size_t kMostSigns = 6;

  EventIndex first_sign() const { return signs.empty() ? kNoEvent : signs.front(); }
  // False if the process ended at an unknown time after from_us.
  bool is_beginning_seen() const { return kind != Kind::Down || !signs.empty(); }

  // Whether the members may have been running, and so may have been candidates.
  bool is_of_network() const { return kind == Kind::CutOff || kind == Kind::Unknown; }

  bool has(std::uint32_t member) const { return has_member(members, member); }
};
const char* name_of(Outage::Kind kind);  // "cut_off"

// In order of their start.
std::vector<Outage> find_outages(const History& history);
// The part of them that paused leaders report themselves.
std::vector<Outage> find_stalls(const History& history);

// Whether these lines show that a Vault was sealed, and not that its process was shut down.
bool was_sealed(const History& history, const std::vector<EventIndex>& signs);
// Whether a Vault process started but was never unsealed, so that its Raft did not start.
bool stays_sealed(const History& history, std::uint32_t process);

}  // namespace raftarium::logs
