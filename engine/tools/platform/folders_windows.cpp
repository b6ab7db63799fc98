#include <cstdlib>

#include "platform/folders.h"

namespace raftarium::platform {

std::filesystem::path state_folder() {
  const wchar_t* const local = ::_wgetenv(L"LOCALAPPDATA");
  if (local == nullptr || *local == 0) return {};
  return std::filesystem::path(local) / "Raftarium";
}

}  // namespace raftarium::platform
