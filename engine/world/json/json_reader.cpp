#include "json/json_reader.h"

#include <algorithm>
#include <array>
#include <utility>

#include "base/encoding.h"

namespace raftarium::json {

namespace {

// Characters that look like a space, or are invisible, but are not allowed between JSON's tokens.
bool is_odd_space(char32_t code) {
  return code == 0xa0 || code == 0x85 || code == 0xfeff || code == 0x3000 || code == 0x2028 ||
         code == 0x2029 || code == 0x202f || code == 0x205f || code == 0x2060 ||
         (code >= 0x2000 && code <= 0x200d) || code == '\f' || code == '\v';
}

std::string code_of(char32_t code) {
  const std::string digits = base::hex(code);
  std::string text = "U+" + digits.substr(code > 0xffff ? 11 : 12);
  std::transform(text.begin(), text.end(), text.begin(),
                 [](char c) { return c >= 'a' && c <= 'f' ? static_cast<char>(c - 'a' + 'A') : c; });
  return text;
}

}  // namespace

bool JsonReader::take(std::string_view word) {
  if (text_.substr(at_, word.size()) != word) return false;
  at_ += word.size();
  return true;
}

void JsonReader::lose(std::size_t offset, const std::string& what) {
  note(offset, what);
  lost_ = true;
  const std::size_t end = std::min(text_.find_first_of("\r\n", std::max(at_, offset)), text_.size());
  quiet_until_ = std::min(text_.find_first_not_of(" \t\r\n", end), text_.size()) + 1;
}

void JsonReader::stop(std::size_t offset, const std::string& what) {
  note(offset, what);
  lost_ = true;
  at_ = text_.size();
}

// The word, number or character at `offset`, for a message.
std::string JsonReader::shown(std::size_t offset) const {
  const base::Character c = base::character_at(text_, offset);
  if (c.bytes == 0) return "the end";
  std::size_t end = offset + c.bytes;
  if (is_one_of(kJsonLetters, text_[offset]) || is_one_of(kJsonDigits, text_[offset])) {
    while (end < text_.size() && end - offset < 40 &&
           (is_one_of(kJsonLetters, text_[end]) || is_one_of(kJsonDigits, text_[end])))
      ++end;
  }
  const std::string text(text_.substr(offset, end - offset));
  const bool plain = c.code > 0x20 && c.code < 0x7f;
  if (text == "\"") return "a quote (\")";
  return plain ? "\"" + text + "\"" : "\"" + text + "\" (" + code_of(c.code) + ")";
}

std::size_t JsonReader::end_of_line() const {
  return std::min(text_.find_first_of("\r\n", at_), text_.size());
}

void JsonReader::skip() {
  while (!at_end()) {
    if (is_one_of(" \t\r\n", peek())) {
      ++at_;
    } else if (!skip_comment() && !skip_odd_space()) {
      return;
    }
  }
}

bool JsonReader::skip_comment() {
  const std::size_t start = at_;
  if (peek() == '#' || (peek() == '/' && peek(1) == '/')) {
    at_ = end_of_line();
  } else if (peek() == '/' && peek(1) == '*') {
    const std::size_t end = text_.find("*/", at_ + 2);
    if (end == std::string_view::npos) {
      stop(at_, "this comment is never closed, and JSON has none");
      return true;
    }
    at_ = end + 2;
  } else {
    return false;
  }
  note(start, "JSON has no comments: remove this one");
  return true;
}

bool JsonReader::skip_odd_space() {
  const std::size_t start = at_;
  std::size_t many = 0;
  for (base::Character c = base::character_at(text_, at_); c.bytes > 0 && is_odd_space(c.code); ++many) {
    at_ += c.bytes;
    c = base::character_at(text_, at_);
  }
  if (many == 0) return false;
  note(start, "expected a plain space, got " + code_of(base::character_at(text_, start).code));
  return true;
}

nlohmann::json JsonReader::document() {
  skip();
  if (at_end()) {
    lose(at_, "expected JSON, got an empty text");
    return {};
  }
  const std::string_view token = bare();
  const bool begins = is_one_of("{[\"-", peek()) || is_one_of(kJsonDigits, peek()) || token == "true" ||
                      token == "false" || token == "null";
  if (!begins) {
    const std::size_t brace = text_.find('{', at_);
    note(at_, "expected \"{\", with which the JSON begins, got " + shown(at_));
    if (brace == std::string_view::npos) {
      lost_ = true;
      return {};
    }
    at_ = brace;
  }
  Json root = value("", false);
  skip();
  if (!at_end() && !lost_) {
    note(at_, peek() == '{' ? "a second JSON object begins here, expected one"
                            : "expected the end of the text, got " + shown(at_));
  }
  return root;
}

nlohmann::json JsonReader::value(const std::string& path, bool in_object) {
  skip();
  if (++values_ > kMaxJsonValues) {
    stop(at_, "expected at most " + std::to_string(kMaxJsonValues) + " values");
    return {};
  }
  JsonPlace& place = places_[path];
  place.value = at_;
  if (!in_object) place.name = at_;
  if (peek() == '{' || peek() == '[') {
    if (depth_ == kMaxJsonDepth) {
      stop(at_, "expected a nesting of at most " + std::to_string(kMaxJsonDepth) + " levels");
      return {};
    }
    ++depth_;
    Json inside = peek() == '{' ? object(path) : array(path);
    --depth_;
    return inside;
  }
  if (peek() == '"') return text();
  if (is_quote()) return text_in_odd_quotes();
  if (is_one_of("+-.", peek()) || is_one_of(kJsonDigits, peek())) return number(in_object);
  if (!bare().empty() || peek() == '~') return word();
  const std::size_t start = at_;
  const std::string got = shown(start);
  // A separator or closing bracket also belongs to the object or array around the value.
  if (!is_one_of(",]}", peek())) at_ = std::min(text_.find_first_of(",]}\r\n", at_), text_.size());
  lose(start, "expected a value, got " + got);
  return {};
}

bool JsonReader::next_in(Row& row) {
  while (true) {
    skip();
    if (at_end()) {
      unclosed(row);
      return false;
    }
    const char c = peek();
    if (c == '}' || c == ']') {
      if (c == row.close) {
        if (row.comma != std::string_view::npos) {
          note(row.comma, std::string("expected no comma before the closing \"") + c + "\"");
        }
        look_at_indentation(row);
        ++at_;
        return false;
      }
      lose(at_, std::string("expected \"") + row.close + "\" for the \"" + text_[row.open] + "\" of " +
                    describe(given_.place(row.open)) + ", got " + shown(at_));
      // Either this bracket closes an outer object or array, or it is superfluous.
      const bool closes_another = std::find(closing_.begin(), closing_.end() - 1, c) != closing_.end() - 1;
      if (closes_another) return false;
      ++at_;
      continue;
    }
    if (c == ',' || c == ';') {
      if (c == ';') note(at_, "expected \",\", got \";\"");
      if (!row.after_value)
        note(at_, row.comma == std::string_view::npos ? "expected no comma here"
                                                      : "expected one comma, got two");
      row.after_value = false;
      row.comma = at_++;
      continue;
    }
    if (row.after_value) {
      const std::size_t line = given_.place(text_.find_last_not_of(" \t\r\n", at_ - 1)).line;
      const bool same = line == given_.place(at_).line;
      note(at_, "expected \",\"" + (same ? "" : " at the end of line " + std::to_string(line)) + ", got " +
                    shown(at_));
    }
    row.after_value = true;
    row.comma = std::string_view::npos;
    return true;
  }
}

void JsonReader::unclosed(const Row& row) {
  if (lost_) return;
  const std::size_t open = suspect_ == std::string_view::npos ? row.open : suspect_;
  lose(open, std::string("this \"") + text_[open] + "\" is never closed: expected \"" +
                 (text_[open] == '{' ? '}' : ']') + "\"");
}

// Finds a bracket that is probably not closed: the next closing bracket begins a line that is indented less.
void JsonReader::look_at_indentation(const Row& row) {
  const auto line_of = [&](std::size_t offset) {
    const std::size_t end = offset == 0 ? std::string_view::npos : text_.find_last_of("\r\n", offset - 1);
    return end == std::string_view::npos ? 0 : end + 1;
  };
  // Check this first. A whole file may be on one line, which must not be searched for every bracket.
  const std::size_t before = at_ == 0 ? std::string_view::npos : text_.find_last_not_of(" \t", at_ - 1);
  const bool begins_line = before != std::string_view::npos && is_one_of("\r\n", text_[before]);
  if (suspect_ != std::string_view::npos || !begins_line || before < row.open) return;
  const std::size_t opened_line = line_of(row.open);
  const std::size_t indent = text_.find_first_not_of(" \t", opened_line) - opened_line;
  if (indent > at_ - (before + 1)) suspect_ = row.open;
}

nlohmann::json JsonReader::object(const std::string& path) {
  Json all = Json::object();
  Row row{at_++, '}'};
  closing_.push_back(row.close);
  while (next_in(row)) {
    const std::size_t start = at_;
    const std::string field = name();
    if (at_ == start) {
      lose(start, "expected the name of a field, got " + shown(start));
      at_ = std::min(text_.find_first_of(",]}\r\n", at_), text_.size());
      continue;
    }
    skip();
    if (!take(":")) {
      if (peek() == '=') {
        note(at_, "expected \":\", got \"=\"");
        at_ += text_.substr(at_, 2) == "=>" ? 2 : 1;
      } else {
        lose(at_, "expected \":\" and a value after the name \"" + std::string(base::beginning(field, 40)) +
                      "\", got " + shown(at_));
        if (is_one_of(",]}", peek()) || at_end()) continue;
      }
    }
    std::string inside = path;
    if (!path.empty()) inside += '.';
    inside += field;
    if (all.contains(field)) {
      note(start, inside + ": this field is there twice");
      JsonPlaces forgotten;
      std::swap(forgotten, places_);
      value(inside, true);
      std::swap(forgotten, places_);
      continue;
    }
    places_[inside].name = start;
    all[field] = value(inside, true);
  }
  closing_.pop_back();
  return all;
}

nlohmann::json JsonReader::array(const std::string& path) {
  Json all = Json::array();
  Row row{at_++, ']'};
  closing_.push_back(row.close);
  while (next_in(row)) {
    const std::size_t start = at_;
    all.push_back(value(path + "[" + std::to_string(all.size()) + "]", false));
    if (at_ == start) ++at_;  // this character cannot begin a value
  }
  closing_.pop_back();
  return all;
}

}  // namespace raftarium::json
