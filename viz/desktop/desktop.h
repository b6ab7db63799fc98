#pragma once
// The desktop program: connects an App with its Window, the user's files and the threads that work for it.

#include "base/result.h"
#include "viz/desktop/options.h"

namespace raftarium::viz {

// Returns when the user closes the window, or at once if the options cannot be followed.
base::Status run_desktop(const DesktopOptions& options);

}  // namespace raftarium::viz
