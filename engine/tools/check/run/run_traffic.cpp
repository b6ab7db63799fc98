// Messages on their way: between servers, to the disks, and to Maelstrom's key-value services.

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "check/record/words.h"
#include "check/run/run.h"
#include "json/json_view.h"

namespace raftarium::check {

namespace {

// A network that repeats a request which a server passes on would make it take effect twice. Maelstrom's does not.
bool is_passed_on(const Line& line) {
  const std::string type = json::view_of(line.text)["type"].text();
  return !line.src.empty() || type == "read" || type == "write" || type == "cas";
}

}  // namespace

std::uint64_t Run::post(Line line, TimeUs due_us, sim::LossReason fate) {
  const std::uint64_t number = line.number = recording_.sent.size() + 1;
  line.due_us = due_us;
  flights_[number] = {server_named(line.from), server_named(line.to), due_us, fate};
  agenda_.add(due_us, sim::Due::Kind::Delivery, number, 0);
  const std::size_t sent = add(std::move(line));
  if (std::cmp_greater(flights_.size(), cluster().max_messages_in_flight)) {
    fail(Rule::Flood,
         base::text("more than ", cluster().max_messages_in_flight, " messages are on their way at once"),
         {sent});
  }
  return number;
}

void Run::launch(Line line) {
  const NodeId from = server_named(line.from);
  const NodeId to = server_named(line.to);
  const sim::Link& link = network_.link(from, to);
  Wire& wire = wires_[network_.position(from, to)];
  TimeUs leaves_us = now_us_;
  if (link.bytes_per_second > 0) {
    const TimeUs takes_us = static_cast<TimeUs>(line.text.size()) * 1'000'000 / link.bytes_per_second;
    leaves_us = wire.free_us = std::max(wire.free_us, now_us_) + takes_us;
  }
  // A message takes some time, or two servers could answer each other while time stands still.
  TimeUs due_us = leaves_us + std::max<TimeUs>(1, link.latency_min_us +
                                                      sim::exponential(wire.chance, link.latency_mean_us));
  const bool is_dropped = wire.chance.chance(link.loss_per_million);
  const sim::LossReason fate = link.cut     ? sim::LossReason::LinkCut
                               : is_dropped ? sim::LossReason::Dropped
                                            : sim::LossReason::None;
  if (cluster().ordered_links && fate == sim::LossReason::None)
    due_us = wire.last_due_us = std::max(due_us, wire.last_due_us);
  post(std::move(line), due_us, fate);
}

// If each heartbeat begins another endless exchange, a run would take very long to reach its ending. A link is allowed
// a message per millisecond, and a burst that grows with the number of requests.
void Run::watch_rate(Wire& wire, const Line& line) {
  constexpr std::int64_t kBurst = 1000;
  constexpr std::int64_t kForEachRequest = 20;
  const TimeUs now_ms = now_us_ / 1000;
  wire.excess =
      std::max<std::int64_t>(0, wire.excess - (now_ms - std::exchange(wire.counted_ms, now_ms))) + 1;
  if (wire.excess <= kBurst + kForEachRequest * static_cast<std::int64_t>(requests_.size())) return;
  fail(Rule::Exchange, line.from + " keeps sending " + line.to + " more than 1000 messages a second",
       last_arrivals(line.to));
}

void Run::send_to_peer(Line line) {
  const NodeId from = server_named(line.from);
  const sim::Link& link = network_.link(from, server_named(line.to));
  Wire& wire = wires_[network_.position(from, server_named(line.to))];
  ++played_.outcomes.messages;
  if (!recording_.real_time) watch_rate(wire, line);
  if (!tells_roles_) {
    const raft::MessageType type = likeness_of(line).type;
    if (type == raft::MessageType::MsgApp || type == raft::MessageType::MsgHeartbeat) last_appender_ = from;
  }
  const bool may_repeat = link.duplicate_per_million + link.replay_per_million > 0 && !is_passed_on(line);
  const std::uint64_t number = recording_.sent.size() + 1;
  launch(std::move(line));
  if (!may_repeat) return;
  if (wire.chance.chance(link.duplicate_per_million)) launch(recording_.message(number));
  if (!wire.carried.empty() && wire.chance.chance(link.replay_per_million))
    launch(recording_.message(
        wire.carried[wire.chance.below(static_cast<std::uint32_t>(wire.carried.size()))]));
  if (wire.carried.size() == sim::kCarried) wire.carried.erase(wire.carried.begin());
  wire.carried.push_back(number);
}

void Run::arrive(std::uint64_t message) {
  Flight& flight = flights_.at(message);
  const NodeId to = flight.to;
  if (flight.fate != sim::LossReason::None) return lose(message, sim::describe(flight.fate));
  if (flight.from != raft::kNone && to != raft::kNone && flight.from != to) {
    const sim::Link& link = network_.link(flight.from, to);
    if (link.cut) return lose(message, sim::describe(sim::LossReason::LinkCut));
    if (link.clogged) {
      flight.due_us = -1;
      return wires_[network_.position(flight.from, to)].clogged.push_back(message);
    }
  }
  if (recording_.message(message).to == "disk") return end_save(message);
  flights_.erase(message);
  if (to == raft::kNone) {
    add({Line::Kind::Arrived, 0, message});
    const Line sent = recording_.message(message);
    return client_named(sent.to) != 0 ? take_answer(sent) : serve(sent);
  }
  Server& receiver = at(to);
  if (receiver.runs()) return give(receiver, message);
  if (receiver.state == Server::State::Paused) return receiver.held.push_back(message);
  lose(message, sim::describe(sim::LossReason::ReceiverDown));
}

void Run::lose(std::uint64_t message, const std::string& why) {
  flights_.erase(message);
  add({Line::Kind::Lost, 0, message, {}, {}, why});
}

void Run::reschedule(std::uint64_t message, TimeUs due_us) {
  const auto flight = flights_.find(message);
  if (flight == flights_.end()) return;
  flight->second.due_us = due_us;
  agenda_.add(due_us, sim::Due::Kind::Delivery, message, 0);
}

// Messages that wait at a clogged link try again.
void Run::change_network(const sim::Command& command) {
  network_.change(command);
  for (Wire& wire : wires_) {
    for (const std::uint64_t message : std::exchange(wire.clogged, {})) reschedule(message, now_us_);
  }
}

// A save is on its way to the disk for as long as the sync takes.
void Run::begin_save(Server& server, Line line) {
  const json::JsonView body = json::view_of(line.text);
  if (body["type"].text() != "save" || body["key"].is_missing()) {
    return fail(Rule::Protocol,
                server.name + " sends the disk " + body_in_words(line.text) +
                    "; expected save with \"key\" and \"value\"",
                {server.last_input});
  }
  const TimeUs sync_us =
      server.disk.sync_min_us + sim::exponential(server.disk_chance, server.disk.sync_mean_us);
  server.disk_free_us = std::max(server.disk_free_us, now_us_ + std::max<TimeUs>(1, sync_us));
  post(std::move(line), server.disk_free_us);
}

void Run::end_save(std::uint64_t message) {
  flights_.erase(message);
  add({Line::Kind::Arrived, 0, message});
  const Line request = recording_.message(message);
  Server& owner = at(server_named(request.from));
  const json::JsonView body = json::view_of(request.text);
  const std::string key = body["key"].text();
  if (const auto old = owner.saved.extract(key)) owner.saved_bytes -= key.size() + old.mapped().size();
  if (const json::JsonView value = body["value"]; !value.is_missing()) {
    owner.saved[key] = value.raw();
    owner.saved_bytes += key.size() + value.raw().size();
  }
  if (owner.saved_bytes > kMaxUnreadBytes) {
    return fail(Rule::Flood,
                base::text(owner.name, " has saved more than ", kMaxUnreadBytes >> 20U, " MiB"),
                {recording_.sent[message - 1]});
  }
  if (owner.state != Server::State::Crashed) reply(request, R"("type":"save_ok")");
}

// All three services are linearizable, which their weaker promises allow.
void Run::serve(const Line& request) {
  const json::JsonView body = json::view_of(request.text);
  const std::string type = body["type"].text();
  const std::string key = base::text(request.to, " ", body["key"].raw());
  const auto stored = services_.find(key);
  const bool exists = stored != services_.end();
  const auto refuse = [&](int code) { reply(request, base::text(R"("type":"error","code":)", code)); };
  if (type != "read" && type != "write" && type != "cas") return refuse(10);
  if (!exists && type != "write" && !body["create_if_not_exists"].is_true()) return refuse(20);
  if (type == "read")
    return exists ? reply(request, R"("type":"read_ok","value":)" + stored->second) : refuse(20);
  if (type == "cas" && exists && stored->second != body["from"].raw()) return refuse(22);
  const json::JsonView value = body[type == "cas" ? "to" : "value"];
  services_[key] = value.is_missing() ? "null" : value.raw();
  reply(request, R"("type":")" + type + "_ok\"");
}

void Run::reply(const Line& request, const std::string& fields) {
  const std::string_view id = json::view_of(request.text)["msg_id"].raw();
  post({Line::Kind::Sent, 0, 0, request.to, request.from,
        base::text("{", fields, id.empty() ? "" : ",\"in_reply_to\":", id, "}")},
       now_us_);
}

}  // namespace raftarium::check
