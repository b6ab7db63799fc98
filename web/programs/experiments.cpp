// The page's experiments: viz/experiment in place of the laboratory. Its runs are played by workers (workers.cpp),
// which page/experiments.mjs starts.

#include <emscripten/emscripten.h>

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "measure/results.h"
#include "viz/experiment/experiment_view.h"
#include "web/programs/page_calls.h"
#include "web/programs/view_picture.h"

// clang-format off
EM_JS(void, page_run, (const char* experiment), { Module["page"]["run"](UTF8ToString(experiment)); })
EM_JS(void, page_tabulate, (const char* table), { Module["page"]["tabulate"](UTF8ToString(table)); })
// clang-format on

namespace {

namespace measure = raftarium::measure;
namespace viz = raftarium::viz;
using raftarium::web::surface;
using raftarium::web::text_out;

struct Showing {
  std::vector<std::string> request;
  std::shared_ptr<const measure::Plan> plan;  // of the workers
  std::vector<viz::RunBatch> ended;
};

Showing& showing() {
  static Showing the_showing;
  return the_showing;
}

class WorkerRunner : public viz::Runner {
 public:
  void run(std::shared_ptr<const measure::Plan> plan) override {
    showing().ended.clear();
    page_run(plan ? to_json(plan->experiment, false).c_str() : "");
    showing().plan = std::move(plan);
  }
  std::vector<viz::RunBatch> take() override { return std::exchange(showing().ended, {}); }
};

}  // namespace

extern "C" {

// Takes text_in() as the next field of a viz::ExperimentRequest.
EMSCRIPTEN_KEEPALIVE void add_to_request() { showing().request.push_back(surface().in); }

// Begins the runs. Returns an error message, or an empty text. REQUIRES: the request has its four fields.
EMSCRIPTEN_KEEPALIVE const char* open_request() {
  viz::ExperimentHost host{std::make_unique<WorkerRunner>()};
  host.save = raftarium::web::save_to_downloads;
  host.share = [](const std::string& link) { page_share(link.c_str()); };
  host.changed = [](const std::string& link) { page_changed(link.c_str()); };
  host.tabulate = [](const std::string& table) { page_tabulate(table.c_str()); };
  const std::vector<std::string>& fields = showing().request;
  auto view = viz::make_experiment_view({fields[0], fields[1], fields[2], fields[3]}, std::move(host));
  if (view) raftarium::web::prepare_view(std::move(*view), "experiment");
  return text_out(view ? "" : view.error().message);
}

// Takes a worker's runs from text_in(). Returns false if they do not fit the experiment.
EMSCRIPTEN_KEEPALIVE bool add_runs(double first) {
  auto samples = showing().plan ? measure::unpacked(*showing().plan, surface().in) : std::nullopt;
  if (samples) showing().ended.push_back({static_cast<std::uint64_t>(first), std::move(*samples)});
  return samples.has_value();
}

}  // extern "C"
