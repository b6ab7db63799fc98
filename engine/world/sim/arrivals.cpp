// Work that reaches a member: messages, clients' requests, and reports about the snapshots that it has sent.

#include <string>
#include <utility>

#include "base/text.h"
#include "sim/moves.h"
#include "sim/old_versions/frozen_texts.h"
#include "sim/world.h"
#include "storage/snapshot_file.h"

namespace raftarium::sim {

using raft::NodeId;

namespace {

// Copies a snapshot that is too large for a message from one disk to the other. Returns false if the sender has
// replaced it by a newer one, or if the other disk has no room.
bool carry_file(member::Machine& from, member::Machine& to, const raft::Snapshot& snapshot) {
  auto file = storage::SnapshotFile::open(from.disk(), {snapshot.term, snapshot.index}, std::nullopt);
  if (!file) return false;
  auto writer = storage::SnapshotWriter::begin(to.disk(), snapshot, to.member().identity());
  while (writer.ok()) {
    const auto part = file->next();
    if (!part) return false;
    if (part->empty()) return writer->finish().ok();
    if (!writer->write(*part)) return false;
  }
  return false;
}

}  // namespace

void World::on_delivery(const Due& due) {
  const auto arrived = traffic_.arrive(*this, due);
  if (arrived == flights().end()) return;
  Replica& r = replica(arrived->second.message.to);
  if (r.process == ProcessState::Paused) {
    r.held.push_back(arrived->first);
    return;
  }
  if (r.process == ProcessState::Running && r.takes_turns) return wait_turn(r, due);
  hand_over(arrived);
}

void World::hand_over(Flights::const_iterator arrived) {
  Replica& r = replica(arrived->second.message.to);
  if (r.process == ProcessState::Crashed) return traffic_.lose(*this, arrived, LossReason::ReceiverDown);
  if (const LossReason fate = arrived->second.fate; fate != LossReason::None) {
    return traffic_.lose(*this, arrived, fate);  // decided while it waited here
  }
  const raft::Message& message = arrived->second.message;
  const bool has_file = message.snapshot != nullptr && message.snapshot->stored_bytes > 0;
  if (has_file && !carry_file(replica(message.from).machine, r.machine, *message.snapshot)) {
    return traffic_.lose(*this, arrived, LossReason::Dropped);
  }
  Flights::node_type flight = traffic_.deliver(*this, arrived);
  if (flight.empty()) return;
  if (flight.mapped().message.type == raft::MessageType::MsgPreVoteResp)
    note_pre_vote(r, flight.mapped().message);
  if (choices_.empty()) [[likely]] {
    r.member().step(flight.mapped().message);
  } else {
    step_as_chosen(r, flight.key(), flight.mapped().message);
  }
  pump(r);
  traffic_.landed(std::move(flight));
}

void World::on_ask(const Due& due) {
  const Request* request = clients_.arrived(due);
  if (request == nullptr) return;
  Replica& r = replica(request->at);
  if (r.process != ProcessState::Running) return;  // no answer; the client will time out
  if (r.takes_turns) return wait_turn(r, due);
  take_request(r, due);
}

void World::take_request(Replica& r, const Due& due) {
  clients_.take(*this, due, r);
  pump(r);
}

void World::on_report(const Due& due) {
  Replica& r = replica(NodeId(due.subject));
  if (r.process == ProcessState::Crashed) return;
  if (r.process == ProcessState::Paused) {
    return push(now_us_ + config_.tick_us, Due::Kind::Report, due.subject, due.number);
  }
  if (r.takes_turns) return wait_turn(r, due);
  report(r, due);
}

void World::report(Replica& r, const Due& due) {
  r.member().report_snapshot(NodeId(due.number / 2), due.number % 2 == 1);
  pump(r);
}

bool World::has_arrived(const Flight& flight) const {
  const bool is_paused = process(flight.to()) == ProcessState::Paused;
  return (is_paused && flight.deliver_us <= now_us_) || waits_for_turn(flight);
}

void World::number_message(Command& command) const {
  if (command.message != 0 || is_about_client(command)) return;
  std::uint32_t left = command.nth;
  for (const auto& [id, flight] : flights()) {
    if (!is_named_by(flight.message, command) || is_held(flight) || --left > 0) continue;
    command = {.kind = command.kind, .message = id, .at_once = command.at_once};
    return;
  }
}

std::string World::list_flights() const {
  constexpr std::size_t kMaxListed = 12;
  if (flights().empty()) return "no other message is in flight";
  std::string list = "in flight:";
  std::size_t listed = 0;
  for (const auto& [id, flight] : flights()) {
    if (listed == kMaxListed) return base::text(list, ", and ", flights().size() - listed, " more");
    list += base::text(listed++ == 0 ? " " : ", ", id, " (",
                       raft::describe(raft::apparent_type(flight.message)), " from ", name(flight.from()),
                       " to ", name(flight.to()), ')');
  }
  return list;
}

base::Status World::check_message(const Command& command) const {
  if (command.message_type != raft::MessageType::MsgHup) {
    if (command.message != 0 || is_about_client(command))
      return base::Error{R"(expected one of "message", "type", "request" and "reply", got several)"};
    if (!is_member(command.node) || !is_member(command.peer))
      return base::Error{R"(expected servers in "from" and "to")"};
    return base::Error{
        base::text(command.nth > 1 ? base::text("fewer than ", command.nth, " messages ") : "no ",
                   raft::describe(command.message_type), " from ", name(command.node), " to ",
                   name(command.peer), command.nth > 1 ? " are" : " is", " under way; ", list_flights())};
  }
  if (is_about_client(command)) return check_client_message(command);
  const auto at = flights().find(command.message);
  if (at == flights().end()) {
    const bool was_sent = command.message != 0 && command.message <= traffic_.last_id();
    return base::Error{wording_.say(
        frozen::kNotInFlight, "message {0} {1}; {2}", command.message,
        std::string(was_sent ? "has already arrived or been lost" : "has not been sent"), list_flights())};
  }
  if (has_arrived(at->second) && command.kind != Command::Kind::Duplicate) {
    return base::Error{wording_.say(frozen::kWaitsAtReceiver, "message {0} has arrived and waits for {1}",
                                    command.message, at->second.message.to)};
  }
  const bool waits = traffic_.waits_at_clog(*this, at->second);
  if (waits && (command.kind == Command::Kind::Delay || command.kind == Command::Kind::Deliver)) {
    return base::Error{wording_.say(frozen::kWaitsInLink,
                                    "message {0} has arrived, and its link is holding messages",
                                    command.message)};
  }
  return {};
}

}  // namespace raftarium::sim
