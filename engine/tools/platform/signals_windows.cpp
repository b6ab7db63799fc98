#include <windows.h>

#include "platform/signals.h"

namespace raftarium::platform {

namespace {

EndingHandlers ending_handlers{};

// Windows calls this in a new thread. FALSE passes the event on to the default handler, which ends the process. After
// a closed console, the process ends whatever is returned.
BOOL WINAPI on_console_event(DWORD event) {
  const Reaction reaction = ending_handlers.decide(/*can_wait=*/event == CTRL_C_EVENT);
  if (reaction == Reaction::CleanUpAndEnd) ending_handlers.clean_up();
  return reaction == Reaction::Continue ? TRUE : FALSE;
}

}  // namespace

bool handle_endings(EndingHandlers handlers) {
  ending_handlers = handlers;
  return ::SetConsoleCtrlHandler(on_console_event, TRUE) != 0;
}

// `start /b` turns Ctrl+C off because the key is meant for the program in the foreground. So it stays off.
void handle_ignored_interrupt() {}

// Such a write always fails on Windows.
void ignore_broken_pipes() {}

// No command supervises child processes here (RAFTARIUM_HAS_PROCESSES).
void stop_children(const std::map<int, int>& /*children*/) {}

}  // namespace raftarium::platform
