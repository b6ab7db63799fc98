#pragma once
// Reigns: the leaders with their terms and times, and how each reign ended.

#include <cstdint>
#include <vector>

#include "logs/why/ranges.h"

namespace raftarium::logs {

enum class Ending : std::uint8_t {
  GoesOn,      // it lasts to the end of the logs
  HigherTerm,  // it received a higher term from `other`
  NoQuorum,    // it did not hear from a majority
  HandedOver,  // it transferred its leadership to `other`
  Stopped,     // its process was shut down
  Died,        // its process crashed
  Removed,     // it was removed from the cluster
  Unseen,      // others elected another leader, and the logs do not show what happened to this one
};
const char* name_of(Ending ending);  // "higher_term"

struct Reign {
  std::uint32_t member = kNobody;
  std::uint64_t term = 0;  // 0 if unknown
  TimeUs from_us = 0;
  TimeUs until_us = 0;
  Ending ending = Ending::GoesOn;
  std::uint32_t other = kNobody;
  EventIndex begun = kNoEvent;  // the line that shows it
  EventIndex ended = kNoEvent;
  bool by_others = false;  // only other members report it
  bool before = false;     // it was leader already when the logs begin; `from_us` is their start
};

// False if only the next start of the process shows the end. It was then leader until some time after `until_us`.
bool is_end_seen(const History& history, const Reign& reign);

// Whether the leader itself reports the end.
bool tells_own_end(const History& history, const Reign& reign);

// Whether a shutdown was requested. etcd also closes its server when it cannot start.
bool is_request_to_stop(const History& history, const Event& event);

// In order of their start.
std::vector<Reign> find_reigns(const History& history);

}  // namespace raftarium::logs
