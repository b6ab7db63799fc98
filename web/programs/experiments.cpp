#include "web/programs/experiments.h"

#include <emscripten/emscripten.h>

#include <string>
#include <utility>
#include <vector>

#include "measure/results.h"
#include "web/programs/page_calls.h"
#include "web/programs/surface.h"

namespace raftarium::web {
namespace {

class WorkerRunner : public viz::Runner {
 public:
  void run(std::shared_ptr<const measure::Plan> plan) override {
    ended_.clear();
    page_run(plan ? to_json(plan->experiment, false).c_str() : "");
    plan_ = std::move(plan);
  }
  std::vector<viz::RunBatch> take() override { return std::exchange(ended_, {}); }

  bool add(std::uint64_t first, const std::string& packed) {
    auto samples = plan_ ? measure::unpacked(*plan_, packed) : std::nullopt;
    if (samples) ended_.push_back({first, std::move(*samples)});
    return samples.has_value();
  }

 private:
  std::shared_ptr<const measure::Plan> plan_;
  std::vector<viz::RunBatch> ended_;
};

}  // namespace

std::shared_ptr<viz::Runner> worker_runner() {
  static const auto runner = std::make_shared<WorkerRunner>();
  return runner;
}

// Takes a worker's runs from text_in(). Returns false if they do not fit the experiment.
extern "C" EMSCRIPTEN_KEEPALIVE bool add_runs(double first) {
  return static_cast<WorkerRunner&>(*worker_runner()).add(static_cast<std::uint64_t>(first), surface().in);
}

}  // namespace raftarium::web
