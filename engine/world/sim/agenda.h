#pragma once
// Agenda: a world's queue of what is due, ordered by time, then by insertion.
// Most of it is ticks: each running member has one, and a new tick is almost always the latest of them. So ticks are
// kept in a short sorted list. Scheduled commands and clients' timeouts are many, and mostly far ahead. They have
// their own heap, so that they slow down neither the steps nor the search for a move by hand.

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

class DueHeap {
 public:
  bool empty() const { return items_.empty(); }
  const Due& top() const { return items_.front(); }
  const std::vector<Due>& items() const { return items_; }  // in no particular order

  void add(const Due& due) {
    items_.emplace_back();
    rise(due, items_.size() - 1);
  }
  // REQUIRES: at < items().size().
  Due take(std::size_t at = 0) {
    const Due due = items_[at];
    const Due last = items_.back();
    items_.pop_back();
    if (at < items_.size()) at > 0 && last.comes_before(due) ? rise(last, at) : sink(last, at);
    return due;
  }
  // Takes the earliest item that `matches`.
  template <class Matches>
  std::optional<Due> take_first(const Matches& matches) {
    std::optional<std::size_t> first;
    for (std::size_t at = 0; at < items_.size(); ++at) {
      if (matches(items_[at]) && (!first || items_[at].comes_before(items_[*first]))) first = at;
    }
    return first.transform([this](std::size_t at) { return take(at); });
  }

 private:
  static constexpr std::size_t kChildren = 4;  // of each node: a flatter heap than a binary one

  // These two move `due` from the empty place `hole` to its own.
  void rise(const Due& due, std::size_t hole) {
    while (hole > 0) {
      const std::size_t parent = (hole - 1) / kChildren;
      if (!due.comes_before(items_[parent])) break;
      items_[hole] = items_[parent];
      hole = parent;
    }
    items_[hole] = due;
  }
  void sink(const Due& due, std::size_t hole) {
    while (true) {
      const std::size_t first = hole * kChildren + 1;
      if (first >= items_.size()) break;
      const std::size_t end = std::min(first + kChildren, items_.size());
      std::size_t soonest = first;
      for (std::size_t child = first + 1; child < end; ++child) {
        if (items_[child].comes_before(items_[soonest])) soonest = child;
      }
      if (!items_[soonest].comes_before(due)) break;
      items_[hole] = items_[soonest];
      hole = soonest;
    }
    items_[hole] = due;
  }

  std::vector<Due> items_;
};

class Agenda {
 public:
  bool empty() const { return first_tick_ == ticks_.size() && near_.empty() && far_.empty(); }
  // REQUIRES for both: !empty().
  TimeUs next_us() const { return next().time_us; }
  const Due& next() const {
    CHECK(!empty(), "nothing is due");
    return tick_is_next() ? ticks_[first_tick_] : (far_is_first() ? far_ : near_).top();
  }

  void add(TimeUs time_us, Due::Kind kind, std::uint64_t subject, std::uint64_t number) {
    const Due due{time_us, next_sequence_++, subject, number & kMaxDueNumber, kind};
    if (kind == Due::Kind::Tick) {
      add_tick(due);
    } else {
      (kind == Due::Kind::Command || kind == Due::Kind::Timeout ? far_ : near_).add(due);
    }
  }

  // REQUIRES: !empty().
  Due take() {
    CHECK(!empty(), "nothing is due");
    return tick_is_next() ? take_tick() : (far_is_first() ? far_ : near_).take();
  }

  // Everything but ticks, scheduled commands and timeouts, in no particular order.
  const std::vector<Due>& others() const { return near_.items(); }
  // Takes the earliest of others() that `matches`.
  template <class Matches>
  std::optional<Due> take_first(const Matches& matches) {
    return near_.take_first(matches);
  }
  // Removes the timeouts of the request at this position.
  void cancel_timeouts(std::uint64_t request) {
    while (far_.take_first(
        [&](const Due& due) { return due.kind == Due::Kind::Timeout && due.subject == request; }))
      continue;
  }

  bool tick_is_next() const {
    if (first_tick_ == ticks_.size()) return false;
    const Due& tick = ticks_[first_tick_];
    return (near_.empty() || tick.comes_before(near_.top())) &&
           (far_.empty() || tick.comes_before(far_.top()));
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
  static constexpr std::size_t kMostTaken = 32;

  bool far_is_first() const {
    return near_.empty() || (!far_.empty() && far_.top().comes_before(near_.top()));
  }

  void add_tick(const Due& due) {
    ticks_.push_back(due);
    std::size_t hole = ticks_.size() - 1;
    if (hole == first_tick_ || !due.comes_before(ticks_[hole - 1])) return;
    for (; hole > first_tick_ && due.comes_before(ticks_[hole - 1]); --hole)
      ticks_[hole] = ticks_[hole - 1];
    ticks_[hole] = due;
  }

  std::vector<Due> ticks_;  // sorted; those before first_tick_ have been taken
  std::size_t first_tick_ = 0;
  DueHeap near_;
  DueHeap far_;
  std::uint64_t next_sequence_ = 0;
};

}  // namespace raftarium::sim
