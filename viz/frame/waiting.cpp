#include "viz/frame/waiting.h"

#include <algorithm>

#include "base/encoding.h"
#include "sim/moves.h"
#include "viz/frame/entry_words.h"
#include "viz/frame/find.h"
#include "viz/frame/message_words.h"

namespace raftarium::viz {
namespace {

// A heartbeat or its reply is idle unless its receiver would learn something from it, or reject it.
bool brings_news(const Frame& frame, const raft::Message& message) {
  const MemberView* receiver = find_member(frame, message.to);
  if (receiver == nullptr || receiver->process == Process::Crashed) return false;
  const raft::Status& status = receiver->status;
  if (message.term != status.hard_state.term) return true;
  // The last heartbeat of a leader that is gone can still end an election.
  if (const MemberView* sender = find_member(frame, message.from);
      !raft::is_response(message.type) && !is_leader(*sender))
    return true;
  if (!raft::is_response(message.type))
    return message.commit > status.hard_state.commit || status.soft_state.leader != message.from;
  return std::ranges::any_of(status.progress, [&](const raft::ProgressView& peer) {
    return peer.id == message.from && message.type == raft::MessageType::MsgAppResp &&
           peer.match < message.index;
  });
}

std::string label_of_client_message(const sim::World& world, const sim::Request& request, bool is_reply) {
  constexpr std::size_t kLongest = 20;  // bytes
  const std::string pair = request.key() + "=" + (request.is_read() ? request.value : request.written());
  std::string label;
  if (!is_reply) {
    label = request.is_read()                         ? "read " + request.key()
            : request.kind == sim::Request::Kind::Put ? "write " + pair
                                                      : sim::describe(request);
  } else if (!request.has_answer()) {
    const bool redirects =
        request.refusal == raft::Refusal::NotLeader && request.redirected_to != raft::kNone;
    label = redirects ? "ask " + world.name(request.redirected_to) : "rejected";
  } else if (request.is_read()) {
    label = request.found ? pair : "no " + request.key();
  } else {
    label = !request.succeeded                           ? "failed"
            : request.kind == sim::Request::Kind::Delete ? "deleted"
                                                         : "ack " + pair;
  }
  label = kept_without_padding(base::one_line(label));
  return label.size() <= kLongest ? label : std::string(base::beginning(label, kLongest)) + " …";
}

void add_clients(const sim::World& world, Frame& frame) {
  Waiting& waiting = frame.waiting;
  const std::vector<sim::ClientMessage> in_flight = world.client_messages();
  for (const sim::ClientMessage& message : in_flight) {
    const sim::Request& request = world.requests()[static_cast<std::size_t>(message.request - 1)];
    waiting.clients.push_back(
        {message, request.at, label_of_client_message(world, request, message.is_reply)});
  }
  waiting.messages = in_flight.size();
  for (const sim::ClientMessage& message : in_flight)
    waiting.round.push_back(move_for(sim::Command::Kind::Deliver, message));
  for (const RequestView& request : frame.requests) {
    const bool is_single =
        request.open && world.requests()[static_cast<std::size_t>(request.id - 1)].load == 0;
    if (is_single && sim::check_retry(world, request.id, in_flight)) waiting.retries.push_back(request.id);
  }
}

}  // namespace

void add_waiting(const lab::Timeline& timeline, bool is_shown, Frame& frame) {
  const sim::World& world = timeline.world();
  Waiting& waiting = frame.waiting;
  waiting.is_shown = is_shown;
  const std::size_t made = frame.moves->made_by(frame.event);
  waiting.is_by_hand = made > 0 && frame.moves->action(made - 1).time_us == frame.time_us;
  waiting.has_operator = world.is_operator_busy();
  add_clients(world, frame);
  for (MessageView& view : frame.messages) {
    // The user may have asked for these heartbeats.
    view.waits = !is_routine(view) || (!view.doomed && brings_news(frame, view.message)) ||
                 (waiting.is_by_hand && view.sent_us == frame.time_us);
    if (!view.waits) continue;
    if (view.is_held || view.is_delayed) {
      ++waiting.held_back;
      continue;
    }
    ++waiting.messages;
    waiting.round.push_back(move_for(sim::Command::Kind::Deliver, view));
  }
  for (const MemberView& member : frame.members) {
    const sim::Command finish{.kind = sim::Command::Kind::FinishSync, .node = member.id};
    if (waiting.messages == 0 && member.sync_ends_us != 0 && world.check(finish))
      waiting.round.push_back(finish);
  }
  if (!waiting.round.empty()) waiting.next = waiting.round.front();
}

sim::Command move_for(sim::Command::Kind kind, const MessageView& message) {
  return {.kind = kind, .message = message.id, .at_once = kind == sim::Command::Kind::Deliver};
}

sim::Command move_for(sim::Command::Kind kind, const sim::ClientMessage& message) {
  sim::Command command{.kind = kind};
  (message.is_reply ? command.reply : command.request) = message.request;
  return command;
}

}  // namespace raftarium::viz
