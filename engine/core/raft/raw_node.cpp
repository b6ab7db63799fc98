#include "raft/raw_node.h"

#include <algorithm>
#include <array>

#include "base/check.h"
#include "base/text.h"
#include "raft/message.h"
#include "raft/reporter.h"

namespace raftarium::raft {

namespace {

bool changes_configuration(const Entries& entries) {
  return std::any_of(entries.begin(), entries.end(),
                     [](const Entry& entry) { return entry.type != EntryType::Normal; });
}

bool is_proposable(const ConfChange& change) {
  if (!change.is_encodable() || adds_reserved_id(change)) return false;
  // In the log, the id 0 marks a cancelled change, as in etcd. So this one would commit and add nobody.
  for (const ConfChangeSingle& one : change.changes) {
    const bool adds = one.type == ConfChangeType::AddNode || one.type == ConfChangeType::AddLearnerNode;
    if (adds && one.node == kNone) return false;
  }
  return true;
}

}  // namespace

const char* describe(Role role) {
  static constexpr std::array kNames{"StateFollower", "StateCandidate", "StateLeader", "StatePreCandidate"};
  return kNames.at(static_cast<std::size_t>(role));
}

const char* describe(ProgressState state) {
  static constexpr std::array kNames{"StateProbe", "StateReplicate", "StateSnapshot"};
  return kNames.at(static_cast<std::size_t>(state));
}

const char* describe(Refusal refusal) {
  static constexpr std::array kTexts{
      "accepted",
      "there is no leader",
      "leadership is being handed over",
      "too much is uncommitted already",
      "forwarding proposals is switched off",
      "this member is not in the configuration",
      "an earlier configuration change is not applied yet",
      "the joint configuration must be left first",
      "there is no joint configuration to leave",
      "its log is not up to date",
      "it has already voted in this term",
      "it heard from a leader recently",
      "only voters can campaign",
      "a committed configuration change is not applied yet",
      "the message has an older term",
      "the previous entry is missing or has another term",
      "the leader has not committed in its term yet",
      "the sender is not tracked",
      "the configuration change cannot be read or applied",
      "the commit index is beyond the end of this log: entries were lost",
      "the index is too large",
      "no voter would be left",
      "the message is malformed",
      "the command cannot be decoded",
      "only the leader accepts a command without a session",
      "the snapshot's file is missing or incomplete",
      "the command is too large",
      "it was meant for an earlier machine with this id",
      "the configuration has changed since this change was proposed",
      "it is not the leader",
      "it is from a member of another cluster",
      "it is addressed to another member",
      "this member is new, and the others have not admitted it yet",
      "the majority would depend on new voters that do not answer; start them first",
      "this member has stopped",
      "this client has used this sequence number for another command; draw client ids at random",
      "this client has used a higher sequence number, so only an earlier attempt can have taken effect",
      "the session may have expired, so only an earlier attempt can have taken effect; give each new "
      "command `since`, an index that was applied before its first attempt",
      "this client has used this sequence number, but this member cannot tell for which command; ask another",
      "the voters that answer would not be a majority after this change; start or remove the others first",
  };
  return kTexts.at(static_cast<std::size_t>(refusal));
}

const char* describe(Event::Kind kind) {
  static constexpr std::array kNames{"became follower",  "became pre-candidate",
                                     "became candidate", "became leader",
                                     "election timeout", "campaign refused",
                                     "vote cast",        "vote refused",
                                     "vote received",    "quorum lost",
                                     "higher term seen", "message ignored",
                                     "entries appended", "log truncated",
                                     "append rejected",  "probe back",
                                     "commit advanced",  "configuration changed",
                                     "snapshot sent",    "snapshot restored",
                                     "proposal refused", "configuration change refused",
                                     "read held",        "read ready",
                                     "transfer started", "transfer aborted",
                                     "leader leaves",    "leader left"};
  return kNames.at(static_cast<std::size_t>(kind));
}

std::string describe(const ProgressView& p) {
  base::TextBuilder out;
  out << describe(p.state) << " match=" << p.match << " next=" << p.next;
  if (p.is_learner) out << " learner";
  if (p.flow_paused || p.state == ProgressState::Snapshot) out << " paused";
  if (!p.pending_snapshot.is_zero()) out << " pendingSnap=" << p.pending_snapshot;
  if (!p.recent_active) out << " inactive";
  if (p.inflight > 0) {
    out << " inflight=" << p.inflight;
    if (p.inflight_full) out << "[full]";
  }
  return out.take();
}

void Observer::sent(const Message&) {}
void Observer::received(const Message&) {}
void Observer::trace(const TracePoint&) {}
void Observer::mistaken(const Mistake&) {}
void Observer::decided(const Decision&) {}

base::Result<RawNode> RawNode::create(const Config& config, const Storage& storage, Observer* observer) {
  auto raft = Core::create(config, storage, observer);
  if (!raft) return raft.error();
  return RawNode(std::move(*raft));
}

RawNode::RawNode(std::unique_ptr<Core> raft)
    : raft_(std::move(raft)), previous_soft_(raft_->soft_state()), previous_hard_(raft_->hard_state()) {}

RawNode::RawNode(const RawNode& other)
    : raft_(other.raft_->clone()),
      previous_soft_(other.previous_soft_),
      previous_hard_(other.previous_hard_),
      advance_(other.advance_) {}

RawNode& RawNode::operator=(const RawNode& other) {
  if (this != &other) *this = RawNode(other);
  return *this;
}

RawNode::RawNode(RawNode&& other) noexcept = default;
RawNode& RawNode::operator=(RawNode&& other) noexcept = default;
RawNode::~RawNode() = default;

void RawNode::rebind(const Storage& storage, Observer* observer) { raft_->rebind(storage, observer); }

void RawNode::set_hook(std::shared_ptr<const RuleHook> hook) {
  CHECK(hook == nullptr || raft_->config().dialect == Dialect::paper(),
        "a hook needs the paper's dialect, without options");
  raft_->set_hook(std::move(hook));
}

base::Status RawNode::bootstrap(const std::vector<NodeId>& peers) {
  if (peers.empty()) return base::Error{"bootstrap: expected at least one peer, got none"};
  if (std::any_of(peers.begin(), peers.end(), is_storage_thread))
    return base::Error{"bootstrap: a peer's id is reserved for a storage thread"};
  if (!raft_->log().last_index().is_zero()) {
    return base::Error{"bootstrap: expected an empty log, got entries up to " +
                       std::to_string(raft_->log().last_index().value())};
  }
  previous_hard_ = {};
  raft_->bootstrap(peers);
  return {};
}

bool RawNode::tick() { return raft_->tick(); }

Refusal RawNode::campaign() { return raft_->guards_lease() ? Refusal::LeaderLease : time_out(); }

Refusal RawNode::time_out() { return raft_->step({.type = MessageType::MsgHup, .from = id()}); }

Refusal RawNode::propose(base::Bytes data) { return raft_->propose({&data, 1}); }

Refusal RawNode::propose(std::vector<base::Bytes> batch) { return propose(std::span(batch)); }

Refusal RawNode::propose(std::span<base::Bytes> batch) {
  if (batch.empty()) return Refusal::None;
  return raft_->propose(batch);
}

Refusal RawNode::check_conf_change(const ConfChange& change) const {
  if (!is_proposable(change)) return Refusal::BadConfChange;
  const Refusal refusal = raft_->check_conf_change(change);
  return refusal != Refusal::None ? refusal : raft_->may_propose();
}

Refusal RawNode::propose_conf_change(const ConfChange& change) {
  if (!is_proposable(change)) return Refusal::BadConfChange;
  if (role() == Role::Leader && !raft_->config().disable_conf_change_validation) {
    // Refuse the change here instead of silently turning it into a no-op (etcd-io/raft 80, 354).
    if (const Refusal refusal = raft_->check_conf_change(change); refusal != Refusal::None) {
      raft_->report(&Reporter::change_refused, refusal);
      return refusal;
    }
  }
  Entry entry;
  entry.type = change.v1 ? EntryType::ConfChange : EntryType::ConfChangeV2;
  entry.data = encode(change);
  return raft_->step({.type = MessageType::MsgProp,
                      .from = id(),
                      .entries = std::vector<Entry>{entry},
                      .epoch = raft_->config().fixes.has("change_once") ? epoch_at(commit()) : Epoch()});
}

ConfState RawNode::apply_conf_change(const ConfChange& change, Index at) {
  return raft_->apply_conf_change(change, at);
}
Index RawNode::added_at(NodeId peer) const {
  const Progress* progress = raft_->tracker().find(peer);
  return progress == nullptr ? Index() : progress->added_at;
}
Epoch RawNode::epoch() const { return raft_->newest_epoch(); }
Epoch RawNode::incarnation() const { return raft_->config().incarnation; }
void RawNode::set_incarnation(Epoch incarnation) { raft_->set_incarnation(incarnation); }
void RawNode::set_vote_floor(EntryId last) { raft_->set_vote_floor(last); }
Epoch RawNode::incarnation_for(NodeId peer) const {
  const Progress* progress = raft_->tracker().find(peer);
  if (progress == nullptr) return raft_->epoch();
  return progress->added_at.is_zero() ? Epoch() : epoch_at(progress->added_at);
}

Refusal RawNode::step(const Message& message) {
  if (is_storage_thread(message.from)) return raft_->step(message);
  if (is_local(message.type) || message.type == MessageType::MsgAdmission) [[unlikely]]
    return Refusal::UnknownPeer;
  if (mistake_in(message) != nullptr) [[unlikely]] {
    raft_->ignore(message, Refusal::Malformed);
    return Refusal::Malformed;
  }
  // Members do not send these to themselves, so such a message was misrouted.
  if (message.from == id() && kLeaderRequests.contains(message.type)) return Refusal::UnknownPeer;
  if (!raft_->config().incarnation.is_zero() && raft_->is_for_predecessor(message)) [[unlikely]] {
    raft_->ignore(message, Refusal::OtherIncarnation);
    return Refusal::OtherIncarnation;
  }
  if (is_response(message.type) && raft_->tracker().find(message.from) == nullptr) {
    raft_->report(&Reporter::unknown_peer, message.from);
    return Refusal::UnknownPeer;
  }
  if (Observer* observer = raft_->observer(); observer != nullptr) observer->received(message);
  return raft_->step(message);
}

Refusal RawNode::read_index(std::uint64_t context) {
  return raft_->step({.type = MessageType::MsgReadIndex, .from = id(), .context = context});
}

bool RawNode::has_lease() const { return raft_->has_lease(); }

void RawNode::transfer_leadership(NodeId transferee) {
  raft_->step({.type = MessageType::MsgTransferLeader, .from = transferee});
}

Refusal RawNode::forget_leader() {
  return raft_->step({.type = MessageType::MsgForgetLeader, .from = id()});
}

void RawNode::report_unreachable(NodeId peer) {
  raft_->step({.type = MessageType::MsgUnreachable, .from = peer});
}

void RawNode::report_snapshot(NodeId peer, bool ok) {
  raft_->step({.type = MessageType::MsgSnapStatus, .reject = !ok, .from = peer});
}

bool RawNode::has_ready() const {
  const Core& raft = *raft_;
  const RaftLog& log = raft.log();
  if (!raft.messages().empty() || !raft.messages_after_append().empty() || raft.has_due()) return true;
  if (log.tail().has_next_entries()) return true;
  if (log.tail().has_next_snapshot()) [[unlikely]]
    return true;
  if (log.has_next_committed(!raft.config().async_storage_writes)) return true;
  if (!raft.read_states().empty() || raft.soft_state() != previous_soft_) [[unlikely]]
    return true;
  const HardState hard = raft.hard_state();
  return hard != previous_hard_ && !hard.is_empty();
}

Ready RawNode::ready() {
  Ready ready;
  this->ready(ready);
  return ready;
}

void RawNode::ready(Ready& ready) {
  const bool async = raft_->config().async_storage_writes;
  CHECK(async || !advance_.due, "ready() before the last Ready was advanced");
  if (raft_->has_due()) raft_->send_due();
  raft_->report(&Reporter::ready);
  RaftLog& log = raft_->log();
  // Most fields of a Ready are empty most of the time, so each is touched only if it is or was set.
  if (log.tail().has_next_entries()) {
    ready.entries = log.tail().next_entries();
  } else {
    ready.entries.clear();
  }
  if (log.tail().has_next_snapshot() || ready.snapshot) [[unlikely]]
    ready.snapshot = log.tail().next_snapshot();
  if (log.has_next_committed(!async)) {
    ready.committed_entries = log.next_committed(!async);
  } else {
    ready.committed_entries.clear();
  }
  ready.messages.clear();
  std::swap(ready.messages, raft_->messages());
  ready.read_states.clear();
  if (!raft_->read_states().empty()) [[unlikely]]
    std::swap(ready.read_states, raft_->read_states());
  ready.soft_state.reset();
  if (const SoftState soft = raft_->soft_state(); soft != previous_soft_) [[unlikely]] {
    ready.soft_state = soft;
    previous_soft_ = soft;
  }
  ready.must_sync = !ready.entries.empty();
  if (const HardState hard = raft_->hard_state(); hard == previous_hard_) {
    ready.hard_state = {};
  } else {
    const bool has_new_vote = hard.term != previous_hard_.term || hard.vote != previous_hard_.vote;
    if (has_new_vote) ready.must_sync = true;
    ready.hard_state = hard;
    previous_hard_ = hard;
    if (!raft_->uses(DialectOption::DurableCommit)) [[unlikely]]
      leave_out_commit(ready, has_new_vote);
  }
  // Sync the commit index of a configuration change before it is applied. After a crash, a member that forgot the
  // change could need the vote of a member that has left.
  const bool syncs_commit = async ? hold_back_change(ready)
                                  : changes_configuration(ready.committed_entries) &&
                                        (raft_->config().fixes.has("see_successors_through") ||
                                         raft_->config().fixes.has("sync_before_change"));
  if (syncs_commit) [[unlikely]] {
    ready.must_sync = true;
    // An earlier Ready may have written this commit index without a sync, and storage skips an empty write.
    ready.hard_state = previous_hard_;
    if (!raft_->uses(DialectOption::DurableCommit)) ready.hard_state.commit = raft_->commit_to_store();
  }
  // Only asynchronous writes need this size, because otherwise all is applied before the next Ready.
  const std::uint64_t committed_size = async ? ready.committed_entries.total_size() : 0;
  if (async) {
    add_storage_messages(ready, committed_size, syncs_commit);
  } else {
    plan_advance(ready);
  }
  if (raft_->observer() != nullptr) {
    for (const Message& message : ready.messages) tell_sent(message);
  }
  log.tail().accept_in_progress();
  if (!ready.committed_entries.empty()) {
    log.accept_applying(ready.committed_entries.size(), committed_size, !async);
  }
}

void RawNode::leave_out_commit(Ready& ready, bool has_new_vote) {
  const bool has_grown = raft_->update_commit_to_store();
  ready.hard_state.commit = raft_->commit_to_store();
  if (!has_grown && !has_new_vote) ready.hard_state = {};
}

bool RawNode::hold_back_change(Ready& ready) {
  if (!raft_->config().fixes.has("sync_before_change")) return false;
  Entries& entries = ready.committed_entries;
  const Entry* change = std::find_if(entries.begin(), entries.end(), [&](const Entry& entry) {
    return entry.type != EntryType::Normal && entry.index > raft_->durable_commit();
  });
  if (change == entries.end()) return false;
  raft_->log().limit_applying(change->index - 1);
  entries = entries.sub(0, static_cast<std::size_t>(change - entries.begin()));
  return true;
}

void RawNode::tell_sent(const Message& message) const {
  if (is_storage_thread(message.to)) {
    for (const Message& response : message.responses) tell_sent(response);
  } else if (message.to != id()) {
    raft_->observer()->sent(message);
  }
}

// Whether the core must be told when this Ready is durable.
bool RawNode::append_response_needed(const Ready& ready) const {
  return raft_->log().tail().has_entries() || ready.snapshot || raft_->awaits_term_sync();
}

// Tells the core what has become durable. If the term has changed by then, the core ignores this, because the entries
// may have been overwritten.
Message RawNode::append_response(const Ready& ready) const {
  Message response{.type = MessageType::MsgStorageAppendResp, .to = id(), .from = kAppendThread};
  response.term = raft_->term();
  response.context = raft_->deletions();
  if (raft_->log().tail().has_entries()) {
    const EntryId last = raft_->log().last_id();
    response.index = last.index;
    response.log_term = last.term;
  }
  response.snapshot = ready.snapshot;
  return response;
}

Message RawNode::apply_response(const Ready& ready, std::uint64_t size) const {
  return {.type = MessageType::MsgStorageApplyResp,
          .to = id(),
          .from = kApplyThread,
          .entries = ready.committed_entries,
          .context = size};
}

// Asynchronous storage writes: adds the work as messages, each with the responses to deliver when it is done.
void RawNode::add_storage_messages(Ready& ready, std::uint64_t committed_size, bool syncs_commit) {
  std::vector<Message>& promises = raft_->messages_after_append();
  if (!ready.entries.empty() || !ready.hard_state.is_empty() || ready.snapshot || !promises.empty()) {
    Message message{.type = MessageType::MsgStorageAppend, .to = kAppendThread, .from = id()};
    message.entries = ready.entries;
    message.term = ready.hard_state.term;
    message.vote = ready.hard_state.vote;
    message.commit = ready.hard_state.commit;
    message.snapshot = ready.snapshot;
    std::vector<Message> responses = std::exchange(promises, {});
    if (syncs_commit || append_response_needed(ready)) responses.push_back(append_response(ready));
    if (syncs_commit) responses.back().commit = message.commit;
    message.responses = std::move(responses);
    ready.messages.push_back(std::move(message));
  }
  if (!ready.committed_entries.empty()) {
    Message message{.type = MessageType::MsgStorageApply, .to = kApplyThread, .from = id()};
    message.entries = ready.committed_entries;
    message.responses = std::vector<Message>{apply_response(ready, committed_size)};
    ready.messages.push_back(std::move(message));
  }
}

// Synchronous storage writes: notes what advance() has to report about this Ready.
void RawNode::plan_advance(Ready& ready) {
  if (!raft_->messages_after_append().empty()) hand_out_promises(ready);
  if (ready.snapshot) [[unlikely]]
    advance_.snapshot = ready.snapshot;
  advance_.uncommitted_size = raft_->uncommitted_size_of(ready.committed_entries);
  advance_.due = raft_->log().tail().has_entries() || !ready.committed_entries.empty() || ready.snapshot ||
                 !advance_.promises.empty();
}

// Promises to others are sent with the Ready. Promises to this member itself wait for advance().
void RawNode::hand_out_promises(Ready& ready) {
  std::vector<Message>& promises = raft_->messages_after_append();
  const auto to_self = std::count_if(promises.begin(), promises.end(),
                                     [own = id()](const Message& message) { return message.to == own; });
  if (to_self == static_cast<std::ptrdiff_t>(promises.size())) {
    std::swap(advance_.promises, promises);
  } else if (to_self == 0 && ready.messages.empty()) {
    std::swap(ready.messages, promises);
  } else {
    for (Message& message : promises) {
      (message.to == id() ? advance_.promises : ready.messages).push_back(std::move(message));
    }
    promises.clear();
  }
}

void RawNode::advance() {
  CHECK(!raft_->config().async_storage_writes, "with asynchronous storage writes nothing is advanced");
  if (!std::exchange(advance_.due, false)) return;
  for (const Message& promise : advance_.promises) raft_->step(promise);
  advance_.promises.clear();
  raft_->log().tail().stable_in_progress();
  raft_->count_durable();
  if (advance_.snapshot) [[unlikely]] {
    raft_->snapshot_durable(*advance_.snapshot);
    advance_.snapshot = nullptr;
  }
  const RaftLog& log = raft_->log();
  if (log.applied() < log.applying()) raft_->entries_applied(log.applying(), 0, advance_.uncommitted_size);
}

Status RawNode::status() const {
  const Core& raft = *raft_;
  Status status;
  status.id = raft.id();
  status.soft_state = raft.soft_state();
  status.hard_state = raft.hard_state();
  status.applied = raft.log().applied();
  status.first_index = raft.log().first_index();
  status.last_index = raft.log().last_index();
  status.last_term = raft.log().last_id().term;
  status.lead_transferee = raft.lead_transferee();
  status.conf_state = raft.tracker().config.conf_state();
  status.election_elapsed_ticks = raft.election_elapsed();
  status.heartbeat_elapsed_ticks = raft.heartbeat_elapsed();
  status.randomized_election_timeout_ticks = raft.randomized_election_timeout();
  status.votes_granted = raft.tracker().voted(true);
  status.votes_rejected = raft.tracker().voted(false);
  if (raft.role() == Role::Leader) {
    for (const Progress& p : raft.tracker().progress) {
      status.progress.push_back({p.id, p.state, p.match, p.next, p.recent_active, p.flow_paused,
                                 p.is_learner, p.pending_snapshot, p.inflights.count(),
                                 p.inflights.capacity(), p.inflights.full()});
    }
  }
  return status;
}

NodeId RawNode::id() const { return raft_->id(); }
Role RawNode::role() const { return raft_->role(); }
Term RawNode::term() const { return raft_->term(); }
NodeId RawNode::leader() const { return raft_->leader(); }
Index RawNode::commit() const { return raft_->log().committed(); }
Index RawNode::applied() const { return raft_->log().applied(); }
Index RawNode::last_index() const { return raft_->log().last_index(); }
Index RawNode::first_index() const { return raft_->log().first_index(); }
HardState RawNode::hard_state() const { return raft_->hard_state(); }
ConfState RawNode::conf_state() const { return raft_->tracker().config.conf_state(); }
std::optional<Index> RawNode::match(NodeId peer) const {
  const Progress* progress = raft_->tracker().find(peer);
  return progress == nullptr ? std::nullopt : std::optional(progress->match);
}

Storage::EntriesResult RawNode::entries(Index low, Index high, std::uint64_t max_size) const {
  return raft_->log().slice(low, high, max_size);
}

Storage::TermResult RawNode::term_of(Index index) const { return raft_->log().term(index); }

void RawNode::set_randomized_election_timeout(int ticks) { raft_->set_randomized_election_timeout(ticks); }

}  // namespace raftarium::raft
