#include "viz/desktop/offscreen.h"

#define EGL_NO_X11  // its macros would replace names of ours
#include <EGL/egl.h>
#include <EGL/eglext.h>
#include <GL/gl.h>
#include <imgui.h>
#include <imgui_impl_opengl3.h>

#include <array>

namespace raftarium::viz {

bool Offscreen::open_on(void* display) {
  if (display == EGL_NO_DISPLAY || eglInitialize(display, nullptr, nullptr) == EGL_FALSE) return false;
  const std::array<EGLint, 11> wanted{EGL_SURFACE_TYPE,
                                      EGL_PBUFFER_BIT,
                                      EGL_RENDERABLE_TYPE,
                                      EGL_OPENGL_BIT,
                                      EGL_RED_SIZE,
                                      8,
                                      EGL_GREEN_SIZE,
                                      8,
                                      EGL_ALPHA_SIZE,
                                      8,
                                      EGL_NONE};
  const std::array<EGLint, 5> size{EGL_WIDTH, width_, EGL_HEIGHT, height_, EGL_NONE};
  const std::array<EGLint, 5> version{EGL_CONTEXT_MAJOR_VERSION, 3, EGL_CONTEXT_MINOR_VERSION, 2, EGL_NONE};
  EGLConfig config = nullptr;
  EGLint count = 0;
  eglChooseConfig(display, wanted.data(), &config, 1, &count);
  if (count > 0 && eglBindAPI(EGL_OPENGL_API) == EGL_TRUE) {
    EGLSurface surface = eglCreatePbufferSurface(display, config, size.data());
    EGLContext context = eglCreateContext(display, config, EGL_NO_CONTEXT, version.data());
    const bool has_both = surface != EGL_NO_SURFACE && context != EGL_NO_CONTEXT;
    if (has_both && eglMakeCurrent(display, surface, surface, context) == EGL_TRUE) display_ = display;
  }
  if (display_ == nullptr) eglTerminate(display);
  return display_ != nullptr;
}

base::Status Offscreen::open(int width, int height) {
  width_ = width;
  height_ = height;
  const bool is_open = open_on(eglGetPlatformDisplay(EGL_PLATFORM_SURFACELESS_MESA, nullptr, nullptr)) ||
                       open_on(eglGetDisplay(EGL_DEFAULT_DISPLAY));
  const base::Error missing{
      "no OpenGL 3.2 without a screen: install libegl-mesa0 and libgl1-mesa-dri (Debian's names)"};
  if (!is_open) return missing;
  ImGui::CreateContext();
  return ImGui_ImplOpenGL3_Init("#version 150") ? base::Status{} : missing;
}

Offscreen::~Offscreen() {
  if (display_ == nullptr) return;
  if (ImGui::GetIO().BackendRendererUserData != nullptr) ImGui_ImplOpenGL3_Shutdown();
  ImGui::DestroyContext();
  eglMakeCurrent(display_, EGL_NO_SURFACE, EGL_NO_SURFACE, EGL_NO_CONTEXT);
  eglTerminate(display_);
}

void Offscreen::render(ImDrawData& data, Rgb ground, Pixels* pixels) const {
  const ImVec4 colour = ImGui::ColorConvertU32ToFloat4(ink(ground));
  ImGui_ImplOpenGL3_NewFrame();
  glViewport(0, 0, width_, height_);
  glClearColor(colour.x, colour.y, colour.z, 1);
  glClear(GL_COLOR_BUFFER_BIT);
  ImGui_ImplOpenGL3_RenderDrawData(&data);
  if (pixels != nullptr) glReadPixels(0, 0, width_, height_, GL_RGBA, GL_UNSIGNED_BYTE, pixels->data());
}

}  // namespace raftarium::viz
