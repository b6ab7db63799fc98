#pragma once
// A foreign program that runs while it is watched. Acting in the past starts new processes, and gives them the same
// input up to there.

#include <memory>
#include <string>
#include <vector>

#include "base/result.h"
#include "viz/watch/run_source.h"

namespace raftarium::viz {

// `file` is a scenario or a recording to play; empty: five servers and no actions. REQUIRES: `words` is not empty.
base::Result<std::unique_ptr<RunSource>> start_live_program(const std::vector<std::string>& words,
                                                            const std::string& file);

}  // namespace raftarium::viz
