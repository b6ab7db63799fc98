#include "viz/stage/cells.h"

#include <algorithm>
#include <array>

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

// As much of the entry's text as fits; may be empty. A write that is shortened has an ellipsis.
Words text_in_cell(const EntryView& entry, const Pen& pen, float width) {
  const std::string_view text =
      entry.kind == EntryView::Kind::NoOp ? std::string_view("no-op") : entry.text;
  if (text_width(pen, text) <= width) return Words(text);
  if (width < 1.5F * pen.size || entry.kind == EntryView::Kind::NoOp) return {};
  if (entry.type != raft::EntryType::Normal) return fitted(pen, entry.brief, width);
  // Long values often differ only at their ends. In a narrow cell, the key says more.
  if (width >= 4 * pen.size) return fitted_in_middle(pen, text, width);
  const Words key = Words(entry.brief) + "=";
  if (text.starts_with(key) && text_width(pen, key + "…") <= width) return key + "…";
  return fitted(pen, text, width);
}

// The longest form of the term that fits, and at least its number. Empty if terms are hidden.
Words term_in_cell(const EntryView& entry, const Pen& pen, float width) {
  if (!entry.shows_term) return {};
  const Words number = digits(entry.term.value());
  // Measured with the widest digit, so that a row of cells does not mix both forms.
  const float wanted = text_width(pen, "term ") + text_width(pen, "4") * static_cast<float>(number.size());
  return wanted <= width ? "term " + number : number;
}

// The same, with "retry" if it is one and there is room for both.
Words note_in_cell(const EntryView& entry, const Pen& pen, float width) {
  Words term = term_in_cell(entry, pen, width);
  if (!entry.is_retry) return term;
  const Words both = entry.shows_term ? "term " + digits(entry.term.value()) + ", retry" : Words("retry");
  return text_width(pen, both) <= width ? both : term;
}

float room_in(const Rect& cell, float size) { return cell.w - (cell.w < 4.5F * size ? 3.0F : 8.0F); }

// A circular arrow, for a retry that has no room for the word. It takes a square of the type's size.
void draw_retry_sign(Ui& ui, Vec2 at, float size, Rgb color) {
  const float r = 0.3F * size;
  ui.list()->PathArcTo(im(at), r, 0.3F, 4.71F);
  stroke_path(ui.list(), ink(color), 1.25F);
  arrow_head(ui.list(), at + Vec2{1.3F * r, -r}, {1, 0}, 1.5F * r, ink(color));
  ui.region("retry_sign", box_around(at, {size, size}));
}

// The entry's text above its term.
void write_high_cell(Ui& ui, const EntryView& entry, const Rect& cell, float size, Rgb color) {
  const float room = room_in(cell, size);
  const Pen small = ui.regular(size, color);
  const bool has_third_line = entry.is_retry && cell.h >= 3.8F * size && text_width(small, "retry") <= room;
  Words note = (has_third_line ? term_in_cell : note_in_cell)(entry, small, room);
  const float sign = entry.is_retry && !has_third_line && !note.ends_with("retry") ? size : 0;
  Pen pen = ui.semibold(cell.h >= 3.4F * size ? size + 2 : size, color);
  if (text_width(pen, entry.text) > room - sign - 4) pen = ui.semibold(size, color);
  // The sign follows the text, or else the term, which can become a bare number for it.
  const bool signs_term = sign > 0 && entry.shows_term && text_width(pen, entry.text) + sign > room;
  if (signs_term) note = term_in_cell(entry, small, room - sign);
  const std::array lines{text_in_cell(entry, pen, signs_term ? room : room - sign), note,
                         Words(has_third_line ? "retry" : "")};
  const auto count =
      static_cast<float>(std::ranges::count_if(lines, [](const Words& line) { return !line.empty(); }));
  const float pitch = std::min((cell.h - 6) / std::max(1.0F, count), 1.5F * size);
  Vec2 at = cell.center() - Vec2{0, pitch * (count - 1) / 2};
  for (const Words& line : lines) {
    if (line.empty()) continue;
    const Pen& own =
        &line == lines.data() || (count == 1 && text_width(pen, line) <= room - sign - 4) ? pen : small;
    const float beside = &line == &lines.at(signs_term ? 1 : 0) ? sign : 0;
    draw_text(ui.list(), own, at - Vec2{beside / 2, 0}, line, Align::Center);
    if (beside > 0) draw_retry_sign(ui, at + Vec2{text_width(own, line) / 2, 0}, size, color);
    at.y += pitch;
  }
}

