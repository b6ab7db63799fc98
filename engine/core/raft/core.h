#pragma once
// Core: the algorithm behind RawNode: one server's state from Figure 2, followed by its handlers. README.md has the
// reading order. Internal: only this module and its tests include this file.

#include <algorithm>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "base/check.h"
#include "base/hash.h"
#include "base/prng.h"
#include "raft/confchange.h"
#include "raft/read_only.h"
#include "raft/rules.h"

namespace raftarium::raft {

// A log's last index and commitIndex at some time.
struct LogEnds {
  Index last;
  Index commit;
};

inline std::uint64_t payload_bytes(const auto& entries) {
  std::uint64_t total = 0;
  for (const Entry& entry : entries) total += entry.data.size();
  return total;
}

// Messages to a member with the id of a storage thread would be taken for disk writes.
inline bool adds_reserved_id(const ConfChange& change) {
  return std::any_of(change.changes.begin(), change.changes.end(), [](const ConfChangeSingle& one) {
    return one.type != ConfChangeType::RemoveNode && is_storage_thread(one.node);
  });
}

// Rarely used functions are marked cold or noinline, which keeps the hot path small and fast.
class Core {
  Config config_;
  Observer* observer_;
  std::shared_ptr<const Rules> altered_rules_;  // null without bug switches and a hook; bound to this core
  base::Prng prng_;

  // The state of Figure 2. The first three are persistent: see waits_for_sync().
  Term term_;        // currentTerm
  NodeId vote_;      // votedFor
  RaftLog log_;      // log[], with commitIndex and lastApplied
  Tracker tracker_;  // nextIndex[] and matchIndex[]; also the configuration, and the votes received
  Role role_ = Role::Follower;

 public:
  static base::Result<std::unique_ptr<Core>> create(const Config& config, const Storage& storage,
                                                    Observer* observer);
  std::unique_ptr<Core> clone() const;

  // The seam. Asks a rule of rules.h, or the bug switch, changed rule or player that answers in its place. Without
  // those, the compiler inlines the rule.
  [[gnu::always_inline]] auto ask(auto rule, const auto&... values) const {
    if (altered_rules_ != nullptr) [[unlikely]]
      return (*altered_rules_.*rule)(values...);
    return (Rules().*rule)(values...);
  }
  // Reports an outcome (reporter.h), if anybody observes this server.
  template <class Outcome, class Receiver>
  [[gnu::always_inline]] void report(Outcome Receiver::*outcome, const auto&... values) {
    if (observer_ != nullptr) [[unlikely]]
      (Receiver(*this).*outcome)(values...);
  }

  Refusal step(const Message& message);
  // Same as a MsgProp with these payloads, which are moved from unless the proposal is refused.
  Refusal propose(std::span<base::Bytes> payloads);
  // See RawNode::tick().
  bool tick();
  // For teaching: what a timer would do later. The first three REQUIRE a leader.
  void send_heartbeats_early();
  void check_quorum_early();
  void abort_transfer_early();
  void let_leader_contact_lapse();
  ConfState apply_conf_change(const ConfChange& change, Index at = {});
  Epoch epoch() const { return epoch_; }
  Epoch newest_epoch() const { return std::max(epoch_, leaders_epoch_); }
  void set_incarnation(Epoch incarnation) {
    config_.incarnation = config_.fixes.has("incarnations") ? incarnation : Epoch();
  }
  void set_vote_floor(EntryId last) { vote_floor_ = last; }
  [[gnu::cold, gnu::noinline]] bool is_for_predecessor(const Message& message) const;
  void rebind(const Storage& storage, Observer* observer);
  void set_hook(std::shared_ptr<const RuleHook> hook) {
    config_.hook = std::move(hook);
    choose_rules();
  }

