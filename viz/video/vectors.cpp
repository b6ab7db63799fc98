#include "viz/video/vectors.h"

#include <imgui_internal.h>

#include <array>
#include <cstdio>
#include <map>
#include <set>
#include <utility>

#include "base/encoding.h"
#include "base/escape.h"
#include "base/writing_systems.h"

namespace raftarium::viz {
namespace {

std::string svg_number(float value) {
  char text[32];
  std::snprintf(text, sizeof text, "%.7g", std::round(static_cast<double>(value) * 100) / 100);
  return text;
}

std::string svg_fill(ImU32 color) {
  const auto part = [&](unsigned shift) { return (color >> shift) & 0xFFU; };
  char text[32];
  std::snprintf(text, sizeof text, " fill=\"#%02x%02x%02x\"", part(IM_COL32_R_SHIFT),
                part(IM_COL32_G_SHIFT), part(IM_COL32_B_SHIFT));
  const float alpha = static_cast<float>(part(IM_COL32_A_SHIFT)) / 255;
  return text + (alpha < 1 ? " fill-opacity=\"" + svg_number(alpha) + "\"" : "");
}

// A glyph in the texture of the fonts.
struct BakedGlyph {
  const ImFontBaked* font;
  const ImFontGlyph* glyph;
};
// By the place of its upper left corner.
using BakedGlyphs = std::map<std::pair<float, float>, BakedGlyph>;

BakedGlyphs baked_glyphs() {
  BakedGlyphs all;
  const auto& fonts = ImGui::GetIO().Fonts->Builder->BakedPool;
  for (int i = 0; i < fonts.Size; ++i) {
    for (const ImFontGlyph& glyph : fonts[i].Glyphs) {
      if (glyph.Visible != 0) all[{glyph.U0, glyph.V0}] = {&fonts[i], &glyph};
    }
  }
  return all;
}

// Collects neighbouring triangles of one colour as a path, and neighbouring glyphs as a text.
class SvgWriter {
 public:
  explicit SvgWriter(const Ui& ui) : ui_(ui) {}

  void add(const ImDrawList& list, const ImDrawCmd& command) {
    vertices_ = &list.VtxBuffer[static_cast<int>(command.VtxOffset)];
    const ImDrawIdx* indices = &list.IdxBuffer[static_cast<int>(command.IdxOffset)];
    const ImVec4& clip = command.ClipRect;
    const std::string id = "clip" + std::to_string(++clips_);
    out_ += "<clipPath id=\"" + id + "\"><rect x=\"" + svg_number(clip.x) + "\" y=\"" + svg_number(clip.y) +
            "\" width=\"" + svg_number(clip.z - clip.x) + "\" height=\"" + svg_number(clip.w - clip.y) +
            "\"/></clipPath>\n<g clip-path=\"url(#" + id + ")\">\n";
    for (unsigned i = 0; i + 3 <= command.ElemCount; i += 3) {
      const ImDrawVert& first = vertices_[indices[i]];
      const auto found = glyphs_.find({first.uv.x, first.uv.y});
      if (found == glyphs_.end()) {
        add_triangle({indices[i], indices[i + 1], indices[i + 2]});
      } else {
        add_glyph(first, vertices_[indices[i + 2]], found->second);
        i += 3;  // its second triangle
      }
    }
    end_path();
    end_text();
    out_ += "</g>\n";
  }
  const std::string& text() const { return out_; }

 private:
  void add_triangle(std::array<ImDrawIdx, 3> corners) {
    const ImDrawVert& a = vertices_[corners[0]];
    const ImDrawVert& b = vertices_[corners[1]];
    const ImDrawVert& c = vertices_[corners[2]];
    if (a.col != b.col || a.col != c.col || (a.col & IM_COL32_A_MASK) == 0) return;
    end_text();
    if (a.col != color_) end_path();
    color_ = a.col;
    // If all turn the same way, an edge that two of them share is there in both directions, and cancels out.
    const Vec2 one = vec(b.pos) - vec(a.pos);
    const Vec2 other = vec(c.pos) - vec(a.pos);
    if (one.x * other.y < one.y * other.x) std::swap(corners[1], corners[2]);
    for (std::size_t i = 0; i < corners.size(); ++i) {
      const ImDrawIdx to = corners[(i + 1) % corners.size()];
      const auto back = edges_.find({to, corners[i]});
      if (back != edges_.end()) {
        edges_.erase(back);
      } else {
        edges_.insert({corners[i], to});
      }
    }
  }

