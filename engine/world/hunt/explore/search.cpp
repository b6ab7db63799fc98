// Threads expand a batch of states and drop the successors that are known. One thread then adds the rest in order.
// So nothing needs a lock, and every run adds the same states in the same order.

#include "hunt/explore/search.h"

#include <algorithm>
#include <deque>
#include <limits>
#include <utility>

#include "hunt/common/workers.h"
#include "hunt/explore/table.h"

namespace raftarium::hunt {

namespace {

constexpr std::size_t kStatesInAPiece = 256;
constexpr std::size_t kPiecesInABatch = 64;

// Waiting states of one depth, with consecutive numbers.
struct Piece {
  std::uint32_t first = 0;
  std::uint32_t depth = 0;
  std::vector<std::uint32_t> ends{};  // of each state in `words`
  std::vector<std::uint32_t> words{};

  State state(std::size_t at) const {
    const std::uint32_t begin = at == 0 ? 0 : ends[at - 1];
    return State(words).subspan(begin, ends[at] - begin);
  }
  std::uint64_t bytes() const { return (ends.capacity() + words.capacity()) * sizeof(std::uint32_t); }
};

// The successors of a piece, as a thread has made them.
struct Expanded {
  Successors successors;
  struct Fresh {
    std::uint32_t parent;  // position in the piece
    std::uint32_t successor;
  };
  std::vector<Fresh> fresh;            // not known before this batch
  std::vector<std::uint32_t> put_off;  // positions of states for Space::expand()
};

class BreadthFirst {
 public:
  BreadthFirst(Space& space, const SearchLimits& limits) : space_(space), limits_(limits) {}

  Searched run(base::FunctionRef<bool(const Searched&)> go_on) {
    space_.begin(own_);
    result_.generated = 1;
    visit(own_, own_[0], 0, 1);
    while (is_open() && !waiting_.empty()) {
      take_batch();
      if (is_open() && !waiting_.empty() && go_on && !go_on(result_)) result_.end = Searched::End::Stopped;
    }
    return std::move(result_);
  }

 private:
  struct Origin {
    std::uint32_t parent;
    Move move;
  };

  bool is_open() const { return result_.end == Searched::End::Finished; }

  void take_batch() {
    std::vector<Piece> batch;
    const std::uint32_t depth = waiting_.front().depth;
    while (batch.size() < kPiecesInABatch && !waiting_.empty() && waiting_.front().depth == depth) {
      batch.push_back(std::move(waiting_.front()));
      waiting_.pop_front();
    }
    in_parallel(batch.size(), limits_.jobs, [&](std::size_t i) { expand(batch[i], expanded_[i]); });
    for (std::size_t i = 0; i < batch.size() && is_open(); ++i) {
      add(batch[i], expanded_[i]);
      if (batch[i].ends.size() == kStatesInAPiece) waiting_bytes_ -= batch[i].bytes();
    }
  }

  void expand(const Piece& piece, Expanded& out) const {
    out.successors.truncate(0);
    out.fresh.clear();
    out.put_off.clear();
    for (std::uint32_t at = 0; at < piece.ends.size(); ++at) {
      const std::size_t before = out.successors.size();
      if (!space_.try_to_expand(piece.state(at), out.successors)) {
        out.successors.truncate(before);
        out.put_off.push_back(at);
      }
      for (std::size_t i = before; i < out.successors.size(); ++i)
        out.fresh.push_back({at, static_cast<std::uint32_t>(i)});
    }
    // The table is larger than any cache, so its memory is asked for some look-ups ahead.
    constexpr std::size_t kAhead = 16;
    std::erase_if(out.fresh, [&](const Expanded::Fresh& one) {
      if (one.successor + kAhead < out.successors.size())
        seen_.expect(out.successors[one.successor + kAhead].hash);
      return seen_.find(out.successors[one.successor].hash) != nullptr;
    });
  }

  void add(const Piece& piece, const Expanded& made) {
    if (!has_memory(made.fresh.size())) return;
    result_.generated += made.successors.size();
    for (const Expanded::Fresh& one : made.fresh) {
      if (is_open())
        visit(made.successors, made.successors[one.successor], piece.first + one.parent, piece.depth + 1);
    }
    for (const std::uint32_t at : made.put_off) {
      if (!is_open()) return;
      own_.truncate(0);
      space_.expand(piece.state(at), own_);
      if (!has_memory(own_.size())) return;
      result_.generated += own_.size();
      for (std::size_t i = 0; i < own_.size() && is_open(); ++i)
        visit(own_, own_[i], piece.first + at, piece.depth + 1);
    }
  }

  // Ends the search if `more` states would not fit.
  bool has_memory(std::size_t more) {
    constexpr std::uint64_t kOfBatch = std::uint64_t{32} << 20U;  // the successors of one batch
    const std::uint64_t bytes = seen_.bytes(more) + (result_.distinct + more) * sizeof(Origin) +
                                waiting_bytes_ + space_.bytes() + kOfBatch;
    const bool fits =
        bytes <= limits_.most_bytes && result_.distinct + more < std::numeric_limits<std::uint32_t>::max();
    if (fits) {
      result_.bytes = std::max(result_.bytes, bytes);
    } else {
      result_.end = Searched::End::OutOfMemory;
    }
    return fits;
  }

  void visit(const Successors& all, const Successors::One& one, std::uint32_t parent, std::uint32_t depth) {
    if (!seen_.add(one.hash)) return;
    const auto number = static_cast<std::uint32_t>(result_.distinct++);
    result_.depth = depth;
    origins_.push_back({parent, one.move});
    const State state = all.state(one);
    if (space_.is_wanted(state)) return found(number);

    if (waiting_.empty() || waiting_.back().depth != depth ||
        waiting_.back().ends.size() == kStatesInAPiece)
      waiting_.push_back({number, depth});
    Piece& piece = waiting_.back();
    piece.words.append_range(state);
    piece.ends.push_back(static_cast<std::uint32_t>(piece.words.size()));
    if (piece.ends.size() < kStatesInAPiece) return;
    piece.words.shrink_to_fit();
    waiting_bytes_ += piece.bytes();
  }

  void found(std::uint32_t number) {
    result_.end = Searched::End::Found;
    for (; number != 0; number = origins_[number].parent) result_.moves.push_back(origins_[number].move);
    std::ranges::reverse(result_.moves);
  }

  Space& space_;
  SearchLimits limits_;
  Searched result_;
  Table<> seen_;
  std::deque<Origin> origins_;  // by number of the state
  std::deque<Piece> waiting_;
  std::uint64_t waiting_bytes_ = 0;  // of full pieces
  std::vector<Expanded> expanded_ = std::vector<Expanded>(kPiecesInABatch);
  Successors own_;
};

}  // namespace

Searched search(Space& space, const SearchLimits& limits, base::FunctionRef<bool(const Searched&)> go_on) {
  return BreadthFirst(space, limits).run(go_on);
}

}  // namespace raftarium::hunt
