#pragma once
// Event: something that happened in a world, as an observer sees it.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "base/result.h"
#include "raft/raft.h"
#include "sim/command.h"

namespace raftarium::sim {

enum class LossReason : std::uint8_t {
  None,
  LinkCut,
  Dropped,
  ReceiverDown,
  TakenOff,
  NetworkFull,
  ConnectionEnded,  // of a snapshot, which is a stream
};
const char* describe(LossReason reason);

enum class RequestState : std::uint8_t { Waiting, Committed, Refused, Unknown };
const char* describe(RequestState state);

// Why the world itself has asked for a leadership transfer.
enum class TransferReason : std::uint8_t { None, Priority, Removal, Restart };

struct Event {
  enum class Kind : std::uint8_t {
    Acted,            // a command took effect: `command`; message_index, message_entries: torn entries
    ActRefused,       // a scheduled command was refused: `command`, `text`
    Raft,             // the core of `node` reports `raft`
    Sent,             // a message left `node` for `peer`
    Delivered,        // a message from `peer` arrived at `node`
    Lost,             // a message from `node` will not arrive at `peer`: `loss`
    RequestSent,      // a client sends `request` to `node`
    RequestRefused,   // `node` refuses `request`: `refusal`; the client tries another member
    RequestTimedOut,  // no answer from `node`; the client tries again
    RequestDone,      // `request` ended: `request_state`; `text`: the answer to a read
    Violated,         // a property was violated: `text`
    SnapshotPart,     // `node` received another part of a snapshot from `peer`: `part` of `parts`
    SnapshotMade,     // `node` made a snapshot: message_index is its last entry
    Recovered,        // `node` started from its disk and found something to report: `text`
    StorageFailed,    // `node` stopped, or did not start, because of its disk: `text`
    SnapshotRefused,  // `node` could not make a snapshot, and keeps its log: `text`
  };
  explicit Event(Kind its_kind = Kind::Acted, raft::NodeId its_node = {}, raft::NodeId its_peer = {})
      : kind(its_kind), node(its_node), peer(its_peer) {}

  Kind kind;
  TimeUs time_us = 0;
  raft::NodeId node;
  raft::NodeId peer;
  raft::Term term{};                         // of node, if it runs
  std::shared_ptr<const Command> command{};  // shared, because few events have one and it is large
  std::uint32_t action = 0;                  // Acted, ActRefused: see World::schedule()
  TransferReason transfer_reason = TransferReason::None;  // Acted; not in the digest
  raft::Event raft{};
  std::uint64_t message_id = 0;
  raft::MessageType message_type = raft::MessageType::MsgHup;
  raft::Index message_index{};  // the message's own index, and below its entries
  std::uint64_t message_entries = 0;
  bool message_reject = false;
  bool message_heartbeat = false;  // see raft::Message::heartbeat; not in the digest
  std::uint64_t part = 0;
  std::uint64_t parts = 0;
  LossReason loss = LossReason::None;
  std::uint32_t violation = 0;  // Violated: its index in World::violations(); not in the digest
  std::uint64_t request = 0;
  RequestState request_state = RequestState::Waiting;
  raft::Refusal refusal = raft::Refusal::None;
  std::string text{};
  // RequestDone, Violated, Recovered: a hash of the facts that `text` describes, for the digest.
  std::uint64_t detail = 0;
  std::size_t reason_at = 0;  // ActRefused: see base::Error

  // ActRefused: `text` in its parts. The place is the key of the action, if there is one.
  base::Error error() const { return {text, reason_at}; }
  raft::MessageType apparent_type() const { return raft::apparent_type(message_type, message_heartbeat); }
};

// A decision that a bug or a changed rule has altered. It is not an event: it makes no moment, and is not digested.
struct Mistake : raft::Mistake {
  TimeUs time_us = 0;
};

std::string describe(const Event& event, const Names& names = {});

}  // namespace raftarium::sim
