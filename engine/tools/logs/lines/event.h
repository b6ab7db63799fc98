#pragma once
// The events that log lines report, in one vocabulary for all programs.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "logs/lines/level.h"
#include "logs/lines/stamp.h"

namespace raftarium::logs {

enum class Kind : std::uint8_t {
  // The start and end of a process.
  Started,       // the process starts; its name, version and settings may follow
  Restored,      // its Raft core starts with the term and the log from its disk
  Stopping,      // it was asked to shut down
  Failed,        // it ends by itself or can no longer write: `reason`
  RefusedStart,  // it gives up while it starts: `reason`
  Advertises,    // it tells the others to reach it at `detail`
  // Its role.
  Follower,
  PreCandidate,
  Candidate,
  Leader,
  TimedOut,  // it heard no leader for an election timeout
  NoQuorum,  // it was leader and steps down, because no majority answers
  // The leader it knows.
  Follows,      // `peer` is leader
  LostLeader,   // it no longer knows one
  NoLeader,     // a request failed because no leader is known
  CannotStand,  // it misses a leader but may not start an election: `reason`
  // Votes. `peer` is the other member.
  AskedVote,    // self asks peer for its vote
  GotVote,      // peer votes for self
  GotRefusal,   // peer refuses
  CastVote,     // self votes for peer
  RefusedVote,  // self refuses: `reason`
  // Terms.
  HigherTerm,  // peer sent a message with a higher term: `other_term`
  LowerTerm,   // peer sent one with a lower term, which is ignored
  // Transfers of leadership to peer.
  TransferBegun,
  TransferAsked,  // peer tells self to start an election now
  TransferDone,
  // The members of the cluster.
  Configuration,  // the one that self uses
  Added,
  Promoted,
  Removed,
  RemovedSelf,     // self learns that it was removed
  RefusedRemoved,  // self refuses messages of peer, which was removed
  // The connection between two members, as self sees it.
  PeerUp,
  PeerDown,  // `reason`
  // Performance.
  SlowSync,       // the disk took `duration_us` to sync
  SlowApply,      // a request or a read took that long
  LateHeartbeat,  // a leader sent it that late
  Overloaded,     // messages could not be sent and were dropped
  ClockApart,     // its clock differs from peer's by `duration_us`
  // Alarms stop writes in the whole cluster. `peer` raised the alarm; `reason` is NoSpace or Damaged.
  Alarm,
  AlarmCleared,
  Sign,  // a telling line that is no other event; `sign` names it
  // The log.
  SnapshotSent,
  SnapshotRestored,
  Appended,  // from here on, printed by some programs only
  Committed,
  Sent,
  Received,
};
inline constexpr std::size_t kKinds = static_cast<std::size_t>(Kind::Received) + 1;
// The name in the format for all programs: "leader", "asked_vote".
const char* name_of(Kind kind);
std::optional<Kind> kind_named(std::string_view name);

enum class Reason : std::uint8_t {
  None,
  Timeout,  // no answer
  Refused,  // nothing listens there
  Closed,   // the other side closed the connection
  NoRoute,
  Unresolved,   // the name in `detail` does not resolve
  Certificate,  // TLS verification failed, and the line does not say why
  CertificateExpired,
  CertificateAuthority,  // an unknown authority signed it
  CertificateName,       // it is not valid for the name or address
  NotTls,                // only one side uses TLS
  OtherCluster,          // `detail` is the id of the peer's cluster, and Settings::cluster is its own
  HasLeader,             // it knows a leader, or its lease has not expired
  OlderLog,              // the candidate's log ends earlier
  AlreadyVoted,
  NotAVoter,
  NotInConfiguration,
  NoPeers,  // it has no configuration at all
  Sealed,   // Vault is sealed: the process runs, but its Raft does not
  NoSpace,
  Damaged,              // a file is damaged
  LostLog,              // the leader has committed `other_log.index` here, but the log ends at `log.index`
  AlreadyBootstrapped,  // its data is gone, but the cluster knows it
  MemberCount,          // its list of members differs from the cluster's
  BadSettings,          // its settings contradict each other or its data
  AddressInUse,
  Locked,  // another process has its data open
  Permission,
  Version,  // its version does not fit the cluster or its data
  Panic,
  Relayed,  // a request failed with the error in `sign`, which may have arisen on another machine
};
inline constexpr std::size_t kReasons = static_cast<std::size_t>(Reason::Relayed) + 1;
const char* name_of(Reason reason);  // "timeout"
std::optional<Reason> reason_named(std::string_view name);

// The last entry of a log.
struct LogEnd {
  std::uint64_t term = 0;
  std::uint64_t index = 0;
};

// Names that a line gives to one member. Any of them may be empty.
struct Introduction {
  bool of_self = false;
  std::string_view id;
  std::string_view name;
  std::string_view address;       // without a scheme: "10.0.0.1:2380"
  bool of_self_if_first = false;  // the first such line after a start names the writer
};

// Settings of a process, as far as it reports them.
struct Settings {
  TimeUs heartbeat_us = 0;  // 0 if unknown
  TimeUs election_us = 0;
  std::optional<bool> pre_vote;
  std::string_view version;
  std::string_view cluster;  // its id
  std::string_view store;    // the id of a process with many groups
};

// The part of an event that names nobody.
struct Happening {
  std::uint64_t term = 0;         // of self after the event; 0 if unknown
  std::uint64_t other_term = 0;   // of peer
  LogEnd log;                     // of self
  std::uint64_t other_index = 0;  // the end of peer's log
  TimeUs duration_us = 0;         // the longest one, if several events are counted as one
  Kind kind = Kind::Started;
  Reason reason = Reason::None;
  bool pre_vote = false;
  bool out_of_date = false;  // the event may have happened seconds before the line was written
  bool of_client = false;    // the writer is a client or an agent, not a member

