#pragma once
// BasicMember: one replica of the cluster. Connects the consensus core, a log on disk and a state machine, and runs
// the Ready loop. Also handles client requests, and decides when to make snapshots and shorten the log.
//
// It has no network, clock or threads. Its owner delivers messages, calls tick(), and decides when to sync writes.
// Messages that depend on a write leave the member only after the sync:
//
//   member.pump(output)                    send output.messages
//   if (member.wants_sync()) {
//     ticket = member.begin_sync()
//     result = ticket.run(disk)            on another thread, or later; the member can be used meanwhile
//     member.finish_sync(ticket, result)
//     member.pump(output)                  outputs what waited for the sync: votes, acknowledgements, applied entries
//   }
//
// After a disk error the member does nothing more. failure() returns the error, and only crash() and restart() can
// help, if the disk works again. To copy a member, copy its disk too, and rebind() the new member to the new disk.
// machine.h does that.
//
// Every function that can reach the state machine is noexcept, because a step that is left halfway cannot be resumed.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/limit.h"
#include "base/result.h"
#include "member/requests.h"
#include "member/state_machine.h"
#include "raft/raft.h"
#include "storage/disk.h"
#include "storage/durable_storage.h"

namespace raftarium::member {

// A command that this member has applied.
template <class M>
struct BasicApplied {
  raft::EntryId id;
  typename M::Command command;
  typename M::Outcome outcome;
};

// A snapshot was made, and the log was shortened.
struct Compaction {
  raft::EntryId snapshot;   // the last entry that it covers
  std::uint64_t bytes = 0;  // size of the state machine's data
  raft::Index first_index;  // the first entry that the log still has
};

// A change of the configuration was applied.
struct Configured {
  raft::Index index;  // index of the change's entry
  raft::ConfState configuration;
};

// A committed entry that this release cannot decode, for example from a newer release. It is skipped and changes
// nothing. A snapshot would make that permanent, so the member adopts none of its own until the program has heard of
// the entry and goes on: until pump() gets an output whose `not_understood` is empty, or is called an election timeout
// later. A program that ends before that finds the entry in its log after an upgrade.
struct NotUnderstood {
  raft::EntryId id;
  std::string why;
};

// Everything that a member did since the last pump().
template <StateMachine M>
struct BasicOutput {
  std::vector<raft::Message> messages;  // to be sent to other members
  std::vector<raft::Entry> appended;    // written to the log, in order, but not durable yet
  std::vector<raft::Entry> committed;   // all applied entries, including those that are not commands
  std::vector<BasicApplied<M>> applied;
  std::vector<raft::Event> events;                           // in order
  std::vector<BasicFinished<typename M::Outcome>> finished;  // submitted writes that ended
  std::vector<BasicAnswer<typename M::Reply>> answers;       // reads that ended
  std::vector<Compaction> compactions;
  std::vector<Configured> configurations;
  // Why a snapshot was not made, so that the log keeps growing, or why one from the leader was not taken.
  std::vector<std::string> refused_snapshots;
  std::vector<NotUnderstood> not_understood;
  std::vector<raft::Mistake> mistakes;  // decisions that bug switches have changed, in order

