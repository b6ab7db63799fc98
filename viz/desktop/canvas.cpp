#include "viz/desktop/canvas.h"

#include <GLFW/glfw3.h>
#include <imgui.h>
#include <imgui_impl_opengl3.h>

#include <string>

namespace raftarium::viz {
namespace {

// OpenGL 3.0 added these, and not every system's header has them.
constexpr GLenum kGlFramebuffer = 0x8D40;
constexpr GLenum kGlRenderbuffer = 0x8D41;
constexpr GLenum kGlColorAttachment0 = 0x8CE0;
constexpr GLenum kGlFramebufferComplete = 0x8CD5;

}  // namespace

Canvas::Scope::Scope(const Canvas& canvas) : before_(ImGui::GetCurrentContext()) {
  ImGui::SetCurrentContext(canvas.context_);
}

Canvas::Scope::~Scope() { ImGui::SetCurrentContext(before_); }

base::Result<std::unique_ptr<Canvas>> Canvas::make(GlLoader loader, int width, int height) {
  auto canvas = std::make_unique<Canvas>(loader, width, height);
  const Scope scope(*canvas);
  if (!ImGui_ImplOpenGL3_Init(kGlslVersion)) return base::Error{"OpenGL 3.2 cannot be loaded"};
  if (canvas->allocate()) return canvas;
  return base::Error{"OpenGL cannot draw " + std::to_string(width) + "x" + std::to_string(height) +
                     " pixels here: choose a smaller size or scale"};
}

Canvas::Canvas(GlLoader loader, int width, int height)
    : loader_(loader), width_(width), height_(height), context_(ImGui::CreateContext()) {}

Canvas::~Canvas() {
  call("glDeleteFramebuffers", 1, &framebuffer_);
  call("glDeleteRenderbuffers", 1, &renderbuffer_);
  {
    const Scope scope(*this);
    if (ImGui::GetIO().BackendRendererUserData != nullptr) ImGui_ImplOpenGL3_Shutdown();
  }
  ImGui::DestroyContext(context_);
}

bool Canvas::allocate() {
  call("glGenRenderbuffers", 1, &renderbuffer_);
  call("glBindRenderbuffer", kGlRenderbuffer, renderbuffer_);
  call("glRenderbufferStorage", kGlRenderbuffer, GLenum{GL_RGBA8}, width_, height_);
  call("glGenFramebuffers", 1, &framebuffer_);
  call("glBindFramebuffer", kGlFramebuffer, framebuffer_);
  call("glFramebufferRenderbuffer", kGlFramebuffer, kGlColorAttachment0, kGlRenderbuffer, renderbuffer_);
  const auto status_of = reinterpret_cast<GLenum (*)(GLenum)>(loader_("glCheckFramebufferStatus"));
  const bool is_complete = status_of(kGlFramebuffer) == kGlFramebufferComplete;
  call("glBindFramebuffer", kGlFramebuffer, 0U);
  return is_complete;
}

void Canvas::render(ImDrawData& data, Rgb ground, Pixels* pixels) const {
  ImGui_ImplOpenGL3_NewFrame();
  call("glBindFramebuffer", kGlFramebuffer, framebuffer_);
  render_triangles(data, ground, width_, height_);
  if (pixels != nullptr) glReadPixels(0, 0, width_, height_, GL_RGBA, GL_UNSIGNED_BYTE, pixels->data());
  call("glBindFramebuffer", kGlFramebuffer, 0U);
}

}  // namespace raftarium::viz
