#include "viz/desktop/helper_process.h"

#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

namespace raftarium::viz {

base::Result<std::unique_ptr<HelperProcess>> HelperProcess::start(std::vector<std::string> words) {
  // Not a pipe, because writing to a broken one raises a signal.
  std::array<int, 2> ends{};
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
    return base::Error{words.front() + ": " + std::strerror(errno)};
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, ends[1], STDIN_FILENO);
  std::vector<char*> arguments(words.size() + 1);
  for (std::size_t i = 0; i < words.size(); ++i) arguments[i] = words[i].data();
  const output::CriticalSection critical;
  pid_t id = 0;
  const int error = posix_spawnp(&id, arguments.front(), &files, nullptr, arguments.data(), environ);
  posix_spawn_file_actions_destroy(&files);
  close(ends[1]);
  if (error == 0) return std::make_unique<HelperProcess>(id, ends[0]);
  close(ends[0]);
  return base::Error{words.front() + ": " + std::strerror(error)};
}

HelperProcess::HelperProcess(pid_t id, int socket)
    : id_(id), socket_(socket), guard_(std::in_place, id, SIGTERM) {}

HelperProcess::~HelperProcess() {
  close(socket_);
  if (succeeded(false).has_value()) return;
  kill(id_, SIGTERM);
  succeeded(true);
}

bool HelperProcess::give(std::string_view bytes) const {
  while (!bytes.empty()) {
    const ssize_t sent = send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno != EINTR) return false;
    if (sent > 0) bytes.remove_prefix(static_cast<std::size_t>(sent));
  }
  return true;
}

void HelperProcess::end_input() const { shutdown(socket_, SHUT_WR); }

std::optional<bool> HelperProcess::succeeded(bool wait) {
  while (!succeeded_.has_value()) {
    int status = 0;
    const pid_t ended = waitpid(id_, &status, wait ? 0 : WNOHANG);
    if (ended == 0) break;
    if (ended > 0 || errno != EINTR) succeeded_ = ended > 0 && status == 0;
  }
  if (succeeded_.has_value()) guard_.reset();
  return succeeded_;
}

}  // namespace raftarium::viz
