#include "viz/desktop/local_cluster.h"

#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
#include <system_error>
#include <thread>

#include "cluster/client.h"
#include "cluster/http_text.h"
#include "json/json_view.h"
#include "logs/lines/scan.h"
#include "output/files.h"

namespace raftarium::viz {

namespace {

namespace fs = std::filesystem;

constexpr const char* kProgram = "raftarium-cluster";
using std::chrono::milliseconds;

constexpr milliseconds kLookPatience{300};    // for a status request
constexpr milliseconds kWritePatience{6000};  // for a write, which may have to wait for a leader
constexpr milliseconds kStartPatience{4000};  // for a server that restarts

std::string name(std::uint64_t id) { return 'S' + std::to_string(id); }

std::string read_whole(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

// Value of `option` in a command line: "--data DIR" or "--data=DIR".
std::string value_of(const std::vector<std::string>& words, const std::string& option) {
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] == option && i + 1 < words.size()) return words[i + 1];
    if (words[i].compare(0, option.size() + 1, option + '=') == 0)
      return words[i].substr(option.size() + 1);
  }
  return {};
}

// A file descriptor that is closed at the end of its scope.
class Handle {
 public:
  explicit Handle(int handle) : handle_(handle) {}
  ~Handle() {
    if (handle_ >= 0) ::close(handle_);
  }
  Handle(const Handle&) = delete;
  Handle& operator=(const Handle&) = delete;
  int operator*() const { return handle_; }

 private:
  int handle_;
};

}  // namespace

base::Result<LocalCluster> LocalCluster::open(const std::string& directory) {
  std::error_code error;
  const std::string canonical = fs::canonical(directory, error).string();
  const std::string begin = "; to start a cluster, run: raftarium cluster --members 3 --data " + directory;
  if (error) return base::Error{directory + ": " + error.message() + begin};
  auto plan = cluster::read_plan(directory);
  if (!plan)
    return base::Error{plan.error().message + (fs::exists(canonical + "/cluster", error) ? "" : begin)};
  plan->directory = canonical;
  LocalCluster opened(std::move(*plan));
  const std::vector<Server> servers = opened.look();
  const bool runs = std::ranges::any_of(servers, [](const Server& server) {
    return server.process == Server::Process::Running || server.process == Server::Process::Paused;
  });
  if (runs) return opened;
  return base::Error{"the cluster in " + directory +
                     " is not running; to start it, run: raftarium cluster --data " + directory};
}

int LocalCluster::named_process(std::uint64_t id) const {
  int process = 0;
  std::ifstream(plan_.process_file(id)) >> process;
  return process;
}

// The system reuses process numbers, so check that this one is still the server.
bool LocalCluster::is_server(int process, std::uint64_t id) const {
  if (process <= 1) return false;
  const std::string proc = "/proc/" + std::to_string(process);
  std::error_code error;
  std::string program = fs::read_symlink(proc + "/exe", error).filename().string();
  if (const std::size_t gone = program.find(" (deleted)"); gone != std::string::npos) program.resize(gone);
  if (error || program != kProgram) return false;
  std::vector<std::string> words;
  std::istringstream line(read_whole(proc + "/cmdline"));
  for (std::string word; std::getline(line, word, '\0');) words.push_back(word);
  const fs::path started_in = fs::read_symlink(proc + "/cwd", error);
  if (error || value_of(words, "--member") != std::to_string(id)) return false;
  const fs::path data = fs::canonical(started_in / value_of(words, "--data"), error);
  return !error && data == plan_.directory;
}

Server::Process LocalCluster::state_of(std::uint64_t id, int process) const {
  if (!is_server(process, id)) return Server::Process::Down;
  // The state follows the name: "4242 (raftarium-clust) S 1 ...".
  const std::string stat = read_whole("/proc/" + std::to_string(process) + "/stat");
  const std::size_t end = stat.rfind(") ");
  const char state = end == std::string::npos || end + 2 >= stat.size() ? 'X' : stat[end + 2];
  if (state == 'T' || state == 't') return Server::Process::Paused;
  return state == 'Z' || state == 'X' ? Server::Process::Down : Server::Process::Running;
}

