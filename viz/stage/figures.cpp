// Figures: diagrams that an answer shows beside the cluster. This file gives them their room, and draws the leader's
// uncommitted bytes and the steps of compaction. roles.cpp draws the diagram of roles.

#include <algorithm>
#include <array>
#include <cmath>
#include <ranges>

#include "storage/wal_reader.h"
#include "viz/frame/find.h"
#include "viz/frame/stored_log.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

constexpr float kFigureLine = 1.5F;  // as a multiple of the type's size

// Takes a line off the top of `rest` for the first of the texts that fits.
void write_figure_line(Ui& ui, const Pen& pen, Rect& rest, std::initializer_list<Words> texts) {
  const Rect row = rest.cut_top(pen.size + 4);
  draw_text(ui.list(), pen, {row.x, row.center().y}, first_that_fits(pen, texts, row.w));
}

// The entries that count against a leader's limit: those of its own term that it has not applied.
struct UncommittedEntries {
  Passing<const EntryView*> entries;
  std::uint64_t bytes = 0;
  bool is_complete = true;  // false: the frame has only a part of them
};

UncommittedEntries uncommitted_of(const MemberView& leader) {
  const raft::Status& status = leader.status;
  UncommittedEntries all;
  for (const EntryView& entry : leader.entries) {
    if (entry.index <= status.applied || entry.term != status.hard_state.term || entry.data.empty())
      continue;
    all.entries.push_back(&entry);
    all.bytes += entry.data.size();
  }
  all.is_complete = status.applied == status.last_index ||
                    (!leader.entries.empty() && leader.entries.front().index <= status.applied + 1 &&
                     leader.entries.back().index == status.last_index);
  return all;
}

// Each entry is as wide as its bytes.
void draw_uncommitted_entries(const Stage& stage, const UncommittedEntries& all, Rect bar,
                              float px_per_byte, float size) {
  Ui& ui = stage.ui;
  const Pen bold = ui.semibold(size, ui.theme().text);
  const Pen plain = ui.regular(size, ui.theme().text);
  for (const EntryView* entry : all.entries) {
    const Rect own = bar.cut_left(px_per_byte * static_cast<float>(entry->data.size()));
    Rect cell = own.inset(std::min(1.5F, own.w / 4), 3);
    fill(ui.list(), cell, ink(blend(ui.theme().ground, term_fill(entry->term), 0.3F)), kCellCorner);
    const Words text = first_that_fits(bold, {Words(entry->text)}, cell.w - 4);
    const Words bytes = first_that_fits(plain, {digits(entry->data.size()) + " B"}, cell.w - 4);
    if (cell.h >= 2 * bold.size) {
      cell = cell.inset(0, cell.h / 2 - bold.size);
      draw_text(ui.list(), plain, cell.cut_bottom(bold.size).center(), bytes, Align::Center);
    }
    draw_text(ui.list(), bold, cell.center(), text, Align::Center);
  }
}

void draw_uncommitted(const Stage& stage, Rect area, float size) {
  constexpr float kMinBytesWithoutLimit = 200;
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const MemberView* leader = shown_leader(stage.frame, stage.selection, stage.decision);
  area = area.inset(0, std::max(0.0F, area.h - 10 * size) / 2);
  if (leader == nullptr)
    return write_figure_line(ui, ui.regular(size, theme.muted), area, {"There is no leader."});
  const UncommittedEntries all = uncommitted_of(*leader);
  const std::int64_t limit = stage.frame.cluster_now->of(leader->id).max_uncommitted_size;
  const Words title = server_name(stage.frame, leader->id) + "'s uncommitted entries";
  const Words sum = (all.is_complete ? "" : "at least ") + digits(all.bytes) +
                    (limit > 0 ? " of " + digits(limit) + " bytes" : Words(" bytes, no limit"));
  ui.read(title + ": " + sum + ".");
  write_figure_line(ui, ui.regular(size, theme.muted), area, {title});
  write_figure_line(ui, ui.semibold(std::round(1.4F * size), theme.text), area, {sum});
  const Rect foot = area.cut_bottom(kFigureLine * size);
  const auto bytes = static_cast<float>(all.bytes);
  const float px_per_byte =
      area.w / std::max(bytes, limit > 0 ? static_cast<float>(limit) : kMinBytesWithoutLimit);
  const Rect bar = area.inset(0, 0.3F * size);
  fill(ui.list(), bar, ink(theme.panel), kCellCorner);
  outline(ui.list(), bar, ink(theme.line), kCellCorner);
  draw_uncommitted_entries(stage, all, bar, px_per_byte, size);
  if (limit <= 0) return;
  const Rect mark{bar.x + px_per_byte * static_cast<float>(limit) - 2, area.y, 4, area.h};
  const Pen pen = ui.semibold(size, theme.warning);
  fill(ui.list(), mark, pen.color, 2);
  ui.region("uncommitted.limit", mark);
  draw_text(ui.list(), pen, {std::max(mark.right(), bar.x + text_width(pen, "limit")), foot.center().y},
            "limit", Align::Right);
}

