#pragma once
// Compares two histories, and looks ahead in one. Private to lab/. Use Timeline::compare() and
// Timeline::next().

#include "lab/timeline/run.h"
#include "lab/timeline/timeline.h"

namespace raftarium::lab {

// Each history continues its run.
BranchComparison compare_runs(Run a, const Journal& journal_a, sim::TimeUs end_a_us, Run b,
                              const Journal& journal_b, sim::TimeUs end_b_us);

// Plays `run` to the first moment at which something happens, and returns it. Its text is empty if there is none
// by `end_us`.
Upcoming look_ahead(Run& run, const Journal& journal, sim::TimeUs end_us);

}  // namespace raftarium::lab
