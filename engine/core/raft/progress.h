#pragma once
// A leader's view of its peers: how far each log matches, and what is in flight. Also the votes of an election.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/hash.h"
#include "raft/quorum.h"
#include "raft/raw_node.h"
#include "raft/types.h"

namespace raftarium::raft {

// Appends that one peer has not answered yet, oldest first. Limited in number and bytes. A ring that grows by
// doubling up to its capacity, so that idle peers cost nothing.
class Inflights {
 public:
  // `max_bytes`: 0 means no limit.
  Inflights(int capacity, std::uint64_t max_bytes) : capacity_(capacity), max_bytes_(max_bytes) {}

  // REQUIRES: !full(), and `last` is greater than in all earlier calls.
  void add(Index last, std::uint64_t bytes);
  // Frees everything that ends at or before `index`.
  void free_to(Index index);
  void reset();
  bool full() const { return count_ == capacity_ || (max_bytes_ != 0 && bytes_ >= max_bytes_); }
  int count() const { return count_; }
  int capacity() const { return capacity_; }
  void add_to(base::Hasher& hasher) const;

 private:
  struct Sent {
    Index last;
    std::uint64_t bytes = 0;
  };
  void grow();
  // REQUIRES: place < 2 * ring_.size().
  std::size_t wrapped(std::size_t place) const {
    return place < ring_.size() ? place : place - ring_.size();
  }

  int capacity_;
  std::uint64_t max_bytes_;
  std::uint64_t bytes_ = 0;
  std::size_t start_ = 0;
  int count_ = 0;
  std::vector<Sent> ring_;
};

// Invariant: match < next. Without pipelining, a peer that has lost its log takes `next` further back.
struct Progress {
  NodeId id;
  Index match;          // matchIndex: the highest entry known to be on the peer
  Index next;           // nextIndex: the next entry to send
  Index sent_commit{};  // the highest commit index that the peer was told (etcd-io/raft 138)
  ProgressState state = ProgressState::Probe;
  Index pending_snapshot{};  // in Snapshot: the index of the snapshot that was sent
  Index added_at;  // the entry that added it, if the caller named one; older snapshots mean another machine
  std::uint64_t heard = 0;  // number of the newest heartbeat that it answered (read_only.h)
  // With the fix "number_stays": the number of this stay in the configuration, unique within the leader's term, and the
  // newest heartbeat before it.
  std::uint64_t stay = 0;
  std::uint64_t heartbeat_before = 0;
  // With the fix "number_setbacks": how often a rejection has ended Replicate. It wraps.
  std::uint16_t setbacks = 0;
  bool recent_active = false;  // heard from since the last quorum check
  bool flow_paused = false;    // send no appends until it answers, only heartbeats
  bool is_learner = false;
  // Without DialectOption::Pipelining: requests with entries since the last news, and where the newest request ended.
  int unanswered = 0;
  Index sent_through{};
  Inflights inflights{1, 0};

  // Appends carry this number, and answers repeat it: the stay in the low bits, the setbacks above them.
  static constexpr std::uint64_t kSetback = std::uint64_t{1} << 48U;
  std::uint64_t stamp() const { return stay + setbacks * kSetback; }

  void become_probe();
  void become_replicate();
  void become_snapshot(Index index);

  void sent_entries(std::size_t count, std::uint64_t bytes);
  // Whether the peer could commit more if it were told `commit`.
  bool can_bump_commit(Index commit) const { return commit > sent_commit && sent_commit < next - 1; }

  // Notes that the peer's log matches up to `index`. Returns false if that was known.
  bool maybe_update(Index index);
  // Steps back after the peer rejected an append that follows `rejected`. It suggests `hint`, where the logs may
  // match. Returns false if the answer is out of date.
  bool maybe_decrease(Index rejected, Index hint);

  // sent_entries() without DialectOption::Pipelining, as in Figure 2: only replies move `next`.
  void sent_without_advancing(std::size_t count);
  // Without pipelining. Returns whether a success up to `index` confirms the guess that `next` is.
  bool end_probe_at(Index index);
  // Whether `prev` is the prevLogIndex of the newest request. A rejection for a stale term names 0.
  bool awaits_reply_about(Index prev) const {
    return prev + 1 == next && !prev.is_zero() && state != ProgressState::Snapshot;
  }
  // Call after lowering `next`.
  void probe_from_next();

  bool paused() const { return flow_paused || state == ProgressState::Snapshot; }

 private:
  void reset_state(ProgressState to);
};

// The configuration in force.
struct TrackerConfig {
  JointConfig voters;
  NodeSet learners;
  NodeSet learners_next;  // outgoing voters that become learners when the joint configuration is left
  bool auto_leave = false;

  ConfState conf_state() const;
  friend bool operator==(const TrackerConfig&, const TrackerConfig&) = default;
};
std::string describe(const TrackerConfig& config);  // "voters=(1 2)&&(1) learners=(3) autoleave"

using ProgressMap = std::vector<Progress>;  // sorted by id

class Tracker {
 public:
  Tracker(int max_inflight, std::uint64_t max_inflight_bytes)
      : max_inflight_(max_inflight), max_inflight_bytes_(max_inflight_bytes) {}

  TrackerConfig config;
  ProgressMap progress;

  Progress* find(NodeId id) { return find_in(progress, id); }
  const Progress* find(NodeId id) const { return find_in(progress, id); }
  static const Progress* find_in(const ProgressMap& map, NodeId id) {
    // Ids usually count from 1 without a gap.
    const std::uint64_t guess = id.value() - 1;
    if (guess < map.size() && map[guess].id == id) return &map[guess];
    return search(map, id);
  }
  static Progress* find_in(ProgressMap& map, NodeId id) {
    return const_cast<Progress*>(find_in(std::as_const(map), id));
  }

  Inflights new_inflights() const { return {max_inflight_, max_inflight_bytes_}; }

  // Whether a single voter decides alone.
  bool is_singleton() const { return config.voters.incoming.size() == 1 && !config.voters.joint(); }
  // The highest index that a quorum has reached.
  Index matched_by_majority() const;
  // Whether a quorum of voters was heard from since the last check.
  bool quorum_active() const;

  void reset_votes() { votes_.clear(); }
  // The first vote of each member counts (§5.2).
  void record_vote(NodeId id, bool granted);
  void forget_vote(NodeId id);
  std::optional<bool> vote_of(NodeId id) const;
  struct Tally {
    std::size_t granted = 0;
    std::size_t rejected = 0;
    VoteResult result = VoteResult::Pending;
  };
  Tally tally_votes() const;
  std::vector<NodeId> voted(bool granted) const;

 private:
  static const Progress* search(const ProgressMap& map, NodeId id);

  struct Vote {
    NodeId id;
    bool granted = false;
  };
  int max_inflight_;
  std::uint64_t max_inflight_bytes_;
  std::vector<Vote> votes_;
};

}  // namespace raftarium::raft
