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
constexpr float kCodePadding = 8;  // px

bool is_line_of_code(const lab::Paragraph& paragraph) {
  return paragraph.depth == 0 && paragraph.columns == 0 && paragraph.phrases.size() == 1 &&
         paragraph.phrases.front().face == lab::Phrase::Face::Code;
}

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
  markers_.clear();
  code_blocks_.clear();
  rules_.clear();
  const float line = size * kLeading;
  const Pen pen = ui.regular(size, 0);
  float indent = kIndent;
  for (const lab::Paragraph& one : text) {
    if (one.number) indent = std::max(indent, text_width(pen, std::to_string(*one.number) + ".") + 6);
  }
  for (std::size_t i = 0; i < text.size();) {
    const lab::Paragraph& one = text[i];
    const float above = height_;
    if (i > 0 && !one.continues)
      height_ += line * (one.item && text[i - 1].item ? kBetweenItems : kBetween);
    if (code_footer_ > 0 && is_line_of_code(one)) {
      i += add_code_block(text.subspan(i), ui);
      continue;
    }
    const float top = i > 0 && text[i - 1].quoted ? above : height_;
    const auto depth = static_cast<float>(std::max(one.depth, one.item ? 1U : 0U));
    const float left = std::min(width / 2, depth * indent + (one.quoted ? kIndent : 0));
    if (one.item)
      markers_.push_back({{left - (one.number ? indent : 9), height_ + line / 2},
                          one.number ? std::to_string(*one.number) + "." : ""});
    if (one.columns == 0) add(one, ui, left, width);
    i += one.columns == 0 ? 1 : add_table(text.subspan(i), ui, left);
    if (one.quoted) rules_.push_back({0, top, 3, height_ - top});
  }
}

std::size_t Prose::add_code_block(std::span<const lab::Paragraph> text, const Ui& ui) {
  CodeBlock block{height_, 0, {}};
  height_ += kCodePadding;
  std::size_t lines = 0;
  for (; lines < text.size() && (lines == 0 || text[lines].continues); ++lines) {
    add(text[lines], ui, kCodePadding, width_ - kCodePadding);
    block.text += (lines == 0 ? "" : "\n") + text[lines].phrases.front().text;
  }
  block.bottom = height_;
  height_ += code_footer_;
  code_blocks_.push_back(std::move(block));
  return lines;
}

std::size_t Prose::add_table(std::span<const lab::Paragraph> text, const Ui& ui, float left) {
  std::vector<float> widths(text.front().columns);
  const float gap = std::min(kIndent, width_ / static_cast<float>(4 * widths.size()));
  std::size_t cells = 0;
  for (; cells < text.size() && text[cells].columns == widths.size(); ++cells) {
    float wanted = gap + 2;
    for (const lab::Phrase& phrase : text[cells].phrases)
      wanted += text_width(pen_of(ui, phrase.face, size_, 0), phrase.text);
    widths[text[cells].column] = std::max(widths[text[cells].column], wanted);
  }
  // Narrow columns keep their width. The others share the rest, and wrap.
  std::vector<float> sorted = widths;
  std::ranges::sort(sorted);
  float room = width_ - left;
  float widest = 0;
  for (std::size_t i = 0; i < sorted.size(); ++i) {
    widest = std::min(sorted[i], room / static_cast<float>(sorted.size() - i));
    room -= widest;
  }
  Vec2 at{left, height_};
  float bottom = height_;
  for (const lab::Paragraph& cell : text.first(cells)) {
    const float right = at.x + std::min(widths[cell.column], widest);
    height_ = at.y;
    add(cell, ui, at.x, right - gap);
    bottom = std::max(bottom, height_);
    at.x = right;
    if (cell.column + 1 < cell.columns) continue;
    rules_.push_back({left, bottom + 1, right - gap - left, 1});
    at = {left, bottom + 3};
  }
  height_ = at.y;
  return cells;
}

void Prose::add(const lab::Paragraph& paragraph, const Ui& ui, float left, float right) {
  const float line = size_ * kLeading;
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
        const std::string_view word = ahead.substr(0, word_bytes(pen, ahead, right - left));
        word_end = at + word.size() + (ahead.substr(word.size()).starts_with(' ') ? 1 : 0);
        if (x > left && x + text_width(pen, word) > right) {
          x = left;
          height_ += line;
          new_line = true;
        }
      }
      std::size_t length = std::min(word_end - at, rest.size());
      // A term is a piece by itself.
      if (term != terms.end()) length = std::min(length, (within ? term->at + term->size : term->at) - at);
      const lab::Term* means = within && phrase.url.empty() ? term->term : nullptr;
      Piece* last = pieces_.empty() || new_line ? nullptr : &pieces_.back();
      if (last == nullptr || last->face != phrase.face || last->term != means || last->url != phrase.url) {
        const bool first = means != nullptr && !std::ranges::contains(pieces_, means, &Piece::term);
        pieces_.push_back({{x, height_}, 0, {}, phrase.face, means, first, whole_.size() + at, phrase.url});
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

std::string_view Prose::draw(Ui& ui, Vec2 at, std::span<const lab::Term* const> known) const {
  const Theme& theme = ui.theme();
  const float line = size_ * kLeading;
  draw_mentions(ui, at);
  for (const Rect& rule : rules_)
    fill(ui.list(), {at.x + rule.x, at.y + rule.y, rule.w, rule.h}, ink(theme.line));
  for (const Marker& marker : markers_) {
    if (marker.number.empty()) {
      ui.list()->AddCircleFilled(im(at + marker.at), 2, ink(theme.muted), 12);
    } else {
      draw_text(ui.list(), ui.regular(size_, theme.muted), at + marker.at, marker.number);
    }
  }
  std::size_t links = 0;
  std::string_view inner_link;
  for (const Piece& piece : pieces_) {
    const Vec2 middle = at + piece.at + Vec2{0, line / 2};
    const Rect area{at.x + piece.at.x, at.y + piece.at.y, piece.width, line};
    draw_text(ui.list(), pen_of(ui, piece.face, size_, piece.url.empty() ? theme.text : theme.accent),
              middle, piece.text);
    if (!piece.url.empty()) {
      fill(ui.list(), {area.x, middle.y + size_ * 0.62F, area.w, 1}, ink(theme.accent));
      const Item link = ui.item("link." + digits(++links), area);
      ui.call(piece.text);
      const bool is_inner = piece.url.starts_with('?');
      if (!is_inner) ui.tooltip(piece.url);
      if (link.hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
      if (link.clicked && is_inner) inner_link = piece.url;
      if (link.clicked && !is_inner && ui.open_url) ui.open_url(piece.url);
    }
    if (piece.term == nullptr) continue;
    if ((piece.first && !std::ranges::contains(known, piece.term)) || pointed(area))
      underline(ui, {area.x, middle.y + size_ * 0.62F}, area.w, theme.accent);
    if (pointed(area)) explain(ui, area, *piece.term);
  }
  return inner_link;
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
