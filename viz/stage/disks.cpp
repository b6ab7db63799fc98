// A server's disk, as a strip below its log: the snapshot, the entries in their columns, the term and the vote. If the
// stage has no room for a strip at each server, that of one server stands at its foot.

#include <algorithm>
#include <array>

#include "viz/frame/find.h"
#include "viz/frame/marks/disk_words.h"
#include "viz/frame/stored_log.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

using StoredState = StoredEntry::State;

constexpr float kFootCell = 66;  // px, with its gap
constexpr float kDiskInset = 3;

// The parts of one strip.
struct DiskStrip {
  const Stage& stage;
  std::size_t i;  // in frame.members
  const MemberView& member = stage.frame.members[i];
  const StoredLog& log = *member.storage.log;
  const Rect& whole = stage.states[i].disk;
  bool is_at_foot = stage.foot_disk == whole;
  bool has_two_lines = !stage.rows || is_at_foot;
  float margin = whole.h < 26 ? 1 : kDiskInset;
  Rect line = {whole.x + kDiskInset, whole.y + margin, whole.w - 2 * kDiskInset,
               whole.h - 2 * margin - (has_two_lines ? stage.small + 2 : 0)};
  float size = std::min(stage.small, (line.h - 3.5F) / 1.2F);  // of its type

  // At the foot, the columns are its own, after one for the snapshot.
  raft::Index first_at_foot() const {
    const auto columns =
        static_cast<std::uint64_t>(std::max(2.0F, line.w / (kFootCell * stage.scale())) - 1);
    const raft::Index last = last_on_disk(member);
    return std::max(log.snapshot + 1, last + 1 - std::min(last.value(), columns));
  }
  Rect foot_column(std::uint64_t column) const {
    const float pitch = kFootCell * stage.scale();
    return {line.x + pitch * static_cast<float>(column), line.y, pitch - 4, line.h};
  }
  Rect under(const Rect& above) const {
    return above.empty() ? Rect() : Rect{above.x, line.y, above.w, line.h};
  }
  // Empty if it is out of view.
  Rect cell(raft::Index index) const {
    if (is_at_foot)
      return index < first_at_foot()
                 ? Rect()
                 : foot_column(index - first_at_foot() + (first_at_foot().value() > 1 ? 1 : 0));
    const Rect place = under(stage.cell_of(i, index));
    if (stage.rows && (stage.matrix.fold_of(index) != nullptr || index < stage.matrix.first)) return {};
    return overlap(place, snapshot()) ? Rect() : place;
  }
  Rect snapshot() const {
    if (log.snapshot.is_zero() || (stage.rows && !is_at_foot && log.snapshot < stage.matrix.first))
      return {};
    if (is_at_foot) return foot_column(0);
    if (stage.rows) return under(snapshot_block(stage.matrix, stage.matrix.row_of(i), log.snapshot));
    const Rect own_column = stage.cell_of(i, log.snapshot);
    return under(own_column.empty() ? stage.states[i].snapshot : own_column);
  }
};

void draw_disk_sign(Ui& ui, Vec2 at, float r) {
  const ImU32 color = ink(ui.theme().muted);
  const Vec2 half{r * 0.85F, r * 0.36F};
  ui.list()->AddEllipse(im(at - Vec2{0, r - half.y}), im(half), color, 0, 12, 1.25F);
  ui.list()->PathLineTo(im(at + Vec2{half.x, half.y - r}));
  ui.list()->PathEllipticalArcTo(im(at + Vec2{0, r - half.y}), im(half), 0, 0, 3.1416F, 6);
  ui.list()->PathLineTo(im(at + Vec2{-half.x, half.y - r}));
  stroke_path(ui.list(), color, 1.25F);
}

