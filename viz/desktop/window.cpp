#include "viz/desktop/window.h"

#include <GLFW/glfw3.h>
#include <imgui.h>
#include <imgui_impl_glfw.h>
#include <imgui_impl_opengl3.h>

#include <algorithm>
#include <cmath>
#include <iostream>
#include <utility>

#include "viz/desktop/icon.h"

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

// For requests that some systems refuse: under Wayland, a window can choose neither its icon nor its position.
void if_supported(const std::function<void()>& request) {
  const GLFWerrorfun report = glfwSetErrorCallback(nullptr);
  request();
  glfwSetErrorCallback(report);
}

// The unit of GLFW's sizes and positions is a pixel of the monitor on Windows and X11, and of the interface elsewhere.
double units_per_interface_pixel(GLFWwindow* handle) {
  int units = 0;
  int pixels = 0;
  glfwGetWindowSize(handle, &units, nullptr);
  glfwGetFramebufferSize(handle, &pixels, nullptr);
  return pixels > 0 ? monitor_scale_of(handle) * units / pixels : 1;
}

WindowSize times(WindowSize size, double factor) {
  return {static_cast<int>(std::lround(size.width * factor)),
          static_cast<int>(std::lround(size.height * factor))};
}

struct WorkArea {
  WindowPosition corner;
  WindowSize size{0, 0};

  explicit WorkArea(GLFWmonitor* monitor) {
    if (monitor != nullptr)
      glfwGetMonitorWorkarea(monitor, &corner.x, &corner.y, &size.width, &size.height);
  }
  bool contains(WindowPosition at) const {
    return at.x >= corner.x && at.x < corner.x + size.width && at.y >= corner.y &&
           at.y < corner.y + size.height;
  }
};

// Returns null if no monitor is there.
GLFWmonitor* monitor_at(WindowPosition position) {
  int count = 0;
  GLFWmonitor** const monitors = glfwGetMonitors(&count);
  for (int i = 0; i < count; ++i) {
    if (WorkArea(monitors[i]).contains(position)) return monitors[i];
  }
  return nullptr;
}

// The capital letter on a key, or 0. GLFW names keys by their place on a US keyboard, where Q is a French keyboard's A.
// That place counts only in layouts without Latin letters.
char letter_on(int key, int scancode) {
  const char* const name = glfwGetKeyName(key, scancode);
  if (name != nullptr && (*name & 0x80) == 0) key = *name >= 'a' ? *name - 'a' + 'A' : *name + 0;
  return key >= 'A' && key <= 'Z' ? static_cast<char>(key) : '\0';
}

}  // namespace

base::Result<std::unique_ptr<Window>> Window::open(WindowSize size, double scale) {
  glfwSetErrorCallback(
      [](int code, const char* what) { std::cerr << "GLFW error " << code << ": " << what << '\n'; });
  glfwInitHint(GLFW_COCOA_CHDIR_RESOURCES, GLFW_FALSE);  // relative paths keep their meaning
  if (glfwInit() == GLFW_FALSE) return base::Error{"no window system (is DISPLAY set?)"};
  hint_hidden_opengl_window();
  glfwWindowHint(GLFW_SCALE_TO_MONITOR, GLFW_TRUE);
  glfwWindowHintString(GLFW_X11_CLASS_NAME, "raftarium");  // the name of the .desktop file
  glfwWindowHintString(GLFW_X11_INSTANCE_NAME, "raftarium");
#ifdef GLFW_WAYLAND_APP_ID  // since GLFW 3.4
  glfwWindowHintString(GLFW_WAYLAND_APP_ID, "raftarium");
#endif
  constexpr int kMost = 8192;  // beyond any monitor, and within what window systems accept
  GLFWwindow* const handle = glfwCreateWindow(std::min(size.width, kMost), std::min(size.height, kMost),
                                              "Raftarium", nullptr, nullptr);
  if (handle != nullptr) return std::make_unique<Window>(handle, scale);
  glfwTerminate();
  return base::Error{"no window with OpenGL 3.2: update the graphics driver"};
}