  void end_path() {
    if (edges_.empty()) return;
    out_ += "<path" + svg_fill(color_) + " d=\"";
    while (!edges_.empty()) {
      char pen = 'M';
      ImDrawIdx at = edges_.begin()->first;
      for (auto edge = edges_.begin(); edge != edges_.end() && edge->first == at;
           edge = edges_.lower_bound({at, 0})) {
        out_ += std::exchange(pen, ' ') + svg_number(vertices_[at].pos.x) + "," +
                svg_number(vertices_[at].pos.y);
        at = edge->second;
        edges_.erase(edge);
      }
      out_ += 'Z';
    }
    out_ += "\"/>\n";
  }

  void add_glyph(const ImDrawVert& corner, const ImDrawVert& opposite, const BakedGlyph& baked) {
    end_path();
    // Glyphs are baked in whole sizes, and stretched.
    const float stretch = (opposite.pos.x - corner.pos.x) / (baked.glyph->X1 - baked.glyph->X0);
    const Vec2 at =
        vec(corner.pos) + Vec2{-baked.glyph->X0, baked.font->Ascent - baked.glyph->Y0} * stretch;
    const float gap = (at.x - pen_.x) / baked.font->Size;
    const bool same_line = baked.font == font_ && corner.col == color_ && std::fabs(at.y - pen_.y) < 0.5F;
    if (!same_line || gap < -0.1F || gap > 0.6F) end_text();
    if (!letters_.empty() && gap > 0.1F) add_letter(' ', pen_.x);  // spaces have no triangles
    font_ = baked.font;
    color_ = corner.col;
    size_ = baked.font->Size * stretch;
    pen_ = {at.x + baked.glyph->AdvanceX * stretch, at.y};
    add_letter(baked.glyph->Codepoint, at.x);
    // Some viewers count the places by units of UTF-16, of which such a character has two.
    if (baked.glyph->Codepoint > 0xFFFF && !needs_shaping_) end_text();
  }

  void add_letter(unsigned code_point, float x) {
    base::append_utf8(letters_, code_point);
    needs_shaping_ = needs_shaping_ || !base::complex_script(code_point).empty();
    places_ += (places_.empty() ? "" : " ") + svg_number(x);
  }

  // Each letter has its own place, so the text keeps its length if the reader has other fonts. In scripts such as
  // Arabic only the first has one, because the viewer has to join and reorder the letters.
  void end_text() {
    if (letters_.empty()) return;
    if (std::exchange(needs_shaping_, false)) places_ = places_.substr(0, places_.find(' '));
    constexpr const char* kSans = "Inter, Helvetica, Arial, sans-serif";
    constexpr const char* kFixed = "'JetBrains Mono', Menlo, Consolas, monospace";
    struct Face {
      Pen pen;  // of size 1
      const char* family;
      const char* weight;
    };
    out_ += "<text x=\"" + std::exchange(places_, {}) + "\" y=\"" + svg_number(pen_.y) + "\"" +
            svg_fill(color_);
    for (const Face& face : {Face{ui_.regular(1, 0), kSans, "400"},
                             {ui_.medium(1, 0), kSans, "500"},
                             {ui_.semibold(1, 0), kSans, "600"},
                             {ui_.mono(1, 0), kFixed, "400"}}) {
#if IMGUI_VERSION_NUM >= 19250
      if (face.pen.font != font_->OwnerFont) continue;
#else
      if (face.pen.font != font_->ContainerFont) continue;
#endif
      out_ += " font-size=\"" + svg_number(size_ / face.pen.size) + "\" font-weight=\"" + face.weight +
              "\" font-family=\"" + face.family + "\"";
    }
    out_ += ">" + base::xml_text(std::exchange(letters_, {})) + "</text>\n";
  }

  const Ui& ui_;
  BakedGlyphs glyphs_ = baked_glyphs();
  const ImDrawVert* vertices_ = nullptr;
  int clips_ = 0;
  std::string out_;
  ImU32 color_ = 0;                                       // of the open path or text
  std::multiset<std::pair<ImDrawIdx, ImDrawIdx>> edges_;  // of the open path
  // The open text.
  const ImFontBaked* font_ = nullptr;
  float size_ = 0;
  Vec2 pen_;
  std::string letters_;
  std::string places_;
  bool needs_shaping_ = false;
};

}  // namespace

std::string svg_of(const ImDrawData& data, const Ui& ui) {
  SvgWriter writer(ui);
  for (const ImDrawList* list : data.CmdLists) {
    for (const ImDrawCmd& command : list->CmdBuffer) {
      if (command.UserCallback == nullptr && command.ElemCount > 0) writer.add(*list, command);
    }
  }
  const std::string width = svg_number(data.DisplaySize.x);
  const std::string height = svg_number(data.DisplaySize.y);
  return "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" + width + "\" height=\"" + height +
         "\" viewBox=\"0 0 " + width + " " + height + "\">\n" + writer.text() + "</svg>\n";
}

}  // namespace raftarium::viz
