#include "gradebook/ids.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"

namespace raftarium::gradebook {

namespace {

// Latin letters without their accents, from U+00C0 and from U+1E00 on. A dot: the character stays.
constexpr std::string_view kLatin =
    "aaaaaa.ceeeeiiiidnooooo.ouuuuy..aaaaaa.ceeeeiiiidnooooo.ouuuuy.yaaaaaaccccccccddddeeeeeeeeeegggg"
    "gggghhhhiiiiiiiiii..jjkk.llllllllllnnnnnn...oooooo..rrrrrrssssssssttttttuuuuuuuuuuuuwwyyyzzzzzz."
    "................................oo.............uu............................aaiioouuuuuuuuuu.aa"
    "aa....ggkkoooo..j...gg..nnaa....aaaaeeeeiiiioooorrrruuuusstt..hh";
constexpr std::string_view kMoreLatin =
    "aabbbbbbccddddddddddeeeeeeeeeeffgghhhhhhhhhhiiiikkkkkkllllllllmmmmmmnnnnnnnnoooooooopppprrrrrrrr"
    "ssssssssssttttttttuuuuuuuuuuvvvvwwwwwwwwwwxxxxyyzzzzzzhtwy......aaaaaaaaaaaaaaaaaaaaaaaaeeeeeeee"
    "eeeeeeeeiiiioooooooooooooooooooooooouuuuuuuuuuuuuuyyyyyyyy";
constexpr std::array<std::pair<char32_t, const char*>, 9> kSpelledOut{{{U'ß', "ss"},
                                                                       {U'Æ', "ae"},
                                                                       {U'æ', "ae"},
                                                                       {U'Œ', "oe"},
                                                                       {U'œ', "oe"},
                                                                       {U'Þ', "th"},
                                                                       {U'þ', "th"},
                                                                       {U'’', "'"},
                                                                       {0xa0, " "}}};

bool is_within(char32_t code, char32_t first, std::size_t count) {
  return code >= first && code - first < count;
}

// Combining accents, and the marks that copying from a web page adds.
bool is_invisible(char32_t code) {
  return is_within(code, 0x300, 0x70) || is_within(code, 0x200b, 5) || is_within(code, 0x202a, 5) ||
         code == 0xfeff || code == 0xad;
}

std::string without_accents(std::string_view text) {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const base::Character one = base::character_at(text, at);
    at += std::max<std::size_t>(one.bytes, 1);
    char32_t code = one.code;
    if (one.bytes == 0 || is_invisible(code)) continue;
    if (is_within(code, 0xff01, 94)) code -= 0xfee0;  // the wide forms of East Asian keyboards
    // Latin, Greek and Cyrillic capitals.
    if (is_within(code, 'A', 26) || is_within(code, 0x391, 25) || is_within(code, 0x410, 32)) code += 0x20;
    char letter = '.';
    if (is_within(code, 0xc0, kLatin.size())) letter = kLatin[code - 0xc0];
    if (is_within(code, 0x1e00, kMoreLatin.size())) letter = kMoreLatin[code - 0x1e00];
    const auto spelled = std::find_if(kSpelledOut.begin(), kSpelledOut.end(),
                                      [&](const auto& pair) { return pair.first == code; });
    if (spelled != kSpelledOut.end()) {
      out += spelled->second;
    } else {
      base::append_utf8(out, letter == '.' ? code : static_cast<char32_t>(letter));
    }
  }
  return out;
}

std::vector<std::string> words_of_name(std::string_view name) {
  std::string text = without_accents(name);
  std::erase(text, '\'');
  for (char& c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x80 && std::isalnum(byte) == 0) c = ' ';
  }
  return base::words_in(text);
}

std::string run_together(const std::vector<std::string>& words, const char* between = "") {
  std::string all;
  for (const std::string& word : words) all += word + between;
  return all;
}

}  // namespace

std::string plain_id(std::string_view id) {
  std::string plain = run_together(base::words_in(without_accents(id)));
  // "Ada Lovelace <ada@example.org>"
  if (const std::size_t open = plain.find('<'); open != std::string::npos && plain.back() == '>')
    plain.erase(0, open);
  plain.erase(0, plain.find_first_not_of("#='\"<@"));
  plain.resize(plain.find_last_not_of("'\">.,;") + 1);
  if (plain.rfind("mailto:", 0) == 0) plain.erase(0, 7);
  const std::size_t digits = std::min(plain.find_first_not_of("0123456789"), plain.size());
  const std::string_view rest = std::string_view(plain).substr(digits);
  const bool is_number =
      digits > 0 && (rest.empty() || rest == ".0" || rest == ".00" || rest == ",0" || rest == ",00");
  if (!is_number) return plain;
  plain.resize(digits);
  return plain.erase(0, std::min(plain.find_first_not_of('0'), digits - 1));
}

std::string login_in(const std::string& id) {
  const std::string local = id.find('@') == std::string::npos ? id : id.substr(0, id.find_first_of("+@"));
  return plain_id(local.substr(local.find('\\') + 1));
}

bool may_share_login(const std::string& a, const std::string& b) {
  if (a.find('@') == std::string::npos || b.find('@') == std::string::npos) return true;
  const std::string first = "." + a.substr(a.find('@') + 1);
  const std::string second = "." + b.substr(b.find('@') + 1);
  return first.ends_with(second) || second.ends_with(first);
}

std::string name_key(std::string_view name) {
  std::vector<std::string> words = words_of_name(name);
  std::sort(words.begin(), words.end());
  return words.size() < 2 ? std::string() : run_together(words, " ");
}

bool spells_name(std::string_view text, std::string_view name) {
  const std::string wanted = run_together(words_of_name(text));
  std::vector<std::string> words = words_of_name(name);
  if (wanted.empty() || wanted.size() != run_together(words).size()) return false;
  // The family name may come first or last.
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (run_together(words) == wanted) return true;
    std::rotate(words.begin(), words.begin() + 1, words.end());
  }
  return false;
}

bool differs_by_typo(std::string_view a, std::string_view b) {
  constexpr std::size_t kShortest = 4;  // shorter ids all resemble each other
  if (a.size() < b.size()) std::swap(a, b);
  if (a.size() < kShortest || a == b) return false;
  const auto same =
      static_cast<std::size_t>(std::mismatch(b.begin(), b.end(), a.begin()).first - b.begin());
  a.remove_prefix(same);
  b.remove_prefix(same);
  if (a.size() != b.size()) return a.substr(1) == b;
  return a.substr(1) == b.substr(1) || (a[0] == b[1] && a[1] == b[0] && a.substr(2) == b.substr(2));
}

}  // namespace raftarium::gradebook
