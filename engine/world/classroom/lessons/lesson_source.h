#pragma once
// Rewrites what editors and static site generators add to a lesson as plain CommonMark. Private to lab/.

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace raftarium::lab {

struct LessonSource {
  // Each \n is a line end of the file, so that lines keep their numbers. Line ends that were added are \r.
  std::string markdown;
  std::string title;                                       // from the front matter; may be empty
  std::set<std::pair<std::size_t, std::string>> warnings;  // line and message
};

// REQUIRES: `text` is UTF-8.
LessonSource lesson_source(std::string_view text);

// In lower case: "raftarium" for "Raftarium title=x" and for Pandoc's "{.raftarium}".
std::string first_word_of(std::string_view text);

// The offset of `part` in `whole`, or npos for a text that md4c has made itself.
std::size_t offset_within(std::string_view whole, const char* part);

}  // namespace raftarium::lab
