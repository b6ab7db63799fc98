#pragma once
// WorldConfig: the initial state and the settings of a world.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "base/result.h"
#include "raft/bugs.h"
#include "raft/dialect.h"
#include "raft/types.h"
#include "sim/changed_rules.h"
#include "sim/command.h"
#include "sim/fixes.h"
#include "sim/names.h"
#include "sim/sites.h"
#include "sim/tails.h"

namespace raftarium::sim {

inline constexpr std::size_t kMaxMembers = 15;
// The shortest timer that a program can use, and long enough to simulate an hour with 15 members in about a minute.
inline constexpr TimeUs kMinTickUs = 1'000;
inline constexpr TimeUs kMaxTickUs = 1'000'000;
inline constexpr TimeUs kMaxJumpUs = 60'000'000;
inline constexpr TimeUs kMaxSyncUs = 60'000'000;
inline constexpr TimeUs kMaxStepUs = 60'000'000;       // of a step of a process, and of a stall
inline constexpr std::int64_t kMaxLoadClients = 1000;  // also the limit for keys
inline constexpr std::int64_t kMaxLoadRequests = 100'000;
inline constexpr std::int64_t kMaxLoadBytes = 256 << 20;  // of all values of one load
inline constexpr std::size_t kMaxLogEntries = 100;        // entries in a member's initial log
inline constexpr std::size_t kMaxRequests = 200'000;      // of all clients in a world
inline constexpr std::uint32_t kMaxStrikes = 10'000;      // still to come, of all nemeses in a world
inline constexpr std::int64_t kMaxMessagesInFlight = 20'000;
// Average number of entries per message in flight.
inline constexpr std::size_t kEntriesForEachMessage = 100;
inline constexpr std::int64_t kMaxDriftPpm = 9'000'000;  // ten times as fast

// The newest version of the scenario format. A world has the fixes of its version (sim/fixes.h), so that older
// scenarios, links and recordings play as before, to the last digest.
inline constexpr int kNewestVersion = 8;

// The setting `dialect`. Single options may depart from it.
enum class BaseDialect : std::uint8_t { Paper, Etcd };

struct WorldConfig {
  std::uint64_t seed = 1;
  std::size_t members = 5;  // 1 to kMaxMembers
  bool pre_vote = true;
  bool check_quorum = true;
  bool lease_reads = false;            // linearizable reads trust the leader's lease; needs check_quorum
  TimeUs tick_us = 10'000;             // kMinTickUs to kMaxTickUs
  int election_ticks = 15;             // > heartbeat_ticks; the shortest election timeout
  int election_max_ticks = 0;          // the longest, inclusive; 0: 2 * election_ticks - 1
  int heartbeat_ticks = 5;             // > 0
  TimeUs latency_min_us = 15'000;      // of every link, >= 0
  TimeUs latency_mean_us = 8'000;      // of the random part on top, >= 0
  std::uint32_t loss_per_million = 0;  // up to 1'000'000
  std::uint32_t duplicate_per_million = 0;  // up to 1'000'000: messages that are delivered twice
  // Up to 1'000'000: messages that also make an older one arrive again.
  std::uint32_t replay_per_million = 0;
  // Links deliver in order, like a TCP connection: a delayed message also delays those behind it.
  bool ordered_links = false;
  // Limit of messages in flight, 1 to kMaxMessagesInFlight. It also limits the messages sent in one millisecond, and
  // their entries in flight to kEntriesForEachMessage times as many (a single message may have more). Messages beyond
  // are lost, as from a full queue.
  std::int64_t max_messages_in_flight = 10'000;
  TimeUs request_timeout_us = 400'000;      // a client waits this long for an answer, then retries
  TimeUs request_deadline_us = 4'000'000;   // a client gives up after this long; up to a day
  bool client_failover = false;             // a request avoids a server at which it has timed out twice
  std::int64_t max_size_per_msg = 1 << 20;  // bytes of entries in one append; 0: a single entry
  int max_inflight_msgs = 256;              // > 0: unanswered appends to one follower
  // Bytes of unanswered appends to one follower, >= max_size_per_msg; 0: no limit.
  std::int64_t max_inflight_bytes = 0;
  std::int64_t max_uncommitted_size = 0;  // bytes; a leader refuses proposals beyond; 0: no limit
  TimeUs sync_min_us = 0;                 // of every disk, see DiskSettings
  TimeUs sync_mean_us = 0;                // both 0: a sync takes no time
  // Members do nothing else while their disk syncs, as in etcd: heartbeats are late and ticks are missed.
  bool blocking_storage = false;
  TimeUs step_us = 0;                   // of every process, see ProcessSettings
  std::uint32_t stall_per_million = 0;  // up to 1'000'000
  TimeUs stall_us = 0;
  std::int64_t wal_segment_bytes = 64 << 10;  // 4096 to 64 MiB
  std::int64_t snapshot_entries = 0;  // a member makes a snapshot after this many applied entries; 0: never
  std::int64_t snapshot_bytes = 0;    // or after this many bytes of them; 0: never
  std::int64_t snapshot_keep_entries = 0;  // entries that the log keeps behind a snapshot
  // A snapshot is sent in parts of this size, one after the other.
  std::int64_t snapshot_part_bytes = 1 << 16;
  // The first configuration contains all members except `spares`: `learners` as learners, the others as voters, at
  // least one of them. A spare runs and waits to be added.
  std::vector<raft::NodeId> learners{};
  std::vector<raft::NodeId> spares{};
  // Initial logs by member: the terms of the entries from first_index() on. None is known to be committed.
  // Members that are not listed have an empty log. All members start in the highest term of all logs. Each entry
  // writes "TERM.POSITION" to the key x.
  std::vector<std::vector<raft::Term>> logs{};
  raft::Bugs bugs{};  // of every member
  // Settings of single members: empty, or one item for each member, S1 first. Only settings that a member can have of
  // its own are used: pre_vote, check_quorum, lease_reads, ticks, limits, disk and snapshots.
  std::vector<WorldConfig> own{};
  int version = kNewestVersion;  // of the scenario format
  Names names{};                 // empty, or one name for each member; unused in `own`
  Sites sites{};                 // unused in `own`
  // Durations with tails (tail_of()). They replace the minimum and the jitter above, until an action sets other ones.
  TimeUs latency_median_us = 0;
  TimeUs latency_p99_us = 0;
  TimeUs sync_median_us = 0;
  TimeUs sync_p99_us = 0;
  // Of applying one write to the store. Writes are applied one after the other, and only replies wait for that.
  TimeUs apply_median_us = 0;
  TimeUs apply_p99_us = 0;
  int priority = 0;  // leadership moves to a voter of higher priority (preference.cpp)
  // Initial current terms by member, each at least the last term of its log. Empty: see `logs`.
  std::vector<raft::Term> terms{};
  // A new leader appends an empty entry. The paper's figures show leaders that do not.
  bool no_op_entry = true;
  BaseDialect base_dialect = BaseDialect::Etcd;   // change it with use_dialect()
  raft::Dialect dialect = raft::Dialect::etcd();  // the options in force
  // Null if there are none. They need the paper's dialect without options, and no bug switches.
  std::shared_ptr<const ChangedRules> changed_rules{};
  // Files do not store the last two. Tests take a fix out to show what it prevents.
  Fixes allowed_fixes = Fixes::all();
  bool hides_mistakes = false;  // World::mistakes() stays empty, because a student has to find the bug

