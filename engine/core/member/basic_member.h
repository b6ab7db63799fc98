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
// After a disk error, at a committed entry that it cannot decode, or on proof that its log has lost entries, the member
// does nothing more. failure() returns the error. To copy a member, copy its disk too, and rebind() the new member to
// the new disk. Of two members that share a Disk, only the one that starts last or acts first goes on.
//
// Every function that can reach the state machine is noexcept, because a step that is left halfway cannot be resumed.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/limit.h"
#include "base/result.h"
#include "member/admission.h"
#include "member/lease_clock.h"
#include "member/membership_guard.h"
#include "member/requests.h"
#include "member/session_guard.h"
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

// The committed entry at which a member has stopped, because it cannot decode it. The entry stays in the log, and the
// member applies it after an upgrade.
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
};

// What a member does at its first start. Its empty disk cannot tell whether the cluster exists already.
enum class FirstStart : std::uint8_t {
  Unspecified,  // start() refuses this for a voter of Options::first. Any other member joins
  Found,        // begins a new cluster, together with the other voters of Options::first
  Join,         // waits until the existing cluster adds it, also if it replaces a voter of Options::first
};

struct Options {
  // The state in which the cluster began: its configuration, and optionally a state machine. With index 0 and term 0,
  // the log starts empty. Every member needs the same one, at every start.
  std::shared_ptr<const raft::Snapshot> first{};
  // Set this to false for a member's first start, and only then. start() refuses an empty disk if it is true, and a
  // disk with a log if it is false.
  bool must_exist = true;
  // A number for this cluster alone; a new cluster refuses 0. start() fails on the disk of another cluster or member.
  std::uint64_t cluster = 0;
  storage::WalOptions wal{};
  SnapshotPolicy snapshot{};
  std::uint64_t request_timeout_ticks = 50;  // after which a write or read times out; 0: never
  // Proposes a forwarded write again to each new leader while the request is waiting. The machine must recognise
  // repetitions by their session (state_machine.h).
  bool propose_again = false;
  // Whether to fill `appended`, `committed` and `applied` in BasicOutput. Turn this off if you need only the results
  // of requests; it saves copying every entry.
  bool tell_entries = true;
  // Only comparisons and replays want fewer.
  raft::Fixes fixes = raft::Fixes::all();
  // For ReadMode::Lease, on every member, together with raft::Config::wait_after_restart.
  struct Clock {
    // Never goes back, and keeps running while the machine is suspended, like Linux's CLOCK_BOOTTIME.
    std::function<std::int64_t()> now_us{};
    std::int64_t tick_us =
        0;  // time between two calls of tick(); the member ignores calls that come faster
  };
  Clock clock{};
  // Whether a new member takes part only once the others have admitted it (admission.h). Turn this off only if your
  // program does that job itself, and then on all members.
  bool needs_admission = true;
  // Counts only if must_exist is false. A Config::incarnation implies Join.
  FirstStart first_start = FirstStart::Unspecified;
};

struct SimulatorAccess;

template <StateMachine M>
class BasicMember {
 public:
  using Command = typename M::Command;
  using Outcome = typename M::Outcome;
  using Query = typename M::Query;
  using Output = BasicOutput<M>;

  // Starts a member from the contents of `disk`, or at its first start from options.first. Always sets
  // async_storage_writes in the configuration, and replaces its fixes by those of `options`. Fails if the log is known
  // to have lost its end, or the folder one of its files.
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
  // Starts again from the disk, with the checks of a start() that is not the first. REQUIRES: !running().
  base::Status restart() noexcept;
  // Last resort after a majority is lost for good, like etcd's --force-new-cluster. Makes this member the only voter,
  // and stops it. Then call restart(). Entries that it never received are lost. Entries not known to be committed are
  // dropped, unless it cannot know: in the paper's dialect, and as a joiner that has not caught up. The other members
  // belong to another cluster from then on. Fails while a sync is under way, at an entry that it cannot decode, and if
  // it has never been admitted. REQUIRES: running().
  base::Status force_alone() noexcept;
  // Makes a snapshot of everything that is committed, and stops the member. After restart() its log begins behind that
  // snapshot, so every new member gets a snapshot. A sole member that has committed anything then admits members with
  // any Options::first that is older than the snapshot. REQUIRES: running().
  base::Status replace_log_by_snapshot() noexcept;
  // The error because of which a running member does nothing more, or nullopt.
  const std::optional<base::Error>& failure() const { return failure_; }
  // Whether the member takes part in Raft. A new one first waits for the others.
  bool is_admitted() const { return admission_.is_admitted(); }
  // For the operator: why the member has stopped, or what it waits for. Empty if all is well.
  std::string problem() const;

