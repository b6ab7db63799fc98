#include "viz/panels/moves/move_rows.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "viz/frame/entry_words.h"

namespace raftarium::viz {
namespace {

constexpr std::size_t kMaxLinesOfStretch = 300;

lab::Records<lab::StoryLine> lines_between(const Frame& frame, const lab::Position& from,
                                           const lab::Position& to) {
  const auto until = [&](const lab::Position& end) {
    return frame.whole_story.take_while([&](const lab::StoryLine& line) {
      return line.time_us < end.time_us || (line.time_us == end.time_us && line.event <= end.event);
    });
  };
  const lab::Records<lab::StoryLine> all = until(to);
  return all.newest(std::min(all.size() - std::min(all.size(), until(from).size()), kMaxLinesOfStretch));
}

class MoveRowList {
 public:
  MoveRowList(const Frame& frame, const MovesView& view)
      : frame_(frame), list_(*frame.moves), view_(view) {}

  std::vector<MoveRow> make(std::int64_t end_us, std::vector<MoveRow> first) {
    rows_ = std::move(first);
    const std::size_t known = rows_.empty() ? 0 : rows_.back().index + 1;
    if (known > 0) {
      reached_ = *rows_.back().position;
      while (note_ < list_.notes.size() && list_.notes[note_].after <= list_.moves[known - 1].first)
        ++note_;
    } else if (list_.start) {
      rows_.push_back({MoveRow::Kind::Setup, 0, list_.start->position, reached_});
      rows_.back().is_unfolded = view_.unfolded.contains(fold_key(rows_.back()));
      is_hidden_ = !rows_.back().is_unfolded;
    }
    for (std::size_t index = known; index < list_.moves.size(); ++index) {
      add_notes(list_.moves[index].first);
      add_move(index);
    }
    add_notes(list_.order.size());
    add_clock({end_us});
    return std::move(rows_);
  }

 private:
  void add(MoveRow row) {
    if (row.position) reached_ = *row.position;
    if (!is_hidden_ || row.kind == MoveRow::Kind::NewNote) rows_.push_back(std::move(row));
  }

  void add_clock(const lab::Position& until) {
    if (until.time_us <= reached_.time_us) return;
    MoveRow row{MoveRow::Kind::Clock, 0, until, reached_};
    row.is_unfolded = view_.unfolded.contains(fold_key(row));
    add(row);
    if (!row.is_unfolded) return;
    for (const lab::StoryLine& line : lines_between(frame_, row.from, until)) {
      if (line.topic == lab::Topic::Detail) continue;
      add({MoveRow::Kind::Line,
           0,
           lab::Position{line.time_us, line.event, true},
           {},
           kept_without_padding(line.what)});
    }
    reached_ = until;
  }

  // Adds the start and the notes that have this many actions before them, in the order of time.
  void add_notes(std::size_t after) {
    std::vector<MoveRow> due;
    if (list_.start && list_.start->after == after)
      due.push_back({MoveRow::Kind::Start, 0, list_.start->position});
    for (; note_ < list_.notes.size() && list_.notes[note_].after == after; ++note_)
      due.push_back({MoveRow::Kind::Note, note_, list_.notes[note_].position});
    if (view_.writes == MovesView::Writes::NewNote && list_.made_by(frame_.event) == after)
      due.push_back({MoveRow::Kind::NewNote, 0, lab::Position{frame_.time_us, frame_.event}});
    std::ranges::stable_sort(due, {}, [](const MoveRow& row) {
      return row.position.value_or(lab::Position{lab::kMaxDurationUs}).time_us;
    });
    for (MoveRow& row : due) {
      if (row.position) add_clock(*row.position);
      if (row.kind == MoveRow::Kind::Start) is_hidden_ = false;
      add(std::move(row));
    }
  }

  void add_move(std::size_t index) {
    const lab::MoveList::Move& move = list_.moves[index];
    const auto after = [&](std::size_t at) {
      return list_.action(at).time_us ? std::optional(list_.after(at)) : std::nullopt;
    };
    if (list_.action(move.first).time_us) add_clock(list_.before(move.first));
    MoveRow row{MoveRow::Kind::Move, index, after(move.last())};
    if (move.count > 1) row.words = list_.outcome_of(move);
    const bool is_unfolded = row.is_unfolded = move.count > 1 && view_.unfolded.contains(fold_key(row));
    add(std::move(row));
    for (std::size_t at = move.first; is_unfolded && at <= move.last(); ++at)
      add({MoveRow::Kind::Action, at, after(at)});
  }

  const Frame& frame_;
  const lab::MoveList& list_;
  const MovesView& view_;
  std::vector<MoveRow> rows_;
  lab::Position reached_{0, 0};
  std::size_t note_ = 0;
  bool is_hidden_ = false;
};

}  // namespace

std::vector<MoveRow> rows_of_moves(const Frame& frame, const MovesView& view, std::int64_t end_us,
                                   std::vector<MoveRow> first) {
  return MoveRowList(frame, view).make(end_us, std::move(first));
}

std::int64_t fold_key(const MoveRow& row) {
  if (row.kind == MoveRow::Kind::Move) return static_cast<std::int64_t>(row.index) + 1;
  return row.kind == MoveRow::Kind::Clock ? -row.from.time_us - 1 : 0;
}

std::string outcome_between(const Frame& frame, const lab::Position& from, const lab::Position& to) {
  const lab::Records<lab::StoryLine> lines = lines_between(frame, from, to);
  const auto impact = [](const lab::StoryLine& line) { return lab::impact_of(line.topic); };
  const auto gist = std::ranges::max_element(lines.rbegin(), lines.rend(), {}, impact);
  return gist == lines.rend() || impact(*gist) == lab::Impact::None ? "" : kept_without_padding(gist->what);
}

}  // namespace raftarium::viz
