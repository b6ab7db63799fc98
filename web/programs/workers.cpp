// The jobs of the page's workers (page/worker.mjs). The page cancels a job by ending its worker.

#include <emscripten/emscripten.h>

#include <algorithm>
#include <cstdint>
#include <utility>

#include "hunt/whatif/whatif.h"
#include "measure/results.h"
#include "viz/app/activities/chapter_checker.h"
#include "web/programs/surface.h"

// clang-format off
EM_JS(void, worker_runs, (double first, const char* runs), { Module["runs"](first, UTF8ToString(runs)); })
EM_JS(void, worker_searched, (const char* text, bool done), { Module["searched"](UTF8ToString(text), !!done); })
// clang-format on

// Plays every `workers`-th batch of the experiment in text_in(). Returns false if that is no experiment.
extern "C" EMSCRIPTEN_KEEPALIVE bool play_batches(unsigned worker, unsigned workers) {
  namespace measure = raftarium::measure;
  auto experiment = measure::open_experiment({.text = raftarium::web::surface().in});
  const auto plan = experiment ? measure::plan_of(std::move(*experiment)) : experiment.error();
  if (!plan) return false;
  // Smaller than a thread's, because the first runs are slow while the browser compiles them.
  const std::uint64_t size = std::max<std::uint64_t>(1, measure::runs_in_a_batch(*plan) / 8);
  for (std::uint64_t first = worker * size; first < plan->runs; first += workers * size) {
    const auto samples = measure::play_runs(*plan, first, std::min(size, plan->runs - first));
    worker_runs(static_cast<double>(first), measure::packed(*plan, samples).c_str());
  }
  return true;
}

// Checks the chapter in text_in(). REQUIRES: add_chapter() has added the course's.
extern "C" EMSCRIPTEN_KEEPALIVE void check_chapter() {
  worker_searched(raftarium::viz::answer_check(raftarium::web::surface().in).c_str(), true);
}

// The parts of the search that text_in() requests. 0: it needs search_goal().
extern "C" EMSCRIPTEN_KEEPALIVE std::size_t count_search_parts() {
  return raftarium::hunt::count_request_parts(raftarium::web::surface().in);
}

extern "C" EMSCRIPTEN_KEEPALIVE void search_part(std::size_t part) {
  worker_searched(raftarium::hunt::answer_part(raftarium::web::surface().in, part).c_str(), true);
}

// text_in() has the request, a form feed, and the answers of its parts.
extern "C" EMSCRIPTEN_KEEPALIVE void summarize_search() {
  const std::string_view given = raftarium::web::surface().in;
  const std::size_t end = given.find('\f');
  worker_searched(raftarium::hunt::answer_from_parts(given.substr(0, end), given.substr(end + 1)).c_str(),
                  true);
}

// Runs the whole search that text_in() requests.
extern "C" EMSCRIPTEN_KEEPALIVE void search_goal() {
  const auto go_on = [](const std::string& progress) {
    worker_searched(progress.c_str(), false);
    return true;
  };
  worker_searched(raftarium::hunt::answer_search(raftarium::web::surface().in, go_on).c_str(), true);
}
