#pragma once
// Characters that the built-in fonts lack come from the fonts of the system or the browser, one at a time, when they
// are first drawn. Without such a font, a character is drawn as a box that keeps its code point, so SVG still has it.

#include <cstdint>
#include <optional>
#include <vector>

namespace raftarium::viz {

// In device pixels.
struct GlyphImage {
  float advance = 0;
  int left = 0;  // of the first column, from the pen
  int top = 0;   // of the first row, from the baseline; negative above it
  int width = 0;
  int height = 0;
  std::vector<std::uint8_t> coverage{};  // 0..255, row by row
};

// `em_px`: the font size in device pixels. Returns nullopt if no font has the character.
using GlyphRasteriser = std::optional<GlyphImage> (*)(char32_t code, float em_px, bool bold);

// For all ImGui contexts; null for none. Glyphs that have been drawn already stay as they are.
void use_system_fonts(GlyphRasteriser rasteriser);

// Makes the system's fonts the last source of the font that was last added to the current context.
void merge_system_fonts(bool bold);

}  // namespace raftarium::viz
