// What stands under a log if its row has room: Figure 2's indexes as named pointers, and the entries that it has lost.

#include <algorithm>

#include "viz/frame/find.h"
#include "viz/stage/logs_parts.h"

namespace raftarium::viz {
namespace {

struct LogPointer {
  const char* region;
  const char* name;
  const char* brief;
  raft::Index index;
  raft::Index before;  // the decision
  Rgb color;
};

const raft::ProgressView* progress_of(const raft::Status& leader, raft::NodeId peer) {
  const auto found = std::find_if(leader.progress.begin(), leader.progress.end(),
                                  [&](const raft::ProgressView& one) { return one.id == peer; });
  return found == leader.progress.end() ? nullptr : &*found;
}

// The most important one comes first. Solid cells show the commit index anyway, so only some servers name it.
Passing<LogPointer> pointers_of(const LogRow& row, const MemberView* leader, const Theme& theme) {
  const MemberView& member = row.member;
  const raft::Status& now = member.status;
  const DecisionMark::Change* change = change_of(row.decision, member.id);
  const raft::Status& before = change != nullptr ? change->before : now;
  const bool is_selected = row.selection.chosen && row.selection.member == member.id;
  const bool has_restarted =
      row.decision != nullptr && row.decision->server == member.id && row.decision->has_restarted;
  const Guidance& guide = row.selection.guide;
  Passing<LogPointer> all;
  if (member.known.commit && member.process != Process::Crashed) {
    if (guide.shows(lab::StageDetail::CommitIndex, row.progress == nullptr || is_leader(member) ||
                                                       is_selected || has_restarted ||
                                                       before.hard_state.commit != now.hard_state.commit))
      all.push_back({"commit.", "commitIndex", "commit", now.hard_state.commit, before.hard_state.commit,
                     theme.text});
    if (row.frame.cluster != nullptr &&
        guide.shows(lab::StageDetail::LastApplied,
                    is_selected || has_restarted || shows_applied(row) || before.applied != now.applied))
      all.push_back({"applied.", "lastApplied", "applied", now.applied, before.applied, theme.text});
  }
  if (all.size() == 2 && all[0].index == all[1].index && all[0].before == all[1].before) {
    all.pop_back();
    all[0].name = "commitIndex, lastApplied";
    all[0].brief = "commit, applied";
  }
  if (member.saved_index > member.snapshot_index)
    all.push_back(
        {"saved.", "snapshot through", "snapshot", member.saved_index, member.saved_index, theme.text});
  if (const ReadView* read = shown_read(member);
      read != nullptr && read->mode != member::ReadMode::Serializable) {
    const raft::Index index = member.read_round ? member.read_round->read_index : read->index;
    all.push_back({"read_index.", "readIndex", "read", index, index, theme.text});
  }
  if (row.progress == nullptr || leader == nullptr || row.selection.guide.basics()) return all;
  // These are the leader's, so they have its colour.
  const Rgb color = term_color(theme, leader->status.hard_state.term);
  const DecisionMark::Change* of_leader = change_of(row.decision, leader->id);
  const raft::ProgressView* old = of_leader != nullptr && row.decision->peer == member.id
                                      ? progress_of(of_leader->before, member.id)
                                      : nullptr;
  if (old == nullptr) old = row.progress;
  if (guide.shows(lab::StageDetail::NextIndex, true))
    all.push_back({"next.", "nextIndex", "next", row.progress->next, old->next, color});
  if (guide.shows(lab::StageDetail::MatchIndex, true))
    all.push_back({"match.", "matchIndex", "match", row.progress->match, old->match, color});
  return all;
}

// Returns false, and draws nothing, if the labels do not fit side by side under their pointers.
bool draw_pointers(const LogRow& row, Passing<LogPointer> all, bool is_brief, const Rect& room, Ui& ui) {
  constexpr float kApart = 10;
  const LogMatrix& matrix = row.matrix;
  std::sort(all.begin(), all.end(), [](const LogPointer& a, const LogPointer& b) {
    return std::pair(a.index, *a.name) < std::pair(b.index, *b.name);
  });
  const auto pen_of = [&](const LogPointer& one) {
    return one.before != one.index ? ui.semibold(matrix.text_size(), ui.theme().text)
                                   : ui.regular(matrix.text_size(), one.color);
  };
  const auto tip_of = [&](const LogPointer& one) {
    return one.index < matrix.first ? matrix.left - 8
                                    : matrix.cells(row.area, one.index, one.index).center().x;
  };
  Passing<std::pair<Words, Rect>> labels;
  float edge = room.x;
  for (const LogPointer& one : all) {
    const Words words = Words(is_brief ? one.brief : one.name) + " " +
                        (one.before != one.index ? digits(one.before.value()) + " → " : Words()) +
                        digits(one.index.value());
    const float width = text_width(pen_of(one), words);
    // Of several pointers to one cell, the first ends under it.
    const bool is_shared = &one != &all.back() && tip_of(*(&one + 1)) - tip_of(one) < width * 0.7F;
    labels.emplace_back(words, Rect{std::max(edge, tip_of(one) - (is_shared ? width - 2 : width / 2)),
                                    room.y, width, room.h});
    edge = labels.back().second.right() + kApart;
  }
  edge = room.right();
  for (auto label = labels.rbegin(); label != labels.rend(); ++label) {
    label->second.x = std::min(label->second.x, edge - label->second.w);
    edge = label->second.x - kApart;
  }
  if (edge + kApart < room.x - 0.5F) return false;
  // An answer needs all of its pointers, and their numbers tell them apart.
  for (std::size_t i = 0; i < all.size() && !row.selection.guide.details; ++i) {
    const Vec2 tip{tip_of(all[i]), room.y};
    if (tip.x > row.area.x && tip.x < row.area.right() && distance_to(tip, labels[i].second) > kApart + 4)
      return false;
  }
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& [words, box] = labels[i];
    const Pen pen = pen_of(all[i]);
    const float tip = tip_of(all[i]);
    if (tip > row.area.x - 8 && tip < row.area.right())
      arrow_head(ui.list(), {tip, room.y + 1}, {0, -1}, 7, pen.color);
    draw_text(ui.list(), pen, {box.x, box.bottom() - pen.size / 2}, words);
    ui.region(all[i].region + digits(row.member.id.value()), box);
    row.taken.push_back(box);
  }
  return true;
}

// Returns false if there is nothing to say.
bool draw_losses(const LogRow& row, const Rect& room, Ui& ui) {
  const MemberView& member = row.member;
  const Harm& harm = member.harm;
  const bool is_harm = !harm.lost.empty() || !harm.kept.is_zero();
  if (!is_harm && (member.past.ghosts.empty() || member.past.loss != lab::LogChange::Kind::Overwritten))
    return false;
  float x = row.matrix.x(harm.lost.empty() && is_harm ? harm.kept : ghosts_of(member).front().index);
  for (const EntryView& ghost : is_harm ? harm.lost : member.past.ghosts) {
    const Rect above = row.matrix.cells(row.area, ghost.index, ghost.index);
    const Rect cell = Rect{above.x, room.y + 2, above.w, room.h - 2}.inset(above.w > 70 ? 6 : 0, 0);
    if (ghost.index > member.status.last_index || cell.x < row.area.x || cell.right() > row.area.right())
      continue;
    draw_ghost(row, ghost, cell, 1, ui);
    ui.region("replaced." + digits(member.id.value()) + "." + digits(ghost.index.value()), cell);
    row.taken.push_back(cell);
    x = cell.right() + 10;
  }
  const Pen pen = ui.semibold(row.matrix.text_size(), is_harm ? ui.theme().bad : ui.theme().muted);
  const bool is_deleted = !is_harm && member.past.ghosts.front().index > member.status.last_index;
  const Words brief = is_deleted          ? "deleted"
                      : !is_harm          ? "overwritten"
                      : harm.lost.empty() ? "committed"
                                          : harm.how;
  for (const Words& words : {harm.lost.empty() ? brief : "committed, but " + brief, brief}) {
    const Rect box{x, room.y + 2, text_width(pen, words), room.h - 2};
    if (x < row.area.x || box.right() > room.right()) continue;
    draw_text(ui.list(), pen, {x, box.center().y}, words);
    row.taken.push_back(box);
    break;
  }
  return true;
}

}  // namespace

void draw_under_log(const LogRow& row, const MemberView* leader, Ui& ui) {
  const LogMatrix& matrix = row.matrix;
  const float before =
      matrix.clip.w > 400 && matrix.pitch >= 56 * matrix.scale ? 44 : 0;  // index 0 has no column
  Rect room{row.area.x - before, row.area.bottom(), before + row.area.w + matrix.values * 0.3F,
            22 * matrix.scale};
  // Harm has the room to itself, so its cell may be nearly as large as the others.
  if (!row.member.harm.lost.empty()) room.h = std::clamp(matrix.below - 18, room.h, 36 * matrix.scale);
  if (draw_losses(row, room, ui)) {
    if (matrix.below < 2 * room.h + 2 || row.member.harm.any()) return;
    room.y += room.h + 2;
  }
  if (matrix.last < matrix.first) return;
  for (Passing<LogPointer> all = pointers_of(row, leader, ui.theme()); !all.empty(); all.pop_back()) {
    if (draw_pointers(row, all, false, room, ui) || draw_pointers(row, all, true, room, ui)) return;
  }
}

}  // namespace raftarium::viz
