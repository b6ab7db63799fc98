#pragma once
// Traffic: the Raft messages of a world on their way through its network (packet_network.h). It reports them as
// events, sends snapshots in parts, and limits how many are in flight. The world decides what a member does with a
// message that has reached it.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/types.h"
#include "sim/command.h"
#include "sim/event.h"
#include "sim/packet_network.h"
#include "sim/scene.h"

namespace raftarium::sim {

struct RaftPayload {
  raft::Message message;
  std::uint64_t part = 1;  // of a snapshot
  std::uint64_t parts = 1;

  raft::NodeId from() const { return message.from; }
  raft::NodeId to() const { return message.to; }
};

using Flight = Packet<RaftPayload>;  // a message in flight
using Flights = PacketNetwork<RaftPayload>::Packets;

// What members have sent so far, whether or not it has arrived. Copies that the network makes do not count.
struct MessageCounts {
  std::uint64_t messages = 0;
  std::uint64_t rejections = 0;  // of AppendEntries
  std::uint64_t entries = 0;     // in AppendEntries
};

class Traffic {
 public:
  explicit Traffic(const WorldConfig& config);

  const Flights& flights() const { return network_.packets(); }
  // Approximate memory of all flights, without payloads, which are shared.
  std::size_t bytes() const {
    return flights().size() * sizeof(Flights::value_type) + entries_in_flight_ * sizeof(raft::Entry);
  }
  const MessageCounts& counts() const { return counts_; }
  std::uint64_t last_id() const { return last_id_; }  // of the newest message
  const Network& network() const { return network_.links(); }
  bool waits_at_clog(const Scene& scene, const Flight& flight) const {
    return network_.waits_at_clog(flight, scene.now_us());
  }

  // Adds a member, see Network::grow().
  void grow() {
    grow_by_link(newest_arrived_, network().members());
    network_.grow();
  }

  // Sends a message; a long snapshot goes in parts. Ignores a message to an unknown member.
  void send(Scene& scene, raft::Message&& message);

  // The message that reaches its member with this delivery. Returns end() of flights() if none does: it was lost on a
  // cut link, waits at the end of a clogged one, was dropped by hand, or was rescheduled.
  Flights::const_iterator arrive(Scene& scene, const Due& due);
  // Removes the message from the flights for the member to read. The caller then returns it with landed(), which
  // reuses its memory. Returns an empty node for a part of a snapshot, and sends the next part.
  Flights::node_type deliver(Scene& scene, Flights::const_iterator at);
  void landed(Flights::node_type&& flight);
  void lose(Scene& scene, Flights::const_iterator at, LossReason reason);

  // Carries out Drop, Delay, Duplicate or Deliver. REQUIRES: the message is in flight.
  void act(Scene& scene, const Command& command);
  // Carries out Deliver with `at_once`. The result is that of arrive().
  Flights::const_iterator overtake(Scene& scene, const Command& deliver);
  // Changes the network, see Network::change().
  void change_network(Scene& scene, const Command& command);
  // Whether healing as `command` says ends a delay by hand.
  bool ends_delay(const Scene& scene, const Command& command) const;
  // Ends the streams of snapshots between these members; kNone: between one of them and any other.
  void end_streams(Scene& scene, raft::NodeId from, raft::NodeId to);

 private:
  class Host;

  // Counts the message as in flight. If the network has no room, it reports the message as lost and returns false.
  bool admit(Scene& scene, std::uint64_t id, RaftPayload& payload);
  // True if the network has no room for another message with this many entries.
  bool is_full(const Scene& scene, std::size_t entries) const;
  Flights::node_type land(Flights::const_iterator at);

  PacketNetwork<RaftPayload> network_;
  MessageCounts counts_;
  std::uint64_t last_id_ = 0;
  std::size_t entries_in_flight_ = 0;  // in the messages of flights()
  std::size_t sent_lately_ = 0;        // messages sent in the millisecond that ends at lately_ends_us_
  TimeUs lately_ends_us_ = 0;
  std::vector<std::uint64_t> newest_arrived_;  // id of the newest message that has arrived, by link
};

}  // namespace raftarium::sim
