#include "sim/traffic.h"

#include <algorithm>
#include <utility>

#include "sim/packet_network_inl.h"

namespace raftarium::sim {

namespace {

// Reports an event about `flight` on behalf of the member that notices it: the receiver on arrival, otherwise the
// sender.
Event& tell_of(Scene& scene, Event::Kind kind, const Flight& flight) {
  const raft::Message& message = flight.message;
  const bool arrives = kind == Event::Kind::Delivered || kind == Event::Kind::SnapshotPart;
  Event& event =
      arrives ? scene.tell(kind, message.to, message.from) : scene.tell(kind, message.from, message.to);
  event.message_id = flight.id;
  event.message_type = message.type;
  event.message_index = message.index;
  event.message_entries = message.entries.size();
  event.message_reject = message.reject;
  event.message_heartbeat = message.heartbeat;
  return event;
}

// The transport tells the sender's core whether a snapshot arrived. Until then the core sends nothing else to that
// follower.
void report_snapshot(Scene& scene, const raft::Message& message, bool arrived) {
  if (message.type != raft::MessageType::MsgSnap) return;
  scene.push(scene.now_us(), Due::Kind::Report, message.from.value(),
             message.to.value() * 2 + (arrived ? 1 : 0));
}

Fault fault_of(LossReason reason) {
  switch (reason) {
    case LossReason::LinkCut:
      return Fault::LinkCut;
    case LossReason::ReceiverDown:
      return Fault::ReceiverDown;
    case LossReason::TakenOff:
      return Fault::TakenOff;
    case LossReason::NetworkFull:
      return Fault::NetworkFull;
    case LossReason::ConnectionEnded:
      return Fault::StreamEnded;
    case LossReason::None:
    case LossReason::Dropped:
      break;
  }
  return Fault::Dropped;
}

void tell_lost(Scene& scene, const Flight& flight, LossReason reason) {
  scene.count(fault_of(reason));
  tell_of(scene, Event::Kind::Lost, flight).loss = reason;
  report_snapshot(scene, flight.message, false);
}

std::uint64_t parts_of(const Scene& scene, const raft::Message& message) {
  if (message.type != raft::MessageType::MsgSnap) return 1;
  const auto part_bytes = static_cast<std::uint64_t>(scene.config().snapshot_part_bytes);
  return std::max<std::uint64_t>(1, (message.snapshot->data.size() + part_bytes - 1) / part_bytes);
}

}  // namespace

// Connects the network to a world's scene for the length of a call.
class Traffic::Host {
 public:
  Host(Traffic& traffic, Scene& scene) : traffic_(traffic), scene_(scene) {}

  TimeUs now_us() const { return scene_.now_us(); }
  Dice dice(Stream& stream, const RaftPayload& /*payload*/) { return scene_.random(stream); }
  std::uint64_t next_id() { return ++traffic_.last_id_; }
  bool admit(std::uint64_t id, RaftPayload& payload) { return traffic_.admit(scene_, id, payload); }
  // Approximate size on the wire.
  std::int64_t bytes_of(const RaftPayload& payload) const {
    constexpr std::int64_t kHead = 64;
    const raft::Message& message = payload.message;
    std::int64_t bytes = kHead;
    for (const raft::Entry& entry : message.entries) bytes += static_cast<std::int64_t>(entry.size());
    if (message.snapshot == nullptr) return bytes;
    const auto data = static_cast<std::int64_t>(message.snapshot->data.size());
    return bytes + std::min<std::int64_t>(data, scene_.config().snapshot_part_bytes);
  }
  // Parts of a snapshot are a stream, which delivers everything once.
  static bool may_repeat(const RaftPayload& payload) {
    return payload.message.type != raft::MessageType::MsgSnap;
  }
  void schedule(TimeUs time_us, std::uint64_t id, std::uint64_t ticket) {
    scene_.push(time_us, Due::Kind::Delivery, id, ticket);
  }
  void sent(const Flight& flight) { tell_of(scene_, Event::Kind::Sent, flight); }
  void lose(Flights::const_iterator at, LossReason reason) { traffic_.lose(scene_, at, reason); }
  void count(Fault fault) { scene_.count(fault); }

