#include "lab/timeline/trace.h"

#include <algorithm>

namespace raftarium::lab {
namespace {

std::uint64_t bytes_of(const raft::Message& message) {
  std::uint64_t bytes = message.snapshot == nullptr ? 0 : message.snapshot->data.size();
  for (const raft::Entry& entry : message.entries) bytes += entry.data.size();
  return bytes;
}

}  // namespace

void MessageTrace::note(const sim::World& world) {
  constexpr std::size_t kMaxMessages = 50'000;
  constexpr std::uint64_t kSmallEntry = 64;  // bytes
  using Kind = sim::Event::Kind;
  for (const sim::Event& event : world.events()) {
    if (event.kind == Kind::Sent) {
      const auto flight = world.flights().find(event.message_id);
      const raft::Term term = flight == world.flights().end() ? event.term : flight->second.message.term;
      const std::uint64_t bytes = flight == world.flights().end() ? 0 : bytes_of(flight->second.message);
      const bool has_one =
          flight != world.flights().end() && event.message_entries == 1 && bytes <= kSmallEntry;
      sent_.push_back({event.message_id, event.message_type, event.node, event.peer, term,
                       event.message_index, event.message_entries, bytes, event.message_reject,
                       event.time_us, world.moments(), -1, 0, false, event.message_heartbeat,
                       has_one ? flight->second.message.entries.front() : raft::Entry()});
    } else if (event.kind == Kind::Delivered || event.kind == Kind::Lost) {
      ends_.push_back({event.message_id, event.time_us, world.moments(), event.kind == Kind::Lost});
    }
  }
  sent_.forget_oldest(kMaxMessages);
  ends_.forget_oldest(2 * kMaxMessages);
}

const TracedMessage* MessageTrace::find(std::uint64_t id) const {
  const auto found = std::ranges::lower_bound(sent_, id, {}, &TracedMessage::id);
  return found != sent_.end() && found->id == id ? &*found : nullptr;
}

MessageTrace MessageTrace::until(std::uint64_t event) const {
  MessageTrace past;
  past.sent_ = sent_.take_while([&](const TracedMessage& message) { return message.sent_event <= event; });
  past.ends_ = ends_.take_while([&](const End& end) { return end.event <= event; });
  return past;
}

std::vector<TracedMessage> MessageTrace::newest(std::size_t limit, std::vector<TracedMessage> reuse) const {
  const Records<TracedMessage> sent = sent_.newest(limit);
  reuse.assign(sent.begin(), sent.end());
  if (reuse.empty()) return reuse;
  const auto is_earlier = [&](const End& end) { return end.event < reuse.front().sent_event; };
  for (auto end = std::partition_point(ends_.begin(), ends_.end(), is_earlier); end != ends_.end(); ++end) {
    // Ids mostly have no gaps.
    const std::uint64_t place = end->id - reuse.front().id;
    const auto message =
        place < reuse.size() && reuse[static_cast<std::size_t>(place)].id == end->id
            ? reuse.begin() + static_cast<std::ptrdiff_t>(place)
            : std::partition_point(
                  reuse.begin(), reuse.end(), [&](const TracedMessage& one) { return one.id < end->id; });
    if (message == reuse.end() || message->id != end->id) continue;
    message->ended_us = end->time_us;
    message->ended_event = end->event;
    message->lost = end->is_lost;
  }
  return reuse;
}

void trace_disks(const sim::World& world, Records<DiskWork>& work) {
  DiskWork now{world.now_us(), world.moments(), 0, 0, 0};
  for (const raft::NodeId node : world.members()) {
    const storage::MemoryDisk* disk = world.disk(node);
    if (disk == nullptr) continue;
    now.writes += disk->writes();
    now.syncs += disk->syncs();
    now.bytes += disk->bytes_written();
  }
  const bool same = !work.empty() && work.back().writes == now.writes && work.back().syncs == now.syncs;
  if (!same) work.push_back(now);
}

void trace_rejections(const sim::World& world, Records<VoteRejection>& rejections) {
  for (const sim::Event& event : world.events()) {
    if (event.kind == sim::Event::Kind::Raft && event.raft.kind == raft::Event::Kind::VoteRefused)
      rejections.push_back(
          {event.time_us, world.moments(), event.node, event.raft.peer, event.raft.refusal});
  }
}

}  // namespace raftarium::lab
