#pragma once
// The faces of the user interface, as OpenType data that ImGui's AddFontFromMemoryTTF takes. The bytes live
// as long as the program and are not to be freed (ImFontConfig::FontDataOwnedByAtlas = false).
//
// They are subsets: Latin, Greek and Cyrillic (JetBrains Mono Bold: ASCII), general punctuation, arrows, mathematical
// operators, box drawing, geometric shapes and a few marks, as far as the face has them (viz/fonts/CMakeLists.txt).
// Other characters come from the system (viz/drawing/system_font.h).

#include <span>

namespace raftarium::fonts {

std::span<const unsigned char> inter_regular();
std::span<const unsigned char> inter_medium();
std::span<const unsigned char> inter_semibold();
std::span<const unsigned char> jetbrains_mono_regular();

}  // namespace raftarium::fonts
