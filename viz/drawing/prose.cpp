#include "viz/drawing/prose.h"

#include <algorithm>
#include <utility>

#include "viz/drawing/line_breaks.h"
#include "viz/drawing/mentions.h"

namespace raftarium::viz {
namespace {

constexpr float kLeading = 1.45F;  // height of a line, in font sizes
constexpr float kChip = 1.3F;      // height of a mention, in font sizes
constexpr float kIndent = 14;      // px, of a list item
constexpr float kBetween = 0.55F;  // between paragraphs, in lines
constexpr float kBetweenItems = 0.1F;

void underline(Ui& ui, Vec2 from, float width, Rgb color) {
  for (float x = from.x; x < from.x + width - 1; x += 4) fill(ui.list(), {x, from.y, 2, 1}, ink(color));
}

bool pointed(const Rect& area) {
  return ImGui::IsMouseHoveringRect(im(area.min()), {area.right(), area.bottom()}) &&
         ImGui::IsWindowHovered(ImGuiHoveredFlags_ChildWindows);
}

void explain(Ui& ui, const Rect& area, const lab::Term& term) {
  ui.tooltip_at(area, term.says, term.source);
}

// Length of the word that `text` begins with: up to the next place where a line may break, or as much as fills a line.
std::size_t word_bytes(const Pen& pen, std::string_view text, float line_width) {
  const std::size_t fits = fitting_bytes(pen, text, line_width);
  std::size_t end = 0;
  while (end < fits && !may_break_line(text, end)) ++end;
  return end;
}

}  // namespace

Pen Prose::pen_of(const Ui& ui, lab::Phrase::Face face, float size, Rgb color) {
  if (face == lab::Phrase::Face::Code) return ui.mono(size * 0.93F, color);
  return face == lab::Phrase::Face::Strong ? ui.semibold(size, color) : ui.regular(size, color);
}

void Prose::lay_out(std::uint64_t id, std::span<const lab::Paragraph> text, const Ui& ui, float size,
                    float width) {
  if (id == id_ && size == size_ && width == width_) return;
  id_ = id;
  size_ = size;
  width_ = width;
  height_ = 0;
  whole_.clear();
  pieces_.clear();
  bullets_.clear();
  const float line = size * kLeading;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (i > 0) height_ += line * (text[i].item && text[i - 1].item ? kBetweenItems : kBetween);
    add(text[i], ui, width);
  }
}

void Prose::add(const lab::Paragraph& paragraph, const Ui& ui, float width) {
  const float line = size_ * kLeading;
  const float left = paragraph.item ? kIndent : 0;
  if (paragraph.item) bullets_.push_back({left - 9, height_ + line / 2});
  std::string whole;
  for (const lab::Phrase& phrase : paragraph.phrases) whole += phrase.text;
  const std::vector<lab::TermPlace> terms = lab::terms_in(whole);
  float x = left;
  std::size_t at = 0;  // offset in the paragraph
  std::size_t word_end = 0;
  auto term = terms.begin();
  bool new_line = true;
  for (const lab::Phrase& phrase : paragraph.phrases) {
    const Pen pen = pen_of(ui, phrase.face, size_, 0);
    std::string_view rest = phrase.text;
    while (!rest.empty()) {
      while (term != terms.end() && term->at + term->size <= at) ++term;
      const bool within = term != terms.end() && term->at <= at;
      // A word may span phrases, as a bold term and its comma do. The space behind it need not fit into the line.
      if (at == word_end) {
        const std::string_view ahead = std::string_view(whole).substr(at);
        const std::string_view word = ahead.substr(0, word_bytes(pen, ahead, width - left));
        word_end = at + word.size() + (ahead.substr(word.size()).starts_with(' ') ? 1 : 0);
        if (x > left && x + text_width(pen, word) > width) {
          x = left;
          height_ += line;
          new_line = true;
        }
      }
      std::size_t length = std::min(word_end - at, rest.size());
      // A term is a piece by itself.
      if (term != terms.end()) length = std::min(length, (within ? term->at + term->size : term->at) - at);
      const lab::Term* means = within ? term->term : nullptr;
      Piece* last = pieces_.empty() || new_line ? nullptr : &pieces_.back();
      if (last == nullptr || last->face != phrase.face || last->term != means) {
        const bool first =
            means != nullptr &&
            std::none_of(pieces_.begin(), pieces_.end(), [&](const Piece& p) { return p.term == means; });
        pieces_.push_back({{x, height_}, 0, {}, phrase.face, means, first, whole_.size() + at});
        last = &pieces_.back();
      }
      last->text += rest.substr(0, length);
      last->width = text_width(pen, last->text);
      x = last->at.x + last->width;
      new_line = false;
      at += length;
      rest.remove_prefix(length);
    }
  }
  height_ += line;
  whole_ += whole + '\n';
}

// A mention may span several pieces, as "entry" is a term of the glossary. If a line breaks within it, its chip covers
// the part on the second line, which has the number.
void Prose::draw_mentions(Ui& ui, Vec2 at) const {
  for (const Mention& mention : ui.kept<Pointing>().find(whole_)) {
    Rect words;
    for (const Piece& piece : pieces_) {
      const std::size_t from = std::max(mention.at, piece.offset);
      const std::size_t to = std::min(mention.at + mention.size, piece.offset + piece.text.size());
      if (from >= to) continue;
      const Pen pen = pen_of(ui, piece.face, size_, 0);
      const auto x_of = [&](std::size_t offset) {
        return at.x + piece.at.x +
               text_width(pen, std::string_view(piece.text).substr(0, offset - piece.offset));
      };
      const float y = at.y + piece.at.y + size_ * (kLeading - kChip) / 2;
      if (words.empty() || words.y != y) words = {x_of(from), y, 0, size_ * kChip};
      words.w = x_of(to) - words.x;
    }
    draw_card_mention(ui, words, mention.what);
  }
}

void Prose::draw(Ui& ui, Vec2 at) const {
  const Theme& theme = ui.theme();
  const float line = size_ * kLeading;
  draw_mentions(ui, at);
  for (const Vec2 bullet : bullets_) ui.list()->AddCircleFilled(im(at + bullet), 2, ink(theme.muted), 12);
  for (const Piece& piece : pieces_) {
    const Vec2 middle = at + piece.at + Vec2{0, line / 2};
    draw_text(ui.list(), pen_of(ui, piece.face, size_, theme.text), middle, piece.text);
    if (piece.term == nullptr) continue;
    const Rect area{at.x + piece.at.x, at.y + piece.at.y, piece.width, line};
    if (piece.first || pointed(area))
      underline(ui, {area.x, middle.y + size_ * 0.62F}, area.w, theme.accent);
    if (pointed(area)) explain(ui, area, *piece.term);
  }
}

void explain_terms(Ui& ui, const Pen& pen, Vec2 top_left, float width, std::string_view text) {
  const Rect whole{top_left.x, top_left.y, width, wrapped_height(pen, width, text)};
  if (!pointed(whole)) return;
  for (const lab::TermPlace& place : lab::terms_in(text)) {
    const Rect area = place_in_wrapped(pen, top_left, width, text, place.at, place.size);
    underline(ui, {area.x, area.bottom()}, area.w, ui.theme().accent);
    if (pointed(area)) explain(ui, area, *place.term);
  }
}

}  // namespace raftarium::viz
