#include "simulation/cluster_process.h"

#include <utility>

namespace raftarium::simulation {

namespace {

constexpr Time kCallDeadline = 60 * kTick;

std::optional<cluster::Introduction> over_the_wire(const cluster::Introduction& introduction) {
  return cluster::decode_introduction(cluster::encode(introduction));
}

}  // namespace

ClusterProcess::ClusterProcess(Run& run, Host& host, cluster::Node::Start start, cluster::Starts& starts,
                               Time lateness, Overseer overseer)
    : MemberLoop(run, host),
      start_(std::move(start)),
      starts_(starts),
      lateness_(lateness),
      overseer_(std::move(overseer)) {}

base::Status ClusterProcess::start() {
  if (auto status = cluster::may_begin(start_.plan, start_.id, start_.starts); !status) return status;
  auto node = cluster::Node::start(start_, disk_);
  if (!node) return node.error();
  node_ = std::move(*node);
  wake();
  return {};
}

base::Status ClusterProcess::force_alone(bool as_release_5, std::uint64_t forced) {
  if (!as_release_5) return cluster::Node::force_alone(start_, forced, disk_);
  auto node = cluster::Node::start(start_, disk_);
  if (!node) return node.error();
  static_cast<void>(disk_.remove(cluster::kMachineFileName));  // a folder of that release has none
  if (auto status = disk_.sync_directory(); !status) return status;
  return (*node)->member().force_alone();
}

Time ClusterProcess::tick_length() { return kTick + (run_.dice.one_in(8) ? 0 : lateness_); }

void ClusterProcess::tick() {
  connect();
  if (node_->tick()) wake();
  overseer_.check(*this, {});
}

void ClusterProcess::receive(const raft::Message& message) {
  senders_.insert(message.from);
  node_->step(message);
  wake();
}

member::Ticket ClusterProcess::write(const kv::Command& command) {
  wake();
  kv::Command sent = command;
  const member::Ticket ticket = node_->write(sent);
  sent_[ticket] = std::move(sent);
  return ticket;
}

member::Ticket ClusterProcess::read(member::ReadMode mode, const kv::Range& range) {
  wake();
  return node_->read(mode, range);
}

void ClusterProcess::call_anything() {
  if (run_.dice.coin()) {
    member().transfer_leadership(run_.any_host());
  } else {
    disconnect_if([this](raft::NodeId, const Process*) { return run_.dice.coin(); });
  }
  wake();
}

void ClusterProcess::pump() {
  disconnect_if([](raft::NodeId, const Process* peer) { return peer == nullptr || !peer->is_alive(); });
  cluster::Node::Output output{std::move(output_), {}, {}};
  node_->pump(output);
  if (!is_alive()) return;
  if (node_->admission().is_admitted() && !starts_.has_run())
    starts_ = {true, 1, member().config().incarnation};
  for (const cluster::Admission::Call& call : output.calls) call_peer(call);
  for (const cluster::Admission::Reply& reply : output.replies) {
    if (const auto caller = callers_.extract(reply.number))
      caller.mapped()(over_the_wire(reply.introduction));
  }
  if (node_->admission().wants_store()) store_roster();
  output_ = std::move(static_cast<member::Output&>(output));
}

void ClusterProcess::publish(member::Output& output) {
  if (!is_alive()) return;
  std::erase_if(output.answers,
                [this](const member::Answer& answer) { return !requests().contains(answer.ticket); });
  for (auto& [ticket, command] : std::exchange(sent_, {}))
    requests().at(ticket).command = std::move(command);
  overseer_.check(*this, output);
  if (!overseer_.can_reach) run_.publish(*this, output);
  if (node_->admission().failure() != nullptr) give_up(*node_->admission().failure());
}

void ClusterProcess::store_roster() {
  const auto result = std::make_shared<base::Status>();
  in_background(
      Thread::Roster,
      [result, file = node_->admission().begin_store()](storage::Disk& disk) {
        *result = file.store(disk);
      },
      [this, result] {
        node_->admission().finish_store(*result);
        wake();
      });
}

// The network.

std::shared_ptr<ClusterProcess> ClusterProcess::reach(raft::NodeId peer) {
  const Host& other = run_.host(peer);
  if (overseer_.can_reach && !overseer_.can_reach(peer)) return nullptr;
  if (!other.runs() || !run_.gets_through({.to = peer, .from = host().id})) return nullptr;
  auto process = std::static_pointer_cast<ClusterProcess>(other.process);
  return process->start_.plan.secret == start_.plan.secret ? process : nullptr;
}

void ClusterProcess::disconnect_if(const std::function<bool(raft::NodeId, const Process*)>& is_broken) {
  std::erase_if(connections_, [&](const auto& connection) {
    if (!is_broken(connection.first, connection.second.lock().get())) return false;
    node_->disconnected(connection.first, "it closed the connection");
    return true;
  });
}

void ClusterProcess::connect() {
  disconnect_if([](raft::NodeId, const Process* peer) { return peer == nullptr || !peer->is_alive(); });
  std::set<raft::NodeId> peers = senders_;
  for (const raft::Address& address : node_->addresses()) peers.insert(address.node);
  for (const raft::NodeId peer : peers) {
    if (peer == host().id || connections_.contains(peer)) continue;
    const auto process = reach(peer);
    if (process == nullptr) continue;
    connections_[peer] = process;
    node_->connected(peer);
    wake();
  }
}

void ClusterProcess::call_peer(const cluster::Admission::Call& call) {
  const auto self = std::static_pointer_cast<ClusterProcess>(shared_from_this());
  const auto finish = [weak = std::weak_ptr(self), number = call.number,
                       is_open = std::make_shared<bool>(true)](
                          Time delay, const std::optional<cluster::Introduction>& reply) {
    const auto caller = weak.lock();
    if (caller == nullptr) return;
    caller->after(delay, [process = caller.get(), number, is_open, reply] {
      if (!std::exchange(*is_open, false)) return;
      process->node_->admission().hear_reply(number, reply);
      process->wake();
    });
  };
  const auto peer = reach(call.peer);
  finish(peer == nullptr ? run_.latency() : kCallDeadline, std::nullopt);
  if (peer == nullptr) return;
  const raft::Message back{.to = host().id, .from = call.peer};
  const ReplyTo reply_to = [&run = run_, finish, back](const std::optional<cluster::Introduction>& reply) {
    finish(run.latency(), run.gets_through(back) ? reply : std::nullopt);
  };
  peer->after(run_.latency(), [process = peer.get(), reply_to, request = over_the_wire(call.introduction)] {
    process->callers_[process->node_->admission().hear(request.value())] = reply_to;
    process->wake();
  });
}

}  // namespace raftarium::simulation
