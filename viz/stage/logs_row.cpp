// One log of the matrix: its entries, its snapshot, and what it has lost.

#include <algorithm>

#include "viz/frame/conflicts.h"
#include "viz/frame/find.h"
#include "viz/frame/marks/harm.h"
#include "viz/stage/logs_parts.h"

namespace raftarium::viz {
namespace {

Words region_of(const char* kind, const LogRow& row) { return kind + digits(row.member.id.value()); }
Words region_of(const char* kind, const LogRow& row, raft::Index index) {
  return region_of(kind, row) + "." + digits(index.value());
}

bool is_in_view(const LogRow& row, const Rect& cell) {
  return cell.right() > row.area.x && cell.x < row.area.right();
}

// The (first, last) entry that the selected message carries. If it carries none, last is before first.
std::pair<raft::Index, raft::Index> carried(const Frame& frame, std::uint64_t message) {
  if (message == 0) return {raft::Index(1), raft::Index(0)};
  for (const MessageView& view : frame.messages) {
    if (view.id == message && !view.message.entries.empty())
      return {view.message.entries.front().index, view.message.entries.back().index};
  }
  for (const lab::TracedMessage& view : frame.trace) {
    if (view.id == message && view.entries > 0 && view.type == raft::MessageType::MsgApp)
      return {view.index + 1, view.index + view.entries};
  }
  return {raft::Index(1), raft::Index(0)};
}

// Whether the entry is committed or in conflict, and whether its holder knows that.
Words standing_in_words(const Frame& frame, const MemberView& member, const EntryView& entry) {
  switch (conflict_of(frame, entry)) {
    case Conflict::WithCommitted:
      return entry.is_committed() ? "Committed, but a different entry is committed at this index too."
                                  : "A different entry is committed at this index.";
    case Conflict::WithLeader:
      return "The leader has a different entry at this index.";
    case Conflict::WithOthers:
      return "Other servers have a different entry at this index.";
    case Conflict::None:
      break;
  }
  if (!entry.stays) return entry.committed ? "Committed." : "Not committed yet.";
  if (member.process == Process::Crashed)
    return "Committed. This server will have to learn that again after its restart.";
  return "Committed, but " + server_name(frame, member.id) + " does not know that yet.";
}

void explain_entry(const EntryView& entry, std::string_view standing, Ui& ui) {
  const Words what = entry.kind == EntryView::Kind::NoOp
                         ? "A new leader's no-op entry. Committing it commits all earlier entries"
                     : entry.type == raft::EntryType::Normal ? Words(entry.text)
                                                             : "Configuration change: " + Words(entry.text);
  const char* retry = entry.is_retry ? "A retry: the client's earlier attempt was appended too. " : "";
  ui.tooltip_now(what + (what.empty() ? "" : ". ") + retry + standing,
                 "index " + digits(entry.index.value()) + ", term " + digits(entry.term.value()));
}

bool is_whole(const LogRow& row, const Rect& cell) {
  return cell.x >= row.area.x && cell.right() <= row.area.right();
}

float size_in(const LogRow& row, const Rect& cell) {
  return is_whole(row, cell) ? row.matrix.text_size() : 0;
}

void draw_entries(const LogRow& row, Ui& ui) {
  const raft::Index snapshot = row.member.snapshot_index;
  const raft::Index from = row.matrix.index_at(row.area.x);
  const float begin =
      snapshot < row.matrix.first ? -1e9F : snapshot_block(row.matrix, row.area, snapshot).right();
  for (const EntryView& entry : row.member.entries) {
    if (entry.index < from || entry.term.is_zero()) continue;  // an exercise's table may have holes
    if (row.matrix.fold_of(entry.index) != nullptr) continue;
    const Rect cell = row.matrix.cells(row.area, entry.index, entry.index);
    if (cell.x > row.area.right()) break;
    if (cell.x < begin) continue;
    draw_log_cell(row.frame, row.selection, ui, row.member, entry,
                  common(cell, row.area.inset(-2 * kCellCorner, 0)), size_in(row, cell));
    // A click highlights the whole column.
    ui.reachable(region_of("log.", row, entry.index), cell,
                 {row.matrix.column, row.matrix.row * static_cast<float>(row.frame.members.size())});
  }
  for (const LogPast::Probe& probe : row.member.past.probes)
    ui.region(region_of("probe.", row, probe.rejected),
              row.matrix.cells(row.area, probe.rejected, probe.rejected));
}

// Without room below the log, a lost entry stays in its column for as long as that is empty.
void draw_ghosts(const LogRow& row, Ui& ui) {
  for (const EntryView& ghost : ghosts_of(row.member)) {
    const Rect cell = row.matrix.cells(row.area, ghost.index, ghost.index);
    if (!is_in_view(row, cell)) continue;
    ui.region(region_of("ghost.", row, ghost.index), cell);
    if (ghost.index > row.member.status.last_index)
      draw_ghost(ui, row.member, ghost, cell, size_in(row, cell));
  }
}

// The first of `texts` that fits into the visible part of `box`.
void write_in_box(const LogRow& row, const Rect& box, std::initializer_list<Words> texts, Ui& ui) {
  const Pen pen = ui.medium(row.matrix.text_size(), ui.theme().text);
  const Rect seen = common(box, row.area);
  draw_text(ui.list(), pen, seen.center(), first_that_fits(pen, texts, seen.w - 6), Align::Center);
}

// A new block shrinks from the columns that it replaces. A line stays in their place.
void draw_snapshot(const LogRow& row, Ui& ui) {
  constexpr float kFoldS = 0.8F;
  const raft::Index index = row.member.snapshot_index;
  const float share =
      ui.changed(region_of(row.matrix.lane > 0 ? "fold." : "logs.fold.", row), index.value(), kFoldS);
  if (index < row.matrix.first) return;
  Rect box = snapshot_block(row.matrix, row.area, index);
  const float begin = std::max(row.matrix.left, row.area.x + 4);
  const float rest = std::max(0.0F, box.x - begin);
  if (rest > 8) line(ui.list(), {begin, box.center().y}, {box.x, box.center().y}, ink(ui.theme().line), 2);
  const float unfolded = rest * (1 - eased(share));
  box = common({box.x - unfolded, box.y, box.w + unfolded, box.h}, row.area);
  if (box.w < 3 * kCellCorner) return;
  draw_snapshot_block(ui, row.member, index, box, row.matrix.text_size());
  ui.region(region_of("snapshot.", row), box);
  if (points_at(ui, box))
    ui.tooltip_now("A snapshot replaces the log through index " + digits(index.value()) + ".");
}

Rect folded_block(const LogRow& row) {
  return folded_block(row.matrix, row.area, row.member.status.last_index);
}

void draw_folded_entries(const LogRow& row, Ui& ui) {
  const Rect block = common(folded_block(row), row.area);
  if (block.w < 2 * kCellCorner) return;
  const LogMatrix::Fold& fold = row.matrix.folds.back();
  const raft::Index last = std::min(fold.last, row.member.status.last_index);
  const Words range =
      digits(fold.first.value()) + (last > fold.first ? "–" + digits(last.value()) : Words());
  fill(ui.list(), block, ink(blend(ui.theme().ground, ui.theme().muted, 0.35F)), kCellCorner);
  const float size = row.matrix.text_size();
  Rect upper = block.inset(0, std::max(0.0F, block.h / 2 - 1.3F * size));
  const bool has_two_lines = block.h >= 2.5F * size && last == fold.last;
  if (has_two_lines) write_in_box(row, upper.cut_bottom(upper.h / 2), {"committed"}, ui);
  write_in_box(row, upper, {range, "…"}, ui);
  ui.region(region_of("folded.", row), block);
  if (points_at(ui, block))
    ui.tooltip_now("Committed entries. The Logs tab shows each of them.", "index " + range);
}

// The leader's snapshot on its way, as a bar over the entries that this server lacks. Empty if it would add nothing.
Rect transfer_bar(const LogRow& row) {
  constexpr float kMinBar = 72;
  const std::optional<SnapshotTransfer>& transfer = row.member.snapshot_transfer;
  if (!transfer || transfer->index <= row.member.status.last_index) return {};
  const Rect bar = row.matrix.cells(row.area, row.member.status.last_index + 1, transfer->index);
  const raft::Index own = row.member.snapshot_index;
  const float from =
      std::max({bar.x, row.area.x + 4,
                own < row.matrix.first ? 0 : snapshot_block(row.matrix, row.area, own).right() + 3});
  return {from, bar.y, std::max(kMinBar, bar.right() - from), bar.h};
}

void draw_transfer(const LogRow& row, const Rect& bar, Ui& ui) {
  const Theme& theme = ui.theme();
  const auto share = static_cast<float>(row.member.snapshot_transfer->share);
  fill(ui.list(), {bar.x, bar.y, bar.w * share, bar.h}, ink(blend(theme.panel, theme.good, 0.42F)),
       kCellCorner);
  outline(ui.list(), bar, ink(theme.good), kCellCorner, 1.5F);
  const Words percent = share < 0.01F ? Words() : ": " + digits(static_cast<int>(share * 100)) + " %";
  write_in_box(row, bar, {"receiving a snapshot" + percent, "receiving" + percent, "receiving"}, ui);
  ui.region(region_of("transfer.", row), bar);
}

}  // namespace

void draw_log_cell(const Frame& frame, const Selection& selection, Ui& ui, const MemberView& member,
                   const EntryView& entry, const Rect& cell, float size) {
  const auto name = [&](const char* kind) {
    return kind + digits(member.id.value()) + "." + digits(entry.index.value());
  };
  draw_cell(ui, entry, cell, size);
  if (entry.index > member.durable) ui.region(name("unsynced."), cell);
  const bool may_conflict = !selection.guide.asked && (!entry.committed || frame.violations > 0);
  if (may_conflict && conflict_of(frame, entry) != Conflict::None) ui.region(name("conflict."), cell);
  const auto sent = carried(frame, selection.message);
  if (selection.entry == entry.index || selection.pointed_entry == entry.index ||
      (entry.index >= sent.first && entry.index <= sent.second)) {
    draw_spotlight(ui, cell, ui.theme().accent, 2);
    ui.region(name("lit."), cell);
  }
  if (points_at(ui, cell))
    explain_entry(entry,
                  standing_in_words(frame, member, entry) +
                      (entry.index > member.durable ? " It is not on the disk yet." : ""),
                  ui);
}

void draw_ghost(Ui& ui, const MemberView& member, const EntryView& ghost, const Rect& cell, float size) {
  if (member.harm.how == kMissing) {
    draw_missing_cell(ui, ghost, cell, size);
    if (points_at(ui, cell)) explain_entry(ghost, "Committed, but missing from this log.", ui);
    return;
  }
  draw_lost_cell(ui, ghost, cell, size);
  if (points_at(ui, cell)) explain_entry(ghost, "This log no longer has it.", ui);
}

bool points_at(const Ui& ui, const Rect& area) {
  return area.contains(vec(ImGui::GetIO().MousePos)) && ImGui::IsWindowHovered() && !ui.popup_is_open();
}

float end_of_row(const LogRow& row) {
  raft::Index last =
      std::max(row.matrix.has_pointers() ? row.member.status.last_index : last_drawn(row.member),
               row.matrix.first - 1);
  for (const CellMark& mark : marks_of(row.decision)) {
    if (mark.server == row.member.id) last = std::max(last, mark.last);
  }
  const Rect bar = transfer_bar(row);
  return std::max({row.matrix.x(last + 1) - row.matrix.gap(), bar.empty() ? row.area.x : bar.right(),
                   folded_block(row).right()});
}

Rect snapshot_block(const LogMatrix& matrix, const Rect& row, raft::Index index) {
  const Rect all = matrix.cells(row, matrix.first, index);
  const float width =
      std::min(all.w, std::max({matrix.fold, matrix.column, 112 * matrix.scale}) - matrix.gap());
  const float x = all.right() - width;
  return {matrix.lane > 0 ? std::max(x, row.x + 4) : x, all.y, width, all.h};
}

Rect folded_block(const LogMatrix& matrix, const Rect& row, raft::Index last) {
  if (matrix.folds.empty()) return {};
  const LogMatrix::Fold& fold = matrix.folds.back();
  if (!fold.has_entries || last < fold.first) return {};
  Rect block = matrix.cells(row, fold.first, fold.last);
  if (last < fold.last) block.w *= 0.75F;
  return block;
}

void draw_log_row(const LogRow& row, Ui& ui) {
  const float refill = row.matrix.disk > 0 ? refill_of(ui, row.member) : 1;
  if (row.matrix.disk > 0 && row.member.process == Process::Crashed)
    return draw_text(ui.list(), ui.regular(row.matrix.text_size(), ui.theme().muted),
                     {row.area.x + 4, row.area.center().y}, kEmptyMemory);
  const Lowered lowered(ui, row.matrix.disk * (1 - refill));
  draw_snapshot(row, ui);
  draw_folded_entries(row, ui);
  draw_entries(row, ui);
  if (!row.matrix.has_pointers() && (row.matrix.disk == 0 || !has_only_lost_in_crash(row.member)))
    draw_ghosts(row, ui);
  if (const Rect bar = transfer_bar(row); !bar.empty()) draw_transfer(row, bar, ui);
  for (const CellMark& mark : marks_of(row.decision)) {
    if (mark.server == row.member.id && mark.first >= row.matrix.first &&
        row.matrix.fold_of(mark.last) == nullptr)
      draw_cell_mark(ui, mark, row.matrix.cells(row.area, mark.first, mark.last), row.matrix.gap() / 2);
  }
}

}  // namespace raftarium::viz
