#pragma once
// Touch input that Dear ImGui lacks, and its keys by name.

#include <string>

#include "viz/drawing/geometry.h"
#include "viz/drawing/ui.h"

namespace raftarium::web {

// True if a finger that moves at `at` drags something (a member, a cut, the playhead, the speed, a table's columns),
// false if it scrolls. Pop-ups always scroll.
bool finger_drags(const viz::Regions& regions, viz::Vec2 at, bool sideways);
// True if a text field is at `at`, so that a phone has to show its keyboard. `fields`: all text fields.
bool finger_writes(const viz::Regions& fields, viz::Vec2 at);
// Scrolls the content at `at` by this many pixels, so that it follows the finger.
void finger_scrolls(viz::Vec2 at, float by);

// Returns the ImGuiKey with this name in Dear ImGui ("A", "LeftArrow", "LeftShift"), or 0 if there is none.
int key_named(const std::string& name);

}  // namespace raftarium::web
