#include "viz/drawing/system_font.h"

#include <imgui.h>
#include <imgui_internal.h>

#include <cmath>

#include "base/writing_systems.h"

namespace raftarium::viz {
namespace {

GlyphRasteriser system_rasteriser = nullptr;

// Dear ImGui's size of a font is the height of its line, which is 1.21 em in Inter.
float em_of(const ImFontBaked& baked) { return std::round(baked.Size / 1.21F); }

// The font's own box. It is as wide as the character would be, so that other fonts fit in its place in an SVG.
bool load_box(ImFontAtlas* atlas, const ImFont& font, ImFontBaked* baked, ImWchar code, ImFontGlyph* glyph,
              float* advance) {
  for (ImFontConfig* source : font.Sources) {
    if (source->FontLoader != nullptr ||
        !atlas->FontLoader->FontBakedLoadGlyph(atlas, source, baked, nullptr, font.FallbackChar, glyph,
                                               advance))
      continue;
    if (base::is_full_width(code)) (glyph != nullptr ? glyph->AdvanceX : *advance) = em_of(*baked);
    return true;
  }
  return false;
}

// An ImFontLoader's FontBakedLoadGlyph. Dear ImGui passes either `glyph`, or `advance` if it only measures.
template <bool kBold>
bool load_system_glyph(ImFontAtlas* atlas, ImFontConfig* source, ImFontBaked* baked, void* /*unused*/,
                       ImWchar code, ImFontGlyph* glyph, float* advance) {
  if (code < 0xA0) return false;  // control characters; Dear ImGui makes its own tab if no source has one
  const float density = baked->RasterizerDensity;
  std::optional<GlyphImage> image;
  if (system_rasteriser != nullptr) image = system_rasteriser(code, em_of(*baked) * density, kBold);
  if (!image) return load_box(atlas, *source->DstFont, baked, code, glyph, advance);
  (glyph != nullptr ? glyph->AdvanceX : *advance) = image->advance / density;
  if (glyph == nullptr) return true;
  // A character without ink, such as a joiner, gets one clear pixel, because an SVG is made from what is drawn.
  if (image->coverage.empty()) image = GlyphImage{.width = 1, .height = 1, .coverage = {0}};
  glyph->PackId = ImFontAtlasPackAddRect(atlas, image->width, image->height);
  if (glyph->PackId == ImFontAtlasRectId_Invalid) return false;
  glyph->Visible = 1;
  glyph->X0 = static_cast<float>(image->left) / density;
  glyph->Y0 = static_cast<float>(image->top) / density + baked->Ascent;
  glyph->X1 = glyph->X0 + static_cast<float>(image->width) / density;
  glyph->Y1 = glyph->Y0 + static_cast<float>(image->height) / density;
  ImFontAtlasBakedSetFontGlyphBitmap(atlas, baked, source, glyph,
                                     ImFontAtlasPackGetRect(atlas, glyph->PackId), image->coverage.data(),
                                     ImTextureFormat_Alpha8, image->width);
  return true;
}

template <bool kBold>
const ImFontLoader* system_loader() {
  static ImFontLoader loader;
  loader.Name = "system";
  loader.FontBakedLoadGlyph = load_system_glyph<kBold>;
  return &loader;
}

}  // namespace

void use_system_fonts(GlyphRasteriser rasteriser) { system_rasteriser = rasteriser; }

void merge_system_fonts(bool bold) {
  ImFontConfig config;
  config.MergeMode = true;
  config.FontLoader = bold ? system_loader<true>() : system_loader<false>();
  ImGui::GetIO().Fonts->AddFont(&config);
}

}  // namespace raftarium::viz
