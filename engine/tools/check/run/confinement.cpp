#include "check/run/confinement.h"

#include <fcntl.h>
#include <grp.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/utsname.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <string_view>

#include "base/text.h"

namespace raftarium::check {

namespace {

constexpr rlim_t kMaxProcesses = 512;       // threads count too
constexpr rlim_t kProcessesOfOwner = 3584;  // room for what a user who is not root runs besides
constexpr rlim_t kMaxWrittenFileBytes = 256U << 20U;

// Before Linux 5.14, RLIMIT_NPROC counts a user's processes in all user namespaces together.
bool kernel_counts_by_namespace() {
  utsname system{};
  return ::uname(&system) == 0 && ::strverscmp(system.release, "5.14") >= 0;
}

bool write_setting(const char* file, std::string_view text) {
  const int fd = ::open(file, O_WRONLY | O_CLOEXEC);
  if (fd < 0) return false;
  const bool is_written = ::write(fd, text.data(), text.size()) >= 0;
  ::close(fd);
  return is_written;
}

// Also reaps the orphans that end meanwhile. Returns the status of waitpid().
int status_of_child(pid_t child) {
  int status = 0;
  for (pid_t ended = 0; ended != child;) {
    ended = ::waitpid(-1, &status, 0);
    if (child < 0 || (ended < 0 && errno != EINTR)) ::_exit(126);
  }
  return status;
}

[[noreturn]] void end_with_status(int status) {
  if (WIFSIGNALED(status)) {
    sigset_t none;
    ::sigemptyset(&none);
    ::pthread_sigmask(SIG_SETMASK, &none, nullptr);
    std::signal(WTERMSIG(status), SIG_DFL);
    ::kill(::getpid(), WTERMSIG(status));
  }
  ::_exit(WEXITSTATUS(status));
}

}  // namespace

Confinement::Confinement(const std::optional<FileAccess>& files, std::size_t jobs)
    : root_(files), jobs_(jobs), counts_by_namespace_(kernel_counts_by_namespace()) {
  const bool is_root = ::geteuid() == 0;
  const uid_t user = is_root ? kNobodyUser : ::geteuid();
  const gid_t group = is_root ? kNobodyUser : ::getegid();
  user_map_ = base::text(user, " ", user, " 1");
  group_map_ = base::text(group, " ", group, " 1");
}

bool Confinement::enter() {
  constexpr int kSpaces = CLONE_NEWNET | CLONE_NEWPID | CLONE_NEWIPC | CLONE_NEWNS;
  const bool was_root = ::geteuid() == 0;
  write_setting("/proc/self/oom_score_adj",
                "1000");  // if memory runs out, the kernel ends this process first
  if (was_root) {
    is_isolated_ = ::unshare(kSpaces) == 0;
    if (is_isolated_ && root_ && !root_->enter()) return false;
    if (::setgroups(0, nullptr) != 0 || ::setgid(kNobodyUser) != 0 || ::setuid(kNobodyUser) != 0)
      return false;
  }
  // Root needs a user namespace too: without one, the processes of all jobs count against one limit.
  const bool has_own_user = ::unshare(CLONE_NEWUSER | (is_isolated_ ? 0 : kSpaces)) == 0;
  if (has_own_user && !is_isolated_) {
    is_isolated_ = true;
    const bool is_mapped = map_own_user();
    if (root_ && !(is_mapped && root_->enter())) return false;
  }
  if (root_ && !is_isolated_) return false;
  const rlim_t shared = kMaxProcesses * jobs_ + (was_root ? 0 : kProcessesOfOwner);
  const rlim_t most = has_own_user && counts_by_namespace_ ? kMaxProcesses : shared;
  const rlimit processes{most, most};
  const rlimit file_bytes{kMaxWrittenFileBytes, kMaxWrittenFileBytes};
  ::setrlimit(RLIMIT_NPROC, &processes);
  ::setrlimit(RLIMIT_FSIZE, &file_bytes);
  ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  return true;
}

// A user without a mapping cannot create files in a file system that the namespace has mounted.
bool Confinement::map_own_user() const {
  ::prctl(PR_SET_DUMPABLE, 1);  // after a change of the user, /proc/self belongs to root
  const bool is_mapped = write_setting("/proc/self/setgroups", "deny") &&
                         write_setting("/proc/self/uid_map", user_map_) &&
                         write_setting("/proc/self/gid_map", group_map_);
  ::prctl(PR_SET_DUMPABLE, 0);
  return is_mapped;
}

// The kernel drops the signals that process 1 sends to itself, so abort() there ends in a segmentation fault. Therefore
// the program is process 2. Process 1 cannot die of the program's signal either, so it reports the status in a pipe.
void Confinement::continue_in_own_tree(int last_fd) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) ::_exit(126);
  const pid_t init = ::fork();
  pid_t child = init;
  if (init == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    child = ::fork();
    if (child == 0) return;
  }
  for (int fd = 0; fd <= last_fd; ++fd) ::close(fd);
  int status = status_of_child(child);
  if (init == 0) ::_exit(::write(ends[1], &status, sizeof status) < 0 ? 126 : 0);
  ::close(ends[1]);
  int reported = 0;
  if (::read(ends[0], &reported, sizeof reported) > 0) status = reported;
  end_with_status(status);
}

}  // namespace raftarium::check
