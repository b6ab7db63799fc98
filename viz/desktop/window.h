#pragma once
// Window: GLFW, OpenGL and Dear ImGui around an App. It passes input on, shows the pictures, and sleeps while nothing
// moves. It knows nothing of files.

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "viz/app/app.h"
#include "viz/desktop/opengl.h"
#include "viz/desktop/preferences.h"

struct GLFWwindow;

namespace raftarium::viz {

class Window {
 public:
  // What the window's owner does while it runs. Every function may be empty.
  struct Hooks {
    std::function<void(const std::vector<std::string>& paths)> dropped;
    std::function<void()> pasted;                           // Ctrl + V
    std::function<void(const std::string& keys)> shortcut;  // "Ctrl + Shift + S", or "Cmd + S" on macOS
    std::function<void()> closing;     // the close button; the window stays open until close()
    std::function<void()> each_round;  // before the window decides whether to draw
    std::function<bool()> when_idle;   // while nothing moves; true asks for another call in half a second
    std::function<void()> tell_state;  // when the last picture is drawn, and ten times a second until then
  };

  // `scale`: of the interface; 0 follows the monitor. The window stays hidden until run().
  static base::Result<std::unique_ptr<Window>> open(WindowSize size, double scale);
  Window(GLFWwindow* handle, double scale);
  Window(const Window&) = delete;
  Window& operator=(const Window&) = delete;
  ~Window();

  // Puts the window at `position` if a monitor is still there, and otherwise in the middle of the primary one. Shrinks
  // it if the monitor is too small. Call it before run().
  void fit_monitor(std::optional<WindowPosition> position, bool maximized);
  // Returns nullopt if the window is minimized, or the system does not tell.
  std::optional<WindowPosition> position() const;
  WindowSize size() const;
  bool is_maximized() const;

  // Returns after close().
  void run(App& app, Hooks hooks);
  void close() { is_closed_ = true; }

  // Wakes the App. May be called from any thread.
  void tell_news();
  // Calls `job` between two pictures, again and again, until it returns false.
  void between_frames(std::function<bool()> job) { jobs_.push_back(std::move(job)); }
  // For a dialog of the system: leaves full screen, draws nothing and ignores input, until `waits` returns false or
  // the user closes the window. May be called during a picture, but not from a hook for input.
  void block_while(const std::function<bool()>& waits);

  void set_title(const std::string& title);
  bool copy(const std::string& text);  // returns false if the system refuses

  // Framebuffer pixels for each pixel of the interface.
  double scale() const { return scale_ * enlarged_; }
  // Number of key and button presses that a picture has taken into account.
  std::uint64_t handled() const { return handled_; }
  static GlLoader loader();

 private:
  static Window& of(GLFWwindow* handle);
  void toggle_full_screen();
  void listen_to_input();
  void listen_to_system();
  // Returns false for input that is to be ignored.
  bool came_in(int action);
  double pointer_scale() const;
  bool is_frame_due() const;
  void run_jobs();
  void draw(double real_s);

  GLFWwindow* handle_;
  bool follows_monitor_;
  double scale_;
  double enlarged_ = 1;  // by App::fit()
  App* app_ = nullptr;   // during run()
  Hooks hooks_;
  std::vector<std::function<bool()>> jobs_;
  std::string title_ = "Raftarium";
  struct Placement {
    WindowPosition position;
    WindowSize size;  // in the units of the window system
    bool is_maximized = false;
  };
  std::optional<Placement> windowed_;  // set while it fills the screen
  bool is_closed_ = false;
  bool is_blocked_ = false;
  double last_s_ = 0;  // time of the last picture
  std::uint64_t presses_ = 0;
  std::uint64_t handled_ = 0;
  std::atomic<bool> has_news_ = false;
};

}  // namespace raftarium::viz