  // Why nothing is written at the moment, if the disk is full. With storage::WalOptions::waits_for_room, such a member
  // takes part in everything that needs no write. It goes on as soon as there is room.
  const std::optional<base::Error>& no_room() const { return storage_.no_room(); }

  // All functions from here on REQUIRE: running(). Returns false if only the clock advanced, so that there is no new
  // work for pump().
  bool tick() noexcept;
  // Handles a message from a peer. Peers may send anything: messages that no correct member sends, that are for another
  // member or cluster, or that this one could not store or decode, are refused.
  // A snapshot with stored_bytes needs its file first. The receiver writes the parts with a storage::SnapshotWriter,
  // on a Disk of its own on this member's directory and under identity(), and calls finish(). The sender reads them
  // with a storage::SnapshotFile.
  raft::Refusal step(const raft::Message& message) noexcept;
  // As raft::RawNode::campaign(). In a new cluster, the election starts as soon as this member is admitted.
  raft::Refusal campaign();
  void transfer_leadership(raft::NodeId to) { node_->transfer_leadership(to); }
  // Adds, promotes, demotes or removes members. Several changes at once use a joint configuration. The change takes
  // effect when its entry is applied, which Output::configurations reports. Only one change may be pending. The
  // change's context can carry the new members' addresses (raft::address_context). addresses() has them once the
  // change is applied. A new voter is a learner until it has caught up, and the leader refuses a change after which the
  // servers that run could not commit (membership_guard.h).
  raft::Refusal propose_conf_change(const raft::ConfChange& change);
  // Reports whether a MsgSnap reached `peer`. The peer gets no entries until this is called or it answers.
  void report_snapshot(raft::NodeId peer, bool ok) { node_->report_snapshot(peer, ok); }
  void report_unreachable(raft::NodeId peer) { node_->report_unreachable(peer); }
  // Reports a new connection to `peer`. If it leads, repeats requests that may have been lost with the last one:
  // reads, and writes as described at Options::propose_again.
  void report_reconnected(raft::NodeId peer) noexcept;

  // Proposes a write. The caller must look for it in Output::applied. Returns TooLarge or NotUnderstood if the state
  // machine rejects the command, and NotUnderstood if it encodes to no bytes or cannot be decoded again.
  raft::Refusal propose(const Command& command) noexcept { return try_to_propose(command).refusal; }
  // Proposes a write. Its result comes in Output::finished, even if it is refused.
  Ticket submit(const Command& command) noexcept;
  // Starts a read. Its result comes in Output::answers. Only `mode` decides whether it may use a lease,
  // and not raft::Config::read_only.
  Ticket read(ReadMode mode, const Query& query) noexcept;

  // Whether a read with ReadMode::Lease would be answered without a round of heartbeats.
  bool lease_holds() const;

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
  // REQUIRES: called once for each begin_snapshot(), unless the member has crashed since.
  void finish_snapshot(const SnapshotWork& work, const base::Result<std::uint64_t>& written,
                       Output& output);

  // Makes a snapshot now, and shortens the log to the policy's keep_entries. Returns false if the last snapshot is as
  // new, or if the disk fails. If a new member needs the snapshot, the member tries again in each election timeout.
  bool make_snapshot(Output& output) noexcept;
  // Runs the Ready loop until there is nothing left to do, and adds the results to `output`.
  void pump(Output& output) noexcept;

  // Whether there are writes to sync and no sync is under way.
  bool wants_sync() const { return !syncing_ && !writes_.empty() && !failure_; }
  // Whether pump() would do nothing, as after most ticks.
  bool is_quiet() const {
    return !node_->has_ready() && recorder_.events.empty() && answers_.empty() && requests_.is_quiet() &&
           !wants_sync() && !failure_ && !owes_snapshot() && !admission_.has_messages();
  }
  // REQUIRES: wants_sync().
  storage::Wal::SyncTicket begin_sync();
  // Runs the ticket if the caller has not. Ignores one that is finished already, or from before a crash.
  void finish_sync(const storage::Wal::SyncTicket& ticket, const base::Status& result) noexcept;
  // Syncs in one call, if wants_sync().
  void sync_now();

