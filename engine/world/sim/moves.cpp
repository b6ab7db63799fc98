// Moves by hand: commands that do at once what the network, a timer or a disk would do later. No time passes.

#include "sim/moves.h"

#include <algorithm>
#include <memory>
#include <vector>

#include "base/text.h"
#include "raft/core.h"

namespace raftarium::sim {

namespace {

ClientMessage client_message_of(const Command& command) {
  return {std::max(command.request, command.reply), command.reply != 0};
}

// A slow process with an empty queue skips its delay.
bool is_busy(const Replica& r) { return !r.waiting.empty() || r.waits_for_disk(); }

// Collects a member's decisions. Its earlier tracer, if any, still gets all that it has asked for.
class DecisionCollector : public raft::Observer {
 public:
  DecisionCollector(std::vector<raft::Decision>& decisions, raft::Observer* earlier)
      : decisions_(decisions), earlier_(earlier) {
    want_decisions(true);
    want_traces(earlier != nullptr && (earlier->traces() || !earlier->wants_decisions()));
  }

 private:
  void observe(const raft::Event& /*event*/) override {}
  void trace(const raft::TracePoint& point) override { earlier_->trace(point); }
  void decided(const raft::Decision& decision) override {
    if (!decision.ruling) decisions_.push_back(decision);
    if (earlier_ != nullptr && earlier_->wants_decisions()) earlier_->decided(decision);
  }

