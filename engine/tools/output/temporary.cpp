#include "output/temporary.h"

#include <atomic>
#include <chrono>
#include <filesystem>
#include <map>
#include <mutex>
#include <set>
#include <system_error>
#include <thread>
#include <utility>

#include "platform/files.h"
#include "platform/signals.h"

namespace raftarium::output {

namespace {

namespace fs = std::filesystem;

constexpr std::chrono::milliseconds kRetryPause{10};

struct Registry {
  std::mutex mutex;
  std::set<std::string> paths;
  std::map<int, int> children;  // process id -> the signal that stops it
};

// Never destroyed, because a signal may arrive while the program exits.
Registry& registry() {
  static auto* const kAll = new Registry;
  return *kAll;
}

// The signal handler uses only these.
std::atomic<int> open_items{0};  // entries of the registry, and critical sections
std::atomic<bool> is_ending{false};
std::atomic<bool> stops_gracefully{false};
std::atomic<bool> is_interrupted{false};

thread_local int critical_depth = 0;

// Programs may leave read-only folders, as Go does in its module cache.
void make_removable(const fs::path& folder) {
  std::error_code error;
  if (!fs::is_directory(fs::symlink_status(folder, error))) return;
  fs::permissions(folder, fs::perms::owner_all, fs::perm_options::add, error);
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
    make_removable(at->path());
}

// Tries again, because a process that was just killed may still add a file.
void remove_path(const std::string& path) {
  constexpr int kTries = 20;
  if (platform::remove_file(path.c_str())) return;
  for (int i = 0; i < kTries; ++i) {
    std::error_code error;
    fs::remove_all(path, error);
    if (!error) return;
    make_removable(path);
    if (i > 0) std::this_thread::sleep_for(kRetryPause);
  }
}

platform::Reaction react_to_signal(bool can_wait) {
  if (can_wait && stops_gracefully.exchange(false)) {
    is_interrupted = true;
    return platform::Reaction::Continue;
  }
  if (is_ending.exchange(true)) return platform::Reaction::Continue;
  return open_items == 0 ? platform::Reaction::EndNow : platform::Reaction::CleanUpAndEnd;
}

// Keeps the lock until the program ends.
void clean_up() {
  Registry& all = registry();
  all.mutex.lock();
  platform::stop_children(all.children);
  for (const std::string& path : all.paths) remove_path(path);
}

bool has_handlers() {
  static const bool kInstalled = platform::handle_endings({react_to_signal, clean_up});
  return kInstalled;
}

}  // namespace

void handle_signals() { has_handlers(); }

CriticalSection::CriticalSection() {
  if (critical_depth++ > 0) return;
  handle_signals();
  // The handler sets is_ending before it reads open_items, so at least one of the two sees the other.
  ++open_items;
  while (is_ending) std::this_thread::sleep_for(kRetryPause);
  registry().mutex.lock();
}

CriticalSection::~CriticalSection() {
  if (--critical_depth > 0) return;
  registry().mutex.unlock();
  --open_items;
}

base::Result<std::unique_ptr<TemporaryPath>> TemporaryPath::make_folder(const std::string& prefix) {
  const CriticalSection critical;
  auto path = platform::make_temporary_folder(prefix);
  if (!path) return path.error();
  return std::make_unique<TemporaryPath>(std::move(*path));
}

TemporaryPath::TemporaryPath(std::string path) : path_(std::move(path)) {
  const CriticalSection critical;
  registry().paths.insert(path_);
  ++open_items;
}

TemporaryPath::~TemporaryPath() {
  const CriticalSection critical;
  remove_path(path_);
  registry().paths.erase(path_);
  --open_items;
}

ChildGuard::ChildGuard(int pid, int signal) : pid_(pid) {
  const CriticalSection critical;
  registry().children[pid] = signal;
  ++open_items;
}

ChildGuard::~ChildGuard() {
  const CriticalSection critical;
  registry().children.erase(pid_);
  --open_items;
}

Interruption::Interruption() {
  is_interrupted = false;
  stops_gracefully = true;
  // A script's background jobs start with SIGINT ignored, but `kill -INT` shall still stop their searches.
  if (has_handlers()) platform::handle_ignored_interrupt();
}

Interruption::~Interruption() { stops_gracefully = false; }

bool Interruption::has_come() { return is_interrupted; }

void remove_temporary_files() {
  if (open_items == 0) return;
  const CriticalSection critical;
  for (const std::string& path : registry().paths) platform::remove_file(path.c_str());
}

}  // namespace raftarium::output
