#pragma once
// PacketNetwork: the packets in flight between servers, and the effect of every link fault: latency, bandwidth, loss,
// cuts, clogs, duplicates, replays, and the commands for single messages. It is generic over what the packets carry,
// like TigerBeetle's packet simulator: Raft messages in a world (traffic.h), lines of JSON in `raftarium check`.
//
// It is a value, so it keeps no reference to its surroundings. Each call gets a `host` with these members:
//
//   TimeUs now_us()
//   Dice dice(Stream&, const Payload&)                      the draws for one packet from its link's stream
//   std::uint64_t next_id()                                 greater than all ids before
//   bool admit(std::uint64_t id, Payload&)                  false: the host has turned the packet away
//   std::int64_t bytes_of(const Payload&)                   on the wire
//   bool may_repeat(const Payload&)                         whether chance may duplicate or replay it
//   void schedule(TimeUs, std::uint64_t id, std::uint64_t ticket)  call arrive() with these at that time
//   void sent(const Packet<Payload>&)
//   void lose(Iterator, LossReason)                         take() the packet, and report the loss
//   void count(Fault)
//
// A Payload has from() and to(), which are servers. The definitions are in packet_network_inl.h.

#include <cstddef>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "raft/types.h"
#include "sim/command.h"
#include "sim/event.h"
#include "sim/faults.h"
#include "sim/network.h"
#include "sim/spare.h"
#include "sim/streams.h"
#include "sim/world_config.h"

namespace raftarium::sim {

template <class Payload>
struct Packet : Payload {
  std::uint64_t id = 0;
  TimeUs sent_us = 0;
  TimeUs deliver_us = 0;
  TimeUs planned_us = 0;               // when it would arrive if no command had delayed any packet
  TimeUs own_us = 0;                   // when it would arrive if no command had delayed other packets
  LossReason fate = LossReason::None;  // usually decided when it is sent
  std::uint64_t ticket = 0;            // grows with each rescheduling, so that older deliveries are ignored
};

// The defaults are the network of today. The rest exists so that old scenarios replay exactly.
struct NetworkPolicy {
  enum class Delays : std::uint8_t {
    End,       // a delayed packet holds up those behind it until it arrives or its link is healed
    AddUp,     // it holds them up for good: worlds without the fix "delays_end"
    Overtaken  // it holds up nothing: `check` without the fix "one_network"
  };
  bool ordered = false;  // see WorldConfig::ordered_links
  Delays delays = Delays::End;
  // `check` without the fix "one_network" times packets and draws their fate in another order, and retries all
  // clogged packets after every change of links.
  bool as_first_check = false;
};

template <class Payload>
class PacketNetwork {
 public:
  using Packets = std::map<std::uint64_t, Packet<Payload>>;  // by id, which is the order of sending
  using Iterator = typename Packets::const_iterator;
  using Node = typename Packets::node_type;

  PacketNetwork(const WorldConfig& cluster, const NetworkPolicy& policy)
      : links_(cluster), policy_(policy) {
    for (std::size_t from = 1; from <= cluster.members; ++from) {
      for (std::size_t to = 1; to <= cluster.members; ++to)
        streams_.emplace_back(StreamKind::Link, from, to);
    }
  }

  const Network& links() const { return links_; }
  const Packets& packets() const { return packets_; }

  // Adds a member, see Network::grow(). The other links keep their packets and their random streams.
  void grow() {
    const std::size_t before = links_.members();
    links_.grow();
    grow_by_link(streams_, before);
    for (raft::NodeId other(1), added(before + 1); other <= added; ++other) {
      streams_[links_.position(added, other)] = {StreamKind::Link, added.value(), other.value()};
      streams_[links_.position(other, added)] = {StreamKind::Link, other.value(), added.value()};
    }
    grow_by_link(last_due_us_, before);
    grow_by_link(last_planned_us_, before);
    std::map<std::size_t, std::vector<Payload>> moved;
    for (auto& [position, payloads] : carried_) moved[position + position / before] = std::move(payloads);
    carried_ = std::move(moved);
  }

  // Sends a packet. By chance, the link also sends a copy of it, or of an earlier one.
  template <class Host>
  void send(Host& host, Payload&& payload);
  // Sends a packet without any copy.
  template <class Host>
  void send_once(Host& host, Payload&& payload);

