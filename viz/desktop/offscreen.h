#pragma once
// Offscreen: an OpenGL context without a visible window, for a Canvas. On Linux it needs no display either.

#include <memory>

#include "base/result.h"
#include "viz/desktop/opengl.h"

namespace raftarium::viz {

class Offscreen {
 public:
  // The context is current until it is destroyed. REQUIRES: the program has no window.
  static base::Result<std::unique_ptr<Offscreen>> open();

  Offscreen() = default;
  Offscreen(const Offscreen&) = delete;
  Offscreen& operator=(const Offscreen&) = delete;
  virtual ~Offscreen() = default;

  virtual GlLoader loader() const = 0;
};

}  // namespace raftarium::viz
