#pragma once
// Corrections: bug fixes that have no switch and no scenario version, because they change only runs that hit the bug.
// An earlier recording of such a run replays differently, and its user must learn that the engine may be the reason.
//
// A recording names its scenario version, but not the release that made it. Nor does a replay show whether the
// recorded run hit a bug. So a correction is only ever a possible reason.

#include <string>
#include <vector>

#include "lab/scenario/scenario.h"
#include "lab/timeline/resumable.h"
#include "sim/world.h"

namespace raftarium::lab {

struct Correction {
  const char* name;
  bool (*concerns)(const sim::Event& event);  // true for an event that every run with the bug contains
  const char* what;                           // one sentence about the bug
  int last_release = 5;                       // the last one that has the bug
  bool (*needs)(const sim::World& world) = nullptr;  // a further condition, if there is one
};
using Corrections = std::vector<const Correction*>;

// Collects the corrections that concern a run. A replay equals its recording until it reaches the corrected code, so
// it still contains the event that a correction concerns.
class CorrectionWatch {
 public:
  // Call this after each step.
  void look(const sim::World& world);
  // In the order of their table.
  const Corrections& found() const { return found_; }

 private:
  Corrections found_;
};

// Sentences for a replay that differs from its recording. Empty if there are no corrections.
std::string explain(const Corrections& corrections);
// `message` followed by those sentences, or unchanged if no correction concerns the recording. Replays its first
// million steps to find out.
Resumable<std::string> with_corrections(std::string message, const Scenario& recording);

}  // namespace raftarium::lab
