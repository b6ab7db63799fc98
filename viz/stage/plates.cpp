// A server's plate: its role and term in words, and in the ring also the end of its log.

#include <algorithm>

#include "viz/actions/site_acts.h"
#include "viz/frame/conflicts.h"
#include "viz/frame/find.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

using Side = Seat::Side;

constexpr float kStripGap = 3;    // px between cells
constexpr float kStripRest = 15;  // px for the sign of earlier or later entries

// "term 1 → 2" only right after the change.
Words term_in_words(const Stage& stage, const MemberView& member, bool with_change) {
  if (!member.known.term) return {};
  const raft::Term term = member.status.hard_state.term;
  const DecisionMark::Change* change = with_change ? change_of(stage.decision, member.id) : nullptr;
  const bool has_changed =
      change != nullptr && change->after.hard_state.term == term && change->before.hard_state.term != term;
  return "term " + (has_changed ? digits(change->before.hard_state.term.value()) + " → " : Words()) +
         digits(term.value());
}

bool has_crashed_after_leading(const Frame& frame, const MemberView& member) {
  const raft::HardState& state = member.status.hard_state;
  return member.process == Process::Crashed && state.vote == member.id &&
         std::ranges::any_of(frame.marks, [&](const lab::Mark& mark) {
           return mark.kind == lab::Mark::Kind::Leader && mark.node == member.id &&
                  mark.term == state.term && mark.event <= frame.event;
         });
}

// On a small stage, harm that has found no place takes that of the role and the term, or the end of the row.
bool draw_harm_in_words(const Stage& stage, std::size_t i) {
  const auto is_dropped = [&](const CalloutPanel& panel) {
    return panel.member == i && panel.rows.front().tone == Callout::Tone::Harm &&
           stage.placer.placed(panel.handle).box.empty();
  };
  const auto panel = std::ranges::find_if(stage.callouts, is_dropped);
  if (panel == stage.callouts.end()) return false;
  const MemberView& member = stage.frame.members[i];
  const Harm& harm = member.harm;
  Rect box = stage.states[i].words;
  if (box.empty() && stage.rows) box = stage.matrix.row_of(i).cut_right(stage.matrix.tail - 12).inset(0, 2);
  if (box.empty() || (stage.states[i].words.empty() && !stage.placer.is_free(box))) return false;
  const Pen pen = stage.ui.semibold(stage.small, stage.ui.theme().bad);
  const Words words = harm.lost.empty()
                          ? panel->rows.front().text
                          : "entry " + digits(harm.lost.front().index.value()) + " " + harm.how;
  draw_text(stage.ui.list(), pen, {box.x, box.center().y}, fitted(pen, words, box.w));
  stage.ui.region("harm." + digits(member.id.value()), box);
  return true;
}

void draw_state_words(const Stage& stage, std::size_t i) {
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const MemberView& member = stage.frame.members[i];
  const Rect& box = stage.states[i].words;
  // Half a word would be harder to read than none.
  const auto covers = [&](const StageOffer& offer) { return overlap(offer.box, box); };
  if (!stage.stacks.empty() && std::ranges::any_of(stage.offers, covers)) return;
  Words role = role_word(member, own_standing(stage.frame.configuration, member));
  const Words name = server_name(stage.frame, member.id);
  if (stage.has_name_beside(i) || (stage.rows && name.size() > kShortName)) role = name + " " + role;
  Words term = term_in_words(stage, member, true);
  const bool has_changed = term != term_in_words(stage, member, false);
  if (has_dropped(stage, i, Callout::Kind::Asking)) {
    term = "term stays " + digits(member.status.hard_state.term.value());
    ui.region("asking." + digits(member.id.value()), box);
  }
  const bool has_two_lines = box.h >= 2.2F * stage.font;
  if (!term.empty() && has_crashed_after_leading(stage.frame, member) &&
      text_width(ui.regular(stage.small, 0), (has_two_lines ? "led " : role + ", led ") + term) <= box.w)
    term.insert(0, "led ");
  const Rgb color = member.process == Process::Crashed ? theme.bad : theme.text;
  ui.region("note." + digits(member.id.value()), box);
  if (has_two_lines) {
    if (const sim::Sites* sites = sites_in(stage.frame))
      term += Words(", ") + sites->table().names[sites->of(member.id)];
    const Pen upper =
        ui.regular(text_width(ui.regular(stage.font, 0), role) <= box.w ? stage.font : stage.small, color);
    const Pen lower =
        has_changed ? ui.semibold(stage.small, theme.text) : ui.regular(stage.small, theme.muted);
    draw_text(ui.list(), upper, {box.x, box.y + box.h * (term.empty() ? 0.5F : 0.25F)},
              fitted(upper, role, box.w));
    return draw_text(ui.list(), lower, {box.x, box.y + box.h * 0.75F}, fitted(lower, term, box.w));
  }
  // If there is too little room, the type gets smaller. Then the role goes, which the shape shows too.
  const Words both = term.empty() ? role : role + ", " + term;
  Pen pen = has_changed ? ui.semibold(stage.font, color) : ui.regular(stage.font, color);
  if (text_width(pen, both) > box.w || pen.size > box.h + 2) pen.size *= stage.small / stage.font;
  const Words words =
      text_width(pen, both) <= box.w
          ? both
          : fitted(pen, member.process == Process::Running && !term.empty() ? term : role, box.w);
  const Side side = stage.rows ? Side::Right : stage.states[i].side;
  const float share = side == Side::Right ? 0 : side == Side::Left ? 1 : 0.5F;
  draw_text(ui.list(), pen, {box.x + (box.w - text_width(pen, words)) * share, box.center().y}, words);
}

