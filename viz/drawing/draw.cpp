#include "viz/drawing/draw.h"

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>
#include <numbers>
#include <string>
#include <utility>

#include "base/encoding.h"
#include "viz/drawing/line_breaks.h"
#include "viz/drawing/shortened.h"

namespace raftarium::viz {
namespace {

constexpr float kPi = std::numbers::pi_v<float>;

std::vector<NotedText>* writing = nullptr;  // see note_writing()
std::vector<NotedLine>* noted_lines = nullptr;
std::function<void(std::string_view, Vec2)> reading;

const char* end_of(std::string_view text) { return text.data() + text.size(); }

Passing<ImVec2> converted(std::span<const Vec2> points) {
  Passing<ImVec2> out;
  out.reserve(points.size());
  for (const Vec2 p : points) out.push_back(im(p));
  return out;
}

// A straight stroke from the lines that Dear ImGui bakes into its texture: four vertices for any width. AddLine uses
// these for whole widths only, and needs eight vertices for others.
class Stroke {
 public:
  Stroke(ImDrawList* list, ImU32 color, float width) : list_(list), color_(color) {
    const float least = std::max(width, 1.0F);
    baked_ = (list->Flags & ImDrawListFlags_AntiAliasedLinesUseTex) != 0 && list->_FringeScale == 1 &&
             least <= IM_DRAWLIST_TEX_LINES_WIDTH_MAX;
    if (!baked_) return;
    // Uses the next wider line, squeezed. The texture has one clear texel on each side of it.
    const float whole = std::ceil(least);
    half_ = (whole + 2) / 2 * least / whole;
    const ImVec4 uv = list->_Data->TexUvLines[static_cast<int>(whole)];
    left_ = {uv.x, uv.y};
    right_ = {uv.z, uv.w};
  }
  bool baked() const { return baked_; }
  bool unseen() const { return (color_ & IM_COL32_A_MASK) == 0; }

  // `way`: unit vector from a to b. REQUIRES: four vertices and six indices are reserved.
  void draw(Vec2 a, Vec2 b, Vec2 way) const {
    // Through the middle of the pixel, as AddLine does.
    const ImVec2 side{way.y * half_, -way.x * half_};
    const ImVec2 from{a.x + 0.5F, a.y + 0.5F};
    const ImVec2 to{b.x + 0.5F, b.y + 0.5F};
    list_->PrimQuadUV({from.x + side.x, from.y + side.y}, {to.x + side.x, to.y + side.y},
                      {to.x - side.x, to.y - side.y}, {from.x - side.x, from.y - side.y}, left_, left_,
                      right_, right_, color_);
  }

