// WebAssembly receives no signals and has no child processes.

#include "platform/signals.h"

namespace raftarium::platform {

bool handle_endings(EndingHandlers /*handlers*/) { return false; }
void handle_ignored_interrupt() {}
void ignore_broken_pipes() {}
void stop_children(const std::map<int, int>& /*children*/) {}

}  // namespace raftarium::platform
