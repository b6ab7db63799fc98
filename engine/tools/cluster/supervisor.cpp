#include "cluster/supervisor.h"

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <system_error>
#include <vector>

#include "cluster/event_log.h"

namespace cluster {

namespace {

constexpr timespec kSoon{0, 100'000'000};  // how often to look for members to restart
constexpr timespec kLater{1, 0};           // how often to look for new members in the plan
// If a member keeps ending sooner than this, the pause before its restart doubles.
constexpr std::chrono::seconds kLongLife{10};
constexpr std::chrono::milliseconds kFirstPause{100};
constexpr std::chrono::milliseconds kLongestPause{10'000};

sigset_t awaited() {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGCHLD);
  for (const int signal : stop_signals()) sigaddset(&signals, signal);
  return signals;
}

// Signals with which users stop a process. They kill it if its own handlers are not installed yet.
bool asks_to_end(int signal) {
  return signal == SIGTERM || signal == SIGINT || signal == SIGHUP || signal == SIGQUIT;
}

}  // namespace

std::vector<int> stop_signals() {
  struct sigaction hangup{};
  ::sigaction(SIGHUP, nullptr, &hangup);
  if (hangup.sa_handler == SIG_IGN) return {SIGINT, SIGTERM};
  return {SIGINT, SIGTERM, SIGHUP};
}

void Supervisor::start(std::uint64_t id) {
  delete_stale_process_file(id);
  if (plan_.is_removed(id)) {
    removed_.insert(id);
    std::cerr << "member " + std::to_string(id) + " was removed from the cluster; it is not started\n";
    return;
  }
  std::vector<std::string> words{program_, "--member", std::to_string(id), "--data", plan_.directory};
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  const pid_t supervisor = ::getpid();
  const pid_t process = ::fork();
  if (process == 0) {
    const sigset_t signals = awaited();
    ::sigprocmask(SIG_UNBLOCK, &signals, nullptr);
    // If the supervisor dies, its members are stopped, too.
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (::getppid() != supervisor) ::_exit(0);
    ::execv(program_.c_str(), arguments.data());
    ::_exit(127);
  }
  if (process < 0) {
    std::cerr << "member " << id << " cannot be started: the system allows no more processes\n";
    gave_up_ = true;
    return;
  }
  running_[process] = id;
  lives_[id].begun = Clock::now();
  std::cout << "member " << id << "  http://" << plan_.find(id)->http << "  process " << process
            << std::endl;
}

void Supervisor::ended(pid_t process, int status) {
  const auto at = running_.find(process);
  if (at == running_.end()) return;
  const std::uint64_t id = at->second;
  running_.erase(at);
  delete_stale_process_file(id);
  if (WIFSIGNALED(status)) EventLog(plan_, id).killed(WTERMSIG(status));
  if (plan_.is_removed(id)) {
    removed_.insert(id);
    std::cerr << "member " + std::to_string(id) +
                     " has ended; it was removed from the cluster and is not restarted\n";
    return;
  }
  const int signal = WIFSIGNALED(status) ? WTERMSIG(status) : 0;
  if (signal != 0 && !asks_to_end(signal)) {
    Life& life = lives_[id];
    const auto now = Clock::now();
    if (now - life.begun >= kLongLife) life.pause = {};
    down_[id] = now + life.pause;
    std::cerr << "member " << id
              << (signal == SIGKILL ? " was killed" : " crashed (signal " + std::to_string(signal) + ")");
    if (stays_down(id)) {
      std::cerr << "; it stays down until " << plan_.down_file(id) << " is deleted\n";
    } else {
      std::cerr << "; starting it again";
      if (life.pause.count() > 0) std::cerr << " in " << life.pause.count() << " ms";
      std::cerr << "\n";
    }
    life.pause = std::clamp(2 * life.pause, kFirstPause, kLongestPause);
    return;
  }
  const bool told_to = signal != 0 || WEXITSTATUS(status) == 0;
  std::cerr << "member " << id << (told_to ? " was stopped" : " gave up")
            << "; it is not restarted. To start it: raftarium cluster --data " << plan_.directory
            << " --member " << id << "\n";
  if (!told_to) gave_up_ = true;
}

// The system reuses process ids, so `kill $(cat S1.process)` could hit another program.
void Supervisor::delete_stale_process_file(std::uint64_t id) const {
  const std::string file = plan_.process_file(id);
  pid_t process = 0;
  std::ifstream(file) >> process;
  if (process <= 0 || (::kill(process, 0) != 0 && errno == ESRCH)) std::remove(file.c_str());
}

bool Supervisor::stays_down(std::uint64_t id) const {
  std::error_code error;
  return std::filesystem::exists(plan_.down_file(id), error);
}

void Supervisor::start_those_wanted() {
  for (auto id = down_.begin(); id != down_.end();) {
    if (Clock::now() < id->second || stays_down(id->first)) {
      ++id;
      continue;
    }
    start(id->first);
    id = down_.erase(id);
  }
  for (const std::uint64_t id : std::set(removed_)) {
    if (plan_.is_removed(id)) continue;
    removed_.erase(id);
    start(id);
  }
}

void Supervisor::start_those_added() {
  auto plan = read_plan(plan_.directory);
  const std::string error = plan ? "" : plan.error().message;
  if (error != std::exchange(plan_error_, error) && !plan)
    std::cerr << "warning: " + error + "; no member can start until the plan is fixed\n";
  if (!plan) return;
  for (const Place& place : plan->members) {
    if (plan_.find(place.id) != nullptr) continue;
    plan_.members.push_back(place);
    start(place.id);
  }
}

int Supervisor::run() {
  const sigset_t signals = awaited();
  ::sigprocmask(SIG_BLOCK, &signals, nullptr);
  for (const Place& place : plan_.members) {
    std::error_code error;  // ignored: the file need not exist
    std::filesystem::remove(plan_.down_file(place.id), error);
    start(place.id);
  }
  while (!running_.empty() || !down_.empty()) {
    const int signal = ::sigtimedwait(&signals, nullptr, down_.empty() ? &kLater : &kSoon);
    if (signal >= 0 && signal != SIGCHLD) break;
    int status = 0;
    for (pid_t process = 0; (process = ::waitpid(-1, &status, WNOHANG)) > 0;) ended(process, status);
    start_those_wanted();
    start_those_added();
  }
  for (const auto& [process, id] : running_) {
    ::kill(process, SIGINT);   // SIGTERM would have the leader look for another one
    ::kill(process, SIGCONT);  // it may be paused
  }
  for (const auto& [process, id] : running_) {
    ::waitpid(process, nullptr, 0);
    delete_stale_process_file(id);
  }
  return gave_up_ ? 1 : 0;
}

}  // namespace cluster