  // Returns the packet that reaches its receiver with this delivery; it stays in flight until take(). Returns
  // packets().end() if none does: it was lost, waits at the end of a clogged link, or was rescheduled.
  template <class Host>
  Iterator arrive(Host& host, std::uint64_t id, std::uint64_t ticket, TimeUs due_us);
  Node take(Iterator at) { return packets_.extract(at); }
  // Reuses the memory of a packet that was taken.
  void recycle(Node&& node);

  // Executes Drop, Delay, Duplicate or Deliver. REQUIRES: the packet is in flight.
  template <class Host>
  void act(Host& host, const Command& command);
  // Makes the packet of a Deliver arrive in this call, ahead of all others. The result is that of arrive().
  template <class Host>
  Iterator overtake(Host& host, const Command& deliver);
  // Whether the packet has reached the end of a clogged link. Delay and Deliver then make no sense.
  bool waits_at_clog(const Packet<Payload>& packet, TimeUs now_us) const {
    return link_of(packet).clogged && packet.deliver_us <= now_us;
  }
  // Changes links, see Network::change().
  template <class Host>
  void change(Host& host, const Command& command);
  // Whether `command` heals a link with a delayed packet.
  bool ends_delay(const Command& command, TimeUs now_us) const;
  // Loses the packets for which `is_hit` is true, as soon as the host gets to them.
  template <class Host, class Predicate>
  void abort_if(Host& host, const Predicate& is_hit, LossReason reason);
  // Packets that are sent from now on do not wait for those in flight.
  void forget_queues() {
    last_due_us_.clear();
    last_planned_us_.clear();
  }

 private:
  const Link& link_of(const Payload& payload) const { return links_.link(payload.from(), payload.to()); }
  std::size_t position_of(const Payload& payload) const {
    return links_.position(payload.from(), payload.to());
  }
  // The entry of the packet's link in a table that is allocated on first use.
  TimeUs& time_of_link(std::vector<TimeUs>& by_link, const Payload& payload) const {
    by_link.resize(links_.size());
    return by_link[position_of(payload)];
  }

  // Returns null if the host turns the packet away.
  template <class Host>
  Packet<Payload>* admit(Host& host, Payload&& payload);
  template <class Host>
  Dice dice_for(Host& host, const Payload& payload) {
    return host.dice(streams_[position_of(payload)], payload);
  }
  template <class Host>
  void launch(Host& host, Packet<Payload>& packet, const LinkFaults& faults);
  template <class Host>
  void repeat(Host& host, const Payload& payload, Fault fault);
  template <class Host>
  void repeat_as_first_check(Host& host, const Payload& payload, Dice& dice);
  void remember(const Payload& payload);
  void set_arrival(Packet<Payload>& packet, TimeUs latency_us, TimeUs transmit_us);
  void set_arrival_as_first_check(Packet<Payload>& packet, TimeUs latency_us, TimeUs transmit_us);
  // Returns `due_us`, or a later time if the link keeps order and an earlier packet arrives later. `last_us`: when
  // the last packet of each link arrives.
  TimeUs in_order(const Payload& payload, TimeUs due_us, std::vector<TimeUs>& last_us) const;
  template <class Host>
  void delay(Host& host, Packet<Payload>& packet, TimeUs by_us);
  template <class Host>
  void reschedule(Host& host, Packet<Payload>& packet, TimeUs time_us);
  // Computes anew when packets arrive, after delays have changed.
  template <class Host>
  void replan(Host& host);
  // Packets that waited at links that are no longer clogged arrive now.
  template <class Host>
  void unclog(Host& host);

  Network links_;
  NetworkPolicy policy_;
  std::vector<Stream> streams_;  // by link
  Packets packets_;
  std::vector<std::uint64_t>
      clogged_;  // packets that wait at the end of a clogged link, in order of arrival
  std::map<std::size_t, std::vector<Payload>> carried_;  // by link: its recent packets, for replays
  std::vector<TimeUs> last_due_us_;                      // by link, if it keeps order
  std::vector<TimeUs> last_planned_us_;                  // the same, without delays
  Spare<std::vector<Node>> spare_nodes_;
};

}  // namespace raftarium::sim