// Its left part, with a jagged edge, and the beginning of its text.
void draw_torn_record(const DiskStrip& strip, const EntryView& entry, const Rect& cell) {
  Ui& ui = strip.stage.ui;
  const float edge = cell.x + cell.w * 0.66F;
  const float jag = std::min(5.0F, cell.w / 9);
  const std::array<Vec2, 7> points{{cell.min(),
                                    {edge + jag, cell.y},
                                    {edge - jag, cell.y + cell.h * 0.3F},
                                    {edge + jag, cell.y + cell.h * 0.5F},
                                    {edge - jag, cell.y + cell.h * 0.75F},
                                    {edge + jag / 2, cell.bottom()},
                                    {cell.x, cell.bottom()}}};
  fill(ui.list(), {cell.x, cell.y, edge - jag - cell.x, cell.h},
       ink(blend(ui.theme().ground, ui.theme().bad, 0.22F)));
  for (const Vec2 point : points) ui.list()->PathLineTo(im(point));
  stroke_path(ui.list(), ink(ui.theme().bad), 2, ImDrawFlags_Closed);
  const Pen pen = ui.semibold(strip.size, ui.theme().text);
  const std::string_view text =
      entry.kind == EntryView::Kind::NoOp ? "no-op" : std::string_view(entry.text);
  const std::size_t bytes =
      fitting_bytes(pen, text, std::min(edge - jag - cell.x - 4, text_width(pen, text) - 1));
  draw_text(ui.list(), pen, {cell.x + 4, cell.center().y}, text.substr(0, bytes));
}

// How far the sync has come, 0..1.
float share_of_sync(const Frame& frame, const MemberView& member) {
  const std::int64_t left_us = member.sync_ends_us - frame.time_us;
  const std::int64_t usual_us = member.disk.sync_min_us + member.disk.sync_mean_us;
  if (left_us < 0) return 0;
  // A sync that will be torn never gets to its end.
  return usual_us <= 0 ? 0.5F
                       : std::max(0.0F, 1 - static_cast<float>(left_us) / static_cast<float>(usual_us));
}

void draw_record(const DiskStrip& strip, const EntryView& stored, StoredState state) {
  static constexpr std::array kRegions{"synced.", "unsynced.", "kept.", "torn.", "lost."};
  const Rect cell = strip.cell(stored.index);
  if (cell.empty()) return;
  Ui& ui = strip.stage.ui;
  const Theme& theme = ui.theme();
  EntryView entry{stored.term, stored.index, stored.text, false, stored.type};
  entry.kind = stored.kind;
  entry.brief = stored.brief;
  entry.shows_term = false;
  const ImU32 tint = ink(
      blend(theme.ground, term_fill(strip.stage.frame.shows_terms ? entry.term : raft::Term(1)), 0.36F));
  ui.region(Words("disk.") + kRegions.at(static_cast<std::size_t>(state)) +
                digits(strip.member.id.value()) + "." + digits(entry.index.value()),
            cell);
  if (state == StoredState::Torn) return draw_torn_record(strip, entry, cell);
  if (state == StoredState::Lost) return draw_lost_cell(ui, entry, cell, strip.size);
  const float share = state == StoredState::Unsynced ? share_of_sync(strip.stage.frame, strip.member) : 1;
  fill(ui.list(), {cell.x, cell.y, cell.w * share, cell.h}, tint, kCellCorner);
  if (state == StoredState::Unsynced) return draw_cell(ui, entry, cell, strip.size);
  if (state == StoredState::Kept) outline(ui.list(), cell, ink(theme.text), kCellCorner, 1.5F);
  write_cell(ui, entry, cell, strip.size, theme.text);
}

// Whether the restart has cut off a torn tail, and nothing has been written there since.
bool shows_cut(const MemberView& member) {
  const CrashOutcome* crash = member.storage.crash.get();
  return crash != nullptr && crash->has_torn_tail && member.process != Process::Crashed &&
         last_on_disk(member) > member.storage.log->last.index;
}

void draw_records(const DiskStrip& strip) {
  const Stage& stage = strip.stage;
  const CrashOutcome* crash = strip.member.storage.crash.get();
  const std::span<const StoredEntry> caught =
      crash != nullptr ? std::span(crash->entries) : std::span<const StoredEntry>();
  const bool is_down = strip.member.process == Process::Crashed;
  if (stage.rows && !strip.is_at_foot) {
    const Rect folded =
        strip.under(folded_block(stage.matrix, stage.matrix.row_of(strip.i), strip.log.last.index));
    if (!folded.empty() && !overlap(folded, strip.snapshot()))
      fill(stage.ui.list(), common(folded, stage.matrix.clip), ink(stage.ui.theme().line), kCellCorner);
  }
  for (const StoredEntry& one : strip.log.entries) {
    const bool is_kept = is_down && one.state == StoredState::Synced &&
                         std::ranges::any_of(caught, [&](const StoredEntry& other) {
                           return other.state == StoredState::Kept && other.entry.index == one.entry.index;
                         });
    draw_record(strip, one.entry, is_kept ? StoredState::Kept : one.state);
  }
  const Faded faded(stage.ui, is_down ? 1 : 0.45F);
  for (const StoredEntry& one : caught) {
    if (one.entry.index > strip.log.last.index && one.state != StoredState::Kept &&
        (is_down || shows_cut(strip.member)))
      draw_record(strip, one.entry, one.state);
  }
}

