#pragma once
// The titles, paragraphs and blocks of a lesson's Markdown. Private to lab/.

#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "classroom/lessons/lesson.h"

namespace raftarium::lab {

// The position of one line of a block.
struct Piece {
  std::size_t from = 0;
  std::size_t size = 0;
};
struct Block {
  std::size_t line = 0;  // of its fence
  std::vector<Piece> pieces{};
};

struct LessonSection {
  std::string title;
  std::vector<Paragraph> text;
  std::vector<Block> blocks;  // of JSON
};
struct LessonText {
  std::string whole;
  std::string title;
  std::vector<Paragraph> text;
  std::vector<LessonSection> sections;
  std::vector<std::string> warnings;

  // The whole text with everything except this block blanked, so that mistakes are reported in the right place.
  std::string only(const Block& block) const;
  // False if the block runs into another fence, or to the end of the file.
  bool is_closed(const Block& block) const;
};

// In a chapter, a link may also be "?answer=ID", "?scenario=NAME" or "?exercise=NAME". Its phrase has that as its
// `url`.
base::Result<LessonText> read_lesson_text(const std::string& file, std::string_view markdown,
                                          bool is_chapter = false);

}  // namespace raftarium::lab