  bool is_empty() const { return messages.empty() && mistakes.empty() && is_only_messages(); }
  // Whether there is nothing except messages and mistakes.
  bool is_only_messages() const {
    return appended.empty() && committed.empty() && applied.empty() && events.empty() && finished.empty() &&
           answers.empty() && compactions.empty() && configurations.empty() && refused_snapshots.empty() &&
           not_understood.empty();
  }
  // Removes the contents but keeps the memory for the next step.
  void clear();
};

// When a member makes a snapshot by itself. The limits count from the last snapshot, and the first one reached
// decides. With the defaults, log and memory stay limited.
struct SnapshotPolicy {
  std::uint64_t entries = 100'000;   // applied entries; 0: off
  std::uint64_t bytes = 64U << 20U;  // total raft::Entry::size() of applied entries; 0: off
  // What the log keeps for followers that are only a little behind.
  std::uint64_t keep_entries = 10'000;
  std::uint64_t keep_bytes = 64U << 20U;  // fewer entries if they have more bytes together; 0: no limit
  // Makes a snapshot only after applying at least a quarter of the last one's size, so that a large state is not
  // written again after a few changes. Always done with `beside`.
  bool in_proportion = true;
  // Up to this many bytes, the whole size of the last snapshot counts instead of a quarter. Then a state of medium size
  // is written less often, and the log takes more room.
  std::uint64_t whole_to = 0;
  // The owner writes snapshots on another thread when wants_snapshot() is true. If it does not, the log grows without
  // limit. Members then make snapshots at different times.
  bool beside = false;
  // For simulations, which restart a member thousands of times: keeps the machine of the newest snapshot if that has at
  // least this many bytes. A restart still reads and checks the file, but does not decode it again. 0: off.
  std::uint64_t cache_from_bytes = 0;
};

struct Options {
  // The start of a member with an empty disk: the configuration, and optionally a state machine. With index 0 and term
  // 0, the log starts empty. Every start needs it, also from an existing disk.
  std::shared_ptr<const raft::Snapshot> first{};
  // Further entries of the initial log, in order and not committed, and the member's initial term. If the term is 0,
  // there are none.
  std::vector<raft::Entry> first_entries{};
  raft::Term first_term{};
  // Set this if the member has run before. An empty disk is then an error, and so is a log that is known to have lost
  // its end, because the member could vote against its own promises. Remove it, and add it again under another id.
  bool must_exist = false;
  std::uint64_t cluster = 0;  // start() fails if the disk belongs to another cluster or member
  storage::WalOptions wal{};
  SnapshotPolicy snapshot{};
  std::uint64_t request_timeout_ticks = 50;  // after which a write or read times out; 0: never
  // Proposes a forwarded write again to each new leader while the request is waiting. The machine must recognise
  // repetitions by their session (state_machine.h).
  bool propose_again = false;
  // Whether to fill `appended`, `committed` and `applied` in BasicOutput. Turn this off if you need only the results
  // of requests; it saves copying every entry.
  bool tell_entries = true;
  // The least number for this run of the member. Late answers to reads of earlier runs are told apart by it. The member
  // counts its runs on the disk, so this can stay 0.
  std::uint32_t life = 0;
  // Deprecated: use `fixes`. These mean raft::Fixes::of_version(2), (3) and (4).
  bool as_first_released = false;
  bool as_second_released = false;
  bool as_third_released = false;
  // For simulations only: the change that puts this member's id back into `first`. A new machine with a founder's name
  // starts outside the configuration. It must apply the log's changes to the configuration that all others had.
  std::optional<raft::ConfChangeSingle> former_self{};
  bool as_fourth_released = false;  // deprecated: raft::Fixes::of_version(5)
  // Only simulations of earlier versions, and tests, want fewer.
  raft::Fixes fixes = raft::Fixes::all();

  // `fixes`, without those that a deprecated option turns off.
  raft::Fixes effective_fixes() const {
    if (is_newest()) return fixes;
    const int version = as_first_released ? 2 : as_second_released ? 3 : as_third_released ? 4 : 5;
    return fixes & raft::Fixes::of_version(version);
  }
  // Deprecated, like the options that they read.
  bool is_after_third() const { return !as_first_released && !as_second_released && !as_third_released; }
  bool is_newest() const { return is_after_third() && !as_fourth_released; }
};

template <StateMachine M>
class BasicMember {
 public:
  using Command = typename M::Command;
  using Outcome = typename M::Outcome;
  using Query = typename M::Query;
  using Output = BasicOutput<M>;

  // Starts a member from the contents of `disk`, or from options.first if the disk is empty. Always sets
  // async_storage_writes in the configuration, and replaces its fixes by those of `options`.
  static base::Result<BasicMember> start(const raft::Config& config, storage::Disk& disk,
                                         const Options& options) noexcept;

