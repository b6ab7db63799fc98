#pragma once
// The definitions of PacketNetwork, for the sources that have a host.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/faults.h"
#include "sim/packet_network.h"
#include "sim/world_config.h"

namespace raftarium::sim {

// Sending.

template <class Payload>
template <class Host>
void PacketNetwork<Payload>::send(Host& host, Payload&& payload) {
  Packet<Payload>* const packet = admit(host, std::move(payload));
  if (packet == nullptr) return;
  const Link& link = link_of(*packet);
  const bool may_repeat =
      link.duplicate_per_million + link.replay_per_million > 0 && host.may_repeat(*packet);
  Dice dice = dice_for(host, *packet);
  if (policy_.as_first_check) {
    launch(host, *packet, draw_link_faults(link, dice, {.draws_loss_if_cut = true}));
    if (may_repeat) repeat_as_first_check(host, *packet, dice);
    return;
  }
  const bool may_replay = may_repeat && link.replay_per_million > 0;
  const std::size_t carried = may_replay ? carried_[position_of(*packet)].size() : 0;
  const LinkFaults faults = draw_link_faults(link, dice, {.is_original = true, .carried = carried});
  launch(host, *packet, faults);
  if (faults.replayed) repeat(host, carried_[position_of(*packet)][*faults.replayed], Fault::Replayed);
  if (may_replay) remember(*packet);
  if (faults.is_duplicated && may_repeat) repeat(host, *packet, Fault::Duplicated);
}

template <class Payload>
template <class Host>
void PacketNetwork<Payload>::send_once(Host& host, Payload&& payload) {
  Packet<Payload>* const packet = admit(host, std::move(payload));
  if (packet == nullptr) return;
  Dice dice = dice_for(host, *packet);
  launch(host, *packet,
         draw_link_faults(link_of(*packet), dice, {.draws_loss_if_cut = policy_.as_first_check}));
}

template <class Payload>
template <class Host>
void PacketNetwork<Payload>::launch(Host& host, Packet<Payload>& packet, const LinkFaults& faults) {
  constexpr TimeUs kSecondUs = 1'000'000;
  const Link& link = link_of(packet);
  packet.sent_us = host.now_us();
  packet.fate = link.cut ? LossReason::LinkCut : faults.is_dropped ? LossReason::Dropped : LossReason::None;
  const TimeUs transmit_us =
      link.bytes_per_second > 0 ? host.bytes_of(packet) * kSecondUs / link.bytes_per_second : 0;
  if (policy_.as_first_check) {
    set_arrival_as_first_check(packet, faults.latency_us, transmit_us);
  } else {
    set_arrival(packet, faults.latency_us, transmit_us);
  }
  host.schedule(packet.deliver_us, packet.id, packet.ticket);
  host.sent(packet);
}

template <class Payload>
template <class Host>
void PacketNetwork<Payload>::repeat(Host& host, const Payload& payload, Fault fault) {
  host.count(fault);
  send_once(host, Payload(payload));
}

// The duplicate leaves before the replay is drawn, and a link that only duplicates remembers its packets too.
template <class Payload>
template <class Host>
void PacketNetwork<Payload>::repeat_as_first_check(Host& host, const Payload& payload, Dice& dice) {
  const Link& link = link_of(payload);
  if (dice.chance(link.duplicate_per_million)) repeat(host, payload, Fault::Duplicated);
  const std::vector<Payload>& carried = carried_[position_of(payload)];
  if (!carried.empty() && dice.chance(link.replay_per_million))
    repeat(host, carried[dice.below(static_cast<std::uint32_t>(carried.size()))], Fault::Replayed);
  remember(payload);
}

template <class Payload>
void PacketNetwork<Payload>::remember(const Payload& payload) {
  std::vector<Payload>& carried = carried_[position_of(payload)];
  if (carried.size() == kCarried) carried.erase(carried.begin());
  carried.push_back(payload);
}

template <class Payload>
template <class Host>
Packet<Payload>* PacketNetwork<Payload>::admit(Host& host, Payload&& payload) {
  const std::uint64_t id = host.next_id();
  if (!host.admit(id, payload)) return nullptr;
  auto at = packets_.end();
  if (spare_nodes_->empty()) {
    at = packets_.try_emplace(at, id);
  } else {
    Node node = std::move(spare_nodes_->back());
    spare_nodes_->pop_back();
    node.key() = id;
    at = packets_.insert(at, std::move(node));
  }
  Packet<Payload>& packet = at->second;
  static_cast<Payload&>(packet) = std::move(payload);
  packet.id = id;
  packet.ticket = 0;
  return &packet;
}

template <class Payload>
void PacketNetwork<Payload>::recycle(Node&& node) {
  constexpr std::size_t kMaxKept = 256;
  if (spare_nodes_->size() < kMaxKept) spare_nodes_->push_back(std::move(node));
}

template <class Payload>
void PacketNetwork<Payload>::set_arrival(Packet<Payload>& packet, TimeUs latency_us, TimeUs transmit_us) {
  auto& planned = policy_.delays == NetworkPolicy::Delays::End ? last_planned_us_ : last_due_us_;
  packet.planned_us = in_order(packet, packet.sent_us + latency_us, planned);
  if (transmit_us > 0)
    packet.planned_us = in_order(packet, packet.planned_us + std::min(transmit_us, kMaxJumpUs), planned);
  packet.own_us = packet.planned_us;
  packet.deliver_us = in_order(packet, packet.planned_us, last_due_us_);
}

// Transmission comes before latency, every packet takes a microsecond, and lost packets keep no order.
template <class Payload>
void PacketNetwork<Payload>::set_arrival_as_first_check(Packet<Payload>& packet, TimeUs latency_us,
                                                        TimeUs transmit_us) {
  TimeUs due_us = packet.sent_us;
  if (link_of(packet).bytes_per_second > 0) {
    TimeUs& idle_us = time_of_link(last_planned_us_, packet);
    due_us = idle_us = std::max(idle_us, due_us) + transmit_us;
  }
  due_us += std::max<TimeUs>(1, latency_us);
  if (policy_.ordered && packet.fate == LossReason::None) due_us = in_order(packet, due_us, last_due_us_);
  packet.planned_us = packet.own_us = packet.deliver_us = due_us;
}

template <class Payload>
TimeUs PacketNetwork<Payload>::in_order(const Payload& payload, TimeUs due_us,
                                        std::vector<TimeUs>& last_us) const {
  if (!policy_.ordered && link_of(payload).bytes_per_second == 0) return due_us;
  TimeUs& last = time_of_link(last_us, payload);
  last = std::max(last, due_us);
  return last;
}

// Arriving.

template <class Payload>
template <class Host>
auto PacketNetwork<Payload>::arrive(Host& host, std::uint64_t id, std::uint64_t ticket, TimeUs due_us)
    -> Iterator {
  const auto at = packets_.find(id);
  if (at == packets_.end()) return at;
  Packet<Payload>& packet = at->second;
  const bool is_stale = policy_.as_first_check ? packet.deliver_us != due_us : packet.ticket != ticket;
  if (is_stale) return packets_.end();
  const Link& link = link_of(packet);
  // Cutting a link also loses the packets in flight on it.
  const LossReason loss = packet.fate == LossReason::None && link.cut ? LossReason::LinkCut : packet.fate;
  if (loss != LossReason::None) {
    host.lose(at, loss);
    return packets_.end();
  }
  if (!link.clogged) return at;
  host.count(Fault::Clogged);
  clogged_.push_back(id);
  if (policy_.as_first_check) packet.deliver_us = -1;  // makes all its other deliveries stale
  return packets_.end();
}

// Commands.

template <class Payload>
template <class Host>
auto PacketNetwork<Payload>::overtake(Host& host, const Command& deliver) -> Iterator {
  act(host, deliver);
  Packet<Payload>& packet = packets_.at(deliver.message);
  packet.deliver_us = host.now_us();
  return arrive(host, packet.id, ++packet.ticket, packet.deliver_us);
}

template <class Payload>
template <class Host>
void PacketNetwork<Payload>::act(Host& host, const Command& command) {
  const auto at = packets_.find(command.message);
  Packet<Payload>& packet = at->second;
  switch (command.kind) {
    case Command::Kind::Drop:
      host.lose(at, LossReason::TakenOff);
      break;
    case Command::Kind::Delay:
      host.count(Fault::Delayed);
      delay(host, packet, command.delay_us);
      break;
    case Command::Kind::Deliver:
      host.count(Fault::Hastened);
      packet.own_us = host.now_us();
      reschedule(host, packet, host.now_us());
      break;
    default:
      repeat(host, packet, Fault::Duplicated);
      break;
  }
  if (policy_.delays == NetworkPolicy::Delays::End) replan(host);  // others may have waited for this one
}

template <class Payload>
template <class Host>
void PacketNetwork<Payload>::delay(Host& host, Packet<Payload>& packet, TimeUs by_us) {
  const TimeUs due_us = policy_.delays == NetworkPolicy::Delays::End ? packet.own_us : packet.deliver_us;
  packet.own_us = std::max(due_us, host.now_us()) + by_us;  // a packet that a clog held was due long ago
  reschedule(host, packet, packet.own_us);
  if (policy_.delays != NetworkPolicy::Delays::AddUp) return;
  const TimeUs until_us = in_order(packet, packet.deliver_us, last_due_us_);
  if (!policy_.ordered) return;
  for (auto at = packets_.upper_bound(packet.id); at != packets_.end(); ++at) {
    Packet<Payload>& behind = at->second;
    const bool is_held_up = position_of(behind) == position_of(packet) && behind.deliver_us < until_us;
    if (is_held_up && behind.deliver_us > host.now_us()) reschedule(host, behind, until_us);
  }
}

template <class Payload>
template <class Host>
void PacketNetwork<Payload>::reschedule(Host& host, Packet<Payload>& packet, TimeUs time_us) {
  packet.deliver_us = time_us;
  host.schedule(time_us, packet.id, ++packet.ticket);
}

template <class Payload>
template <class Host>
void PacketNetwork<Payload>::replan(Host& host) {
  last_due_us_.clear();
  for (auto& [id, packet] : packets_) {
    if (packet.deliver_us <= host.now_us()) continue;  // it has arrived
    const TimeUs deliver_us = in_order(packet, std::max(packet.own_us, host.now_us()), last_due_us_);
    if (deliver_us != packet.deliver_us) reschedule(host, packet, deliver_us);
  }
}

template <class Payload>
template <class Host>
void PacketNetwork<Payload>::change(Host& host, const Command& command) {
  links_.change(command);
  if (ends_delay(command, host.now_us())) {
    for (auto& [id, packet] : packets_) {
      if (heals(command, packet.from(), packet.to()))
        packet.own_us = std::min(packet.own_us, packet.planned_us);
    }
    replan(host);
  }
  unclog(host);
}

template <class Payload>
bool PacketNetwork<Payload>::ends_delay(const Command& command, TimeUs now_us) const {
  if (policy_.delays != NetworkPolicy::Delays::End) return false;
  return std::ranges::any_of(packets_, [&](const auto& item) {
    const Packet<Payload>& packet = item.second;
    const bool is_delayed = packet.own_us > packet.planned_us && packet.deliver_us > now_us;
    return is_delayed && heals(command, packet.from(), packet.to());
  });
}

template <class Payload>
template <class Host>
void PacketNetwork<Payload>::unclog(Host& host) {
  std::vector<Packet<Payload>*> waiting;
  for (const std::uint64_t id : std::exchange(clogged_, {})) {
    if (const auto at = packets_.find(id); at != packets_.end()) waiting.push_back(&at->second);
  }
  if (policy_.as_first_check) {
    std::ranges::stable_sort(
        waiting, [&](const Payload* a, const Payload* b) { return position_of(*a) < position_of(*b); });
    for (Packet<Payload>* packet : waiting) reschedule(host, *packet, host.now_us());
    return;
  }
  for (Packet<Payload>* packet : waiting) {
    if (link_of(*packet).clogged) {
      clogged_.push_back(packet->id);
    } else {
      host.schedule(host.now_us(), packet->id, ++packet->ticket);
    }
  }
}

template <class Payload>
template <class Host, class Predicate>
void PacketNetwork<Payload>::abort_if(Host& host, const Predicate& is_hit, LossReason reason) {
  for (auto& [id, packet] : packets_) {
    if (packet.fate != LossReason::None || !is_hit(packet)) continue;
    packet.fate = reason;
    // A packet that waits at its receiver is lost there.
    if (packet.deliver_us > host.now_us()) reschedule(host, packet, host.now_us());
  }
  replan(host);
}

}  // namespace raftarium::sim
