#pragma once
// The faults of a run that bear on some of its lines.

#include <set>

#include "check/record/recording.h"

namespace raftarium::check {

// Indexes of Act lines before the finding. A short run gives all its faults. A long one gives the cuts, held links,
// crashes and pauses that are in force at one of `lines`, the actions that end them, and what is done to the servers of
// `lines` in between. REQUIRES: the recording has a finding.
std::set<std::size_t> faults_behind(const Recording& recording, const std::set<std::size_t>& lines);

}  // namespace raftarium::check
