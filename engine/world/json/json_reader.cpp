#include "json/json_reader.h"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "base/text.h"
#include "json/json_cursor.h"
#include "json/json_number.h"
#include "json/json_path.h"

namespace raftarium::json {
namespace {

using Json = nlohmann::json;

// An integer however it is written, such as 1.5e3, if it fits into 64 bits.
Json exact_number(std::string_view written, Json::number_float_t rounded) {
  const auto part = integer_part(written);
  if (!part || part->has_fraction) return rounded;
  if (!part->is_negative) return part->magnitude;
  if (part->magnitude > std::uint64_t{1} << 63U) return rounded;
  return static_cast<std::int64_t>(0 - part->magnitude);
}

// The word, number or character at the start of `rest`, for a message.
std::string token_in_words(std::string_view rest) {
  constexpr std::size_t kMaxWord = 40;
  const base::Character first = base::character_at(rest, 0);
  if (first.bytes == 0) return "the end";
  if (first.code == '"') return "a quote (\")";
  if (first.code <= ' ' || first.code > '~') {
    std::string code = base::hex(first.code).substr(first.code > 0xffff ? 11 : 12);
    for (char& c : code) c = static_cast<char>(std::toupper(c));
    return base::text('"', rest.substr(0, first.bytes), "\" (U+", code, ')');
  }
  std::size_t end = 0;
  const auto is_part = [](char c) { return c == '.' || (c > 0 && std::isalnum(c) != 0); };
  while (end < std::min(rest.size(), kMaxWord) && is_part(rest[end])) ++end;
  return base::text('"', rest.substr(0, std::max<std::size_t>(end, 1)), '"');
}

// Receives the parser's events. These have no positions, so it follows them through the text.
class TreeBuilder {
 public:
  TreeBuilder(std::string_view text, Json& root, JsonPlaces& places)
      : text_(text), root_(root), places_(places) {}

  std::optional<SyntaxError> read() {
    // The parser takes a zero byte for the end of the text.
    if (Json::sax_parse(text_.data(), text_.data() + text_.size(), this) && skip_spaces() != text_.size())
      explain(at_);
    return std::move(error_);
  }

  // The interface of nlohmann::json_sax.
  bool null() { return add_word(nullptr); }
  bool boolean(bool value) { return add_word(value); }
  bool number_integer(std::int64_t value) { return add_word(value); }
  bool number_unsigned(std::uint64_t value) { return add_word(value); }
  bool number_float(Json::number_float_t value, const std::string& /*written*/) {
    return add_word(exact_number(word_at(next_token()), value));
  }
  bool string(std::string& value) {
    const std::size_t begin = next_token();
    return add(std::move(value), begin, end_of_quoted(text_, begin));
  }
  static bool binary(Json::binary_t& /*value*/) { return false; }
  bool start_object(std::size_t /*size*/) { return open(Json::object()); }
  bool start_array(std::size_t /*size*/) { return open(Json::array()); }
  bool end_object() { return close(); }
  bool end_array() { return close(); }
  bool key(std::string& name) {
    const std::size_t begin = next_token();
    at_ = end_of_quoted(text_, begin);
    const Container& object = open_.back();
    begin_step(name, begin);
    if (object.value->contains(name)) return fail(begin, path() + ": this field is there twice");
    field_ = &(*object.value)[std::move(name)];
    return true;
  }
  bool parse_error(std::size_t bytes_read, const std::string& /*token*/, const Json::exception& error) {
    constexpr int kNumberOverflow = 406;
    if (error.id != kNumberOverflow) return explain(bytes_read - 1);
    const std::size_t begin = next_token();
    return fail(begin, base::text("expected a smaller number, got ", base::beginning(word_at(begin), 40)));
  }

 private:
  struct Container {
    Json* value;
    std::size_t begin;
    std::string step{};  // to its last field or element
  };

  void begin_step(std::string step, std::size_t begin) {
    place_ = &places_[place_key(open_.back().begin, step)];
    place_->name = begin;
    open_.back().step = std::move(step);
  }
  // The path of the last name or value, for a message.
  std::string path() const {
    std::string all;
    for (const Container& one : open_)
      all += (all.empty() || one.value->is_array() ? "" : ".") + abbreviated_name(one.step);
    return all;
  }

  char peek() const { return at_ < text_.size() ? text_[at_] : '\0'; }
  std::size_t skip_spaces() {
    return at_ = std::min(text_.find_first_not_of(" \t\r\n", at_), text_.size());
  }
  std::size_t next_token() const { return text_.find_first_not_of(" \t\r\n,:", at_); }
  // A number, true, false or null.
  std::string_view word_at(std::size_t begin) const {
    const char first = text_[begin];
    if (first >= 'a') return text_.substr(begin, first == 'f' ? 5 : 4);
    std::size_t end = first == '-' ? begin + 1 : begin;
    const auto take = [&](std::string_view one_of) {
      const bool is_next = end < text_.size() && one_of.contains(text_[end]);
      end += is_next ? 1 : 0;
      return is_next;
    };
    const auto take_digits = [&] {
      end = std::min(text_.find_first_not_of("0123456789", end), text_.size());
    };
    if (!take("0")) take_digits();
    if (take(".")) take_digits();
    if (take("eE")) {
      take("+-");
      take_digits();
    }
    return text_.substr(begin, end - begin);
  }
  bool fail(std::size_t offset, std::string what) {
    error_ = SyntaxError{offset, std::move(what)};
    return false;
  }

