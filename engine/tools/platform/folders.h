#pragma once
// The user's folders.

#include <filesystem>

namespace raftarium::platform {

// The folder for what Raftarium stores between runs. It may not exist yet. Empty if the user has no home folder.
//
//   Linux     $XDG_STATE_HOME/raftarium, by default ~/.local/state/raftarium
//   macOS     ~/Library/Application Support/Raftarium
//   Windows   %LOCALAPPDATA%\Raftarium
std::filesystem::path state_folder();

}  // namespace raftarium::platform
