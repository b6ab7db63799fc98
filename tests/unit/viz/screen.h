#pragma once
// Screen: the whole interface without a window or a renderer. Tests move the pointer and press keys as a user would,
// and ask the program what it shows. Time passes only when a test draws pictures.

#include <imgui.h>

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "viz/app/app.h"

namespace raftarium::viz {

class Screen {
 public:
  // Most tests need a control that free play hides at first.
  enum class Controls : bool { AsStored, All };
  explicit Screen(Vec2 size = {1280, 800}, Host host = {}, Controls controls = Controls::All);
  ~Screen();
  Screen(const Screen&) = delete;
  Screen& operator=(const Screen&) = delete;

  // With several screens, selects the one that the next calls use.
  void take_over() { ImGui::SetCurrentContext(context_); }

  App& app() { return *app_; }
  const Frame& frame() const { return app_->frame(); }
  std::string view(const std::string& field) const;  // of the "view" beside the frame
  bool has(const std::string& name) const;
  Rect region(const std::string& name) const;  // REQUIRES: has(name)
  std::vector<std::string> regions() const;

  // Draws pictures, `real_s` apart. The program counts at most kLongPictureS for a picture
  // (viz/actions/playback.cpp), so longer times save nothing.
  static constexpr double kLongPictureS = 0.25;
  void draw(int pictures = 1, double real_s = 1.0 / 60);
  // Usually the search is prepared in the frame that shows it. After this, it takes as many frames as for a user.
  void start_search_cold();
  void play_until(std::int64_t time_us);  // with time running
  void play_on();                         // until the program stops it
  // If time stands still, lets the servers arrive at their places.
  void finish_gliding() { draw(view("playing") == "true" ? 0 : 3, kLongPictureS); }
  void move(Vec2 to);
  void press(ImGuiMouseButton button = ImGuiMouseButton_Left);
  void release(ImGuiMouseButton button = ImGuiMouseButton_Left);
  // By its key, so that no buttons open at it, and the inspector has all actions.
  void select_server(std::uint64_t id) {
    key(ImGuiKey_Escape);
    key(static_cast<ImGuiKey>(ImGuiKey_0 + static_cast<int>(id)));
  }
  // A phone offers one arrangement after the other.
  void show_sequence() {
    if (!has("stage.sequence")) click("stage.rows");
    click("stage.sequence");
  }
  void click(const std::string& name, ImGuiMouseButton button = ImGuiMouseButton_Left);
  // Moves the pointer and clicks between two pictures, as on a slow machine.
  void quick_click(const std::string& name, ImGuiMouseButton button = ImGuiMouseButton_Left);
  void click_at(Vec2 at, ImGuiMouseButton button = ImGuiMouseButton_Left);
  void drag(const std::vector<Vec2>& through);
  // Drags from the first point to the last between two pictures.
  void quick_drag(const std::vector<Vec2>& through);
  void wheel(float steps);
  // Scrolls down with the pointer on the region `over`, until as much of `name` is in sight as can be.
  void scroll_to(const std::string& name, const std::string& over);
  void key(ImGuiKey key, ImGuiKey modifier = ImGuiKey_None);
  // Presses and releases between two pictures, the modifier before the key.
  void quick_key(ImGuiKey key, ImGuiKey modifier = ImGuiKey_None);
  void type(const std::string& text);  // as characters
  void resize(Vec2 size);
  // Types the words into the palette, and chooses the row `name`.
  void palette(const std::string& words, const std::string& name);
  // Expects that `act` changes the run so that `holds`, and that Undo restores it.
  void does(const std::string& what, const std::function<void()>& act, const std::function<bool()>& holds);

  // Draws a picture and returns its texts; and those inside the region `name`, one on each line.
  std::vector<NotedText> written();
  // The same with another front end in place of the laboratory.
  std::vector<NotedText> written(const std::function<void()>& front_end);
  std::string words_in(const std::string& name, const std::vector<NotedText>& all) const;
  std::string words_in(const std::string& name) { return words_in(name, written()); }
  // In one line; empty if there is no such region.
  std::string sentence_in(const std::string& name) {
    std::string words = has(name) ? words_in(name) : "";
    std::replace(words.begin(), words.end(), '\n', ' ');
    return words;
  }

  // As a screen reader does: by role and name, without a position. A name may be the beginning of the element's.
  const Listed* element(Listed::Role role, const std::string& name);  // null if there is none
  void use(const std::string& button);
  void fill_in(const std::string& field, const std::string& text);
  std::string read(Area area);  // the names of its elements, one on each line

  // Size of the last picture.
  int vertices() const { return vertices_; }
  // Area of the tooltip for the pointer or the keyboard's focus, or nullopt if none is shown.
  std::optional<Rect> tooltip() const;

 private:
  void rest();
  void settle() { draw(3); }

  ImGuiContext* context_;
  std::unique_ptr<App> app_;
  int vertices_ = 0;
  bool is_search_cold_ = false;
};

}  // namespace raftarium::viz
