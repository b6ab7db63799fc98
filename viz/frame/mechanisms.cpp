#include "viz/frame/mechanisms.h"

#include <algorithm>
#include <array>
#include <ranges>

#include "lab/telling/leases.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/tally.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kRejectionsKept = 64;
constexpr std::int64_t kUsualTimeoutUs = 150'000;

MemberView* member_to_fill(Frame& frame, raft::NodeId id) {
  const auto found = std::ranges::find(frame.members, id, &MemberView::id);
  return found == frame.members.end() || found->process == Process::Crashed ? nullptr : &*found;
}

void mark_confirmations(const MemberView& leader, Frame& frame) {
  for (MessageView& view : frame.messages) {
    const raft::Message& m = view.message;
    const raft::MessageType type = raft::apparent_type(m);
    const bool of_leader = (type == raft::MessageType::MsgHeartbeat && m.from == leader.id) ||
                           (type == raft::MessageType::MsgHeartbeatResp && m.to == leader.id);
    const std::uint64_t round = m.heartbeat ? m.round : m.context;
    if (of_leader && m.term == leader.status.hard_state.term && round >= leader.read_round->number)
      view.confirms_read = true;
  }
}

LeaseView lease_of(const sim::World& world, raft::NodeId leader) {
  const std::int64_t period_us = world.tick_period_us(leader);
  const std::int64_t to_tick_us = std::clamp<std::int64_t>(world.next_tick_us(leader) - world.now_us(), 1,
                                                           std::max<std::int64_t>(1, period_us));
  const int ticks = raft::lease_ticks_left(world.member(leader).node());
  return {ticks == 0 ? 0 : (ticks - 1) * period_us + to_tick_us,
          (world.config().of(leader).election_ticks - 1) * period_us};
}

// Before scenario version 8, every leader with CheckQuorum has a lease. It matters only if reads use it.
bool uses_leases(const lab::Timeline& timeline, const Frame& frame, raft::NodeId leader) {
  const sim::World& world = timeline.world();
  const auto was_by_lease = [&](const RequestView& request) {
    return request.read &&
           world.requests()[static_cast<std::size_t>(request.id - 1)].mode == member::ReadMode::Lease;
  };
  const auto will_be_by_lease = [](const lab::Action& action) {
    return action.command.mode == member::ReadMode::Lease;
  };
  const sim::WorldConfig& own = world.config().of(leader);
  const std::vector<lab::Action>& actions = timeline.scenario().actions;
  return lab::may_hold_lease(world.config(), leader) &&
         (own.lease_reads || std::ranges::any_of(frame.requests, was_by_lease) ||
          std::ranges::any_of(actions, will_be_by_lease));
}

bool still_replies(const Frame& frame, raft::NodeId leader, raft::NodeId voter) {
  return voter == leader || (reaches(frame, leader, voter) && !find_link(frame, leader, voter)->clogged &&
                             !find_link(frame, voter, leader)->clogged);
}

