#pragma once
// Canvas: a framebuffer object with a Dear ImGui context of its own. It draws in whichever OpenGL context is current,
// that of the window or an Offscreen, and never touches the screen.

#include <memory>

#include "base/result.h"
#include "viz/desktop/opengl.h"
#include "viz/video/camera.h"

struct ImGuiContext;

namespace raftarium::viz {

class Canvas {
 public:
  // Makes the canvas's ImGui context current for its lifetime.
  class Scope {
   public:
    explicit Scope(const Canvas& canvas);
    Scope(const Scope&) = delete;
    Scope& operator=(const Scope&) = delete;
    ~Scope();

   private:
    ImGuiContext* before_;
  };

  // REQUIRES: a current OpenGL 3.2 context, which outlives the canvas.
  static base::Result<std::unique_ptr<Canvas>> make(GlLoader loader, int width, int height);
  Canvas(GlLoader loader, int width, int height);
  Canvas(const Canvas&) = delete;
  Canvas& operator=(const Canvas&) = delete;
  ~Canvas();

  // See Camera::Render. REQUIRES: a Scope.
  void render(ImDrawData& data, Rgb ground, Pixels* pixels) const;

 private:
  // Windows' OpenGL library exports only the functions of version 1.1.
  template <class... Arguments>
  void call(const char* name, Arguments... arguments) const {
    reinterpret_cast<void (*)(Arguments...)>(loader_(name))(arguments...);
  }
  bool allocate();

  GlLoader loader_;
  int width_;
  int height_;
  ImGuiContext* context_;
  unsigned framebuffer_ = 0;
  unsigned renderbuffer_ = 0;
};

}  // namespace raftarium::viz
