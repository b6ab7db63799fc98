#pragma once
// Comparer: manages the branches of the open cluster, and the two of them that are A and B.

#include <string>
#include <vector>

#include "base/result.h"
#include "viz/app/document/workbench.h"

namespace raftarium::viz {

class Comparer {
 public:
  // REQUIRES: both outlive this.
  Comparer(Chrome& chrome, Workbench& bench) : chrome_(chrome), bench_(bench) {}

  // REQUIRES for all: a cluster is open.
  void carry_out(const cmd::Branching& command);
  // Opens Compare. Unless there are two runs, finds the one that the user most likely means.
  void compare();
  // Opens the value of a link's "compare".
  base::Status follow_link(const std::string& value);
  // Carries the commands out in the current run, and in the other one if it is on the screen.
  void act(const std::vector<sim::Command>& commands, lab::Press press);

 private:
  bool may_compare();
  void switch_branch(lab::BranchId branch);
  void show_differences();

  Chrome& chrome_;
  Workbench& bench_;
};

}  // namespace raftarium::viz