struct DiskNote {
  Words text;
  Words brief;
  Rgb color = 0;
};

DiskNote note_of_disk(const DiskStrip& strip) {
  const Theme& theme = strip.stage.ui.theme();
  const MemberView& member = strip.member;
  const CrashOutcome* crash = member.storage.crash.get();
  if (strip.log.is_damaged) return {"damaged: cannot be read further", "damaged", theme.bad};
  if (shows_cut(member)) return {"torn tail is cut off", "cut off", theme.text};
  if (crash != nullptr && member.process == Process::Crashed) {
    if (!member.stopped_by.empty()) return {"disk failed", "failed", theme.bad};
    if (!crash->lost_snapshot.is_zero()) return {"unsynced snapshot is lost", "snapshot lost", theme.bad};
    if (crash->entries.empty()) return {"torn tail", "torn", theme.bad};
    const StoredState last = crash->has_torn_tail ? StoredState::Torn : crash->entries.back().state;
    return {outcome_in_words(member), name_of(last), last == StoredState::Kept ? theme.text : theme.bad};
  }
  const bool is_synced =
      strip.log.is_vote_synced && strip.log.is_snapshot_synced &&
      (strip.log.entries.empty() || strip.log.entries.back().state == StoredState::Synced);
  if (!is_synced && member.sync_ends_us == 0) return {"not synced", "not synced", theme.warning};
  if (!is_synced) return {"syncing", "syncing", theme.text};
  if (member.storage.tears_next_write)
    return {"power fails in its next write", "power will fail", theme.warning};
  return {};
}

// The longest form of the term and the vote that fits; may be empty.
Words vote_on_disk(const DiskStrip& strip, const Pen& pen, float width) {
  // A changed rule may forget them at a restart, although they are on the disk.
  if (!strip.stage.frame.shows_terms || strip.stage.frame.cluster->changed_rules != nullptr) return {};
  const Words term = "term " + digits(strip.log.term.value());
  const bool has_voted = strip.log.vote != raft::kNone;
  const Words name = has_voted ? server_name(strip.stage.frame, strip.log.vote) : Words();
  return first_that_fits(
      pen,
      {term + (has_voted ? ", voted for " + name : Words(", no vote")),
       term + (has_voted ? ", vote " + name : Words(", no vote")), has_voted ? "vote " + name : term},
      width);
}

// The note comes first, and the term and the vote get the rest.
void draw_disk_words(const DiskStrip& strip) {
  const Stage& stage = strip.stage;
  Ui& ui = stage.ui;
  const Words id = digits(strip.member.id.value());
  const Pen muted = ui.regular(strip.size, ui.theme().muted);
  Rect rest = strip.has_two_lines
                  ? Rect{strip.line.x, strip.line.bottom() + 1, strip.line.w, stage.small + 2}
                  : strip.line;
  const float y = rest.center().y;
  draw_disk_sign(ui, {rest.x + 8, y}, std::min(7 * stage.scale(), rest.h / 2 - 1.5F));
  rest.cut_left(19 * stage.scale());
  const Words name =
      strip.is_at_foot ? server_name(stage.frame, strip.member.id) + "'s disk" : Words("disk");
  if (strip.is_at_foot || (stage.rows ? rest.x + text_width(muted, name) < stage.matrix.clip.x
                                      : rest.w > 170 * stage.scale())) {
    draw_text(ui.list(), muted, {rest.x, y}, name);
    rest.cut_left(text_width(muted, name) + 8);
  }
  if (!strip.has_two_lines) {
    const float end = stage.matrix.x(std::max(last_on_disk(strip.member) + 1, stage.matrix.first));
    rest.cut_left(std::max({end + 4, strip.snapshot().right() + 8, stage.matrix.clip.x + 4}) - rest.x);
  }
  const DiskNote note = note_of_disk(strip);
  const Pen pen = ui.semibold(strip.size, note.color);
  const Words& said = text_width(pen, note.text) <= rest.w ? note.text : note.brief;
  if (!said.empty() && text_width(pen, said) <= rest.w) {
    draw_text(ui.list(), pen, {rest.x, y}, said);
    ui.region("disk.note." + id, rest.cut_left(text_width(pen, said) + 10));
  }
  const Pen vote = strip.log.is_vote_synced ? muted : ui.regular(strip.size, ui.theme().warning);
  draw_text(ui.list(), vote, {rest.right() - 4, y}, vote_on_disk(strip, vote, rest.w - 4), Align::Right);
}

}  // namespace