  BasicMember(const BasicMember& other) noexcept;
  BasicMember(BasicMember&& other) noexcept;
  BasicMember& operator=(BasicMember other) noexcept;
  ~BasicMember() = default;

  // Call after copying a member together with its disk.
  void rebind(storage::Disk& disk);

  bool running() const { return node_.has_value(); }
  // Stops at once. Does not touch the disk, whose owner must close the files.
  void crash() noexcept;
  // Starts again from the disk, with the options and the checks of start(). REQUIRES: !running().
  base::Status restart() noexcept;
  // Last resort after a majority is lost for good, like etcd's --force-new-cluster. Makes this member the only voter,
  // and stops it. Then call restart(). Entries that it never received are lost. Entries not known to be committed are
  // dropped, unless it cannot know: in the paper's dialect, and as a joiner that has not caught up. The other members
  // must not start again with their old disks. Fails while a sync is under way, and if it needs a snapshot after it has
  // skipped an entry itself. REQUIRES: running().
  base::Status force_alone() noexcept;
  // Makes a snapshot of everything that is committed, and stops the member. After restart() its log begins behind that
  // snapshot, so every new member gets a snapshot, whatever its own Options::first says. Fails if it skips an entry
  // that no pump() has reported. REQUIRES: running().
  base::Status replace_log_by_snapshot() noexcept;
  // The disk error because of which a running member does nothing more, or nullopt.
  const std::optional<base::Error>& failure() const { return failure_; }

  // Why nothing is written at the moment, if the disk is full. With storage::WalOptions::waits_for_room, such a member
  // takes part in everything that needs no write. It goes on as soon as there is room.
  const std::optional<base::Error>& no_room() const { return storage_.no_room(); }

  // All functions from here on REQUIRE: running(). Returns false if only the clock advanced, so that there is no new
  // work for pump().
  bool tick() noexcept;
  // Handles a message from a peer. Peers may send anything: messages that no correct member sends, or that this one
  // could not store or decode, are refused.
  // A snapshot with stored_bytes needs its file first. The receiver writes the parts with a storage::SnapshotWriter,
  // on a Disk of its own on this member's directory and under identity(), and calls finish(). The sender reads them
  // with a storage::SnapshotFile.
  raft::Refusal step(const raft::Message& message) noexcept;
  // Like a clock that jumps: a leader's lease may no longer hold. Prefer transfer_leadership().
  raft::Refusal campaign() { return node_->campaign(); }
  void transfer_leadership(raft::NodeId to) { node_->transfer_leadership(to); }
  // Adds, promotes, demotes or removes members. Several changes at once use a joint configuration. The change takes
  // effect when its entry is applied, which Output::configurations reports. Only one change may be pending. The
  // change's context can carry the new members' addresses (raft::address_context). addresses() has them once the
  // change is applied.
  raft::Refusal propose_conf_change(const raft::ConfChange& change) {
    if (!change.is_encodable()) return raft::Refusal::BadConfChange;
    if (raft::encode(change).size() > storage::kMaxEntryBytes) return raft::Refusal::Malformed;
    return node_->propose_conf_change(change);
  }
  // Reports whether a MsgSnap reached `peer`. The peer gets no entries until this is called or it answers.
  void report_snapshot(raft::NodeId peer, bool ok) { node_->report_snapshot(peer, ok); }
  void report_unreachable(raft::NodeId peer) { node_->report_unreachable(peer); }
  // Reports a new connection to `peer`. If it leads, repeats requests that may have been lost with the last one:
  // reads, and writes as described at Options::propose_again.
  void report_reconnected(raft::NodeId peer) noexcept;

  // Proposes a write. The caller must look for it in Output::applied. Returns TooLarge or NotUnderstood if the state
  // machine rejects the command, and NotUnderstood if it encodes to no bytes.
  raft::Refusal propose(const Command& command) noexcept {
    std::string why;
    return propose(command, why);
  }
  // Proposes a write. Its result comes in Output::finished, even if it is refused.
  Ticket submit(const Command& command) noexcept;
  // Starts a read. Its result comes in Output::answers. Linearizable reads need raft::ReadOnlyMode::Safe in the
  // configuration. Otherwise they are only as safe as lease reads.
  Ticket read(ReadMode mode, const Query& query) noexcept;