std::vector<Server> LocalCluster::look() const {
  std::vector<Server> servers;
  for (const cluster::Place& place : plan_.members) {
    Server server;
    server.id = place.id;
    server.http = place.http;
    const int process = named_process(place.id);
    // Servers on other machines have never started in this folder.
    if (cluster::starts_of(plan_, place.id).has_run() || cluster::is_loopback(place.http))
      server.process = state_of(place.id, process);
    const bool runs = server.process == Server::Process::Running;
    if (runs || server.process == Server::Process::Paused) server.process_id = process;
    const cluster::Answer answer =
        runs ? ask(place.http, "GET /status", {}, kLookPatience) : cluster::Answer();
    const json::JsonView status = json::view_of(answer.body);
    if (answer.status == 200 && status.is_object()) {
      server.answers = true;
      const std::string role = status["role"].text();  // "StateLeader"
      server.role = role.substr(role.starts_with("State") ? 5 : 0);
      for (char& c : server.role) c = logs::lower(c);
      if (server.role == "precandidate") server.role = "pre-candidate";
      server.term = status["term"].count();
      server.commit = status["commit"].count();
    }
    servers.push_back(server);
  }
  return servers;
}

// Uses a process handle, which stays valid even if the process number is reused meanwhile.
base::Status LocalCluster::signal(std::uint64_t id, int signal) const {
  const int process = named_process(id);
  const base::Error none{name(id) + " does not run on this machine"};
  if (process <= 1) return none;
  const Handle handle(static_cast<int>(::syscall(SYS_pidfd_open, process, 0)));
  if (*handle < 0 && errno != ENOSYS) return none;
  if (!is_server(process, id)) return none;
  const long sent =
      *handle < 0 ? ::kill(process, signal) : ::syscall(SYS_pidfd_send_signal, *handle, signal, nullptr, 0);
  if (sent == 0) return {};
  return base::Error{name(id) + ", process " + std::to_string(process) + ": " +
                     std::generic_category().message(errno)};
}

base::Status LocalCluster::crash(std::uint64_t id) const {
  // Create this file first, or the server would be restarted at once.
  if (auto marked = output::write_file(plan_.down_file(id), "", {.sync = false}); !marked) return marked;
  base::Status sent = signal(id, SIGKILL);
  std::error_code error;
  if (!sent) fs::remove(plan_.down_file(id), error);
  return sent;
}

base::Status LocalCluster::restart(std::uint64_t id) const {
  if (plan_.is_removed(id))
    return base::Error{name(id) + " was removed from the cluster, so it is not restarted"};
  std::error_code error;
  fs::remove(plan_.down_file(id), error);
  if (error) return base::Error{plan_.down_file(id) + ": " + error.message()};
  constexpr milliseconds kStep{50};
  for (milliseconds waited{0}; waited < kStartPatience; waited += kStep) {
    if (state_of(id, named_process(id)) != Server::Process::Down) return {};
    std::this_thread::sleep_for(kStep);
  }
  return base::Error{
      name(id) +
      " was not started, because no keeper process is running. Stop the rest of this cluster, then run: " +
      "raftarium cluster --data " + plan_.directory};
}

base::Status LocalCluster::pause(std::uint64_t id) const { return signal(id, SIGSTOP); }
base::Status LocalCluster::go_on(std::uint64_t id) const { return signal(id, SIGCONT); }

// Asks only servers on this machine.
cluster::Answer LocalCluster::ask(const std::string& address, const std::string& request,
                                  const std::string& body, milliseconds patience) {
  if (!cluster::is_loopback(address)) return {};
  const char* token = std::getenv("RAFTARIUM_TOKEN");
  return cluster::ask({address, request, body, token == nullptr ? "" : token}, patience);
}

// Any server accepts any request; ask the leader first.
base::Status LocalCluster::ask_any(const std::string& request, const std::string& body) const {
  std::vector<Server> servers = look();
  std::ranges::stable_partition(servers, [](const Server& server) { return server.role == "leader"; });
  for (const Server& server : servers) {
    if (!server.answers) continue;
    const cluster::Answer answer = ask(server.http, request, body, kWritePatience);
    if (answer.status >= 200 && answer.status < 300) return {};
    const std::string why = json::view_of(answer.body)["error"].text();
    return base::Error{name(server.id) + (answer.status == 0 ? " did not answer" : ": " + why)};
  }
  return base::Error{"no server answers on this machine"};
}

base::Status LocalCluster::hand_over(std::uint64_t to) const {
  return ask_any("POST /transfer?to=" + std::to_string(to), {});
}

base::Status LocalCluster::write(const std::string& key, const std::string& value) const {
  if (key.empty()) return base::Error{"expected a key and a value, such as x=1"};
  return ask_any("PUT /kv/" + cluster::encoded(key), value);
}

}  // namespace raftarium::viz
