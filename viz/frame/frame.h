#pragma once
// Frame: everything that a panel may read, as one immutable value. Built from a timeline between two steps. It holds
// no reference into the world, so a panel cannot change what it shows.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kv/types.h"
#include "lab/timeline/timeline.h"
#include "raft/raft.h"
#include "sim/names.h"
#include "viz/frame/disk_view.h"
#include "viz/frame/mechanisms.h"

namespace raftarium::viz {

using Process = sim::ProcessState;

struct EntryView {
  raft::Term term;
  raft::Index index;
  std::string text;        // "x=5"; a dash for a leader's empty entry; the change for a configuration
  bool committed = false;  // as this member knows
  raft::EntryType type = raft::EntryType::Normal;
  base::Bytes data{};  // from which `text` is made
  bool stays = false;  // the cluster has committed it, though this member does not know
  // A scenario's initial entries only have to differ, so their values say nothing.
  enum class Kind : std::uint8_t { Command, NoOp, Initial } kind = Kind::Command;
  std::string brief{};  // for a narrow cell: a write's key, or "+S4"; may be empty
  bool shows_term = true;
  std::uint64_t client = 0;  // the session of its command; 0: none
  bool is_retry = false;     // an earlier entry, which may be gone by now, was made for the same request
  bool is_committed() const { return committed || stays; }
};

// The fault of the next call of this kind.
using NextFault = std::pair<storage::DiskOp, storage::DiskFault>;

// Recent changes of a log that its entries no longer show (log_past.h).
struct LogPast {
  struct Probe {
    raft::Index rejected;  // the append after this entry
    raft::Index next;      // the leader's next index afterwards
  };
  std::vector<EntryView> ghosts;  // the last entries of the latest loss
  raft::Index first_lost;         // before the first ghost if many entries were lost
  lab::LogChange::Kind loss = lab::LogChange::Kind::Overwritten;
  std::int64_t lost_us = -1;  // -1: no recent loss
  bool is_fresh = false;      // while time runs: the viewer has had only seconds to see the loss
  std::vector<Probe> probes;  // newest first
  std::optional<lab::LogChange::Kind> snapshot;  // Compacted or Restored, if its snapshot is new
};

// What a violation has done to one server (marks/harm.h). Only an observer knows it.
struct Harm {
  std::vector<EntryView> lost;  // committed entries that its log should have; the first few
  const char* how = "";         // "overwritten"
  raft::Index kept;             // it has the committed entry that another log has lost; 0: none
  raft::NodeId differs_from;    // has applied another entry at the same index
  std::string value;            // where their state machines differ: "x=2"; empty if they do not
  std::string note;             // for harm that no entry shows: "voted twice in term 2"
  bool any() const { return !lost.empty() || !kept.is_zero() || !value.empty() || !note.empty(); }
};

struct StoredLog;     // stored_log.h
struct CrashOutcome;  // the same

// A server's disk, and what has just happened to it.
struct StorageView {
  std::shared_ptr<const StoredLog> log;       // null unless it is down, or disks are notable or requested
  std::shared_ptr<const CrashOutcome> crash;  // null unless it is down or has just restarted
  std::uint64_t restart_event = 0;            // 0 unless that is recent
  bool tears_next_write = false;              // the same
};

struct MemberView {
  raft::NodeId id;
  Process process = Process::Running;
  raft::Status status;             // for a crashed member: what its storage holds
  raft::Index snapshot_index;      // the log up to here is compacted away
  std::vector<EntryView> entries;  // the part that is looked at, at most kEntriesShown
  double election_elapsed = 0;     // share of the randomised election timeout that has passed, 0..1
  bool timer_waits = false;        // a candidate's timer starts only when its sync has ended
  std::int64_t timer_left_us = 0;  // until the election timeout or, for a leader, the next quorum check
  bool leads_minority = false;  // this leader cannot reach a quorum over the links as they are (quorum.h)
  bool checks_quorum = true;    // as a leader, steps down after an election timeout without a quorum
  std::vector<kv::KeyValue> store;  // sorted by key, at most kKeysShown
  raft::Index durable;              // the last entry that is synced
  std::string stopped_by;  // disk error that made it stop or kept it from restarting; usually empty
  sim::DiskSettings disk;
  std::vector<NextFault> next_faults;
  std::int64_t sync_ends_us = 0;  // 0 if no sync is under way
  std::int64_t drift_ppm = 0;     // how much its clock runs fast
  sim::ProcessSettings pace;      // speed of its process
  std::size_t backlog = 0;        // arrived messages and requests that its process has not finished
  std::string own;  // its settings that differ from the other members', in words; usually empty
  std::vector<ReadView> reads{};  // that it serves, oldest first, at most kReadsShown
  std::optional<raft::OpenReadRound>
      read_round{};                  // a leader's oldest ReadIndex round that still waits for a majority
  bool may_hold_lease = false;       // its settings give it a lease when it leads
  std::optional<LeaseView> lease{};  // only on a leader, and only if lease reads are in use
  std::optional<StepDownCountdown> step_down{};
  std::optional<SnapshotTransfer> snapshot_transfer{};  // that it is receiving
  std::vector<raft::Message> held_replies{};            // to other members; they leave after the sync
  LogPast past{};
  // A simulation knows everything. A foreign program or a log tells only a part, and the rest is shown as unknown.
  struct Known {
    bool role = true;
    bool term = true;
    bool commit = true;
    bool last_index = true;
    bool timer = true;
  } known{};
  const char* condition = nullptr;  // shown instead of the role, such as "not started"; usually null
  Harm harm{};
  raft::Index saved_index{};                // of its newest snapshot, which may be ahead of the compaction
  std::vector<kv::KeyValue> saved_store{};  // in that snapshot, like `store`; empty if it is very large
  StorageView storage{};
};

// Role of a member in a configuration.
enum class Standing : std::uint8_t {
  Voter,     // in a joint configuration: in both halves
  Incoming,  // joint: only in the new half
  Outgoing,  // joint: only in the old half
  Learner,
  Outside,  // a spare, or removed
};
Standing standing_of(const raft::ConfState& configuration, raft::NodeId id);
// The same, but a server that has not heard of its removal is what it takes itself for.
Standing own_standing(const raft::ConfState& configuration, const MemberView& member);

struct LinkView : sim::Link {  // directed
  raft::NodeId from;
  raft::NodeId to;
};

struct MessageView {
  std::uint64_t id = 0;  // unique in its branch, for selection
  raft::Message message;
  std::int64_t sent_us = 0;
  std::int64_t deliver_us = 0;
  double travelled = 0;       // 0..1
  bool doomed = false;        // will be lost as things are now: its link is cut or the network drops it
  bool link_cut = false;      // its link was cut before it was sent
  bool can_be_saved = false;  // it is doomed, but arrives if its link is healed in time
  bool times_known = true;    // false: only `travelled` tells where it is
  std::uint64_t part = 1;     // of a snapshot
  std::uint64_t parts = 1;
  raft::Refusal reason = raft::Refusal::None;  // why a vote was rejected, if that is known
  bool is_probe =
      false;  // the paper's heartbeat, to a follower that is not known to have the entry at prevLogIndex
  bool confirms_read = false;  // a heartbeat of a ReadIndex round, or its reply
  // These are set with Frame::waiting.
  bool waits = false;       // it carries something, and is not an idle heartbeat
  bool is_held = false;     // it has arrived, and its link or its receiver holds it
  bool is_delayed = false;  // by an action
};

// A client's request on its way to `server`, or the reply on its way back.
struct ClientMessageView : sim::ClientMessage {
  raft::NodeId server;
  std::string label;
};

// What waits for the user while the clock is paused (waiting.h).
struct Waiting {
  bool is_shown = false;    // the stage labels it
  bool is_by_hand = false;  // the user has acted at this instant
  std::vector<ClientMessageView> clients;
  std::size_t messages = 0;            // of servers and clients, except those that are held or delayed
  std::size_t held_back = 0;           // the held and the delayed ones
  std::vector<sim::Command> round;     // delivers each of them, or else finishes each sync
  std::optional<sim::Command> next;    // the first of those
  std::vector<std::uint64_t> retries;  // the requests that have nothing in flight, and can be retried
  bool has_operator = false;           // who adds, removes or configures a server, step by step
};

struct RequestView {
  std::uint64_t id = 0;
  std::string text;   // "write x=9"
  std::string state;  // "waiting", "committed", "refused: no leader", ...
  raft::NodeId node;  // the member that has it now
  std::int64_t sent_us = 0;
  std::int64_t done_us = 0;  // 0 while it is open
  std::uint32_t attempts = 0;
  bool session = true;  // applied at most once, however often it is retried
  raft::Index index;    // of its entry, once committed
  bool open = false;
  bool read = false;
  bool stale = false;  // a read that misses a write to its key, acknowledged before the read was sent
  std::int64_t point_us = -1;  // moment at which it can have taken effect (linearization.h); -1: none
  sim::RequestState status = sim::RequestState::Waiting;
  bool before_first_entry = false;  // a read that was answered as of index 0
  std::string value{};              // of a read that was answered: "x=5", or "no x"
  std::string key{};
  std::optional<std::string> written{};  // the value of a write; nullopt for other requests
  std::uint64_t client = 0;              // as in EntryView
  bool has_failed = false;               // it is committed, but its condition did not hold
  std::string missed{};                  // of a stale read: the acknowledged write, as "x=6"

