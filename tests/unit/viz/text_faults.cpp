#include "text_faults.h"

#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <utility>

namespace raftarium::viz {
namespace {

constexpr float kGlyphFringe = 1;      // px around a glyph's box that are nearly transparent
constexpr unsigned kOpaqueFrom = 200;  // of 255
constexpr unsigned kVisibleFrom = 40;
constexpr float kProbeStep = 2;  // px
constexpr int kMinHidden =
    3;  // probes in a row; a thinner shape, such as the playhead, leaves a letter readable
constexpr float kFadedEdge =
    28;  // px at the end of a scrolling list, where it fades out under its "more" button

// Position in the order of drawing: the draw list, and the index in it.
using DrawOrder = std::pair<int, int>;

struct OpaqueTriangle {
  std::array<ImVec2, 3> corners;
  Rect box;
  DrawOrder order;
  bool floats;  // part of a pop-up, a tooltip or a notice
};

struct SeenLine {
  const NotedText* text;
  Rect box;
  DrawOrder order;
};

unsigned alpha_of(ImU32 color) { return color >> IM_COL32_A_SHIFT; }

// Null for the foreground, which has the notices.
const ImGuiWindow* window_of(const ImDrawList* list) {
  for (const ImGuiWindow* window : ImGui::GetCurrentContext()->Windows) {
    if (window->DrawList == list) return window;
  }
  return nullptr;
}

void add_opaque_triangles(const ImDrawList& list, int place, std::vector<OpaqueTriangle>& all) {
  const ImVec2 plain = ImGui::GetFontTexUvWhitePixel();
  const bool floats = is_floating(&list);
  for (const ImDrawCmd& command : list.CmdBuffer) {
    const ImVec4 clip = command.ClipRect;
    for (unsigned i = command.IdxOffset; i < command.IdxOffset + command.ElemCount; i += 3) {
      std::array<ImVec2, 3> corners;
      ImRect box(FLT_MAX, FLT_MAX, -FLT_MAX, -FLT_MAX);
      unsigned opaque = 0;
      for (; opaque < 3; ++opaque) {
        const ImDrawVert& vertex = list.VtxBuffer.Data[command.VtxOffset + list.IdxBuffer.Data[i + opaque]];
        if (alpha_of(vertex.col) < kOpaqueFrom || vertex.uv.x != plain.x || vertex.uv.y != plain.y) break;
        corners[opaque] = vertex.pos;
        box.Add(vertex.pos);
      }
      if (opaque < 3 || ImTriangleArea(corners[0], corners[1], corners[2]) < 0.01F) continue;
      box.ClipWithFull(ImRect(clip));
      all.push_back({corners,
                     {box.Min.x, box.Min.y, box.GetWidth(), box.GetHeight()},
                     {place, static_cast<int>(i)},
                     floats});
    }
  }
}

// The opaque triangles that are drawn over a line of text.
class Covers {
 public:
  Covers(const SeenLine& line, const std::vector<OpaqueTriangle>& all) {
    const auto later = std::ranges::partition_point(
        all, [&](const OpaqueTriangle& one) { return one.order < line.order; });
    for (auto one = later; one != all.end(); ++one) {
      if (overlap(one->box, line.box)) over_.push_back(&*one);
    }
  }
  bool empty() const { return over_.empty(); }
  // The topmost one at this point, or null.
  const OpaqueTriangle* at(Vec2 point) const {
    for (auto one = over_.rbegin(); one != over_.rend(); ++one) {
      const auto& [a, b, c] = (*one)->corners;
      if ((*one)->box.contains(point) && ImTriangleContainsPoint(a, b, c, im(point))) return *one;
    }
    return nullptr;
  }

