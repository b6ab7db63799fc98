#pragma once
// The window's view for pictures and videos: choices, a preview, and progress. The file is made in short steps
// between the window's pictures, so the window stays responsive.

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "base/result.h"
#include "viz/desktop/window.h"
#include "viz/screen/full_screen_view.h"

namespace raftarium::viz {

struct VideoOrder {
  // As Host::film gets them.
  std::string name;
  std::string session;
  std::string moment;
  // Asks where to save a file of this name. Returns nullopt if the user cancels.
  std::function<std::optional<std::string>(const std::string& file)> path_for;
};

// The window must outlive the view.
base::Result<std::unique_ptr<FullScreenView>> make_video_dialog(Window& window, VideoOrder order);

}  // namespace raftarium::viz