// The index at which each WAL file begins, oldest first. Reading them copies the files, so they are kept.
struct WalFiles {
  std::shared_ptr<const StoredLog> log;
  std::vector<raft::Index> firsts;
  bool has_released = false;  // an earlier file is gone
};

const WalFiles& wal_files_of(const MemberView& member, Ui& ui) {
  WalFiles& files = ui.kept<WalFiles>();
  if (files.log == member.storage.log) return files;
  files = {member.storage.log, {}};
  const auto sequences = storage::list_segments(files.log->disk.names());
  if (!sequences) return files;
  for (const std::uint64_t sequence : *sequences) {
    const std::vector<std::uint8_t> bytes = files.log->disk.contents(storage::segment_name(sequence));
    const auto header = storage::decode_segment_header(bytes, sequence);
    if (!header) break;
    if (files.firsts.empty()) files.has_released = sequence > 1;
    files.firsts.push_back(header->first_index);
  }
  return files;
}

struct CompactionStep {
  const char* name;
  Words state;
  bool is_done;
  Passing<raft::Index> bounds;  // of its blocks: each begins at one of these, and ends before the next
};

Words span_in_words(raft::Index first, raft::Index last) {
  if (last < first) return "no entries";
  return digits(first.value()) + (first < last ? "–" + digits(last.value()) : Words());
}

std::array<CompactionStep, 3> compaction_steps(const MemberView& member, const WalFiles& files) {
  const StoredLog& log = *member.storage.log;
  const raft::Index one(1);
  const bool has_snapshot = !log.snapshot.is_zero();
  const Words snapshot = !has_snapshot ? Words("none yet")
                                       : (log.is_snapshot_synced ? "through index " : "syncing, index ") +
                                             digits(log.snapshot.value());
  const raft::Index first = member.snapshot_index + 1;
  const raft::Index last =
      member.process == Process::Crashed ? member.snapshot_index : member.status.last_index;
  Passing<raft::Index> wal(files.firsts.begin(), files.firsts.end());
  wal.push_back(log.last.index + 1);
  return {{{"Snapshot", snapshot, has_snapshot && log.is_snapshot_synced, {one, log.snapshot + 1}},
           {"Compact", "memory: " + span_in_words(first, last), first > one, {first, last + 1}},
           {"Release the WAL",
            log.is_damaged ? Words("damaged") : "disk: " + span_in_words(wal.front(), log.last.index),
            files.has_released, wal}}};
}

// `end`: the index after the bar's right edge.
void draw_compaction_bar(const Stage& stage, const CompactionStep& step, bool is_snapshot, const Rect& bar,
                         raft::Index end) {
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const auto x_of = [&](raft::Index index) {
    return bar.x + bar.w * static_cast<float>(std::min(index, end).value() - 1) /
                       static_cast<float>(std::max<std::uint64_t>(end.value() - 1, 1));
  };
  const Pen pen = ui.medium(stage.small, theme.text);
  const auto write = [&](const Rect& box, const Words& text) {
    if (box.h >= pen.size)
      draw_text(ui.list(), pen, box.center(), first_that_fits(pen, {text}, box.w - 8), Align::Center);
  };
  line(ui.list(), {bar.x, bar.center().y}, {bar.right(), bar.center().y}, ink(theme.line), 2);
  for (std::size_t i = 0; i + 1 < step.bounds.size(); ++i) {
    const Rect block{x_of(step.bounds[i]), bar.y, x_of(step.bounds[i + 1]) - x_of(step.bounds[i]) - 3,
                     bar.h};
    if (block.w < 2 * kCellCorner) continue;
    if (is_snapshot) draw_snapshot_shape(ui, block);
    if (!is_snapshot) fill(ui.list(), block, ink(blend(theme.ground, theme.good, 0.36F)), kCellCorner);
    write(block, span_in_words(step.bounds[i], step.bounds[i + 1] - 1));
  }
}

void draw_compaction_heading(const Stage& stage, const CompactionStep& step, std::size_t number, Rect row,
                             float size) {
  Ui& ui = stage.ui;
  const Theme& theme = ui.theme();
  const Pen name = ui.semibold(size, step.is_done ? theme.text : theme.muted);
  const Pen state = ui.regular(size, step.is_done ? theme.text : theme.muted);
  const Words title = digits(number) + ". " + step.name;
  draw_text(ui.list(), name, {row.x, row.center().y}, title);
  row.cut_left(text_width(name, title) + 8);
  draw_text(ui.list(), state, {row.right(), row.center().y}, first_that_fits(state, {step.state}, row.w),
            Align::Right);
  ui.read(title + ": " + step.state + ".");
}

