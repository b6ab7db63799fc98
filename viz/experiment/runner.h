#pragma once
// Runner: plays an experiment's runs in the background: in threads, or in a page's workers.

#include <cstdint>
#include <memory>
#include <vector>

#include "measure/runs.h"

namespace raftarium::viz {

// Consecutive runs, as measure::play_runs() returns them.
struct RunBatch {
  std::uint64_t first = 0;
  std::vector<measure::Sample> samples;
};

class Runner {
 public:
  Runner() = default;
  Runner(const Runner&) = delete;
  Runner& operator=(const Runner&) = delete;
  virtual ~Runner() = default;

  // Gives up the runs that go on, and begins those of this plan unless it is null.
  virtual void run(std::shared_ptr<const measure::Plan> plan) = 0;
  // The batches of the last plan that have ended since the last call. The runner asks for a picture when it has some.
  virtual std::vector<RunBatch> take() = 0;
};

}  // namespace raftarium::viz
