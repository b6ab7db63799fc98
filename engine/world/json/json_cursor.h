#pragma once
// JsonCursor: walks through JSON once, without checking more than it needs to find each value. It allocates nothing.
// JsonView uses it for text that was checked before. The log reader uses it directly, because log lines may be cut
// off or not quite JSON, and gigabytes of them leave no time for a second pass.

#include <cstddef>
#include <string>
#include <string_view>

namespace raftarium::json {

// The position after the closing quote of the string that begins at `at`, or npos if it is not closed.
std::size_t end_of_quoted(std::string_view text, std::size_t at);
// The position after the array or object that begins at `at`, or npos if it is not closed.
std::size_t end_of_nested(std::string_view text, std::size_t at);
// The content of a string, given without its quotes. Half of a surrogate pair becomes U+FFFD. An unknown escape loses
// its backslash.
std::string unescaped(std::string_view raw);

class JsonCursor {
 public:
  struct Value {
    std::string_view raw;  // as written; a string has its quotes
    bool is_cut = false;   // the text ends before the value does, or a number or word may continue
  };

  // REQUIRES: `text` does not begin with white space.
  explicit JsonCursor(std::string_view text) : rest_(text) {}

  bool done() const { return rest_.empty(); }
  char next() const { return done() ? '\0' : rest_.front(); }

  // Takes the next value, with everything nested in it.
  Value take_value() {
    const char first = next();
    const std::size_t end = first == '"'                   ? end_of_quoted(rest_, 0)
                            : first == '{' || first == '[' ? end_of_nested(rest_, 0)
                                                           : end_of_word();
    return {advance(end), end == rest_.npos};
  }

  // Walks through the object or array at the cursor. Calls `read` at each value with its name as written, without
  // quotes; an item of an array has an empty name. `read` takes the value, by take_value() or each(), or returns
  // false to stop. Returns whether the closing bracket was reached. REQUIRES: next() is '{' or '['.
  template <class Read>
  bool each(const Read& read) {
    const char close = next() == '{' ? '}' : ']';
    advance(1);
    if (take(close)) return true;
    do {
      std::string_view name;
      if (close == '}' && !take_name(name)) return false;
      close_ = close;
      if (!read(name)) return false;
    } while (take(','));
    return take(close);
  }

 private:
  static bool is_white_space(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }
  // Takes `size` bytes, or all if it is npos, and skips the white space after them.
  std::string_view advance(std::size_t size) {
    const std::string_view taken = rest_.substr(0, size);
    rest_.remove_prefix(taken.size());
    while (is_white_space(next())) rest_.remove_prefix(1);
    return taken;
  }
  bool take(char mark) { return next() == mark && !advance(1).empty(); }
  bool take_name(std::string_view& name) {
    if (next() != '"') return false;
    const std::string_view written = advance(end_of_quoted(rest_, 0));
    if (!take(':')) return false;
    name = written.substr(1, written.size() - 2);
    return true;
  }
  std::size_t end_of_word() const {
    for (std::size_t at = 0; at < rest_.size(); ++at) {
      if (rest_[at] == ',' || rest_[at] == close_ || is_white_space(rest_[at])) return at;
    }
    return rest_.npos;
  }

  std::string_view rest_;
  char close_ = '}';  // of the innermost object or array
};

}  // namespace raftarium::json