  bool add(Json value, std::size_t begin, std::size_t end) {
    if (++values_ > kMaxJsonValues)
      return fail(begin, base::text("expected at most ", kMaxJsonValues, " values"));
    at_ = end;
    last_ = std::exchange(field_, nullptr);
    if (open_.empty()) {
      last_ = &root_;
      place_ = &places_[""];
      place_->name = begin;
    } else if (last_ == nullptr) {
      begin_step(base::text('[', open_.back().value->size(), ']'), begin);
      last_ = &open_.back().value->emplace_back();
    }
    place_->value = begin;
    *last_ = std::move(value);
    return true;
  }
  bool add_word(Json value) {
    const std::size_t begin = next_token();
    return add(std::move(value), begin, begin + word_at(begin).size());
  }
  bool open(Json empty) {
    const std::size_t begin = next_token();
    if (open_.size() == kMaxJsonDepth)
      return fail(begin, base::text("expected a nesting of at most ", kMaxJsonDepth, " levels"));
    if (!add(std::move(empty), begin, begin + 1)) return false;
    open_.push_back({last_, begin});
    return true;
  }
  bool close() {
    at_ = skip_spaces() + 1;
    open_.pop_back();
    return true;
  }

  // The parser's own messages name its tokens and not what the writer has to do. `stop`: the last byte that it read.
  bool explain(std::size_t stop) {
    if (skip_spaces() == text_.size() && open_.empty())
      return fail(at_, "expected JSON, got an empty text");
    if (open_.empty())
      return unexpected(values_ > 0 ? "the end of the text" : "JSON, which begins with \"{\"");
    const Container& container = open_.back();
    const bool is_object = container.value->is_object();
    const char closing = is_object ? '}' : ']';
    if (field_ != nullptr || !container.value->empty()) {
      const char separator = field_ != nullptr ? ':' : ',';
      if (peek() != separator)
        return unexpected(field_ != nullptr ? "\":\"" : base::text("\",\" or \"", closing, '"'));
      const std::size_t comma = at_++;
      skip_spaces();
      if (separator == ',' && peek() == closing)
        return fail(comma, base::text("expected no comma before the closing \"", closing, '"'));
    }
    if (peek() != '"')
      return unexpected(is_object && field_ == nullptr ? "a name in double quotes"
                                                       : "a value, such as 5, true or \"a string\"");
    if (stop >= text_.size())
      return fail(at_, "this string is never closed: expected a quote (\"), got the end of the text");
    if (text_[stop] == '\n' || text_[stop] == '\r')
      return fail(at_, "this string is never closed: expected a quote (\") before the end of the line");
    if (static_cast<unsigned char>(text_[stop]) < ' ')
      return fail(stop,
                  "expected an escape such as \\t in a string, got " + token_in_words(text_.substr(stop)));
    const std::size_t escape = text_.rfind('\\', stop - 1);
    const std::string_view got =
        text_.substr(escape, stop - escape + base::character_at(text_, stop).bytes);
    return fail(escape, base::text(R"(expected an escape such as \\ or \u00e9 in a string, got )", got));
  }

  bool unexpected(const std::string& expected) {
    constexpr std::u32string_view kOtherQuotes = U"'`‘’“”„«»";
    const std::string_view rest = text_.substr(at_);
    if (rest.empty() && field_ != nullptr)
      return fail(at_, "expected " + expected + ", got the end of the text");
    if (rest.empty() && !open_.empty()) {
      const Container& container = open_.back();
      return fail(container.begin, container.value->is_object()
                                       ? R"(this "{" is never closed: expected "}")"
                                       : R"(this "[" is never closed: expected "]")");
    }
    if (rest.starts_with('#') || rest.starts_with("//") || rest.starts_with("/*"))
      return fail(at_, "JSON has no comments: remove this one");
    const bool is_quote = kOtherQuotes.contains(base::character_at(rest, 0).code);
    return fail(at_, base::text("expected ", is_quote ? "straight double quotes (\")" : expected, ", got ",
                                token_in_words(rest)));
  }

  std::string_view text_;
  Json& root_;
  JsonPlaces& places_;
  std::size_t at_ = 0;  // after the last token
  std::size_t values_ = 0;
  std::vector<Container> open_;
  JsonPlace* place_ = nullptr;  // of the last name or value
  Json* field_ = nullptr;       // whose name has been read, but not its value
  Json* last_ = nullptr;        // the last value
  std::optional<SyntaxError> error_;
};

}  // namespace

std::optional<SyntaxError> read_json(std::string_view text, Json& root, JsonPlaces& places) {
  return TreeBuilder(text, root, places).read();
}

}  // namespace raftarium::json