 private:
  Traffic& traffic_;
  Scene& scene_;
};

Traffic::Traffic(const WorldConfig& config)
    : network_(config, {config.ordered_links, config.has("delays_end") ? NetworkPolicy::Delays::End
                                                                       : NetworkPolicy::Delays::AddUp}),
      newest_arrived_(network().size()) {}

void Traffic::send(Scene& scene, raft::Message&& message) {
  if (!scene.is_member(message.to)) return;
  ++counts_.messages;
  if (message.type == raft::MessageType::MsgApp) counts_.entries += message.entries.size();
  if (message.type == raft::MessageType::MsgAppResp && message.reject) ++counts_.rejections;
  const std::uint64_t parts = parts_of(scene, message);
  Host host(*this, scene);
  network_.send(host, {std::move(message), 1, parts});
}

bool Traffic::is_full(const Scene& scene, std::size_t entries) const {
  const auto most = static_cast<std::size_t>(scene.config().max_messages_in_flight);
  if (flights().size() >= most) return true;
  if (entries_in_flight_ > 0 && entries_in_flight_ + entries > most * kEntriesForEachMessage) return true;
  return sent_lately_ >= most && scene.now_us() < lately_ends_us_;
}

bool Traffic::admit(Scene& scene, std::uint64_t id, RaftPayload& payload) {
  // Members can answer each other endlessly if messages are duplicated. That would fill any memory, and without
  // latency time would stand still.
  if (is_full(scene, payload.message.entries.size())) {
    const Flight flight{std::move(payload), id};
    tell_of(scene, Event::Kind::Sent, flight);
    tell_lost(scene, flight, LossReason::NetworkFull);
    return false;
  }
  if (scene.now_us() >= lately_ends_us_) {
    sent_lately_ = 0;
    lately_ends_us_ = scene.now_us() + 1000;
  }
  ++sent_lately_;
  entries_in_flight_ += payload.message.entries.size();
  return true;
}

Flights::node_type Traffic::land(Flights::const_iterator at) {
  entries_in_flight_ -= at->second.message.entries.size();
  return network_.take(at);
}

void Traffic::landed(Flights::node_type&& flight) {
  // Releases the shared memory of its entries. The rest of the message may stay.
  raft::Message& read = flight.mapped().message;
  read.entries = {};
  read.snapshot.reset();
  read.responses = {};
  network_.recycle(std::move(flight));
}

Flights::const_iterator Traffic::arrive(Scene& scene, const Due& due) {
  Host host(*this, scene);
  return network_.arrive(host, due.subject, due.number, due.time_us);
}

Flights::node_type Traffic::deliver(Scene& scene, Flights::const_iterator at) {
  Flights::node_type node = land(at);
  Flight& flight = node.mapped();
  if (flight.part < flight.parts) {
    Event& event = tell_of(scene, Event::Kind::SnapshotPart, flight);
    event.part = flight.part;
    event.parts = flight.parts;
    // The next part leaves when this one has arrived, unless the sender has crashed.
    if (scene.replica(flight.message.from).process != ProcessState::Crashed) {
      Host host(*this, scene);
      network_.send_once(host, {std::move(flight.message), flight.part + 1, flight.parts});
    }
    landed(std::exchange(node, {}));
  } else {
    tell_of(scene, Event::Kind::Delivered, flight);
    std::uint64_t& newest = newest_arrived_[network().position(flight.message.from, flight.message.to)];
    if (flight.id < newest) scene.count(Fault::Reordered);
    newest = std::max(newest, flight.id);
    report_snapshot(scene, flight.message, true);
  }
  return node;
}

void Traffic::lose(Scene& scene, Flights::const_iterator at, LossReason reason) {
  Flights::node_type node = land(at);
  tell_lost(scene, node.mapped(), reason);
  landed(std::move(node));
}

void Traffic::change_network(Scene& scene, const Command& command) {
  Host host(*this, scene);
  network_.change(host, command);
}

bool Traffic::ends_delay(const Scene& scene, const Command& command) const {
  return network_.ends_delay(command, scene.now_us());
}

void Traffic::end_streams(Scene& scene, raft::NodeId from, raft::NodeId to) {
  const auto ends = [&](const Flight& flight) {
    return flight.message.type == raft::MessageType::MsgSnap &&
           (from == raft::kNone || flight.from() == from) && (to == raft::kNone || flight.to() == to);
  };
  Host host(*this, scene);
  network_.abort_if(host, ends, LossReason::ConnectionEnded);
}

Flights::const_iterator Traffic::overtake(Scene& scene, const Command& deliver) {
  Host host(*this, scene);
  return network_.overtake(host, deliver);
}

void Traffic::act(Scene& scene, const Command& command) {
  Host host(*this, scene);
  network_.act(host, command);
}

}  // namespace raftarium::sim
