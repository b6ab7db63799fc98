#pragma once
// FaultTarget: a running cluster, as the generators of random faults see it. It is either a world with our members
// (random_run.cpp) or the processes of a foreign program (check/search/random_run.cpp).

#include <cstdint>
#include <optional>

#include "base/function_ref.h"
#include "sim/world.h"

namespace raftarium::hunt {

// What a random run may do to its target, as bits.
enum Ability : std::uint8_t {
  kWrites = 1,
  kReads = 2,
  kLinks = 4,
  kPauses = 8,
  kTimers = 16,  // forced timeouts, and clocks that drift or jump
  kCrashes = 32,
  kSlowDisks = 64,
  kInternals = 128,  // commands and state that only our members have; see FaultTarget::world()
  kAllAbilities = 255,
};

class FaultTarget {
 public:
  struct Traits {
    unsigned abilities = kAllAbilities;
    const char* key_prefix = "k";  // a key is this and a digit
    std::uint32_t keys = 2;
    // Requests that the injector sends during an election timeout between faults. 0 if a `load` sends them instead.
    std::uint32_t requests_per_timeout = 0;
    std::uint32_t max_repeat_percent = 50;  // of the messages that a bad link duplicates or replays
  };

  FaultTarget() = default;
  FaultTarget(const FaultTarget&) = delete;
  FaultTarget& operator=(const FaultTarget&) = delete;
  virtual ~FaultTarget() = default;

  virtual const sim::WorldConfig& cluster() const = 0;
  virtual sim::TimeUs now_us() const = 0;
  virtual bool is_over() const = 0;
  virtual raft::NodeId leader() const = 0;     // kNone if there is none
  virtual std::uint64_t requests() const = 0;  // that clients have made so far
  // The message between two servers that was sent last and is still in flight, or nullopt.
  virtual std::optional<std::uint64_t> newest_message() const = 0;
  // Null for a foreign program.
  virtual const sim::World* world() const { return nullptr; }

  // Executes the command now, and records it as an action of the run's scenario. Returns false if it was refused.
  virtual bool act(const sim::Command& command) = 0;
  // Plays everything that is due before `time_us`. Returns early after an event for which `stop` is true.
  using Stop = base::FunctionRef<bool(const sim::Event&)>;
  virtual void run_before(sim::TimeUs time_us, Stop stop) = 0;
};

}  // namespace raftarium::hunt
