#include "logs/lines/fields.h"

#include <algorithm>

#include "base/encoding.h"
#include "logs/lines/scan.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMostDepth = 8;

// Returns the position after a list, or after an object that is too deep to be read.
std::size_t end_of_nested(std::string_view text, std::size_t at) {
  std::size_t depth = 0;
  while (at < text.size()) {
    const char c = text[at];
    if (c == '"') {
      at = end_of_quoted(text, at);
      if (at == kNone) return kNone;
      continue;
    }
    if (c == '[' || c == '{') ++depth;
    if ((c == ']' || c == '}') && --depth == 0) return at + 1;
    ++at;
  }
  return kNone;
}

// Turns "2.0" into "2", because some programs write all numbers with a point.
std::string_view whole_number(std::string_view value) {
  const std::size_t point = value.find('.');
  const bool whole = point != kNone && point > 0 && point + 1 < value.size() &&
                     value.find_first_not_of('0', point + 1) == kNone;
  return whole ? value.substr(0, point) : value;
}

}  // namespace

std::size_t end_of_quoted(std::string_view text, std::size_t at) {
  for (std::size_t quote = text.find('"', at + 1); quote != kNone; quote = text.find('"', quote + 1)) {
    std::size_t plain = quote;  // the start of the backslashes before it
    while (plain > at + 1 && text[plain - 1] == '\\') --plain;
    if ((quote - plain) % 2 == 0) return quote + 1;
  }
  return kNone;
}

void append_unit(std::string& text, std::uint64_t unit) {
  base::append_utf8(text, unit >= 0xd800 && unit < 0xe000 ? 0xfffd : static_cast<char32_t>(unit));
}

std::string_view whole_words(std::string_view text) {
  const std::size_t end = text.find_last_of(" \t");
  return end == kNone ? std::string_view() : trimmed(text.substr(0, end));
}

void Fields::clear() {
  all_.clear();
  held_.clear();
}

void Fields::add(std::string_view key, std::string_view value) {
  if (all_.size() < kMost) all_.push_back({key, value});
}

std::string_view Fields::get(std::string_view key) const {
  for (const Field& field : all_) {
    if (field.key == key) return field.value;
  }
  return {};
}

std::string_view Fields::get_inner(std::string_view key) const {
  for (const Field& field : all_) {
    const std::size_t size = field.key.size();
    if (field.key.ends_with(key) && (size == key.size() || field.key[size - key.size() - 1] == '.'))
      return field.value;
  }
  return {};
}

bool Fields::enter(std::string_view outer) {
  std::vector<Field> inner;
  for (const Field& field : all_) {
    const bool in =
        field.key.size() > outer.size() && field.key[outer.size()] == '.' && field.key.starts_with(outer);
    if (in) inner.push_back({field.key.substr(outer.size() + 1), field.value});
  }
  if (inner.empty()) return false;
  all_ = std::move(inner);
  return true;
}

bool Fields::has(std::string_view key) const {
  return any_of(all_, [&](const Field& field) { return field.key == key; });
}

std::string_view Fields::hold(std::string text) { return held_.emplace_back(std::move(text)); }

std::string_view Fields::unescaped(std::string_view raw) {
  if (raw.find('\\') == kNone) return raw;
  std::string text;
  text.reserve(raw.size());
  for (std::size_t i = 0; i < raw.size(); ++i) {
    const std::size_t escape = std::min(raw.substr(0, raw.size() - 1).find('\\', i), raw.size());
    text.append(raw, i, escape - i);
    i = escape;
    if (i == raw.size()) break;
    const char c = raw[++i];
    if (const auto code = c == 'u' && i + 4 < raw.size() ? hex_in(raw.substr(i + 1, 4)) : std::nullopt) {
      i += 4;
      append_unit(text, *code);
    } else {
      text += c == 'n' ? '\n' : c == 't' ? '\t' : c == 'r' ? '\r' : c;
    }
  }
  return hold(std::move(text));
}

