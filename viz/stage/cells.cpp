#include "viz/stage/cells.h"

#include <algorithm>
#include <array>

#include "viz/frame/entry_words.h"

namespace raftarium::viz {
namespace {

void dashed_cell(ImDrawList* list, const Rect& cell, float corner, ImU32 color) {
  const Rect r = cell.inset(0.25F, 0.25F);
  const float c = corner * 0.6F;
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

// "+S4 −S1" for "joint: add voter S4, remove S1".
Words abbreviated_change(std::string_view text) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 6> kShort{
      {{"joint: ", ""},
       {"add voter ", "+"},
       {"add learner ", "learner "},
       {"remove ", "−"},
       {",", ""},
       {"leave joint", "leave"}}};
  Words words(text);
  for (const auto& [whole, brief] : kShort) {
    for (std::size_t at = 0; (at = words.find(whole, at)) != Words::npos;)
      words.replace(at, whole.size(), brief);
  }
  return words;
}

// The text beside the term; may be empty.
std::string_view cell_text(const Frame& frame, const EntryView& entry) {
  if (entry.text == "–") return "no-op";
  // The initial entries of a scenario only have to differ, so their values repeat their term and position.
  const bool is_initial =
      frame.cluster != nullptr && !frame.cluster->logs.empty() &&
      std::string_view(entry.text) == "x=" + digits(entry.term.value()) + "." +
                                          digits(entry.index.value() + 1 - frame.first_index.value());
  return is_initial ? std::string_view() : entry.text;
}

float size_in_cell(const Rect& cell) {
  if (cell.h >= 33 && cell.w >= 60) return cell.h >= 44 ? type::kLarge : type::kBody;
  return cell.h < 13 ? 9 : cell.h < 15 ? 10 : type::kSmall;
}

// The term, and the entry's text if there is room.
void write_cell(Ui& ui, const Frame& frame, const EntryView& entry, const Rect& cell, Rgb color) {
  constexpr float kMinForText = 40;
  const Pen bold = ui.semibold(size_in_cell(cell), color);
  const Words term = digits(entry.term.value());
  if (cell.w < kMinForText) return draw_text(ui.list(), bold, cell.center(), term, Align::Center);
  const std::string_view text = cell_text(frame, entry);
  Pen pen = ui.medium(size_in_cell(cell), color);
  const bool is_tight = text_width(pen, text) + text_width(bold, term) + 20 > cell.w;
  if (is_tight) pen = ui.medium(std::min(type::kSmall, size_in_cell(cell)), color);
  const float margin = is_tight ? 4.0F : cell.w < 64 ? 5.0F : 8.0F;
  const float room = cell.w - 2 * margin - text_width(bold, term) - 4;
  Words words(text);
  if (text_width(pen, words) > room) {
    // "k12" says more than "k1…". Most runs write only x, so then the value tells the entries apart.
    words = entry.type != raft::EntryType::Normal
                ? abbreviated_change(text)
                : Words(text.starts_with("x=") ? text.substr(1) : text.substr(0, text.find('=')));
    if (entry.type != raft::EntryType::Normal && text.starts_with("joint") && text_width(pen, words) > room)
      words = "joint";
    words = room < 36 && text_width(pen, words) > room ? Words() : fitted(pen, words, room);
  }
  if (words.empty()) return draw_text(ui.list(), bold, cell.center(), term, Align::Center);
  draw_text(ui.list(), bold, {cell.x + margin, cell.center().y}, term);
  draw_text(ui.list(), pen, {cell.right() - margin, cell.center().y}, words, Align::Right);
}

// "x=2 y=5", or "y=5 …" if only the newer one fits.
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
    for (const kv::KeyValue& pair : store) all += (all.empty() ? "" : " ") + words_of(pair);
    if (store.size() == 1 || text_width(pen, all) <= width) return fit(pen, all, width);
  }
  const Words newest =
      words_of(*std::max_element(store.begin(), store.end(), [](const auto& a, const auto& b) {
        return a.mod_revision < b.mod_revision;
      }));
  const Words both = newest + " …";
  return text_width(pen, both) <= width ? both : fit(pen, newest, width);
}

}  // namespace

