#pragma once
// RawNode: one member's consensus as a pure state machine. It does no I/O and reads no clock.
//
//   step(message) | tick() | propose(...) | read_index(...)   change its state
//   ready() -> Ready                                          returns the work that this caused
//   advance()                                                 reports that this work is done
//
// The caller's loop, in the order that safety needs (§5.1: term, vote and log survive before an answer):
//
//   while (node.has_ready()) {
//     Ready ready = node.ready();
//     save ready.snapshot, ready.entries, ready.hard_state; sync if ready.must_sync or there is a snapshot
//     send ready.messages
//     apply ready.committed_entries (and node.apply_conf_change for configuration entries)
//     keep ready.read_states: each may be answered once its index is applied
//     node.advance();
//   }
//
// With Config::async_storage_writes, storage work is sent as messages to kAppendThread and kApplyThread instead. Each
// message carries the responses to deliver once it and all earlier ones are done. Do not call advance() then.
//
// Storage may be compacted up to the last entry that you have applied, with apply_conf_change() for each change.
// That need not wait for advance() or for the apply thread's response.

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/result.h"
#include "raft/bugs.h"
#include "raft/dialect.h"
#include "raft/fixes.h"
#include "raft/rule_hook.h"
#include "raft/storage.h"
#include "raft/types.h"

namespace raftarium::raft {

enum class Role : std::uint8_t { Follower, Candidate, Leader, PreCandidate };
const char* describe(Role role);  // "StateFollower", as in etcd

enum class ReadOnlyMode : std::uint8_t {
  Safe,  // a round of heartbeats confirms leadership (dissertation §6.4)
  // Skips that round if a quorum heard from the leader less than election_ticks ago. Safe only if all clocks run at the
  // same speed and all members have the same settings. Needs check_quorum.
  LeaseBased,
};

struct Config {
  NodeId id;                // not zero, not a storage thread
  int election_ticks = 10;  // > heartbeat_ticks; the shortest election timeout
  int heartbeat_ticks = 1;  // > 0
  // After a restart: the last entry that the state machine has, such as its snapshot's index. Later ones are handed
  // out again. 0: all entries of the log are.
  Index applied;
  std::uint64_t max_size_per_msg = 1U << 20U;      // bytes of entries in one MsgApp; 0: one entry in each
  std::uint64_t max_committed_size_per_ready = 0;  // bytes; 0: max_size_per_msg
  std::uint64_t max_uncommitted_size = kNoLimit;   // bytes; more are refused; 0: no limit
  int max_inflight_msgs = 256;                     // > 0, per follower
  std::uint64_t max_inflight_bytes = kNoLimit;     // >= max_size_per_msg; 0: no limit
  bool check_quorum = false;  // a leader that hears from no quorum for an election timeout steps down
  bool pre_vote = false;      // ask before raising the term (dissertation §9.6)
  ReadOnlyMode read_only = ReadOnlyMode::Safe;
  // After a restart, grant no vote for one election timeout: a leader that this member heard just before may rely on
  // its lease. Always on with LeaseBased. Without it, RawNode::has_lease() is never true.
  bool wait_after_restart = false;
  bool async_storage_writes = false;
  // Send what is proposed or committed between two Readies in one append to each peer, and confirm all reads with one
  // heartbeat. False: send each on its own, as in etcd.
  bool batch_appends = false;
  // Tell followers at once what is committed, as in etcd. False: tell them with the next append or heartbeat (§5.3),
  // which halves the messages per proposal.
  bool announce_commits = true;
  bool disable_proposal_forwarding = false;
  bool disable_conf_change_validation = false;
  // Without the fix "see_successors_through": a removed or demoted leader steps down at once, instead of not at all.
  bool step_down_on_removal = false;
  std::uint64_t seed = 0;  // for the randomised election timeout
  Bugs bugs{};             // deliberate mistakes for lessons and tests
  // The longest election timeout, inclusive; >= election_ticks. 0: 2 * election_ticks - 1, as in etcd.
  int election_max_ticks = 0;
  // Only comparisons and replays want fewer. Fixes() is etcd's behaviour.
  Fixes fixes = Fixes::all();
  // For a new machine with an id that was used before: the highest RawNode::incarnation_for() of the other members.
  // Give the same value at each restart. The machine then neither helps a member that still counts on its predecessor,
  // nor takes that one's place. 0: the id is new.
  Epoch incarnation{};
  // Dialect::paper() follows Figure 2. Its options win over announce_commits and disable_proposal_forwarding.
  Dialect dialect = Dialect::etcd();
  // A new leader appends an empty entry, to learn what is committed (§8). False: as in Figure 2, it appends none,
  // unless a read or an inherited membership change needs one.
  bool no_op_entry = true;
  std::shared_ptr<const RuleHook>
      hook{};  // answers conditions in the core's place, for lessons; may be null

