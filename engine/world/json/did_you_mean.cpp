#include "json/did_you_mean.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/encoding.h"
#include "json/synonyms.h"

namespace raftarium::json {

namespace {

// Counts the letters to insert, delete or swap with the next one (optimal string alignment). A replaced letter counts
// twice, because two of them usually make another word: "restore" and "restart", "max" and "min".
std::size_t distance(std::string_view a, std::string_view b) {
  std::vector<std::size_t> before;
  std::vector<std::size_t> above(b.size() + 1);
  for (std::size_t j = 0; j <= b.size(); ++j) above[j] = j;
  for (std::size_t i = 1; i <= a.size(); ++i) {
    std::vector<std::size_t> row(b.size() + 1);
    row[0] = i;
    for (std::size_t j = 1; j <= b.size(); ++j) {
      const std::size_t replaced = above[j - 1] + (a[i - 1] == b[j - 1] ? 0 : 2);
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

constexpr std::size_t kNoTypo = 100;

// How far `word` is from `ours` if it can be a typing error, otherwise kNoTypo.
std::size_t typo_distance(std::string_view word, std::string_view ours) {
  if (word.size() < 3 || ours.empty()) return kNoTypo;
  const auto digits = [](std::string_view text) {
    std::string all(text);
    std::erase_if(all, [](char c) { return c < '0' || c > '9'; });
    return all;
  };
  const std::string its = digits(word);
  if (!its.empty() && !digits(ours).empty() && its != digits(ours)) return kNoTypo;  // node4 is not node1
  if (word.size() == ours.size()) {
    const auto at = static_cast<std::size_t>(std::mismatch(word.begin(), word.end(), ours.begin()).first -
                                             word.begin());
    if (at < word.size() && word.substr(at + 1) == ours.substr(at + 1)) return 1;
  }
  const std::size_t far = distance(word, ours);
  // A prefix such as "un" or "no" reverses the meaning.
  const std::size_t most = word.front() == ours.front() ? farthest(word.size()) : 1;
  return far <= most ? far : kNoTypo;
}

bool has_word(const std::vector<std::string>& known, std::string_view word) {
  return std::ranges::contains(known, word);
}

// Whether `matches` accepts one of the words in `said`.
template <class Match>
bool any_said(std::string_view said, const Match& matches) {
  for (std::size_t at = 0; at < said.size();) {
    const std::size_t end = std::min(said.find(' ', at), said.size());
    if (matches(said.substr(at, end - at))) return true;
    at = end + 1;
  }
  return false;
}

template <class Match>
std::string by_synonym(const std::vector<std::string>& known, const Match& matches) {
  for (const Synonyms& row : synonyms()) {
    if (has_word(known, row.meant) && any_said(row.said, matches)) return std::string(row.meant);
  }
  return {};
}

std::string_view explanation_of(const std::string& plain, const std::vector<std::string>& known) {
  for (const Explanation& row : explanations()) {
    if (has_word(known, row.beside) &&
        any_said(row.said, [&](std::string_view said) { return said == plain; }))
      return row.text;
  }
  return {};
}

std::string nearest_word(const std::string& plain, const std::vector<std::string>& known) {
  for (const std::string& candidate : known) {
    if (without_case(candidate) == plain) return candidate;
  }
  if (!explanation_of(plain, known).empty()) return {};
  std::string meant = by_synonym(known, [&](std::string_view said) { return said == plain; });
  if (!meant.empty()) return meant;
  std::size_t least = kNoTypo;
  for (const std::string& candidate : known) {
    const std::size_t far = typo_distance(plain, without_case(candidate));
    if (far >= least) continue;
    least = far;
    meant = candidate;
  }
  if (!meant.empty() || plain.size() < 5) return meant;
  return by_synonym(
      known, [&](std::string_view said) { return said.size() >= 5 && typo_distance(plain, said) == 1; });
}

// Renaming "tick_ms" to "tick_us" would change its value a thousandfold. The spelling "tick" takes any unit.
std::string with_safe_unit(std::string_view word, std::string meant,
                           const std::vector<std::string>& known) {
  constexpr std::array<std::string_view, 10> kUnits{"ms",      "us", "ns", "sec", "secs",
                                                    "seconds", "_s", "Ms", "Sec", "Seconds"};
  if (!meant.ends_with("_ms") && !meant.ends_with("_us")) return meant;
  std::string stem = meant.substr(0, meant.size() - 3);
  const bool has_unit =
      std::ranges::any_of(kUnits, [&](std::string_view unit) { return word.ends_with(unit); });
  const bool has_same_unit = without_case(word).ends_with(meant.substr(meant.size() - 2));
  return has_unit && !has_same_unit && has_word(known, stem) ? std::move(stem) : std::move(meant);
}

constexpr std::size_t kLongestWord = 64;

}  // namespace

std::string without_case(std::string_view word) {
  std::string out;
  for (std::size_t at = 0; at < word.size();) {
    const base::Character c = base::character_at(word, at);
    at += std::max<std::size_t>(1, c.bytes);
    const char32_t code = c.code >= 0xff01 && c.code <= 0xff5e ? c.code - 0xfee0 : c.code;
    if (c.bytes == 0 || std::u32string_view(U"_- .").contains(code)) continue;
    base::append_utf8(out, code >= U'A' && code <= U'Z' ? code - U'A' + U'a' : code);
  }
  return out;
}

std::string meant_word(std::string_view word, const std::vector<std::string>& known) {
  if (word.empty() || word.size() > kLongestWord) return {};
  return with_safe_unit(word, nearest_word(without_case(word), known), known);
}

std::string did_you_mean(std::string_view word, const std::vector<std::string>& known) {
  if (const std::string meant = meant_word(word, known); !meant.empty())
    return " (did you mean \"" + meant + "\"?)";
  const std::string_view explanation =
      word.size() > kLongestWord ? "" : explanation_of(without_case(word), known);
  return explanation.empty() ? "" : " (" + std::string(explanation) + ")";
}

}  // namespace raftarium::json
