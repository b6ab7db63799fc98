#pragma once
// Fields: the named values of a line. They come from a JSON object, from what hclog and logfmt append (key=value key="a
// value"), or from TiKV's brackets ([key=value]). The texts are views into the line. Texts that had to be unescaped are
// stored here.

#include <cstddef>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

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
  void add(std::string_view key, std::string_view value);
  // Returns the value, or an empty text. Names are case-sensitive.
  std::string_view get(std::string_view key) const;
  // Returns the first non-empty value.
  template <class... More>
  std::string_view get(std::string_view first, More... more) const {
    const std::string_view value = get(first);
    if constexpr (sizeof...(more) > 0) return value.empty() ? get(more...) : value;
    return value;
  }
  // Finds a field by its last name, whatever object it is in: "pod_name" finds "kubernetes.pod_name".
  std::string_view get_inner(std::string_view key) const;
  template <class... More>
  std::string_view get_inner(std::string_view first, More... more) const {
    const std::string_view value = get_inner(first);
    if constexpr (sizeof...(more) > 0) return value.empty() ? get_inner(more...) : value;
    return value;
  }
  // Keeps only the fields inside `outer`, without that prefix. Returns false and changes nothing if there are none.
  bool enter(std::string_view outer);
  bool has(std::string_view key) const;
  bool empty() const { return all_.empty(); }
  const std::vector<Field>& all() const { return all_; }

  // Reads the JSON object at the start of `text`: strings, numbers and words by name, nested fields as "outer.inner",
  // and lists as they are written. Returns the object's size in bytes, or 0 if there is none or it does not end.
  std::size_t read_json(std::string_view text);
  // Reads an object whose end was cut off: all complete fields, and the complete words of the last string. Returns
  // false if it was not cut.
  bool read_cut_json(std::string_view text);
  // Reads `key=value key="a value" rest`, from the start of a key.
  void read_pairs(std::string_view text);
  // "[key=value] ["a key"="a value"]"
  void read_brackets(std::string_view text);

  // Replaces the escapes in a text. The result is stored here if there were any.
  std::string_view unescaped(std::string_view raw);
  // Stores a text for as long as the other ones.
  std::string_view hold(std::string text);

 private:
  std::size_t read_object(std::string_view text, std::size_t at, std::string_view outer, std::size_t depth);
  std::size_t break_off() {
    breaks_off_ = true;
    return static_cast<std::size_t>(-1);
  }

  std::vector<Field> all_;
  std::deque<std::string> held_;
  bool breaks_off_ = false;  // the object was cut off
};

// Appends a unit of UTF-16. Half of a pair becomes U+FFFD.
void append_unit(std::string& text, std::uint64_t unit);

// Removes the last word of a cut text, because part of it may be missing.
std::string_view whole_words(std::string_view text);

// Returns the position after the closing quote of the text that begins at `at`, or npos if it is not closed.
std::size_t end_of_quoted(std::string_view text, std::size_t at);

}  // namespace raftarium::logs
