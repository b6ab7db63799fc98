#include <cstdlib>

#include "platform/folders.h"

namespace raftarium::platform {

std::filesystem::path state_folder() {
  const char* const home = std::getenv("HOME");
  if (home == nullptr || *home == 0) return {};
  return std::filesystem::path(home) / "Library" / "Application Support" / "Raftarium";
}

}  // namespace raftarium::platform
