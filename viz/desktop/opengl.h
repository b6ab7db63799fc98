#pragma once
// The OpenGL that the window and its images use: version 3.2, core profile.

#include "viz/drawing/theme.h"

struct ImDrawData;

namespace raftarium::viz {

inline constexpr const char* kGlslVersion = "#version 150";

// Finds a function of the current context by its name.
using GlFunction = void (*)();
using GlLoader = GlFunction (*)(const char* name);

// Makes GLFW's next window hidden, with such a context. REQUIRES: GLFW is initialised.
void hint_hidden_opengl_window();

// Fills the bound framebuffer, of this size in pixels, with the output of ImGui::Render().
void render_triangles(ImDrawData& data, Rgb ground, int width, int height);

}  // namespace raftarium::viz
