// Offscreen through EGL. Mesa draws with the processor if there is no graphics card.

#include "viz/desktop/offscreen.h"

#define EGL_NO_X11  // its macros would replace names of ours
#include <EGL/egl.h>
#include <EGL/eglext.h>

#include <array>

namespace raftarium::viz {
namespace {

class EglOffscreen : public Offscreen {
 public:
  explicit EglOffscreen(EGLDisplay display) : display_(display) {}
  EglOffscreen(const EglOffscreen&) = delete;
  EglOffscreen& operator=(const EglOffscreen&) = delete;
  ~EglOffscreen() override {
    eglMakeCurrent(display_, EGL_NO_SURFACE, EGL_NO_SURFACE, EGL_NO_CONTEXT);
    eglTerminate(display_);
  }

  GlLoader loader() const override { return eglGetProcAddress; }

 private:
  EGLDisplay display_;
};

// Returns null if the display has no OpenGL 3.2.
std::unique_ptr<Offscreen> open_on(EGLDisplay display) {
  if (display == EGL_NO_DISPLAY || eglInitialize(display, nullptr, nullptr) == EGL_FALSE) return nullptr;
  auto offscreen = std::make_unique<EglOffscreen>(display);
  const std::array<EGLint, 5> wanted{EGL_SURFACE_TYPE, EGL_PBUFFER_BIT, EGL_RENDERABLE_TYPE, EGL_OPENGL_BIT,
                                     EGL_NONE};
  const std::array<EGLint, 5> size{EGL_WIDTH, 1, EGL_HEIGHT, 1, EGL_NONE};
  const std::array<EGLint, 5> version{EGL_CONTEXT_MAJOR_VERSION, 3, EGL_CONTEXT_MINOR_VERSION, 2, EGL_NONE};
  EGLConfig config = nullptr;
  EGLint count = 0;
  eglChooseConfig(display, wanted.data(), &config, 1, &count);
  if (count == 0 || eglBindAPI(EGL_OPENGL_API) == EGL_FALSE) return nullptr;
  EGLSurface surface = eglCreatePbufferSurface(display, config, size.data());
  EGLContext context = eglCreateContext(display, config, EGL_NO_CONTEXT, version.data());
  if (surface == EGL_NO_SURFACE || context == EGL_NO_CONTEXT) return nullptr;
  if (eglMakeCurrent(display, surface, surface, context) == EGL_FALSE) return nullptr;
  return offscreen;
}

}  // namespace

base::Result<std::unique_ptr<Offscreen>> Offscreen::open() {
  auto offscreen = open_on(eglGetPlatformDisplay(EGL_PLATFORM_SURFACELESS_MESA, nullptr, nullptr));
  if (offscreen == nullptr) offscreen = open_on(eglGetDisplay(EGL_DEFAULT_DISPLAY));
  if (offscreen != nullptr) return offscreen;
  return base::Error{
      "no OpenGL 3.2 without a screen: install libegl-mesa0 and libgl1-mesa-dri (Debian's names)"};
}

}  // namespace raftarium::viz
