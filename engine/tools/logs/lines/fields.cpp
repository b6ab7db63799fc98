#include "logs/lines/fields.h"

#include <algorithm>

#include "base/encoding.h"

namespace raftarium::logs {

namespace {

constexpr std::size_t kMaxDepth = 8;
constexpr std::size_t kMaxOuterBytes = 256;  // each field of an object repeats the object's name

// Turns "2.0" into "2", because some programs write all numbers with a point.
std::string_view whole_number(std::string_view value) {
  const std::size_t point = value.find('.');
  const bool whole = point != kNone && point > 0 && point + 1 < value.size() &&
                     value.find_first_not_of('0', point + 1) == kNone;
  return whole ? value.substr(0, point) : value;
}

}  // namespace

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

std::string_view Fields::get_inner(std::initializer_list<std::string_view> keys) const {
  for (const std::string_view key : keys) {
    const Field* field = first_of(all_, [&](const Field& one) {
      const std::size_t size = one.key.size();
      return one.key.ends_with(key) && (size == key.size() || one.key[size - key.size() - 1] == '.');
    });
    if (field != nullptr && !field->value.empty()) return field->value;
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

std::string_view Fields::unescaped(std::string_view raw) {
  return raw.contains('\\') ? hold(json::unescaped(raw)) : raw;
}

std::string_view Fields::unquoted(std::string_view raw) {
  const bool is_quoted = raw.size() >= 2 && raw.front() == '"' && raw.back() == '"';
  return is_quoted ? unescaped(raw.substr(1, raw.size() - 2)) : raw;
}

// Returns false at a mistake. If the object was cut off, the cursor is then at its end.
bool Fields::read_object(json::JsonCursor& cursor, std::string_view outer, std::size_t depth) {
  return cursor.each([&](std::string_view name) {
    std::string_view key = unescaped(name);
    if (!outer.empty())
      key = hold(std::string(base::beginning(outer, kMaxOuterBytes)) + '.' + std::string(key));
    return read_value(cursor, key, depth);
  });
}

bool Fields::read_value(json::JsonCursor& cursor, std::string_view key, std::size_t depth) {
  const char first = cursor.next();
  if (first == '{' && depth < kMaxDepth) return read_object(cursor, key, depth + 1);
  const auto [value, is_cut] = cursor.take_value();
  const bool is_word = !is_one_of(first, '"', '{', '[');
  if (!is_cut && value != "null") add(key, is_word ? whole_number(value) : unquoted(value));
  if (is_cut && first == '"') {
    // An object inside the text was cut too, and is read in the same way later.
    const std::string_view begun = unescaped(value.substr(1));
    add(key, begun.starts_with('{') ? begun : whole_words(begun));
  }
  return !is_cut;
}

bool Fields::read_json(std::string_view text) {
  const std::size_t before = all_.size();
  if (json::JsonCursor cursor(text); cursor.next() == '{' && read_object(cursor, {}, 0)) return true;
  all_.resize(before);
  return false;
}

bool Fields::read_cut_json(std::string_view text) {
  const std::size_t before = all_.size();
  json::JsonCursor cursor(text);
  if (text.starts_with("{\"") && !read_object(cursor, {}, 0) && cursor.done() && all_.size() > before)
    return true;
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
    const char first = at < text.size() ? text[at] : ' ';
    std::size_t end = first == '"'                 ? json::end_of_quoted(text, at)
                      : is_one_of(first, '[', '{') ? json::end_of_nested(text, at)
                                                   : kNone;
    if (end == kNone && first == '"') return add(key, text.substr(at + 1));
    if (end == kNone) end = std::min(text.find(' ', at), text.size());
    add(key, unquoted(text.substr(at, end - at)));
    at = end;
  }
}

void Fields::read_brackets(std::string_view text) {
  for (std::size_t at = text.find('['); at != kNone; at = text.find('[', at)) {
    const std::size_t from = ++at;
    std::size_t equals = kNone;
    for (; at < text.size() && text[at] != ']';
         at = text[at] == '"' ? json::end_of_quoted(text, at) : at + 1) {
      if (text[at] == '=' && equals == kNone) equals = at;
    }
    if (at < text.size() && equals != kNone)
      add(unquoted(text.substr(from, equals - from)), unquoted(text.substr(equals + 1, at - equals - 1)));
  }
}

}  // namespace raftarium::logs