  std::vector<raft::Decision>& decisions_;
  raft::Observer* earlier_;
};

}  // namespace

base::Status check_retry(const World& world, std::uint64_t request,
                         std::span<const ClientMessage> in_flight) {
  const std::string which = base::text("request ", request);
  if (request > world.requests().size()) return base::Error{"there is no " + which};
  const Request& sent = world.requests()[static_cast<std::size_t>(request - 1)];
  if (sent.state != RequestState::Waiting) return base::Error{which + " has ended"};
  if (world.now_us() >= sent.sent_us + world.config().request_deadline_us)
    return base::Error{"the deadline of " + which + " has passed"};
  const auto is_its_own = [&](const ClientMessage& message) { return message.request == request; };
  if (sent.has_answer() || std::ranges::any_of(in_flight, is_its_own))
    return base::Error{which + " or its reply is still in flight"};
  return {};
}

std::vector<ClientMessage> World::client_messages() const {
  std::vector<ClientMessage> messages;
  for (const Due& due : agenda_.others()) {
    if (const auto message = clients_.in_flight(*this, due)) messages.push_back(*message);
  }
  std::ranges::sort(messages);
  messages.erase(std::ranges::unique(messages).begin(), messages.end());
  return messages;
}

base::Status World::check_client_message(const Command& command) const {
  if (command.message != 0 || (command.request != 0 && command.reply != 0))
    return base::Error{R"(expected one of "message", "request" and "reply", got several)"};
  const ClientMessage message = client_message_of(command);
  const std::vector<ClientMessage> in_flight = client_messages();
  if (std::ranges::binary_search(in_flight, message)) return {};
  return base::Error{base::text(message.is_reply ? "the reply to " : "", "request ", message.request,
                                " is not in flight")};
}

base::Status World::check_move(const Command& command) const {
  using Kind = Command::Kind;
  if (command.kind == Kind::DropAll) {
    const auto is_under_way = [&](const auto& flight) { return !has_arrived(flight.second); };
    if (std::ranges::any_of(flights(), is_under_way) || !client_messages().empty()) return {};
    return base::Error{"no message is in flight"};
  }
  if (command.kind == Kind::Retry) return check_retry(*this, command.request, client_messages());
  if (command.kind == Kind::Operate)
    return is_operator_busy() ? base::Status()
                              : base::Error{"no server is being added, removed or configured"};
  const Replica& r = replica(command.node);
  const std::string who = name(command.node);
  if (command.kind == Kind::FinishSync) {
    if (r.sync && r.sync->ends_us >= now_us_) return {};
    return base::Error{who + "'s disk is not syncing"};
  }
  if (r.member().node().role() != raft::Role::Leader) return base::Error{who + " is not a leader"};
  if (r.waits_for_disk()) return base::Error{who + " is waiting for its disk"};
  if (command.kind == Kind::CheckQuorum && !config_.of(command.node).check_quorum)
    return base::Error{"CheckQuorum is off at " + who};
  if (command.kind == Kind::AbortTransfer && r.member().status().lead_transferee == raft::kNone)
    return base::Error{who + " is not transferring its leadership"};
  return {};
}

// Returns kNone unless the receiver handles the message in the step of this command.
raft::NodeId World::receiver_of(const Command& deliver) const {
  if (is_about_client(deliver))
    return requests()[static_cast<std::size_t>(client_message_of(deliver).request - 1)].at;
  const auto flight = flights().find(deliver.message);
  return deliver.at_once && flight != flights().end() ? flight->second.to() : raft::kNone;
}

void World::make_move(const Command& command) {
  using Kind = Command::Kind;
  switch (command.kind) {
    case Kind::Deliver:
      return is_about_client(command) ? deliver_client_message(command) : deliver_at_once(command);
    case Kind::Drop:
      return drop_client_message(client_message_of(command));
    case Kind::DropAll:
      return drop_all();
    case Kind::FinishSync:
      return finish_sync_early(replica(command.node));
    case Kind::Retry: {
      // The attempt that waits in the client's backoff is replaced.
      const auto is_planned = [&](const Due& due) {
        return due.kind == Due::Kind::Ask && due.subject == command.request - 1;
      };
      while (agenda_.take_first(is_planned)) continue;
      agenda_.cancel_timeouts(command.request - 1);
      return clients_.retry_now(*this, command.request);
    }
    case Kind::Operate: {
      // The queues take turns. By their times, one that is due sooner after each step would starve the other.
      std::uint64_t oldest = UINT64_MAX;
      for (const Due& due : agenda_.others()) {
        if (due.kind == Due::Kind::Operate) oldest = std::min(oldest, due.sequence);
      }
      const auto look = agenda_.take_first([&](const Due& due) { return due.sequence == oldest; });
      return on_operate(static_cast<std::size_t>(look.value().subject));
    }
    default: {
      Replica& r = replica(command.node);
      catch_up(r);
      if (r.process != ProcessState::Running || r.member().node().role() != raft::Role::Leader) return;
      if (command.kind == Kind::Heartbeat) r.machine.core().send_heartbeats_early();
      if (command.kind == Kind::CheckQuorum) r.machine.core().check_quorum_early();
      if (command.kind == Kind::AbortTransfer) r.machine.core().abort_transfer_early();
      return pump(r);
    }
  }
}

void World::deliver_at_once(const Command& command) {
  const auto arrived = traffic_.overtake(*this, command);
  if (arrived == flights().end()) return;
  Replica& r = replica(arrived->second.to());
  const raft::MessageType type = arrived->second.message.type;
  catch_up(r);
  if (r.process == ProcessState::Paused) return r.held.push_back(command.message);
  if (r.process == ProcessState::Running) {
    if (type == raft::MessageType::MsgVote || type == raft::MessageType::MsgPreVote)
      lapse_leader_contact(r);
    if (is_busy(r))
      return wait_turn(r, Due{.time_us = now_us_, .subject = command.message, .kind = Due::Kind::Delivery});
  }
  if (!tracks_deliveries_ || r.process != ProcessState::Running) return hand_over(command.message);
  const auto delivery =
      std::make_shared<Delivery>(steps_, flights().at(command.message).message, r.member().status());
  raft::Observer* const tracer = r.member().tracer();
  DecisionCollector collector(delivery->decisions, tracer);
  const raft::NodeId receiver = delivery->message.to;
  r.member().set_tracer(&collector);
  hand_over(command.message);
  replica(receiver).member().set_tracer(tracer);
  delivery_ = delivery;
}

// In a running cluster, a silent leader has been silent for every follower by the time that one of them times out.
// By hand no time has passed, so PreVote and CheckQuorum would keep all others loyal to a dead leader for ever.
void World::lapse_leader_contact(Replica& r) {
  for (const Replica& other : replicas_) {
    const raft::NodeId id = other.member().id();
    if (other.process == ProcessState::Crashed || other.member().node().role() != raft::Role::Leader)
      continue;
    const bool is_heard = id == r.member().node().leader() && other.process == ProcessState::Running &&
                          network().connected(id, r.member().id());
    if (is_heard || config_.of(id).lease_reads) return;  // a lease relies on the real wait
  }
  r.machine.core().let_leader_contact_lapse();
}

void World::deliver_client_message(const Command& command) {
  const ClientMessage message = client_message_of(command);
  Due due =
      agenda_.take_first([&](const Due& one) { return clients_.in_flight(*this, one) == message; }).value();
  if (message.is_reply) return clients_.on_answer(*this, due);
  due.time_us = now_us_;
  Replica& r = replica(clients_.arrived(due)->at);
  if (r.process == ProcessState::Running) is_busy(r) ? wait_turn(r, due) : take_request(r, due);
}

void World::drop_client_message(const ClientMessage& message) {
  faults_.add(Fault::TakenOff);
  while (agenda_.take_first([&](const Due& due) { return clients_.in_flight(*this, due) == message; }))
    continue;
  if (message.is_reply) clients_.lose_reply(message.request);
}

void World::drop_all() {
  for (const ClientMessage& message : client_messages()) drop_client_message(message);
  std::vector<std::uint64_t> ids;
  for (const auto& [id, flight] : flights()) {
    if (!has_arrived(flight)) ids.push_back(id);
  }
  for (const std::uint64_t id : ids) traffic_.act(*this, {.kind = Command::Kind::Drop, .message = id});
}

void World::finish_sync_early(Replica& r) {
  r.sync->ends_us = now_us_;
  if (r.blocks || r.sync->is_torn) {
    on_sync(Due{.time_us = now_us_,
                .subject = r.member().id().value(),
                .number = r.start & kMaxDueNumber,
                .kind = Due::Kind::Sync});
  } else {
    sync_ended(r);
  }
  catch_up(r);
}

void World::catch_up(Replica& r) {
  const auto is_due = [&](const Due& due) {
    return (due.kind == Due::Kind::Turn || due.kind == Due::Kind::Report) && due.time_us <= now_us_ &&
           due.subject == r.member().id().value();
  };
  while (const auto due = agenda_.take_first(is_due))
    due->kind == Due::Kind::Turn ? on_turn(*due) : on_report(*due);
}

}  // namespace raftarium::sim
