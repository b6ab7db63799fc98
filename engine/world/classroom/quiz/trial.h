#pragma once
// Trial: an experiment on a copy of a world. It records its actions, so that they can be played before the user. The
// original world does not change.

#include <cstdint>
#include <functional>
#include <vector>

#include "lab/timeline/timeline.h"
#include "sim/world.h"

namespace raftarium::classroom {

// The actions of a trial, and its end. Positions are event counts (World::moments()) with their times.
struct Demonstration {
  struct Act {
    std::uint64_t event = 0;
    sim::TimeUs at_us = 0;
    sim::Command command;
  };
  std::vector<Act> acts;
  std::uint64_t end_event = 0;
  sim::TimeUs end_us = 0;
  std::uint64_t digest = 0;   // of everything up to the end
  bool is_disturbed = false;  // Trial::is_disturbed()
};

// Repeats a trial from the world in which it began, with the same result to the last bit. On a timeline this creates
// a new branch, which can differ only if the scenario still waits for something (Action::when).
void play(sim::World& world, const Demonstration& demonstration);
void play(lab::Timeline& timeline, const Demonstration& demonstration);

class Trial {
 public:
  using Done = std::function<bool(const sim::World&)>;
  using Carries = std::function<bool(const sim::Flight&)>;

  explicit Trial(const sim::World& world) : world_(world) {}

  const sim::World& world() const { return world_; }
  // Returns false, and changes nothing, if the command makes no sense.
  bool act(const sim::Command& command);
  // Runs until `done` returns true; it is called before the first step and after each. Returns false if that takes
  // longer than `most_us`. The network loses messages for which `carries` returns false. Without `carries`, there are
  // only its usual losses.
  bool run(sim::TimeUs most_us, const Done& done, const Carries& carries = {});

  // Delivers `message` now, so that the world's last events are those of its arrival. Returns false if that is
  // impossible.
  bool deliver(std::uint64_t message);
  // Loses all messages in flight.
  void lose_messages();
  // True if `node` can become leader: its election timer runs out, the timers of the others do not, and only messages
  // of its election arrive. Retries a few times, because its term may be behind. REQUIRES: `node` runs.
  bool wins(raft::NodeId node);

  // Whether the scenario has stopped or started a server, or changed a link, meanwhile. The outcome then says nothing
  // about the cluster that was asked about.
  bool is_disturbed() const { return is_disturbed_; }

  Demonstration demonstration() const;

 private:
  void filter(const Carries& carries);

  sim::World world_;
  std::vector<Demonstration::Act> acts_;
  bool is_disturbed_ = false;
  std::uint64_t seen_ = 0;  // id of the last message that was filtered
};

sim::Command act(sim::Command::Kind kind, raft::NodeId node = raft::kNone, raft::NodeId peer = raft::kNone);
sim::Command put(const std::string& key, const std::string& value, raft::NodeId through = raft::kNone);

// Time for a message and its answer, including disks. Rare delays can exceed it.
sim::TimeUs round_trip_us(const sim::World& world);

}  // namespace raftarium::classroom