 private:
  ImDrawList* list_;
  ImU32 color_;
  bool baked_ = false;
  float half_ = 0;
  ImVec2 left_;
  ImVec2 right_;
};

struct Stretch {
  float from;
  float to;
};

// The visible part of a straight line of `total` px; empty if none of it is visible.
Stretch in_sight(const ImDrawList* list, Vec2 a, Vec2 way, float total, float margin) {
  Stretch seen{0, total};
  const auto within = [&](float at, float step, float low, float high) {
    if (step == 0) {
      if (at < low || at > high) seen.to = seen.from;
      return;
    }
    const float one = (low - at) / step;
    const float other = (high - at) / step;
    seen.from = std::max(seen.from, std::min(one, other));
    seen.to = std::min(seen.to, std::max(one, other));
  };
  const ImVec4 clip = list->_CmdHeader.ClipRect;
  within(a.x, way.x, clip.x - margin, clip.z + margin);
  within(a.y, way.y, clip.y - margin, clip.w + margin);
  return seen;
}

// End of the first line of `text`, and start of the next one.
struct LineBreak {
  std::size_t end;
  std::size_t next;  // greater than `end` unless the text is empty
};

// Breaks at a space or between ideographs, and within a word only if the word is longer than a line. Dear ImGui would
// also break "00000001.wal", and a closing quote from its comma.
LineBreak first_line(const Pen& pen, std::string_view text, float width) {
  const std::size_t whole = std::min(text.find('\n'), text.size());
  const std::size_t fits = fitting_bytes(pen, text.substr(0, whole), width);
  if (fits >= whole) return {whole, std::min(whole + 1, text.size())};
  std::size_t end = fits;
  while (end > 0 && !may_break_line(text, end)) --end;
  if (end == 0) end = fits;
  std::size_t next = end;
  while (next < text.size() && text[next] == ' ') ++next;
  return {end, next};
}

void note_text(const ImDrawList* list, const Pen& pen, Vec2 at, std::string_view text) {
  const ImVec4 c = list->_CmdHeader.ClipRect;
  const Rect clip{c.x, c.y, c.z - c.x, c.w - c.y};
  const ImGuiWindow& window = *ImGui::GetCurrentWindowRead();
  const bool scrolls = window.DrawList == list &&
                       (window.Flags & (ImGuiWindowFlags_ChildWindow | ImGuiWindowFlags_Popup)) != 0;
  const Vec2 from = scrolls ? vec(window.Scroll) : Vec2{};
  const Vec2 most = scrolls ? vec(window.ScrollMax) : Vec2{};
  writing->push_back({at,
                      std::string(text),
                      {},
                      clip,
                      {clip.x - from.x, clip.y - from.y, clip.w + most.x, clip.h + most.y},
                      pen.color,
                      list,
                      list->IdxBuffer.Size,
                      {},
                      pen.size});
}

void note_line(const Pen& pen, Vec2 at, std::string_view line) {
  ImFontBaked& baked = *pen.font->GetFontBaked(pen.size);
  const float scale = pen.size / baked.Size;
  ImRect box(FLT_MAX, FLT_MAX, -FLT_MAX, -FLT_MAX);
  for (const char* next = line.data(); next < end_of(line);) {
    unsigned character = 0;
    next += ImTextCharFromUtf8(&character, next, end_of(line));
    const ImFontGlyph& glyph = *baked.FindGlyph(static_cast<ImWchar>(character));
    if (glyph.Visible)
      box.Add(ImRect(at.x + glyph.X0 * scale, at.y + glyph.Y0 * scale, at.x + glyph.X1 * scale,
                     at.y + glyph.Y1 * scale));
    at.x += glyph.AdvanceX * scale;
  }
  if (!box.IsInverted())
    writing->back().lines.push_back({box.Min.x, box.Min.y, box.GetWidth(), box.GetHeight()});
}

// Tells tests, screen readers and the pointer of a text that is drawn into `box`. `middle` is on its first line.
void announce_text(std::string_view text, Vec2 middle, const Rect& box) {
  const Words whole = shortened::in_full(text);
  if (reading) reading(whole.empty() ? text : std::string_view(whole), middle);
  if (whole.empty()) return;
  if (writing != nullptr) writing->back().whole = whole;
  if (ImGui::IsMouseHoveringRect(im(box.min()), im(box.max())) &&
      ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem) &&
      !ImGui::IsMouseDragging(ImGuiMouseButton_Left))
    shortened::set_pointed(whole);
}

void draw_line_of_text(ImDrawList* list, const Pen& pen, Vec2 top_left, std::string_view line) {
  const Vec2 at{std::round(top_left.x), std::round(top_left.y)};
  if (writing != nullptr) note_line(pen, at, line);
  list->AddText(pen.font, pen.size, im(at), pen.color, line.data(), end_of(line));
}

}  // namespace

float text_width(const Pen& pen, std::string_view text) {
  if (text.empty()) return 0;
  return pen.font->CalcTextSizeA(pen.size, 1e9F, 0, text.data(), end_of(text)).x;
}

std::size_t fitting_bytes(const Pen& pen, std::string_view text, float width) {
  if (text.empty()) return 0;
  const char* cut = text.data();
  pen.font->CalcTextSizeA(pen.size, width + 0.01F, 0, text.data(), end_of(text), &cut);
  return std::max(
      {static_cast<std::size_t>(cut - text.data()), base::character_at(text, 0).bytes, std::size_t{1}});
}

void note_writing(std::vector<NotedText>* into) { writing = into; }