  // Whether `index` is the request's place in the log.
  bool has_index() const { return before_first_entry || !index.is_zero(); }
};

struct PropertyView {
  std::string name;
  bool holds = true;
  std::string why;  // of the first violation
  std::uint64_t event = 0;
  const char* says = "";  // the property in one sentence, with its section
};

// A violation, listed once however often it was seen.
struct ViolationView {
  std::string property;
  std::string why;
  std::uint64_t event = 0;  // the first time
  std::int64_t time_us = 0;
  std::int64_t last_us = 0;
  std::uint64_t times = 1;
};

// What a source can tell about one thing on the stage, and where that knowledge comes from. The stage shows it as a
// tooltip, and a click on the thing sets Selection::annotation.
struct Annotation {
  struct Target {
    enum class Kind : std::uint8_t { Server, Log, Link, Message, Partition } kind = Kind::Server;
    raft::NodeId node{};  // of a link: its sender
    raft::NodeId peer{};
    std::uint64_t message = 0;
    friend bool operator==(const Target&, const Target&) = default;
  };
  Target target;
  std::string region;   // its name for tests and screen readers
  std::string text;     // "etcd-0 leads in term 3."
  std::string source;   // "etcd-0.log:112"; empty if it is inferred
  std::string label{};  // only for a partition: written on the stage
};

struct LitRules;      // lit_rules.h
struct DecisionMark;  // marks/decision.h
struct Focus;         // marks/focus.h

// Real time, for somebody who watches a run.
struct PlayClock {
  double seconds = 0;  // for which it has played
  double speed = 0;    // virtual seconds per real second
  bool waits = false;  // the speed is automatic, and gives each caption its time
  friend bool operator==(const PlayClock&, const PlayClock&) = default;
};

// How much of the tabs Rules and Code a frame allows.
enum class RuleAccess : std::uint8_t {
  None,  // neither tab: the source is not a simulation, or their text is the answer to a task
  Text,  // no rule is lit, because that would give away an answer
  Live,
};

struct Frame {
  std::uint64_t version = 0;  // from next_frame_version(), so that caches can tell whether they are current
  std::string scenario_title;
  std::string scenario_description;
  sim::Names names;  // of the servers; read them with server_name() (find.h)
  bool read_only =
      false;  // nothing can be done to this cluster, so the stage has no clients, gestures or menus
  // The settings that the branch began with. Null if the source has none.
  std::shared_ptr<const sim::WorldConfig> cluster;
  std::shared_ptr<const sim::WorldConfig> running_cluster;  // lab::settings_now(), if requested
  std::shared_ptr<const sim::WorldConfig> cluster_now;      // lab::cluster_now(); null if `cluster` is
  raft::NodeId player;       // the frame has only what this server knows (veil.h); usually kNone
  bool bends_rules = false;  // see sim::World::bends_rules()
  bool shows_terms = true;   // false: the reader has not invented them yet (round_look.h)
  std::uint64_t seed = 0;
  raft::Index first_index{1};  // of a new cluster's first entry: 2 in scenarios before version 7
  std::int64_t time_us = 0;
  std::uint64_t event = 0;
  std::uint64_t digest = 0;
  raft::ConfState configuration;    // the leader's, or that of the member that has applied most
  std::vector<MemberView> members;  // by id
  std::vector<LinkView> links;      // every ordered pair that exists, by from, then to
  std::vector<std::vector<raft::NodeId>> islands;  // groups that can reach each other both ways
  std::vector<MessageView> messages;               // in flight, by id
  std::vector<RequestView> requests;               // newest last
  Waiting waiting;                                 // empty unless it was requested
  std::vector<lab::VoteRejection> rejections;      // the last few, oldest first
  std::vector<std::string> scripted;      // writes that the scenario contains, past and future: "x=5"
  std::vector<lab::TracedMessage> trace;  // sent recently, in flight or not, oldest first
  std::vector<lab::DiskWork> disk_work;   // recent, oldest first
  // The three lists above are complete from these times on. Older items may be missing.
  std::int64_t requests_from_us = 0;
  std::int64_t trace_from_us = 0;
  std::int64_t disk_work_from_us = 0;
  std::vector<PropertyView> properties;
  std::size_t violations = 0;         // total number
  std::vector<ViolationView> broken;  // gravest first: lost acknowledged writes
  std::vector<lab::StoryLine> story;  // newest last
  // Actions of the scenario that could not be done; filled once it is over.
  std::vector<lab::ActionOutcome> undone;
  std::string next;                    // what the timers will trigger next, in words; may be empty
  std::optional<lab::Upcoming> ahead;  // the next event, if requested
  std::vector<lab::Mark> marks;
  std::vector<lab::LeaderTerm> leaders;             // as far as the branch has been simulated
  std::shared_ptr<const lab::ActionMarks> actions;  // past and future; may be null
  std::shared_ptr<const lab::MoveList> moves;       // the same as a list; null if those are
  lab::Records<lab::StoryLine> whole_story;         // past and future, if requested
  std::vector<std::string> students_moves;  // so far, in an exercise that does not list the moves
  bool is_replay = false;                           // somebody else has made the moves
  bool lists_moves = false;                         // the screen offers the list of moves
  bool editable = false;                            // the user may change the actions
  std::vector<lab::BranchView> branches;
  lab::BranchId branch = 0;
  std::optional<DiskView> disk;  // of the member that was requested
  raft::NodeId notable_disk;     // it is slow, or its unsynced data has met a crash; usually kNone
  std::vector<Annotation> annotations;
  RuleAccess rule_access = RuleAccess::None;
  std::shared_ptr<const LitRules> rules;         // null unless they were requested and are allowed
  std::shared_ptr<const DecisionMark> decision;  // the last one; null unless it was requested
  // Set by a FocusTimer (marks/focus_timer.h).
  std::shared_ptr<const Focus> focus;  // null if the source has none, or a task hides it
  std::optional<PlayClock> clock;      // nullopt while paused
};

// Which decisions the Rules tab or the Code tab asks for.
struct RulesLooking {
  static constexpr double kHoldS = 1.5;  // real seconds for which a rule stays lit while time runs
  bool wanted = false;
  raft::NodeId server{};      // kNone: any
  std::uint64_t message = 0;  // in flight; 0: none
  std::int64_t hold_us = 0;   // kHoldS in virtual time; 0 while paused
  bool frozen = false;        // the lit rules stay while time runs
  bool with_rulings = false;  // a step counts even if only a changed rule has decided in it
  friend bool operator==(const RulesLooking&, const RulesLooking&) = default;
};

// Selects the parts of a world that a frame contains, because all of it would be too much.
struct Looking {
  raft::NodeId disk_of;              // member whose disk is included; none: no disk
  raft::Index entry;                 // first visible entry; zero: the end of the longest log
  bool trace = true;                 // includes recent messages and disk work
  bool ahead = false;                // includes the next event, which takes a look ahead
  bool settings = false;             // includes Frame::running_cluster
  RulesLooking rules{};              // for add_lit_rules()
  bool decision = false;             // includes the last decision, which takes a short replay
  std::optional<PlayClock> clock{};  // for the FocusTimer
  bool disks = false;                // includes StorageView::log of every server
  bool waiting = false;              // includes Frame::waiting
  bool shows_waiting = false;
  bool whole_story = false;
  bool sums_up_moves = true;  // see last_decision()
  friend bool operator==(const Looking&, const Looking&) = default;
};
inline constexpr std::uint64_t kEntriesShown = 160;  // of each log
inline constexpr std::size_t kKeysShown = 200;       // of each store
inline constexpr std::size_t kRequestsShown = 60;

inline std::string text_of(const kv::KeyValue& pair) { return pair.key + "=" + pair.value; }

// Never returns the same number twice, because frames of different sources may pass through the same cache.
std::uint64_t next_frame_version();

// `before`: an earlier frame of the same timeline. Its unchanged parts are moved into the new one.
Frame build_frame(const lab::Timeline& timeline, const Looking& looking = {}, Frame before = {});

// The whole frame as JSON, for tests and automation.
std::string to_json(const Frame& frame);

}  // namespace raftarium::viz