  // The settings that most programs want.
  static Config recommended(NodeId id = {});
};

// Returns an error if the configuration cannot work. It names the field and the reason.
base::Status check(const Config& config);

enum class Refusal : std::uint8_t {
  None,
  NoLeader,
  LeaderTransferring,
  UncommittedLimit,
  ForwardingDisabled,
  NotMember,          // removed from the configuration
  ConfChangePending,  // an earlier change is not applied yet
  MustLeaveJointFirst,
  NotInJoint,
  LogBehind,                 // a vote refused: the candidate's log is not up to date (§5.4.1)
  VotedForAnother,           // a vote refused: this term's vote is given (§5.2)
  LeaderLease,               // a vote refused: a leader was heard from recently (dissertation §4.2.3)
  NotPromotable,             // campaign refused: only voters may campaign
  PendingConfChangeToApply,  // campaign refused: a committed configuration is not applied yet
  StaleTerm,
  LogMismatch,         // an append refused: the entry before it is missing or of another term (§5.3)
  NotCommittedInTerm,  // a read held back until the leader commits in its term
  UnknownPeer,         // a local message or response about a member that is not tracked
  BadConfChange,       // cannot be decoded, or cannot be applied to the configuration
  CommitBeyondLog,     // a heartbeat announces a commit index beyond this log (etcd 20269)
  IndexBeyondReason,   // a snapshot with an index above kMaxIndex
  NoVoterLeft,         // a change that removes or demotes every voter
  Malformed,           // a message that no member sends (raft/message.h)
  NotUnderstood,       // the state machine cannot read the command
  NeedsSession,        // a command without a session on a member that does not lead (member/requests.h)
  SnapshotNotHere,     // a snapshot with stored_bytes arrived before its file
  TooLarge,            // a command with more bytes than the state machine or the log accepts
  OtherIncarnation,    // the message was meant for an earlier machine with this id
  ConfChangeOutdated,  // a forwarded change that was proposed before the last change took effect
  NotLeader,           // without DialectOption::ForwardRequests: ask RawNode::leader() instead
  // Only a member::BasicMember gives these.
  OtherCluster,         // a message from a member of another cluster
  OtherMember,          // a message for another member
  NotAdmitted,          // this member is new, and the others have not admitted it yet
  TooManyNewVoters,     // a change whose majority would depend on new voters that have fallen silent
  Stopped,              // after a disk error, or at an entry that cannot be decoded
  SequenceInUse,        // the session has applied another command with this sequence number
  SequencePassed,       // the session has applied a later command
  SessionExpired,       // the command may have been applied before its session expired
  SessionUnverified,    // a snapshot has applied this sequence number, but does not say with which command
  TooFewRunningVoters,  // a change after which the servers that run would not be a majority
};
const char* describe(Refusal refusal);

// Reports what the core does, for narration, traces and log lines. The core never depends on events.
struct Event {
  enum class Kind : std::uint8_t {
    BecameFollower,  // peer: the leader, or none
    BecamePreCandidate,
    BecameCandidate,
    BecameLeader,     // voters: who voted for it; last: its log's end
    ElectionTimeout,  // the election timer ran out and an election starts
    CampaignRefused,  // refusal
    VoteCast,         // peer: candidate; message_type: MsgVote or MsgPreVote; entry: its log's end
    VoteRefused,      // the same, and refusal
    VoteReceived,     // peer: voter; granted; count: votes granted so far; needed: quorum size
    QuorumLost,       // a leader steps down because it hears no quorum
    HigherTermSeen,   // peer; seen_term; was_leader
    MessageIgnored,   // peer, message_type, refusal
    EntriesAppended,  // count entries, ending at entry
    LogTruncated,     // entries from entry.index on were overwritten (§5.3)
    AppendRejected,   // peer: leader; entry: what was asked for; last: own hint
    ProbeBack,        // peer: follower; entry.index: the new next (§5.3)
    CommitAdvanced,   // entry: the new commit
    ConfigurationChanged,
    SnapshotSent,       // peer, entry
    SnapshotRestored,   // entry
    ProposalRefused,    // refusal
    ConfChangeRefused,  // refusal
    ReadHeld,           // refusal
    ReadReady,          // entry.index: the read index
    TransferStarted,    // peer
    TransferAborted,    // peer
    LeaderLeaves,  // a change removed this leader, or demoted it (learner): it keeps leading until `needed` voters
                   // hold entry
    LeaderLeft,  // it then steps down; learner; peer: the member that it asked to campaign, or none
  };
  Kind kind = Kind::BecameFollower;
  NodeId node{};
  Term term{};
  NodeId peer{};
  MessageType message_type = MessageType::MsgHup;
  EntryId entry{};  // the other member's, or as the kind says
  EntryId last{};   // the end of this member's log, if the kind compares two logs
  Term seen_term{};
  std::uint64_t count = 0;
  std::uint64_t needed = 0;
  bool granted = false;
  bool was_leader = false;
  bool learner = false;
  Refusal refusal = Refusal::None;
  std::vector<NodeId> voters{};
};
const char* describe(Event::Kind kind);

// A decision that a bug switch (bugs.h) has changed. It is not an Event, so that it changes no digest.
struct Mistake {
  Bug bug = Bug::OldTermCommits;
  NodeId node{};
  Term term{};
  NodeId peer{};   // the member that the decision is about, or none
  NodeId other{};  // the member that has this one's vote, or its leader
  MessageType message_type =
      MessageType::MsgHup;  // what was handled or sent, if the bug has several effects
  Term seen_term{};         // of that message
  EntryId entry{};          // the entry that the decision is about, or the end of a candidate's log
  EntryId own{};            // what this member has or knows in its place
  std::uint64_t votes = 0;
  std::uint64_t voters = 0;
  // SecondVote: it had voted. JointUnion: it went ahead, and should not have.
  bool granted = false;
  Refusal refusal = Refusal::None;  // what a correct member would have answered
  std::optional<Ruling>
      ruling{};  // if it is set, the hook has changed the decision, and `bug` means nothing
};

// A step in terms of etcd's TLA+ specification (etcd-io/raft, tla/Traceetcdraft.tla), with the state at that point.
// Used only to check traces against that specification.
struct TracePoint {
  enum class Kind : std::uint8_t {
    Started,  // with the state from storage
    BecameFollower,
    BecameCandidate,
    BecameLeader,         // before its empty entry
    CommitTried,          // after every attempt to advance the commit index
    EntryComing,          // before a leader appends a normal entry
    ChangeComing,         // before a leader appends a change of the configuration: change
    ConfigurationComing,  // before a configuration takes effect: next
    ReadyAccepted,        // messages sent before it may leave
    MessageSent,          // message, also to itself; the state after
    MessageReceived,      // message, also from itself; the state before
  };
  Kind kind = Kind::Started;
  NodeId node{};
  Role role = Role::Follower;
  HardState state{};
  Index last_index{};
  ConfState configuration{};
  const Message* message = nullptr;  // these three are valid only during the call
  const ConfChange* change = nullptr;
  const ConfState* next = nullptr;
};

struct Decision;  // raft/decision.h

class Observer {
 public:
  Observer() = default;
  Observer(const Observer&) = default;
  Observer& operator=(const Observer&) = default;
  virtual ~Observer() = default;
  virtual void observe(const Event& event) = 0;
  // sent(): a message to another member was handed out. With asynchronous storage writes it may still wait for a
  // write. received(): a message from another member is about to be handled.
  virtual void sent(const Message& message);
  virtual void received(const Message& message);
  // Whether trace() is wanted: a trace point costs more than an event.
  bool traces() const { return traces_; }
  virtual void trace(const TracePoint& point);
  // Never called without bug switches or a hook.
  virtual void mistaken(const Mistake& mistake);
  // Whether decided() is wanted. Nearly every step makes several decisions.
  bool wants_decisions() const { return decisions_; }
  virtual void decided(const Decision& decision);

