#pragma once
// ClusterProcess: a member of the real cluster. It does for cluster::Node what cluster::Server does with sockets,
// threads and timers.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "cluster/node.h"
#include "simulation/member_process.h"

namespace raftarium::simulation {

class ClusterProcess : public MemberLoop<member::StoreMachine> {
 public:
  // What the run knows better than the process.
  struct Overseer {
    std::function<void(ClusterProcess&, const member::Output&)> check;  // after each pump()
    std::function<bool()> may_be_refused;
    std::function<bool(raft::NodeId)> can_reach{};  // only for a stray host
  };
  // `starts`: the machine's file S1.starts. `lateness`: by so much its timers may fire late.
  ClusterProcess(Run& run, Host& host, cluster::Node::Start start, cluster::Starts& starts, Time lateness,
                 Overseer overseer);

  base::Status start() override;
  // Runs `--force-new-cluster` instead. `as_release_5`: that release left the log as it was.
  base::Status force_alone(bool as_release_5, std::uint64_t forced);

  void tick() override;
  void receive(const raft::Message& message) override;
  member::Ticket write(const kv::Command& command) override;
  member::Ticket read(member::ReadMode mode, const kv::Range& range) override;
  void call_anything() override;
  Time tick_length() override;
  bool survives_full_disk() const override { return start_.starts.has_run(); }
  bool takes_snapshots() const override { return node_->admission().is_active(); }
  bool may_fail() const override { return Process::may_fail() || overseer_.may_be_refused(); }

  Member& member() const override { return node_->member(); }
  const cluster::Node& node() const { return *node_; }
  const cluster::Node::Start& arguments() const { return start_; }

 private:
  using ReplyTo = std::function<void(const std::optional<cluster::Introduction>&)>;
  void pump() override;
  void publish(member::Output& output) override;
  // The process at `peer`, if a connection to it succeeds.
  std::shared_ptr<ClusterProcess> reach(raft::NodeId peer);
  void disconnect_if(const std::function<bool(raft::NodeId, const Process*)>& is_broken);
  void connect();
  void call_peer(const cluster::Admission::Call& call);
  void store_roster();

  cluster::Node::Start start_;
  cluster::Starts& starts_;
  Time lateness_;
  Overseer overseer_;
  std::unique_ptr<cluster::Node> node_;
  std::map<raft::NodeId, std::weak_ptr<Process>> connections_;
  std::map<member::Ticket, kv::Command> sent_;  // new writes, with the sessions that the node has added
  std::set<raft::NodeId> senders_;            // it answers them even if they are outside its configuration
  std::map<std::uint64_t, ReplyTo> callers_;  // by the number of their reply
};

}  // namespace raftarium::simulation
