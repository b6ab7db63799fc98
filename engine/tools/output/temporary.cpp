#include "output/temporary.h"

#include <fcntl.h>
#include <pthread.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <mutex>
#include <set>
#include <system_error>
#include <utility>

#include "base/encoding.h"

namespace raftarium::output {

namespace {

namespace fs = std::filesystem;

constexpr unsigned kRetryUs = 10'000;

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
  if (::unlink(path.c_str()) == 0 || errno == ENOENT) return;
  for (int i = 0; i < kTries; ++i) {
    std::error_code error;
    fs::remove_all(path, error);
    if (!error) return;
    make_removable(path);
    if (i > 0) ::usleep(kRetryUs);
  }
}

#ifndef __EMSCRIPTEN__

pid_t handling_process = 0;
std::array<int, 2> signal_pipe{-1, -1};  // from the handler to the thread that cleans up

void end_by_signal(int number) {
  std::signal(number, SIG_DFL);
  std::raise(number);
}

void on_ending_signal(int number) {
  // A forked child has this handler until it executes its program.
  if (::getpid() != handling_process) return end_by_signal(number);
  if (number != SIGPIPE && number != SIGQUIT && stops_gracefully.exchange(false)) {
    is_interrupted = true;
    return;
  }
  if (is_ending.exchange(true)) return;
  const int saved = errno;
  const auto byte = static_cast<char>(number);
  if (open_items == 0 || ::write(signal_pipe[1], &byte, 1) != 1) end_by_signal(number);
  errno = saved;
}

// A handler may neither lock nor allocate, so this thread does the work. It keeps the lock until the program ends.
void* clean_up_after_signal(void* /*unused*/) {
  char number = 0;
  while (::read(signal_pipe[0], &number, 1) != 1) {
    if (errno != EINTR) return nullptr;
  }
  Registry& all = registry();
  all.mutex.lock();
  for (const auto& [pid, signal] : all.children) {
    ::kill(-pid, signal);
    ::kill(pid, signal);
  }
  int tries_left = 200;
  for (const auto& child : all.children) {
    while (::waitpid(child.first, nullptr, WNOHANG) == 0 && tries_left-- > 0) ::usleep(kRetryUs);
  }
  for (const std::string& path : all.paths) remove_path(path);
  end_by_signal(number);
  ::_exit(128 + number);  // process 1 of a container is immune to its own signals
}

void set_handler(int number, void (*handler)(int), bool only_if_default) {
  struct sigaction action {};
  ::sigaction(number, nullptr, &action);
  if (only_if_default && action.sa_handler != SIG_DFL) return;
  action.sa_handler = handler;
  action.sa_flags = SA_RESTART;
  ::sigaction(number, &action, nullptr);
}

// Returns false if the system has no room for the thread. Signals then end the program at once.
bool install_handlers() {
  // Not SIG_IGN, which the programs that we start would inherit.
  set_handler(
      SIGXFSZ, [](int) {}, /*only_if_default=*/true);
  handling_process = ::getpid();
  pthread_t thread{};
  if (::pipe2(signal_pipe.data(), O_CLOEXEC) != 0 ||
      ::pthread_create(&thread, nullptr, clean_up_after_signal, nullptr) != 0)
    return false;
  ::pthread_detach(thread);
  for (const int number : {SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGPIPE})
    set_handler(number, on_ending_signal, /*only_if_default=*/true);
  return true;
}

bool has_handlers() {
  static const bool kInstalled = install_handlers();
  return kInstalled;
}

// A script's background jobs start with SIGINT ignored, but `kill -INT` shall still stop their searches.
void listen_for_interrupt() {
  if (has_handlers()) set_handler(SIGINT, on_ending_signal, /*only_if_default=*/false);
}

#else  // WebAssembly receives no signals

bool has_handlers() { return false; }
void listen_for_interrupt() {}

#endif

}  // namespace

void handle_signals() { has_handlers(); }

CriticalSection::CriticalSection() {
  if (critical_depth++ > 0) return;
  handle_signals();
  // The handler sets is_ending before it reads open_items, so at least one of the two sees the other.
  ++open_items;
  while (is_ending) ::usleep(kRetryUs);
  registry().mutex.lock();
}

CriticalSection::~CriticalSection() {
  if (--critical_depth > 0) return;
  registry().mutex.unlock();
  --open_items;
}

base::Result<std::unique_ptr<TemporaryPath>> TemporaryPath::make_folder(const std::string& prefix) {
  const char* const given = std::getenv("TMPDIR");
  std::error_code error;
  const std::string parent = fs::absolute(given != nullptr && *given != 0 ? given : "/tmp", error);
  std::string path = parent + "/" + prefix + std::string(6, 'X');
  const CriticalSection critical;
  if (::mkdtemp(path.data()) != nullptr) return std::make_unique<TemporaryPath>(std::move(path));
  const std::string reason = std::generic_category().message(errno);
  return base::Error{"no folder can be made in " + base::printable(parent) + ": " + reason};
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
  listen_for_interrupt();
}

Interruption::~Interruption() { stops_gracefully = false; }

bool Interruption::has_come() { return is_interrupted; }

void remove_temporary_files() {
  if (open_items == 0) return;
  const CriticalSection critical;
  for (const std::string& path : registry().paths) ::unlink(path.c_str());
}

}  // namespace raftarium::output
