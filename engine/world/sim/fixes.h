#pragma once
// Fixes: every change in how a world plays, with the scenario version that brought it. A world has the fixes of its
// version, so that a recorded run replays with the same digest for ever. The library's own are in raft/fixes.h.
//
// To add a fix, add its row, and guard its code with `config.has("its_name")`. The name is checked at compile time.

#include <algorithm>
#include <array>
#include <iterator>

#include "raft/fixes.h"

namespace raftarium::sim {

// NOLINTNEXTLINE(modernize-avoid-c-arrays): a new row must need no new size
inline constexpr raft::FixRow kWorldFixes[] = {
    // Experiments.
    {"settled_start", 8},  // `latency` waits for all disks to be idle, and `share` for the first leader
    {"stalls_count", 8},   // in `stability`, clients do not retry, and stalls are time without writes

    // The simulator.
    {"vote_file", 3},  // a simulated disk keeps term and vote in a second file, as a real one does
    // a new machine with a founder's id applies changes to the founders' configuration
    {"recall_former_self", 5},
    {"ordered_links", 2},  // links deliver in order by default
    {"streams_end", 3},    // a snapshot transfer ends if either end crashes, or if the receiver is removed
    {"delays_end", 3},     // a delayed message holds up others only until it arrives or its link is healed
    {"disk_faults_must_happen", 3},  // a scenario fails if a disk fault that it plans never happens
    {"compare_configurations", 5},  // a safety check: one entry leads all members to the same configuration
    {"separate_streams",
     7},  // each link, timer, disk, client and fault generator has its own random stream
    {"digest_without_text", 7},  // the digest covers what happened, and not the sentences about it
    {"log_starts_empty", 7},     // the first entry of a new cluster has index 1, as in the paper
    {"one_network", 7},          // `check` times packets and draws random faults as a world does
    {"one_lab_timeout", 8},      // in `check --lab`, a forced timeout starts one election, never two
    // set_link, set_disk and set_process keep the settings that they leave out
    {"partial_settings", 7},
    // a later sync time or latency replaces an earlier one, and a tick as in etcd follows the heartbeat
    {"one_value_per_quantity", 8},
    {"follower_is_member", 8},   // "follower" means a server of the configuration
    {"remove_failed_first", 8},  // by default, remove_server takes a server that is down or cut off
    {"prefer_under_load", 8},    // a preferred leader may lag by an election timeout
    {"recorded_times", 8},       // a recorded action whose step comes too early takes place at its time
    {"group_commit", 8},  // blocking storage syncs once for all the work that has queued up (sim/turns.cpp)
    {"store_commits", 8},  // with blocking storage, replies wait while the store syncs (sim/apply_queue.h)
    {"sessions_expire",
     8},                  // clients set kv::Command::since, so the retry of an expired session is refused
    {"check_causes", 8},  // the safety checks of sim/checkers_causes.cpp, and all of sim::kDurableFirst
};

// The library's rows, and then the world's.
inline constexpr auto kFixes = [] {
  std::array<raft::FixRow, std::size(raft::kFixes) + std::size(kWorldFixes)> rows{};
  std::ranges::copy(kWorldFixes, std::ranges::copy(raft::kFixes, rows.begin()).out);
  return rows;
}();

using Fix = raft::BasicFix<kFixes>;
using Fixes = raft::BasicFixes<kFixes>;

}  // namespace raftarium::sim
