// Fontconfig orders the fonts by the user's language and settings, and FreeType draws them.

#include "viz/desktop/installed_fonts.h"

#include <fontconfig/fontconfig.h>
#include <freetype/freetype.h>
#include <freetype/ftsynth.h>

#include <cmath>
#include <cstddef>
#include <memory>

namespace raftarium::viz {
namespace {

// All installed fonts, the best for this weight first.
class FontList {
 public:
  explicit FontList(int weight) {
    FcPattern* wanted =
        FcNameParse(reinterpret_cast<const FcChar8*>("sans-serif:scalable=true:color=false"));
    FcPatternAddInteger(wanted, FC_WEIGHT, weight);
    FcConfigSubstitute(nullptr, wanted, FcMatchPattern);
    FcDefaultSubstitute(wanted);
    FcResult result = FcResultMatch;
    fonts_.reset(FcFontSort(nullptr, wanted, FcTrue, nullptr, &result));
    FcPatternDestroy(wanted);
    FT_Library library = nullptr;
    if (fonts_ != nullptr && FT_Init_FreeType(&library) == 0)
      faces_.resize(static_cast<std::size_t>(fonts_->nfont));
    library_.reset(library);
  }

  std::optional<GlyphImage> rasterise(char32_t code, float em_px, bool bold) {
    for (std::size_t i = 0; i < faces_.size(); ++i) {
      FcPattern* font = fonts_->fonts[i];
      FcCharSet* characters = nullptr;
      if (FcPatternGetCharSet(font, FC_CHARSET, 0, &characters) != FcResultMatch ||
          FcCharSetHasChar(characters, code) == FcFalse)
        continue;
      if (faces_[i] == nullptr) faces_[i] = open(font);
      FT_Face face = faces_[i];
      // Fonts that have only bitmaps, such as some with emoji, fail here.
      if (face == nullptr || FT_Set_Char_Size(face, 0, std::lround(em_px * 64), 72, 72) != 0 ||
          FT_Load_Char(face, code, FT_LOAD_NO_BITMAP | FT_LOAD_TARGET_LIGHT) != 0 ||
          face->glyph->format != FT_GLYPH_FORMAT_OUTLINE)
        continue;
      int weight = FC_WEIGHT_REGULAR;
      FcPatternGetInteger(font, FC_WEIGHT, 0, &weight);
      if (bold && weight < FC_WEIGHT_DEMIBOLD) FT_GlyphSlot_Embolden(face->glyph);
      if (FT_Render_Glyph(face->glyph, FT_RENDER_MODE_NORMAL) == 0) return image_of(*face->glyph);
    }
    return std::nullopt;
  }

 private:
  // Returns null if the file cannot be read.
  FT_Face open(FcPattern* font) const {
    FcChar8* file = nullptr;
    int index = 0;
    FT_Face face = nullptr;
    FcPatternGetInteger(font, FC_INDEX, 0, &index);
    if (FcPatternGetString(font, FC_FILE, 0, &file) != FcResultMatch) return nullptr;
    return FT_New_Face(library_.get(), reinterpret_cast<const char*>(file), index, &face) == 0 ? face
                                                                                               : nullptr;
  }

  static GlyphImage image_of(const FT_GlyphSlotRec& slot) {
    const FT_Bitmap& bitmap = slot.bitmap;
    GlyphImage image{static_cast<float>(slot.linearHoriAdvance) / 65536, slot.bitmap_left, -slot.bitmap_top,
                     static_cast<int>(bitmap.width), static_cast<int>(bitmap.rows)};
    for (int y = 0; y < image.height; ++y) {
      const unsigned char* row = bitmap.buffer + y * bitmap.pitch;
      image.coverage.insert(image.coverage.end(), row, row + image.width);
    }
    return image;
  }

  std::unique_ptr<FcFontSet, decltype(&FcFontSetDestroy)> fonts_{nullptr, FcFontSetDestroy};
  std::unique_ptr<FT_LibraryRec_, decltype(&FT_Done_FreeType)> library_{nullptr, FT_Done_FreeType};
  std::vector<FT_Face> faces_;  // for each font; null until it is needed. `library_` owns them
};

}  // namespace

std::optional<GlyphImage> rasterise_installed(char32_t code, float em_px, bool bold) {
  static FontList regular_fonts(FC_WEIGHT_REGULAR);
  static FontList bold_fonts(FC_WEIGHT_BOLD);
  return (bold ? bold_fonts : regular_fonts).rasterise(code, em_px, bold);
}

}  // namespace raftarium::viz