void note_lines(std::vector<NotedLine>* into) { noted_lines = into; }

void read_writing(std::function<void(std::string_view, Vec2)> reader) { reading = std::move(reader); }

void draw_text(ImDrawList* list, const Pen& pen, Vec2 at, std::string_view text, Align align) {
  if (text.empty()) return;
  if (writing != nullptr) note_text(list, pen, at, text);
  const ImVec2 size = pen.font->CalcTextSizeA(pen.size, 1e9F, 0, text.data(), end_of(text));
  float x = at.x;
  if (align == Align::Center) x -= size.x / 2;
  if (align == Align::Right) x -= size.x;
  announce_text(text, at, {x, at.y - size.y / 2, size.x, size.y});
  draw_line_of_text(list, pen, {x, at.y - size.y / 2}, text);
}

Words fitted(const Pen& pen, std::string_view text, float width) {
  if (text_width(pen, text) <= width) return Words(text);
  constexpr std::string_view kDots = "…";
  // Up to the first character that does not fit.
  const float room = std::max(0.0F, width - text_width(pen, kDots));
  const char* cut = text.data();
  pen.font->CalcTextSizeA(pen.size, room, 0, text.data(), end_of(text), &cut);
  return shortened::note(Words(text.data(), cut) + kDots.data(), text);
}

Words fitted_lines(const Pen& pen, std::string_view text, float width, int lines) {
  Words out;
  for (int i = 1; i < lines && text_width(pen, text) > width; ++i) {
    const LineBreak line = first_line(pen, text, width);
    if (line.next >= text.size()) break;
    out += text.substr(0, line.end);
    out += "\n";
    text.remove_prefix(line.next);
  }
  return out + fitted(pen, text, width);
}

float wrapped_height(const Pen& pen, float width, std::string_view text) {
  float height = 0;
  for (; !text.empty(); height += pen.size) text.remove_prefix(first_line(pen, text, width).next);
  return height;
}

Rect place_in_wrapped(const Pen& pen, Vec2 top_left, float width, std::string_view text, std::size_t at,
                      std::size_t size) {
  for (float y = top_left.y; !text.empty(); y += pen.size) {
    const LineBreak line = first_line(pen, text, width);
    if (at < line.next) {
      const std::string_view before = text.substr(0, std::min(at, line.end));
      const std::string_view itself = text.substr(before.size(), std::min(size, line.end - before.size()));
      return {top_left.x + text_width(pen, before), y, text_width(pen, itself), pen.size};
    }
    at -= line.next;
    text.remove_prefix(line.next);
  }
  return {top_left.x, top_left.y, 0, 0};
}

Words fitted_in_middle(const Pen& pen, std::string_view text, float width) {
  const auto continues_character = [&](std::size_t at) {
    return at < text.size() && (static_cast<unsigned char>(text[at]) & 0xC0U) == 0x80U;
  };
  if (text_width(pen, text) <= width) return Words(text);
  // Adds characters from both ends in turn, beginning with the last one, while they fit.
  Words shown = "…";
  for (std::size_t head = 0, tail = text.size(), turn = 0; head < tail; ++turn) {
    if (turn % 2 == 0) {
      do --tail;
      while (tail > head && continues_character(tail));
    } else {
      do ++head;
      while (continues_character(head));
    }
    Words longer = Words(text.substr(0, head)) + "…" + text.substr(tail);
    if (text_width(pen, longer) > width) break;
    shown = std::move(longer);
  }
  return shortened::note(std::move(shown), text);
}

float draw_wrapped(ImDrawList* list, const Pen& pen, Vec2 top_left, float width, std::string_view text) {
  if (text.empty()) return 0;
  if (writing != nullptr) note_text(list, pen, top_left, text);
  const std::string_view all = text;
  float height = 0;
  for (; !text.empty(); height += pen.size) {
    const LineBreak line = first_line(pen, text, width);
    draw_line_of_text(list, pen, top_left + Vec2{0, height}, text.substr(0, line.end));
    text.remove_prefix(line.next);
  }
  announce_text(all, top_left + Vec2{0, pen.size / 2}, {top_left.x, top_left.y, width, height});
  return height;
}

