#pragma once
// The tokens of a table's text, and the few words that have a meaning. A table's shape comes from its structure. Words
// say what structure cannot, such as "crashed", and break ties.

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace raftarium::tables::reader {

using Texts = std::vector<std::string>;

inline constexpr std::string_view kOpeningBrackets = "([{<";
inline constexpr std::string_view kClosingBrackets = ")]}>";
inline constexpr std::string_view kDigits = "0123456789";

enum class Meaning : unsigned char {
  None,
  Server,
  Role,
  Log,
  Term,
  Index,
  Command,
  Variable,
  Caption,
  Crashed,
  Empty,
  Gap,
  Filler
};
// Of a word, or of a heading such as "Current term".
Meaning meaning_of(std::string_view words);
bool means(std::string_view words, std::initializer_list<Meaning> any);
// `words` is a list in lower case, such as " last index ".
bool is_among(std::string_view words, std::string_view word);
// Whether a word of the text is among them. "lastIndex" has two words.
bool mentions(std::string_view text, std::string_view words);
// Whether the text names the leader although `role` is another role, or the reverse.
bool has_other_role(std::string_view text, std::string_view role);
// nextIndex or matchIndex, which may have a number for each server.
bool names_progress(std::string_view word);
// After "lastIncludedIndex=2", the first entry of the row is not at index 1.
bool tells_snapshot(const std::string& field);
// Whether the word begins like "server" or "node" in some language. It only breaks a tie.
bool resembles_server(std::string_view word);

struct Token {
  enum class Kind : unsigned char { End, Word, Group, Colon, Equals } kind = Kind::End;
  std::string text{};     // of a group: what is between its brackets
  char bracket = 0;       // the opening one of a group
  bool is_glued = false;  // to the token before
  std::size_t begin = 0;  // offsets in the text
  std::size_t end = 0;
  std::size_t separators = 0;  // commas and bars since the token before
  Meaning meaning = Meaning::None;

  bool is_word() const { return kind == Kind::Word; }
  bool is_group() const { return kind == Kind::Group; }
  bool is_colon() const { return kind == Kind::Colon; }
  bool is_equals() const { return kind == Kind::Equals; }
  bool is_mark() const { return is_colon() || is_equals(); }
  bool is_number() const;
  bool is_term() const;
  // A word that begins with a letter, and is neither a term nor a gap.
  bool is_name() const;
};

// Blanks, commas and bars separate tokens. The parenthesis of "a)" counts as a colon.
class Tokens {
 public:
  explicit Tokens(std::string_view text);
  // Kind::End beyond the last one.
  const Token& operator[](std::size_t at) const { return at < size() ? all_[at] : all_.back(); }
  std::size_t size() const { return all_.size() - 1; }
  auto begin() const { return all_.begin(); }
  auto end() const { return all_.end() - 1; }
  // The text from token `first` to before token `last`.
  std::string text(std::size_t first, std::size_t last = std::string::npos) const;

 private:
  std::string text_;
  std::vector<Token> all_;
};

// The offset of the bracket that closes the one at `open`; npos if there is none.
std::size_t closing_bracket(std::string_view text, std::size_t open);
// Cuts outside of brackets, double quotes and a comment at the end. The parts are trimmed.
std::vector<std::string> cut_at(std::string_view text, char separator);
std::string joined(const std::vector<std::string>& parts, std::string_view between);

bool is_digit(char c);
bool is_letter(char c);  // includes all bytes beyond ASCII
// Whether the word begins with a symbol beyond ASCII, such as a check mark or an emoji.
bool is_symbol(std::string_view word);
// Whether the text has a letter that is not such a symbol.
bool has_letter(std::string_view text);
// Whether it has a word of three or more letters, other than those within logs, such as "term".
bool has_word(std::string_view text);
bool has_any(std::string_view text, std::string_view characters);
bool consists_of(std::string_view text, std::string_view characters);
std::string lower_case(std::string_view text);
// "Index " of "Index 12"
std::string_view stem_of(std::string_view text);
// "3", or a spreadsheet's "3.0". A number beyond kMaxTerm comes out as kMaxTerm + 1.
std::optional<std::uint64_t> number_in(std::string_view word);
// Also "T3".
std::optional<std::uint64_t> term_in(std::string_view word);
// "T1 T3" for "term1, term 3". Empty if the list has anything else.
std::string as_marked_terms(const std::string& list);
// "1,1 1,2" is two pairs or four terms.
bool has_bare_pairs(const std::string& text);
// "2031/03/04", "[10:15:02.123]"
bool is_time_stamp(std::string_view word);
// Whether each is one more than the one before.
bool counts_up(const std::vector<std::uint64_t>& numbers);

}  // namespace raftarium::tables::reader
