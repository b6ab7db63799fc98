#include "sim/traffic.h"

#include <algorithm>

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

// Approximate size on the wire.
std::int64_t bytes_of(const Scene& scene, const raft::Message& message) {
  constexpr std::int64_t kHead = 64;
  std::int64_t bytes = kHead;
  for (const raft::Entry& entry : message.entries) bytes += static_cast<std::int64_t>(entry.size());
  if (message.snapshot == nullptr) return bytes;
  const auto data = static_cast<std::int64_t>(message.snapshot->data.size());
  return bytes + std::min<std::int64_t>(data, scene.config().snapshot_part_bytes);
}

// Whether `command` heals the link that `message` is on.
bool heals(const Command& command, const raft::Message& message) {
  if (command.kind == Command::Kind::HealAll) return true;
  return command.kind == Command::Kind::Heal && command.node == message.from && command.peer == message.to;
}

std::uint64_t parts_of(const Scene& scene, const raft::Message& message) {
  if (message.type != raft::MessageType::MsgSnap) return 1;
  const auto part_bytes = static_cast<std::uint64_t>(scene.config().snapshot_part_bytes);
  return std::max<std::uint64_t>(1, (message.snapshot->data.size() + part_bytes - 1) / part_bytes);
}

}  // namespace

Traffic::Traffic(const WorldConfig& config)
    : network_(config.members, Link{{config.latency_min_us, config.latency_mean_us, config.loss_per_million,
                                     config.duplicate_per_million, config.replay_per_million}}),
      newest_arrived_(network_.size()) {
  for (std::size_t from = 1; from <= config.members; ++from) {
    for (std::size_t to = 1; to <= config.members; ++to) streams_.emplace_back(StreamKind::Link, from, to);
  }
}

void Traffic::send(Scene& scene, raft::Message&& message) {
  if (!scene.is_member(message.to)) return;
  const std::uint64_t parts = parts_of(scene, message);
  launch(scene, std::move(message), 1, parts, true);
}

bool Traffic::is_full(const Scene& scene, std::size_t entries) const {
  const auto most = static_cast<std::size_t>(scene.config().max_messages_in_flight);
  if (flights_.size() >= most) return true;
  if (entries_in_flight_ > 0 && entries_in_flight_ + entries > most * kEntriesForEachMessage) return true;
  return sent_lately_ >= most && scene.now_us() < lately_ends_us_;
}

void Traffic::turn_away(Scene& scene, raft::Message&& message, std::uint64_t id) {
  Flight flight;
  flight.id = id;
  flight.message = std::move(message);
  tell_of(scene, Event::Kind::Sent, flight);
  tell_lost(scene, flight, LossReason::NetworkFull);
}

void Traffic::launch(Scene& scene, raft::Message&& message, std::uint64_t part, std::uint64_t parts,
                     bool may_double) {
  const Link& link = network_.link(message.from, message.to);
  const std::uint64_t id = ++last_id_;
  // Members can answer each other endlessly if messages are duplicated. That would fill any memory, and without
  // latency time would stand still.
  if (is_full(scene, message.entries.size())) return turn_away(scene, std::move(message), id);
  if (scene.now_us() >= lately_ends_us_) {
    sent_lately_ = 0;
    lately_ends_us_ = scene.now_us() + 1000;
  }
  ++sent_lately_;
  Flight& flight = take_off(id, std::move(message));
  flight.sent_us = scene.now_us();
  Dice dice = scene.random(streams_[network_.position(flight.message.from, flight.message.to)]);
  const TimeUs latency_us = link.latency_min_us + dice.exponential(link.latency_mean_us);
  auto& planned = scene.config().has("delays_end") ? last_planned_us_ : last_due_us_;
  flight.planned_us = in_order(scene, flight.message, scene.now_us() + latency_us, planned);
  if (link.bytes_per_second > 0) {
    constexpr TimeUs kSecondUs = 1'000'000;
    const TimeUs takes_us = bytes_of(scene, flight.message) * kSecondUs / link.bytes_per_second;
    flight.planned_us =
        in_order(scene, flight.message, flight.planned_us + std::min(takes_us, kMaxJumpUs), planned);
  }
  flight.own_us = flight.planned_us;
  flight.deliver_us = in_order(scene, flight.message, flight.planned_us, last_due_us_);
  flight.fate = LossReason::None;
  flight.schedule = 0;
  flight.part = part;
  flight.parts = parts;
  if (link.cut) flight.fate = LossReason::LinkCut;
  if (dice.chance(link.cut ? 0 : link.loss_per_million)) flight.fate = LossReason::Dropped;
  // Parts of a snapshot are a stream, which delivers everything once.
  const bool doubled = may_double && dice.chance(link.duplicate_per_million) &&
                       flight.message.type != raft::MessageType::MsgSnap;
  scene.push(flight.deliver_us, Due::Kind::Delivery, id, flight.schedule);
  tell_of(scene, Event::Kind::Sent, flight);
  if (may_double && link.replay_per_million > 0) replay(scene, raft::Message(flight.message), link, dice);
  if (!doubled) return;
  scene.count(Fault::Duplicated);
  launch(scene, raft::Message(flight.message), 1, 1, false);
}

