#pragma once
// Run: one random run. Hosts, a network, clients and faults, all decided by a seed. After the faults, the cluster must
// work again. A subclass says which program runs on the hosts, and what their operator does.

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "simulation/dice.h"
#include "simulation/process.h"
#include "simulation/referee.h"
#include "simulation/scheduler.h"

namespace raftarium::simulation {

// What a run must know of its program.
struct Setup {
  std::size_t hosts = 3;
  std::shared_ptr<const raft::Snapshot> first;
  raft::Fixes fixes = raft::Fixes::all();
  Time election_timeout = 10 * kTick;
  bool crashes = true;           // and disk faults
  bool pauses = true;            // a paused leader's lease is too long, unless its program has a clock
  bool has_one_key = false;      // and only puts and deletes
  bool has_connections = false;  // a message reaches only the process that ran when it was sent
  bool loses_leader = false;     // for good, at the end of the faults
};

class Run {
 public:
  Run(std::uint64_t seed, const Setup& setup);
  Run(const Run&) = delete;
  Run& operator=(const Run&) = delete;
  virtual ~Run();

  // Returns what went wrong, or an empty text.
  std::string play();

  // For processes.
  Host& host(raft::NodeId id) { return hosts_.at(id.value() - 1); }
  raft::NodeId any_host() { return dice.one_of(hosts_).id; }
  // Checks what a process has done, sends its messages, and ends its requests.
  void publish(Process& process, const member::Output& output);
  bool gets_through(const raft::Message& message);
  // As a leader, it could then not bring that member up to date.
  bool snapshot_lacks_member(const Host& host) const;
  void on_end(Host& host);
  Time latency() { return dice.magnitude(is_calm_ ? 10 : climate_.max_latency); }
  Time disk_time() { return min_disk_time_ + dice.magnitude(is_calm_ ? 10 : climate_.max_disk_time); }
  Time thread_time() { return dice.magnitude(is_calm_ ? 3 : climate_.max_thread_time); }
  Time lag(std::uint32_t max) { return dice.magnitude(is_calm_ ? 3 : max); }
  bool interleaves() { return !is_calm_ && dice.one_in(climate_.interleave_one_in); }

  Dice dice;
  Scheduler scheduler;

 protected:
  std::vector<Host> hosts_;

 public:
  Referee referee;

 protected:
  virtual std::shared_ptr<Process> make_process(Host& host) = 0;
  // One action of the operator.
  virtual void operate() = 0;
  // After the faults. By default, checks the cluster's progress.
  virtual void finish();

  void start(Host& host);
  void stop_all();
  void stop_strays();
  void change_membership();
  void propose(Process& process, const raft::ConfChange& change);
  // Whether a majority of the voters has applied the member's removal.
  bool may_switch_off(raft::NodeId id);
  // Gives a host that does not run an empty disk.
  static void empty_disk(Host& host);
  Host* leader();       // the one with the highest term, or null
  Host* any_running();  // null if the host that is drawn does not run
  void end_faults();
  // Returns the index as of which the leader has answered the request, or nullopt after a failure.
  std::optional<raft::Index> ask_leader(sim::Request::Kind kind);
  // A host beside the cluster, with a copy of a disk. Nobody restarts it, and no message reaches it.
  Host& add_stray(raft::NodeId id, const storage::MemoryDisk& disk);
  // Runs until `is_done` returns true. If that takes too long, fails with "`node` does not `what`".
  bool wait_until(raft::NodeId node, const std::string& what, const std::function<bool()>& is_done);
  void check_progress();
  bool is_calm() const { return is_calm_; }

  const Setup setup_;
  std::deque<Host> strays_;
  Time min_disk_time_ = 0;

 private:
  // How bad things are in this run. Each kind of fault is absent from many runs, so that the others go deeper.
  struct Climate {
    std::uint32_t max_latency = 0;
    std::uint32_t max_disk_time = 0;
    std::uint32_t max_thread_time = 0;
    std::uint32_t max_downtime = 0;
    std::uint32_t max_value_bytes = 0;
    std::uint32_t loss_one_in = 0;
    std::uint32_t duplicate_one_in = 0;
    std::uint32_t interleave_one_in = 0;
    std::uint32_t cut_short_one_in = 0;  // see disturb_joining()
    std::uint32_t clients = 0;           // with a session
    std::uint32_t keys = 0;
    std::vector<void (Run::*)()> actions;
  };
  Climate draw_climate();
  void lose_leader();
  // Ends the faults. If the leader is lost and a majority remains, it must elect another one.
  void check_failover();
  void send(Process& sender, const raft::Message& message);
  void deliver(const base::Bytes& bytes, Time delay);

  // clients.cpp
  kv::Command draw_command(sim::Request& request);
  void submit(Host& host, sim::Request request);
  void write();
  void write_many();
  void read();
  void end_requests(Process& process, const member::Output& output);

  // faults.cpp
  void partition();
  void cut_link();
  void heal();
  void crash();
  void crash_all();
  void plan_power_failure();
  void fill_disk();
  void make_room();
  void fail_disk_call();
  void pause();
  void call_anything();
  void disturb_joining(const Process& process, const member::Output& output);
  void check_full_disks();
  void check_at_rest(const Host& host);
  void check_snapshots(const Host& host);

  Climate climate_;
  std::set<std::pair<raft::NodeId, raft::NodeId>> cuts_;
  std::vector<std::uint64_t> sequences_;  // by client
  std::uint64_t requests_ = 0;
  std::uint64_t awaited_request_ = 0;
  std::optional<raft::Index> awaited_answer_;
  Host* lost_leader_ = nullptr;
  raft::Term lost_term_;
  bool is_cut_short_ = false;
  bool is_calm_ = false;
};

}  // namespace raftarium::simulation
