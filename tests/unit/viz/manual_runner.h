#pragma once

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "viz/experiment/runner.h"

namespace raftarium::viz {

// Plays the runs of an experiment only when the test says so.
struct ManualRunner : Runner {
  void run(std::shared_ptr<const measure::Plan> next) override {
    plan = std::move(next);
    played = 0;
    ended.clear();
  }
  std::vector<RunBatch> take() override { return std::exchange(ended, {}); }
  // REQUIRES: there is a plan.
  void play(std::uint64_t count) {
    ended.push_back({played, measure::play_runs(*plan, played, count)});
    played += count;
  }

  std::shared_ptr<const measure::Plan> plan;
  std::uint64_t played = 0;
  std::vector<RunBatch> ended;
};

}  // namespace raftarium::viz
