#pragma once
// SavedObjects: splits NDJSON into its objects, as people and their tools save it. Accepts any line ends, blank lines,
// byte order marks, Markdown fences, and objects that a formatter such as `jq .` has spread over several lines.

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace raftarium::check {

class SavedObjects {
 public:
  // `text` is UTF-8 and must outlive this object.
  explicit SavedObjects(std::string_view text) : text_(text) {}

  // The next object as one line, or nullopt at the end. It is not validated: a line that does not begin an object is
  // returned as it is. Valid until the next call.
  std::optional<std::string_view> next();
  // The line on which that object begins, from 1.
  std::size_t line() const;

 private:
  void skip_filler();
  std::size_t end_of_line() const;
  std::size_t end_of_object() const;

  std::string_view text_;
  std::size_t at_ = 0;
  std::size_t begin_ = 0;  // of the last object
  std::string joined_;
};

}  // namespace raftarium::check
