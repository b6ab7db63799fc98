#pragma once
// Surface: the page's canvas with WebGL 2 and Dear ImGui, and the picture on it. Each program that draws has one,
// such as the laboratory (main.cpp) and the figure (figure.cpp). surface.cpp has the functions by which the page script
// passes text, sizes and input; each program adds its own.

#include <memory>
#include <string>

#include "viz/drawing/geometry.h"
#include "viz/drawing/theme.h"
#include "viz/drawing/ui.h"
#include "web/programs/renderer.h"

namespace raftarium::web {

// The content of the canvas. viz::App documents functions of the same names.
class Picture {
 public:
  Picture() = default;
  Picture(const Picture&) = delete;
  Picture& operator=(const Picture&) = delete;
  virtual ~Picture() = default;

  // Called before ImGui::NewFrame(). Returns the factor by which everything is enlarged.
  virtual float fit(viz::Vec2 size, viz::Vec2 pixels) = 0;
  virtual void draw(double real_s) = 0;
  virtual void has_drawn() {}  // called after each picture, to report news to the page
  virtual bool wants_frame() const = 0;
  virtual void wake() = 0;
  virtual void say(const std::string& notice, bool bad) = 0;
  virtual void prefer(bool dark, bool reduced_motion) = 0;
  virtual viz::Rgb ground() const = 0;
  virtual const viz::Regions& regions() const = 0;
  virtual const viz::Regions& text_fields() const = 0;
  virtual std::string frame_json() const = 0;
  virtual viz::Ui* ui() { return nullptr; }  // null: the page has no elements beside this picture
};

struct Surface {
  // Returns false without WebGL 2.
  bool create(bool mac);

  std::unique_ptr<Picture> picture;
  std::string in;  // text from the script

  Renderer renderer;
  std::string copied;   // text copied from a field, until the script takes it
  std::string out;      // text for the script
  int cursor = 0;       // an ImGuiMouseCursor
  viz::Vec2 caret;      // top of the caret in the active text field
  viz::Vec2 size;       // of the canvas
  viz::Vec2 pixels;     // the canvas's size in device pixels
  float scale = 1;      // factor by which everything is enlarged
  double drawn_ms = 0;  // time of the last picture; 0 before the first
};

// Makes the WebGL context of the canvas "#stage" current. Returns false without WebGL 2.
bool create_context();

// The only instance.
Surface& surface();

// Returns the text to the script. The pointer is valid until the next call.
const char* text_out(std::string text);

}  // namespace raftarium::web