void fade_scrolled(const Rect& area, Rgb ground) {
  constexpr float kHeight = 22;
  constexpr float kBar = 10;  // px of width left to the scroll bar
  const ImU32 solid = ink(ground);
  const ImU32 clear = ink(ground, 0);
  ImDrawList* list = ImGui::GetWindowDrawList();
  const float right = area.right() - kBar;
  if (ImGui::GetScrollY() > 0) {
    list->AddRectFilledMultiColor(im(area.min()), {right, area.y + kHeight}, solid, solid, clear, clear);
  }
  if (ImGui::GetScrollY() < ImGui::GetScrollMaxY() - 1) {
    list->AddRectFilledMultiColor({area.x, area.bottom() - kHeight}, {right, area.bottom()}, clear, clear,
                                  solid, solid);
  }
}

void fill(ImDrawList* list, const Rect& r, ImU32 color, float corner) {
  list->AddRectFilled(im(r.min()), im(r.max()), color, corner);
}

void outline(ImDrawList* list, const Rect& r, ImU32 color, float corner, float width) {
#if IMGUI_VERSION_NUM >= 19280  // 1.92.8 swapped the flags and the width
  list->AddRect(im(r.min()), im(r.max()), color, corner, width);
#else
  list->AddRect(im(r.min()), im(r.max()), color, corner, ImDrawFlags_None, width);
#endif
}

void stroke_path(ImDrawList* list, ImU32 color, float width, ImDrawFlags flags) {
  for (int i = 1; noted_lines != nullptr && i < list->_Path.Size; ++i)
    noted_lines->push_back({vec(list->_Path[i - 1]), vec(list->_Path[i])});
#if IMGUI_VERSION_NUM >= 19280
  list->PathStroke(color, width, flags);
#else
  list->PathStroke(color, flags, width);
#endif
}

void dashed_outline(ImDrawList* list, const Rect& r, ImU32 color, float width) {
  const Rect in = r.inset(width / 2, width / 2);
  const Vec2 top_right{in.right(), in.y};
  const Vec2 bottom_left{in.x, in.bottom()};
  dashed(list, {in.min(), top_right, in.max(), bottom_left, in.min()}, color, width, 4, 3);
}

void line(ImDrawList* list, Vec2 a, Vec2 b, ImU32 color, float width) {
  const Stroke stroke(list, color, width);
  if (noted_lines != nullptr) noted_lines->push_back({a, b});
  if (!stroke.baked()) {
    list->AddLine(im(a), im(b), color, width);
    return;
  }
  const float total = length(b - a);
  if (stroke.unseen() || total <= 0) return;
  list->PrimReserve(6, 4);
  stroke.draw(a, b, (b - a) * (1 / total));
}

void dashed(ImDrawList* list, std::span<const Vec2> points, ImU32 color, float width, float on, float off) {
  const Stroke stroke(list, color, width);
  if (stroke.unseen()) return;
  const float period = on + off;
  float before = 0;  // px along the whole line, so that the pattern continues around corners
  for (std::size_t i = 1; i < points.size(); ++i) {
    const Vec2 a = points[i - 1];
    const float total = length(points[i] - a);
    if (total <= 0) continue;
    const Vec2 way = (points[i] - a) * (1 / total);
    const Stretch seen = in_sight(list, a, way, total, width);
    if (noted_lines != nullptr && seen.from < seen.to) noted_lines->push_back({a, points[i]});
    // Draws only the dashes that are at least partly visible. They begin at multiples of the period.
    const float first = std::floor((before + seen.from) / period);
    const float last = std::ceil((before + seen.to) / period);
    const int most = std::max(0, static_cast<int>(last - first));
    if (stroke.baked()) list->PrimReserve(6 * most, 4 * most);
    int drawn = 0;
    for (int k = 0; k < most; ++k) {
      const float start = (first + static_cast<float>(k)) * period - before;
      const float from = std::max(start, seen.from);
      const float to = std::min(start + on, seen.to);
      if (to <= from) continue;
      ++drawn;
      if (stroke.baked()) {
        stroke.draw(a + way * from, a + way * to, way);
      } else {
        list->AddLine(im(a + way * from), im(a + way * to), color, width);
      }
    }
    if (stroke.baked()) list->PrimUnreserve(6 * (most - drawn), 4 * (most - drawn));
    before += total;
  }
}

