#pragma once
// Encoding of messages between members, and a check for messages that no correct member sends.
//
// A message starts with a version, a type and flags, one byte each. Then come numbers with 7 bits per byte, low bits
// first: to, from, term, log_term, index, commit, reject_hint, context, commit_term, and the number of entries. Each
// entry has its term, its type in one byte, the size of its payload, and the payload. Indexes are left out, because
// the entries of an append follow `index`. The round and a snapshot come last, if the flags announce them. Only the
// paper's dialect sets the flags for a heartbeat and a round.
//
// With flag 16, an extension follows at the end: its size, and that many bytes. They begin with the numbers `cluster`
// and `lease_us`. A reader skips the rest, so a later release can add a field without breaking a rolling upgrade.
//
// The epoch takes the place of a number that its type of message does not use: `index` in a heartbeat, otherwise
// `reject_hint`.
//
// Two transports exchange their kMessageVersion when they connect, and both write the lower one.

#include <cstdint>
#include <string>

#include "base/bytes.h"
#include "base/limit.h"
#include "base/result.h"
#include "raft/types.h"

namespace raftarium::raft {

inline constexpr std::uint8_t kMessageVersion = 1;
// Limits for decoding, so that a few bytes never cause a large allocation. The core sends no more.
inline constexpr std::size_t kMaxMessageEntries = base::limit(1U << 20U, 8);
inline constexpr std::size_t kMaxMessageMembers = kMaxMembers;

// Returns null if a correct member may send `message`, otherwise a text that says what was expected instead.
// RawNode::step() refuses such messages.
const char* mistake_in(const Message& message);

// Appends the encoded message to `out`. REQUIRES: mistake_in() returns null, and the receiver is another member.
void encode(const Message& message, std::string& out);
base::Bytes encode(const Message& message);
// Any bytes give either a message for which mistake_in() returns null, or an error that says what was expected.
// Payloads share the memory of `bytes` and keep it alive.
base::Result<Message> decode_message(const base::Bytes& bytes);

}  // namespace raftarium::raft