std::size_t Fields::read_object(std::string_view text, std::size_t at, std::string_view outer,
                                std::size_t depth) {
  at = past_blanks(text, at + 1);
  if (at < text.size() && text[at] == '}') return at + 1;
  while (at < text.size()) {
    if (text[at] != '"') return kNone;
    const std::size_t key_end = end_of_quoted(text, at);
    if (key_end == kNone) return break_off();
    std::string_view key = unescaped(text.substr(at + 1, key_end - at - 2));
    if (!outer.empty()) key = hold(std::string(outer) + '.' + std::string(key));
    at = past_blanks(text, key_end);
    if (at >= text.size()) return break_off();
    if (text[at] != ':') return kNone;
    at = past_blanks(text, at + 1);
    if (at >= text.size()) return break_off();
    const std::size_t from = at;
    if (text[at] == '"') {
      at = end_of_quoted(text, at);
      if (at == kNone) {
        // An object inside the text was cut too, and is read in the same way later.
        const std::string_view begun = unescaped(text.substr(from + 1));
        add(key, begun.substr(0, 1) == "{" ? begun : whole_words(begun));
        return break_off();
      }
      add(key, unescaped(text.substr(from + 1, at - from - 2)));
    } else if (text[at] == '{' && depth < kMostDepth) {
      at = read_object(text, at, key, depth + 1);
      if (at == kNone) return kNone;
    } else if (text[at] == '{' || text[at] == '[') {
      at = end_of_nested(text, at);
      if (at == kNone) return break_off();
      add(key, text.substr(from, at - from));
    } else {
      while (at < text.size() && text[at] != ',' && text[at] != '}' && !is_blank(text[at])) ++at;
      if (at >= text.size()) return break_off();
      const std::string_view value = whole_number(text.substr(from, at - from));
      if (value != "null") add(key, value);
    }
    at = past_blanks(text, at);
    if (at >= text.size()) return break_off();
    if (text[at] == '}') return at + 1;
    if (text[at] != ',') return kNone;
    at = past_blanks(text, at + 1);
  }
  return break_off();
}

std::size_t Fields::read_json(std::string_view text) {
  if (text.empty() || text[0] != '{') return 0;
  const std::size_t before = all_.size();
  const std::size_t end = read_object(text, 0, {}, 0);
  if (end != kNone) return end;
  all_.resize(before);
  return 0;
}

bool Fields::read_cut_json(std::string_view text) {
  if (text.size() < 2 || text[0] != '{' || text[1] != '"') return false;
  const std::size_t before = all_.size();
  breaks_off_ = false;
  if (read_object(text, 0, {}, 0) == kNone && breaks_off_ && all_.size() > before) return true;
  all_.resize(before);
  return false;
}

void Fields::read_pairs(std::string_view text) {
  std::size_t at = 0;
  while (at < text.size()) {
    at = past_blanks(text, at);
    const std::size_t equals = text.find('=', at);
    if (equals == kNone) return;
    // Text between two pairs belongs to neither of them.
    const std::size_t blank = text.rfind(' ', equals);
    const std::size_t from = blank == kNone || blank < at ? at : blank + 1;
    const std::string_view key = text.substr(from, equals - from);
    at = equals + 1;
    // hclog writes a value of several lines below its key, with a bar before each line.
    if (text.substr(past_blanks(text, at), 2) == "| ")
      return add(key, text.substr(past_blanks(text, at) + 2));
    if (at < text.size() && text[at] == '"') {
      const std::size_t end = end_of_quoted(text, at);
      if (end == kNone) {
        add(key, text.substr(at + 1));
        return;
      }
      add(key, unescaped(text.substr(at + 1, end - at - 2)));
      at = end;
      continue;
    }
    std::size_t end =
        at < text.size() && (text[at] == '[' || text[at] == '{') ? end_of_nested(text, at) : kNone;
    if (end == kNone) end = std::min(text.find(' ', at), text.size());
    add(key, text.substr(at, end - at));
    at = end;
  }
}

void Fields::read_brackets(std::string_view text) {
  const auto plain = [&](std::string_view word) {
    const bool quoted = word.size() >= 2 && word.front() == '"' && word.back() == '"';
    return quoted ? unescaped(word.substr(1, word.size() - 2)) : word;
  };
  std::size_t at = 0;
  while ((at = text.find('[', at)) != kNone) {
    const std::size_t from = ++at;
    std::size_t equals = kNone;
    while (at < text.size() && text[at] != ']') {
      if (text[at] == '"') {
        at = end_of_quoted(text, at);
        if (at == kNone) return;
        continue;
      }
      if (text[at] == '=' && equals == kNone) equals = at;
      ++at;
    }
    if (at >= text.size()) return;
    if (equals != kNone) {
      add(plain(text.substr(from, equals - from)), plain(text.substr(equals + 1, at - equals - 1)));
    }
  }
}

}  // namespace raftarium::logs
