#include "viz/screen/full_screen_view.h"

#include "viz/drawing/layout.h"
#include "viz/panels/panels.h"

namespace raftarium::viz {

void begin_whole_window() {
  ImGui::SetNextWindowPos({0, 0});
  ImGui::SetNextWindowSize(ImGui::GetIO().DisplaySize);
  ImGui::Begin("raftarium", nullptr,
               ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoSavedSettings |
                   ImGuiWindowFlags_NoBringToFrontOnFocus | ImGuiWindowFlags_NoNav |
                   ImGuiWindowFlags_NoScrollWithMouse);
}

DrawResult draw_whole(FullScreenView& view, Ui& ui, const Chrome& chrome, const DrawStyle& style) {
  const bool has_keys = view.take_keys(ui);
  const auto pressed = [&](ImGuiKey key) { return !has_keys && ImGui::IsKeyPressed(key); };
  if (pressed(ImGuiKey_Tab)) ui.move_focus(ImGui::GetIO().KeyShift ? -1 : 1);
  if (pressed(ImGuiKey_UpArrow)) ui.move_focus({0, -1});
  if (pressed(ImGuiKey_DownArrow)) ui.move_focus({0, 1});
  if (pressed(ImGuiKey_Enter) || pressed(ImGuiKey_Space)) ui.activate_focus();
  const Rect window{0, 0, ImGui::GetIO().DisplaySize.x, ImGui::GetIO().DisplaySize.y};
  ui.begin(style.theme, window.w < kNarrowBelow, style.reduced_motion, style.real_s);
  begin_whole_window();
  fill(ui.list(), window, ink(style.theme.ground));
  DrawResult result = view.draw(ui, window);
  draw_notice(chrome, ui, window);
  ImGui::End();
  ui.end();
  result.leaves = result.leaves || pressed(ImGuiKey_Escape);
  return result;
}

}  // namespace raftarium::viz
