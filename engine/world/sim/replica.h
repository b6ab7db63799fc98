#pragma once
// Replica: a member in its world, with its machine, process, clock and queues.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "member/machine.h"
#include "sim/agenda.h"
#include "sim/command.h"
#include "sim/streams.h"
#include "sim/tails.h"

namespace raftarium::sim {

enum class ProcessState : std::uint8_t { Running, Crashed, Paused };

struct Replica {
  member::Machine machine;
  ProcessState process = ProcessState::Running;
  // Arriving work queues up, because the process is slow or has not caught up yet.
  bool takes_turns = false;
  TimeUs next_tick_us = 0;
  // Incremented when the clock starts, so that ticks of an earlier life are ignored.
  std::uint64_t life = 0;
  std::vector<std::uint64_t> held{};  // messages that arrived while it was paused, in order
  std::uint64_t start = 1;            // number of its current process: 1, and one more with each restart
  std::int64_t drift_ppm = 0;
  TimeUs tick_period_us = 0;  // REQUIRES: !stands_still()
  DiskSettings disk{};
  Tail sync_tail{};  // if it is set, it replaces the sync times of `disk`
  std::string stopped_by{};
  struct Sync {
    storage::Wal::SyncTicket ticket;
    TimeUs ends_us = 0;
    bool is_torn = false;  // it ends with a power failure
  };
  std::optional<Sync> sync{};  // under way
  bool tears_next_write = false;
  bool settled = false;  // the last tick had nothing to do, and nothing has arrived since
  ProcessSettings pace{};
  std::vector<Due> waiting{};  // queued work, in order of arrival; the process is working on the first
  std::uint64_t turn = 0;      // number of turns begun, so that an interrupted one is ignored
  struct Streams {
    Stream clock;
    Stream sync;
    Stream crash;
    Stream process;
  };
  Streams streams{};
  member::Member& member() { return machine.member(); }
  const member::Member& member() const { return machine.member(); }
  bool stands_still() const { return drift_ppm <= -1'000'000; }
  bool blocks = false;                  // it does nothing else while its disk syncs
  std::size_t group_left = 0;           // items of `waiting` that are taken before the next sync begins
  std::vector<raft::Message> unsent{};  // a follower's messages that leave after their group's sync
  bool has_new_settings = false;        // its next start must read them
  struct SettingsAction {
    std::uint32_t number = 0;
    bool is_rolling = false;
  };
  std::vector<SettingsAction> settings_actions{};  // the actions that these new settings come from
  std::vector<raft::NodeId> stale_pre_votes{};     // see World::stale_pre_votes()
  bool was_wiped_to_join = false;
  raft::Epoch next_incarnation{};  // for a machine that replaces this one
  bool is_member = false;          // of the newest configuration that any server has applied
  bool is_relied_on = false;       // a machine has run with this id since the id was last added
  std::uint64_t timer_starts = 0;  // the last raft::ElectionTimer::starts that was seen
  TimeUs timer_lag_us = 0;         // see World::timer_lag_us()
  bool waits_for_disk() const { return blocks && sync.has_value(); }
};

}  // namespace raftarium::sim
