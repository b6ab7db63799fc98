#include "logs/lines/as_written.h"

#include <span>
#include <utility>

#include "formats/html.h"
#include "logs/lines/scan.h"

namespace raftarium::logs {

namespace {

constexpr int kMaxEscapes = 3;  // how often a line may have been escaped

std::string without_colours(std::string_view line) {
  std::string text;
  for (std::size_t i = 0; i < line.size(); ++i) {
    if (line[i] != '\x1b') {
      text += line[i];
    } else if (i + 1 < line.size() && line[i + 1] == '[') {
      i = end_of_run(line, i + 2, [](char c) { return is_digit(c) || c == ';' || c == '?'; });
    }
  }
  return text;
}

using Rewrite = std::pair<std::string_view, std::string_view>;

std::string rewritten(std::string_view line, std::span<const Rewrite> rewrites) {
  std::string text;
  while (!line.empty()) {
    const Rewrite* one =
        first_of(rewrites, [&](const Rewrite& known) { return line.starts_with(known.first); });
    text += one != nullptr ? one->second : line.substr(0, 1);
    line.remove_prefix(one != nullptr ? one->first.size() : 1);
  }
  return text;
}

// Blanks that do not break, and characters without width.
constexpr Rewrite kBlanks[] = {
    {"\xc2\xa0", " "}, {"\xe2\x80\xaf", " "}, {"\xe2\x80\x8b", ""}, {"\xef\xbb\xbf", ""}};
// Curly quotes, as word processors insert them.
constexpr Rewrite kBent[] = {{"\xe2\x80\x9c", "\""}, {"\xe2\x80\x9d", "\""}, {"\xe2\x80\x9e", "\""}};
// No program writes them where an object or a value begins.
constexpr std::string_view kBentOpenings[] = {"{\xe2\x80\x9c", "{\xe2\x80\x9e", "=\xe2\x80\x9c",
                                              "=\xe2\x80\x9d", "=\xe2\x80\x9e"};
// Quotes in a text inside another one, as JSON and tables escape them.
constexpr Rewrite kEscaped[] = {{"\\\"", "\""}, {"\\\\", "\\"}};
constexpr Rewrite kDoubled[] = {{"\"\"", "\""}};

}  // namespace

std::string_view as_written(std::string_view line, std::string& held) {
  // Mails add a > to every part of a line that they wrap.
  while (!line.empty() && line[0] == '>') line.remove_prefix(line.size() > 1 && line[1] == ' ' ? 2 : 1);
  const auto hold = [&](std::string text) { line = held = std::move(text); };
  if (line.contains("\x1b")) hold(without_colours(line));
  if (any_of(kBlanks, [&](const Rewrite& one) { return line.contains(one.first); }))
    hold(rewritten(line, kBlanks));
  // If a plain quote is left, the program itself wrote the escapes.
  for (int i = 0; i < kMaxEscapes && line.contains("&") && !line.contains("\""); ++i)
    hold(formats::unescape_html(line));
  // Few lines have any curly quote, but many have = and {.
  const auto has = [&](std::string_view opening) { return line.contains(opening); };
  if (line.contains("\xe2\x80") && any_of(kBentOpenings, has)) hold(rewritten(line, kBent));
  if (line.contains("{\\\"") && !line.contains("{\"")) hold(rewritten(line, kEscaped));
  // The row's other cells have no names, so they are dropped.
  if (const std::size_t cell = line.find("\"{\"\""); cell != kNone)
    hold(rewritten(line.substr(cell + 1), kDoubled));
  return line;
}

}  // namespace raftarium::logs