  // Writes a snapshot while the member keeps running (SnapshotPolicy::beside):
  //
  //   if (member.wants_snapshot()) work = member.begin_snapshot()
  //   result = work.write(disk)              on another thread, with its own Disk on the member's directory
  //   member.finish_snapshot(work, result, output)
  //
  // Whenever member.storage().needed() has changed, also call storage::remove_unneeded() on that thread.
  struct SnapshotWork {
    M machine{};
    raft::Snapshot snapshot{};  // without the data
    storage::Identity identity{};
    storage::Needed needed{};  // write() first removes older files
    // Returns the size of the machine's data.
    base::Result<std::uint64_t> write(storage::Disk& disk) const noexcept;
  };
  // False while a leader's snapshot is being installed, because its configuration takes effect before its state is
  // here.
  bool wants_snapshot() const { return snapshot_wanted_ && !snapshot_begun_ && !received_ && !failure_; }
  // REQUIRES: wants_snapshot().
  SnapshotWork begin_snapshot() noexcept;
  // Leaves the snapshot to a later pump() if it has to wait (NotUnderstood).
  // REQUIRES: called once for each begin_snapshot(), unless the member has crashed since.
  void finish_snapshot(const SnapshotWork& work, const base::Result<std::uint64_t>& written,
                       Output& output);

  // Makes a snapshot now, and shortens the log to the policy's keep_entries. Returns false if the last snapshot is as
  // new, or if the disk fails. If a new member needs the snapshot, the member tries again in each election timeout.
  // Also returns false if the snapshot has to wait (NotUnderstood). A later pump() then makes it.
  bool make_snapshot(Output& output) noexcept;
  // Runs the Ready loop until there is nothing left to do, and adds the results to `output`.
  void pump(Output& output) noexcept;

  // Whether there are writes to sync and no sync is under way.
  bool wants_sync() const { return !syncing_ && !writes_.empty() && !failure_; }
  // Whether pump() would do nothing, as after most ticks.
  bool is_quiet() const {
    return !node_->has_ready() && recorder_.events.empty() && answers_.empty() && requests_.is_quiet() &&
           !wants_sync() && !failure_ && !owes_snapshot() && !is_skip_ignored();
  }
  // REQUIRES: wants_sync().
  storage::Wal::SyncTicket begin_sync();
  // REQUIRES: called once for each ticket, unless the member has crashed since.
  void finish_sync(const storage::Wal::SyncTicket& ticket, const base::Status& result) noexcept;
  // Syncs in one call.
  void sync_now();

  // Sends all trace points to `tracer` from now on, also after restarts. A tracer that wants only decisions gets those
  // instead. Null turns this off. Copies of the member have no tracer.
  void set_tracer(raft::Observer* tracer) { recorder_.tell(tracer); }
  // See raft::RawNode::set_hook(). The hook stays after a restart.
  void set_hook(const std::shared_ptr<const raft::RuleHook>& hook) {
    config_.hook = hook;
    if (node_) node_->set_hook(hook);
  }

  // See raft::RawNode::set_incarnation(). It stays after a restart.
  void set_incarnation(raft::Epoch incarnation) {
    config_.incarnation = incarnation;
    if (node_) node_->set_incarnation(incarnation);
  }

