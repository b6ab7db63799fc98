#include "viz/actions/suggestions.h"

#include <algorithm>

#include "classroom/catalog/course.h"
#include "viz/actions/acts.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/callouts.h"

namespace raftarium::viz {
namespace {

using CommandKind = sim::Command::Kind;

// Cuts the leader off, with as many of its neighbours in the ring as the other side can spare and still elect a leader.
sim::Command split_off_leader(const Frame& frame) {
  const std::size_t count = frame.members.size();
  const MemberView* leader = current_leader(frame);
  const std::size_t seat = leader != nullptr ? static_cast<std::size_t>(leader - frame.members.data()) : 0;
  const auto split = [&](std::size_t first, std::size_t size) {
    sim::Command command = about(sim::Command::Kind::Partition, raft::kNone);
    command.groups.resize(2);
    for (std::size_t i = 0; i < count; ++i)
      command.groups[(i + count - first) % count < size ? 0 : 1].push_back(frame.members[i].id);
    return command;
  };
  for (std::size_t size = (count - 1) / 2; size > 1; --size) {
    for (std::size_t before = 0; before < size; ++before) {
      sim::Command command = split((seat + count - before) % count, size);
      if (label_of_region(frame, command.groups[1]).can_commit) return command;
    }
  }
  return split(seat, 1);
}

raft::NodeId first_crashed_server(const Frame& frame) {
  for (const MemberView& member : frame.members) {
    if (member.process == Process::Crashed && frame.configuration.has(member.id)) return member.id;
  }
  return raft::kNone;
}

// A first visit goes: write, crash, write, restart, split, write, heal. A scenario has its own plan.
Suggestions::Next next_of(const Frame& frame, bool has_crashed, bool is_split) {
  using Next = Suggestions::Next;
  constexpr std::size_t kMaxMarks = 200;  // by then the user needs no guidance
  if (!frame.scripted.empty() || frame.marks.size() > kMaxMarks || current_leader(frame) == nullptr)
    return Next::None;
  bool has_written = false;  // since the last fault
  bool has_tried_crash = false;
  bool has_tried_split = false;
  for (const lab::Mark& mark : frame.marks) {
    if (mark.event > frame.event || mark.command == nullptr) continue;
    const CommandKind act = mark.command->kind;
    const bool splits = act == CommandKind::Partition || act == CommandKind::Isolate;
    has_written = act == CommandKind::Put || (has_written && act != CommandKind::Crash && !splits);
    has_tried_crash = has_tried_crash || act == CommandKind::Crash;
    has_tried_split = has_tried_split || splits;
  }
  if (count_waiting(frame) > 0) return Next::None;
  if (!has_written && (has_crashed || is_split || frame.requests.empty())) return Next::Write;
  if (has_crashed || (!is_split && !has_tried_crash)) return Next::Process;
  return is_split || !has_tried_split ? Next::Network : Next::Mechanism;
}

}  // namespace

Suggestions suggestions_for(const Frame& frame) {
  constexpr const char* kCrash = "Crash the leader";
  constexpr const char* kSplit = "Split the network";
  const raft::NodeId crashed = first_crashed_server(frame);
  const bool is_split = std::ranges::any_of(frame.links, &LinkView::cut);
  Suggestions all{
      {{{kCrash, kCrash, current_leader(frame) == nullptr ? "There is no leader at the moment." : nullptr,
         [](const Frame&) { return about(CommandKind::Crash, sim::kTheLeader); }},
        {kSplit, kSplit, frame.members.size() < 2 ? "A single server has no network to split." : nullptr,
         split_off_leader}}},
      next_of(frame, crashed != raft::kNone, is_split)};
  if (crashed != raft::kNone)
    all.faults[0] = {"Restart " + server_name(frame, crashed), kCrash, nullptr, [](const Frame& now) {
                       return about(CommandKind::Restart, first_crashed_server(now));
                     }};
  if (is_split)
    all.faults[1] = {"Heal the network", kSplit, nullptr,
                     [](const Frame&) { return about(CommandKind::HealAll, raft::kNone); }};
  return all;
}

const Mechanism* next_mechanism(const Frame& frame, const Chrome& chrome) {
  if (suggestions_for(frame).next != Suggestions::Next::Mechanism) return nullptr;
  for (const Mechanism& one : kMechanisms) {
    if (!chrome.is_done(classroom::CourseItem{classroom::CourseItem::Kind::Answer, one.answer}.key()))
      return &one;
  }
  return nullptr;
}

}  // namespace raftarium::viz
