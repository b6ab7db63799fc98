#include "viz/desktop/window.h"

#include <GLFW/glfw3.h>
#include <imgui.h>
#include <imgui_impl_glfw.h>
#include <imgui_impl_opengl3.h>

#include <algorithm>
#include <iostream>
#include <utility>

namespace raftarium::viz {
namespace {

// Least time between two pictures: that of the fastest monitor. Needed because drawing may not wait for a monitor, as
// in many virtual machines.
double shortest_refresh_s() {
  int count = 0;
  GLFWmonitor** const monitors = glfwGetMonitors(&count);
  int most = 60;
  for (int i = 0; i < count; ++i) {
    const GLFWvidmode* const mode = glfwGetVideoMode(monitors[i]);
    if (mode != nullptr) most = std::max(most, mode->refreshRate);
  }
  return 0.9 / most;
}

double monitor_scale_of(GLFWwindow* handle) {
  float scale = 1;
  glfwGetWindowContentScale(handle, &scale, nullptr);
  return static_cast<double>(scale);
}

}  // namespace

base::Result<std::unique_ptr<Window>> Window::open(WindowSize size, double scale) {
  glfwSetErrorCallback(
      [](int code, const char* what) { std::cerr << "GLFW error " << code << ": " << what << '\n'; });
  glfwInitHint(GLFW_COCOA_CHDIR_RESOURCES, GLFW_FALSE);  // relative paths keep their meaning
  if (glfwInit() == GLFW_FALSE) return base::Error{"no window system (is DISPLAY set?)"};
  hint_hidden_opengl_window();
  glfwWindowHint(GLFW_SCALE_TO_MONITOR, GLFW_TRUE);
  GLFWwindow* const handle = glfwCreateWindow(size.width, size.height, "Raftarium", nullptr, nullptr);
  if (handle != nullptr) return std::make_unique<Window>(handle, scale);
  glfwTerminate();
  return base::Error{"no window with OpenGL 3.2: update the graphics driver"};
}

Window::Window(GLFWwindow* handle, double scale)
    : handle_(handle),
      follows_monitor_(scale <= 0),
      scale_(follows_monitor_ ? monitor_scale_of(handle) : scale) {
  glfwSetWindowUserPointer(handle_, this);
  glfwMakeContextCurrent(handle_);
  glfwSwapInterval(1);
  IMGUI_CHECKVERSION();
  ImGui::CreateContext();
  ImGui_ImplGlfw_InitForOpenGL(handle_, false);
  ImGui_ImplOpenGL3_Init(kGlslVersion);
}

Window::~Window() {
  ImGui_ImplOpenGL3_Shutdown();
  ImGui_ImplGlfw_Shutdown();
  ImGui::DestroyContext();
  glfwTerminate();  // destroys the window, and calls no callback
}

void Window::tell_news() {
  has_news_ = true;
  glfwPostEmptyEvent();
}

void Window::set_title(const std::string& title) { glfwSetWindowTitle(handle_, title.c_str()); }

void Window::copy(const std::string& text) { glfwSetClipboardString(handle_, text.c_str()); }

GlLoader Window::loader() { return glfwGetProcAddress; }

Window& Window::of(GLFWwindow* handle) { return *static_cast<Window*>(glfwGetWindowUserPointer(handle)); }

void Window::came_in(int action) {
  if (action == GLFW_PRESS) ++presses_;
  app_->wake();
}

// The interface has its own pixels: pointer positions are divided by the scale, and drawn pixels multiplied.
double Window::pointer_scale() const {
  int width = 0;
  int pixels = 0;
  glfwGetWindowSize(handle_, &width, nullptr);
  glfwGetFramebufferSize(handle_, &pixels, nullptr);
  return width > 0 ? pixels / (width * scale()) : 1;
}

void Window::listen_to_input() {
  glfwSetCursorPosCallback(handle_, [](GLFWwindow* w, double x, double y) {
    const double k = of(w).pointer_scale();
    ImGui_ImplGlfw_CursorPosCallback(w, x * k, y * k);
    of(w).app_->wake();
  });
  glfwSetMouseButtonCallback(handle_, [](GLFWwindow* w, int button, int action, int mods) {
    ImGui_ImplGlfw_MouseButtonCallback(w, button, action, mods);
    of(w).came_in(action);
  });
  glfwSetScrollCallback(handle_, [](GLFWwindow* w, double x, double y) {
    ImGui_ImplGlfw_ScrollCallback(w, x, y);
    of(w).app_->wake();
  });
  glfwSetKeyCallback(handle_, [](GLFWwindow* w, int key, int scancode, int action, int mods) {
    ImGui_ImplGlfw_KeyCallback(w, key, scancode, action, mods);
    const int command = ImGui::GetIO().ConfigMacOSXBehaviors ? GLFW_MOD_SUPER : GLFW_MOD_CONTROL;
    const bool pastes = key == GLFW_KEY_V && action == GLFW_PRESS && (mods & command) != 0;
    if (pastes && of(w).hooks_.pasted) of(w).hooks_.pasted();
    of(w).came_in(action);
  });
  glfwSetCharCallback(handle_, [](GLFWwindow* w, unsigned int c) {
    ImGui_ImplGlfw_CharCallback(w, c);
    of(w).app_->wake();
  });
  glfwSetCursorEnterCallback(handle_, [](GLFWwindow* w, int entered) {
    ImGui_ImplGlfw_CursorEnterCallback(w, entered);
    of(w).app_->wake();
  });
  glfwSetDropCallback(handle_, [](GLFWwindow* w, int count, const char** paths) {
    if (count > 0 && of(w).hooks_.dropped) of(w).hooks_.dropped({paths, paths + count});
  });
}

void Window::listen_to_system() {
  glfwSetWindowFocusCallback(handle_, [](GLFWwindow* w, int focused) {
    ImGui_ImplGlfw_WindowFocusCallback(w, focused);
    of(w).app_->wake();
  });
  glfwSetFramebufferSizeCallback(handle_, [](GLFWwindow* w, int, int) { of(w).app_->wake(); });
  glfwSetWindowRefreshCallback(handle_, [](GLFWwindow* w) { of(w).app_->wake(); });
  glfwSetWindowContentScaleCallback(handle_, [](GLFWwindow* w, float scale, float) {
    if (of(w).follows_monitor_) of(w).scale_ = static_cast<double>(scale);
    of(w).app_->wake();
  });
}

void Window::draw(double real_s) {
  int width = 0;
  int height = 0;
  glfwGetFramebufferSize(handle_, &width, &height);
  ImGui_ImplOpenGL3_NewFrame();
  ImGui_ImplGlfw_NewFrame();
  const Vec2 pixels{static_cast<float>(width), static_cast<float>(height)};
  enlarged_ = static_cast<double>(app_->fit(pixels * (1 / static_cast<float>(scale_)), pixels));
  ImGui::NewFrame();
  app_->draw(real_s);
  ImGui::Render();
  render_triangles(*ImGui::GetDrawData(), app_->ground(), width, height);
  if (!app_->input_waits()) handled_ = presses_;
  glfwSwapBuffers(handle_);
}

void Window::run(App& app, Hooks hooks) {
  app_ = &app;
  hooks_ = std::move(hooks);
  listen_to_input();
  listen_to_system();
  glfwShowWindow(handle_);
  const double least_between_s =
      hooks_.tell_state ? 0.05 : shortest_refresh_s();  // automation needs fewer pictures
  double last_s = glfwGetTime();
  std::uint64_t told = ~std::uint64_t{0};  // number of the last picture whose state was told
  double told_s = 0;
  const auto tell_state = [&] {
    if (hooks_.tell_state && std::exchange(told, app.pictures()) != app.pictures()) hooks_.tell_state();
  };
  while (glfwWindowShouldClose(handle_) == GLFW_FALSE) {
    if (has_news_.exchange(false)) app.wake();
    if (hooks_.each_round) hooks_.each_round();
    if (job_) {
      if (!job_()) job_ = nullptr;
      app.wake();
    }
    // On Windows a minimised window has no pixels to lay anything out in.
    const auto is_due = [&] {
      int width = 0;
      int height = 0;
      glfwGetFramebufferSize(handle_, &width, &height);
      return app.wants_frame() && width > 0 && height > 0;
    };
    if (is_due() || job_) {
      const double rest_s = last_s + least_between_s - glfwGetTime();
      if (rest_s > 0) {
        glfwWaitEventsTimeout(rest_s);  // returns early on any input
      } else {
        glfwPollEvents();
      }
    } else {
      tell_state();
      if (hooks_.when_idle) {
        glfwWaitEventsTimeout(0.5);
        hooks_.when_idle();
      } else {
        glfwWaitEvents();
      }
      last_s = glfwGetTime();
    }
    if (!is_due()) continue;
    const double now_s = glfwGetTime();
    draw(now_s - std::exchange(last_s, now_s));
    if (now_s - told_s < 0.1) continue;
    tell_state();
    told_s = now_s;
  }
}

}  // namespace raftarium::viz
