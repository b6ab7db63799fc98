#pragma once
// RunRandomness: the random numbers of a run. They come from the same streams as those of a world (sim/streams.h).
//
// Scenarios without the fix "separate_streams" have one generator for each link, one for each disk, one for all loads
// and one for all random faults.

#include <cstdint>
#include <map>

#include "base/prng.h"
#include "sim/streams.h"
#include "sim/world_config.h"

namespace raftarium::check {

class RunRandomness {
 public:
  explicit RunRandomness(const sim::WorldConfig& cluster)
      : seed_(cluster.seed), is_separate_(cluster.has("separate_streams")), streams_(cluster.seed, true) {}

  sim::Dice of_faults(sim::Stream& stream) { return next(stream, 1); }
  sim::Dice of_load(sim::Stream& stream) { return next(stream, 2); }
  sim::Dice of_disk(sim::Stream& stream, raft::NodeId node) { return next(stream, 100 + node.value()); }
  sim::Dice of_link(sim::Stream& stream, raft::NodeId from, raft::NodeId to) {
    return next(stream, 1000 + from.value() * 16 + to.value());
  }

 private:
  sim::Dice next(sim::Stream& stream, std::uint64_t old_generator) {
    if (is_separate_) return streams_.next(stream);
    return sim::Dice(old_generators_.try_emplace(old_generator, seed_, old_generator).first->second);
  }

  std::uint64_t seed_;
  bool is_separate_;
  sim::Randomness streams_;
  std::map<std::uint64_t, base::Prng> old_generators_;
};

}  // namespace raftarium::check