 protected:
  void want_traces(bool wanted) { traces_ = wanted; }
  void want_decisions(bool wanted) { decisions_ = wanted; }

 private:
  // Both are read in every step, so they are not behind virtual functions.
  bool traces_ = false;
  bool decisions_ = false;
};

struct SoftState {
  NodeId leader;
  Role role = Role::Follower;
  friend bool operator==(const SoftState&, const SoftState&) = default;
};

// A read that may be answered once the state machine has applied `index`.
struct ReadState {
  Index index;
  std::uint64_t context = 0;
};

struct Ready {
  std::optional<SoftState> soft_state;  // set if it changed
  std::vector<ReadState> read_states;
  HardState hard_state;                      // empty if unchanged
  Entries entries;                           // to be made durable
  std::shared_ptr<const Snapshot> snapshot;  // to be made durable and restored; null if there is none
  Entries committed_entries;                 // to be applied
  std::vector<Message> messages;             // to be sent, after the above is durable
  bool must_sync = false;                    // hard state, entries or a committed change need a sync; a
                                             // snapshot always does
};

enum class ProgressState : std::uint8_t { Probe, Replicate, Snapshot };
const char* describe(ProgressState state);  // "StateProbe", as in etcd

// A copy of what a leader knows about one peer, for status displays.
struct ProgressView {
  NodeId id;
  ProgressState state = ProgressState::Probe;
  Index match;
  Index next;
  bool recent_active = false;
  bool flow_paused = false;  // no appends are sent until the peer answers, only heartbeats
  bool is_learner = false;
  Index pending_snapshot;
  int inflight = 0;
  int inflight_capacity = 0;
  bool inflight_full = false;
};

struct Status {
  NodeId id;
  SoftState soft_state;
  HardState hard_state;
  Index applied;
  Index first_index;
  Index last_index;
  Term last_term;
  NodeId lead_transferee;
  ConfState conf_state;
  int election_elapsed_ticks = 0;
  int heartbeat_elapsed_ticks = 0;
  int randomized_election_timeout_ticks = 0;
  std::vector<NodeId> votes_granted;  // while campaigning
  std::vector<NodeId> votes_rejected;
  std::vector<ProgressView> progress;  // sorted by id; only on a leader
};
std::string describe(const ProgressView& progress);

class Core;
using Raft = Core;  // the name for use by programs

class RawNode {
 public:
  // Fails if check() refuses the configuration. `storage` must outlive the node (or be replaced by rebind());
  // `observer` may be null.
  static base::Result<RawNode> create(const Config& config, const Storage& storage,
                                      Observer* observer = nullptr);
  RawNode(const RawNode& other);
  RawNode(RawNode&& other) noexcept;
  RawNode& operator=(const RawNode& other);
  RawNode& operator=(RawNode&& other) noexcept;
  ~RawNode();

