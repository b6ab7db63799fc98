#pragma once
// Prose: paragraphs, laid out once for a width. Terms of the glossary are underlined and explained in a tooltip.
// Servers and entries get chips (mentions.h).

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "classroom/lessons/lesson.h"
#include "lab/telling/glossary.h"
#include "viz/drawing/ui.h"

namespace raftarium::viz {

class Prose {
 public:
  struct CodeBlock {
    float top = 0;
    float bottom = 0;  // of its last line
    std::string text;
  };

  Prose() = default;
  // Leaves `code_footer` px free below each block of code, for the caller's button.
  explicit Prose(float code_footer) : code_footer_(code_footer) {}

  // Keeps the layout while `id`, width and size are the same, so another `text` needs another `id`.
  void lay_out(std::uint64_t id, std::span<const lab::Paragraph> text, const Ui& ui, float size,
               float width);
  float height() const { return height_; }
  // Empty without a `code_footer`.
  const std::vector<CodeBlock>& code_blocks() const { return code_blocks_; }
  // Terms that `known` has are underlined only under the pointer. Returns the inner link that was clicked, such as
  // "?answer=term", or else an empty text.
  std::string_view draw(Ui& ui, Vec2 at, std::span<const lab::Term* const> known = {}) const;

 private:
  struct Piece {  // part of a line in one font
    Vec2 at;      // its top left corner
    float width = 0;
    std::string text;
    lab::Phrase::Face face = lab::Phrase::Face::Plain;
    const lab::Term* term = nullptr;
    bool first = false;      // underlined always; other occurrences only under the pointer
    std::size_t offset = 0;  // in `whole_`
    std::string url{};
  };
  struct Marker {  // of a list item
    Vec2 at;
    std::string number;  // empty for a bullet
  };
  static Pen pen_of(const Ui& ui, lab::Phrase::Face face, float size, Rgb color);
  void add(const lab::Paragraph& paragraph, const Ui& ui, float left, float right);
  // Lays out the table with which `text` begins, and returns the number of its cells.
  std::size_t add_table(std::span<const lab::Paragraph> text, const Ui& ui, float left);
  // The same for a block of code, and the number of its lines.
  std::size_t add_code_block(std::span<const lab::Paragraph> text, const Ui& ui);
  void draw_mentions(Ui& ui, Vec2 at) const;

  float code_footer_ = 0;
  std::uint64_t id_ = 0;
  std::string whole_;  // a line for each paragraph
  float size_ = 0;
  float width_ = 0;
  float height_ = 0;
  std::vector<Piece> pieces_;
  std::vector<Marker> markers_;
  std::vector<CodeBlock> code_blocks_;
  std::vector<Rect> rules_;  // beside quotations, and between the rows of tables
};

// Explains glossary terms under the pointer in a text that draw_wrapped() has drawn.
void explain_terms(Ui& ui, const Pen& pen, Vec2 top_left, float width, std::string_view text);

}  // namespace raftarium::viz