  // Sends all trace points to `tracer` from now on, also after restarts. A tracer that wants only decisions gets those
  // instead. Null turns this off. Copies of the member have no tracer.
  void set_tracer(raft::Observer* tracer) { recorder_.tell(tracer); }
  raft::Observer* tracer() const { return recorder_.tracer(); }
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
  friend struct SimulatorAccess;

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
    raft::Observer* tracer() const { return tracer_; }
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

  // What only a simulated member has. It lacks the guards of member_guards_inl.h, to show what goes wrong without them.
  struct Simulated {
    std::uint64_t cache_from_bytes = 0;
    std::optional<raft::ConfChangeSingle> former_self{};
  };
  // The state of those guards, which a crash loses.
  struct Guards {
    SessionGuard<M> sessions{};
    Contacts contacts{};
    MembershipGuard changes{};
    std::optional<LeaseClock> lease{};
    std::optional<std::int64_t> no_lease_until_us{};  // because of a peer that does not honour it
    std::shared_ptr<storage::Wal::SyncTicket::Receipt> open_sync{};
    bool wants_campaign = false;   // once it is admitted
    std::uint64_t disk_steps = 0;  // see storage::Disk::steps()
    int early_ticks = 0;           // in a row, up to Config::election_ticks
  };
  struct Proposal {
    raft::Refusal refusal = raft::Refusal::None;
    std::string why{};       // if the refusal does not say it all
    std::uint64_t hash = 0;  // see SessionCheck
  };

  BasicMember(const raft::Config& config, storage::Disk& disk, storage::DurableStorage storage,
              const Options& options);
  // Copies or moves all fields.
  template <class Other>
  BasicMember(std::in_place_t tag, Other&& other);
  // Loads the machine of a snapshot. Returns a new one for a cluster's first snapshot, if that has no data.
  base::Result<M> restore(const raft::Snapshot& snapshot) const;
  base::Status start_core();
  base::Status create_node();
  void cache_machine(const base::Bytes& snapshot, const M& machine);
  Proposal try_to_propose(const Command& command);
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
  bool apply_all(const raft::Entries& entries, Output& output);
  void apply_change(const raft::Entry& entry, Output& output);
  void recall_former_self(Output& output);
  void skip_to(raft::Index index);
  void stop_at(const raft::Entry& entry, const base::Error& why, Output& output);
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

  // member_guards_inl.h
  bool is_guarded() const { return !simulated_; }
  base::Status start_guards();
  // Call before anything that may write or send. Stops this member if another one has used its disk.
  bool keeps_disk();
  Admission::Host as_host() { return {config_, *disk_, storage_, *node_}; }
  // Returns nullopt if the core may have the message.
  std::optional<raft::Refusal> screen(const raft::Message& message);
  void on_admitted();
  void mark_messages(std::vector<raft::Message>& messages, std::size_t from);
  bool guards_changes() const;
  std::optional<raft::Refusal> screen_proposal(const raft::Message& message);
  bool proves_lost_entries(const raft::Message& heartbeat) const;
  // Returns whether the core gets this tick.
  bool counts_tick();
  std::uint32_t honoured_lease_us() const;
  // Why a snapshot that the owner reports as written cannot be used.
  base::Status check_written(const raft::Snapshot& snapshot);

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
  std::optional<Simulated> simulated_;
  std::uint64_t random_ = 0;  // see random_token()
  Admission admission_;
  Guards guards_;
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
  std::shared_ptr<const Cached> cached_;        // see Simulated::cache_from_bytes; survives a crash
  std::vector<std::string> refused_snapshots_;  // for the next pump()
  Recorder recorder_;
  BasicRequests<M> requests_;
  std::uint64_t applied_bytes_ = 0;  // since the last snapshot or attempt
  raft::Index snapshot_tried_;       // index of the last attempt, successful or not
  bool snapshot_wanted_ = false;     // SnapshotPolicy::beside
  bool snapshot_begun_ = false;
  raft::Index forgotten_to_;           // the log in memory is shortened up to here, a little at a time
  bool joiner_waits_ = false;          // a new member needs a snapshot whose configuration includes it
  std::uint64_t ticks_ = 0;            // since reads were last repeated
  raft::Index commit_at_crash_;        // only a RuleHook can know it
  std::optional<raft::RawNode> node_;  // none while crashed
  raft::Ready ready_;                  // reused memory, empty between calls, and not copied
};

}  // namespace raftarium::member
