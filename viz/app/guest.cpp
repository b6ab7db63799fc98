#include "viz/app/guest.h"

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

Guest::Wish draw_whole(Guest& guest, Ui& ui, const Chrome& chrome, const Manner& manner) {
  const bool has_keys = guest.take_keys(ui);
  const auto pressed = [&](ImGuiKey key) { return !has_keys && ImGui::IsKeyPressed(key); };
  if (pressed(ImGuiKey_Tab)) ui.move_focus(ImGui::GetIO().KeyShift ? -1 : 1);
  if (pressed(ImGuiKey_UpArrow)) ui.move_focus({0, -1});
  if (pressed(ImGuiKey_DownArrow)) ui.move_focus({0, 1});
  if (pressed(ImGuiKey_Enter) || pressed(ImGuiKey_Space)) ui.activate_focus();
  const Rect window{0, 0, ImGui::GetIO().DisplaySize.x, ImGui::GetIO().DisplaySize.y};
  ui.begin(manner.theme, window.w < kNarrowBelow, manner.reduced_motion, manner.real_s);
  begin_whole_window();
  fill(ui.list(), window, ink(manner.theme.ground));
  Guest::Wish wish = guest.draw(ui, window);
  draw_notice(chrome, ui, window);
  ImGui::End();
  ui.end();
  wish.leaves = wish.leaves || pressed(ImGuiKey_Escape);
  return wish;
}

}  // namespace raftarium::viz
