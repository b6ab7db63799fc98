#pragma once
// Nemeses: the random faults of a scenario's `nemesis` actions. They decide what happens and when. A world, or a run
// of a foreign program, keeps the time and executes the commands.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/function_ref.h"
#include "raft/types.h"
#include "sim/command.h"
#include "sim/network.h"
#include "sim/streams.h"
#include "sim/world_config.h"

namespace raftarium::sim {

// The cluster at the time of a strike.
struct NemesisView {
  const WorldConfig& cluster;
  const Network& links;
  std::vector<raft::NodeId> running{};    // ascending
  std::vector<std::uint64_t> messages{};  // in flight, ascending
};

struct Strike {
  std::optional<Command>
      fault{};  // nullopt if the fault finds no target, such as a crash that would end the majority
  std::optional<Command> undo{};
  TimeUs lasts_us = 0;                    // from the fault to its undo
  std::optional<TimeUs> next_after_us{};  // nullopt after the last strike
};

class Nemeses {
 public:
  // AsFirstCheck: `check` without the fix "one_network" draws its targets in another way.
  enum class Policy : std::uint8_t { Current, AsFirstCheck };
  using DiceOf = base::FunctionRef<Dice(Stream&)>;

  explicit Nemeses(Policy policy = Policy::Current) : policy_(policy) {}

  // Adds a nemesis, whose number is then size() - 1. Returns the time until its first strike.
  TimeUs begin(const Nemesis& nemesis, DiceOf dice_of);
  Strike strike(std::size_t number, const NemesisView& view, DiceOf dice_of);

  std::size_t size() const { return nemeses_.size(); }
  std::uint64_t strikes_to_come() const;

 private:
  struct State {
    Nemesis nemesis;  // `strikes` counts down
    Stream stream;
  };
  Policy policy_;
  std::vector<State> nemeses_;
};

// The groups of a random partition: `size` of the members, all equally likely, and the others. Both are sorted.
// REQUIRES: `members` is sorted, and has at least `size` items.
std::vector<std::vector<raft::NodeId>> draw_partition(std::vector<raft::NodeId> members, std::uint32_t size,
                                                      Dice& dice);

}  // namespace raftarium::sim
