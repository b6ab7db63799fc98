#pragma once
// Shapes on an ImGui draw list. Knows colours and geometry, not Raft's state.

#include <imgui.h>

#include <array>
#include <cmath>
#include <functional>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "viz/drawing/geometry.h"
#include "viz/drawing/theme.h"
#include "viz/drawing/words.h"

namespace raftarium::viz {

inline ImVec2 im(Vec2 v) { return {v.x, v.y}; }
inline Vec2 vec(ImVec2 v) { return {v.x, v.y}; }
inline ImU32 ink(Rgb c, float alpha = 1) {
  const auto a = static_cast<unsigned>(std::lround(alpha * 255.0F));
  return IM_COL32((c >> 16U) & 0xFFU, (c >> 8U) & 0xFFU, c & 0xFFU, a);
}

// A font with its size and colour.
struct Pen {
  ImFont* font;
  float size;
  ImU32 color;
};
// Every text of a picture and its position, for tests that compare texts. Collected in `into` unless that is null.
struct NotedText {
  Vec2 at;
  std::string text;
  std::vector<Rect> lines{};  // the bounding box of each line's glyphs
  Rect clip{};
  Rect reach{};  // the clip rectangle, extended by as much as its window can be scrolled
  ImU32 color = 0;
  const ImDrawList* list = nullptr;  // valid until the next picture
  int first_index = 0;               // in the list's index buffer
  std::string whole{};               // the text in full if it was shortened, and otherwise empty
  float height = 0;                  // of a line: Pen::size
};
void note_writing(std::vector<NotedText>* into);
// The same for every stretch of a line.
struct NotedLine {
  Vec2 from;
  Vec2 to;
};
void note_lines(std::vector<NotedLine>* into);
// Calls `reader` with every text that is drawn, and its position. An empty function ends that.
void read_writing(std::function<void(std::string_view, Vec2)> reader);

enum class Align : unsigned char { Left, Center, Right };

float text_width(const Pen& pen, std::string_view text);
// Length of the whole characters at the start of `text` that fit into `width`; at least one, unless it is empty.
std::size_t fitting_bytes(const Pen& pen, std::string_view text, float width);
// `at`: vertically the middle of the line; horizontally its left end, centre or right end, as `align` says.
void draw_text(ImDrawList* list, const Pen& pen, Vec2 at, std::string_view text, Align align = Align::Left);
// Cuts the text to `width` and ends it with an ellipsis if it was too long. Pointing at the drawn text
// shows the whole of it (shortened.h).
Words fitted(const Pen& pen, std::string_view text, float width);
// The same with the ellipsis in the middle, because names often differ only at their ends: "node-…t-1".
Words fitted_in_middle(const Pen& pen, std::string_view text, float width);
// Wrapped at `width` from the top left corner; returns the height.
float draw_wrapped(ImDrawList* list, const Pen& pen, Vec2 top_left, float width, std::string_view text);
float wrapped_height(const Pen& pen, float width, std::string_view text);
// Area of the `size` bytes from offset `at` on, up to the end of the line on which they begin.
Rect place_in_wrapped(const Pen& pen, Vec2 top_left, float width, std::string_view text, std::size_t at,
                      std::size_t size);

// The first `lines` lines of the text wrapped at `width`, with an ellipsis if more follows.
Words fitted_lines(const Pen& pen, std::string_view text, float width, int lines);

// Fades scrolled content out at the edges of a child window. `area`: the child's. Call it before the child ends.
void fade_scrolled(const Rect& area, Rgb ground);

void fill(ImDrawList* list, const Rect& r, ImU32 color, float corner = 0);
void outline(ImDrawList* list, const Rect& r, ImU32 color, float corner = 0, float width = 1);
// Draws and clears the current path. Use it instead of PathStroke and AddPolyline, whose order of arguments depends on
// the version of Dear ImGui.
void stroke_path(ImDrawList* list, ImU32 color, float width, ImDrawFlags flags = ImDrawFlags_None);
void dashed_outline(ImDrawList* list, const Rect& r, ImU32 color, float width);
void line(ImDrawList* list, Vec2 a, Vec2 b, ImU32 color, float width = 1);
void dashed(ImDrawList* list, std::span<const Vec2> points, ImU32 color, float width, float on, float off);
inline void dashed(ImDrawList* list, std::initializer_list<Vec2> points, ImU32 color, float width, float on,
                   float off) {
  dashed(list, std::span<const Vec2>(points.begin(), points.size()), color, width, on, off);
}
void dashed_circle(ImDrawList* list, Vec2 center, float r, ImU32 color, float width);
void dotted_circle(ImDrawList* list, Vec2 center, float r, ImU32 color, float width);
// Clockwise from the top. `share`: 0..1 of the full circle.
void arc(ImDrawList* list, Vec2 center, float r, float share, ImU32 color, float width);
void cross(ImDrawList* list, Vec2 center, float r, ImU32 color, float width);
void arrow_head(ImDrawList* list, Vec2 tip, Vec2 direction, float size, ImU32 color);

std::array<Vec2, 6> hexagon(Vec2 center, float r);  // point up
std::array<Vec2, 4> diamond(Vec2 center, float r);
std::array<Vec2, 3> triangle(Vec2 center, float r);  // point up
void polygon(ImDrawList* list, std::span<const Vec2> points, ImU32 inside, ImU32 edge, float width);
void dashed_polygon(ImDrawList* list, std::span<const Vec2> points, ImU32 inside, ImU32 edge, float width);

}  // namespace raftarium::viz