Window::Window(GLFWwindow* handle, double scale)
    : handle_(handle),
      follows_monitor_(scale <= 0),
      scale_(follows_monitor_ ? monitor_scale_of(handle) : scale) {
  glfwSetWindowUserPointer(handle_, this);
  if_supported([this] { give_icon(handle_); });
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

WindowSize Window::size() const {
  WindowSize units;
  glfwGetWindowSize(handle_, &units.width, &units.height);
  if (windowed_) units = windowed_->size;
  return times(units, 1 / units_per_interface_pixel(handle_));
}

bool Window::is_maximized() const {
  return windowed_ ? windowed_->is_maximized : glfwGetWindowAttrib(handle_, GLFW_MAXIMIZED) == GLFW_TRUE;
}

std::optional<WindowPosition> Window::position() const {
  if (windowed_) return windowed_->position;
  WindowPosition at;
  glfwGetError(nullptr);  // clears an earlier error
  if_supported([&] { glfwGetWindowPos(handle_, &at.x, &at.y); });
  if (glfwGetError(nullptr) != GLFW_NO_ERROR || glfwGetWindowAttrib(handle_, GLFW_ICONIFIED) == GLFW_TRUE)
    return std::nullopt;
  return at;
}

// On the monitor that has the window's middle, in its present video mode. Wayland does not tell where a window is, and
// GLFW must name a monitor. So with several, the window is maximized without its frame, which keeps it on its own.
void Window::toggle_full_screen() {
  if (const std::optional<Placement> last = std::exchange(windowed_, std::nullopt)) {
    if (glfwGetWindowMonitor(handle_) == nullptr) {
      glfwSetWindowAttrib(handle_, GLFW_DECORATED, GLFW_TRUE);
      if (last->is_maximized) return;
      glfwRestoreWindow(handle_);
      // Weston leaves the size to the window, which may change it only once it is no longer maximized.
      return jobs_.push_back([this, size = last->size] {
        if (windowed_) return false;
        if (glfwGetWindowAttrib(handle_, GLFW_MAXIMIZED) == GLFW_TRUE) return true;
        glfwSetWindowSize(handle_, size.width, size.height);
        return false;
      });
    }
    return if_supported([&] {
      glfwSetWindowMonitor(handle_, nullptr, last->position.x, last->position.y, last->size.width,
                           last->size.height, GLFW_DONT_CARE);
    });
  }
  const std::optional<WindowPosition> corner = position();
  Placement now{corner.value_or(WindowPosition()), {}, is_maximized()};
  glfwGetWindowSize(handle_, &now.size.width, &now.size.height);
  int monitors = 0;
  glfwGetMonitors(&monitors);
  if (!corner && monitors > 1) {
    windowed_ = now;
    glfwSetWindowAttrib(handle_, GLFW_DECORATED, GLFW_FALSE);
    return glfwMaximizeWindow(handle_);
  }
  GLFWmonitor* monitor =
      monitor_at({now.position.x + now.size.width / 2, now.position.y + now.size.height / 2});
  if (monitor == nullptr) monitor = glfwGetPrimaryMonitor();
  const GLFWvidmode* const mode = monitor != nullptr ? glfwGetVideoMode(monitor) : nullptr;
  if (mode == nullptr) return;
  windowed_ = now;
  glfwSetWindowAttrib(handle_, GLFW_AUTO_ICONIFY,
                      GLFW_FALSE);  // a lecturer may use another monitor meanwhile
  glfwSetWindowMonitor(handle_, monitor, 0, 0, mode->width, mode->height, mode->refreshRate);
}

void Window::fit_monitor(std::optional<WindowPosition> position, bool maximized) {
  GLFWmonitor* const last = position ? monitor_at(*position) : nullptr;
  const WorkArea area(last != nullptr ? last : glfwGetPrimaryMonitor());
  const WindowSize room = area.size;
  if (room.width > 0 && room.height > 0) {
    const double unit = units_per_interface_pixel(handle_);
    const WindowSize fitting = times(fitted_into(size(), times(room, 1 / unit)), unit);
    glfwSetWindowSize(handle_, fitting.width, fitting.height);
    const int half_title_bar = static_cast<int>(16 * unit);
    const WindowSize spare{room.width - fitting.width, room.height - fitting.height};
    WindowPosition at{area.corner.x + spare.width / 2, area.corner.y + spare.height / 2 + half_title_bar};
    if (last != nullptr)
      at = {std::min(position->x, area.corner.x + spare.width),
            std::min(position->y, area.corner.y + spare.height)};
    if_supported([&] { glfwSetWindowPos(handle_, at.x, at.y); });
  }
  if (maximized) glfwMaximizeWindow(handle_);
}

void Window::block_while(const std::function<bool()>& waits) {
  is_blocked_ = true;
  const bool was_full_screen = glfwGetWindowMonitor(handle_) != nullptr;
  if (was_full_screen) toggle_full_screen();  // GLFW keeps a full-screen window above the dialog
  glfwSetWindowTitle(handle_,
                     (title_ + " (a dialog is open)").c_str());  // the dialog may be behind the window
  while (waits() && glfwWindowShouldClose(handle_) == GLFW_FALSE) glfwWaitEventsTimeout(0.03);
  glfwSetWindowTitle(handle_, title_.c_str());
  if (was_full_screen) toggle_full_screen();
  is_blocked_ = false;
  last_s_ = glfwGetTime();
}

void Window::set_title(const std::string& title) {
  if (title == title_) return;
  title_ = title;
  glfwSetWindowTitle(handle_, title_.c_str());
}

bool Window::copy(const std::string& text) {
  glfwGetError(nullptr);  // clears an earlier error
  glfwSetClipboardString(handle_, text.c_str());
  return glfwGetError(nullptr) == GLFW_NO_ERROR;
}

GlLoader Window::loader() { return glfwGetProcAddress; }

Window& Window::of(GLFWwindow* handle) { return *static_cast<Window*>(glfwGetWindowUserPointer(handle)); }

bool Window::came_in(int action) {
  if (action == GLFW_PRESS) ++presses_;
  app_->wake();
  return !is_blocked_ || action == GLFW_RELEASE;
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
    if (of(w).came_in(action)) ImGui_ImplGlfw_MouseButtonCallback(w, button, action, mods);
  });
  glfwSetScrollCallback(handle_, [](GLFWwindow* w, double x, double y) {
    if (!of(w).is_blocked_) ImGui_ImplGlfw_ScrollCallback(w, x, y);
    of(w).app_->wake();
  });
  glfwSetKeyCallback(handle_, [](GLFWwindow* w, int key, int scancode, int action, int mods) {
    if (!of(w).came_in(action)) return;
    ImGui_ImplGlfw_KeyCallback(w, key, scancode, action, mods);
    if (action == GLFW_PRESS && key == GLFW_KEY_F11) of(w).toggle_full_screen();
    const int command = ImGui::GetIO().ConfigMacOSXBehaviors ? GLFW_MOD_SUPER : GLFW_MOD_CONTROL;
    if (action != GLFW_PRESS || (mods & command) == 0 || (mods & GLFW_MOD_ALT) != 0)
      return;  // AltGr is Ctrl + Alt
    const Hooks& hooks = of(w).hooks_;
    const char letter = letter_on(key, scancode);
    if (letter == 'V' && hooks.pasted) hooks.pasted();
    if (letter == 0 || !hooks.shortcut) return;
    hooks.shortcut(std::string(command == GLFW_MOD_SUPER ? "Cmd + " : "Ctrl + ") +
                   ((mods & GLFW_MOD_SHIFT) != 0 ? "Shift + " : "") + letter);
  });
  glfwSetCharCallback(handle_, [](GLFWwindow* w, unsigned int c) {
    if (!of(w).is_blocked_) ImGui_ImplGlfw_CharCallback(w, c);
    of(w).app_->wake();
  });
  glfwSetCursorEnterCallback(handle_, [](GLFWwindow* w, int entered) {
    ImGui_ImplGlfw_CursorEnterCallback(w, entered);
    of(w).app_->wake();
  });
  glfwSetDropCallback(handle_, [](GLFWwindow* w, int count, const char** paths) {
    if (count > 0 && !of(w).is_blocked_ && of(w).hooks_.dropped)
      of(w).hooks_.dropped({paths, paths + count});
  });
}