  // Call on the copy after copying a whole member, to connect it to the copy's own storage and observer.
  void rebind(const Storage& storage, Observer* observer);
  // Replaces Config::hook, which may be null. REQUIRES: the paper's dialect, without options.
  void set_hook(std::shared_ptr<const RuleHook> hook);

  // Initialises an empty member with its peers, as if they had been added one by one.
  base::Status bootstrap(const std::vector<NodeId>& peers);

  // Returns false if nothing happened except that the clock advanced.
  bool tick();
  // Starts an election now. With Config::wait_after_restart, it is refused as LeaderLease while a leader's lease may
  // rely on this member. Use transfer_leadership() to hand over leadership.
  Refusal campaign();
  Refusal propose(base::Bytes data);
  // Proposes several entries as one message. They are accepted or refused together. A follower forwards at most
  // kMaxMessageEntries (raft/message.h).
  Refusal propose(std::vector<base::Bytes> batch);
  // Same, but moves the payloads out of the caller's memory unless the proposal is refused.
  Refusal propose(std::span<base::Bytes> batch);
  // A leader refuses an invalid change at once. Other members forward the change, like any proposal. If the leader
  // then refuses it, only the leader's observer learns that (ConfChangeRefused), and a no-op takes the place of the
  // change, as in etcd. So the caller must watch whether the change is applied.
  Refusal propose_conf_change(const ConfChange& change);
  // What a leader's propose_conf_change() would return now, apart from the limit for uncommitted entries.
  Refusal check_conf_change(const ConfChange& change) const;
  // Returns the configuration after the change. REQUIRES: the entry is committed and in order.
  //
  // `at` is the entry's index. With it, members that the change adds get no older snapshot. Without it, as in etcd, a
  // new machine with an old id can restore a former configuration and elect itself there.
  ConfState apply_conf_change(const ConfChange& change, Index at = {});
  // Returns the `at` of the change that added this member, or 0. Make a snapshot that is at least as new.
  Index added_at(NodeId peer) const;
  // The newest epoch that this member has reached, or heard from a leader. Once a leader has added this machine, that
  // is beyond all epochs of its predecessors. Put it into whatever a successor must not repeat, such as read contexts.
  Epoch epoch() const;
  // Config::incarnation for a new machine with this id, as far as this member knows. Ask after the old machine's
  // removal, and before the id is added again: snapshots do not record when that was.
  Epoch incarnation_for(NodeId peer) const;
  // Config::incarnation. A machine that starts before its predecessor is removed takes kAwaitsRemoval until then.
  Epoch incarnation() const;
  void set_incarnation(Epoch incarnation);
  // For a new machine whose predecessor may have acknowledged entries up to `last`. Until its own log is as up to date,
  // it votes as if it had them, and does not campaign.
  void set_vote_floor(EntryId last);
  // Handles a message from a peer or a storage thread. Peers may send anything: messages that no correct member sends
  // are refused.
  Refusal step(const Message& message);
  // Asks for a read index. The answer is a ReadState with the same context in a later Ready, unless the read is
  // refused. Contexts must not repeat.
  Refusal read_index(std::uint64_t context);
  // Whether this member leads and may read up to commit() without asking others, as ReadOnlyMode::LeaseBased does. If
  // not, read_index() also renews the lease. Needs check_quorum, and wait_after_restart on all members.
  bool has_lease() const;
  void transfer_leadership(NodeId transferee);
  Refusal forget_leader();
  void report_unreachable(NodeId peer);
  void report_snapshot(NodeId peer, bool ok);

