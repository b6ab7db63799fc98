#pragma once
// Makes a sync that no signal can interrupt. Private to storage/.
//
// An interrupted sync may have used up the kernel's only report of a failed write, so a second try could succeed
// although data is lost (disk.h). Signals therefore wait until the sync has ended. Otherwise any harmless signal,
// such as SIGCHLD or SIGWINCH, would end a member.

#include <cerrno>
#include <csignal>

namespace raftarium::storage {

// Returns the result of `sync` and sets errno to its errno.
template <class Sync>
int sync_without_signals(const Sync& sync) {
  sigset_t all;
  sigset_t before;
  sigfillset(&all);  // a macro on macOS
  const bool blocked = ::pthread_sigmask(SIG_SETMASK, &all, &before) == 0;
  const int result = sync();
  const int error = errno;
  if (blocked) ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  errno = error;
  return result;
}

}  // namespace raftarium::storage