  const Config& config() const { return config_; }
  NodeId id() const { return config_.id; }
  Term term() const { return term_; }
  Role role() const { return role_; }
  NodeId leader() const { return leader_; }
  SoftState soft_state() const { return {leader_, role_}; }
  HardState hard_state() const { return {term_, vote_, log_.committed()}; }
  bool uses(DialectOption option) const { return config_.dialect.has(option); }
  // Without DialectOption::DurableCommit: the commit index that belongs on disk. It covers only the newest snapshot
  // and membership change, as of the last call of update_commit_to_store(), which returns whether it has grown.
  Index commit_to_store() const { return commit_to_store_; }
  [[gnu::cold]] bool update_commit_to_store();
  const RaftLog& log() const { return log_; }
  RaftLog& log() { return log_; }
  const Tracker& tracker() const { return tracker_; }
  // Outgoing messages, oldest first. messages() may be sent at once, messages_after_append() only after the sync.
  std::vector<Message>& messages() { return messages_; }
  const std::vector<Message>& messages() const { return messages_; }
  std::vector<Message>& messages_after_append() { return messages_after_append_; }
  const std::vector<Message>& messages_after_append() const { return messages_after_append_; }
  std::vector<ReadState>& read_states() { return read_states_; }
  const std::vector<ReadState>& read_states() const { return read_states_; }
  NodeId lead_transferee() const { return lead_transferee_; }
  bool has_lease() const;
  // Ticks until the lease ends, unless a quorum renews it; 0 without a lease.
  int lease_ticks_left() const;
  // Whether the lease of another member may rely on this one not to vote, even for itself.
  bool guards_lease() const;
  bool is_changing_members() const { return is_leaving() || pending_conf_index_ > log_.applied(); }
  // What sticks_with_leader() would answer, without a report.
  bool is_held_off(const Message& message) const;
  const ReadOnly& read_only() const { return read_only_; }
  int election_elapsed() const { return election_elapsed_; }
  std::uint64_t timer_starts() const { return timer_starts_; }
  int heartbeat_elapsed() const { return heartbeat_elapsed_; }
  int randomized_election_timeout() const { return randomized_election_timeout_; }
  void set_randomized_election_timeout(int ticks) { randomized_election_timeout_ = ticks; }
  Refusal may_propose() const;
  Refusal check_conf_change(const ConfChange& change) const;
  [[gnu::cold]] void ignore(const Message& message, Refusal why);
  Observer* observer() const { return observer_; }
  // Config::batch_appends: whether appends or heartbeats wait for the next ready(), which sends them.
  bool has_due() const { return append_due_ || round_due_; }
  void send_due();

  // Progress of storage. entries_applied(): the sizes are those of the applied entries.
  void count_durable();
  // Only with asynchronous writes: whether heartbeats' replies still wait for the first term to become durable, and
  // a commit index that is known to be durable.
  bool awaits_term_sync() const {
    return config_.async_storage_writes && !has_durable_term_ && config_.wait_after_restart &&
           config_.fixes.has("sync_before_heartbeat_reply");
  }
  Index durable_commit() const { return durable_commit_; }
  std::uint64_t deletions() const { return deletions_; }
  [[gnu::cold]] void snapshot_durable(const Snapshot& snapshot);
  void entries_applied(Index last, std::uint64_t size, std::uint64_t uncommitted_size);
  // Bytes that these entries add to the uncommitted size until they are applied. 0 if that size has no limit.
  std::uint64_t uncommitted_size_of(const Entries& entries) const {
    return limits_uncommitted() ? payload_bytes(entries) : 0;
  }

  // Commits the first configuration without agreement, because there is no quorum yet that could agree.
  void bootstrap(const std::vector<NodeId>& peers);

  // See RawNode::fingerprint(). A new field of the core belongs there too.
  void add_to(base::Hasher& hasher) const;

 private:
  friend class BugSwitches;
  friend class ChangedRules;
  friend class Reporter;

  // startup.cpp
  Core(const Config& config, const Storage& storage, Observer* observer);
  Core(const Core&) = default;
  base::Status load_state(const HardState& state);
  void choose_rules();  // changed_rules.cpp

  // Queues a message for the next Ready and returns it, so that the caller can fill in the rest.
  [[gnu::always_inline]] inline Message& send(MessageType type, NodeId to);
  [[gnu::always_inline]] inline bool waits_for_sync(MessageType type) const;

  // core.cpp
  [[gnu::always_inline]] inline Refusal handle(const Message& message);
  [[gnu::cold]] Refusal on_stale_term(const Message& message);
  bool replies_to_stale(const Message& message) const;
  [[gnu::cold]] void on_higher_term(const Message& message);
  [[gnu::cold]] void become_follower(Term term, NodeId leader);
  void set_term(Term term);
  void reset_role_state();
  inline Refusal dispatch(const Message& message);
  inline Refusal step_follower(const Message& message);
  inline Refusal on_leader_request(const Message& request);
  [[gnu::cold]] Refusal step_candidate(const Message& message);
  inline void step_leader(const Message& message);

  // election.cpp
  [[gnu::cold]] Refusal on_request_vote(const Message& request);
  Voter as_voter() const;
  void reply_to_vote(const Message& request, bool granted);
  Refusal start_election();
  [[gnu::cold]] Refusal try_campaign(CampaignType type);
  void campaign(CampaignType type);
  void become_candidate();
  void become_pre_candidate();
  MessageType awaited_vote() const {
    return role_ == Role::PreCandidate ? MessageType::MsgPreVoteResp : MessageType::MsgVoteResp;
  }
  void on_vote_reply(const Message& reply);
  bool is_expired_pre_vote(const Message& reply) const;
  void record_vote(NodeId voter, bool granted);
  void become_leader();