void Window::listen_to_system() {
  glfwSetWindowFocusCallback(handle_, [](GLFWwindow* w, int focused) {
    ImGui_ImplGlfw_WindowFocusCallback(w, focused);
    // Dear ImGui forgets the pointer when it loses the focus, so clicks would hit nothing until the pointer moves.
    if (focused == GLFW_TRUE && glfwGetWindowAttrib(w, GLFW_HOVERED) == GLFW_TRUE) {
      double x = 0;
      double y = 0;
      glfwGetCursorPos(w, &x, &y);
      const double k = of(w).pointer_scale();
      ImGui_ImplGlfw_CursorPosCallback(w, x * k, y * k);
    }
    of(w).app_->wake();
  });
  glfwSetFramebufferSizeCallback(handle_, [](GLFWwindow* w, int, int) { of(w).app_->wake(); });
  glfwSetWindowRefreshCallback(handle_, [](GLFWwindow* w) { of(w).app_->wake(); });
  glfwSetWindowContentScaleCallback(handle_, [](GLFWwindow* w, float scale, float) {
    if (of(w).follows_monitor_) of(w).scale_ = static_cast<double>(scale);
    of(w).app_->wake();
  });
}

bool Window::is_frame_due() const {
  int width = 0;
  int height = 0;
  glfwGetFramebufferSize(handle_, &width, &height);
  return app_->wants_frame() && width > 0 && height > 0;  // on Windows, a minimized window has no pixels
}

