#include "base/writing_systems.h"

#include <algorithm>
#include <array>

#include "base/encoding.h"

namespace raftarium::base {

namespace {

struct CodeRange {
  char32_t first;
  char32_t last;
  std::string_view script{};

  bool contains(char32_t code) const { return code >= first && code <= last; }
};

constexpr std::array<CodeRange, 7> kIdeographic{{{0x2E80, 0x312F},
                                                 {0x3190, 0x9FFF},
                                                 {0xF900, 0xFAFF},
                                                 {0xFE30, 0xFE4F},
                                                 {0xFF01, 0xFF9F},
                                                 {0xFFE0, 0xFFE6},
                                                 {0x20000, 0x3FFFF}}};
constexpr std::array<CodeRange, 2> kHangul{{{0x3130, 0x318F}, {0xAC00, 0xD7A3}}};

// clang-format off
constexpr std::array<CodeRange, 29> kComplexScripts{{
    {0x0590, 0x05FF, "Hebrew"},     {0x0600, 0x06FF, "Arabic"},   {0x0700, 0x074F, "Syriac"},
    {0x0750, 0x077F, "Arabic"},     {0x0780, 0x07BF, "Thaana"},   {0x07C0, 0x07FF, "N'Ko"},
    {0x0870, 0x08FF, "Arabic"},     {0x0900, 0x097F, "Devanagari"}, {0x0980, 0x09FF, "Bengali"},
    {0x0A00, 0x0A7F, "Gurmukhi"},   {0x0A80, 0x0AFF, "Gujarati"}, {0x0B00, 0x0B7F, "Odia"},
    {0x0B80, 0x0BFF, "Tamil"},      {0x0C00, 0x0C7F, "Telugu"},   {0x0C80, 0x0CFF, "Kannada"},
    {0x0D00, 0x0D7F, "Malayalam"},  {0x0D80, 0x0DFF, "Sinhala"},  {0x0E00, 0x0E7F, "Thai"},
    {0x0E80, 0x0EFF, "Lao"},        {0x0F00, 0x0FFF, "Tibetan"},  {0x1000, 0x109F, "Myanmar"},
    {0x1780, 0x17FF, "Khmer"},      {0x1800, 0x18AF, "Mongolian"}, {0x1B00, 0x1B7F, "Balinese"},
    {0xA980, 0xA9DF, "Javanese"},   {0xFB1D, 0xFB4F, "Hebrew"},   {0xFB50, 0xFDFF, "Arabic"},
    {0xFE70, 0xFEFC, "Arabic"},     {0x1E900, 0x1E95F, "Adlam"}}};
// clang-format on

constexpr std::u32string_view kNeverLast = U"([{“‘（［｛〈《「『【〔〖｢$￥\u00a0";
// Closing punctuation, marks that repeat or lengthen a sound, small kana, and the combining voicing marks.
constexpr std::u32string_view kNeverFirst =
    U")]}”’）］｝〉》」』】〕〗｣,.:;!?%，．：；！？％、。｡､・·…‥—〜～々ゝゞヽヾー"
    U"ぁぃぅぇぉっゃゅょゎァィゥェォッャュョヮヵヶﾞﾟ\u3099\u309a\u00a0";

template <std::size_t kCount>
const CodeRange* range_of(const std::array<CodeRange, kCount>& ranges, char32_t code) {
  const auto found =
      std::ranges::find_if(ranges, [&](const CodeRange& range) { return range.contains(code); });
  return found == ranges.end() ? nullptr : &*found;
}

}  // namespace

bool is_ideographic(char32_t code) { return range_of(kIdeographic, code) != nullptr; }

bool is_full_width(char32_t code) { return is_ideographic(code) || range_of(kHangul, code) != nullptr; }

std::size_t character_count(std::string_view text) {
  std::size_t count = 0;
  for (; !text.empty(); ++count) text.remove_prefix(first_characters(text, 1).size());
  return count;
}

std::string_view first_characters(std::string_view text, std::size_t count) {
  std::size_t end = 0;
  for (; count > 0 && end < text.size(); --count)
    end += std::max<std::size_t>(character_at(text, end).bytes, 1);
  return text.substr(0, end);
}

char32_t code_before(std::string_view text, std::size_t offset) {
  for (std::size_t bytes = 1; bytes <= std::min<std::size_t>(4, offset); ++bytes) {
    if (const Character c = character_at(text, offset - bytes); c.bytes == bytes) return c.code;
  }
  return 0;
}

bool breaks_without_space(std::string_view text, std::size_t offset) {
  const char32_t before = code_before(text, offset);
  const char32_t after = character_at(text, offset).code;
  return before > U' ' && after > U' ' && (is_ideographic(before) || is_ideographic(after)) &&
         !kNeverLast.contains(before) && !kNeverFirst.contains(after);
}

std::string_view complex_script(char32_t code) {
  const CodeRange* range = range_of(kComplexScripts, code);
  return range == nullptr ? std::string_view() : range->script;
}

}  // namespace raftarium::base
