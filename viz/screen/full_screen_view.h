#pragma once
// FullScreenView: a view that fills the window until the user leaves it, such as the logs of a real cluster. Its host
// does not know its content.

#include <optional>
#include <string>
#include <utility>

#include "lab/scenario/scenario.h"
#include "viz/drawing/ui.h"

namespace raftarium::viz {

struct Chrome;

// What a view asks of its host after a picture.
struct DrawResult {
  bool leaves = false;
  bool moves = false;                     // the next picture is due at once
  std::optional<lab::Scenario> scenario;  // opens it and leaves the view
  std::string notice;                     // for the user; may be empty
  bool notice_is_bad = false;

  void refuse(std::string why) {
    notice = std::move(why);
    notice_is_bad = true;
  }
};

class FullScreenView {
 public:
  FullScreenView() = default;
  FullScreenView(const FullScreenView&) = delete;
  FullScreenView& operator=(const FullScreenView&) = delete;
  virtual ~FullScreenView() = default;
  // Called before each picture. If it returns true, the view handles Tab, Enter and Escape itself.
  virtual bool take_keys(Ui&) { return false; }
  virtual DrawResult draw(Ui& ui, const Rect& window) = 0;
};

// The style of a picture.
struct DrawStyle {
  const Theme& theme;
  bool reduced_motion = false;
  double real_s = 0;  // seconds since the last picture
};

// Begins the ImGui window that contains everything and fills the real one. Ends with ImGui::End().
void begin_whole_window();
// Draws the view, and the notice on top. Escape closes the view.
DrawResult draw_whole(FullScreenView& view, Ui& ui, const Chrome& chrome, const DrawStyle& style);

}  // namespace raftarium::viz
