#pragma once
// Fields: the named values of a line. They come from a JSON object, from what hclog and logfmt append (key=value key="a
// value"), or from TiKV's brackets ([key=value]). The texts are views into the line. Texts that had to be unescaped are
// stored here.

#include <cstddef>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "json/json_cursor.h"
#include "logs/lines/scan.h"

namespace raftarium::logs {

class Fields {
 public:
  struct Field {
    std::string_view key;
    std::string_view value;
  };
  // Further fields of a line are ignored.
  static constexpr std::size_t kMost = 64;

  void clear();
  void forget() { all_.clear(); }  // removes the fields; their values stay valid until clear()
  void add(std::string_view key, std::string_view value) {
    if (all_.size() < kMost) all_.push_back({key, value});
  }
  // Returns the first non-empty value of these fields, or an empty text. Names are case-sensitive.
  template <class... More>
  std::string_view get(std::string_view key, More... more) const {
    const Field* field = first_of(all_, [&](const Field& one) { return one.key == key; });
    if (field != nullptr && !field->value.empty()) return field->value;
    if constexpr (sizeof...(more) > 0) return get(more...);
    return {};
  }
  // The same by their last names, whatever object they are in: "pod_name" finds "kubernetes.pod_name".
  std::string_view get_inner(std::initializer_list<std::string_view> keys) const;
  // Keeps only the fields inside `outer`, without that prefix. Returns false and changes nothing if there are none.
  bool enter(std::string_view outer);
  bool has(std::string_view key) const {
    return any_of(all_, [&](const Field& field) { return field.key == key; });
  }
  const std::vector<Field>& all() const { return all_; }

  // Reads the JSON object at the start of `text`: strings, numbers and words by name, nested fields as "outer.inner",
  // and lists as they are written. Returns false if there is none or it does not end.
  bool read_json(std::string_view text);
  // Reads an object whose end was cut off: all complete fields, and the complete words of the last string. Returns
  // false if it was not cut.
  bool read_cut_json(std::string_view text);
  // Reads `key=value key="a value" rest`, from the start of a key.
  void read_pairs(std::string_view text);
  // "[key=value] ["a key"="a value"]"
  void read_brackets(std::string_view text);

  // Replaces the escapes in a text. The result is stored here if there were any.
  std::string_view unescaped(std::string_view raw);
  // The same for a text that may be in quotes, which are removed.
  std::string_view unquoted(std::string_view raw);
  // Stores a text for as long as the other ones.
  std::string_view hold(std::string text) { return held_.emplace_back(std::move(text)); }

 private:
  bool read_object(json::JsonCursor& cursor, std::string_view outer, std::size_t depth);
  bool read_value(json::JsonCursor& cursor, std::string_view key, std::size_t depth);

  std::vector<Field> all_;
  std::deque<std::string> held_;
};

// Appends a unit of UTF-16. Half of a pair becomes U+FFFD.
void append_unit(std::string& text, std::uint64_t unit);

// Removes the last word of a cut text, because part of it may be missing.
std::string_view whole_words(std::string_view text);

}  // namespace raftarium::logs
