#pragma once
// The window's view "Open": the recent files, and buttons for the system's dialogs. Without dialogs, it has a field for
// a path instead.

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "viz/desktop/system_services.h"
#include "viz/screen/full_screen_view.h"

namespace raftarium::viz {

// The view calls these while it draws, so they must not replace it before the picture has ended.
struct OpenViewHost {
  std::function<void(const std::string& path)> open;
  std::function<void(FileDialog::Kind kind)> browse;  // empty if there are no dialogs
  std::function<void()> clear_recent;
};

std::unique_ptr<FullScreenView> make_open_view(const std::vector<std::string>& recent, OpenViewHost host);

}  // namespace raftarium::viz
