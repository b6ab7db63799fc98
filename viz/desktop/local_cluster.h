#pragma once
// LocalCluster: access to a cluster that `raftarium cluster` runs on this machine: the processes and states of its
// servers, and actions on them. engine/tools/cluster/plan.h lists the files.
//
// Signals go only to a process that the cluster's files name, and only if it is `raftarium-cluster` with this folder
// and this server's number. Requests go only to this machine.

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "cluster/client.h"
#include "cluster/plan.h"

namespace raftarium::viz {

struct Server {
  enum class Process : std::uint8_t { Unknown, Down, Running, Paused };
  std::uint64_t id = 0;
  std::string http;  // address for clients: "127.0.0.1:8101"
  Process process = Process::Unknown;
  int process_id = 0;
  // Reported by the server itself; false if it does not answer.
  bool answers = false;
  std::string role;  // "leader"
  std::uint64_t term = 0;
  std::uint64_t commit = 0;
  friend bool operator==(const Server& a, const Server& b) {
    return a.id == b.id && a.process == b.process && a.process_id == b.process_id &&
           a.answers == b.answers && a.role == b.role && a.term == b.term && a.commit == b.commit;
  }
};

class LocalCluster {
 public:
  // Returns an error if there is no cluster, or if none of its servers runs.
  static base::Result<LocalCluster> open(const std::string& directory);

  const std::string& directory() const { return plan_.directory; }
  std::vector<Server> look() const;

  // These return an error if they could not be done.
  base::Status crash(std::uint64_t id) const;  // it stays down until restart()
  base::Status restart(std::uint64_t id) const;
  base::Status pause(std::uint64_t id) const;
  base::Status go_on(std::uint64_t id) const;
  base::Status hand_over(std::uint64_t to) const;
  base::Status write(const std::string& key, const std::string& value) const;

 private:
  explicit LocalCluster(cluster::Plan plan) : plan_(std::move(plan)) {}
  int named_process(std::uint64_t id) const;
  bool is_server(int process, std::uint64_t id) const;
  Server::Process state_of(std::uint64_t id, int process) const;
  base::Status signal(std::uint64_t id, int signal) const;
  static cluster::Answer ask(const std::string& address, const std::string& request,
                             const std::string& body, std::chrono::milliseconds patience);
  base::Status ask_any(const std::string& request, const std::string& body) const;

  cluster::Plan plan_;
};

}  // namespace raftarium::viz
