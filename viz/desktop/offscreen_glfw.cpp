// Offscreen through a window that is never shown, for systems without EGL.

#include "viz/desktop/offscreen.h"

#include <GLFW/glfw3.h>

namespace raftarium::viz {
namespace {

class HiddenWindow : public Offscreen {
 public:
  HiddenWindow() = default;
  HiddenWindow(const HiddenWindow&) = delete;
  HiddenWindow& operator=(const HiddenWindow&) = delete;
  ~HiddenWindow() override { glfwTerminate(); }  // destroys the window

  GlLoader loader() const override { return glfwGetProcAddress; }
};

}  // namespace

base::Result<std::unique_ptr<Offscreen>> Offscreen::open() {
  glfwInitHint(GLFW_COCOA_MENUBAR, GLFW_FALSE);
  if (glfwInit() == GLFW_FALSE)
    return base::Error{"images and videos need a desktop session on this system"};
  std::unique_ptr<Offscreen> offscreen = std::make_unique<HiddenWindow>();
  hint_hidden_opengl_window();
  GLFWwindow* const window = glfwCreateWindow(1, 1, "raftarium film", nullptr, nullptr);
  if (window == nullptr) return base::Error{"no OpenGL 3.2: update the graphics driver"};
  glfwMakeContextCurrent(window);
  return offscreen;
}

}  // namespace raftarium::viz