void hatch(ImDrawList* list, const Rect& cell, ImU32 color) {
  constexpr float kApart = 6;
  const Rect r = cell.inset(1.5F, 1.5F);
  for (int i = 1; kApart * static_cast<float>(i) < r.w + r.h; ++i) {
    const float along = kApart * static_cast<float>(i);
    line(list, {r.x + std::min(along, r.w) - 0.5F, r.y + std::max(0.0F, along - r.w) - 0.5F},
         {r.x + std::max(0.0F, along - r.h) - 0.5F, r.y + std::min(along, r.h) - 0.5F}, color, 2);
  }
}

void draw_cell(Ui& ui, const Frame& frame, const EntryView& entry, const Rect& cell, bool is_synced,
               bool has_text) {
  const Theme& theme = ui.theme();
  ImDrawList* list = ui.list();
  const Rgb color = term_fill(entry.term);
  // A change of the configuration is a pill.
  const float corner = entry.type == raft::EntryType::Normal ? kCellCorner : std::min(cell.w, cell.h) / 2;
  const bool is_solid = entry.committed && is_synced;
  fill(list, cell, ink(blend(theme.ground, color, is_solid ? 1 : is_synced ? 0.2F : 0)), corner);
  if (!is_synced) hatch(list, cell, ink(color, theme.dark ? 0.3F : 0.45F));
  const ImU32 edge = ink(term_color(theme, entry.term));
  if (!entry.committed) dashed_cell(list, cell, corner, edge);
  if (entry.committed && !is_synced) outline(list, cell, edge, corner, 1.5F);
  const float dot = cell.h >= 18 ? 2 : 1.5F;
  if (entry.stays) list->AddCircleFilled(im(cell.max() - Vec2{dot, dot} * 2.2F), dot, edge, 8);
  if (has_text) write_cell(ui, frame, entry, cell, is_solid ? kOnTerm : theme.text);
}

void draw_lost_cell(Ui& ui, const Frame& frame, const EntryView& entry, const Rect& cell, float strength,
                    bool has_text) {
  const Theme& theme = ui.theme();
  const bool is_harm = entry.is_committed();
  if (is_harm) fill(ui.list(), cell, ink(blend(theme.ground, term_fill(entry.term), 0.3F)), kCellCorner);
  outline(ui.list(), cell, is_harm ? ink(theme.bad) : ink(term_color(theme, entry.term), 0.7F * strength),
          kCellCorner, is_harm ? 2 : 1);
  const float out = is_harm ? 4 : -2;
  line(ui.list(), {cell.x - out, cell.bottom() - 3}, {cell.right() + out, cell.y + 2},
       is_harm ? ink(theme.bad) : ink(theme.muted, strength), is_harm && cell.h > 24 ? 2.5F : 1.25F);
  if (has_text) write_cell(ui, frame, entry, cell, is_harm ? theme.text : theme.muted);
}

void draw_values(Ui& ui, const MemberView& member, const Rect& box) {
  const Theme& theme = ui.theme();
  const bool differs = !member.harm.value.empty();
  fill(ui.list(), box, ink(theme.panel), kCellCorner);
  outline(ui.list(), box, ink(differs ? theme.bad : theme.line), kCellCorner, differs ? 2 : 1);
  const Pen pen = ui.medium(size_in_cell(box), differs                ? theme.bad
                                               : member.store.empty() ? theme.muted
                                                                      : theme.text);
  const Words words = differs                ? fitted(pen, member.harm.value, box.w - 4)
                      : member.store.empty() ? Words("–")
                                             : newest_values(member, pen, box.w - 4);
  draw_text(ui.list(), pen, box.center(), words, Align::Center);
  ui.region("values." + digits(member.id.value()), box);
}

void draw_spotlight(Ui& ui, const Rect& around, Rgb color) {
  const float out = around.h >= 28 && around.w >= 40 ? 3.5F : 2;
  outline(ui.list(), around.inset(-out, -out), ink(color), kCellCorner + out, 2);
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
