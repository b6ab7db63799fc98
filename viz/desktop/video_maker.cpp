#include "viz/desktop/video_maker.h"

#include <utility>

namespace raftarium::viz {

base::Result<std::unique_ptr<VideoMaker>> VideoMaker::begin(GlLoader loader, lab::Scenario scenario,
                                                            const CaptureOptions& capture,
                                                            const VideoFormat& format) {
  auto made = Canvas::make(loader, capture.width * capture.scale, capture.height * capture.scale);
  if (!made) return made.error();
  auto maker = std::make_unique<VideoMaker>(std::move(made).value());
  const Canvas& canvas = *maker->canvas_;
  const Canvas::Scope scope(canvas);
  maker->camera_ = std::make_unique<Camera>(
      load_fonts(), std::move(scenario), capture,
      [&canvas](ImDrawData& data, Rgb ground, Pixels* pixels) { canvas.render(data, ground, pixels); });
  if (const auto looked = maker->camera_->check_view(); !looked) return looked.error();
  if (const auto paced = maker->camera_->check_pace(); !paced) return paced.error();
  auto encoder = format.begin(*maker->camera_);
  if (!encoder) return encoder.error();
  maker->encoder_ = std::move(encoder).value();
  return maker;
}

VideoMaker::~VideoMaker() {
  const Canvas::Scope scope(*canvas_);
  encoder_.reset();
  camera_.reset();
}

base::Status VideoMaker::advance() {
  const Canvas::Scope scope(*canvas_);
  ++done_;
  return encoder_->advance();
}

base::Result<std::string> VideoMaker::finish() {
  const Canvas::Scope scope(*canvas_);
  return encoder_->finish();
}

}  // namespace raftarium::viz