  raft::NodeId id() const { return config_.id; }
  storage::Identity identity() const { return storage_.identity(); }
  const raft::Config& config() const { return config_; }
  const raft::RawNode& node() const { return *node_; }
  // The durable state.
  const storage::DurableStorage& storage() const { return storage_; }
  const M& machine() const { return machine_; }
  // Same as machine(), for members whose machine is a store.
  const M& store() const { return machine_; }
  // The last entry that the machine has applied.
  raft::Index applied() const { return applied_; }
  // The members' addresses in the current configuration, sorted by member.
  const std::vector<raft::Address>& addresses() const { return addresses_; }
  const BasicRequests<M>& requests() const { return requests_; }
  // Calls `visit` with each reply or vote request that waits for a sync, oldest first. Some are for this member itself.
  template <class Visit>
  void visit_held_replies(const Visit& visit) const {
    for (const Write& write : writes_) {
      for (const raft::Message& reply : write.responses) visit(reply);
    }
  }
  // The state of the core. For a crashed member, only what its storage knows.
  raft::Status status() const;
  // As raft::RawNode::fingerprint(), with the durable log, the writes under way and the waiting requests. Leaves out
  // the state machine, the contents of requests, and places on the disk. REQUIRES: pump() has just returned.
  std::uint64_t fingerprint() const;

 private:
  class Recorder : public raft::Observer {
   public:
    Recorder() = default;
    // NOLINTNEXTLINE(bugprone-copy-constructor-init): the tracer is not copied.
    Recorder(const Recorder& other) : Observer(), events(other.events), mistakes(other.mistakes) {}
    Recorder& operator=(const Recorder& other) {
      if (this == &other) return *this;
      events = other.events;
      mistakes = other.mistakes;
      return *this;
    }
    ~Recorder() override = default;
    void observe(const raft::Event& event) override { events.push_back(event); }
    void trace(const raft::TracePoint& point) override { tracer_->trace(point); }
    void mistaken(const raft::Mistake& mistake) override { mistakes.push_back(mistake); }
    void decided(const raft::Decision& decision) override { tracer_->decided(decision); }
    void tell(raft::Observer* tracer) {
      tracer_ = tracer;
      want_decisions(tracer != nullptr && tracer->wants_decisions());
      want_traces(tracer != nullptr && (tracer->traces() || !wants_decisions()));
    }
    std::vector<raft::Event> events;
    std::vector<raft::Mistake> mistakes;

   private:
    raft::Observer* tracer_ = nullptr;
  };

  // A write that may not be durable yet, and the messages that wait for it.
  struct Write {
    std::uint64_t save = 0;  // number of the save in the log
    bool must_sync = true;
    std::shared_ptr<const raft::Snapshot> snapshot{};
    raft::Responses responses{};
  };

  BasicMember(const raft::Config& config, storage::Disk& disk, storage::DurableStorage storage,
              const Options& options);
  // Copies or moves all fields.
  template <class Other>
  BasicMember(std::in_place_t tag, Other&& other);
  // Loads the machine of a snapshot. Returns a new one for a cluster's first snapshot, if that has no data.
  base::Result<M> restore(const raft::Snapshot& snapshot) const;
  base::Status start_core();
  void cache_machine(const base::Bytes& snapshot, const M& machine);
  // `why`: set if the command itself is refused.
  raft::Refusal propose(const Command& command, std::string& why);
  void handle(raft::Ready& ready, Output& output);
  raft::Refusal refuse(const raft::Message& message, raft::Refusal refusal);
  raft::Refusal refuse_snapshot(const raft::Message& message, const base::Error& why);
  // Returns false if the write has to wait for room on the disk.
  bool write(raft::Message& work, bool must_sync);
  void write_or_wait(raft::Message work, bool must_sync);
  bool write_waiting();
  void ask_again(raft::NodeId leader);
  void release_writes();
  void want_sync();             // of everything that is written
  void settle(Output& output);  // pumps and syncs until there is nothing left to do
  void fail(const base::Error& why);
  void apply(const raft::Entry& entry, Output& output);
  void apply_change(const raft::Entry& entry, Output& output);
  void recall_former_self(Output& output);
  void skip_to(raft::Index index);
  void skip(const raft::Entry& entry, const base::Error& why, Output& output);
  bool is_skip_ignored() const { return unheard_ && unheard_->ticks >= config_.election_ticks; }
  void accept_skips(Output& output);
  base::Error unheard_error() const;
  void take_addresses(const std::vector<raft::Address>& news, const raft::ConfState& configuration);
  bool may_ask() const;
  raft::Index ask(ReadMode mode, std::uint64_t context);
  // Whether the policy asks for a snapshot at `applied`.
  bool snapshot_due(raft::Index applied) const;
  bool save_snapshot(raft::Index applied, const M& machine, Output& output);
  static constexpr std::uint64_t kForgottenAtATime = base::limit(256, 2);  // entries
  void forget(std::uint64_t at_most);
  base::Result<raft::Snapshot> fill_snapshot(raft::Snapshot snapshot, const M& machine);
  base::Status write_forced_log();
  base::Status skip_predecessor(raft::Term term);
  raft::Index first_kept(raft::Index snapshot) const;
  raft::Refusal step_known_snapshot(const raft::Message& message);
  void save_offered_snapshot(Output& output);
  void note_snapshot(raft::Index index, std::uint64_t bytes, const base::Status& status, Output& output);
  raft::ConfState configuration() const;
  void snapshot_if_due(Output& output);
  void note_joiners(const raft::ConfState& configuration);
  // Returns whether there is new work.
  bool retry_joiner_snapshot();
  // Whether pump() has to make a snapshot for a new member. It must not while a leader's snapshot is being installed.
  bool owes_snapshot() const { return joiner_waits_ && !options_.snapshot.beside && !received_; }

