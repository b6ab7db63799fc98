#pragma once
// Mechanisms: the progress of reads, leases, snapshot transfers and syncs, taken from the engine's own state.

#include <bitset>
#include <cstdint>
#include <vector>

#include "lab/timeline/timeline.h"
#include "member/requests.h"
#include "raft/inspection.h"

namespace raftarium::viz {

// A client's read on the server that serves it.
struct ReadView {
  enum class Phase : std::uint8_t {
    NeedsIndex,  // the leader has not opened a round for it yet
    Confirming,  // the leader collects heartbeat replies from a majority
    Applying,    // confirmed; the server has not applied `index` yet
    Answered,    // the value is on its way to the client, or has just arrived
  };
  std::uint64_t request = 0;  // RequestView::id
  member::ReadMode mode = member::ReadMode::Linearizable;
  Phase phase = Phase::NeedsIndex;
  raft::Index index;  // the read index; 0 until this server knows it
  bool by_lease = false;
  bool is_of_load = false;
  std::bitset<64> confirmed{};  // by id: who has confirmed this server's leadership for the read
};
inline constexpr std::size_t kReadsShown = 8;  // for each server

// By the leader's own clock, converted to the world's time.
struct LeaseView {
  std::int64_t left_us = 0;  // 0: it has no lease now
  std::int64_t length_us = 0;
  float share_left() const {
    return length_us > 0 ? static_cast<float>(left_us) / static_cast<float>(length_us) : 0;
  }
};

// Of a leader with CheckQuorum that cannot get replies from a majority. It holds while the faults stay as they are.
struct StepDownCountdown {
  std::bitset<64> replying;  // by id, with the leader
  std::int64_t left_us = 0;  // until the first check that finds no majority, which may not be the next one
  bool may_be_sooner = false;  // the next check passes only if a reply that is not sent yet comes in time
};

struct SnapshotTransfer {
  raft::NodeId from;
  raft::Index index;                 // the last entry that the snapshot covers
  std::uint64_t received_bytes = 0;  // grows while a part travels
  std::uint64_t total_bytes = 0;     // both 0 once it has arrived
  double share = 0;                  // 0..1; 1: it has arrived, and is installed after the sync
};

struct Frame;
// Whether something happened so shortly before the frame that the stage still shows it. A count would otherwise
// disappear at the very moment at which it is complete.
bool is_recent(const Frame& frame, std::int64_t time_us);
// Why a vote or pre-vote was rejected, which its reply does not say. None if the frame has forgotten it.
raft::Refusal reason_of_rejection(const Frame& frame, const raft::Message& reply, std::int64_t sent_by_us);
// REQUIRES: the frame has the members, links, messages and requests of the timeline's present moment.
void add_mechanisms(const lab::Timeline& timeline, Frame& frame);

}  // namespace raftarium::viz