// The last index of the longest log.
raft::Index common_end(const Stage& stage) {
  raft::Index end;
  for (const MemberView& member : stage.frame.members) end = std::max(end, member.status.last_index);
  return end;
}

// One cell gives way if the others need its room: for "term 10", or in a long log for a value such as "k4=32".
std::uint64_t cells_in_strip(const Stage& stage) {
  const auto needs_room = [](const MemberView& member) {
    constexpr std::ptrdiff_t kRecent = 8;  // entries
    const auto newest = member.entries.rbegin();
    return member.status.last_term.value() >= 10 ||
           (std::ssize(member.entries) > kRecent &&
            std::any_of(newest, newest + kRecent,
                        [](const EntryView& entry) { return entry.text.size() >= 5; }));
  };
  const std::vector<MemberView>& all = stage.frame.members;
  const std::size_t cells = stage.kept.plate.cells;
  return cells > 2 && std::ranges::any_of(all, needs_room) ? cells - 1 : cells;
}

// The indexes that the strip must not leave out: its log's end, its marks, and what it has lost.
std::pair<raft::Index, raft::Index> wanted_indexes(const Stage& stage, const MemberView& member) {
  raft::Index first = member.status.last_index;
  raft::Index last = first;
  raft::Index marked;
  for (const CellMark& mark : marks_of(stage.decision)) {
    if (mark.server != member.id || mark.last > std::max(common_end(stage), member.status.last_index + 1))
      continue;
    first = std::min(first, mark.last);
    last = std::max(last, mark.last);
    marked = std::max(marked, mark.last);
  }
  if (stage.kept.plate.disk > 0 && last_on_disk(member) > last) {
    first = member.status.last_index + 1;
    last = last_on_disk(member);
  }
  const std::span<const EntryView> lost = shown_losses(stage, member);
  if (lost.empty()) return {first, last};
  // Harm lasts, so it must not keep the end of a growing log out of view.
  constexpr std::uint64_t kMaxHidden = 8;
  const raft::Index from = lost.front().index;
  const bool is_outgrown = !member.harm.lost.empty() && last > from + kMaxHidden;
  const bool hides_mark = marked > from && marked + 1 >= from + cells_in_strip(stage);
  if (is_outgrown || hides_mark) return {first, last};
  return {marked.is_zero() ? from : std::min(first, from), std::max(last, lost.back().index)};
}

// Before scenario version 7, a snapshot without a state takes up index 1.
bool has_snapshot_block(const Stage& stage, const MemberView& member) {
  return member.snapshot_index >= stage.frame.first_index &&
         (stage.kept.plate.cells > 1 || member.snapshot_index == member.status.last_index);
}

