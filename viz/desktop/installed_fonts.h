#pragma once
// The fonts that are installed on this computer. None is looked for until a character needs one.

#include "viz/drawing/system_font.h"

namespace raftarium::viz {

// A GlyphRasteriser. REQUIRES: only one thread calls it.
std::optional<GlyphImage> rasterise_installed(char32_t code, float em_px, bool bold);

}  // namespace raftarium::viz
