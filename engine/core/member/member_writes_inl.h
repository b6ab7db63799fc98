#pragma once
// The functions of BasicMember that write to its log and wait for syncs. Included by basic_member_inl.h.

#include <algorithm>
#include <utility>
#include <vector>

#include "base/assertion.h"
#include "member/basic_member.h"

namespace raftarium::member {

// Writes to the disk now. The answers wait until the owner has synced the write, unless it changes only the commit
// index.
template <StateMachine M>
bool BasicMember<M>::write(raft::Message& work, bool must_sync) {
  storage::Save save = what_to_save(work, must_sync);
  if (auto status = storage_.append(save); !status) {
    if (!storage_.failed() && storage_.no_room()) return false;
    fail(status.error());
    return true;
  }
  // Otherwise even a restart without a power failure would forget the commit index.
  save.must_sync = save.must_sync || storage_.wal().has_unnamed_segment();
  writes_.push_back(
      {storage_.wal().last_save(), save.must_sync, std::move(work.snapshot), std::move(work.responses)});
  release_writes();
  return true;
}

// Lets a write take the place of the one before it. Of the responses of one type to one member, only the newest stays.
// To a peer, that is like a lost message. To the core, the newer one says more, unless the older one confirms a commit
// index. REQUIRES: `newer` has a snapshot, which replaces the whole log, or neither has entries or a snapshot.
inline void absorb(raft::Message& newer, raft::Message older) {
  if (newer.term.is_zero()) {
    newer.term = older.term;
    newer.vote = older.vote;
    newer.commit = older.commit;
  }
  std::vector<raft::Message> responses = older.responses.take();
  if (newer.snapshot != nullptr) {
    // The older write's entries will never be durable, so nothing may acknowledge them.
    std::erase_if(responses,
                  [](const raft::Message& response) { return response.from != raft::kAppendThread; });
    for (raft::Message& response : responses) {
      response.snapshot = nullptr;
      response.index = raft::Index();
    }
  }
  for (raft::Message& response : newer.responses.take()) {
    std::erase_if(responses, [&](const raft::Message& before) {
      const bool confirms_commit = before.from == raft::kAppendThread && before.commit > response.commit;
      return before.type == response.type && before.to == response.to && !confirms_commit;
    });
    responses.push_back(std::move(response));
  }
  newer.responses = std::move(responses);
}

template <StateMachine M>
void BasicMember<M>::write_or_wait(raft::Message work, bool must_sync) {
  if (unwritten_.empty() && write(work, must_sync)) return;
  // For as long as the disk is full, each heartbeat can bring another reply, each election another term, and each
  // snapshot of the leader another copy of the state.
  const auto is_bare = [](const raft::Message& write) { return write.entries.empty() && !write.snapshot; };
  while (!unwritten_.empty() &&
         (work.snapshot != nullptr || (is_bare(unwritten_.back().work) && is_bare(work)))) {
    must_sync = must_sync || unwritten_.back().must_sync;
    absorb(work, std::move(unwritten_.back().work));
    unwritten_.pop_back();
  }
  unwritten_.push_back({std::move(work), must_sync});
}

// Returns whether anything was written.
template <StateMachine M>
bool BasicMember<M>::write_waiting() {
  std::size_t done = 0;
  while (done < unwritten_.size() && !failure_ && write(unwritten_[done].work, unwritten_[done].must_sync))
    ++done;
  unwritten_.erase(unwritten_.begin(), unwritten_.begin() + static_cast<std::ptrdiff_t>(done));
  return done > 0;
}

// Releases the answers of the oldest writes that are durable or need no sync.
template <StateMachine M>
void BasicMember<M>::release_writes() {
  const raft::Index applied_before = applied_;
  std::size_t done = 0;
  for (; done < writes_.size(); ++done) {
    Write& write = writes_[done];
    if (write.must_sync && write.save > storage_.wal().durable_save()) break;
    if (write.snapshot != nullptr) {
      const bool newest = received_ && received_index_ == write.snapshot->index;
      auto machine = newest ? base::Result<M>(std::move(*received_)) : restore(*write.snapshot);
      if (!machine) return fail(machine.error());
      cache_machine(write.snapshot->data, *machine);
      machine_ = std::move(*machine);
      applied_ = write.snapshot->index;
      if (newest) received_.reset();
      addresses_ = write.snapshot->conf_state.addresses;
      applied_bytes_ = 0;
      guards_.sessions = {};
      requests_.restored(write.snapshot->index, machine_);
    }
    report_durable(write);
    for (raft::Message& response : write.responses.take()) {
      if (response.to == id()) {
        node_->step(response);
      } else {
        answers_.push_back(std::move(response));
      }
    }
  }
  writes_.erase(writes_.begin(), writes_.begin() + static_cast<std::ptrdiff_t>(done));
  // One sync can cover many snapshots of the leader. After an error, the next snapshot tries again.
  if (applied_ != applied_before && is_guarded() && !options_.snapshot.beside)
    static_cast<void>(storage_.remove_old_files());
}

template <StateMachine M>
storage::Wal::SyncTicket BasicMember<M>::begin_sync() {
  RAFTARIUM_CHECK(wants_sync(), "there is nothing to sync");
  syncing_ = true;
  storage::Wal::SyncTicket ticket = storage_.begin_sync();
  if (is_guarded()) {
    if (!ticket.receipt) ticket.receipt = std::make_shared<storage::Wal::SyncTicket::Receipt>();
    ticket.own_disk = disk_;
    guards_.open_sync = ticket.receipt;
  }
  return ticket;
}

template <StateMachine M>
void BasicMember<M>::finish_sync(const storage::Wal::SyncTicket& ticket,
                                 const base::Status& result) noexcept {
  if (is_guarded() && (!syncing_ || ticket.receipt != guards_.open_sync || !keeps_disk())) return;
  RAFTARIUM_CHECK(syncing_, "no sync is under way");
  syncing_ = false;
  if (auto status = storage_.finish_sync(ticket, result); !status) return fail(status.error());
  release_writes();
}

template <StateMachine M>
void BasicMember<M>::sync_now() {
  if (!wants_sync()) return;
  const storage::Wal::SyncTicket ticket = begin_sync();
  finish_sync(ticket, ticket.run(*disk_));
}

template <StateMachine M>
void BasicMember<M>::settle(Output& output) {
  for (pump(output); wants_sync(); pump(output)) sync_now();
}

}  // namespace raftarium::member
