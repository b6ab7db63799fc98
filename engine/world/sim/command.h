#pragma once
// Command: everything that a person, a scenario or a search can do to a world. A journal keeps commands as values;
// only World::apply carries them out.

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "member/machine.h"
#include "raft/types.h"
#include "sim/names.h"
#include "storage/memory_disk.h"

namespace raftarium::sim {

using TimeUs = std::int64_t;  // virtual microseconds since the world began

// Stand-ins for members. They are resolved when a command takes effect, because the leader is not known beforehand.
inline constexpr raft::NodeId kTheLeader{~std::uint64_t{0} - 16};  // the running leader of the highest term
// See World::follower().
inline constexpr raft::NodeId kAFollower{~std::uint64_t{0} - 17};
inline constexpr raft::NodeId kTheOthers{~std::uint64_t{0} - 18};   // in groups: all members not named yet
inline constexpr raft::NodeId kTheCrashed{~std::uint64_t{0} - 19};  // the first crashed member

// Settings of one directed link, except for a cut.
struct LinkSettings {
  TimeUs latency_min_us = 0;   // fixed part of the latency, 0 to kMaxLatencyUs
  TimeUs latency_mean_us = 0;  // mean of the random part on top (exponential), 0 to kMaxLatencyUs
  std::uint32_t loss_per_million = 0;
  std::uint32_t duplicate_per_million = 0;
  std::uint32_t replay_per_million = 0;  // chance that sending a message also delivers an older one again
  bool clogged = false;                  // messages wait at the receiving end until this is off
  std::int64_t bytes_per_second = 0;     // bandwidth; messages follow one another; 0: unlimited
  friend bool operator==(const LinkSettings&, const LinkSettings&) = default;
};

inline constexpr TimeUs kMaxLatencyUs = 60'000'000;  // of each part

// Settings of one simulated disk.
struct DiskSettings {
  TimeUs sync_min_us = 0;   // fixed part of a sync's duration
  TimeUs sync_mean_us = 0;  // mean of the random part on top; both 0: a sync takes no time
  std::uint32_t write_error_per_million = 0;
  std::uint32_t sync_error_per_million = 0;
  bool full = false;       // no space for any write
  bool syncs_lie = false;  // syncs report success, but a power failure loses the data
  std::uint32_t read_error_per_million = 0;
  std::uint32_t no_space_per_million = 0;  // of writes
  std::uint32_t short_write_per_million = 0;
  std::uint32_t lying_sync_per_million = 0;
  // Reads and writes that hit a place up to eight sectors away.
  std::uint32_t misdirected_per_million = 0;
  std::uint32_t bit_flip_per_million = 0;       // of reads: flips a bit of what they read, permanently
  std::uint32_t zeroed_sector_per_million = 0;  // of reads: loses a sector there, permanently
  friend bool operator==(const DiskSettings&, const DiskSettings&) = default;
};

// A random disk fault, with its names.
struct DiskChance {
  const char* field;    // in a scenario
  const char* id;       // in a form
  const char* counted;  // "short writes"
  const char* many;     // "writes are cut short"
  const char* one;      // "write"
  const char* does;     // "is cut short"
  std::uint32_t DiskSettings::* per_million;
  std::uint32_t storage::DiskFaultRates::* rate;
};
// Lying syncs and the faults after them can destroy durable data. Nothing is lost for good while a majority of disks
// is spared.
inline constexpr std::array<DiskChance, 9> kDiskChances{
    {{"write_error_per_million", "write_error", "write errors", "writes fail", "write", "fails",
      &DiskSettings::write_error_per_million, &storage::DiskFaultRates::write_error},
     {"sync_error_per_million", "sync_error", "sync errors", "syncs fail", "sync", "fails",
      &DiskSettings::sync_error_per_million, &storage::DiskFaultRates::sync_error},
     {"read_error_per_million", "read_error", "read errors", "reads fail", "read", "fails",
      &DiskSettings::read_error_per_million, &storage::DiskFaultRates::read_error},
     {"no_space_per_million", "no_space", "no space", "writes find no room", "write", "finds no room",
      &DiskSettings::no_space_per_million, &storage::DiskFaultRates::no_space},
     {"short_write_per_million", "short_write", "short writes", "writes are cut short", "write",
      "is cut short", &DiskSettings::short_write_per_million, &storage::DiskFaultRates::short_write},
     {"lying_sync_per_million", "lying_sync", "lying syncs", "syncs lie", "sync", "lies",
      &DiskSettings::lying_sync_per_million, &storage::DiskFaultRates::lying_sync},
     {"misdirected_per_million", "misdirected", "misdirected", "reads and writes go astray",
      "read or write", "goes astray", &DiskSettings::misdirected_per_million,
      &storage::DiskFaultRates::misdirected},
     {"bit_flip_per_million", "bit_flip", "bits flipped", "reads find a bit flipped", "read",
      "finds a bit flipped", &DiskSettings::bit_flip_per_million, &storage::DiskFaultRates::bit_flip},
     {"zeroed_sector_per_million", "zeroed_sector", "sectors zeroed", "reads find a sector lost", "read",
      "finds a sector lost", &DiskSettings::zeroed_sector_per_million,
      &storage::DiskFaultRates::zeroed_sector}}};

// Settings of one member's process.
struct ProcessSettings {
  TimeUs step_us = 0;  // duration of each step (message, tick, request), one after the other; 0: none
  std::uint32_t stall_per_million = 0;  // chance that a step takes `stall_us` longer
  TimeUs stall_us = 0;
  bool is_slow() const { return step_us > 0 || stall_per_million > 0; }
  friend bool operator==(const ProcessSettings&, const ProcessSettings&) = default;
};

// One change of the configuration. Promote requires a learner in the proposer's configuration.
struct Change {
  enum class Kind : std::uint8_t { Add, AddLearner, Promote, Remove };
  Kind kind = Kind::Add;
  raft::NodeId node{};
  friend bool operator==(const Change&, const Change&) = default;
};
const char* describe(Change::Kind kind);  // "add", "add learner", "promote", "remove"

// Clients that write and read `key`0, `key`1, ... on their own. Each write's value is the request's number.
struct Load {
  std::uint32_t clients = 1;  // each waits for its answer before it sends the next request
  bool open = false;          // requests are sent every `every_us` on average, without waiting for answers
  std::uint32_t count = 0;    // total number of requests
  TimeUs every_us = 0;  // open: mean time between requests; otherwise a client's pause after each answer
  std::uint32_t keys = 1;
  std::uint32_t reads_per_million = 0;
  std::uint32_t value_bytes = 0;  // shorter values are filled up with dots
  friend bool operator==(const Load&, const Load&) = default;
};

enum class NemesisFault : std::uint8_t {
  Crash,      // a member crashes, keeping any part of its unsynced data, and restarts
  Pause,      // a member is paused, then resumed
  Partition,  // a random group is cut off, then all links are healed
  Cut,        // one direction of a link is cut, then healed
  Clog,       // one direction of a link is clogged, then healed
  Delay,      // a message in flight is delayed
  Drift,      // a clock's rate changes by up to a fifth, then is reset
  Jump,       // a clock jumps by up to an election timeout
};
inline constexpr std::size_t kNemesisFaultCount = 8;
const char* describe(NemesisFault fault);  // "crash"

// Random faults, each undone after a while. A majority always keeps running and no disk is damaged, so committed data
// survives.
struct Nemesis {
  std::vector<NemesisFault> faults{};  // that may strike, all equally likely
  std::uint32_t strikes = 0;
  TimeUs between_us = 0;  // mean time between two strikes (exponential)
  TimeUs lasts_us = 0;    // mean duration of a fault
  friend bool operator==(const Nemesis&, const Nemesis&) = default;
};

// A new value for a setting of a server.
struct NewSetting {
  std::size_t field = 0;  // in new_setting_fields()
  std::int64_t value = 0;
  friend bool operator==(const NewSetting&, const NewSetting&) = default;
};

// What a server does with one message, as a person has decided it. A field that is kOpen is left to the rules.
struct Choice {
  static constexpr std::int64_t kOpen = -1;
  std::int64_t term = kOpen;  // currentTerm afterwards
  std::int64_t role = kOpen;  // a raft::Role
  std::int64_t accepts =
      kOpen;  // 1 if it grants the vote or accepts the entries, 0 if it rejects the request
  std::int64_t deletes = kOpen;  // number of entries, from the first one that the request does not confirm
  std::int64_t commit = kOpen;   // commitIndex afterwards
  std::int64_t next = kOpen;     // the sender's nextIndex afterwards
  friend bool operator==(const Choice&, const Choice&) = default;
};

// A game's verdict on a choice. A choice that was judged is only recorded, and the server follows the rules.
enum class Judged : std::uint8_t { No, Right, Wrong };

struct Command {
  enum class Kind : std::uint8_t {
    Put,      // a client writes key = value through `node` (kNone: through the leader, with retries)
    Delete,   // a client deletes key
    Read,     // a client reads key, with the consistency that `mode` asks for
    Swap,     // a client writes key = value if key holds `expected`
    Load,     // clients send many requests: `load`
    Crash,    // node stops at once; `unsynced` says what is left of its unsynced data
    Restart,  // node restarts from its storage
    Pause,    // node's process is suspended: it handles nothing, and its clock stops
    Resume,
    Isolate,  // every link from and to node is cut
    Cut,      // the directed link from `node` to `peer` loses every message
    Heal,     // the link works again
    // Cuts links between different `groups` and heals links inside a group. Without groups, cuts off `size` members
    // chosen at random.
    Partition,
    HealAll,    // heals every link and unclogs it
    Nemesis,    // random faults: `nemesis`
    Timeout,    // node's election timer runs out now
    Transfer,   // node, a leader, transfers leadership to peer
    SetLink,    // sets the links from `node` to `peer` to `link`; kNone stands for every member
    Drop,       // `message`, in flight, is lost; or a client's `request` or its `reply`
    Delay,      // `message` arrives `delay_us` later than planned
    Duplicate,  // another copy of `message` is sent now
    Deliver,    // `message` arrives now; or a client's `request` or its `reply`
    Drift,      // node's clock runs `drift_ppm` faster; negative: slower; -1'000'000: it stops
    Jump,       // node's clock jumps forward by `delay_us`
    Wipe,       // node, crashed, loses its disk: it will start as a new machine under its old name
    SetDisk,    // sets node's disk (kNone: every disk): duration of a sync, and random faults
    FailDisk,   // the next `disk_op` of node's disk fails with `disk_fault`
    Damage,     // flips `bit` of byte `offset` of `file` on node's disk; if `zeroed`, loses its sector
    Snapshot,   // node makes a snapshot of its store and compacts its log
    Reconfigure,  // node (kNone: the leader) proposes `changes` of the configuration, joint as `transition` says
    LeaveJoint,     // node (kNone: the leader) proposes to leave the joint configuration
    SetProcess,     // sets the speed of node's process (kNone: every process)
    AddServer,      // a free or a new server becomes a learner, catches up and is promoted (operations.h)
    RemoveServer,   // node (kNone: a failed or the last follower) hands over if it leads, and leaves
    Configure,      // node is restarted with `settings`; kNone: every server, one after the other
    Decide,         // when `message` arrives, its receiver does as `choice` says
    TearWrite,      // node loses power during its next sync of entries, whose last record is torn
    DropAll,        // every message in flight is lost, those of clients too
    Heartbeat,      // node, a leader, sends its heartbeats now
    CheckQuorum,    // node, a leader, checks now whether it has heard from a majority
    FinishSync,     // the sync of node's disk ends now
    Retry,          // the client stops waiting for the reply to `request`, and sends it again
    AbortTransfer,  // node, a leader, gives up its transfer now
    Operate,  // the operator takes the next step of AddServer, RemoveServer or Configure now, if it can
  };
  Kind kind = Kind::HealAll;
  raft::NodeId node{};
  raft::NodeId peer{};
  std::string key{};
  std::string value{};
  std::vector<std::vector<raft::NodeId>> groups{};
  LinkSettings link{};        // SetLink
  std::uint32_t size = 0;     // Partition
  std::uint64_t message = 0;  // see World::flights()
  TimeUs delay_us = 0;
  std::int64_t drift_ppm = 0;
  member::Unsynced unsynced = member::Unsynced::Lost;  // Crash
  DiskSettings disk{};                                 // SetDisk
  storage::DiskOp disk_op = storage::DiskOp::Sync;     // FailDisk: Write, Sync or Read
  storage::DiskFault disk_fault = storage::DiskFault::Error;
  std::string file{};  // Damage: the file's name, such as "00000001.wal"
  std::uint64_t offset = 0;
  std::uint32_t bit = 0;   // 0 to 7
  bool zeroed = false;     // Damage
  std::string expected{};  // Swap
  // Put: takes effect only if the store's revision `token` was the last to change the key `fence`. Empty: always.
  std::string fence{};
  std::int64_t token = 0;
  bool no_session = false;  // Put, Delete, Swap, Load: a retry counts as a new request
  member::ReadMode mode = member::ReadMode::Linearizable;  // Read, and the reads of a Load
  Load load{};
  sim::Nemesis nemesis{};
  std::vector<Change> changes{};  // Reconfigure: no member twice
  raft::ConfChangeTransition transition = raft::ConfChangeTransition::Auto;
  ProcessSettings process{};       // SetProcess
  bool force_new_cluster = false;  // Restart: as the only voter, like etcd after losing a majority for good
  // Wipe: the new machine is not in its first configuration, so that it waits to be added. Otherwise it believes in the
  // cluster's first configuration and may vote.
  bool joins = false;
  // SetLink, SetDisk, SetProcess: the settings that keep their values, see kept_settings.h. 0: all are set.
  std::uint32_t kept = 0;
  // Configure, and the Crash and Restart that carry it out. Sorted by `field`; see new_settings.h.
  std::vector<NewSetting> settings{};
  Choice choice{};             // Decide
  Judged judged = Judged::No;  // Decide
  // Deliver: the message overtakes those ahead of it on its link, and is handled in the same step.
  bool at_once = false;
  std::uint64_t request = 0;  // Drop, Deliver, Retry: see Request::id
  std::uint64_t reply = 0;    // Drop, Deliver: the reply to this request
  // Drop, Deliver, in place of `message`: of the messages of this type in flight from `node` to `peer`, the `nth`
  // oldest.
  raft::MessageType message_type = raft::MessageType::MsgHup;  // MsgHup: none
  std::uint32_t nth = 1;