  // timers.cpp
  bool tick_election();
  bool tick_heartbeat();
  void update_election_timer(const Message& request, Contact contact);
  void restart_election_timer();
  void start_timers();
  [[gnu::noinline]] int draw_election_timeout();

  // proposals.cpp
  bool limits_uncommitted() const { return config_.max_uncommitted_size != kNoLimit; }
  Refusal reserve_uncommitted(std::uint64_t bytes);
  void append_no_op();
  [[gnu::noinline]] Refusal on_proposal(const Message& proposal);
  Refusal append_proposal(const Message& proposal);
  [[gnu::noinline]] Refusal propose_as_message(std::span<base::Bytes> payloads);
  [[gnu::noinline]] Refusal forward_proposal(const Message& proposal);
  Refusal refer_to_leader(const Message& request, bool redirects);

  // replication.cpp
  void on_append_entries(const Message& request);
  // leaderCommit. A server that is joining the cluster ignores it until it has caught up.
  Index announced_commit(const Message& request) {
    return is_joining_ ? commit_while_joining(request) : request.commit;
  }
  inline void accept_append(const Message& request, Index matched);
  [[gnu::cold]] void reject_append(const Message& request);
  Message& reply_to_append(const Message& request, Index index);
  [[gnu::noinline]] bool skips_old_append(const Message& request);
  void broadcast_append();
  bool maybe_send_append(Progress& peer, bool send_if_empty);
  Message& send_append(const Progress& peer, EntryId prev);
  void send_more(Progress& peer);
  void on_append_reply(const Message& reply, Progress& peer);
  inline void on_append_succeeded(const Message& reply, Progress& peer);
  inline bool raise_indexes(const Message& reply, Progress& peer);
  [[gnu::cold]] void on_append_rejected(const Message& rejection, Progress& peer);
  bool lower_next_index(const Message& rejection, Progress& peer);
  inline bool raise_pipelined(const Message& reply, Progress& peer);
  bool lower_pipelined(const Message& rejection, Progress& peer);
  inline void resume_flow(const Message& reply, Progress& peer);
  inline void follow_up(Progress& peer, bool has_committed);
  bool is_expected(const Message& rejection, const Progress& peer) const;
  bool is_before_setback(const Message& reply, const Progress& peer) const;

  // heartbeats.cpp
  void send_heartbeats();
  void broadcast_heartbeat(std::uint64_t round);
  [[gnu::noinline]] void send_append_as_heartbeat(Progress& peer, std::uint64_t round);
  [[gnu::noinline]] void on_heartbeat(const Message& heartbeat);
  void on_heartbeat_reply(const Message& reply, Progress& peer);

  // commit.cpp
  bool maybe_commit();
  bool on_match_advanced(const Progress& peer);
  void await_own_copy(std::uint64_t count);
  // With batch_appends, count_durable() counts a leader's own entries, and only etcd's specification needs the reply.
  bool replies_to_itself() const {
    return !config_.batch_appends || (observer_ != nullptr && observer_->traces());
  }
  void count_own(Index durable);
  [[gnu::noinline]] Refusal on_storage_response(const Message& response);
  void applied_to(Index index, std::uint64_t size);

  // snapshots.cpp
  [[gnu::cold]] void on_install_snapshot(const Message& request);
  void restore(const std::shared_ptr<const Snapshot>& snapshot);
  [[gnu::cold]] bool maybe_send_snapshot(Progress& peer);
  [[gnu::noinline]] void on_snapshot_status(const Message& message, Progress& peer);

  // reads.cpp
  Term commit_term() const { return log_.term_or_zero(log_.committed()); }
  [[gnu::noinline]] Refusal on_read_index(const Message& request);
  void release_held_reads();
  void start_read(const PendingRead& read, bool asks_now = true);
  bool is_sole_voter() const;
  void note_heard(Progress& peer, std::uint64_t number);
  std::uint64_t heard_by_quorum() const;
  [[gnu::noinline]] void answer_confirmed_reads();
  void answer_read(const PendingRead& read, Index read_index);
  [[gnu::noinline]] Refusal forward_read(const Message& request);
  [[gnu::noinline]] Refusal on_read_index_reply(const Message& reply);

  // leadership.cpp
  [[gnu::noinline]] void check_quorum();
  [[gnu::cold]] bool sticks_with_leader(const Message& message);
  bool leader_may_be_alive(const Message& request) const;
  bool hears_leader() const { return leader_ != kNone && election_elapsed_ < config_.election_ticks; }
  void keep_lease_promise(const Message& message);
  [[gnu::cold]] void on_transfer(Progress& successor);
  [[gnu::cold]] void abort_transfer();
  [[gnu::cold]] void send_timeout_now(NodeId to);
  [[gnu::cold]] Refusal on_timeout_now(const Message& request);