// A check counts every reply since the previous one, so the first after a fault usually passes.
std::optional<StepDownCountdown> countdown_of(const sim::World& world, const Frame& frame,
                                              const MemberView& leader) {
  const raft::ConfState& voters = leader.status.conf_state;
  const auto replies = [&](raft::NodeId id) { return still_replies(frame, leader.id, id); };
  if (!leader.checks_quorum || leader.process != Process::Running || share_of(voters, replies).decides())
    return std::nullopt;
  const std::int64_t period_us =
      world.config().of(leader.id).election_ticks * world.tick_period_us(leader.id);
  StepDownCountdown countdown{tally_of(voters, replies).yes, leader.timer_left_us};
  for (bool is_next = true;; is_next = false, countdown.left_us += period_us) {
    const std::int64_t check_us = frame.time_us + countdown.left_us;
    const auto is_certain = [&](raft::NodeId id) {
      const auto has_replied = [&](const raft::ProgressView& peer) {
        return peer.id == id && peer.recent_active;
      };
      const auto is_in_time = [&](const MessageView& view) {
        const raft::Message& m = view.message;
        return m.from == id && m.to == leader.id && m.term == leader.status.hard_state.term &&
               (m.type == raft::MessageType::MsgAppResp || m.type == raft::MessageType::MsgHeartbeatResp) &&
               !view.doomed && !find_link(frame, id, leader.id)->clogged && view.deliver_us <= check_us &&
               (is_next || view.deliver_us > check_us - period_us);
      };
      const std::vector<raft::ProgressView>& peers = leader.status.progress;
      return id == leader.id || (is_next && std::ranges::any_of(peers, has_replied)) ||
             std::ranges::any_of(frame.messages, is_in_time);
    };
    if (!share_of(voters, [&](raft::NodeId id) { return is_certain(id) || replies(id); }).decides())
      return countdown;
    countdown.may_be_sooner = countdown.may_be_sooner || !share_of(voters, is_certain).decides();
  }
}

// The core forgets a round once a majority has replied, so this finds the replies among the recent messages.
ServerSet confirmers_of(const lab::Timeline& timeline, const sim::Request& read, const MemberView& leader,
                        raft::Index index) {
  constexpr std::size_t kLookedBack = 500;
  std::int64_t since_us = read.asked_us + timeline.world().config().client_latency_us(leader.id);
  // The read may have waited for the first commit of the term.
  const lab::Records<lab::Mark>& marks = timeline.marks();
  const auto commit = std::ranges::find_if(marks | std::views::reverse, [&](const lab::Mark& mark) {
    return mark.kind == lab::Mark::Kind::Commit && mark.node == leader.id &&
           mark.event <= timeline.event_count();
  });
  if (commit != marks.rend() && index == leader.status.hard_state.commit)
    since_us = std::max(since_us, commit->time_us);
  std::array<std::uint64_t, sim::kMaxMembers + 1> asked_event{};  // by id; 0: not yet
  ServerSet confirmed = set_of({leader.id});
  for (const lab::TracedMessage& m : timeline.messages(kLookedBack)) {
    const bool is_reply = raft::is_response(m.type);
    const bool is_heartbeat = m.heartbeat || m.type == raft::MessageType::MsgHeartbeat ||
                              m.type == raft::MessageType::MsgHeartbeatResp;
    if (!is_heartbeat || m.lost || m.ended_us < 0 || m.sent_us < since_us ||
        m.term != leader.status.hard_state.term)
      continue;
    const auto voter = static_cast<std::size_t>((is_reply ? m.from : m.to).value());
    std::uint64_t& asked = asked_event.at(voter);
    if (!is_reply && asked == 0) asked = m.ended_event;
    if (is_reply && asked != 0 && m.sent_event >= asked) confirmed.set(voter);
  }
  return confirmed;
}

void add_read(const lab::Timeline& timeline, const sim::Request& request, MemberView& server) {
  if (server.reads.size() >= kReadsShown) return;
  ReadView read{request.id,       request.mode,      ReadView::Phase::Answered, request.index,
                request.by_lease, request.load != 0, set_of({server.id})};
  if (!request.has_answer()) {
    const auto index = timeline.world().member(server.id).requests().read_index(request.ticket);
    if (request.read_in_start == 0 || !index) return;  // it has not arrived yet
    read.index = *index;
    read.phase = !index->is_zero() ? ReadView::Phase::Applying : ReadView::Phase::NeedsIndex;
    if (index->is_zero() && server.read_round) {
      read.phase = ReadView::Phase::Confirming;
      read.index = server.read_round->read_index;
      read.confirmed = set_of(server.read_round->confirmed);
    }
  }
  if (read.phase >= ReadView::Phase::Applying && !read.is_of_load && is_leader(server))
    read.confirmed = confirmers_of(timeline, request, server, read.index);
  server.reads.push_back(read);
}

