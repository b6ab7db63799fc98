#include <cstdlib>

#include "platform/folders.h"

namespace raftarium::platform {

std::filesystem::path state_folder() {
  const char* const state = std::getenv("XDG_STATE_HOME");
  if (state != nullptr && *state != 0) return std::filesystem::path(state) / "raftarium";
  const char* const home = std::getenv("HOME");
  if (home == nullptr || *home == 0) return {};
  return std::filesystem::path(home) / ".local" / "state" / "raftarium";
}

}  // namespace raftarium::platform