  template <class... Kinds>
  bool is(Kinds... kinds) const {
    return is_one_of(kind, kinds...);
  }
};

// An event as its line tells it. Members are named as in the line. etcd's ids are hexadecimal without leading zeros, as
// etcd prints them. All texts live as long as the record they come from.
struct Saying : Happening {
  bool term_is_next = false;   // with PreVote, this candidacy is only a pre-vote for `term`
  bool may_name_self = false;  // a leader writes this line too, with its own name as `peer`
  std::uint64_t other_log_term = 0;
  std::string_view self;  // the member that writes the line, if it says so
  std::string_view peer;
  std::string_view leader;   // a third member that the line names as leader
  std::string_view detail;   // a name, an address or an id; see Kind and Reason
  std::string_view sign;     // the name that a table gives to the message, so that causes can refer to it
  std::string_view group;    // one of many in a process: TiKV's region
  std::string_view content;  // of a committed entry, which `log` names
};

// An index of products() in tables.h. 0 if unknown.
using ProductId = std::uint8_t;

// Everything that one line tells.
struct Reading {
  bool is_event = false;     // `saying` contains an event
  bool known = false;        // the line was understood, even if it is no event
  ProductId product = 0;     // the writer, even if the line was not understood
  bool begins_copy = false;  // the writer starts a temporary Raft on a copy of its data
  bool ends_copy = false;
  bool has_error_words = false;  // the words of a known error occur in it, even if it was not understood
  bool passes_on_error = false;  // its message is known, but only introduces an error that can be anything
  bool has_unknown_error = false;  // its event is a failed request, and no row knows the error
  // The level of an event that reports trouble, but lacks the field that a cause needs. Otherwise Unknown.
  Level level_if_incomplete = Level::Unknown;
  Saying saying;
  std::vector<std::string_view> voters;  // for a Configuration
  std::vector<std::string_view> outgoing;
  std::vector<std::string_view> learners;
  std::vector<std::string_view> silent;  // voters that have not answered a candidate
  std::vector<std::string_view> peers;   // if the line names several, it is one event for each
  std::vector<Introduction> introductions;
  Settings settings;
  std::vector<std::string_view> rows;  // of the tables that matched: "etcd.json: messages[3]"

  void clear();
  // Makes the line an event of this kind.
  Saying& say(Kind kind) {
    is_event = known = true;
    saying.kind = kind;
    return saying;
  }
};

}  // namespace raftarium::logs
