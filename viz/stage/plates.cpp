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
constexpr float kStripRest = 18;  // px for the sign of earlier entries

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

// On a small stage, harm that has found no place takes that of the role and the term, or the end of the row.
bool draw_harm_in_words(const Stage& stage, std::size_t i) {
  const auto is_dropped = [&](const CalloutPanel& panel) {
    return panel.member == i && panel.rows.front().tone == Callout::Tone::Harm &&
           stage.placer.placed(panel.handle).box.empty();
  };
  const auto panel = std::find_if(stage.callouts.begin(), stage.callouts.end(), is_dropped);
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
  Words role = role_word(member, own_standing(stage.frame.configuration, member));
  const Words name = server_name(stage.frame, member.id);
  if (stage.has_name_beside(i) || (stage.rows && name.size() > kShortName)) role = name + " " + role;
  Words term = term_in_words(stage, member, true);
  const bool has_changed = term != term_in_words(stage, member, false);
  const Rgb color = member.process == Process::Crashed ? theme.bad : theme.text;
  ui.region("note." + digits(member.id.value()), box);
  if (box.h >= 2.2F * stage.font) {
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

Words words_after_strip(const StatePlaces& state) {
  return state.is_apart ? "entry " + digits(state.last.value()) : Words();
}

// What stands before the first cell: an ellipsis for earlier entries, or a snapshot.
float width_before_strip(const Stage& stage, const MemberView& member, const StatePlaces& state) {
  const bool has_only_snapshot = state.first > member.status.last_index && !member.snapshot_index.is_zero();
  const float room = stage.kept.plate.size.x;
  return has_only_snapshot         ? std::min(room, 8.5F * stage.small)
         : state.first.value() > 1 ? kStripRest * stage.scale()
                                   : 0;
}

// All logs show the same indexes, so that they can be compared. One that ends before them, or has a mark elsewhere,
// shows a single entry with its index.
void arrange_strip(const Stage& stage, const MemberView& member, const Rect& room, StatePlaces& state) {
  const Plate& plate = stage.kept.plate;
  const raft::Index end = common_end(stage);
  raft::Index wanted = member.status.last_index;
  state.last = wanted;
  for (const CellMark& mark : marks_of(stage.decision)) {
    if (mark.server != member.id || mark.last > std::max(end, member.status.last_index + 1)) continue;
    wanted = std::min(wanted, mark.last);
    state.last = std::max(state.last, mark.last);
  }
  state.first = end + 1 - std::min<std::uint64_t>(end.value(), plate.cells);
  if (state.last + 1 > state.first + plate.cells) state.first = state.last + 1 - plate.cells;
  state.is_apart = wanted < state.first && wanted > member.snapshot_index;
  if (state.is_apart) state.first = state.last = wanted;
  if (wanted < state.first && wanted == member.status.last_index) state.first = (state.last = wanted) + 1;
  state.first = std::min(std::max(state.first, member.snapshot_index + 1), state.last + 1);
  const float before = width_before_strip(stage, member, state);
  const float width = before +
                      (plate.cell.x + kStripGap) * static_cast<float>(state.last + 1 - state.first) +
                      text_width(stage.ui.regular(stage.small, 0), words_after_strip(state)) -
                      (state.is_apart ? 0 : kStripGap);
  const float share = state.side == Side::Right ? 0 : state.side == Side::Left ? 1 : 0.5F;
  state.cell = {std::round(room.x + (room.w - width) * share + before), room.y, plate.cell.x, plate.cell.y};
}

void draw_before_strip(const Stage& stage, const MemberView& member, const StatePlaces& state) {
  Ui& ui = stage.ui;
  const float width = width_before_strip(stage, member, state);
  if (width == 0) return;
  const Rect box{state.cell.x - width, state.cell.y, width - kStripGap, state.cell.h};
  const Words last = digits(state.first.value() - 1);
  const bool is_snapshot = state.first == member.snapshot_index + 1;
  const Pen pen = ui.regular(stage.small, is_snapshot ? ui.theme().text : ui.theme().muted);
  if (is_snapshot) {
    fill(ui.list(), box, ink(snapshot_color(ui.theme())), kCellCorner);
    ui.region("snapshot." + digits(member.id.value()), box);
  }
  const Words whole = "snapshot to " + last;
  draw_text(ui.list(), pen, box.center(),
            text_width(pen, whole) <= box.w ? whole
            : box.w > 5 * stage.small       ? "snapshot"
                                            : "…",
            Align::Center);
  if (points_at(ui, box))
    ui.tooltip_now(is_snapshot ? "A snapshot replaces the log through index " + last + "."
                               : "The entries through index " + last + ". The rows show the whole log.");
}

void draw_strip(const Stage& stage, std::size_t i) {
  Ui& ui = stage.ui;
  const MemberView& member = stage.frame.members[i];
  const StatePlaces& state = stage.states[i];
  draw_before_strip(stage, member, state);
  for (raft::Index index = state.first; index <= std::min(state.last, member.status.last_index); ++index) {
    const Rect cell = stage.cell_of(i, index);
    if (const EntryView* entry = entry_at(member, index); entry != nullptr && !entry->term.is_zero()) {
      draw_log_cell(stage.frame, stage.selection, ui, member, *entry, cell, stage.small);
      ui.region("log." + digits(member.id.value()) + "." + digits(index.value()), cell);
    } else if (index == member.status.last_index && !member.status.last_term.is_zero()) {
      // The frame has another part of the logs.
      draw_cell(ui, {member.status.last_term, index, {}, index <= member.status.hard_state.commit}, cell,
                stage.small);
    } else {
      fill(ui.list(), cell, ink(ui.theme().line), kCellCorner);
    }
  }
  draw_text(ui.list(), ui.regular(stage.small, ui.theme().muted),
            {state.cell.right() + kStripGap + 2, state.cell.center().y}, words_after_strip(state));
  for (const CellMark& mark : marks_of(stage.decision)) {
    const Rect first = stage.cell_of(i, std::max(mark.first, state.first));
    const Rect last = stage.cell_of(i, std::min(mark.last, state.last));
    if (mark.server == member.id && !first.empty() && !last.empty())
      draw_cell_mark(ui, mark, bounds_of(first, last), 2);
  }
}

// Servers that change seats pass each other, and so do their plates.
bool has_arrived(const Stage& stage, std::size_t i) {
  const StageKept& kept = stage.kept;
  return stage.rows || !stage.sites.empty() || !stage.selection.stage.placed.empty() ||
         length(kept.shown[i] - kept.layout.ring.seats[kept.seat[i]].at) < stage.plain_radius;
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
    const Rect log = state.side == Side::Above ? rest.cut_top(plate.cell.y) : rest.cut_bottom(plate.cell.y);
    state.words = rest;
    if (plate.cells > 0 && stage.frame.members[i].known.last_index)
      arrange_strip(stage, stage.frame.members[i], log, state);
    stage.placer.reserve(state.whole);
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