// Logs show the same indexes if they can, so that they can be compared.
void choose_indexes(const Stage& stage, const MemberView& member, StatePlaces& state) {
  const std::uint64_t cells = cells_in_strip(stage);
  const auto ending_at = [&](raft::Index end) { return end + 1 - std::min(end.value(), cells); };
  const auto [wanted, last] = wanted_indexes(stage, member);
  state.last = last;
  state.first = ending_at(std::max(common_end(stage), last));
  if (wanted < state.first) state.first = ending_at(last);
  if (wanted < state.first && wanted > member.snapshot_index) {
    state.first = wanted;
    // The last cell makes room for the sign of later entries.
    state.last = wanted + (std::max<std::uint64_t>(cells, 2) - (wanted.value() > 1 ? 2 : 1));
    state.last = std::min(state.last, wanted + (cells - 1));
  }
  // A snapshot takes the place of a cell, and so does the sign of entries between it and the cells.
  if (has_snapshot_block(stage, member)) {
    const bool hides_entries = state.last - std::min(state.last, member.snapshot_index) >= cells;
    const std::uint64_t left =
        std::max<std::uint64_t>(cells, hides_entries ? 3 : 2) - (hides_entries ? 2 : 1);
    const raft::Index first = state.last + 1 - std::min(state.last.value(), left);
    state.first = std::max(state.first, wanted > member.snapshot_index ? std::min(first, wanted) : first);
    state.last = std::min(state.last, std::max(state.first, member.snapshot_index + 1) + (left - 1));
  }
  state.first = std::min(std::max(state.first, member.snapshot_index + 1), state.last + 1);
}

// Empty unless the plate is too low for a line of indexes.
Words index_before_cell(const Stage& stage, const StatePlaces& state) {
  if (stage.kept.plate.heading > 0 || state.first > state.last) return {};
  if (stage.has_brief_cells() && state.first.value() == 1) return {};
  return "#" + digits(state.first.value());
}

// What stands between the snapshot and the first cell: its index, or an ellipsis for earlier entries.
float width_before_strip(const Stage& stage, const MemberView& member, const StatePlaces& state) {
  const bool has_block = has_snapshot_block(stage, member);
  if (const Words index = index_before_cell(stage, state); !index.empty() && !has_block)
    return text_width(stage.ui.regular(stage.small, 0), index) + 2 * kStripGap;
  if (has_block) return state.first > member.snapshot_index + 1 ? kStripRest * stage.scale() : 0;
  return state.first.value() > 1 ? kStripRest * stage.scale() : 0;
}

void arrange_strip(const Stage& stage, const MemberView& member, const Rect& room, StatePlaces& state) {
  const Plate& plate = stage.kept.plate;
  choose_indexes(stage, member, state);
  const auto count = static_cast<float>(state.last + 1 - state.first);
  const float block = !has_snapshot_block(stage, member) ? 0
                      : count == 0                       ? std::min(room.w, 8.5F * stage.small)
                                                         : std::min(4.8F * stage.small, room.w * 0.52F);
  const float before = block + width_before_strip(stage, member, state);
  const float after = state.last < member.status.last_index ? kStripRest * stage.scale() : 0;
  const float pitch = std::min(plate.cell.x + kStripGap,
                               std::floor((room.w + kStripGap - before - after) / std::max(1.0F, count)));
  const float width = before + pitch * count - kStripGap + after;
  // A disk begins at the plate's edge, and its records are in the columns of the log.
  const float share = state.side == Side::Right || plate.disk > 0 ? 0 : state.side == Side::Left ? 1 : 0.5F;
  state.cell = {std::round(room.x + (room.w - width) * share + before), room.y + plate.heading,
                std::max(1.0F, pitch - kStripGap), plate.cell.y};
  if (block > 0) state.snapshot = {state.cell.x - before, state.cell.y, block - kStripGap, state.cell.h};
}

// `foot`: the y at which the line of indexes ends.
void draw_strip_indexes(const Stage& stage, std::size_t i, float foot) {
  Ui& ui = stage.ui;
  const StatePlaces& state = stage.states[i];
  const Pen pen = ui.regular(stage.small, ui.theme().muted);
  const float heading = stage.kept.plate.heading;
  for (raft::Index index = state.first; index <= state.last && heading > 0; ++index) {
    const Rect cell = stage.cell_of(i, index);
    const Words number = digits(index.value());
    const Words named = "index " + number;
    const bool is_named =
        index == state.first && state.snapshot.empty() && text_width(pen, named) <= cell.w + stage.small;
    draw_text(ui.list(), pen, {cell.center().x, foot - heading / 2 - 2}, is_named ? named : number,
              Align::Center);
  }
}