Flight& Traffic::take_off(std::uint64_t id, raft::Message&& message) {
  auto at = flights_.end();
  if (landed_->empty()) {
    at = flights_.try_emplace(at, id);
  } else {
    Flights::node_type node = std::move(landed_->back());
    landed_->pop_back();
    node.key() = id;
    at = flights_.insert(at, std::move(node));
  }
  Flight& flight = at->second;
  flight.id = id;
  flight.message = std::move(message);
  entries_in_flight_ += flight.message.entries.size();
  return flight;
}

Flights::node_type Traffic::land(Flights::const_iterator at) {
  entries_in_flight_ -= at->second.message.entries.size();
  return flights_.extract(at);
}

void Traffic::landed(Flights::node_type&& flight) {
  constexpr std::size_t kMostKept = 256;
  // Releases the shared memory of its entries. The rest of the message may stay.
  raft::Message& read = flight.mapped().message;
  read.entries = {};
  read.snapshot.reset();
  read.responses = {};
  if (landed_->size() < kMostKept) landed_->push_back(std::move(flight));
}

Flights::const_iterator Traffic::arrive(Scene& scene, const Due& due) {
  const auto at = flights_.find(due.subject);
  // Dropped by hand, or rescheduled.
  if (at == flights_.end() || at->second.schedule != due.number) return flights_.end();
  const Flight& flight = at->second;
  const Link& link = network_.link(flight.message.from, flight.message.to);
  // Cutting a link also loses the messages in flight on it.
  const LossReason loss = flight.fate == LossReason::None && link.cut ? LossReason::LinkCut : flight.fate;
  if (loss != LossReason::None) {
    lose(scene, at, loss);
    return flights_.end();
  }
  if (link.clogged) {
    scene.count(Fault::Clogged);
    clogged_.push_back(flight.id);
    return flights_.end();
  }
  return at;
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
      launch(scene, std::move(flight.message), flight.part + 1, flight.parts, false);
    }
    landed(std::exchange(node, {}));
  } else {
    tell_of(scene, Event::Kind::Delivered, flight);
    std::uint64_t& newest = newest_arrived_[network_.position(flight.message.from, flight.message.to)];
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

TimeUs Traffic::in_order(const Scene& scene, const raft::Message& message, TimeUs deliver_us,
                         std::vector<TimeUs>& last_due_us) const {
  const bool narrow = network_.link(message.from, message.to).bytes_per_second > 0;
  if (!scene.config().ordered_links && !narrow) return deliver_us;
  last_due_us.resize(network_.size());
  TimeUs& last_us = last_due_us[network_.position(message.from, message.to)];
  last_us = std::max(last_us, deliver_us);
  return last_us;
}

void Traffic::hold_up_behind(Scene& scene, const Flight& flight) {
  const TimeUs until_us = in_order(scene, flight.message, flight.deliver_us, last_due_us_);
  if (!scene.config().ordered_links) return;
  for (auto at = flights_.upper_bound(flight.id); at != flights_.end(); ++at) {
    Flight& behind = at->second;
    const bool same_link =
        behind.message.from == flight.message.from && behind.message.to == flight.message.to;
    if (!same_link || behind.deliver_us >= until_us || behind.deliver_us <= scene.now_us()) continue;
    reschedule(scene, behind, until_us);
  }
}

void Traffic::reschedule(Scene& scene, Flight& flight, TimeUs time_us) {
  flight.deliver_us = time_us;
  scene.push(time_us, Due::Kind::Delivery, flight.id, ++flight.schedule);
}

void Traffic::replan(Scene& scene) {
  last_due_us_.clear();
  for (auto& [id, flight] : flights_) {
    if (flight.deliver_us <= scene.now_us()) continue;  // it has arrived
    const TimeUs own_us = std::max(flight.own_us, scene.now_us());
    const TimeUs deliver_us = in_order(scene, flight.message, own_us, last_due_us_);
    if (deliver_us != flight.deliver_us) reschedule(scene, flight, deliver_us);
  }
}

void Traffic::replay(Scene& scene, const raft::Message& message, const Link& link, Dice& dice) {
  if (message.type == raft::MessageType::MsgSnap) return;  // a stream, which delivers everything once
  std::vector<raft::Message>& carried = carried_[{message.from, message.to}];
  if (!carried.empty() && dice.chance(link.replay_per_million)) {
    scene.count(Fault::Replayed);
    const auto count = static_cast<std::uint32_t>(carried.size());
    launch(scene, raft::Message(carried[dice.below(count)]), 1, 1, false);
  }
  if (carried.size() == kCarried) carried.erase(carried.begin());
  carried.push_back(message);
}

void Traffic::change_network(Scene& scene, const Command& command) {
  network_.change(command);
  if (ends_delay(scene, command)) {
    for (auto& [id, flight] : flights_) {
      if (heals(command, flight.message)) flight.own_us = std::min(flight.own_us, flight.planned_us);
    }
    replan(scene);
  }
  unclog(scene);
}

bool Traffic::ends_delay(const Scene& scene, const Command& command) const {
  if (!scene.config().has("delays_end")) return false;
  return std::any_of(flights_.begin(), flights_.end(), [&](const auto& item) {
    const Flight& flight = item.second;
    const bool delayed = flight.own_us > flight.planned_us && flight.deliver_us > scene.now_us();
    return delayed && heals(command, flight.message);
  });
}

void Traffic::end_streams(Scene& scene, raft::NodeId from, raft::NodeId to) {
  for (auto& [id, flight] : flights_) {
    const raft::Message& message = flight.message;
    const bool ends = message.type == raft::MessageType::MsgSnap && flight.fate == LossReason::None &&
                      (from == raft::kNone || message.from == from) &&
                      (to == raft::kNone || message.to == to);
    if (!ends) continue;
    flight.fate = LossReason::ConnectionEnded;
    // A part that waits at its receiver is lost there.
    if (flight.deliver_us > scene.now_us()) reschedule(scene, flight, scene.now_us());
  }
  replan(scene);
}

void Traffic::unclog(Scene& scene) {
  const std::vector<std::uint64_t> waiting = std::move(clogged_);
  clogged_.clear();
  for (const std::uint64_t id : waiting) {
    const auto at = flights_.find(id);
    if (at == flights_.end()) continue;  // dropped by hand
    Flight& flight = at->second;
    if (network_.link(flight.message.from, flight.message.to).clogged) {
      clogged_.push_back(id);
    } else {
      scene.push(scene.now_us(), Due::Kind::Delivery, id, ++flight.schedule);
    }
  }
}

void Traffic::act(Scene& scene, const Command& command) {
  const bool delays_end = scene.config().has("delays_end");
  const auto at = flights_.find(command.message);
  Flight& flight = at->second;
  switch (command.kind) {
    case Command::Kind::Drop:
      lose(scene, at, LossReason::TakenOff);
      break;
    case Command::Kind::Delay:
      scene.count(Fault::Delayed);
      // A message held back by a clogged link was due long ago.
      flight.own_us =
          std::max(delays_end ? flight.own_us : flight.deliver_us, scene.now_us()) + command.delay_us;
      reschedule(scene, flight, flight.own_us);
      if (!delays_end) hold_up_behind(scene, flight);
      break;
    case Command::Kind::Deliver:
      scene.count(Fault::Hastened);
      flight.own_us = scene.now_us();
      reschedule(scene, flight, scene.now_us());
      break;
    default:
      scene.count(Fault::Duplicated);
      launch(scene, raft::Message(flight.message), flight.part, flight.parts, false);
      break;
  }
  if (delays_end) replan(scene);  // others may have waited for this one
}

}  // namespace raftarium::sim
