#pragma once
// A model of Jack Vanlightly's TLA+ specification of Raft (github.com/Vanlightly/raft-tlaplus, standard-raft/Raft.tla)
// for three servers. TLC's counts of its states are known, so it shows whether a search skips or repeats any.

#include "hunt/explore/search.h"

namespace raftarium::hunt {

class SpecModel : public Space {
 public:
  struct Bounds {
    std::uint8_t elections;
    std::uint8_t restarts;
    std::uint8_t values;  // 1 or 2
    bool symmetry;        // of the servers
  };
  explicit SpecModel(Bounds bounds) : bounds_(bounds) {}

  void begin(Successors& out) override;
  bool try_to_expand(State state, Successors& out) const override;
  void expand(State state, Successors& out) override { try_to_expand(state, out); }
  bool is_wanted(State /*state*/) override { return false; }

 private:
  Bounds bounds_;
};

}  // namespace raftarium::hunt
