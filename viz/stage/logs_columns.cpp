// The layout of the log matrix. Every server has a row. As logs grow, cells narrow to their term alone, and only then
// does the matrix scroll. The rows of the stage keep their cells readable instead, and fold the committed entries.

#include <algorithm>
#include <cmath>
#include <ranges>

#include "viz/frame/conflicts.h"
#include "viz/stage/logs_parts.h"
#include "viz/stage/server_names.h"

namespace raftarium::viz {
namespace {

constexpr float kLogHeader = 24;
constexpr float kLogFooter = 18;        // a narrow matrix has its notes there
constexpr float kWideLogs = 620;        // px from which notes and both side columns always have room
constexpr float kMaxNarrowColumns = 8;  // in the rows of the stage

float columns_between(raft::Index from, raft::Index to) {
  return static_cast<float>(static_cast<std::int64_t>(to.value() - from.value()));
}

// Before scenario version 7, a snapshot takes up index 1. Lessons leave it out, with the first leader's no-op entry.
bool hides_setup(const Frame& frame) {
  const auto has_early_write = [](const MemberView& member) {
    const EntryView* second = entry_at(member, raft::Index(2));
    return member.snapshot_index.value() != 1 ||
           (second != nullptr && second->kind != EntryView::Kind::NoOp);
  };
  return frame.first_index.value() == 2 && std::ranges::none_of(frame.members, has_early_write);
}

void find_columns(const Frame& frame, LogMatrix& matrix) {
  Passing<LogMatrix::Fold> used;
  matrix.last = matrix.first - 1;
  for (const MemberView& member : frame.members) {
    const raft::Index last = last_drawn(member);
    matrix.last = std::max(matrix.last, last);
    if (last > member.snapshot_index) used.push_back({member.snapshot_index + 1, last});
  }
  used.push_back({matrix.last + 1, matrix.last + 1});
  std::ranges::sort(used, [](const auto& a, const auto& b) { return a.first < b.first; });
  raft::Index free = matrix.first;
  for (const LogMatrix::Fold& range : used) {
    if (range.first > free + 1) matrix.folds.push_back({free, range.first - 1});
    free = std::max(free, range.last + 1);
  }
}

// The indexes after all snapshots, up to the first one that is uncommitted, lost, marked or selected in some log.
LogMatrix::Fold foldable_entries(const Frame& frame, const Selection& selection,
                                 const DecisionMark* decision, const LogMatrix& matrix) {
  raft::Index first = matrix.first;
  raft::Index end = std::min(matrix.last + 1, selection.entry.value_or(matrix.last + 1));
  for (const MemberView& member : frame.members) {
    first = std::max(first, member.snapshot_index + 1);
    const auto newest = std::ranges::find_if(member.entries | std::views::reverse,
                                             [](const EntryView& entry) { return entry.is_committed(); });
    const raft::Index committed = std::max(member.status.hard_state.commit,
                                           newest == member.entries.rend() ? raft::Index() : newest->index);
    if (committed < member.status.last_index || member.snapshot_transfer)
      end = std::min(end, committed + 1);
    if (!ghosts_of(member).empty()) end = std::min(end, ghosts_of(member).front().index);
  }
  for (const CellMark& mark : marks_of(decision)) end = std::min(end, mark.first);
  return {first, std::max(first, end) - 1, true};
}

// Folds as many of `entries` as it takes to get rid of `lacking` px. Returns how many those are.
float fold_entries(LogMatrix::Fold entries, float lacking, float column, LogMatrix& matrix) {
  const float count = std::min(std::ceil((lacking + matrix.fold) / column),
                               std::min(columns_between(entries.first, entries.last + 1),
                                        columns_between(entries.first, matrix.last) - 1));
  if (lacking <= 0 || count * column <= matrix.fold) return 0;
  entries.last = entries.first + (static_cast<std::uint64_t>(count) - 1);
  matrix.folds.push_back(entries);
  return count;
}

// In px, for the smallest type.
float width_of_longest_text(const Frame& frame) {
  constexpr float kLetter = 7;
  std::size_t longest = 0;
  for (const MemberView& member : frame.members) {
    for (const EntryView& entry : member.entries)
      longest = std::max(longest, entry.kind == EntryView::Kind::NoOp ? std::string_view("no-op").size()
                                                                      : entry.text.size());
  }
  return kLetter * static_cast<float>(longest);
}

// Wide enough for a text and its term, up to a limit. A low cell has them side by side.
float wanted_column(const LogMatrix& matrix, float text, bool is_wide) {
  if (matrix.lane == 0 || matrix.row <= 36 * matrix.scale)
    return std::clamp(text + 64, 76.0F, is_wide ? 170.0F : 110.0F) * matrix.scale;
  return (is_wide ? std::clamp(text + 28, 76.0F, 132.0F) : std::clamp(text + 28, 60.0F, 96.0F)) *
         (is_wide && matrix.row > 50 ? 1.3F : 1.15F) * matrix.scale;
}

}  // namespace

float LogMatrix::x(raft::Index index) const {
  float at = left;
  raft::Index from = first;
  for (const Fold& one : folds) {
    if (index <= one.first) break;
    const raft::Index end = std::min(index, one.last + 1);
    at += column * columns_between(from, one.first) +
          fold * columns_between(one.first, end) / columns_between(one.first, one.last + 1);
    from = end;
  }
  return at + column * columns_between(from, index);
}

raft::Index LogMatrix::index_at(float at) const {
  raft::Index from = first;
  for (const Fold& one : folds) {
    if (at < x(one.first)) break;
    if (at < x(one.last + 1)) return one.first;
    from = one.last + 1;
  }
  return from + static_cast<std::uint64_t>(std::max(0.0F, (at - x(from)) / column));
}

const LogMatrix::Fold* LogMatrix::fold_of(raft::Index index) const {
  for (const Fold& one : folds) {
    if (one.first <= index && index <= one.last) return &one;
  }
  return nullptr;
}

Rect LogMatrix::cells(const Rect& in, raft::Index from, raft::Index to) const {
  const float inset = row < 18 ? 1 : row < 22 ? 1.5F : 2;
  const float at = x(from);
  return {at, in.y + inset, x(to + 1) - at - gap(), in.h - 2 * inset};
}

void measure_columns(const Frame& frame, const Selection& selection, const DecisionMark* decision,
                     const Rect& area, LogMatrix& matrix) {
  const bool is_wide = area.w >= kWideLogs;
  matrix.first = raft::Index(selection.guide.plain && hides_setup(frame) ? 3 : 1);
  find_columns(frame, matrix);
  matrix.fold = is_wide && !matrix.folds.empty() ? 124 : 84 * matrix.scale;
  float count = columns_between(matrix.first, matrix.last + 1);
  for (const LogMatrix::Fold& fold : matrix.folds) count -= columns_between(fold.first, fold.last + 1);
  matrix.tail = matrix.has_pointers() ? 30 : is_wide ? 180 * matrix.scale : 6;
  const auto is_harmed = [](const MemberView& one) {
    return !one.harm.lost.empty() || !one.harm.note.empty();
  };
  if (matrix.lane > 0 && !matrix.has_pointers() && std::ranges::any_of(frame.members, is_harmed))
    matrix.tail = std::max(matrix.tail, 130.0F);
  float room = area.w - matrix.names - matrix.values - matrix.tail -
               matrix.fold * static_cast<float>(matrix.folds.size());

  const float text = width_of_longest_text(frame);
  const float wanted = wanted_column(matrix, text, is_wide);
  const float readable = std::min(wanted, std::clamp(text + 22, 58.0F, 92.0F) * matrix.scale);
  // Logs that a scenario begins with, and those that a violation has damaged, are there to be compared as a whole.
  const bool is_long = matrix.lane > 0 && count > kMaxNarrowColumns && frame.cluster != nullptr &&
                       frame.cluster->logs.empty() && frame.violations == 0;
  if (is_long) {
    const float folded = fold_entries(foldable_entries(frame, selection, decision, matrix),
                                      count * readable - room, readable, matrix);
    count -= folded;
    room -= folded > 0 ? matrix.fold : 0;
  }
  // What a step turns on stands after the logs, as long as the cells stay readable.
  if (matrix.has_pointers() && is_wide && !is_long) {
    const float spare =
        std::clamp(room - count * std::min(wanted, 58 * matrix.scale), 0.0F, 140 * matrix.scale);
    matrix.tail += spare;
    room -= spare;
  }
  const auto take = [&](float width) {
    // Rows that are too low for pointers have the numbers while a server is selected.
    const bool is_wanted =
        matrix.lane == 0 || (!matrix.has_pointers() && selection.chosen && selection.member != raft::kNone);
    if (selection.guide.plain || (matrix.lane > 0 && selection.guide.basics()) || !is_wanted ||
        (!is_wide && room - width < count * std::min(wanted, text + 40)))
      return 0.0F;
    room -= width;
    return width;
  };
  // Only a simulation knows a leader's match and next indexes.
  if (matrix.lane > 0 && (selected_leader(frame, selection) != nullptr || shows_progress(selection))) {
    matrix.progress =
        area.w >= 2.4F * kProgressColumns * matrix.scale ? kProgressColumns * matrix.scale : 92;
    // The arrow of nextIndex may point after the longest log.
    const float min_tail =
        shows_progress(selection) && is_wide ? 56 * matrix.scale : std::min(matrix.tail, 30.0F);
    const float from_notes = std::min(matrix.tail - min_tail, matrix.progress);
    matrix.tail -= from_notes;
    room -= matrix.progress - from_notes;
  } else if (frame.cluster != nullptr) {
    matrix.progress = take(is_wide ? 132 : 92);
  }
  if (matrix.lane == 0) matrix.commit = take(is_wide ? 60 : 48);
  const raft::Term term = frame.leaders.empty() ? raft::Term() : frame.leaders.back().term;
  const float narrowest = term.value() < 100 ? 22.0F : 32.0F;
  const float least = is_long || selection.guide.outlook ? readable : std::min(wanted, narrowest);
  // Notes give way if the logs then need no scrolling.
  if (const float lacking = count * least - room;
      matrix.lane > 0 && lacking > 0 && lacking < matrix.tail - least) {
    matrix.tail -= lacking + 1;
    room += lacking + 1;
  }
  matrix.column = std::clamp(std::floor(room / std::max(1.0F, count)), least, is_long ? least : wanted);
  matrix.clip = {area.x + matrix.names - 4, area.y,
                 area.w - matrix.names - matrix.values - matrix.commit - matrix.progress + 4, area.h};
  matrix.left = area.x + matrix.names;
}

LogMatrix measure_logs(const Frame& frame, const Selection& selection, const Ui& ui, const Rect& area) {
  constexpr float kMinRow = 12;
  const bool is_wide = area.w >= kWideLogs;
  const auto rows = static_cast<float>(std::max<std::size_t>(1, frame.members.size()));
  LogMatrix matrix;
  matrix.margin = is_wide ? 18 : 8;
  const float name = names_width(frame, ui.semibold(type::kBody, 0), area.w * 0.2F);
  matrix.names = std::max(name, rows > 9 ? 25.0F : 18.0F) + (is_wide ? 48.0F : 30.0F);
  measure_columns(frame, selection, nullptr, area, matrix);

  const bool scrolls = matrix.x(matrix.last + 1) + matrix.tail > matrix.clip.right();
  const float whole = area.h - (scrolls ? ImGui::GetStyle().ScrollbarSize : 0);
  const bool is_low = whole < kLogHeader + kLogFooter + rows * 15;
  matrix.header = is_low ? 17 : kLogHeader;
  const float height = whole - matrix.header - (is_wide || is_low ? 4 : kLogFooter);
  // Showing all rows matters more than rows as high as a finger. A tap selects the nearest row.
  const float highest = ui.narrow() ? kTouchTarget : 36;
  const float lowest = std::min(highest, std::max(kMinRow, std::ceil(kTouchTarget / rows)));
  matrix.pitch = matrix.row = std::clamp(std::floor(height / rows), lowest, highest);
  return matrix;
}

float logs_height(const Frame& frame, bool narrow) {
  const auto rows = static_cast<float>(std::max<std::size_t>(3, frame.members.size()));
  return kLogHeader + (narrow ? kLogFooter : 6) +
         rows * std::clamp(std::floor((narrow ? 147.0F : 168.0F) / rows), 15.0F, 30.0F);
}

}  // namespace raftarium::viz
