#pragma once
// JsonReader: reads JSON and continues after a mistake as if the text were correct, so that all mistakes can be
// reported at once. A text without mistakes is valid JSON (RFC 8259) and means the same to every other reader. Private
// to json/.

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "json/mistakes.h"

namespace raftarium::json {

// Limits for files from users.
inline constexpr std::size_t kMaxJsonBytes = 1U << 20U;
inline constexpr std::size_t kMaxJsonDepth = 32;
inline constexpr std::size_t kMaxJsonValues = 200'000;

// Positions of a field's name and of its value. Both are the same for values without a name.
struct JsonPlace {
  std::size_t name = 0;
  std::size_t value = 0;
};
using JsonPlaces = std::map<std::string, JsonPlace,
                            std::less<>>;  // the path is as in "list[1].deep", and empty for the root

inline constexpr std::string_view kJsonDigits = "0123456789";
inline constexpr std::string_view kJsonLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_$";
inline bool is_one_of(std::string_view set, char c) {
  return c != '\0' && set.find(c) != std::string_view::npos;
}

class JsonReader {
 public:
  // The arguments must live until document() has returned.
  JsonReader(const GivenText& given, Mistakes& mistakes, JsonPlaces& places)
      : given_(given), text_(given.text()), mistakes_(mistakes), places_(places) {}

  nlohmann::json document();
  // Whether the reader lost track after a mistake. Fields may then be missing or in the wrong place.
  bool lost() const { return lost_; }

 private:
  using Json = nlohmann::json;

  char peek(std::size_t ahead = 0) const { return at_ + ahead < text_.size() ? text_[at_ + ahead] : '\0'; }
  bool at_end() const { return at_ >= text_.size(); }
  bool take(std::string_view word);
  void note(std::size_t offset, const std::string& what) {
    if (offset >= quiet_until_) mistakes_.add(offset, what);
  }
  // Reports a mistake after which the meaning is unclear. Others on the same line are not reported.
  void lose(std::size_t offset, const std::string& what);
  void stop(std::size_t offset, const std::string& what);
  std::string shown(std::size_t offset) const;
  std::size_t end_of_line() const;

  void skip();
  bool skip_comment();
  bool skip_odd_space();

  Json value(const std::string& path, bool in_object);
  Json object(const std::string& path);
  Json array(const std::string& path);
  // Skips what separates fields or elements. Returns false at the end of the object or array.
  struct Row {
    std::size_t open;
    char close;
    bool after_value = false;
    std::size_t comma = std::string_view::npos;  // the last one, if no value has followed it
  };
  bool next_in(Row& row);
  void unclosed(const Row& row);
  void look_at_indentation(const Row& row);

  std::string name();
  std::string text();
  std::string escaped(std::size_t open);
  bool is_quote() const;
  std::string text_in_odd_quotes();
  Json number(bool in_object);
  Json word();
  std::string_view bare() const;

  const GivenText& given_;
  std::string_view text_;
  Mistakes& mistakes_;
  JsonPlaces& places_;
  std::size_t at_ = 0;
  std::size_t depth_ = 0;
  std::size_t values_ = 0;
  std::size_t suspect_ =
      std::string_view::npos;    // an opening bracket that is not closed, as indentation suggests
  std::vector<char> closing_;    // for each open bracket, the one that closes it
  std::size_t quiet_until_ = 0;  // mistakes before here are consequences of one that was reported
  bool lost_ = false;
};

}  // namespace raftarium::json
