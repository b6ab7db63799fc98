#pragma once
// Camera: draws the pictures of one capture, in any order, without a window. Its host turns triangles into pixels.

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/result.h"
#include "viz/drawing/ui.h"
#include "viz/video/capture_options.h"
#include "viz/video/capture_renderer.h"

namespace raftarium::viz {

// Red, green, blue and one unused byte for each pixel. The lowest row comes first, as OpenGL reads them.
using Pixels = std::vector<std::uint8_t>;

class Camera {
 public:
  // Draws the output of ImGui::Render() on this colour. Then fills `pixels`, which has its size already, unless it is
  // null.
  using Render = std::function<void(ImDrawData& data, Rgb ground, Pixels* pixels)>;

  // REQUIRES: a current ImGui context that nothing else draws in, with these fonts; check(capture) has succeeded.
  Camera(const Fonts& fonts, lab::Scenario scenario, CaptureOptions capture, Render render);

  const CaptureOptions& capture() const { return capture_; }
  const Theme& theme() const { return capture_.dark ? dark_theme() : light_theme(); }
  int pixel_width() const { return capture_.width * capture_.scale; }
  int pixel_height() const { return capture_.height * capture_.scale; }
  // Returns what is wrong with the capture's view.
  base::Status check_view() { return renderer_.set(capture_, capture_.from_us); }
  // Refuses a video that is too long at automatic speed, or with its moves, or whose moves do not exist.
  base::Status check_pace() const;

  // Renders a picture, counted from 0, and leaves it with the renderer.
  void show(int picture) { render_(draw(picture, false), theme().ground, nullptr); }
  // The same, and returns its pixels. They are valid until the next call.
  const Pixels& shoot(int picture);
  // The picture as shapes and texts.
  std::string svg(int picture);

 private:
  ImDrawData& draw(int picture, bool exact);
  ImDrawData& draw_once(double real_s, bool exact);

  Ui ui_;
  CaptureRenderer renderer_;
  CaptureOptions capture_;
  Render render_;
  base::Status planned_;
  Pixels pixels_;
  int next_ = -1;  // the picture that continues the animations of the last one
};

}  // namespace raftarium::viz
