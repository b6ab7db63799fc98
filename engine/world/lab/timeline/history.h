#pragma once
// History: facts about a branch that a world forgets. These are who led when, and which entries left a log.

#include <bitset>
#include <cstdint>
#include <vector>

#include "lab/timeline/records.h"
#include "raft/types.h"
#include "sim/world.h"

namespace raftarium::lab {

// A time in which a running server considered itself the leader. These overlap while an old leader has not heard of
// the new term.
struct LeaderTerm {
  raft::NodeId node;
  raft::Term term;
  sim::TimeUs from_us = 0;
  std::uint64_t from_event = 0;
  sim::TimeUs until_us = 0;
  std::uint64_t until_event = 0;  // 0: it still leads at the end of the branch
  std::bitset<sim::kMaxMembers + 1>
      voters{};  // by id; none if no election began this time, as after a pause
};

// Records that `node` leads `term` from now on, or does not lead if `term` is 0. `terms` is sorted by beginning.
void note_leading(std::vector<LeaderTerm>& terms, raft::NodeId node, raft::Term term, sim::TimeUs time_us,
                  std::uint64_t event);

// A change of a log other than an append, or of the leader's idea of that log.
struct LogChange {
  enum class Kind : std::uint8_t {
    // The entries from `first` to `last` left the log:
    Overwritten,     // by a leader (§5.3)
    LostInCrash,     // they were not synced when the power failed
    MaybeLost,       // they were not synced when the process ended; its restart may find them
    MissingAtStart,  // the restart did not find them, although they seemed durable
    Wiped,           // with the disk
    Compacted,       // for the server's own snapshot
    Restored,        // for the leader's snapshot
    // The server rejected an append after entry `last`, so the leader has lowered its next index to `first`.
    ProbeRejected,
  };
  Kind kind = Kind::Overwritten;
  sim::TimeUs time_us = 0;
  std::uint64_t event = 0;
  raft::NodeId node;
  raft::Index first;
  raft::Index last;
  std::vector<raft::Entry> entries{};  // the last ones of those that are gone; empty from Compacted on

  bool is_loss() const { return kind < Kind::Compacted; }
};

struct History {
  std::vector<LeaderTerm> leaders;
  Records<LogChange> log_changes;

  // For a branch that shares the first `event` events.
  History until(std::uint64_t event) const;
};

// Writes a history by comparing a world with what it was one event earlier.
class HistoryWriter {
 public:
  // Takes `world` as the earlier one.
  void begin(const sim::World& world);
  // REQUIRES: since the last call of either function, `world` has taken exactly one step with events, its last one.
  void note(const sim::World& world, History& history);

 private:
  struct Server {
    raft::Index first;
    std::vector<raft::Entry> tail;  // the end of its log
    raft::Term leads;               // 0 if it does not
    bool is_down = false;
  };
  static void note_log(const sim::World& world, raft::NodeId node, Server& server, History* history);

  std::vector<Server> servers_;
};

}  // namespace raftarium::lab
