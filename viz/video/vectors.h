#pragma once
// Turns Dear ImGui's triangles back into outlines and texts, so that every panel can be saved as SVG.

#include <string>

#include "viz/drawing/ui.h"

namespace raftarium::viz {

// Width of the soft edges that svg_of() expects, in px. It leaves them out, and gradients with them.
inline constexpr float kExactFringe = 0.01F;

// REQUIRES: `data` is the current context's last picture, drawn by `ui` with kExactFringe.
std::string svg_of(const ImDrawData& data, const Ui& ui);

}  // namespace raftarium::viz
