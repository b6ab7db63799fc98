#include "cluster/http_text.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <ranges>

namespace cluster {

namespace {

constexpr std::size_t kUsualHeaders = 8;

}  // namespace

const std::string* Fields::find(std::string_view name) const {
  const auto at = std::ranges::find_if(*this | std::views::reverse,
                                       [&](const auto& field) { return field.first == name; });
  return at == rend() ? nullptr : &at->second;
}

std::vector<std::string> Fields::elements(std::string_view name) const {
  std::vector<std::string> all;
  for (const auto& [its, value] : *this) {
    if (its != name) continue;
    for (std::string_view rest = value; !rest.empty();) {
      if (const std::string_view element = trimmed(until(rest, ",")); !element.empty())
        all.push_back(lower(element));
    }
  }
  return all;
}

bool Fields::lists(std::string_view name, std::string_view word) const {
  const std::vector<std::string> all = elements(name);
  return std::ranges::contains(all, word);
}

std::string lower(std::string_view text) {
  std::string out(text);
  std::ranges::transform(out, out.begin(),
                         [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  return out;
}

std::string excerpt(std::string_view text) {
  constexpr std::size_t kMaxBytes = 100;
  return std::string(text.substr(0, kMaxBytes)) + (text.size() > kMaxBytes ? "..." : "");
}

std::optional<std::string> decoded(std::string_view text) {
  std::string out = raftarium::base::unescape_bytes(text, '%');
  // Each valid escape shortens the text by two bytes.
  const auto signs = static_cast<std::size_t>(std::ranges::count(text, '%'));
  if (out.size() + 2 * signs != text.size()) return std::nullopt;
  return out;
}

std::string encoded(std::string_view text) {
  std::string out;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x80 && std::isalnum(byte) != 0) {
      out += c;
    } else {
      out += raftarium::base::percent_escape(byte);
    }
  }
  return out;
}

std::string_view until(std::string_view& text, std::string_view mark) {
  const std::size_t at = std::min(text.find(mark), text.size());
  const std::string_view before = text.substr(0, at);
  text.remove_prefix(std::min(text.size(), at + mark.size()));
  return before;
}

std::string_view next_line(std::string_view& text) {
  std::string_view line = until(text, "\n");
  if (line.ends_with('\r')) line.remove_suffix(1);
  return line;
}

std::size_t head_size(std::string_view bytes, std::size_t known) {
  std::size_t at = known - std::min<std::size_t>(known, 2);
  while ((at = bytes.find('\n', at)) != std::string_view::npos) {
    const std::string_view rest = bytes.substr(++at);
    if (rest.starts_with('\n')) return at + 1;
    if (rest.starts_with("\r\n")) return at + 2;
  }
  return 0;
}

Fields read_headers(std::string_view lines) {
  Fields headers;
  headers.reserve(kUsualHeaders);
  for (std::string_view line = next_line(lines); !line.empty(); line = next_line(lines)) {
    std::string name = lower(until(line, ":"));
    headers.emplace_back(std::move(name), trimmed(line));
  }
  return headers;
}

std::optional<std::size_t> body_size(const Fields& headers, std::size_t most) {
  if (!headers.elements("transfer-encoding").empty()) return std::nullopt;
  const std::string* length = headers.find("content-length");
  if (length == nullptr || length->empty()) return 0;
  if (length->size() > 9 || length->find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  std::size_t size = 0;
  std::from_chars(length->data(), length->data() + length->size(), size);
  return size <= most ? std::optional(size) : std::nullopt;
}

}  // namespace cluster
