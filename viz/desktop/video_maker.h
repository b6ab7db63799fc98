#pragma once
// VideoMaker: makes one image or video in short steps, for the command `film` and for the window's dialog.

#include <memory>
#include <string>

#include "base/result.h"
#include "viz/desktop/canvas.h"
#include "viz/desktop/video_files.h"

namespace raftarium::viz {

class VideoMaker {
 public:
  // REQUIRES: a current OpenGL context, which outlives the maker; check(capture) has succeeded.
  static base::Result<std::unique_ptr<VideoMaker>> begin(GlLoader loader, lab::Scenario scenario,
                                                         const CaptureOptions& capture,
                                                         const VideoFormat& format);
  explicit VideoMaker(std::unique_ptr<Canvas> canvas) : canvas_(std::move(canvas)) {}
  VideoMaker(const VideoMaker&) = delete;
  VideoMaker& operator=(const VideoMaker&) = delete;
  ~VideoMaker();

  int pictures() const { return camera_->capture().pictures(); }
  bool is_drawn() const { return done_ == encoder_->steps(); }
  int percent() const { return is_drawn() ? 100 : done_ * 100 / encoder_->steps(); }

  // REQUIRES for both: the window is between two pictures, because all pictures share their memory (words.h).
  //
  // Call it until is_drawn().
  base::Status advance();
  // Returns the file's bytes.
  base::Result<std::string> finish();

 private:
  std::unique_ptr<Canvas> canvas_;
  std::unique_ptr<Camera> camera_;
  std::unique_ptr<VideoEncoder> encoder_;
  int done_ = 0;
};

}  // namespace raftarium::viz
