#pragma once
// The kinds of files that `raftarium film` writes. libpng, cgif and ffmpeg encode them.

#include <array>
#include <memory>
#include <string>

#include "base/result.h"
#include "viz/video/camera.h"

namespace raftarium::viz {

// Turns a camera's pictures into a file. An image needs no steps.
class VideoEncoder {
 public:
  VideoEncoder() = default;
  VideoEncoder(const VideoEncoder&) = delete;
  VideoEncoder& operator=(const VideoEncoder&) = delete;
  virtual ~VideoEncoder() = default;

  // Call advance() this many times, and then finish(), which returns the file's bytes.
  virtual int steps() const { return 0; }
  virtual base::Status advance() { return {}; }
  virtual base::Result<std::string> finish() = 0;
};

struct VideoFormat {
  const char* ending;
  const char* label;
  bool moves;
  int scale;  // unless the user says otherwise
  base::Result<std::unique_ptr<VideoEncoder>> (*begin)(
      Camera& camera);  // the camera must outlive the encoder
};
extern const std::array<VideoFormat, 4> kVideoFormats;

}  // namespace raftarium::viz
