#pragma once
// BasicMember::force_alone(): a new cluster of one member. Included by basic_member_inl.h.

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "member/basic_member.h"

namespace raftarium::member {

inline std::vector<raft::ConfChange> changes_to_sole_voter(const raft::ConfState& from, raft::NodeId id) {
  std::vector<raft::ConfChange> changes;
  if (!from.voters_outgoing.empty()) changes.emplace_back();  // leaves the joint configuration
  if (!raft::contains(from.voters, id))
    changes.push_back({.changes = {{raft::ConfChangeType::AddNode, id}}});
  for (const auto* others : {&from.voters, &from.learners, &from.learners_next}) {
    for (const raft::NodeId other : *others) {
      if (other != id) changes.push_back({.changes = {{raft::ConfChangeType::RemoveNode, other}}});
    }
  }
  return changes;
}

template <StateMachine M>
base::Status BasicMember<M>::force_alone() noexcept {
  if (syncing_) return base::Error{"force_alone: a sync is under way; call finish_sync() first"};
  if (!is_admitted())
    return base::Error{"force_alone: expected a member that has taken part, got a new one"};
  base::Status status = write_forced_log();
  crash();
  return status;
}

template <StateMachine M>
base::Status BasicMember<M>::write_forced_log() {
  // No predecessor is a member any more.
  if (config_.incarnation == raft::kAwaitsRemoval) set_incarnation({});
  Output known;  // apply all committed entries first, because they may change the voters
  settle(known);
  if (failure_ && is_guarded()) return *failure_;
  if (applied_ < node_->commit() && config_.fixes.has("sync_before_change"))
    return failure_.value_or(base::Error{"force_alone: committed entries still wait for the disk"});

  // The paper stores no commit index, and a joiner holds it back until it has caught up. A member that is alone
  // already would commit its whole log as the next leader, with any changes in it.
  const raft::ConfState committed = node_->conf_state();
  const bool is_joining = (config_.fixes.has("join_caught_up") && !committed.has(id())) ||
                          raft::epoch_at(applied_) < node_->incarnation();
  if (is_joining || !config_.dialect.has(raft::DialectOption::DurableCommit) ||
      changes_to_sole_voter(committed, id()).empty()) {
    const auto rest = storage_.entries(applied_ + 1, storage_.last_index() + 1, raft::kNoLimit);
    if (!apply_all(rest.entries, known)) return *failure_;
  }
  if (is_guarded() && options_.needs_admission) {
    if (auto status = admission_.begin_new_cluster(*disk_); !status) return status;
  }

  const raft::Term term = node_->term() + 1;
  raft::Index last = std::max(node_->commit(), applied_);
  std::vector<raft::Entry> entries;
  for (const raft::ConfChange& change : changes_to_sole_voter(node_->conf_state(), id()))
    entries.push_back({term, ++last, raft::EntryType::ConfChangeV2, raft::encode(change)});
  if (raft::epoch_at(last) < node_->incarnation()) return skip_predecessor(term);
  if (entries.empty() && node_->conf_state() == committed) return {};
  return storage_.save({.hard_state = {term, id(), last}, .entries = std::move(entries)});
}

// Every configuration before this machine's incarnation is its predecessor's, and it never campaigns
// in one of those. So its new cluster begins with a snapshot at that index.
template <StateMachine M>
base::Status BasicMember<M>::skip_predecessor(raft::Term term) {
  skip_to(raft::Index(node_->incarnation().value() - 1));
  raft::ConfState alone{.voters = {id()}};
  take_addresses({}, alone);
  alone.addresses = addresses_;
  auto snapshot = fill_snapshot({applied_, term, std::move(alone)}, machine_);
  if (!snapshot) return snapshot.error();
  return storage_.save({.hard_state = {term, id(), applied_},
                        .snapshot = std::make_shared<const raft::Snapshot>(std::move(*snapshot))});
}

}  // namespace raftarium::member
