#pragma once
// Requests to end the program: Ctrl+C, SIGTERM, SIGHUP, SIGQUIT and SIGPIPE, or on Windows Ctrl+C, Ctrl+Break and a
// closed console. Commands use output/temporary.h, which is built on this.

#include <cstdint>
#include <map>

namespace raftarium::platform {

enum class Reaction : std::uint8_t { Continue, EndNow, CleanUpAndEnd };

struct EndingHandlers {
  // May run in a signal handler. `can_wait`: the request allows the program to finish what it is doing.
  Reaction (*decide)(bool can_wait);
  // Runs in a thread of its own. The program ends when it returns.
  void (*clean_up)();
};

// Call it once. Signals that the program ignores or handles itself stay as they are. A file size limit (ulimit -f) then
// fails the write instead of ending the program. Returns false if requests still end the program at once.
bool handle_endings(EndingHandlers handlers);

// Handles Ctrl+C even if the program was started with it ignored, as a script's background jobs are.
// REQUIRES: handle_endings() has succeeded.
void handle_ignored_interrupt();

// A write to a pipe without a reader then fails, instead of ending the program.
void ignore_broken_pipes();

// Sends each child process and its group a signal (process id -> signal), and waits up to two seconds for them.
void stop_children(const std::map<int, int>& children);

}  // namespace raftarium::platform
