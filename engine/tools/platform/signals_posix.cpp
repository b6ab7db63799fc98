#include <fcntl.h>
#include <pthread.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>

#include "platform/signals.h"

namespace raftarium::platform {

namespace {

EndingHandlers ending_handlers{};
pid_t handling_process = 0;
std::array<int, 2> signal_pipe{-1, -1};  // from the handler to the thread that cleans up

void end_by_signal(int number) {
  std::signal(number, SIG_DFL);
  std::raise(number);
}

void on_ending_signal(int number) {
  // A forked child has this handler until it executes its program.
  if (::getpid() != handling_process) return end_by_signal(number);
  const Reaction reaction = ending_handlers.decide(number != SIGPIPE && number != SIGQUIT);
  if (reaction == Reaction::Continue) return;
  const int saved = errno;
  const auto byte = static_cast<char>(number);
  if (reaction == Reaction::EndNow || ::write(signal_pipe[1], &byte, 1) != 1) end_by_signal(number);
  errno = saved;
}

// A handler may neither lock nor allocate, so this thread does the work.
void* clean_up_after_signal(void* /*unused*/) {
  char number = 0;
  while (::read(signal_pipe[0], &number, 1) != 1) {
    if (errno != EINTR) return nullptr;
  }
  ending_handlers.clean_up();
  end_by_signal(number);
  ::_exit(128 + number);  // process 1 of a container is immune to its own signals
}

void set_handler(int number, void (*handler)(int), bool only_if_default) {
  struct sigaction action{};
  ::sigaction(number, nullptr, &action);
  if (only_if_default && action.sa_handler != SIG_DFL) return;
  action.sa_handler = handler;
  action.sa_flags = SA_RESTART;
  ::sigaction(number, &action, nullptr);
}

}  // namespace

bool handle_endings(EndingHandlers handlers) {
  // Not SIG_IGN, which the programs that we start would inherit.
  set_handler(SIGXFSZ, [](int) {}, /*only_if_default=*/true);
  ending_handlers = handlers;
  handling_process = ::getpid();
  if (::pipe(signal_pipe.data()) != 0) return false;  // macOS has no pipe2()
  for (const int end : signal_pipe) ::fcntl(end, F_SETFD, FD_CLOEXEC);
  pthread_t thread{};
  if (::pthread_create(&thread, nullptr, clean_up_after_signal, nullptr) != 0) return false;
  ::pthread_detach(thread);
  for (const int number : {SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGPIPE})
    set_handler(number, on_ending_signal, /*only_if_default=*/true);
  return true;
}

void handle_ignored_interrupt() { set_handler(SIGINT, on_ending_signal, /*only_if_default=*/false); }

void ignore_broken_pipes() { std::signal(SIGPIPE, SIG_IGN); }

void stop_children(const std::map<int, int>& children) {
  for (const auto& [pid, signal] : children) {
    ::kill(-pid, signal);
    ::kill(pid, signal);
  }
  int tries_left = 200;
  for (const auto& child : children) {
    while (::waitpid(child.first, nullptr, WNOHANG) == 0 && tries_left-- > 0) ::usleep(10'000);
  }
}

}  // namespace raftarium::platform
