#pragma once
// The logs below the stage of a figure or video.

#include "viz/frame/frame.h"

namespace raftarium::viz {

// The height of the logs in px, if they share `room` with the stage.
float logs_share(const Frame& frame, float room);

}  // namespace raftarium::viz