  // membership.cpp
  [[gnu::cold]] bool admits_change(const Entry& entry, Epoch proposed_in, Index pending);
  void switch_to(Configured configured, Index at);
  [[gnu::noinline]] void leave_joint_if_due();
  bool is_leaving() const { return !farewell_.is_zero(); }
  [[gnu::cold]] void begin_to_leave();
  [[gnu::cold]] void leave();
  std::vector<Index> conf_changes(Index after, Index last) const;
  bool has_conf_changes(Index after, Index last) const { return !conf_changes(after, last).empty(); }
  bool has_unfinished_change() const;
  Refusal check_candidacy();
  bool promotable() const;
  bool is_below_floor() const;
  void commit_superseded_changes();
  bool will_ask(const Message& request) const;
  void tell_committed(Message& message) const;
  [[gnu::cold]] void hear_committed(const Message& message);
  bool joiner_accepts_commit(const Message& request) const;
  [[gnu::cold]] Index commit_while_joining(const Message& request);
  // Never 0 or kNeedsNoAnswer. Grows with each change of the configuration in a leader's term.
  std::uint64_t new_stay() const { return kNeedsNoAnswer + 1 + log_.last_index().value(); }
  bool is_of_earlier_stay(const Message& reply, const Progress& peer) const;

  // State beyond Figure 2.
  bool is_joining_ = false;  // outside its own configuration, with the fix "join_caught_up"
  NodeId leader_;
  NodeId lead_transferee_;
  bool has_given_way_ = false;  // sent MsgTimeoutNow in this term; the receiver may still campaign
  // A configuration change may be pending up to this index. Only one may be (dissertation §4.1).
  Index pending_conf_index_;
  // On a leader that lost its vote: the entry that a majority must hold before it steps down. Otherwise 0.
  Index farewell_;
  Index join_at_;        // while is_joining_: the commit index to reach first; 0 if no leader has named one
  Epoch epoch_;          // of the configuration in force; 0 without the fix "incarnations"
  Epoch leaders_epoch_;  // the newest that a leader has sent
  EntryId vote_floor_;   // see RawNode::set_vote_floor()
  bool has_durable_term_ = false;
  Index durable_commit_;
  // Only with altered rules: see BugSwitches::note_deletion().
  std::uint64_t deletions_ = 0;    // each response of the append thread repeats the number at its write
  Index first_deleted_{kNoLimit};  // by the deletions that are not durable yet
  Index commit_to_store_;
  Index searched_for_changes_;          // by update_commit_to_store()
  std::uint64_t uncommitted_size_ = 0;  // bytes of payload; 0 if there is no limit
  bool append_due_ = false;
  bool round_due_ = false;  // a round of heartbeats, for waiting reads
  ReadOnly read_only_;
  std::vector<ReadState> read_states_;

  std::uint64_t timer_starts_ = 0;
  int election_elapsed_ = 0;
  int heartbeat_elapsed_ = 0;
  int randomized_election_timeout_ = 0;
  // Ticks after a restart or a change of term during which it grants no vote. A leader heard before may rely on that.
  int vote_holdoff_ticks_ = 0;

  std::vector<Message> messages_;
  std::vector<Message> messages_after_append_;
  // How many of these messages have been traced.
  std::size_t traced_messages_ = 0;
  std::size_t traced_after_append_ = 0;
};

// Persistent state is updated on stable storage before responding: a message that promises
// something leaves only after the sync (BasicMember::release_writes). A server that voted and
// then lost its power could otherwise vote again. With synchronous writes all messages wait.
inline bool Core::waits_for_sync(MessageType type) const {
  switch (type) {
    case MessageType::MsgAppResp:
    case MessageType::MsgVoteResp:
    case MessageType::MsgPreVoteResp:
      return true;
    case MessageType::MsgVote:
      // Otherwise the others' votes can elect a candidate whose disk knows nothing of the term. After a power failure
      // it wins the same term again, and appends different entries with the same indexes and terms.
      return config_.async_storage_writes && config_.fixes.has("sync_before_campaign");
    case MessageType::MsgHeartbeatResp:
      return awaits_term_sync();
    default:
      return false;
  }
}

inline Message& Core::send(MessageType type, NodeId to) {
  const bool promises = waits_for_sync(type);
  CHECK(promises || to != id(), describe(type), " to itself");
  Message& message = (promises ? messages_after_append_ : messages_).emplace_back();
  message.type = type;
  message.to = to;
  message.from = id();   // candidateId or leaderId
  message.term = term_;  // every request and reply carries currentTerm
  if (is_request(type)) message.epoch = epoch_;
  return message;
}

}  // namespace raftarium::raft
