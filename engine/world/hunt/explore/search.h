#pragma once
// Search: visits every state of a space, breadth first, so that the first state found is one of the nearest. It knows
// nothing of Raft. Counts and results do not depend on the number of threads.

#include <cstdint>
#include <span>
#include <vector>

#include "base/function_ref.h"

namespace raftarium::hunt {

using State = std::span<const std::uint32_t>;
using Move = std::uint32_t;  // its meaning is up to the space

// States one after the other, each with the move that has led to it.
class Successors {
 public:
  struct One {
    std::uint64_t hash;  // states with equal hashes count as the same
    Move move;
    std::uint32_t begin;
    std::uint32_t size;
  };
  void add(Move move, State state, std::uint64_t hash) {
    all_.push_back(
        {hash, move, static_cast<std::uint32_t>(words_.size()), static_cast<std::uint32_t>(state.size())});
    words_.append_range(state);
  }
  std::size_t size() const { return all_.size(); }
  const One& operator[](std::size_t at) const { return all_[at]; }
  State state(const One& one) const { return State(words_).subspan(one.begin, one.size); }
  // Keeps the first `count`.
  void truncate(std::size_t count) {
    if (count < all_.size()) words_.resize(all_[count].begin);
    all_.resize(count);
  }
  // Room in which a space may build a state.
  std::vector<std::uint32_t>& scratch() { return scratch_; }

 private:
  std::vector<One> all_;
  std::vector<std::uint32_t> words_;
  std::vector<std::uint32_t> scratch_;
};

class Space {
 public:
  Space() = default;
  Space(const Space&) = delete;
  Space& operator=(const Space&) = delete;
  virtual ~Space() = default;

  // Adds the first state.
  virtual void begin(Successors& out) = 0;
  // Adds all successors of `state`. Many threads call it at once, so it cannot learn anything. If it would have to, it
  // returns false; what it has added is then dropped, and expand() is called instead.
  virtual bool try_to_expand(State state, Successors& out) const = 0;
  virtual void expand(State state, Successors& out) = 0;
  // Called once for each distinct state.
  virtual bool is_wanted(State state) = 0;
  // The memory of all that it has learned.
  virtual std::uint64_t bytes() const { return 0; }
};

struct SearchLimits {
  std::size_t jobs = 1;
  std::uint64_t most_bytes = std::uint64_t{2} << 30U;
};

struct Searched {
  enum class End : std::uint8_t { Finished, Found, OutOfMemory, Stopped };
  End end = End::Finished;
  // As TLC counts them: the first state is generated too, and has depth 1.
  std::uint64_t generated = 0;
  std::uint64_t distinct = 0;
  std::uint32_t depth = 0;    // all states of smaller depth have been seen
  std::uint64_t bytes = 0;    // at most, at any time
  std::vector<Move> moves{};  // Found: from the first state to the wanted one
};

// `go_on` is called now and then with the counts so far, and may be empty.
Searched search(Space& space, const SearchLimits& limits,
                base::FunctionRef<bool(const Searched&)> go_on = {});

}  // namespace raftarium::hunt