  friend bool operator==(const Command&, const Command&) = default;
};
inline constexpr std::size_t kCommandKinds = static_cast<std::size_t>(Command::Kind::Operate) + 1;

// The default name, "S3"; "the leader" for a stand-in. Texts for users take Names::of() instead.
std::string name(raft::NodeId node);
// Whether a FailDisk can make this call fail in this way.
bool can_fail(storage::DiskOp call, storage::DiskFault fault);
// True for a write, a read or a load.
bool is_of_clients(Command::Kind kind);
// True if the command names a message in flight.
bool is_about_message(Command::Kind kind);
// True if the command names a client's request or its reply instead.
bool is_about_client(const Command& command);
// True if the command says which message it means, so that no trigger has to.
bool names_message(const Command& command);
// True if the command does what the network or a timer would do later. Its step then goes on like any other.
bool stands_in_for_time(const Command& command);
// True for those, and for the other commands that exist for a paused cluster: DropAll, and Drop for a client.
bool is_move(const Command& command);
// True for AddServer, RemoveServer and Configure, which take several steps.
bool is_operation(Command::Kind kind);
const char* describe(Command::Kind kind);  // the word in scenarios: "crash", "heal_all", ...
// "add S4, remove S1"
std::string describe(const std::vector<Change>& changes, const Names& names = {});
// "crash S3", "partition {S1,S2} | {S3,S4,S5}"
std::string describe(const Command& command, const Names& names = {});

}  // namespace raftarium::sim