// The first server that the step points at. While time runs, that of the step before.
const MemberView& compacting_server(const Stage& stage) {
  const std::vector<MemberView>& all = stage.frame.members;
  const auto named = std::ranges::find_if(all, [&](const MemberView& one) {
    return stage.decision != nullptr && stage.decision->centers_on(one.id);
  });
  if (named != all.end()) stage.kept.figure_server = named->id;
  const MemberView* server = find_member(stage.frame, stage.kept.figure_server);
  return server != nullptr ? *server : all.front();
}

// Three bars over the same indexes. A step that points at the figure lights the furthest one that has been reached.
void draw_compaction(const Stage& stage, Rect area, float size) {
  Ui& ui = stage.ui;
  const MemberView& member = compacting_server(stage);
  if (member.storage.log == nullptr) return;
  const std::array steps = compaction_steps(member, wal_files_of(member, ui));
  const bool is_pointed =
      stage.decision != nullptr && stage.decision->pointed.details.has(lab::StageDetail::Compaction);
  const auto furthest = std::ranges::find_if(steps | std::views::reverse,
                                             [](const CompactionStep& step) { return step.is_done; });
  area = area.inset(0, std::max(0.0F, area.h - 20 * size) / 2);
  const Words title = server_name(stage.frame, member.id) + "'s log, by index";
  ui.read(title);
  write_figure_line(ui, ui.regular(size, ui.theme().muted), area, {title});
  const float pitch = area.h / 3;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const CompactionStep& step = steps.at(i);
    const Rect whole = area.cut_top(pitch);
    ui.region("compaction." + digits(i + 1), whole);
    if (is_pointed && furthest != steps.rend() && &step == &*furthest) {
      outline(ui.list(), whole.inset(-8, 1), ink(ui.theme().text), kCorner, 2);
      ui.region("compaction.lit." + digits(i + 1), whole);
    }
    Rect rest = whole.inset(0, std::floor(pitch / 9));
    draw_compaction_heading(stage, step, i + 1, rest.cut_top(kFigureLine * size), size);
    draw_compaction_bar(stage, step, i == 0, rest,
                        std::max(member.status.last_index, member.storage.log->last.index) + 1);
  }
}

}  // namespace

Rect cut_figure(const Frame& frame, const Selection& selection, Rect& area) {
  using lab::StageDetail;
  constexpr Vec2 kMinBeside{700, 200};
  constexpr Vec2 kMinAbove{300, 300};
  const Guidance& guide = selection.guide;
  const bool is_low = !guide.shows(StageDetail::Roles) && !guide.shows(StageDetail::Compaction);
  if ((is_low && !guide.shows(StageDetail::Uncommitted)) || frame.cluster == nullptr ||
      frame.members.empty())
    return {};
  if (!selection.stage.rows && area.w >= kMinBeside.x && area.h >= kMinBeside.y && area.w > area.h)
    return area.cut_right(std::floor(area.w * 0.48F));
  if (area.w < kMinAbove.x || area.h < kMinAbove.y) return {};
  return area.cut_bottom(
      std::floor(is_low ? std::max(110.0F, area.h * 0.3F) : std::max(140.0F, area.h * 0.4F)));
}

void draw_figure(const Stage& stage) {
  const Rect& whole = stage.figure;
  if (whole.empty()) return;
  Ui& ui = stage.ui;
  const bool is_beside = whole.y == stage.area.y;
  const Rect rule =
      is_beside ? Rect{whole.x, whole.y + 16, 1, whole.h - 32} : Rect{whole.x, whole.y, whole.w, 1};
  fill(ui.list(), rule, ink(ui.theme().line));
  ui.region("stage.figure", whole);
  const Rect area = is_beside ? whole.inset(22, 12) : whole.inset(14, 5);
  // It is the point of its answer, so its type is as large as its room allows.
  const float fitting = std::floor(std::min(area.w / 23, area.h / 11));
  const float size = std::clamp(fitting, type::kBody, std::max(stage.font, 20.0F));
  const Guidance& guide = stage.selection.guide;
  if (guide.shows(lab::StageDetail::Roles)) return draw_roles(stage, area, size);
  if (guide.shows(lab::StageDetail::Compaction)) return draw_compaction(stage, area, size);
  draw_uncommitted(stage, area, size);
}

}  // namespace raftarium::viz
