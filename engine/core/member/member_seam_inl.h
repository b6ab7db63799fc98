#pragma once
// Where bug switches and changed rules enter the Ready loop, and where it reports its decisions. Included by
// basic_member_inl.h.

#include <algorithm>
#include <utility>

#include "member/basic_member.h"
#include "member/ruled_restart.h"
#include "raft/decision.h"

namespace raftarium::member {

inline bool grants_vote(const raft::Message& response) {
  return response.type == raft::MessageType::MsgVoteResp && !response.reject;
}

// currentTerm, votedFor and the log go to the disk. A server that forgot its vote in a restart could vote again in the
// same term, and elect a second leader (§5.2).
template <StateMachine M>
inline storage::Save BasicMember<M>::what_to_save(raft::Message& work, bool must_sync) {
  storage::Save save = storage::save_of(work);
  save.must_sync = must_sync || work.snapshot != nullptr;
  if (config_.bugs.contains(raft::Bug::VoteNotPersisted)) {
    const raft::NodeId vote = std::exchange(save.hard_state.vote, raft::kNone);
    if (vote != raft::kNone && std::ranges::any_of(work.responses, grants_vote))
      report({.bug = raft::Bug::VoteNotPersisted, .other = vote, .seen_term = save.hard_state.term});
  }
  if (config_.bugs.contains(raft::Bug::AckBeforeSync)) reply_before_sync(save, work);
  return save;
}

template <StateMachine M>
void BasicMember<M>::reply_before_sync(const storage::Save& save, raft::Message& work) {
  const bool is_early = save.must_sync || !writes_.empty();
  std::vector<raft::Message> own;
  for (raft::Message& response : work.responses.take()) {
    const bool acknowledges = response.type == raft::MessageType::MsgAppResp && !response.reject &&
                              (response.index > storage_.last_index() || !save.entries.empty());
    if (is_early && response.to != id() && (acknowledges || grants_vote(response))) {
      report({.bug = raft::Bug::AckBeforeSync,
              .peer = response.to,
              .message_type = response.type,
              .entry = {raft::Term(), response.index}});
    }
    constexpr raft::MessageTypes kUnaffected{raft::MessageType::MsgVote,
                                             raft::MessageType::MsgHeartbeatResp};
    (response.to == id() || kUnaffected.contains(response.type) ? own : answers_)
        .push_back(std::move(response));
  }
  work.responses = std::move(own);
}

// All that was saved survives a restart, unless a changed rule says otherwise.
template <StateMachine M>
base::Status BasicMember<M>::keep_persistent_state() {
  if (config_.hook == nullptr) return {};
  const auto rulings = restart_as_ruled(*config_.hook, commit_at_crash_, options_.wal, *disk_, storage_);
  if (!rulings) return rulings.error();
  const raft::Term term = storage_.hard_state().term;
  for (const raft::Ruling& ruling : *rulings) {
    if (recorder_.wants_decisions()) recorder_.decided({.node = id(), .term = term, .ruling = ruling});
    if (ruling.differs()) recorder_.mistaken({.node = id(), .term = term, .ruling = ruling});
  }
  return {};
}

template <StateMachine M>
bool BasicMember<M>::knows_commit() const {
  if (config_.bugs.contains(raft::Bug::ReadBeforeCommit)) return true;
  return node_->term_of(node_->commit()).term == node_->term();
}

// raft::Bug::AppliedIndexApart (etcd 13766): saves an applied index without the change of its entry, like a store
// that stores the index separately. The next snapshot contains the change again.
template <StateMachine M>
inline void BasicMember<M>::before_apply(raft::Index index, Output& output) {
  if (!config_.bugs.contains(raft::Bug::AppliedIndexApart) || !snapshot_due(index)) return;
  M saved = machine_;
  member::skip_to(saved, index.value());
  if (save_snapshot(index, saved, output))
    report({.bug = raft::Bug::AppliedIndexApart, .entry = {raft::Term(), index}});
}

template <StateMachine M>
inline void BasicMember<M>::report_durable(const Write& write) {
  if (!recorder_.wants_decisions() || !write.must_sync) return;
  decide({.rule = raft::Rule::Persist, .holds = {true}, .values = {node_->term(), storage_.last_index()}});
}

template <StateMachine M>
void BasicMember<M>::report_lease_read() {
  if (config_.bugs.any() && node_->term_of(node_->commit()).term != node_->term())
    report({.bug = raft::Bug::ReadBeforeCommit});
  if (recorder_.wants_decisions()) decide({.rule = raft::Rule::LeaseRead, .values = {node_->commit()}});
}

template <StateMachine M>
void BasicMember<M>::report(raft::Mistake mistake) {
  mistake.node = id();
  mistake.term = node_->term();
  recorder_.mistaken(mistake);
}

template <StateMachine M>
void BasicMember<M>::decide(raft::Decision decision) {
  decision.taken = true;
  decision.node = id();
  decision.term = node_->term();
  recorder_.decided(decision);
}

}  // namespace raftarium::member
