#pragma once
// Column: lays out the parts of a card from the top. The same code measures and draws, so the two cannot disagree.

#include <optional>
#include <string_view>

#include "viz/drawing/layout.h"
#include "viz/drawing/ui.h"

namespace raftarium::viz {

struct Column {
  Ui& ui;
  bool draws;  // false: it only measures
  float x;
  float width;
  float y;
  const Theme& theme = ui.theme();
  float target = ui.narrow() ? kTouchTarget : 24;  // least height of a link

  void gap(float height) { y += height; }
  // Calls `draw` with the next row, unless it only measures.
  template <class Draw>
  void row(float height, const Draw& draw) {
    if (draws) draw(Rect{x, y, width, height});
    y += height;
  }
  // The height that `lay_out` would take from here on.
  template <class LayOut>
  float measure(const LayOut& lay_out) const {
    Column probe{ui, false, x, width, 0};
    lay_out(probe);
    return probe.y;
  }

  void paragraph(const Pen& pen, std::string_view words, const char* region, const char* read_before = "");
  // At the left or right end of the current line. Returns true if it was clicked.
  bool link(std::string_view name, std::string_view label, std::string_view tip, Align align) const;
  // A whole row that can be clicked. Its words leave `before` and `after` px free for the caller's signs.
  struct Entry {
    Rect area;
    bool clicked = false;
  };
  Entry entry(std::string_view name, const Pen& pen, std::string_view words, float before = 0,
              float after = 0);
};

// The button at the foot of a scrolled child window that has more below. Make it before the content, so that it gets
// the pointer, and draw it afterwards.
class MoreSign {
 public:
  MoreSign(Ui& ui, const Rect& child, Rgb ground);
  void draw() const;

 private:
  Ui& ui_;
  Rgb ground_;
  Rect sign_;
};

// A column that scrolls within `area`, for as long as it exists.
struct ScrolledColumn : Column {
  ScrolledColumn(Ui& kit, const char* name, const Rect& area, Vec2 margin, bool has_more_sign = false);
  ~ScrolledColumn();
  ScrolledColumn(const ScrolledColumn&) = delete;
  ScrolledColumn& operator=(const ScrolledColumn&) = delete;

 private:
  Rect area_;
  Vec2 origin_;
  std::optional<MoreSign> more_;
};

}  // namespace raftarium::viz
