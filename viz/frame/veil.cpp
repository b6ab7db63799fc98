#include "viz/frame/veil.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "viz/frame/marks/decision.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kRememberedMessages = 1000;

MemberView as_heard(const MemberView& member, const lab::TracedMessage* latest) {
  MemberView heard;
  heard.id = heard.status.id = member.id;
  heard.process = member.process;
  heard.status.conf_state = member.status.conf_state;
  heard.status.first_index = raft::Index(1);
  heard.disk = member.disk;
  heard.pace = member.pace;
  heard.drift_ppm = member.drift_ppm;
  // Anybody may reject.
  heard.known = {.role = latest != nullptr && !latest->reject,
                 .term = latest != nullptr,
                 .commit = false,
                 .last_index = false,
                 .timer = false};
  if (!heard.known.role && member.process == Process::Running) heard.condition = "unknown";
  if (latest == nullptr) return heard;
  heard.status.hard_state.term = latest->term;
  if (latest->type == raft::MessageType::MsgVote) heard.status.soft_state.role = raft::Role::Candidate;
  if (latest->type == raft::MessageType::MsgApp || latest->type == raft::MessageType::MsgSnap)
    heard.status.soft_state.role = raft::Role::Leader;
  return heard;
}

// A message that is about to arrive counts, because the player sees it.
const lab::TracedMessage* latest_from(raft::NodeId sender, const std::vector<lab::TracedMessage>& messages,
                                      const Frame& frame) {
  const auto reaches = [&](const lab::TracedMessage& one) {
    if (one.from != sender || one.to != frame.player || one.lost || one.term.is_zero() ||
        one.type == raft::MessageType::MsgPreVote || one.type == raft::MessageType::MsgPreVoteResp)
      return false;
    return one.ended_us >= 0 || std::ranges::contains(frame.messages, one.id, &MessageView::id);
  };
  const auto found = std::ranges::find_if(messages | std::views::reverse, reaches);
  return found == messages.rend() ? nullptr : &*found;
}

}  // namespace

void hide_from(raft::NodeId player, const lab::Timeline& timeline, Frame& frame) {
  frame.player = player;
  std::erase_if(frame.messages, [&](const MessageView& view) {
    return view.message.from != player && (view.message.to != player || view.doomed);
  });
  for (MessageView& view : frame.messages) {
    view.reason = raft::Refusal::None;
    view.is_probe = view.is_probe && view.message.from == player;
  }
  std::erase_if(frame.trace, [&](const lab::TracedMessage& one) {
    return one.from != player && (one.to != player || one.lost);
  });
  const std::vector<lab::TracedMessage> messages = timeline.messages(kRememberedMessages);
  for (MemberView& member : frame.members) {
    if (member.id != player) {
      member = as_heard(member, latest_from(member.id, messages, frame));
      continue;
    }
    member.leads_minority = false;
    member.harm = {};
    for (EntryView& entry : member.entries) entry.stays = false;
  }
  std::erase_if(frame.leaders, [&](const lab::LeaderTerm& leader) {
    const auto is_from_it = [&](const lab::TracedMessage& one) {
      return one.from == leader.node && one.to == player && one.term == leader.term && !one.lost &&
             one.ended_us >= 0 && one.type != raft::MessageType::MsgVote;
    };
    return leader.node != player && std::ranges::none_of(messages, is_from_it);
  });
  std::erase_if(frame.requests, [&](const RequestView& request) { return request.node != player; });
  std::erase_if(frame.marks, [](const lab::Mark& mark) {
    const bool is_decision = mark.command != nullptr && mark.command->kind == sim::Command::Kind::Decide;
    return !is_decision && mark.kind != lab::Mark::Kind::Crash && mark.kind != lab::Mark::Kind::Restart;
  });
  if (frame.disk && frame.disk->member != player) frame.disk.reset();
  if (frame.decision &&
      (frame.decision->server != player || frame.decision->cause == DecisionMark::Cause::Loss))
    frame.decision.reset();
  if (frame.decision) {
    DecisionMark own = *frame.decision;
    std::erase_if(own.cells, [&](const CellMark& cell) { return cell.server != player; });
    own.comparison.clear();
    frame.decision = std::make_shared<const DecisionMark>(std::move(own));
  }
  frame.disk_work.clear();
  frame.rejections.clear();
  frame.story.clear();
  frame.scripted.clear();
  frame.scenario_description.clear();
  frame.next.clear();
  frame.ahead.reset();
}

}  // namespace raftarium::viz
