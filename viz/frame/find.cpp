#include "viz/frame/find.h"

#include <algorithm>
#include <span>

namespace raftarium::viz {

const MemberView* find_member(const Frame& frame, raft::NodeId id) {
  for (const MemberView& member : frame.members) {
    if (member.id == id) return &member;
  }
  return nullptr;
}

const LinkView* find_link(const Frame& frame, raft::NodeId from, raft::NodeId to) {
  const auto at = std::ranges::partition_point(frame.links, [&](const LinkView& link) {
    return link.from < from || (link.from == from && link.to < to);
  });
  return at != frame.links.end() && at->from == from && at->to == to ? &*at : nullptr;
}

const Annotation* find_annotation(const Frame& frame, const Annotation::Target& target) {
  for (const Annotation& annotation : frame.annotations) {
    if (annotation.target == target) return &annotation;
  }
  return nullptr;
}

Islands sides_of(const Frame& frame) {
  Islands sides = frame.islands;
  // Real logs do not tell which links work.
  if (sides.size() < 2 || !frame.annotations.empty()) return sides;
  const auto side_of = [&](raft::NodeId id) {
    return std::ranges::find_if(sides, [&](const auto& side) { return std::ranges::contains(side, id); });
  };
  for (const LinkView& link : frame.links) {
    if (link.cut) continue;
    const auto first = std::min(side_of(link.from), side_of(link.to));
    const auto second = std::max(side_of(link.from), side_of(link.to));
    if (first == second || second == sides.end()) continue;
    first->append_range(*second);
    std::ranges::sort(*first);
    sides.erase(second);
  }
  return sides;
}

Words server_name(const Frame& frame, raft::NodeId id) {
  const std::span<const std::string> given = frame.names.given();
  const auto index = static_cast<std::size_t>(id.value() - 1);
  const bool is_named = id != raft::kNone && id.value() <= given.size() && !given[index].empty();
  return is_named ? Words(given[index]) : "S" + digits(id.value());
}

Words link_name(const Frame& frame, raft::NodeId from, raft::NodeId to) {
  return server_name(frame, from) + " → " + server_name(frame, to);
}

Words server_set(const Frame& frame, const std::vector<raft::NodeId>& ids) {
  Words words = "{";
  for (const raft::NodeId id : ids) {
    if (words.size() > 1) words += ",";
    words += frame.names.empty() ? digits(id.value()) : server_name(frame, id);
  }
  return words + "}";
}

Words place_of(const RecordView& record) { return Words(record.file) + "+" + digits(record.offset); }

const RecordView* chosen_record(const DiskView& disk, const std::string& place) {
  if (disk.records.empty()) return nullptr;
  for (const RecordView& record : disk.records) {
    if (!place.empty() && std::string_view(place_of(record)) == place) return &record;
  }
  return &disk.records.back();
}

bool is_leader(const MemberView& member) {
  return member.process != Process::Crashed && member.status.soft_state.role == raft::Role::Leader;
}

const MemberView* current_leader(const Frame& frame) {
  const MemberView* best = nullptr;
  for (const MemberView& member : frame.members) {
    if (!is_leader(member)) continue;
    if (best == nullptr || member.status.hard_state.term > best->status.hard_state.term) best = &member;
  }
  return best;
}

std::size_t count_waiting(const Frame& frame) {
  return static_cast<std::size_t>(std::ranges::count_if(frame.requests, &RequestView::open));
}

Words words_of_clients(const Frame& frame) {
  const std::size_t waiting = count_waiting(frame);
  return waiting > 1 ? digits(waiting) + " clients wait" : Words("client");
}

}  // namespace raftarium::viz