  // member_seam_inl.h
  storage::Save what_to_save(raft::Message& work, bool must_sync);
  void reply_before_sync(const storage::Save& save, raft::Message& work);
  base::Status keep_persistent_state();
  bool knows_commit() const;
  void before_apply(raft::Index index, Output& output);
  void report_durable(const Write& write);
  void report_lease_read();
  void report(raft::Mistake mistake);
  [[gnu::cold]] void decide(raft::Decision decision);

  raft::Config config_;
  Options options_;
  storage::Disk* disk_;
  storage::DurableStorage storage_;
  struct Unwritten {
    raft::Message work;
    bool must_sync = true;
  };
  std::vector<Unwritten> unwritten_;    // wait for room on the disk
  std::vector<Write> writes_;           // oldest first; the first one needs a sync
  std::vector<raft::Message> answers_;  // to other members, released by a sync
  bool syncing_ = false;
  std::optional<base::Error> failure_;
  M machine_;
  raft::Index applied_;                   // by machine_
  std::vector<raft::Address> addresses_;  // sorted by member
  std::optional<M> received_;             // machine of the last received snapshot, until that is durable
  raft::Index received_index_;
  // Without DialectOption::SkipKnownSnapshots: a leader's snapshot of entries that the log has, until they are applied.
  std::shared_ptr<const raft::Snapshot> offered_;
  struct Cached {
    base::Bytes snapshot;
    M machine;
  };
  std::shared_ptr<const Cached> cached_;        // see SnapshotPolicy::cache_from_bytes; survives a crash
  std::vector<std::string> refused_snapshots_;  // for the next pump()
  Recorder recorder_;
  BasicRequests<M> requests_;
  std::uint64_t applied_bytes_ = 0;  // since the last snapshot or attempt
  raft::Index snapshot_tried_;       // index of the last attempt, successful or not
  bool snapshot_wanted_ = false;     // SnapshotPolicy::beside
  bool snapshot_begun_ = false;
  // The first skipped entry that the program may not have heard of, and the snapshots that wait for that.
  struct Unheard {
    raft::Index index;
    int ticks = 0;                            // since it was skipped
    bool wants_snapshot = false;              // make_snapshot() was called
    std::optional<raft::Snapshot> written{};  // finish_snapshot() was called
  };
  std::optional<Unheard> unheard_;
  raft::Index forgotten_to_;           // the log in memory is shortened up to here, a little at a time
  bool joiner_waits_ = false;          // a new member needs a snapshot whose configuration includes it
  std::uint64_t ticks_ = 0;            // since reads were last repeated
  raft::Index commit_at_crash_;        // only a RuleHook can know it
  std::optional<raft::RawNode> node_;  // none while crashed
  raft::Ready ready_;                  // reused memory, empty between calls, and not copied
};

}  // namespace raftarium::member