void dashed_circle(ImDrawList* list, Vec2 center, float r, ImU32 color, float width) {
  std::array<Vec2, 65> points;
  for (std::size_t i = 0; i < points.size(); ++i) {
    const float angle = 2 * kPi * static_cast<float>(i) / 64;
    points[i] = center + Vec2{std::cos(angle), std::sin(angle)} * r;
  }
  dashed(list, points, color, width, 4, 4);
}

void dotted_circle(ImDrawList* list, Vec2 center, float r, ImU32 color, float width) {
  constexpr float kApart = 7;  // px between the dots
  const int count = std::max(12, static_cast<int>(2 * kPi * r / kApart));
  for (int i = 0; i < count; ++i) {
    const float angle = 2 * kPi * static_cast<float>(i) / static_cast<float>(count);
    list->AddCircleFilled(im(center + Vec2{std::cos(angle), std::sin(angle)} * r), width * 0.65F, color, 8);
  }
}

void arc(ImDrawList* list, Vec2 center, float r, float share, ImU32 color, float width) {
  if (share <= 0) return;
  const float from = -kPi / 2;
  list->PathArcTo(im(center), r, from, from + 2 * kPi * std::fmin(share, 1.0F), 48);
  stroke_path(list, color, width);
}

void cross(ImDrawList* list, Vec2 center, float r, ImU32 color, float width) {
  line(list, center + Vec2{-r, -r}, center + Vec2{r, r}, color, width);
  line(list, center + Vec2{-r, r}, center + Vec2{r, -r}, color, width);
}

void arrow_head(ImDrawList* list, Vec2 tip, Vec2 direction, float size, ImU32 color) {
  const Vec2 d = normalised(direction);
  const Vec2 back = tip - d * size;
  const Vec2 side = left_of(d) * (size * 0.6F);
  polygon(list, std::array{tip, back + side, back - side}, color, 0, 0);
}

std::array<Vec2, 6> hexagon(Vec2 center, float r) {
  std::array<Vec2, 6> points;
  for (std::size_t i = 0; i < points.size(); ++i) {
    const float angle = -kPi / 2 + kPi / 3 * static_cast<float>(i);
    points[i] = center + Vec2{std::cos(angle), std::sin(angle)} * r;
  }
  return points;
}

std::array<Vec2, 4> diamond(Vec2 center, float r) {
  return {{center + Vec2{0, -r}, center + Vec2{r, 0}, center + Vec2{0, r}, center + Vec2{-r, 0}}};
}

std::array<Vec2, 3> triangle(Vec2 center, float r) {
  return {{center + Vec2{0, -r}, center + Vec2{r * 0.92F, r * 0.7F}, center + Vec2{-r * 0.92F, r * 0.7F}}};
}

void polygon(ImDrawList* list, std::span<const Vec2> points, ImU32 inside, ImU32 edge, float width) {
  Passing<ImVec2> p = converted(points);
  // Dear ImGui smooths the edges only if the corners are in clockwise order.
  if (p.size() > 2 && !ImTriangleIsClockwise(p[0], p[1], p[2])) std::reverse(p.begin(), p.end());
  list->AddConvexPolyFilled(p.data(), static_cast<int>(p.size()), inside);
  if (width <= 0) return;
  for (const ImVec2 point : p) list->PathLineTo(point);
  stroke_path(list, edge, width, ImDrawFlags_Closed);
}

void dashed_polygon(ImDrawList* list, std::span<const Vec2> points, ImU32 inside, ImU32 edge, float width) {
  polygon(list, points, inside, edge, 0);
  Passing<Vec2> closed(points.begin(), points.end());
  closed.push_back(points.front());
  dashed(list, closed, edge, width, 5, 4);
}

}  // namespace raftarium::viz
