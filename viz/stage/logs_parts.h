#pragma once
// Shared by the parts of the log matrix: its columns and rows, and the notes that follow a log.

#include <functional>
#include <span>
#include <utility>

#include "viz/stage/cells.h"
#include "viz/stage/stage.h"

namespace raftarium::viz {

struct LogMatrix {
  // Indexes that share one wide column, because snapshots cover them, or because the logs are long.
  struct Fold {
    raft::Index first;
    raft::Index last;
    bool has_entries = false;  // all of them are committed; false: no server has one
  };
  raft::Index first;  // the first column
  raft::Index last;   // first - 1 if there is none
  Passing<Fold> folds;
  // Sizes in px. Columns include the gap to the next one.
  float column = 0;
  float fold = 0;
  float margin = 0;  // before the names
  float names = 0;
  float lane = 0;      // in the rows: the part of `names` in which messages travel
  float commit = 0;    // 0: no room for this column
  float progress = 0;  // the same
  float tail = 0;      // kept free after the longest log, for notes
  float header = 0;
  float heading = 0;  // y of its texts
  float row = 0;
  float values = 0;        // 0: no column for the state machines
  float top = 0;           // of the first row
  float pitch = 0;         // from row to row
  Passing<float> offsets;  // of each row from `top`; empty: one `pitch` after the other
  float disk = 0;          // under each row, for its server's disk; 0: none
  float below = 0;         // free under that
  float scale = 1;         // of texts
  Rect clip;               // the visible part of the logs, with their header
  float left = 0;          // of the first column, which may be scrolled out of `clip`

