// Windows and macOS install known font files. Dear ImGui's copy of stb_truetype draws them.

#include "viz/desktop/installed_fonts.h"

// Without stb_rect_pack, stb_truetype defines a type that conflicts with one in imgui_internal.h.
#define STBRP_STATIC
#define STB_RECT_PACK_IMPLEMENTATION
#include <imstb_rectpack.h>
#define STBTT_STATIC
#define STB_TRUETYPE_IMPLEMENTATION
#include <imstb_truetype.h>

#include <array>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>
#include <string>

namespace raftarium::viz {
namespace {

struct FontFile {
  const char* name;
  int index = 0;  // of the face in a collection
};
struct FontFamily {
  FontFile regular;
  FontFile bold = regular;
};

// The first font that has a character draws it. Each system has only its own files.
constexpr std::array<FontFamily, 13> kFontFamilies{{
    {{"segoeui.ttf"}, {"seguisb.ttf"}},                       // Windows: alphabets
    {{"msyh.ttc"}, {"msyhbd.ttc"}},                           // Chinese, kana
    {{"malgun.ttf"}, {"malgunbd.ttf"}},                       // Korean
    {{"YuGothM.ttc"}, {"YuGothB.ttc"}},                       // Japanese
    {{"msjh.ttc"}, {"msjhbd.ttc"}},                           // traditional Chinese
    {{"seguisym.ttf"}},                                       // symbols
    {{"simsunb.ttf"}},                                        // rare ideographs
    {{"HelveticaNeue.ttc"}, {"HelveticaNeue.ttc", 1}},        // macOS: alphabets
    {{"Hiragino Sans GB.ttc"}, {"Hiragino Sans GB.ttc", 2}},  // Chinese, kana
    {{"AppleSDGothicNeo.ttc"}, {"AppleSDGothicNeo.ttc", 6}},  // Korean
    {{"ヒラギノ角ゴシック W3.ttc"}},                          // Japanese
    {{"STHeiti Light.ttc"}, {"STHeiti Medium.ttc"}},          // traditional Chinese
    {{"Supplemental/Arial Unicode.ttf"}},                     // most other scripts
}};

// The file's bytes, read once. Empty if there is no such file.
const std::vector<unsigned char>& font_bytes(const char* name) {
  static std::map<std::string, std::vector<unsigned char>> files;
  const auto [found, is_new] = files.try_emplace(name);
  std::vector<unsigned char>& bytes = found->second;
  if (!is_new) return bytes;
  const char* const windows = std::getenv("WINDIR");
  const std::filesystem::path path =
      std::filesystem::path(windows != nullptr ? windows : "/System/Library") / "Fonts" / name;
  std::error_code error;
  const auto size = std::filesystem::file_size(path, error);
  bytes.resize(error ? 0 : size);
  std::ifstream file(path, std::ios::binary);
  if (!file.read(reinterpret_cast<char*>(bytes.data()), static_cast<std::streamsize>(bytes.size())))
    bytes.clear();
  return bytes;
}

std::optional<GlyphImage> rasterise_file(const FontFile& file, char32_t code, float em_px) {
  constexpr std::size_t kHeaderBytes = 16;
  const std::vector<unsigned char>& bytes = font_bytes(file.name);
  const int offset =
      bytes.size() < kHeaderBytes ? -1 : stbtt_GetFontOffsetForIndex(bytes.data(), file.index);
  stbtt_fontinfo font;
  if (offset < 0 || stbtt_InitFont(&font, bytes.data(), offset) == 0) return std::nullopt;
  const int glyph = stbtt_FindGlyphIndex(&font, static_cast<int>(code));
  if (glyph == 0) return std::nullopt;
  const float scale = stbtt_ScaleForMappingEmToPixels(&font, em_px);
  int advance = 0;
  stbtt_GetGlyphHMetrics(&font, glyph, &advance, nullptr);
  GlyphImage image{static_cast<float>(advance) * scale};
  unsigned char* pixels = stbtt_GetGlyphBitmap(&font, scale, scale, glyph, &image.width, &image.height,
                                               &image.left, &image.top);
  if (pixels != nullptr) image.coverage.assign(pixels, pixels + image.width * image.height);
  stbtt_FreeBitmap(pixels, nullptr);
  return image;
}

}  // namespace

std::optional<GlyphImage> rasterise_installed(char32_t code, float em_px, bool bold) {
  for (const FontFamily& family : kFontFamilies) {
    auto image = rasterise_file(bold ? family.bold : family.regular, code, em_px);
    if (!image && bold) image = rasterise_file(family.regular, code, em_px);
    if (image) return image;
  }
  return std::nullopt;
}

}  // namespace raftarium::viz
