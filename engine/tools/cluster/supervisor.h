#pragma once
// Supervisor: runs the members of a cluster as processes on this machine. It restarts a member that was killed or
// crashed, with growing pauses if it keeps failing. While DIR/S1.down exists, S1 stays down. A member that gives up
// reports the reason and is not restarted. Members added to the plan are started, too, but not
// those that were removed from the cluster.

#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <sys/types.h>

#include "cluster/plan.h"

namespace cluster {

// The signals that stop a cluster or a member: SIGINT, SIGTERM, and SIGHUP unless nohup has disabled it.
std::vector<int> stop_signals();

class Supervisor {
 public:
  // `program`: the path of this program, which runs a single member with --member.
  Supervisor(Plan plan, std::string program) : plan_(std::move(plan)), program_(std::move(program)) {}

  // Runs until it is interrupted or no member is left. Returns the exit status: 1 if a member gave up.
  int run();

 private:
  using Clock = std::chrono::steady_clock;
  struct Life {
    Clock::time_point begun;
    std::chrono::milliseconds pause{0};  // before the next start, if this process ends soon
  };

  void start(std::uint64_t id);
  void ended(pid_t process, int status);
  void delete_stale_process_file(std::uint64_t id) const;
  bool stays_down(std::uint64_t id) const;
  void start_those_wanted();
  void start_those_added();

  Plan plan_;
  std::string program_;
  std::map<pid_t, std::uint64_t> running_;
  std::map<std::uint64_t, Life> lives_;  // the latest process of each member
  // Members that crashed, and the earliest time for their restart.
  std::map<std::uint64_t, Clock::time_point> down_;
  std::set<std::uint64_t> removed_;  // not started, until their file is deleted
  std::string plan_error_;           // the last one that was printed
  bool gave_up_ = false;
};

}  // namespace cluster
