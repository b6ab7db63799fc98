#pragma once
// Renderer: draws Dear ImGui's triangles with WebGL 2. Dear ImGui's own backend reads the context's state before each
// picture. In a browser each read waits for the graphics process, and nothing else draws on this canvas.

#include <imgui.h>

#include <GLES3/gl3.h>

#include "viz/drawing/theme.h"

namespace raftarium::web {

class Renderer {
 public:
  // Creates shaders and buffers in the current WebGL context. Call it again after the browser has restored a lost
  // context. Returns false if the shaders do not link.
  bool create();
  // Draws the output of ImGui::Render() on a background of this colour.
  void draw(ImDrawData& data, viz::Rgb ground);

 private:
  void update(ImTextureData& texture);
  void upload(const ImDrawList& list) const;
  void draw_list(const ImDrawList& list, const ImDrawData& data) const;

  GLuint program_ = 0;
  GLuint vertices_ = 0;
  GLuint indices_ = 0;
  GLint scale_ = -1;
  GLint offset_ = -1;
};

}  // namespace raftarium::web
