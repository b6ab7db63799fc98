#pragma once
// Offscreen: OpenGL and Dear ImGui without a screen. Mesa draws with the processor if there is no graphics card.

#include "base/result.h"
#include "viz/film/camera.h"

namespace raftarium::viz {

class Offscreen {
 public:
  Offscreen() = default;
  Offscreen(const Offscreen&) = delete;
  Offscreen& operator=(const Offscreen&) = delete;
  ~Offscreen();

  // Makes both contexts current, for pictures of this many pixels. Call it once.
  base::Status open(int width, int height);
  // See Camera::Render.
  void render(ImDrawData& data, Rgb ground, Pixels* pixels) const;

 private:
  bool open_on(void* display);

  void* display_ = nullptr;  // an EGLDisplay
  int width_ = 0;
  int height_ = 0;
};

}  // namespace raftarium::viz