void add_snapshot_transfer(const sim::World& world, const MessageView& view, MemberView& receiver) {
  const raft::Snapshot& snapshot = *view.message.snapshot;
  const std::uint64_t total = snapshot.data.size();
  const auto part_bytes = static_cast<std::uint64_t>(world.config().snapshot_part_bytes);
  const std::uint64_t before = std::min(total, (view.part - 1) * part_bytes);
  const double moving = view.doomed ? 0 : view.travelled;
  const std::uint64_t received =
      before +
      static_cast<std::uint64_t>(moving * static_cast<double>(std::min(part_bytes, total - before)));
  const double share = total == 0 ? moving : static_cast<double>(received) / static_cast<double>(total);
  receiver.snapshot_transfer = {view.message.from, snapshot.index, received, total, share};
}

}  // namespace

raft::Refusal reason_of_rejection(const Frame& frame, const raft::Message& reply, std::int64_t sent_by_us) {
  for (const auto& one : frame.rejections | std::views::reverse) {
    const bool replied = one.reason != raft::Refusal::LeaderLease;
    if (replied && one.voter == reply.from && one.candidate == reply.to && one.time_us <= sent_by_us)
      return one.reason;
  }
  return raft::Refusal::None;
}

bool is_recent(const Frame& frame, std::int64_t time_us) {
  const std::int64_t timeout_us = frame.cluster ? frame.cluster->shortest_election_us() : kUsualTimeoutUs;
  return time_us <= frame.time_us && frame.time_us - time_us < timeout_us / 2;
}

void add_mechanisms(const lab::Timeline& timeline, Frame& frame) {
  const sim::World& world = timeline.world();
  const auto rejections = timeline.vote_rejections(kRejectionsKept);
  frame.rejections.assign_range(rejections);
  for (MessageView& view : frame.messages) {
    const raft::Message& m = view.message;
    if (m.reject &&
        (m.type == raft::MessageType::MsgVoteResp || m.type == raft::MessageType::MsgPreVoteResp))
      view.reason = reason_of_rejection(frame, m, view.sent_us);
    if (m.heartbeat && m.type == raft::MessageType::MsgApp) {
      const member::Member& leader = world.member(m.from);
      view.is_probe = leader.running() && leader.node().role() == raft::Role::Leader &&
                      leader.node().match(m.to) < m.index;
    }
    if (m.type != raft::MessageType::MsgSnap || m.snapshot == nullptr) continue;
    // Nothing has arrived while the first chunk travels.
    if (MemberView* receiver = view.part > 1 ? member_to_fill(frame, m.to) : nullptr)
      add_snapshot_transfer(world, view, *receiver);
  }
  for (MemberView& view : frame.members) {
    const member::Member& member = world.member(view.id);
    view.may_hold_lease = lab::may_hold_lease(world.config(), view.id);
    if (!member.running()) continue;
    member.visit_held_replies([&](const raft::Message& reply) {
      if (reply.to != view.id) view.held_replies.push_back(reply);
    });
    if (raft::is_installing_snapshot(member.node()))
      view.snapshot_transfer = {view.status.soft_state.leader, view.snapshot_index, 0, 0, 1};
    if (!is_leader(view)) continue;
    view.read_round = raft::oldest_read_round(member.node());
    if (view.read_round) mark_confirmations(view, frame);
    view.step_down = countdown_of(world, frame, view);
    if (uses_leases(timeline, frame, view.id)) view.lease = lease_of(world, view.id);
  }
  for (const RequestView& view : frame.requests) {
    const bool just_answered =
        view.status == sim::RequestState::Committed && is_recent(frame, view.done_us);
    if (!view.read || !(view.open || just_answered)) continue;
    const sim::Request& request = world.requests()[static_cast<std::size_t>(view.id - 1)];
    if (MemberView* server = member_to_fill(frame, request.at)) add_read(timeline, request, *server);
  }
}

}  // namespace raftarium::viz
