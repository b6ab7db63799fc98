#include "json/json_view.h"

#include <algorithm>

#include "base/text.h"
#include "json/json_cursor.h"
#include "json/json_number.h"

namespace raftarium::json {

namespace {

// Whether an escape continues with these characters after its backslash.
bool is_escape(std::string_view text) {
  if (text.front() != 'u') return std::string_view("\"\\/bfnrt").contains(text.front());
  return text.size() > 4 && text.substr(1, 4).find_first_not_of("0123456789abcdefABCDEF") == text.npos;
}

// Checks the grammar of RFC 8259. Each skip_ function returns false at a mistake, and leaves the position there.
class Validator {
 public:
  explicit Validator(std::string_view text)
      : begin_(text.data()), at_(begin_), end_(begin_ + text.size()) {}

  std::size_t position() const { return static_cast<std::size_t>(at_ - begin_); }
  const char* expected() const { return expected_; }
  void skip_blanks() {
    while (at_ != end_ && (*at_ == ' ' || *at_ == '\t' || *at_ == '\r' || *at_ == '\n')) ++at_;
  }
  bool take(char c) {
    skip_blanks();
    return take_here(c);
  }

  bool skip_value(int levels_left) {
    skip_blanks();
    if (at_ == end_) return fail("a value");
    if (*at_ == '"') return skip_string();
    if (*at_ == '{' || *at_ == '[')
      return levels_left > 0 ? skip_list(levels_left - 1) : fail("at most 64 levels");
    if (*at_ == '-' || (*at_ >= '0' && *at_ <= '9')) return skip_number();
    return take_word("true") || take_word("false") || take_word("null") || fail("a value");
  }

  bool skip_string() {
    if (!take('"')) return fail("a name in double quotes");
    for (; at_ != end_ && *at_ != '"'; ++at_) {
      if (static_cast<unsigned char>(*at_) < 0x20) return fail("no control character in a string");
      if (*at_ != '\\') continue;
      if (++at_ == end_) break;
      if (!is_escape(rest())) return fail("an escape of JSON");
    }
    return take_here('"') || fail("the end of the string");
  }

 private:
  std::string_view rest() const { return {at_, static_cast<std::size_t>(end_ - at_)}; }
  bool fail(const char* expected) {
    expected_ = expected;
    return false;
  }
  bool take_here(char c) {
    if (at_ == end_ || *at_ != c) return false;
    ++at_;
    return true;
  }
  bool take_word(std::string_view word) {
    if (!rest().starts_with(word)) return false;
    at_ += word.size();
    return true;
  }
  bool skip_digits() {
    const char* const first = at_;
    while (at_ != end_ && *at_ >= '0' && *at_ <= '9') ++at_;
    return at_ != first || fail("a digit");
  }
  bool skip_number() {
    take_here('-');
    if (!take_here('0') && !skip_digits()) return false;
    if (take_here('.') && !skip_digits()) return false;
    if (!take_here('e') && !take_here('E')) return true;
    if (!take_here('+')) take_here('-');
    return skip_digits();
  }
  bool skip_list(int levels_left) {
    const bool is_object = *at_++ == '{';
    const char close = is_object ? '}' : ']';
    if (take(close)) return true;
    do {
      if (is_object && !(skip_string() && (take(':') || fail("a colon")))) return false;
      if (!skip_value(levels_left)) return false;
    } while (take(','));
    return take(close) || fail(is_object ? "a comma or }" : "a comma or ]");
  }

  const char* begin_;
  const char* at_;
  const char* end_;
  const char* expected_ = "";
};

}  // namespace

base::Result<JsonView> JsonView::parse(std::string_view text) {
  Validator validator(text);
  const auto mistake = [&](const char* expected) {
    return base::Error{base::text("column ", validator.position() + 1, ": expected ", expected)};
  };
  validator.skip_blanks();
  const std::size_t from = validator.position();
  if (!validator.skip_value(kMaxJsonLevels)) return mistake(validator.expected());
  const JsonView view(text.substr(from, validator.position() - from));
  validator.skip_blanks();
  if (validator.position() != text.size()) return mistake("the end of the line");
  return view;
}

std::optional<std::int64_t> JsonView::number() const {
  constexpr std::uint64_t kBeyond18Digits = 1'000'000'000'000'000'000;
  if (raw_.empty() || (raw_.front() != '-' && (raw_.front() < '0' || raw_.front() > '9')))
    return std::nullopt;
  const auto part = integer_part(raw_);
  if (!part || part->magnitude >= kBeyond18Digits) return std::nullopt;
  const auto magnitude = static_cast<std::int64_t>(part->magnitude);
  return part->is_negative ? -magnitude : magnitude + (part->has_fraction ? 1 : 0);
}

std::uint64_t JsonView::count() const {
  return static_cast<std::uint64_t>(std::max<std::int64_t>(0, number().value_or(0)));
}

std::string JsonView::text() const {
  if (!is_string()) return is_missing() ? std::string() : std::string(raw_);
  return unescaped(raw_.substr(1, raw_.size() - 2));
}

// Ends when `take` returns false.
template <class Take>
void JsonView::each(const Take& take) const {
  if (!is_object() && !raw_.starts_with('[')) return;
  JsonCursor cursor(raw_);
  cursor.each([&](std::string_view name) { return take(Field{name, JsonView(cursor.take_value().raw)}); });
}

std::vector<JsonView::Field> JsonView::fields() const {
  std::vector<Field> all;
  each([&](const Field& field) {
    all.push_back(field);
    return true;
  });
  return all;
}

JsonView JsonView::operator[](std::string_view name) const {
  JsonView found;
  each([&](const Field& field) {
    if (field.name == name) found = field.value;
    return field.name != name;
  });
  return found;
}

JsonView view_of(std::string_view text) {
  const auto view = JsonView::parse(text);
  return view ? *view : JsonView();
}

}  // namespace raftarium::json
