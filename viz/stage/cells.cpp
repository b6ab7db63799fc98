#include "viz/stage/cells.h"

#include <algorithm>

#include "viz/frame/entry_words.h"

namespace raftarium::viz {
namespace {

void dashed_cell(ImDrawList* list, const Rect& cell, ImU32 color) {
  const Rect r = cell.inset(0.25F, 0.25F);
  const float c = kCellCorner * 0.6F;
  const float right = r.right() - 1;
  const float bottom = r.bottom() - 1;
  dashed(list,
         {{r.x + c, r.y},
          {right - c, r.y},
          {right, r.y + c},
          {right, bottom - c},
          {right - c, bottom},
          {r.x + c, bottom},
          {r.x, bottom - c},
          {r.x, r.y + c},
          {r.x + c, r.y}},
         color, 1.5F, 4, 3);
}

// As much of the entry's text as fits; may be empty.
Words text_in_cell(const EntryView& entry, const Pen& pen, float width) {
  if (entry.kind == EntryView::Kind::Initial) return {};
  const std::string_view text =
      entry.kind == EntryView::Kind::NoOp ? std::string_view("no-op") : entry.text;
  if (text_width(pen, text) <= width) return Words(text);
  // Long values often differ only at their ends. In a narrow cell, the key says more.
  if (entry.type == raft::EntryType::Normal && width >= 4 * pen.size)
    return fitted_in_middle(pen, text, width);
  return text_width(pen, entry.brief) <= width ? Words(entry.brief)
         : width < 2 * pen.size                ? Words()
                                               : fitted(pen, entry.brief, width);
}

// The term above the entry's text, or in a low cell before it.
void write_cell(Ui& ui, const EntryView& entry, const Rect& cell, float size, Rgb color) {
  const Pen bold = ui.semibold(size, color);
  const Words term = entry.shows_term ? digits(entry.term.value()) : Words();
  const bool has_two_lines = cell.h >= 2.6F * size && entry.shows_term;
  const float before = has_two_lines || !entry.shows_term ? 0 : text_width(bold, term) + 0.45F * size;
  const float room = cell.w - before -
                     (!entry.shows_term   ? 2.0F
                      : !has_two_lines    ? 6.0F
                      : cell.w < 4 * size ? 2.0F
                                          : 8.0F);
  Pen pen = ui.medium(cell.h >= 3.4F * size ? size + 2 : size, color);
  if (text_width(pen, entry.text) > room) pen = ui.medium(size, color);
  const Words words = text_in_cell(entry, pen, room);
  if (words.empty()) return draw_text(ui.list(), bold, cell.center(), term, Align::Center);
  if (has_two_lines) {
    const Vec2 step{0, std::min(cell.h * 0.21F, 0.85F * size)};
    draw_text(ui.list(), bold, cell.center() - step, term, Align::Center);
    return draw_text(ui.list(), pen, cell.center() + step, words, Align::Center);
  }
  const Vec2 left{cell.center().x - (before + text_width(pen, words)) / 2, cell.center().y};
  draw_text(ui.list(), bold, left, term);
  draw_text(ui.list(), pen, left + Vec2{before, 0}, words);
}

}  // namespace

Words newest_values(const MemberView& member, const Pen& pen, float width) {
  const std::vector<kv::KeyValue>& store = member.store;
  const auto words_of = [](const kv::KeyValue& pair) {
    constexpr std::size_t kLongest = 4096;  // bytes
    return pair.value.size() > kLongest ? Words(pair.key)
                                        : without_padding(Words(pair.key) + "=" + pair.value);
  };
  // Long values often differ only at their ends. In a narrow box, the key matters more.
  const auto fit = width >= 6 * pen.size ? fitted_in_middle : fitted;
  if (store.size() <= 3) {
    Words all;
    for (const kv::KeyValue& pair : store) all += (all.empty() ? "" : "  ") + words_of(pair);
    if (store.size() == 1 || text_width(pen, all) <= width) return fit(pen, all, width);
  }
  const Words newest =
      words_of(*std::max_element(store.begin(), store.end(), [](const auto& a, const auto& b) {
        return a.mod_revision < b.mod_revision;
      }));
  const Words both = newest + " …";
  return text_width(pen, both) <= width ? both : fit(pen, newest, width);
}

void draw_cell(Ui& ui, const EntryView& entry, const Rect& cell, float size) {
  const Theme& theme = ui.theme();
  const Rgb color = term_fill(entry.term);
  const ImU32 edge = ink(term_color(theme, entry.term));
  if (entry.is_committed())
    fill(ui.list(), cell, ink(blend(theme.ground, color, entry.committed ? 1 : 0.24F)), kCellCorner);
  if (entry.stays && !entry.committed) outline(ui.list(), cell.inset(0.5F, 0.5F), edge, kCellCorner, 2);
  if (!entry.is_committed()) dashed_cell(ui.list(), cell, edge);
  if (size > 0) write_cell(ui, entry, cell, size, entry.committed ? kOnTerm : theme.text);
}

void draw_lost_cell(Ui& ui, const EntryView& entry, const Rect& cell, float size) {
  const Theme& theme = ui.theme();
  const bool is_harm = entry.committed;
  if (is_harm) fill(ui.list(), cell, ink(blend(theme.ground, theme.bad, 0.16F)), kCellCorner);
  if (is_harm) outline(ui.list(), cell, ink(theme.bad), kCellCorner, 2);
  // It is committed, but other logs keep it safe so far.
  if (!is_harm && entry.stays) outline(ui.list(), cell, ink(theme.muted), kCellCorner, 2);
  if (!entry.is_committed()) dashed_cell(ui.list(), cell, ink(theme.dim));
  if (size > 0)
    write_cell(ui, entry, cell.inset(0, std::max(0.0F, cell.h / 2 - size)), size,
               is_harm ? theme.text : theme.muted);
}

void draw_spotlight(Ui& ui, const Rect& around, Rgb color, float out) {
  outline(ui.list(), around.inset(-out, -out), ink(color), kCellCorner + out, 2);
}

void draw_cell_mark(Ui& ui, const CellMark& mark, const Rect& cells, float out) {
  draw_spotlight(ui, cells, ui.theme().text, out);
  ui.region("marked." + digits(mark.server.value()) + "." + digits(mark.last.value()), cells);
}

Faded::~Faded() {
  if (strength_ >= 1) return;
  constexpr ImU32 kColour = ~IM_COL32_A_MASK;
  const Theme& theme = ui_.theme();
  // Texts keep their contrast, unless everything is fading in.
  const auto mix_of = [&](ImU32 color) {
    const auto is = [&](Rgb one) { return strength_ >= kSteppedBack && color == ink(one, 0); };
    if (is(theme.text) || is(theme.muted)) return ink(theme.muted, 0);
    return is(kOnTerm) || is(theme.bad) || is(theme.warning)
               ? color
               : blend(ink(theme.ground, 0), color, strength_);
  };
  ImU32 given = 0;
  ImU32 mixed = mix_of(given);
  ImVector<ImDrawVert>& vertices = ui_.list()->VtxBuffer;
  for (int i = first_; i < vertices.Size; ++i) {
    ImU32& color = vertices.Data[i].col;
    if ((color & kColour) != given) mixed = mix_of(given = color & kColour);
    color = (color & IM_COL32_A_MASK) | mixed;
  }
}

}  // namespace raftarium::viz
