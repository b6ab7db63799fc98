#pragma once
// Process: a program that uses the library, from its start to its end. It has a main thread, and background threads
// that only work on the disk. A subclass is the program's main loop.

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "member/member.h"
#include "sim/member_state.h"
#include "sim/requests.h"
#include "simulation/process_disk.h"
#include "simulation/scheduler.h"
#include "storage/memory_disk.h"

namespace raftarium::simulation {

class Run;

// A machine with its disk.
struct Host {
  raft::NodeId id;
  storage::MemoryDisk disk{};
  std::uint64_t capacity = raft::kNoLimit;   // of the disk, in bytes
  std::uint32_t calls_to_power_failure = 0;  // 0: none is planned
  Time paused_until = 0;
  bool is_switched_off = false;        // by its operator, so it does not restart
  bool is_gone = false;                // nobody can start it
  std::shared_ptr<Process> process{};  // the last one that started with this disk; it may have ended

  std::uint64_t used_bytes() const;
  std::uint64_t free_bytes() const;
  bool runs() const;
};

inline bool has_leases(const raft::Config& config) {
  return config.wait_after_restart || config.read_only == raft::ReadOnlyMode::LeaseBased;
}

// The checks take the lease from the core, which knows nothing of what member::LeaseClock adds for a sole voter.
inline bool may_campaign(const raft::Config& config, const raft::RawNode& node) {
  return !has_leases(config) || node.conf_state().voters != std::vector{config.id};
}

enum class Ending : std::uint8_t { Killed, PowerFailure };

class Process : public std::enable_shared_from_this<Process> {
 public:
  Process(Run& run, Host& host);
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;
  virtual ~Process() = default;

  // These run on the main thread, so reach them through call() or after(). All others need a successful start().
  virtual base::Status start() = 0;
  virtual void tick() = 0;
  virtual void receive(const raft::Message& message) = 0;
  virtual member::Ticket write(const kv::Command& command) = 0;
  virtual member::Ticket read(member::ReadMode mode, const kv::Range& range) = 0;
  virtual raft::Refusal propose_conf_change(const raft::ConfChange& change) = 0;
  virtual void report_snapshot(raft::NodeId peer, bool ok) = 0;
  // Calls a random function that a program may call at any time, such as transfer_leadership().
  virtual void call_anything() = 0;

  virtual sim::MemberState state() const = 0;
  virtual raft::Index applied() const = 0;
  virtual bool takes_snapshots() const { return true; }
  virtual bool adds_learners_first() const { return false; }  // see member/membership_guard.h
  virtual bool is_admitted() const { return true; }           // see member/admission.h
  virtual bool waits_for_room() const { return false; }
  // Whether a full disk must neither stop it nor keep it from starting. Needs no successful start().
  virtual bool survives_full_disk() const { return false; }
  virtual std::uint64_t memory_bytes() const { return 0; }  // 0 if it is not measured
  // Compares the state machine with what the committed entries make.
  virtual void check_machine() const = 0;
  // Until the next tick.
  virtual Time tick_length() { return kTick; }

  void call(const std::function<void()>& work);
  // Does nothing if the process has ended by then.
  void after(Time delay, std::function<void()> work);
  void keep_time(Time first_tick);
  void end(Ending ending);
  bool is_alive() const { return is_alive_; }
  // Whether a disk fault that it has met allows it to stop.
  virtual bool may_fail() const;
  bool has_met_disk_fault() const;
  int open_files() const;
  Host& host() const { return host_; }
  std::map<member::Ticket, sim::Request>& requests() { return requests_; }

  // Copies the file of a MsgSnap to the receiver, delivers the message, and reports the result.
  void send_snapshot_file(const raft::Message& message);
  // For ProcessDisk.
  void before_disk_call(const ProcessDisk& disk);
  std::set<storage::File>& failed_syncs() { return failed_syncs_; }
  void note_full_disk() { has_met_full_disk_ = true; }

 protected:
  enum class Thread : std::uint8_t { Syncs, Snapshots, Transfers, Roster };
  // Runs `work` on a background thread, after its earlier work, and then `done` on the main thread.
  void in_background(Thread thread, std::function<void(storage::Disk&)> work, std::function<void()> done);
  // Reports an error that makes the program exit.
  void give_up(const base::Error& why);

  Run& run_;
  ProcessDisk disk_;  // of the main thread

 private:
  struct Job {
    std::function<void(storage::Disk&)> work;
    std::function<void()> done;
  };
  struct Worker {
    ProcessDisk disk;
    std::deque<Job> jobs{};
    bool is_busy = false;
  };
  void wake(Worker& worker);
  void work_once(Worker& worker);
  void receive_snapshot_file(const raft::Message& message, std::string data,
                             std::function<void(bool)> report);

  Host& host_;
  std::array<Worker, 4> workers_;
  std::map<member::Ticket, sim::Request> requests_;
  std::set<storage::File> failed_syncs_;
  std::uint64_t errors_before_;  // of the host's disk
  bool is_alive_ = true;
  bool is_main_thread_busy_ = false;
  bool has_met_full_disk_ = false;
};

}  // namespace raftarium::simulation