// The entry's text before its term. If the term is a bare number, it comes first, so that it is not read as a value.
void write_low_cell(Ui& ui, const EntryView& entry, Rect cell, float size, Rgb color) {
  const Pen bold = ui.semibold(size, color);
  const Pen small = ui.regular(size, color);
  const float gap = 0.45F * size;
  const float margin = entry.shows_term ? 6.0F : 2.0F;
  const float taken = margin + gap + text_width(bold, text_in_cell(entry, bold, 1e6F));
  Words note = note_in_cell(entry, small, cell.w - taken);
  if (entry.is_retry && !note.ends_with("retry") && cell.w >= 2.5F * size) {
    draw_retry_sign(ui, cell.cut_right(size).center() - Vec2{2, 0}, size, color);
    note = term_in_cell(entry, small, cell.w - taken);
  }
  const float room = cell.w - margin;
  const float beside = note.empty() ? 0 : text_width(small, note) + gap;
  const Words text = text_in_cell(entry, bold, room - beside);
  if (text.empty())
    return draw_text(ui.list(), bold, cell.center(), term_in_cell(entry, bold, room), Align::Center);
  const float width = text_width(bold, text);
  const Vec2 left = cell.center() - Vec2{(width + beside) / 2, 0};
  const bool is_bare = note == digits(entry.term.value());
  draw_text(ui.list(), bold, left + Vec2{is_bare ? beside : 0, 0}, text);
  draw_text(ui.list(), small, left + Vec2{is_bare ? 0 : width + gap, 0}, note);
}

bool is_high(const Rect& cell, float size) { return cell.h >= 2.6F * size - 1; }

constexpr float kStackDepth = 4;  // px

}  // namespace

void write_cell(Ui& ui, const EntryView& entry, const Rect& cell, float size, Rgb color) {
  is_high(cell, size) ? write_high_cell(ui, entry, cell, size, color)
                      : write_low_cell(ui, entry, cell, size, color);
}

Words first_that_fits(const Pen& pen, std::initializer_list<Words> texts, float width) {
  const auto* found =
      std::ranges::find_if(texts, [&](const Words& text) { return text_width(pen, text) <= width; });
  return found == texts.end() ? Words() : *found;
}

void draw_snapshot_shape(Ui& ui, const Rect& block) {
  constexpr Rgb kSlate = 0x8098C8;
  const Theme& theme = ui.theme();
  for (const float depth : {0.0F, kStackDepth}) {
    const Rect layer{block.x + depth, block.y, block.w - kStackDepth, block.h};
    fill(ui.list(), layer, ink(blend(theme.panel, kSlate, 0.34F)), kCellCorner);
    outline(ui.list(), layer, ink(blend(theme.text, kSlate, 0.7F)), kCellCorner, 1.5F);
  }
}

void draw_snapshot_block(Ui& ui, const MemberView& member, raft::Index index, const Rect& block, float size,
                         bool is_synced) {
  is_synced ? draw_snapshot_shape(ui, block) : dashed_cell(ui.list(), block, ink(ui.theme().text));
  const Pen bold = ui.semibold(size, ui.theme().text);
  const Pen small = ui.regular(std::min(size, (block.w - kStackDepth) / 4.7F), ui.theme().text);
  const float room = block.w - kStackDepth - 4;
  const Vec2 at = block.center() + Vec2{kStackDepth / 2, 0};
  const auto longest = [&](std::initializer_list<Words> texts) {
    return small.size < 0.8F * size ? Words() : first_that_fits(small, texts, room);
  };
  // A log may keep entries that its snapshot has too. The state is then not that of `index`.
  const Words saved = digits(member.saved_index.value());
  const Words name = member.saved_index > index
                         ? longest({"snapshot at " + saved})
                         : longest({"snapshot 1–" + digits(index.value()), "snapshot"});
  const bool has_state = !member.saved_store.empty() &&
                         (member.saved_index == index || (member.saved_index > index && !name.empty()));
  const Words state = has_state ? newest_values(member.saved_store, bold, room) : Words();
  if (state.empty()) {
    const Words alone = !name.empty()                ? name
                        : member.saved_index > index ? longest({"compacted", "dropped"})
                                                     : longest({"snapshot"});
    return draw_text(ui.list(), small, at, alone.empty() ? Words("…") : alone, Align::Center);
  }
  if (!is_high(block, size) || name.empty()) {
    const Words both = state + " " + name;
    return draw_text(ui.list(), bold, at,
                     text_width(bold, both) <= room ? both
                     : member.saved_index == index  ? state
                                                    : name,
                     Align::Center);
  }
  const float half = std::min((block.h - 6) / 4, 0.75F * size);
  draw_text(ui.list(), bold, at - Vec2{0, half}, state, Align::Center);
  draw_text(ui.list(), small, at + Vec2{0, half}, name, Align::Center);
}

