#pragma once
// HeldKeys: holds keys back while a text field waits for the keyboard, so that fast typing reaches the field
// completely, in order and with its modifiers, even if pictures are slow.

#include <imgui_internal.h>

namespace raftarium::viz {

class HeldKeys {
 public:
  // REQUIRES: the current ImGui context outlives this.
  HeldKeys();
  ~HeldKeys();
  HeldKeys(const HeldKeys&) = delete;
  HeldKeys& operator=(const HeldKeys&) = delete;

  // While this is on, Dear ImGui receives no keys and no characters.
  void hold(bool on) { on_ = on; }

 private:
  bool may_pass(const ImGuiInputEvent& event) const;
  void take_out();
  void put_back();

  ImGuiContext* context_;
  ImGuiID before_ = 0;  // Dear ImGui's hooks before and after a picture reads its events
  ImGuiID after_ = 0;
  bool on_ = false;
  ImVector<ImGuiInputEvent> held_;
};

}  // namespace raftarium::viz
