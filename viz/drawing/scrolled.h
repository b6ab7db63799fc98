#pragma once
// An area that scrolls if its content is higher.

#include "viz/drawing/ui.h"

namespace raftarium::viz {

// `draw` gets the width of `area` without its margins, and returns the height that it took.
template <class Draw>
void draw_scrolled(const char* name, const Rect& area, float margin, const Draw& draw) {
  constexpr float kAnyHeight = 100'000;
  ImGui::SetCursorScreenPos(im(area.min()));
  ImGui::BeginChild(name, {area.w, area.h}, ImGuiChildFlags_None, ImGuiWindowFlags_NoNav);
  const Vec2 origin = vec(ImGui::GetCursorScreenPos());
  const float height = draw(Rect{origin.x, origin.y, area.w - 4, kAnyHeight}.inset(margin, margin));
  ImGui::SetCursorScreenPos(im(origin));
  ImGui::Dummy({1, height + 2 * margin});
  ImGui::EndChild();
}

}  // namespace raftarium::viz
