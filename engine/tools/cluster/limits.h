#pragma once
// The limits and deadlines of a member. README.md states them for users, so change both together.

#include <chrono>
#include <cstddef>

namespace cluster {

// Both ports.

// A deadline starts again after this many bytes. So a slow link gets a large message through, but a peer cannot keep a
// connection by sending a byte now and then.
inline constexpr std::size_t kProgressBytes = 64U << 10U;
// For each kProgressBytes of a request, a reply, a message or a snapshot.
inline constexpr std::chrono::seconds kProgressDeadline{30};
// After this time without progress, a connection gives way to another one that needs its memory or its place.
inline constexpr std::chrono::seconds kStalledAfter{2};
// Buffers of all connections of one port together.
inline constexpr std::size_t kMaxPortBytes = 256U << 20U;
// Smaller buffers are not counted, so that usual requests are served while large ones use up kMaxPortBytes.
inline constexpr std::size_t kUncountedBytes = 16U << 10U;

// The port for clients.

// Large, because ?expected=VALUE may contain a whole value with each byte as "%41".
inline constexpr std::size_t kMaxRequestLineBytes = 4U << 20U;
inline constexpr std::size_t kMaxParameters = 64;
inline constexpr std::size_t kMaxHeaders = 256;
inline constexpr std::size_t kMaxHeaderBytes = 64U
                                               << 10U;  // of all headers together; the same for trailers
inline constexpr std::size_t kMaxBodyBytes = 2U << 20U;
// Between two requests. Longer than clients keep an unused connection (Go: 90 s), so that they close it first.
inline constexpr std::chrono::seconds kIdleDeadline{120};
// What a client may go on sending after a refusal that ends its connection.
inline constexpr std::size_t kMaxDiscardedBytes = 1U << 30U;
// Connections beyond the limit that get their 503 at the same time. Further ones wait to be accepted.
inline constexpr std::size_t kMaxTurnedAway = 4;

// The port for members.

inline constexpr std::size_t kMaxGreetingBytes = 1024;
inline constexpr std::chrono::seconds kGreetingDeadline{5};
// A message, for sender and receiver. The largest has a batch of entries; a snapshot's data travels by itself.
inline constexpr std::size_t kMaxFrameBytes = 8U << 20U;
// The message before a snapshot's data, for sender and receiver. It holds little more than the configuration.
inline constexpr std::size_t kMaxSnapshotFrameBytes = 1U << 20U;
// Messages queued for a member that does not receive them.
inline constexpr std::size_t kMaxQueuedBytes = 128U << 20U;

// The event log.

inline constexpr std::size_t kMaxEventLogBytes = 4U
                                                 << 20U;  // of the current file, and of the one before it
// A member without a majority starts a pre-vote after each election timeout. The log has the first kLoggedPreVotes of
// them, and then one in kLoggedPreVotes.
inline constexpr std::size_t kLoggedPreVotes = 16;

// How many connections of each kind may be open at once.
struct ConnectionLimits {
  std::size_t clients = 4096;
  std::size_t ungreeted = 256;  // at the port for members, before their greeting
  std::size_t greeted = 64;     // that bring messages from members
  std::size_t transfers = 16;   // of snapshots, in each direction
};

// The limits for a process that may have `descriptors` files open. They leave it enough for its disk.
ConnectionLimits connection_limits_for(std::size_t descriptors);
// The limits for this process. Raises its soft limit of open files to the hard limit first.
ConnectionLimits connection_limits();

}  // namespace cluster