Words newest_values(const std::vector<kv::KeyValue>& store, const Pen& pen, float width) {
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
  const Words newest = words_of(*std::ranges::max_element(
      store, [](const auto& a, const auto& b) { return a.mod_revision < b.mod_revision; }));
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
  const ImU32 edge = ink(term_color(theme, entry.term));
  if (!is_harm && entry.stays) outline(ui.list(), cell, edge, kCellCorner, 2);
  if (!entry.is_committed()) dashed_cell(ui.list(), cell, edge);
  const Rect in = cell.inset(2, 2);
  const Rgb stroke = blend(theme.ground, is_harm ? theme.bad : term_color(theme, entry.term), 0.65F);
  ui.list()->AddLine(im(Vec2{in.x, in.bottom()}), im(Vec2{in.right(), in.y}), ink(stroke), 2);
  if (size <= 0) return;
  // With room for only one of them, the text says more than the term.
  const Pen pen = ui.semibold(size, theme.text);
  const Words text = text_in_cell(entry, pen, room_in(cell, size));
  if (is_high(cell, size) || text.empty() || text_width(pen, text) + 5 * size <= cell.w)
    return write_cell(ui, entry, cell, size, theme.text);
  draw_text(ui.list(), pen, cell.center(), text, Align::Center);
}

void draw_missing_cell(Ui& ui, const EntryView& entry, const Rect& cell, float size) {
  dashed_cell(ui.list(), cell, ink(ui.theme().bad));
  if (size <= 0) return;
  const Pen pen = ui.semibold(size, ui.theme().bad);
  const float room = cell.w - 4;
  const Words text = text_in_cell(entry, pen, room);
  const Words word = text.empty()
                         ? first_that_fits(pen, {"missing", "?"}, room)
                         : first_that_fits(pen, {text + " missing", "missing", "no " + text, "?"}, room);
  const float half = word == "missing" && !text.empty() && is_high(cell, size) ? 0.6F * size : 0;
  if (half > 0) draw_text(ui.list(), pen, cell.center() - Vec2{0, half}, text, Align::Center);
  draw_text(ui.list(), pen, cell.center() + Vec2{0, half}, word, Align::Center);
}

void draw_spotlight(Ui& ui, const Rect& around, Rgb color, float out) {
  outline(ui.list(), around.inset(-out, -out), ink(color), kCellCorner + out, 2);
}

void draw_cell_mark(Ui& ui, const CellMark& mark, const Rect& cells, float out) {
  draw_spotlight(ui, cells, ui.theme().text, out);
  ui.region("marked." + digits(mark.server.value()) + "." + digits(mark.last.value()), cells);
}

float refill_of(Ui& ui, const MemberView& member) {
  constexpr float kRefillS = 0.9F;
  const float share = ui.changed("refill." + digits(member.id.value()),
                                 member.process == Process::Crashed ? 1 : 0, kRefillS);
  return eased(share);
}

Lowered::~Lowered() {
  ImVector<ImDrawVert>& vertices = ui_.list()->VtxBuffer;
  for (int i = first_; i < vertices.Size && by_ != 0; ++i) vertices.Data[i].pos.y += by_;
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
