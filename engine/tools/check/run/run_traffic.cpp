// Messages on their way: between servers, to the disks, and to Maelstrom's services.

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "check/record/words.h"
#include "check/run/run.h"
#include "json/json_view.h"
#include "sim/packet_network_inl.h"

namespace raftarium::check {

// Connects the network to the recording and the agenda.
class Run::NetworkHost {
 public:
  explicit NetworkHost(Run& run) : run_(run) {}

  TimeUs now_us() const { return run_.now_us_; }
  sim::Dice dice(sim::Stream& stream, const PeerMessage& message) {
    return run_.randomness_.of_link(stream, message.from(), message.to());
  }
  std::uint64_t next_id() const { return run_.recording_.sent.size() + 1; }
  // A full network is a finding about the program (record_sent()), so nothing is turned away.
  static bool admit(std::uint64_t /*id*/, const PeerMessage& /*message*/) { return true; }
  static std::int64_t bytes_of(const PeerMessage& message) {
    return static_cast<std::int64_t>(message.line.text.size());
  }
  // Repeating a request that a server passes on would make it take effect twice. Maelstrom's network does not.
  bool may_repeat(const PeerMessage& message) const {
    if (run_.setup_.program.has_lab_faults_only) return false;
    const std::string type = json::view_of(message.line.text)["type"].text();
    return message.line.src.empty() && type != "read" && type != "write" && type != "cas";
  }
  void schedule(TimeUs time_us, std::uint64_t id, std::uint64_t ticket) {
    run_.agenda_.add(time_us, sim::Due::Kind::Delivery, id, ticket);
  }
  void sent(const sim::Packet<PeerMessage>& packet) { run_.record_sent(packet.line, packet.deliver_us); }
  void lose(sim::PacketNetwork<PeerMessage>::Iterator at, sim::LossReason reason) {
    run_.lose(run_.network_.take(at).key(), sim::describe(reason));
  }
  static void count(sim::Fault /*fault*/) {}

 private:
  Run& run_;
};

sim::NetworkPolicy Run::network_policy(const sim::WorldConfig& cluster) {
  if (cluster.has("one_network")) return {.ordered = cluster.ordered_links};
  return {cluster.ordered_links, sim::NetworkPolicy::Delays::Overtaken, true};
}

std::optional<std::uint64_t> Run::newest_message() const {
  if (network_.packets().empty()) return std::nullopt;
  return network_.packets().rbegin()->first;
}

void Run::record_sent(Line line, TimeUs due_us) {
  line.number = recording_.sent.size() + 1;
  line.due_us = due_us;
  const std::size_t sent = add(std::move(line));
  if (std::cmp_greater(network_.packets().size() + local_messages_.size(),
                       cluster().max_messages_in_flight)) {
    fail(Rule::Flood,
         base::text("more than ", cluster().max_messages_in_flight, " messages are in flight at once"),
         {sent});
  }
}

// If each heartbeat begins another endless exchange, a run would take very long to reach its ending. A link is allowed
// a message per millisecond, and a burst that grows with the number of requests.
void Run::watch_rate(Rate& rate, const Line& line) {
  constexpr std::int64_t kBurst = 1000;
  constexpr std::int64_t kForEachRequest = 20;
  const TimeUs now_ms = now_us_ / 1000;
  rate.excess =
      std::max<std::int64_t>(0, rate.excess - (now_ms - std::exchange(rate.counted_ms, now_ms))) + 1;
  if (rate.excess <= kBurst + kForEachRequest * static_cast<std::int64_t>(requests_.size())) return;
  fail(Rule::Exchange, line.from + " keeps sending " + line.to + " more than 1000 messages a second",
       last_arrivals(line.to));
}

void Run::send_to_peer(Line line) {
  const NodeId from = server_named(line.from);
  const NodeId to = server_named(line.to);
  ++played_.outcomes.messages;
  if (!recording_.real_time) watch_rate(rates_[links().position(from, to)], line);
  if (!tells_roles_) {
    const raft::MessageType type = likeness_of(line).type;
    if (type == raft::MessageType::MsgApp || type == raft::MessageType::MsgHeartbeat) last_appender_ = from;
  }
  NetworkHost host(*this);
  network_.send(host, {std::move(line), from, to});
}

void Run::arrive_from_peer(const sim::Due& due) {
  NetworkHost host(*this);
  const auto arrived = network_.arrive(host, due.subject, due.number, due.time_us);
  if (arrived == network_.packets().end()) return;
  const NodeId to = network_.take(arrived).mapped().to();
  hand_over(at(to), due.subject);
}

void Run::act_on_network(const sim::Command& command) {
  NetworkHost host(*this);
  const bool is_for_message =
      command.kind >= sim::Command::Kind::Drop && command.kind <= sim::Command::Kind::Deliver;
  if (is_for_message) return network_.act(host, command);
  network_.change(host, command);
}

void Run::post_locally(Line line, TimeUs due_us) {
  const std::uint64_t message = recording_.sent.size() + 1;
  local_messages_.insert(message);
  agenda_.add(due_us, sim::Due::Kind::Answer, message, 0);
  record_sent(std::move(line), due_us);
}

void Run::arrive_locally(std::uint64_t message) {
  if (local_messages_.erase(message) == 0) return;  // a save that a crash has ended
  if (recording_.message(message).to == "disk") return end_save(message);
  if (const NodeId to = server_named(recording_.message(message).to); to != raft::kNone)
    return hand_over(at(to), message);
  add({Line::Kind::Arrived, 0, message});
  const Line sent = recording_.message(message);
  if (client_named(sent.to) != 0) return take_answer(sent);
  reply(sent, services_.serve(sent.to, json::view_of(sent.text)));
}

void Run::hand_over(Server& receiver, std::uint64_t message) {
  if (receiver.runs()) return give(receiver, message);
  if (receiver.state == Server::State::Paused) return receiver.held.push_back(message);
  lose(message, sim::describe(sim::LossReason::ReceiverDown));
}

void Run::lose(std::uint64_t message, const std::string& why) {
  local_messages_.erase(message);
  add({Line::Kind::Lost, 0, message, {}, {}, why});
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
      server.disk.sync_min_us +
      randomness_.of_disk(server.sync_stream, server.id).exponential(server.disk.sync_mean_us);
  server.disk_free_us = std::max(server.disk_free_us, now_us_ + std::max<TimeUs>(1, sync_us));
  post_locally(std::move(line), server.disk_free_us);
}

void Run::end_save(std::uint64_t message) {
  local_messages_.erase(message);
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

void Run::reply(const Line& request, const std::string& fields) {
  const std::string_view id = json::view_of(request.text)["msg_id"].raw();
  post_locally({Line::Kind::Sent, 0, 0, request.to, request.from,
                base::text("{", fields, id.empty() ? "" : ",\"in_reply_to\":", id, "}")},
               now_us_);
}

}  // namespace raftarium::check
