#include "web/programs/browser_fonts.h"

#include <emscripten/emscripten.h>

#include <array>
#include <cstddef>

// clang-format off
// Sets the font for paint_glyph(). Returns the advance, and writes the left, top, width and height of the ink to `box`.
// The box has a margin, because browsers measure the outline and not the smoothed pixels.
EM_JS(float, measure_glyph, (unsigned code, float em_px, bool bold, int* box), {
  const pen = Module.glyphPen = Module.glyphPen ||
      document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  const side = Math.ceil(4 * em_px);
  if (pen.canvas.width < side) pen.canvas.width = pen.canvas.height = side;
  pen.font = (bold ? "600 " : "") + em_px + "px sans-serif";
  const ink = pen.measureText(String.fromCodePoint(code));
  const left = Math.ceil(ink.actualBoundingBoxLeft) + 1;
  const up = Math.ceil(ink.actualBoundingBoxAscent) + 1;
  HEAP32.set([-left, -up, Math.max(1, left + Math.ceil(ink.actualBoundingBoxRight) + 1),
              Math.max(1, up + Math.ceil(ink.actualBoundingBoxDescent) + 1)], box >> 2);
  return ink.width;
})
// Writes the coverage of each pixel of the box. Coloured emoji become shades of the text's colour.
EM_JS(void, paint_glyph, (unsigned code, int left, int top, int width, int height, unsigned char* coverage), {
  const pen = Module.glyphPen;
  pen.clearRect(0, 0, width, height);
  pen.fillStyle = "white";
  pen.fillText(String.fromCodePoint(code), -left, -top);
  const rgba = pen.getImageData(0, 0, width, height).data;
  for (let i = 0; i < width * height; i += 1) HEAPU8[coverage + i] = rgba[4 * i + 1] * rgba[4 * i + 3] / 255;
})
// clang-format on

namespace raftarium::web {

std::optional<viz::GlyphImage> rasterise_in_browser(char32_t code, float em_px, bool bold) {
  std::array<int, 4> box{};
  const float advance = measure_glyph(code, em_px, bold, box.data());
  viz::GlyphImage image{advance, box[0], box[1], box[2], box[3]};
  image.coverage.resize(static_cast<std::size_t>(image.width) * static_cast<std::size_t>(image.height));
  paint_glyph(code, image.left, image.top, image.width, image.height, image.coverage.data());
  return image;
}

}  // namespace raftarium::web