  // The settings of `node`. A server that is added later has those of the cluster.
  const WorldConfig& of(raft::NodeId node) const {
    return own.empty() || node.value() > own.size() ? *this : own.at(node.value() - 1);
  }
  bool has(Fix fix) const { return version >= kFixes[fix.row()].since && allowed_fixes.has(fix); }
  bool uses(raft::DialectOption option) const { return dialect.has(option); }
  // Whether a leader without a no-op entry appends one when a read arrives. Otherwise the read waits for a write.
  bool has_no_op_on_demand() const {
    return !no_op_entry && (has("no_op_on_demand") || base_dialect == BaseDialect::Paper);
  }
  Fixes fixes() const { return Fixes::of_version(version) & allowed_fixes; }
  // An election starts between these two times after a member last heard from a leader, give or take a tick.
  TimeUs shortest_election_us() const { return election_ticks * tick_us; }
  TimeUs longest_election_us() const {
    return (election_max_ticks > 0 ? election_max_ticks + 1 : 2 * election_ticks) * tick_us;
  }
  Tail latency_tail() const {
    return tail_of(latency_median_us, latency_p99_us, latency_min_us + latency_mean_us);
  }
  Tail sync_tail() const { return tail_of(sync_median_us, sync_p99_us, sync_min_us + sync_mean_us); }
  Tail apply_tail() const { return tail_of(apply_median_us, apply_p99_us, 0); }
  // The median if there is one, otherwise the mean. The latency is that within a site.
  TimeUs usual_latency_us() const {
    return latency_median_us > 0 ? latency_median_us : latency_min_us + latency_mean_us;
  }
  TimeUs usual_sync_us() const { return sync_median_us > 0 ? sync_median_us : sync_min_us + sync_mean_us; }
  // The one-way time between the clients and a server. It has no random part.
  TimeUs client_latency_us(raft::NodeId node) const {
    const Tail tail = latency_tail();
    return (tail.is_set() ? tail.median_us : latency_min_us) + sites.distance_to_clients_us(node);
  }
  // The index of a new cluster's first entry.
  raft::Index first_index() const { return raft::Index(has("log_starts_empty") ? 1 : 2); }
};

// Sets all options of the dialect. A change of dialect also switches the extensions that go with it: PreVote,
// CheckQuorum and no-op entries are on in etcd's and off in the paper's. Lease reads keep CheckQuorum on.
void use_dialect(BaseDialect dialect, WorldConfig& config);

// Checks whether a world on simulated disks can be made from `config`. The error names the field, what was expected
// and what was found. Its place is "cluster".
base::Status check(const WorldConfig& config);

}  // namespace raftarium::sim