void Window::run_jobs() {
  for (std::function<bool()>& job : std::exchange(jobs_, {})) {
    if (job()) jobs_.push_back(std::move(job));
    app_->wake();
  }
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
  last_s_ = glfwGetTime();
  std::uint64_t told = ~std::uint64_t{0};  // number of the last picture whose state was told
  double told_s = 0;
  const auto tell_state = [&] {
    if (hooks_.tell_state && std::exchange(told, app.pictures()) != app.pictures()) hooks_.tell_state();
  };
  while (!is_closed_) {
    if (has_news_.exchange(false)) app.wake();
    run_jobs();
    if (glfwWindowShouldClose(handle_) == GLFW_TRUE) {
      glfwSetWindowShouldClose(handle_, GLFW_FALSE);
      hooks_.closing ? hooks_.closing() : close();
      // The owner has a question, which a minimized window would hide.
      if (!is_closed_ && glfwGetWindowAttrib(handle_, GLFW_ICONIFIED) == GLFW_TRUE)
        glfwRestoreWindow(handle_);
    }
    if (is_closed_) return;
    if (hooks_.each_round) hooks_.each_round();
    if (is_frame_due() || !jobs_.empty()) {
      const double rest_s = last_s_ + least_between_s - glfwGetTime();
      if (rest_s > 0) {
        glfwWaitEventsTimeout(rest_s);  // returns early on any input
      } else {
        glfwPollEvents();
      }
    } else {
      tell_state();
      const bool polls = hooks_.when_idle && hooks_.when_idle();
      if (!is_frame_due()) polls ? glfwWaitEventsTimeout(0.5) : glfwWaitEvents();
      last_s_ = glfwGetTime();
    }
    if (!is_frame_due()) continue;
    const double now_s = glfwGetTime();
    draw(now_s - std::exchange(last_s_, now_s));
    if (now_s - told_s < 0.1) continue;
    tell_state();
    told_s = now_s;
  }
}

}  // namespace raftarium::viz
