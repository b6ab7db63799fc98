#pragma once
// Helpers for text that people read.

#include <algorithm>
#include <concepts>
#include <sstream>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

namespace raftarium::base {

// Builds text piece by piece, formatted as by std::ostream. std::ostream pulls in locales, about 5 % of the page's
// code, so it is used only for values that are neither text nor integers.
class TextBuilder {
 public:
  template <class Part>
  TextBuilder& operator<<(const Part& part) {
    static_assert(!std::is_function_v<Part>,
                  "manipulators of streams, such as std::hex, mean nothing here");
    if constexpr (std::is_convertible_v<const Part&, std::string_view>) {
      text_ += std::string_view(part);
    } else if constexpr (std::is_integral_v<Part> && sizeof(Part) == 1 && !std::is_same_v<Part, bool>) {
      text_ += static_cast<char>(part);
    } else if constexpr (std::is_integral_v<Part>) {
      text_ += std::to_string(part);
    } else if constexpr (requires {
                           { part.value() } -> std::unsigned_integral;
                         }) {
      text_ += std::to_string(part.value());  // a term, an index, a member
    } else {
      std::ostringstream out;
      out << part;
      text_ += out.str();
    }
    return *this;
  }
  const std::string& str() const { return text_; }
  std::string take() { return std::exchange(text_, {}); }

 private:
  std::string text_;
};

// The arguments as one text, without separators.
template <class... Parts>
std::string text(const Parts&... parts) {
  TextBuilder out;
  (out << ... << parts);
  return out.take();
}

// "a  b c" is a, b and c.
inline std::vector<std::string> words_in(std::string_view text) {
  constexpr std::string_view kBlanks = " \t\n\v\f\r";
  std::vector<std::string> words;
  for (std::size_t at = text.find_first_not_of(kBlanks); at != text.npos;) {
    const std::size_t end = std::min(text.find_first_of(kBlanks, at), text.size());
    words.emplace_back(text.substr(at, end - at));
    at = text.find_first_not_of(kBlanks, end);
  }
  return words;
}

// "S1", "S1 and S2", "S1, S2 and S3"
inline std::string listed(const std::vector<std::string>& all, const char* last = "and") {
  std::string list;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (i > 0) list += i + 1 == all.size() ? text(" ", last, " ") : ", ";
    list += all[i];
  }
  return list;
}

// Escapes control characters as "\n", "\t" or "\x1b", so that foreign text cannot look like lines of our own.
inline std::string one_line(std::string text) {
  const auto is_control = [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; };
  if (std::none_of(text.begin(), text.end(), is_control)) return text;
  static constexpr char kDigits[] = "0123456789abcdef";
  std::string line;
  for (const char c : text) {
    if (!is_control(c)) {
      line += c;
    } else if (c == '\n' || c == '\t') {
      line += c == '\n' ? "\\n" : "\\t";
    } else {
      const auto byte = static_cast<unsigned char>(c);
      line += {'\\', 'x', kDigits[byte >> 4U], kDigits[byte & 15U]};
    }
  }
  return line;
}

}  // namespace raftarium::base
