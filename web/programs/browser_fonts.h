#pragma once
// The browser's fonts, drawn on a canvas that is not shown.

#include "viz/drawing/system_font.h"

namespace raftarium::web {

// A viz::GlyphRasteriser. The browser draws its own box if none of its fonts has the character.
std::optional<viz::GlyphImage> rasterise_in_browser(char32_t code, float em_px, bool bold);

}  // namespace raftarium::web
