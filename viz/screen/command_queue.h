#pragma once
// CommandQueue: collects what the panels ask for while they draw, so that the frame does not change under them.

#include <utility>
#include <vector>

#include "viz/actions/commands.h"

namespace raftarium::viz {

class CommandQueue : public CommandSink {
 public:
  struct Batch {
    std::vector<Steering> steerings;  // carried out first
    std::vector<sim::Command> acts;
    bool empty() const { return steerings.empty() && acts.empty(); }
  };

  void act(sim::Command command) override { batch_.acts.push_back(std::move(command)); }
  void steer(Steering steering) override { batch_.steerings.push_back(std::move(steering)); }
  Batch take() { return std::exchange(batch_, {}); }
  void clear() { batch_ = {}; }

 private:
  Batch batch_;
};

}  // namespace raftarium::viz
