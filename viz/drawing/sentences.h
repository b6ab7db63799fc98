#pragma once
// Finds the end of a sentence, for places that have room for only one.

#include <algorithm>
#include <array>
#include <string_view>

namespace raftarium::viz {

// Includes the full stop. The dot of an abbreviation, as in "Fig. 8", does not end a sentence.
inline std::string_view first_sentence(std::string_view text) {
  static constexpr std::array<std::string_view, 18> kAbbreviations{
      "Fig", "fig", "Figs", "Sec", "sec", "Ch", "ch", "Ex",   "p",
      "pp",  "cf",  "e.g",  "i.e", "vs",  "al", "Dr", "Prof", "approx"};
  for (std::size_t end = text.find(". "); end != std::string_view::npos; end = text.find(". ", end + 1)) {
    const std::size_t begin = text.find_last_of(" (", end) + 1;
    if (!std::ranges::contains(kAbbreviations, text.substr(begin, end - begin)))
      return text.substr(0, end + 1);
  }
  return text;
}

// As many whole sentences as a caption has room for, and at least one.
inline std::string_view first_sentences(std::string_view text) {
  constexpr std::size_t kMaxBytes = 135;
  std::size_t end = first_sentence(text).size();
  while (end < text.size()) {
    const std::size_t next = end + 1 + first_sentence(text.substr(end + 1)).size();
    if (next > kMaxBytes) break;
    end = next;
  }
  return text.substr(0, end);
}

}  // namespace raftarium::viz