void draw_before_strip(const Stage& stage, const MemberView& member, const StatePlaces& state) {
  Ui& ui = stage.ui;
  const Pen pen = ui.regular(stage.small, ui.theme().muted);
  if (!state.snapshot.empty()) {
    const Words last = digits(member.snapshot_index.value());
    const float heading = stage.kept.plate.heading;
    draw_snapshot_block(ui, member, member.snapshot_index, state.snapshot, stage.small);
    if (heading > 0 && state.first <= state.last)
      draw_text(ui.list(), pen, {state.snapshot.center().x, state.cell.y - heading / 2 - 2}, "1–" + last,
                Align::Center);
    ui.region("snapshot." + digits(member.id.value()), state.snapshot);
    if (points_at(ui, state.snapshot))
      ui.tooltip_now("A snapshot replaces the log through index " + last + ".");
  }
  const float width = width_before_strip(stage, member, state);
  if (width == 0) return;
  const Rect box{state.cell.x - width, state.cell.y, width - kStripGap, state.cell.h};
  const Words index = state.snapshot.empty() ? index_before_cell(stage, state) : Words();
  draw_text(ui.list(), pen, box.center(), index.empty() ? Words("…") : index, Align::Center);
  if (index.empty() && points_at(ui, box))
    ui.tooltip_now("The entries through index " + digits(state.first.value() - 1) +
                   ". The Logs tab shows the whole log.");
}

void draw_strip(const Stage& stage, std::size_t i) {
  Ui& ui = stage.ui;
  const MemberView& member = stage.frame.members[i];
  const StatePlaces& state = stage.states[i];
  const bool has_disk = has_disk_below(stage, i);
  const float refill = has_disk ? refill_of(ui, member) : 1;
  const Pen pen = ui.regular(stage.small, ui.theme().muted);
  if (has_disk && member.process == Process::Crashed) {
    // The indexes are now those of the disk, so they stand right above it.
    draw_text(ui.list(), pen, {state.disk.center().x, state.cell.center().y - stage.kept.plate.heading},
              kEmptyMemory, Align::Center);
    return draw_strip_indexes(stage, i, state.disk.y);
  }
  const Lowered lowered(ui, state.cell.h * (1 - refill));
  draw_before_strip(stage, member, state);
  for (raft::Index index = state.first; index <= std::min(state.last, member.status.last_index); ++index) {
    const Rect cell = stage.cell_of(i, index);
    if (const EntryView* entry = entry_at(member, index); entry != nullptr && !entry->term.is_zero()) {
      const bool is_brief = stage.has_brief_cells() && entry->kind != EntryView::Kind::Initial &&
                            entry->term == member.status.hard_state.term;
      draw_log_cell(stage.frame, stage.selection, ui, member, is_brief ? without_term(*entry) : *entry,
                    cell, stage.small);
      ui.region("log." + digits(member.id.value()) + "." + digits(index.value()), cell);
    } else if (index == member.status.last_index && !member.status.last_term.is_zero()) {
      // The frame has another part of the logs.
      draw_cell(ui, {member.status.last_term, index, {}, index <= member.status.hard_state.commit}, cell,
                stage.small);
    } else {
      fill(ui.list(), cell, ink(ui.theme().line), kCellCorner);
    }
  }
  draw_strip_indexes(stage, i, state.cell.y);
  if (state.last < member.status.last_index)
    draw_text(ui.list(), pen, {stage.cell_of(i, state.last).right() + kStripGap, state.cell.center().y},
              "…");
  for (const CellMark& mark : marks_of(stage.decision)) {
    const Rect first = stage.cell_of(i, std::max(mark.first, state.first));
    const Rect last = stage.cell_of(i, std::min(mark.last, state.last));
    if (mark.server == member.id && !first.empty() && !last.empty())
      draw_cell_mark(ui, mark, bounds_of(first, last), 2);
  }
}

// The words of a server with lost entries are not reserved yet, so the other plates count as a whole.
bool is_free_beside_plates(const Stage& stage, std::size_t own, const Rect& box) {
  return stage.placer.is_free(box) && std::ranges::none_of(stage.states, [&](const StatePlaces& one) {
           return &one != &stage.states[own] && overlap(one.whole, box);
         });
}

// A free place for a server's words, before its lost entries or beside it. If there is none, its shape shows the term.
Rect place_aside(const Stage& stage, std::size_t i) {
  const StatePlaces& state = stage.states[i];
  const Vec2 size{8.2F * stage.font, state.words.h - 4};
  const Vec2 away{outer_radius(stage.radius) + 6 + size.x / 2, 0};
  for (const Vec2 at : {Vec2{state.lost.x - 4 - size.x / 2, state.lost.center().y}, stage.at[i] - away,
                        stage.at[i] + away}) {
    if (is_free_beside_plates(stage, i, box_around(at, size))) return box_around(at, size);
  }
  return {};
}