  // Otherwise columns of numbers and notes say the same.
  bool has_pointers() const { return below >= 24 * scale; }
  float gap() const { return column < 40 ? 3.0F : lane > 0 && row > 36 ? 8.0F : 4.0F; }
  float text_size() const {
    if (lane > 0) return row < 14 ? 10 : type::kBody * scale;
    return row < 15 ? 9 : row < 18 ? 10 : row < 26 ? type::kSmall : type::kBody;
  }
  Rect row_of(std::size_t member) const {
    return {clip.x, top + (offsets.empty() ? pitch * static_cast<float>(member) : offsets[member]), clip.w,
            row};
  }
  float foot_of(std::size_t member) const { return row_of(member).bottom() + disk; }
  Rect values_in(const Rect& in) const {
    const Rect cell = cells(in, first, first);
    return {clip.right() + commit + progress + 6, cell.y, values - 12, cell.h};
  }
  float x(raft::Index index) const;  // the left edge of its column
  raft::Index index_at(float at) const;
  const Fold* fold_of(raft::Index index) const;  // null if it has a column of its own
  // The cells from `from` to `to` in this row.
  Rect cells(const Rect& in, raft::Index from, raft::Index to) const;
};

// Divides the width of `area` after `names`. The first column begins at the left edge of `clip`.
// The marks of `decision`, which may be null, are not folded.
void measure_columns(const Frame& frame, const Selection& selection, const DecisionMark* decision,
                     const Rect& area, LogMatrix& matrix);
// The leader that is selected, or that has sent or will get the selected message. Null if there is none.
const MemberView* selected_leader(const Frame& frame, const Selection& selection);
// Whether an answer shows the leader's matchIndex and nextIndex for all followers.
inline bool shows_progress(const Selection& selection) {
  return selection.guide.shows(lab::StageDetail::Progress);
}
// From this width on, matchIndex and nextIndex have a column each.
inline constexpr float kProgressColumns = 172;
// Divides the whole of the Logs tab.
LogMatrix measure_logs(const Frame& frame, const Selection& selection, const Ui& ui, const Rect& area);

// The entries that a log has lost: the committed ones, or else the recent ones.
inline const std::vector<EntryView>& ghosts_of(const MemberView& member) {
  return member.harm.lost.empty() ? member.past.ghosts : member.harm.lost;
}
// Whether matchIndex and nextIndex are also marked under this log. Its lost entries have the first claim to that room.
inline bool has_progress_signs(const Selection& selection, const LogMatrix& matrix,
                               const MemberView& member) {
  return shows_progress(selection) && matrix.has_pointers() && ghosts_of(member).empty() &&
         member.status.progress.empty();
}
// disks.cpp. With the entries that a recent crash has torn or lost.
raft::Index last_on_disk(const MemberView& member);
inline raft::Index last_drawn(const MemberView& member) {
  return std::max({member.status.last_index,
                   member.storage.crash != nullptr ? last_on_disk(member) : raft::Index(),
                   ghosts_of(member).empty() ? raft::Index() : ghosts_of(member).back().index});
}

struct LogRow {
  const Frame& frame;
  const MemberView& member;
  const LogMatrix& matrix;
  const Selection& selection;
  const raft::ProgressView* progress;  // the leader's view of this server; may be null
  Rect area;                           // inside the matrix's `clip`
  const DecisionMark* decision;        // may be null
};

// A leader that takes part in the decision or is selected, so that an old leader's view can be seen too.
const MemberView* shown_leader(const Frame& frame, const Selection& selection,
                               const DecisionMark* decision);
// Sets the matrix's `left` from the scrolling of the current window. Returns the width that can be scrolled.
float scroll_logs(LogMatrix& matrix, Selection& selection, const DecisionMark* decision, Ui& ui);
// Draws everything to the right of the names, except notes and pointers. `strength`: how bright a row is, as for Faded.
void draw_log_table(const Frame& frame, const Selection& selection, Ui& ui, const LogMatrix& matrix,
                    const DecisionMark* decision, const std::function<float(const MemberView&)>& strength);
// Selects the column under the pointer, or none. Returns whether there is one.
bool click_on_logs(const LogMatrix& matrix, Selection& selection);

// A short block that ends in the column of `index`. On the stage it stays in view. REQUIRES: index >= matrix.first.
Rect snapshot_block(const LogMatrix& matrix, const Rect& row, raft::Index index);
// The block for the folded entries of a log that ends at `last`. It is shorter if that is among them, and may be empty.
Rect folded_block(const LogMatrix& matrix, const Rect& row, raft::Index last);
void draw_log_row(const LogRow& row, Ui& ui);
// The x at which its cells end.
float end_of_row(const LogRow& row);
// An entry in its log, with its marks and its tooltip. `size`: as for draw_cell().
void draw_log_cell(const Frame& frame, const Selection& selection, Ui& ui, const MemberView& member,
                   const EntryView& entry, const Rect& cell, float size);
// The same for one of ghosts_of(member). It is struck out, unless it is only missing: the log may never have had it.
void draw_ghost(Ui& ui, const MemberView& member, const EntryView& ghost, const Rect& cell, float size);
// What has become of ghosts_of(member): "overwritten", or "6 entries overwritten" if fewer than these are `drawn`.
// REQUIRES: there is one.
Words loss_in_words(const MemberView& member, std::size_t drawn = 1);
// The same for little room.
Words loss_in_brief(const MemberView& member, std::size_t drawn);

// Whether ghosts_of(member) were unsynced entries. A disk on the stage shows those instead.
inline bool has_only_lost_in_crash(const MemberView& member) {
  using Kind = lab::LogChange::Kind;
  return member.harm.lost.empty() &&
         (member.past.loss == Kind::LostInCrash || member.past.loss == Kind::MaybeLost);
}
inline constexpr const char* kEmptyMemory = "memory is empty";

// The oldest read on this server that has its index, or null.
const ReadView* shown_read(const MemberView& member);

// Says what is happening to a log.
struct LogNote {
  Words text;
  Words brief;  // for little room
  Rgb color;
  // The Logs tab shows them all. The stage has other signs for some, and shows others only for the selected server.
  enum class Shown : std::uint8_t { Everywhere, OnDemand, InTab } shown = Shown::InTab;
  std::span<const EntryView> ghosts{};  // overwritten entries, drawn after the text if there is room
  bool is_harm = false;                 // a violation has caused it
};
// The most important one comes first.
Passing<LogNote> notes_of(const LogRow& row, const Theme& theme);

// Whether the pointer is on this part of the matrix.
bool points_at(const Ui& ui, const Rect& area);

}  // namespace raftarium::viz
