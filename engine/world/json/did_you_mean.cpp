#include "json/did_you_mean.h"

#include <algorithm>

#include "base/encoding.h"
#include "json/synonyms.h"

namespace raftarium::json {

namespace {

// Makes "preVote", "pre-vote" and "pre_vote" equal, and East Asia's full-width letters equal to ASCII.
std::string without_case(std::string_view word) {
  std::string out;
  for (std::size_t at = 0; at < word.size();) {
    const base::Character c = base::character_at(word, at);
    at += std::max<std::size_t>(1, c.bytes);
    const char32_t code = c.code >= 0xff01 && c.code <= 0xff5e ? c.code - 0xfee0 : c.code;
    if (c.bytes == 0 || std::u32string_view(U"_- .").find(code) != std::u32string_view::npos) continue;
    base::append_utf8(out, code >= U'A' && code <= U'Z' ? code - U'A' + U'a' : code);
  }
  return out;
}

// Counts the letters to insert, delete, replace or swap with the next one (optimal string alignment).
std::size_t distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> before;
  std::vector<std::size_t> above(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) above[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::vector<std::size_t> row(b.size() + 1);
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t replaced = above[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
      row[j] = std::min({replaced, above[j] + 1, row[j - 1] + 1});
      const bool swapped = i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1];
      if (swapped) row[j] = std::min(row[j], before[j - 2] + 1);
    }
    before = std::move(above);
    above = std::move(row);
  }
  return above.back();
}

// How many letters may be wrong. In a short word, few changes already make another word.
std::size_t farthest(std::size_t letters) {
  if (letters < 3) return 0;
  if (letters < 6) return 1;
  return letters < 9 ? 2 : 3;
}

template <class Visit>
void each_synonym(const std::vector<std::string>& known, const Visit& visit) {
  for (const Synonyms& row : synonyms()) {
    if (std::find(known.begin(), known.end(), row.meant) == known.end()) continue;
    for (std::size_t at = 0; at < row.said.size();) {
      const std::size_t end = std::min(row.said.find(' ', at), row.said.size());
      if (visit(row.said.substr(at, end - at), row.meant)) return;
      at = end + 1;
    }
  }
}

}  // namespace

std::string meant_word(std::string_view word, const std::vector<std::string>& known) {
  constexpr std::size_t kLongest = 64;
  if (word.empty() || word.size() > kLongest) return {};
  const std::string plain = without_case(word);
  for (const std::string& candidate : known) {
    if (without_case(candidate) == plain) return candidate;
  }
  std::string meant;
  each_synonym(known, [&](std::string_view said, std::string_view ours) {
    if (said == plain) meant = ours;
    return !meant.empty();
  });
  if (!meant.empty()) return meant;
  std::size_t least = farthest(plain.size()) + 1;
  for (const std::string& candidate : known) {
    const std::size_t far = distance(plain, without_case(candidate));
    if (far >= least) continue;
    least = far;
    meant = candidate;
  }
  if (!meant.empty() || plain.size() < 5) return meant;
  each_synonym(known, [&](std::string_view said, std::string_view ours) {
    if (said.size() >= 5 && distance(plain, said) == 1) meant = ours;
    return !meant.empty();
  });
  return meant;
}

std::string did_you_mean(std::string_view word, const std::vector<std::string>& known) {
  const std::string meant = meant_word(word, known);
  return meant.empty() ? "" : " (did you mean \"" + meant + "\"?)";
}

}  // namespace raftarium::json
