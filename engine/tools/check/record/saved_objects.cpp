#include "check/record/saved_objects.h"

#include <algorithm>

#include "base/strings.h"

namespace raftarium::check {

std::optional<std::string_view> SavedObjects::next() {
  skip_filler();
  if (at_ == text_.size()) return std::nullopt;
  begin_ = at_;
  at_ = text_[at_] == '{' ? end_of_object() : end_of_line();
  const std::string_view object = text_.substr(begin_, at_ - begin_);
  if (!object.contains('\n')) return object;
  // JSON has no line breaks inside strings, so each of these and the indentation after it is only layout.
  joined_.clear();
  bool is_indentation = false;
  for (const char c : object) {
    is_indentation = c == '\n' || c == '\r' || (is_indentation && (c == ' ' || c == '\t'));
    if (!is_indentation) joined_ += c;
  }
  return joined_;
}

std::size_t SavedObjects::line() const {
  std::size_t line = 1;
  for (std::size_t i = 0; i < begin_; ++i) {
    if (text_[i] == '\n' || (text_[i] == '\r' && text_[i + 1] != '\n')) ++line;
  }
  return line;
}

void SavedObjects::skip_filler() {
  // `copy` on Windows appends Ctrl+Z, and a file system may append zeros after a crash.
  constexpr std::string_view kBlanks(" \t\r\n\x1a\0", 6);
  while (true) {
    at_ = std::min(text_.find_first_not_of(kBlanks, at_), text_.size());
    if (text_.substr(at_).starts_with(base::kByteOrderMark)) {
      at_ += base::kByteOrderMark.size();
    } else if (text_.substr(at_).starts_with("```")) {
      at_ = end_of_line();
    } else {
      return;
    }
  }
}

std::size_t SavedObjects::end_of_line() const {
  return std::min(text_.find_first_of("\r\n", at_), text_.size());
}

// An object that is cut short ends with its line, or before the next line that begins an object.
std::size_t SavedObjects::end_of_object() const {
  std::size_t depth = 0;
  bool in_string = false;
  for (std::size_t i = at_; i < text_.size(); ++i) {
    const char c = text_[i];
    if (c == '\n' && (in_string || text_.substr(i + 1).starts_with("{\""))) return i;
    if (in_string && c == '\\') ++i;
    if (c == '"') in_string = !in_string;
    if (in_string) continue;
    if (c == '{') ++depth;
    if (c == '}' && --depth == 0) return i + 1;
  }
  return text_.size();
}

}  // namespace raftarium::check