 private:
  std::vector<const OpaqueTriangle*> over_;
};

// Calls `probe` for points in three rows across the box, and `end_row` after each row.
template <class Probe, class EndRow>
void probe_box(const Rect& box, const Probe& probe, const EndRow& end_row) {
  const int count = std::max(1, static_cast<int>(box.w / kProbeStep));
  for (const float share : {0.21F, 0.51F, 0.81F}) {
    for (int i = 0; i < count; ++i)
      probe(Vec2{box.x + box.w * (static_cast<float>(i) + 0.47F) / static_cast<float>(count),
                 box.y + box.h * share});
    end_row();
  }
}

bool is_partly_hidden(const SeenLine& line, const Covers& covers) {
  const NotedText& text = *line.text;
  const bool goes_on = text.reach.bottom() > text.clip.bottom() + 1;
  if (covers.empty() || (goes_on && line.box.bottom() > text.clip.bottom() - kFadedEdge)) return false;
  int seen = 0;
  int run = 0;
  int longest = 0;
  probe_box(
      line.box,
      [&](Vec2 point) {
        const OpaqueTriangle* cover = covers.at(point);
        seen += cover == nullptr ? 1 : 0;
        run = cover != nullptr && !cover->floats ? run + 1 : 0;
        longest = std::max(longest, run);
      },
      [&] { run = 0; });
  return seen > 0 && longest >= kMinHidden;
}

bool is_inside(const Rect& inner, const Rect& outer) {
  return inner.x >= outer.x && inner.y >= outer.y && inner.right() <= outer.right() &&
         inner.bottom() <= outer.bottom();
}

std::string place_in_words(Vec2 at) {
  return std::to_string(std::lround(at.x)) + "," + std::to_string(std::lround(at.y));
}

std::string text_and_place(const NotedText& text, const Rect& box) {
  return "\"" + text.text.substr(0, 60) + "\" at " + place_in_words(box.min());
}

// "Open …" and "1 … 9" are whole, and "Violat…" is not. The story names a long value by its start and its size, as in
// "vvv… (109 bytes)".
bool ends_within_word(const std::string& text) {
  const std::size_t dots = text.find("…");
  if (dots == std::string::npos || dots == 0 || text.find("bytes)", dots) != std::string::npos)
    return false;
  return std::isalnum(static_cast<unsigned char>(text[dots - 1])) != 0;
}

}  // namespace

bool is_floating(const ImDrawList* list) {
  const ImGuiWindow* window = window_of(list);
  return window == nullptr ||
         (window->RootWindow->Flags & (ImGuiWindowFlags_Popup | ImGuiWindowFlags_Tooltip)) != 0;
}

std::vector<std::string> control_faults(const Ui& ui) {
  std::vector<std::pair<std::string, Rect>> controls;
  const auto add = [&](const std::string& name) {
    // A region is the part that is not scrolled out of sight.
    if (const Rect* seen = ui.regions().find(name)) controls.emplace_back(name, seen->inset(0.5F, 0.5F));
  };
  for (std::size_t i = 0; i < ui.listing().size(); ++i) {
    const Listed& one = ui.listing()[i];
    if ((one.role == Listed::Role::Button || one.role == Listed::Role::Field) && !one.place.empty())
      add(one.id);
  }
  // The stage finds these under the pointer itself, so they are not listed.
  for (const char* name : {"heal.0", "heal.1", "b.heal.0", "b.heal.1"}) {
    if (!ui.popup_is_open()) add(name);
  }
  // The box of a site has its client inside.
  const auto holds = [](const auto& outer, const auto& inner) {
    return outer.first.contains("site.") && is_inside(inner.second, outer.second);
  };
  std::vector<std::string> faults;
  for (std::size_t i = 0; i < controls.size(); ++i) {
    for (std::size_t j = 0; j < i; ++j) {
      if (holds(controls[i], controls[j]) || holds(controls[j], controls[i])) continue;
      if (controls[i].first != controls[j].first && overlap(controls[i].second, controls[j].second))
        faults.push_back(controls[i].first + " overlaps " + controls[j].first);
    }
  }
  return faults;
}

std::vector<std::string> line_faults(const std::vector<NotedText>& texts,
                                     const std::vector<NotedLine>& lines, const Regions& regions) {
  constexpr float kCoreOfServer =
      0.8F / 1.2F;  // of its region's width: the circle inside a candidate's diamond
  // Pop-ups, tooltips and notices may hide anything, and their own lines cannot be told from the stage's.
  if (std::ranges::any_of(texts, [](const NotedText& text) { return is_floating(text.list); })) return {};
  // The sequence diagram has its labels on opaque plates, above its lines.
  if (regions.find("sequence") != nullptr) return {};
  std::vector<Rect> stages;
  std::vector<Rect> badges;  // they lie on their servers
  std::vector<Rect> cells;
  std::vector<std::pair<std::string, Rect>> servers;
  for (const auto& [whole_name, area] : regions.sorted()) {
    const std::string name = whole_name.substr(whole_name.starts_with("b.") ? 2 : 0);
    if (name == "stage") stages.push_back(area.inset(-1, -1));
    if (name.starts_with("badge.")) badges.push_back(area.inset(-2, -2));
    if (name.starts_with("log.")) cells.push_back(area);
    if (name.starts_with("member.")) servers.emplace_back(whole_name, area);
  }
  const auto is_in_any = [](const NotedLine& line, const std::vector<Rect>& areas) {
    return std::ranges::any_of(
        areas, [&](const Rect& area) { return area.contains(line.from) && area.contains(line.to); });
  };
  // A side of a cell is noted whole, even if its log is partly scrolled out of sight.
  const auto is_side_of_cell = [&](const NotedLine& line) {
    const Vec2 way{std::fabs(line.to.x - line.from.x), std::fabs(line.to.y - line.from.y)};
    const bool is_corner = way.x < 5 && std::fabs(way.x - way.y) < 0.01F;
    return (way.x == 0 || way.y == 0 || is_corner) && std::ranges::any_of(cells, [&](const Rect& cell) {
             const auto is_at_edge = [&](Vec2 at) {
               return std::fabs(std::fabs(at.y - cell.center().y) - cell.h / 2) < 6;
             };
             return is_at_edge(line.from) && is_at_edge(line.to);
           });
  };
  std::vector<NotedLine> on_stage;
  for (const NotedLine& line : lines) {
    if (is_in_any(line, stages) && !is_in_any(line, badges) && !is_side_of_cell(line))
      on_stage.push_back(line);
  }
  std::vector<std::string> faults;
  const auto report = [&](const std::string& what, const auto& is_hit) {
    const auto line = std::ranges::find_if(on_stage, is_hit);
    if (line == on_stage.end()) return;
    faults.push_back("the line from " + place_in_words(line->from) + " to " + place_in_words(line->to) +
                     " runs through " + what);
  };
  for (const NotedText& text : texts) {
    for (const Rect& glyphs : text.lines) {
      const Rect box = common(glyphs.inset(kGlyphFringe, kGlyphFringe), text.clip);
      const auto is_on = [&](const Rect& stage) { return stage.contains(box.center()); };
      if (box.empty() || alpha_of(text.color) < kVisibleFrom || std::ranges::none_of(stages, is_on))
        continue;
      // A small candidate's outline touches its name. Other lines are found at the server.
      if (std::ranges::any_of(servers, [&](const auto& one) { return one.second.contains(box.center()); }))
        continue;
      report(text_and_place(text, box),
             [&](const NotedLine& line) { return part_within(line.from, line.to, box).has_value(); });
    }
  }
  for (const auto& server : servers) {
    const Rect& area = server.second;
    report(server.first, [&](const NotedLine& line) {
      return distance_to_segment(area.center(), line.from, line.to) < area.w * kCoreOfServer;
    });
  }
  return faults;
}

std::vector<std::string> text_faults(const std::vector<NotedText>& texts) {
  const ImVector<ImDrawList*>& lists = ImGui::GetDrawData()->CmdLists;
  std::vector<OpaqueTriangle> triangles;
  for (int i = 0; i < lists.Size; ++i) add_opaque_triangles(*lists[i], i, triangles);

  std::vector<std::string> faults;
  std::vector<SeenLine> lines;
  for (const NotedText& text : texts) {
    const auto* list = std::ranges::find(lists, text.list);
    const ImGuiWindow* window = window_of(text.list);
    if ((window != nullptr && window->Hidden) || alpha_of(text.color) < kVisibleFrom) continue;
    if (text.whole.empty() && ends_within_word(text.text))
      faults.push_back(text_and_place(text, {text.at.x, text.at.y, 0, 0}) + " cannot be read in full");
    bool is_clipped = false;
    for (const Rect& glyphs : text.lines) {
      const Rect box =
          glyphs.inset(std::min(kGlyphFringe, glyphs.w / 4), std::min(kGlyphFringe, glyphs.h / 4));
      if (!is_inside(box, text.reach) && !std::exchange(is_clipped, true))
        faults.push_back(text_and_place(text, box) + " is clipped");
      const Rect seen = common(box, text.clip);
      if (!seen.empty())
        lines.push_back({&text, seen, {static_cast<int>(list - lists.begin()), text.first_index}});
    }
  }

  std::ranges::stable_sort(lines, {}, &SeenLine::order);
  for (auto lower = lines.begin(); lower != lines.end(); ++lower) {
    const Covers covers(*lower, triangles);
    if (is_partly_hidden(*lower, covers))
      faults.push_back(text_and_place(*lower->text, lower->box) + " is partly hidden by a shape");
    for (auto upper = lower + 1; upper != lines.end(); ++upper) {
      if (upper->text == lower->text || !overlap(lower->box, upper->box)) continue;
      bool shows_through = false;
      probe_box(
          common(lower->box, upper->box),
          [&](Vec2 point) { shows_through = shows_through || covers.at(point) == nullptr; }, [] {});
      if (shows_through)
        faults.push_back(text_and_place(*lower->text, lower->box) + " overlaps " +
                         text_and_place(*upper->text, upper->box));
    }
  }
  return faults;
}

}  // namespace raftarium::viz