raft::Index last_on_disk(const MemberView& member) {
  const CrashOutcome* crash = member.storage.crash.get();
  const raft::Index last = member.storage.log != nullptr ? member.storage.log->last.index : raft::Index();
  return crash == nullptr || crash->entries.empty() ? last
                                                    : std::max(last, crash->entries.back().entry.index);
}

bool shows_disks(const Stage& stage) {
  const Frame& frame = stage.frame;
  const StageView& view = stage.selection.stage;
  const auto is_read = [](const MemberView& member) { return member.storage.log != nullptr; };
  const bool is_wanted = stage.selection.guide.details ? stage.asks_for(lab::StageDetail::Disks)
                                                       : frame.notable_disk != raft::kNone;
  // A low stage needs its room for the harm.
  constexpr float kLowStage = 300;
  const auto is_harmed = [](const MemberView& member) { return member.harm.any(); };
  const bool has_room = stage.area.h >= kLowStage || std::ranges::none_of(frame.members, is_harmed);
  return (view.shows_disks || (is_wanted && has_room && !view.hides_disks)) && !frame.members.empty() &&
         std::ranges::all_of(frame.members, is_read);
}

float foot_disk_height(const Stage& stage) { return 54 * stage.scale(); }

void arrange_foot_disk(Stage& stage) {
  const Frame& frame = stage.frame;
  const MemberView* notable = find_member(frame, frame.notable_disk);
  const bool is_news =
      notable != nullptr && (notable->storage.crash != nullptr || notable->storage.tears_next_write);
  const bool has_chosen = stage.selection.chosen && stage.selection.member != raft::kNone;
  const raft::NodeId shown =
      notable == nullptr || (has_chosen && !is_news) ? stage.selection.member : notable->id;
  const float width = std::min(stage.area.w - 16, 520 * stage.scale());
  const float height = foot_disk_height(stage) - 8;
  stage.foot_disk = {stage.area.center().x - width / 2, stage.area.bottom() - height - 4, width, height};
  stage.states[stage.index_of(shown) % stage.states.size()].disk = stage.foot_disk;
  stage.placer.reserve(stage.foot_disk);
}

bool has_disk_below(const Stage& stage, std::size_t member) {
  return !stage.states[member].disk.empty() && stage.foot_disk.empty();
}

void draw_disks(const Stage& stage) {
  Ui& ui = stage.ui;
  for (std::size_t i = 0; i < stage.states.size() && stage.shows_disks; ++i) {
    if (stage.states[i].disk.empty()) continue;
    const DiskStrip strip{stage, i};
    const Faded faded(ui, stage.strength_of(strip.member) * stage.arrival * stage.arrival);
    fill(ui.list(), strip.whole, ink(ui.theme().panel), kCellCorner + 2);
    outline(ui.list(), strip.whole, ink(ui.theme().line), kCellCorner + 2);
    ui.region("disk.strip." + digits(strip.member.id.value()), strip.whole);
    if (const Rect block = strip.snapshot(); !block.empty())
      draw_snapshot_block(ui, strip.member, strip.log.snapshot, block, strip.size,
                          strip.log.is_snapshot_synced);
    draw_records(strip);
    if (const Rect cell = shows_cut(strip.member) ? strip.cell(strip.log.last.index + 1) : Rect();
        !cell.empty())
      dashed(ui.list(), {{cell.x - 2, strip.whole.y - 3}, {cell.x - 2, cell.bottom() + 3}},
             ink(ui.theme().text), 2, 4, 2);
    for (const CellMark& mark : marks_of(stage.decision)) {
      const Rect cells = bounds_of(strip.cell(mark.first), strip.cell(mark.last));
      if (mark.server == strip.member.id && strip.member.process == Process::Crashed && !cells.empty())
        draw_cell_mark(ui, mark, cells, 2);
    }
    draw_disk_words(strip);
    if (points_at(ui, strip.whole))
      ui.tooltip_now(
          "What a restart would find. A dashed record is not synced yet, so a power failure may lose it.",
          "Disk of " + server_name(stage.frame, strip.member.id));
  }
}

}  // namespace raftarium::viz