  bool has_ready() const;
  // REQUIRES: advance() was called for the last Ready, unless async_storage_writes is on.
  Ready ready();
  // Same, but reuses the memory of `ready`, so that a loop with a single Ready allocates nothing.
  void ready(Ready& ready);
  void advance();

  Status status() const;
  // Single values, which are cheaper than status().
  NodeId id() const;
  Role role() const;
  Term term() const;
  NodeId leader() const;
  Index commit() const;
  Index applied() const;
  Index last_index() const;
  Index first_index() const;
  HardState hard_state() const;
  ConfState conf_state() const;  // in force
  // The highest entry that a leader knows to be in the log of `peer`. Returns nullopt if `peer` is not in the
  // configuration.
  std::optional<Index> match(NodeId peer) const;
  // Entries in [low, high) of this member's log, durable or not.
  Storage::EntriesResult entries(Index low, Index high, std::uint64_t max_size) const;
  Storage::TermResult term_of(Index index) const;

  // Everything that decides what this member does next, as one number. Leaves out the random generator and how much
  // of an election timeout has passed. REQUIRES: !has_ready().
  std::uint64_t fingerprint() const;

  // For tests and teaching: starts an election as if the clock had jumped, even if that breaks a leader's lease.
  Refusal time_out();
  // For tests and teaching: sets the number of ticks until the next election timeout.
  void set_randomized_election_timeout(int ticks);
  // The core, for tests of the algorithm itself.
  Core& core() { return *raft_; }
  const Core& core() const { return *raft_; }

 private:
  // Reported by advance(), besides durable and applied entries.
  struct Advance {
    std::vector<Message> promises;  // from this member to itself
    std::shared_ptr<const Snapshot> snapshot;
    std::uint64_t uncommitted_size = 0;
    bool due = false;  // whether advance() has anything to report to the core
  };

  explicit RawNode(std::unique_ptr<Core> raft);
  // Returns true if it has held a change back, for which this Ready must sync the commit index.
  bool hold_back_change(Ready& ready);
  // Without DialectOption::DurableCommit: keeps the commit index out of `ready`, as far as that is possible.
  [[gnu::cold]] void leave_out_commit(Ready& ready, bool has_new_vote);
  void add_storage_messages(Ready& ready, std::uint64_t committed_size, bool syncs_commit);
  inline void plan_advance(Ready& ready);
  void hand_out_promises(Ready& ready);
  bool append_response_needed(const Ready& ready) const;
  Message append_response(const Ready& ready) const;
  Message apply_response(const Ready& ready, std::uint64_t size) const;
  void tell_sent(const Message& message) const;

  std::unique_ptr<Core> raft_;
  SoftState previous_soft_;
  HardState previous_hard_;
  Advance advance_;
};

}  // namespace raftarium::raft
