#pragma once
// Agenda: a world's queue of what is due, ordered by time, then by insertion.
// Most of it is ticks: each running member has one, and a new tick is almost always the latest of them. So ticks are
// kept in a short sorted list and everything else in a heap.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/check.h"
#include "sim/command.h"

namespace raftarium::sim {

inline constexpr std::uint64_t kMaxDueNumber = (std::uint64_t{1} << 56U) - 1;

struct Due {
  // As wide as `number`, because compilers for Windows pack only bit fields whose types have the same size.
  // kPlaceEvents (place.h) has a row for each.
  enum class Kind : std::uint64_t {
    Tick,
    Delivery,
    Command,
    Ask,
    Answer,
    Timeout,
    Sync,
    Report,
    Load,
    Strike,
    Turn,
    Operate,
    Prefer
  };
  TimeUs time_us = 0;
  std::uint64_t sequence = 0;
  std::uint64_t subject = 0;  // member, flight, scheduled command, request, load or queue of operations
  // Member: life, start or turn. Request: attempt. Flight: schedule. Report: what is reported.
  std::uint64_t number : 56 = 0;
  Kind kind : 8 = Kind::Tick;

  bool comes_before(const Due& other) const {
    return time_us != other.time_us ? time_us < other.time_us : sequence < other.sequence;
  }
};
static_assert(sizeof(Due) == 32, "it is moved about all the time");

class Agenda {
 public:
  bool empty() const { return first_tick_ == ticks_.size() && others_.empty(); }
  // REQUIRES for both: !empty().
  TimeUs next_us() const { return next().time_us; }
  const Due& next() const {
    CHECK(!empty(), "nothing is due");
    return tick_is_next() ? ticks_[first_tick_] : others_.front();
  }

  void add(TimeUs time_us, Due::Kind kind, std::uint64_t subject, std::uint64_t number) {
    const Due due{time_us, next_sequence_++, subject, number & kMaxDueNumber, kind};
    if (kind == Due::Kind::Tick) {
      add_tick(due);
    } else {
      add_other(due);
    }
  }

  // REQUIRES: !empty().
  Due take() { return tick_is_next() ? take_tick() : take_other(); }

  // Everything but the ticks, in no particular order.
  const std::vector<Due>& others() const { return others_; }
  // Takes the earliest of others() that `matches`.
  template <class Matches>
  std::optional<Due> take_first(const Matches& matches) {
    if (std::none_of(others_.begin(), others_.end(), matches)) return std::nullopt;
    // A sorted list is a heap.
    std::sort(others_.begin(), others_.end(), [](const Due& a, const Due& b) { return a.comes_before(b); });
    const auto first = std::find_if(others_.begin(), others_.end(), matches);
    const Due due = *first;
    others_.erase(first);
    return due;
  }

  bool tick_is_next() const {
    if (first_tick_ == ticks_.size()) return false;
    return others_.empty() || ticks_[first_tick_].comes_before(others_.front());
  }
  // REQUIRES: tick_is_next().
  Due take_tick() {
    const Due due = ticks_[first_tick_++];
    if (first_tick_ == kMostTaken) {
      ticks_.erase(ticks_.begin(), ticks_.begin() + static_cast<std::ptrdiff_t>(first_tick_));
      first_tick_ = 0;
    }
    return due;
  }

 private:
  static constexpr std::size_t kChildren = 4;  // of each node in the heap: a flatter heap than a binary one

  static constexpr std::size_t kMostTaken = 32;

  void add_tick(const Due& due) {
    ticks_.push_back(due);
    std::size_t hole = ticks_.size() - 1;
    if (hole == first_tick_ || !due.comes_before(ticks_[hole - 1])) return;
    for (; hole > first_tick_ && due.comes_before(ticks_[hole - 1]); --hole)
      ticks_[hole] = ticks_[hole - 1];
    ticks_[hole] = due;
  }

  void add_other(const Due& due) {
    std::size_t hole = others_.size();
    others_.emplace_back();
    while (hole > 0) {
      const std::size_t parent = (hole - 1) / kChildren;
      if (!due.comes_before(others_[parent])) break;
      others_[hole] = others_[parent];
      hole = parent;
    }
    others_[hole] = due;
  }

  Due take_other() {
    CHECK(!others_.empty(), "nothing is due");
    const Due due = others_.front();
    const Due last = others_.back();
    others_.pop_back();
    if (!others_.empty()) sink(last);
    return due;
  }

  // Sinks `due` from the empty top of the heap to its place.
  void sink(const Due& due) {
    std::size_t hole = 0;
    while (true) {
      const std::size_t first = hole * kChildren + 1;
      if (first >= others_.size()) break;
      const std::size_t end = std::min(first + kChildren, others_.size());
      std::size_t soonest = first;
      for (std::size_t child = first + 1; child < end; ++child) {
        if (others_[child].comes_before(others_[soonest])) soonest = child;
      }
      if (!others_[soonest].comes_before(due)) break;
      others_[hole] = others_[soonest];
      hole = soonest;
    }
    others_[hole] = due;
  }

  std::vector<Due> ticks_;  // sorted; those before first_tick_ have been taken
  std::size_t first_tick_ = 0;
  std::vector<Due> others_;
  std::uint64_t next_sequence_ = 0;
};

}  // namespace raftarium::sim
