// What stands under a log: the entries that it has lost, and in the rows also how it compares with another log, and
// Figure 2's indexes as named pointers. Each appears if the step depends on it, or for the selected server.

#include <algorithm>
#include <cmath>
#include <tuple>

#include "viz/frame/find.h"
#include "viz/frame/stored_log.h"
#include "viz/stage/parts.h"

namespace raftarium::viz {
namespace {

using lab::StageDetail;

const raft::ProgressView* progress_of(const raft::Status& leader, raft::NodeId peer) {
  const auto found = std::ranges::find(leader.progress, peer, &raft::ProgressView::id);
  return found == leader.progress.end() || peer == leader.id ? nullptr : &*found;
}

// Places in the gap under a row: at `x` on one of three lines, or else as near to it as there is room. Those under
// another entry come last, because the label would seem to mean that one.
Passing<Vec2> places_under(const Stage& stage, std::size_t i, float x, Vec2 size) {
  constexpr int kSteps = 24;
  const LogMatrix& matrix = stage.matrix;
  const Rect row = matrix.row_of(i);
  const raft::Index last = std::clamp(stage.frame.members[i].status.last_index, matrix.first, matrix.last);
  const Rect log = matrix.cells(row, matrix.first, last);
  Passing<Vec2> places;
  Passing<Vec2> misleading;
  for (int step = 0; step <= 2 * kSteps; ++step) {
    const int away = step % 2 == 0 ? -step / 2 : (step + 1) / 2;
    const float at = x + 10 * static_cast<float>(away);
    if (at - size.x / 2 < row.x - (stage.area.w < kSmallStage ? 0.0F : 60.0F)) continue;
    const bool misleads =
        std::abs(at - x) > size.x / 2 && std::abs(at - log.center().x) < (log.w + size.x) / 2;
    for (const float line : {0.0F, size.y + 2, 2 * size.y + 4}) {
      if (line + size.y <= matrix.below + 2)
        (misleads ? misleading : places).push_back({at, matrix.foot_of(i) + 1 + line + size.y / 2});
    }
  }
  places.append_range(misleading);
  return places;
}

struct LogPointer {
  const char* region;
  Words name;
  const char* brief;
  raft::Index index;
  raft::Index before;  // the decision
};

void add_pointer(Stage& stage, std::size_t i, const LogPointer& pointer, Rgb color) {
  const LogMatrix& matrix = stage.matrix;
  const Rect row = matrix.row_of(i);
  // Index 0 has no column.
  const float tip = pointer.index < matrix.first
                        ? matrix.left - 8
                        : matrix.cells(row, pointer.index, pointer.index).center().x;
  const bool has_changed = pointer.before != pointer.index;
  const Words value = " " + (has_changed ? digits(pointer.before.value()) + " → " : Words()) +
                      digits(pointer.index.value());
  const Pen pen =
      has_changed ? stage.ui.semibold(stage.small, color) : stage.ui.regular(stage.small, color);
  const float x = std::clamp(tip, row.x, row.right());
  add_label(stage,
            {pointer.region + digits(stage.frame.members[i].id.value()), 0, pen, pointer.name + value,
             pointer.brief + value, 0, Vec2{tip, matrix.foot_of(i)}},
            {"pointer", Priority::Count},
            [&stage, i, x](Vec2 size) { return places_under(stage, i, x, size); });
}

bool turns_on(const Stage& stage, const MemberView& member, std::initializer_list<raft::Rule> rules) {
  const DecisionMark* decision = stage.decision;
  return decision != nullptr && decision->server == member.id && decision->gist.rule &&
         !stage.selection.guide.details && !stage.selection.guide.basics() &&
         std::ranges::contains(rules, *decision->gist.rule);
}

void add_own_pointers(Stage& stage, std::size_t i) {
  const MemberView& member = stage.frame.members[i];
  const Theme& theme = stage.ui.theme();
  const raft::Status& now = member.status;
  const DecisionMark::Change* change = change_of(stage.decision, member.id);
  const raft::Status& before = change != nullptr ? change->before : now;
  const bool is_selected = stage.is_selected(member);
  const bool is_in_step = stage.decision != nullptr && stage.decision->centers_on(member.id);
  const auto is_asked = [&](StageDetail detail) {
    return is_selected || (is_in_step && stage.asks_for(detail));
  };
  if (member.durable < now.last_index && stage.matrix.disk == 0 &&
      (has_slow_disk(member) || is_selected || stage.selection.tab == Tab::Disk))
    add_pointer(stage, i, {"durable.", "on disk through", "on disk", member.durable, member.durable},
                theme.warning);
  if (!member.known.commit || member.process == Process::Crashed) return;
  const raft::Index commit = now.hard_state.commit;
  if (is_asked(StageDetail::CommitIndex) ||
      (commit != before.hard_state.commit &&
       turns_on(stage, member,
                {raft::Rule::Commit, raft::Rule::AppendCommit, raft::Rule::HeartbeatCommit})))
    add_pointer(stage, i, {"commit.", "commitIndex", "commit", commit, before.hard_state.commit},
                theme.text);
  // Under load, a pointer for each read would hop about, and push the tally away.
  const Frame& frame = stage.frame;
  const bool is_loaded = frame.clock && frame.focus != nullptr && frame.focus->topic == lab::Topic::Load;
  const ReadView* read = is_loaded && !is_selected ? nullptr : shown_read(member);
  const bool waits_to_apply = read != nullptr && read->phase == ReadView::Phase::Applying;
  if (stage.frame.cluster != nullptr && (is_asked(StageDetail::LastApplied) || waits_to_apply ||
                                         turns_on(stage, member, {raft::Rule::Apply})))
    add_pointer(stage, i, {"applied.", "lastApplied", "applied", now.applied, before.applied}, theme.text);
  const bool skips_read_index =
      frame.cluster != nullptr && frame.cluster->bugs.contains(raft::Bug::ReadWithoutQuorum);
  if (read != nullptr && read->mode != member::ReadMode::Serializable && !skips_read_index &&
      (stage.decision == nullptr || is_in_step || is_selected)) {
    const raft::Index index = member.read_round ? member.read_round->read_index : read->index;
    add_pointer(stage, i, {"read_index.", "readIndex", "read", index, index}, theme.text);
  }
  if (member.saved_index > member.snapshot_index &&
      (is_selected || (is_in_step && (stage.selection.guide.is_answer() ||
                                      (!stage.decision->gist.rule && !stage.decision->gist.tag.empty())))))
    add_pointer(stage, i,
                {"saved.", "snapshot through", "snapshot", member.saved_index, member.saved_index},
                theme.text);
}

// They stand under the follower's log, but are the leader's, so they have its name.
void add_leaders_pointers(Stage& stage, std::size_t i, const MemberView& leader) {
  const MemberView& member = stage.frame.members[i];
  const raft::ProgressView* now = progress_of(leader.status, member.id);
  if (now == nullptr || stage.matrix.progress > 0) return;
  const DecisionMark* decision = stage.decision;
  const DecisionMark::Change* change = change_of(decision, leader.id);
  const bool is_peer = change != nullptr && decision->peer == member.id;
  const raft::ProgressView* before = is_peer ? progress_of(change->before, member.id) : now;
  if (before == nullptr) before = now;
  const auto is_other = [&](const MemberView& one) {
    return &one != &leader && decision->involves(one.id);
  };
  const bool is_in_step = decision != nullptr && (decision->involves(member.id) ||
                                                  std::ranges::none_of(stage.frame.members, is_other));
  const bool is_selected =
      (stage.is_selected(member) || stage.is_selected(leader)) && !stage.selection.guide.basics();
  const Words whose = server_name(stage.frame, leader.id) + "'s ";
  if (is_selected || (is_in_step && stage.asks_for(StageDetail::MatchIndex)) ||
      (is_peer && turns_on(stage, leader, {raft::Rule::AppendSucceeded})))
    add_pointer(stage, i, {"match.", whose + "matchIndex", "match", now->match, before->match},
                stage.ui.theme().text);
  if (is_selected || (is_in_step && stage.asks_for(StageDetail::NextIndex)) ||
      (is_peer && turns_on(stage, leader, {raft::Rule::AppendFailed})))
    add_pointer(stage, i, {"next.", whose + "nextIndex", "next", now->next, before->next},
                stage.ui.theme().text);
}

// On a grid, as far as they are near enough to seem to mean `cells`. A phone's ring often has no other room.
void add_places_near(const Stage& stage, const Rect& cells, Vec2 size, Passing<Vec2>& places) {
  constexpr int kSteps = 10;
  constexpr float kMaxDistance = 64;
  const auto first = static_cast<std::ptrdiff_t>(places.size());
  for (int x = -kSteps; x <= kSteps; ++x) {
    for (int y = -kSteps; y <= kSteps; ++y) {
      const Vec2 at = cells.center() + Vec2{10 * static_cast<float>(x), 7 * static_cast<float>(y)};
      if (distance_to(cells.center(), box_around(at, size)) < kMaxDistance * stage.scale())
        places.push_back(at);
    }
  }
  const auto rank = [&](Vec2 at) { return std::tuple(length(at - cells.center()), at.y, at.x); };
  std::sort(places.begin() + first, places.end(), [&](Vec2 a, Vec2 b) { return rank(a) < rank(b); });
}

// Beside `cells`, of which there are `drawn`. In the ring it may also be above or below them, or beside the plate.
void add_loss_label(Stage& stage, std::size_t i, const Rect& cells, std::size_t drawn) {
  const MemberView& member = stage.frame.members[i];
  const bool is_harm = !member.harm.lost.empty();
  const Theme& theme = stage.ui.theme();
  const Pen pen =
      is_harm ? stage.ui.semibold(stage.font, theme.bad) : stage.ui.medium(stage.small, theme.text);
  const Words text = loss_in_words(member, drawn);
  const auto places = [&](Vec2 size) {
    const float gap = (stage.rows ? 10.0F : 6.0F) + size.x / 2;
    Passing<Vec2> all{{cells.right() + gap, cells.center().y}, {cells.x - gap, cells.center().y}};
    if (stage.rows) return all;
    const Rect plate = bounds_of(cells, stage.states[i].whole);
    for (const Vec2 at : {Vec2{cells.center().x, cells.bottom() + 3 + size.y / 2},
                          {cells.center().x, cells.y - 3 - size.y / 2},
                          {plate.right() + gap, cells.center().y},
                          {plate.x - gap, cells.center().y},
                          {plate.right() + gap, plate.center().y},
                          {cells.center().x, plate.bottom() + 3 + size.y / 2},
                          {cells.center().x, plate.y - 3 - size.y / 2}})
      all.push_back(stage.placer.inside(box_around(at, size)).center());
    if (!is_harm && stage.ui.narrow()) add_places_near(stage, cells, size, all);
    return all;
  };
  const Words brief = loss_in_brief(member, drawn);
  add_label(stage, {"lost." + digits(member.id.value()), 0, pen, text, brief},
            {is_harm ? "lost" : "overwritten", is_harm ? Priority::Harm : Priority::Decision}, places);
}

void add_lost_cells(Stage& stage, std::size_t i) {
  const MemberView& member = stage.frame.members[i];
  const Rect row = stage.matrix.row_of(i);
  const bool is_harm = !member.harm.lost.empty();
  const Priority priority = is_harm ? Priority::Harm : Priority::Decision;
  Rect all;
  std::size_t drawn = 0;
  for (const EntryView& entry : shown_losses(stage, member)) {
    const Rect above = stage.cell_of(i, entry.index);
    if (above.empty()) continue;
    const Rect cell = Rect{above.x, stage.matrix.foot_of(i) + 2, above.w,
                           std::min(stage.matrix.below - 5, 34 * stage.scale())};
    stage.lost.push_back(
        {i, &entry,
         stage.placer.request({is_harm ? "lost" : "overwritten", priority, {{cell.inset(1, 0)}}, true})});
    all = bounds_of(all, cell);
    ++drawn;
  }
  // Several logs that have lost the same entry share the words.
  const auto has_lost_it = [&](const MemberView& other) {
    return !shown_losses(stage, other).empty() &&
           ghosts_of(other).front().index == ghosts_of(member).front().index &&
           other.harm.lost.empty() != is_harm;
  };
  if (shown_losses(stage, member).empty() ||
      (drawn == ghosts_of(member).size() && std::any_of(stage.frame.members.data(), &member, has_lost_it)))
    return;
  if (all.empty()) all = {row.x, stage.matrix.foot_of(i) + 2, 1, 20};  // they are scrolled out of view
  add_loss_label(stage, i, all, drawn);
}

// Between the two cells if they are neighbours, and otherwise at the deciding server's.
void add_comparison(Stage& stage) {
  const DecisionMark& mark = *stage.decision;
  const std::size_t own = stage.index_of(mark.cells[0].server);
  const std::size_t other = stage.index_of(mark.cells[1].server);
  const Rect cell = stage.cell_of(own, mark.cells[0].last);
  if (cell.empty()) return;
  const Rect row = stage.matrix.row_of(own);
  const float gap = stage.matrix.pitch - stage.matrix.row - stage.matrix.disk;
  const Vec2 at{cell.center().x, stage.matrix.row_of(other).y < row.y
                                     ? row.y - gap + stage.matrix.below / 2
                                     : stage.matrix.foot_of(own) + stage.matrix.below / 2};
  add_label(
      stage,
      {"stage.comparison", 0, stage.ui.semibold(stage.font, stage.ui.theme().text), Words(mark.comparison)},
      {"comparison", Priority::Decision}, [&at](Vec2) {
        return Passing<Vec2>{at, at + Vec2{20, 0}, at + Vec2{40, 0}, at - Vec2{20, 0}, at - Vec2{40, 0}};
      });
}

}  // namespace

std::span<const EntryView> shown_losses(const Stage& stage, const MemberView& member) {
  if (has_only_lost_in_crash(member) && (stage.rows ? stage.matrix.disk : stage.kept.plate.disk) > 0)
    return {};
  const DecisionMark* decision = stage.decision;
  const bool is_news =
      decision != nullptr
          ? decision->centers_on(member.id) &&
                (decision->time_us == member.past.lost_us || stage.selection.guide.is_answer())
          : is_recent(stage.frame, member.past.lost_us) || member.process == Process::Crashed;
  if (member.harm.lost.empty() && !is_news && !member.past.is_fresh && !stage.is_selected(member))
    return {};
  return ghosts_of(member);
}

bool has_losses_at_indexes(const Stage& stage, const MemberView& member) {
  return stage.rows ? stage.matrix.has_pointers() : !stage.states[stage.index_of(member.id)].lost.empty();
}

void add_log_notes(const Stage& stage, const MemberView& member, Passing<Callout>& rows) {
  const LogMatrix& matrix = stage.matrix;
  const LogRow row{stage.frame,     member,  matrix,
                   stage.selection, nullptr, matrix.row_of(stage.index_of(member.id)),
                   stage.decision};
  for (const LogNote& note : notes_of(row, stage.ui.theme())) {
    if (note.shown == LogNote::Shown::InTab ||
        (note.shown == LogNote::Shown::OnDemand && !stage.is_selected(member)))
      continue;
    rows.push_back({note.is_harm ? Callout::Kind::Harm : Callout::Kind::LogNote, note.text, note.brief,
                    note.is_harm ? Callout::Tone::Harm : Callout::Tone::Quiet});
  }
}

void lay_out_pointers(Stage& stage) {
  for (std::size_t i = 0; i < stage.at.size() && stage.arrival >= 1; ++i) {
    const StatePlaces& state = stage.states[i];
    if (state.lost.empty()) continue;
    const auto is_drawn = [&](const EntryView& entry) { return !stage.cell_of(i, entry.index).empty(); };
    const std::vector<EntryView>& ghosts = ghosts_of(stage.frame.members[i]);
    add_loss_label(stage, i, state.lost, static_cast<std::size_t>(std::ranges::count_if(ghosts, is_drawn)));
  }
  if (!stage.rows || !stage.matrix.has_pointers() || stage.arrival < 1) return;
  const MemberView* leader = shown_leader(stage.frame, stage.selection, stage.decision);
  if (stage.decision != nullptr && !stage.decision->comparison.empty()) add_comparison(stage);
  for (std::size_t i = 0; i < stage.at.size(); ++i) {
    add_lost_cells(stage, i);
    if (stage.matrix.last < stage.matrix.first) continue;
    add_own_pointers(stage, i);
    if (leader != nullptr) add_leaders_pointers(stage, i, *leader);
  }
}

void draw_pointers(const Stage& stage) {
  const auto draw = [&](const MemberView& member, const EntryView& entry, const Rect& cell) {
    if (cell.empty()) return;
    const Words which = digits(member.id.value()) + "." + digits(entry.index.value());
    draw_ghost(stage.ui, member, entry, cell, stage.small);
    stage.ui.region("ghost." + which, cell);
    stage.ui.region("replaced." + which, cell);
  };
  for (const LostCell& lost : stage.lost)
    draw(stage.frame.members[lost.member], *lost.entry, stage.placer.placed(lost.handle).box);
  for (std::size_t i = 0; i < stage.at.size() && stage.arrival >= 1; ++i) {
    const Rect& line = stage.states[i].lost;
    if (line.empty()) continue;
    for (const EntryView& entry : ghosts_of(stage.frame.members[i])) {
      const Rect column = stage.cell_of(i, entry.index);
      draw(stage.frame.members[i], entry, {column.x, line.y, column.w, line.h});
    }
  }
}

}  // namespace raftarium::viz
