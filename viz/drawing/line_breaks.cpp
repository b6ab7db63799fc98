#include "viz/drawing/line_breaks.h"

#include <algorithm>
#include <iterator>

#include "base/writing_systems.h"

namespace raftarium::viz {
namespace {

constexpr std::string_view kUnitsAfterNumbers[] = {"%", "s", "ms"};
constexpr std::string_view kNounsBeforeNumbers[] = {
    "term", "Term", "index", "Index", "entry", "Entry", "Figure", "prevLogIndex", "prevLogTerm"};

bool joins_number(std::string_view before, std::string_view after) {
  if (before.empty() || after.empty()) return false;
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  const auto has = [](const auto& words, std::string_view word) {
    return std::ranges::contains(words, word);
  };
  for (const std::string_view sign : {"=", "<", ">"}) {
    if (after.size() > 2 && after.starts_with(sign) && after[1] == ' ' && is_digit(after[2])) return true;
    if (before.ends_with(sign) && is_digit(after.front())) return true;
  }
  if (is_digit(before.back()))
    return has(kUnitsAfterNumbers, after.substr(0, after.find_first_of(" .,;:)")));
  return is_digit(after.front()) &&
         has(kNounsBeforeNumbers, before.substr(before.find_last_of(" (\n") + 1));
}

}  // namespace

bool may_break_line(std::string_view text, std::size_t at) {
  if (text[at] != ' ') return base::breaks_without_space(text, at);
  return !joins_number(text.substr(0, at), text.substr(at + 1));
}

}  // namespace raftarium::viz
