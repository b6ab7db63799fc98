// Membership changes (§6; dissertation §4). As in etcd, a change takes effect when it is applied, and not when it is
// appended.

#include "raft/message.h"
#include "raft/reporter.h"

namespace raftarium::raft {

// One change at a time (dissertation §4.1). Two at once could make majorities that share no
// server: S1 and S2 of three, and S3, S4 and S5 of five.
bool Core::admits_change(const Entry& entry, Epoch proposed_in, Index pending) {
  const auto change = decode_conf_change(entry.data, entry.type);
  Refusal refusal = Refusal::BadConfChange;
  const bool is_valid = change && !adds_reserved_id(*change);
  if (is_valid)
    refusal = pending > log_.applied() ? Refusal::ConfChangePending : check_conf_change(*change);
  // A late copy of a change must not undo later ones, such as a removal after the member was added again.
  if (refusal == Refusal::None && !proposed_in.is_zero() && proposed_in < epoch_)
    refusal = Refusal::ConfChangeOutdated;
  const bool admits = refusal == Refusal::None || (is_valid && config_.disable_conf_change_validation);
  report(&Reporter::change_checked, entry, admits, refusal, pending);
  return admits;
}

Refusal Core::check_conf_change(const ConfChange& change) const {
  const bool joint = tracker_.config.voters.joint();
  const bool leaves = change.changes.empty();
  if (pending_conf_index_ > log_.applied()) return Refusal::ConfChangePending;
  if (joint && !leaves) return Refusal::MustLeaveJointFirst;
  if (!joint && leaves) return Refusal::NotInJoint;
  if (!leaves && leaves_no_voter(tracker_.config, change.changes)) return Refusal::NoVoterLeft;
  const auto adds = [this](const ConfChangeSingle& one) {
    return one.type != ConfChangeType::RemoveNode && tracker_.find(one.node) == nullptr;
  };
  const auto added =
      static_cast<std::size_t>(std::count_if(change.changes.begin(), change.changes.end(), adds));
  return tracker_.progress.size() + added > kMaxMembers ? Refusal::BadConfChange : Refusal::None;
}

ConfState Core::apply_conf_change(const ConfChange& change, Index at) {
  // With asynchronous writes, a snapshot can overtake the changes that it covers.
  const bool is_covered = log_.tail().has_snapshot() || (!at.is_zero() && at < log_.first_index());
  if (is_covered && config_.fixes.has("snapshot_fences_changes")) return tracker_.config.conf_state();
  const Changer changer(tracker_, log_.last_index());
  auto next = [&] {
    if (change.leave_joint()) return changer.leave_joint();
    const auto [joint, auto_leave] = change.enter_joint();
    return joint ? changer.enter_joint(auto_leave, change.changes) : changer.simple(change.changes);
  }();
  report(&Reporter::change_applied, change, static_cast<bool>(next));
  // Every member refuses the same change at the same index, so their configurations stay equal.
  if (!next) return tracker_.config.conf_state();
  for (Progress& peer : next->progress) {
    if (tracker_.find(peer.id) == nullptr) peer.added_at = at;
  }
  switch_to(std::move(*next), at.is_zero() ? log_.applying() : at);
  report(&Reporter::sent);
  return tracker_.config.conf_state();
}

// `at`: the index of the change or of the snapshot.
void Core::switch_to(Configured configured, Index at) {
  if (config_.fixes.has("incarnations")) epoch_ = epoch_at(at);
  for (Progress& peer : configured.progress) {
    if (tracker_.find(peer.id) != nullptr) continue;
    peer.stay = new_stay();
    peer.heartbeat_before = read_only_.last();
  }
  const TrackerConfig before = std::exchange(tracker_.config, std::move(configured.config));
  tracker_.progress = std::move(configured.progress);
  report(&Reporter::configuration_changed, before);

  const Progress* self = tracker_.find(id());
  is_joining_ = self == nullptr && config_.fixes.has("join_caught_up");
  farewell_ = Index();
  if (role_ != Role::Leader) return;
  if (self == nullptr || self->is_learner) {
    // A leader that was removed or demoted may lead until others can replace it, or step down now (dissertation
    // §4.2.2).
    if (config_.fixes.has("see_successors_through")) return begin_to_leave();
    if (config_.step_down_on_removal) leave();
    return;
  }
  if (maybe_commit()) {
    // A smaller quorum may commit more.
    release_held_reads();
    broadcast_append();
  } else {
    // New members hear of the leader at once.
    for (Progress& peer : tracker_.progress) {
      if (peer.id != id()) maybe_send_append(peer, false);
    }
  }
  if (lead_transferee_ != kNone && !tracker_.config.voters.contains(lead_transferee_)) abort_transfer();
  // If this member is now the only voter, waiting reads get no more answers that could confirm them.
  answer_confirmed_reads();
}

// Proposes to leave a joint configuration once it is applied. The proposal has no payload, so the limit for
// uncommitted entries never refuses it. A leader that is handing over refuses it, and abort_transfer() tries again
// (etcd 12136).
void Core::leave_joint_if_due() {
  const bool due = tracker_.config.auto_leave && log_.applied() >= pending_conf_index_;
  if (!due || role_ != Role::Leader) return;
  const Entry leave{.type = EntryType::ConfChangeV2};
  step({.type = MessageType::MsgProp, .from = id(), .entries = std::vector<Entry>{leave}});
}

// Appends an entry after the change. It arrives together with the news that the change is committed, and members
// store both. So once a majority holds this entry, it no longer needs the old leader.
void Core::begin_to_leave() {
  farewell_ = log_.last_index() + 1;
  report(&Reporter::leader_leaves);
  append_no_op();
  broadcast_append();
}

void Core::leave() {
  // Hand over to the first voter with a complete log, because it can win at once.
  NodeId heir;
  for (const Progress& peer : tracker_.progress) {
    const bool can_win = is_leaving() && !peer.is_learner && peer.match == log_.last_index();
    if (can_win && heir == kNone) heir = peer.id;
  }
  if (heir != kNone) send_timeout_now(heir);
  report(&Reporter::leader_left, heir);
  become_follower(term_, kNone);
}

// The indexes of the membership changes in (after, last]. Reads in pages, because the log may not fit into memory.
// Leaves out compacted entries: the caller has applied them, even if it has not reported that yet.
std::vector<Index> Core::conf_changes(Index after, Index last) const {
  std::vector<Index> changes;
  for (Index low = std::max(after + 1, log_.first_index()); low <= last;) {
    const auto page = log_.slice(low, last + 1, config_.max_committed_size_per_ready);
    CHECK(page.error == StorageError::None, describe(page.error), " from ", low);
    for (const Entry& entry : page.entries) {
      if (entry.type != EntryType::Normal) changes.push_back(entry.index);
    }
    low = page.entries.back().index + 1;
  }
  return changes;
}

bool Core::has_unfinished_change() const {
  return tracker_.config.voters.joint() || has_conf_changes(log_.applied(), log_.last_index());
}

// A member that forgot a committed change could need the vote of a member that has left.
bool Core::update_commit_to_store() {
  const Index before = commit_to_store_;
  const Index compacted = log_.first_index() - 1;
  if (log_.tail().has_snapshot()) commit_to_store_ = std::max(commit_to_store_, compacted);
  const auto changes =
      conf_changes(std::exchange(searched_for_changes_, log_.committed()), log_.committed());
  if (!changes.empty()) commit_to_store_ = changes.back();
  return commit_to_store_ > before;
}

// Elections while the configuration changes.

// Only a voter may campaign, and only in the newest configuration that it knows to be committed.
Refusal Core::check_candidacy() {
  if (!promotable()) return Refusal::NotPromotable;
  commit_superseded_changes();
  // Entries that were compacted before the apply thread has reported them may have been changes, too.
  if (log_.applied() + 1 < log_.first_index() || has_conf_changes(log_.applied(), log_.committed()))
    return Refusal::PendingConfChangeToApply;
  return Refusal::None;
}

bool Core::promotable() const {
  const Progress* self = tracker_.find(id());
  const bool is_predecessor = epoch_ < config_.incarnation || is_below_floor();
  return self != nullptr && !self->is_learner && !is_predecessor && !log_.tail().has_snapshot();
}

// A leader appends a membership change only after the one before is committed (dissertation §4.1). So a log with two
// changes proves that the first is committed. Usually the commit index arrives with the second, but a joiner holds it
// back (commit_while_joining), and a crash can come between storing the two. The member could then be elected in a
// configuration that no longer overlaps the newest one.
void Core::commit_superseded_changes() {
  const bool is_as_etcd = !config_.fixes.has("join_caught_up") && !config_.fixes.has("incarnations");
  if (is_as_etcd || config_.disable_conf_change_validation) return;
  const std::vector<Index> changes = conf_changes(log_.committed(), log_.last_index());
  if (changes.size() < 2) return;
  const Index superseded = changes[changes.size() - 2];
  log_.commit_to(superseded);
  report(&Reporter::committed, superseded);
}

// Whether a candidate will learn this member's term from its vote requests. With an outdated configuration they may not
// reach the candidate, and two members that need each other's votes could keep raising their terms forever.
bool Core::will_ask(const Message& request) const {
  if (!config_.fixes.has("see_successors_through")) return true;  // etcd assumes it
  return promotable() && tracker_.config.voters.contains(request.from) && request.epoch <= epoch_;
}

void Core::tell_committed(Message& message) const {
  if (!config_.fixes.has("see_successors_through")) return;
  message.commit = log_.committed();
  message.commit_term = log_.term_or_zero(message.commit);
}

// A configuration takes effect once it is committed. Normally only a leader announces that, but an outdated
// configuration can prevent that any leader is elected: a candidate then asks members that have left, or skips new
// ones. So voters tell each other what is committed. An entry that is committed in one term is committed in all later
// ones.
void Core::hear_committed(const Message& message) {
  const EntryId told{message.commit_term, message.commit};
  if (role_ == Role::Leader || told.index <= log_.committed() || !log_.matches(told)) return;
  if (is_joining_ && !joiner_accepts_commit(message)) return;
  const Index before = log_.committed();
  if (!has_conf_changes(before, told.index)) return;
  log_.commit_to(told.index);
  report(&Reporter::commit_heard, message.from, told, before);
  // Votes requested in one configuration do not count in another.
  if (role_ != Role::Follower) become_follower(term_, kNone);
}

// New members, and new machines with an old id.

// Whether its log may still lack entries that a predecessor has acknowledged.
bool Core::is_below_floor() const {
  return !vote_floor_.index.is_zero() && !Rules::is_up_to_date(log_.last_id(), vote_floor_);
}

// Only a leader knows how far a joiner has to catch up, so a joiner waits for one if it can. But there may never be one
// if a candidate needs its vote and has an older log: the joiner rejects it, and so has to campaign itself. If its id
// was used before, Config::incarnation and the request's epoch keep it out of its predecessor's place.
bool Core::joiner_accepts_commit(const Message& request) const {
  if (!config_.fixes.has("incarnations") || (!join_at_.is_zero() && request.commit >= join_at_))
    return true;
  return kVoteRequests.contains(request.type) && !request.epoch.is_zero() &&
         !Rules::is_up_to_date(last_log_entry(request), log_.last_id());
}

// A leader sends only to members of its configuration, so its epoch is beyond the entry that added this one. Going
// there in one step skips all earlier configurations in which a former member had this id. Without an epoch, the first
// commit index that it hears stays the aim, because a busy leader may always be ahead.
Index Core::commit_while_joining(const Message& request) {
  Index leader_commit = request.commit;
  Index matched = last_new_index(request);
  if (request.type == MessageType::MsgHeartbeat) {
    leader_commit = std::max(request.commit, request.reject_hint);
    // Without Config::incarnation, a predecessor may have acknowledged these entries. But a log that ends in the
    // leader's term is a prefix of the leader's.
    matched = log_.last_id().term == term_ || !config_.fixes.has("incarnations") ? request.commit : Index();
  } else if (!log_.matches(prev_log_entry(request))) {
    return leader_commit;  // the request fails the consistency check
  }
  if (!request.epoch.is_zero()) {
    join_at_ = std::max(join_at_, Index(request.epoch.value() - 1));
  } else if (join_at_.is_zero()) {
    join_at_ = leader_commit;
  }
  const Index commit = std::min(leader_commit, matched);
  if (commit < join_at_) return Index();
  join_at_ = Index();
  return commit;
}

// Whether the request was sent before the member was removed and added again.
bool Core::is_of_earlier_stay(const Message& reply, const Progress& peer) const {
  return config_.fixes.has("number_stays") && reply.context > kNeedsNoAnswer &&
         (reply.context - peer.stay) % Progress::kSetback != 0;
}

bool Core::is_for_predecessor(const Message& message) const {
  return message.epoch < config_.incarnation && !message.epoch.is_zero() &&
         message.type != MessageType::MsgProp;
}

}  // namespace raftarium::raft
