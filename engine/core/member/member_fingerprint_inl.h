#pragma once
// The state of a BasicMember as one number, for searches. Included by basic_member_inl.h.

#include <cstdint>

#include "base/hash.h"
#include "member/basic_member.h"

namespace raftarium::member {

// Also takes messages that a member sends to itself, which raft::encode() refuses.
inline void add_response(const raft::Message& response, base::Hasher& hasher) {
  hasher.add(static_cast<std::uint64_t>(response.type), response.reject ? 1 : 0);
  hasher.add(response.to.value(), response.term.value());
  hasher.add(response.index.value(), response.log_term.value());
  hasher.add(response.commit.value(), response.commit_term.value());
  hasher.add(response.reject_hint.value(), response.context);
  hasher.add(response.epoch.value(), response.round);
  hasher.add(response.heartbeat ? 1 : 0);
}

inline void add_snapshot(const raft::Snapshot& snapshot, base::Hasher& hasher) {
  hasher.add(snapshot.index.value(), snapshot.term.value());
  hasher.add(snapshot.data.view());
}

// The state machine follows from the snapshot and the log.
template <StateMachine M>
std::uint64_t BasicMember<M>::fingerprint() const {
  base::Hasher hasher;
  hasher.add(id().value(), node_ ? node_->fingerprint() : 0);
  requests_.add_to(hasher);
  hasher.add(applied_.value(), ticks_);
  hasher.add(applied_bytes_, snapshot_tried_.value());
  hasher.add(joiner_waits_ ? 1 : 0, failure_ ? 1 : 0);
  if (offered_ != nullptr) add_snapshot(*offered_, hasher);

  const raft::HardState& durable = storage_.hard_state();
  hasher.add(durable.term.value(), durable.vote.value());
  hasher.add(durable.commit.value());
  add_snapshot(*storage_.snapshot().snapshot, hasher);
  const raft::Index last = storage_.last_index();
  for (raft::Index index = storage_.first_index(); index <= last; ++index) {
    hasher.add(index.value(), storage_.term(index).term.value());
  }

  hasher.add(syncing_ ? 1 : 0, unwritten_.size());
  for (const Write& write : writes_) {
    hasher.add(write.must_sync ? 1 : 0);
    if (write.snapshot) add_snapshot(*write.snapshot, hasher);
    for (const raft::Message& response : write.responses) add_response(response, hasher);
  }
  return hasher.digest();
}

}  // namespace raftarium::member