// Lost entries are on the outer side of the log, or else in the place of the server's words.
void arrange_losses(Stage& stage, std::size_t i) {
  StatePlaces& state = stage.states[i];
  Rect columns;
  for (const EntryView& entry : shown_losses(stage, stage.frame.members[i]))
    columns = bounds_of(columns, stage.cell_of(i, entry.index));
  if (columns.empty()) return;
  for (const float height : {columns.h, state.words.h - 2}) {
    const float y = state.side == Side::Above ? state.whole.y - height - 4 : state.whole.bottom() + 4;
    state.lost = {columns.x, y, columns.w, height};
    if (is_free_beside_plates(stage, i, state.lost)) return;
  }
  state.lost.y = state.words.y + (state.side == Side::Above ? 3.0F : -1.0F);
  stage.placer.reserve(state.lost);
  state.words = place_aside(stage, i);
}

// Lines may cross the part of the box that the words leave empty.
void reserve_words(Stage& stage, std::size_t i) {
  const MemberView& member = stage.frame.members[i];
  const StatePlaces& state = stage.states[i];
  Rect box = state.words;
  stage.placer.keep_labels_off(box);
  if (member.process == Process::Running && !member.harm.any() &&
      member.status.soft_state.role != raft::Role::PreCandidate) {
    const Words words = role_word(member, own_standing(stage.frame.configuration, member)) + Words(", ") +
                        term_in_words(stage, member, true);
    const float spare = std::max(0.0F, box.w - text_width(stage.ui.semibold(stage.font, 0), words));
    box.cut_left(state.side == Side::Right ? 0 : state.side == Side::Left ? spare : spare / 2);
    box.w = state.words.w - spare;
  }
  stage.placer.reserve(box);
}

// Servers that change seats pass each other, and so do their plates.
bool has_arrived(const Stage& stage, std::size_t i) {
  const StageKept& kept = stage.kept;
  return stage.rows || !stage.sites.empty() || !stage.selection.stage.placed.empty() ||
         length(kept.shown[i] - kept.layout.ring.seats[i].at) < stage.plain_radius;
}

}  // namespace

Rect Stage::cell_of(std::size_t member, raft::Index index) const {
  if (rows) {
    const Rect cell = matrix.cells(matrix.row_of(member), index, index);
    return cell.x >= matrix.clip.x && cell.right() <= matrix.clip.right() ? cell : Rect();
  }
  const StatePlaces& state = states[member];
  if (state.cell.empty() || index < state.first || index > state.last) return {};
  return state.cell.moved({(state.cell.w + kStripGap) * static_cast<float>(index - state.first), 0});
}

// The words are next to the server, and the log is beyond them.
void arrange_plates(Stage& stage) {
  const Plate& plate = stage.kept.plate;
  for (std::size_t i = 0; plate.size.y > 0 && i < stage.at.size(); ++i) {
    StatePlaces& state = stage.states[i];
    Rect rest = state.whole = plate_of({stage.at[i], state.side}, stage.radius, plate.size);
    const float height = plate.heading + plate.cell.y + plate.disk + plate.notes;
    const Rect log = state.side == Side::Above ? rest.cut_top(height) : rest.cut_bottom(height);
    state.words = rest;
    state.log = log;
    if (stage.half == Stage::Half::Ring) {
      state.notes = log;
      reserve_words(stage, i);
      continue;
    }
    if (plate.disk > 0) state.disk = {log.x, log.bottom() - plate.disk + 3, log.w, plate.disk - 4};
    if (plate.cells > 0 && stage.frame.members[i].known.last_index)
      arrange_strip(stage, stage.frame.members[i], log.inset(plate.disk > 0 ? 3 : 0, 0), state);
    const MemberView& member = stage.frame.members[i];
    const bool is_blank = member.status.last_index.is_zero() && plate.disk == 0 && plate.heading == 0 &&
                          member.process == Process::Running && ghosts_of(member).empty();
    is_blank ? stage.placer.keep_labels_off(log) : stage.placer.reserve(log);
    if (shown_losses(stage, member).empty()) reserve_words(stage, i);
  }
  for (std::size_t i = 0; plate.size.y > 0 && stage.half != Stage::Half::Ring && i < stage.at.size(); ++i) {
    if (shown_losses(stage, stage.frame.members[i]).empty()) continue;
    arrange_losses(stage, i);
    stage.placer.reserve(stage.states[i].lost);
    stage.placer.reserve(stage.states[i].words);
  }
}

void draw_plates(const Stage& stage) {
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    const Faded faded(stage.ui, stage.strength_of(stage.frame.members[i]) * stage.arrival * stage.arrival *
                                    (has_arrived(stage, i) ? 1.0F : kSteppedBack));
    if (!stage.states[i].cell.empty()) draw_strip(stage, i);
    if (!draw_harm_in_words(stage, i) && !stage.states[i].words.empty()) draw_state_words(stage, i);
  }
}

}  // namespace raftarium::viz
