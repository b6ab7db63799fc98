#pragma once
// Temporary files, folders and child processes that end with the program, even if a signal ends it (Ctrl+C, SIGTERM,
// SIGHUP, SIGQUIT, SIGPIPE). A thread then stops the children, removes the paths, and lets the signal take its course.
// Only SIGKILL and crashes leave something behind.

#include <memory>
#include <string>

#include "base/result.h"

namespace raftarium::output {

// Installs the handlers, once. Signals that the program ignores or handles itself stay as they are. A file size limit
// (ulimit -f) then fails the write instead of ending the program. The classes below call this themselves.
void handle_signals();

// While it exists, the cleanup after a signal waits. Once a signal has arrived, the constructor never returns. So hold
// one from creating something until it is registered, and while adding to a temporary folder. May be nested.
class CriticalSection {
 public:
  CriticalSection();
  CriticalSection(const CriticalSection&) = delete;
  CriticalSection& operator=(const CriticalSection&) = delete;
  ~CriticalSection();
};

// Removes a file, or a folder with all that it contains, when this object or the program ends.
class TemporaryPath {
 public:
  // Creates a folder in TMPDIR, /tmp or %TEMP% whose name begins with `prefix`.
  static base::Result<std::unique_ptr<TemporaryPath>> make_folder(const std::string& prefix);

  explicit TemporaryPath(std::string path);
  TemporaryPath(const TemporaryPath&) = delete;
  TemporaryPath& operator=(const TemporaryPath&) = delete;
  ~TemporaryPath();

  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

// Sends `signal` to a child process and its process group if a signal ends the program while this object exists.
// Destroy it when the child is reaped, because the id may then be reused.
class ChildGuard {
 public:
  ChildGuard(int pid, int signal);
  ChildGuard(const ChildGuard&) = delete;
  ChildGuard& operator=(const ChildGuard&) = delete;
  ~ChildGuard();

 private:
  int pid_;
};

// While it exists, the first Ctrl+C, SIGTERM or SIGHUP only asks the command to stop, so that a search can report what
// it has found. The second ends the program.
class Interruption {
 public:
  Interruption();
  Interruption(const Interruption&) = delete;
  Interruption& operator=(const Interruption&) = delete;
  ~Interruption();

  static bool has_come();
};

// For a program that has run out of memory and exits without destructors. Allocates nothing, so it leaves folders.
void remove_temporary_files();

}  // namespace raftarium::output
