#pragma once
// Faults: what can go wrong in a world, and how often it has. They are counted because a planned fault that never
// happens tests nothing.

#include <array>
#include <cstdint>

namespace raftarium::sim {

enum class Fault : std::uint8_t {
  LinkCut,       // a message was lost on a cut link
  Dropped,       // the network lost a message by chance
  ReceiverDown,  // a message reached a member that was down
  TakenOff,      // a message in flight was dropped by hand
  Duplicated,    // a message was sent twice, by chance or by hand
  Delayed,       // a message was delayed by hand
  Hastened,      // a message was delivered at once by hand
  Crashed,
  Paused,
  Wiped,       // a disk was lost
  ClockDrift,  // a clock's rate was changed
  ClockJump,
  DiskError,      // a disk reported an error
  DiskFull,       // a disk had no space
  ShortWrite,     // a disk wrote only part of the data
  LyingSync,      // a disk reported a sync that it had not done
  Misdirected,    // a disk wrote or read at the wrong place
  Damaged,        // a bit of a disk was flipped
  TornCrash,      // a crash left parts of the unsynced data
  StorageFailed,  // a member stopped, or did not start, because of its disk
  NetworkFull,    // a message was lost because too many were in flight
  Clogged,        // a message waits at the end of a clogged link
  Replayed,       // an old message was sent again by chance
  Zeroed,         // a sector of a disk was lost
  Slowed,         // a slow process needed time for a step
  Reordered,      // a message arrived after one that was sent later over the same link
  SlowSync,       // a sync took time
  LateAnswer,     // a client's attempt timed out
  StreamEnded,    // a snapshot was lost with its connection
};
inline constexpr std::size_t kFaultCount = 29;
const char* describe(Fault fault);  // "link cut", "clock jump"

class FaultCounts {
 public:
  void add(Fault fault, std::uint64_t times = 1) { counts_[static_cast<std::size_t>(fault)] += times; }
  std::uint64_t of(Fault fault) const { return counts_[static_cast<std::size_t>(fault)]; }

 private:
  std::array<std::uint64_t, kFaultCount> counts_{};
};

}  // namespace raftarium::sim
