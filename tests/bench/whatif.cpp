// raftarium-bench-whatif: how long a student waits for a verdict on a changed rule. The goals are those of WebAssembly.

#include <algorithm>
#include <string>
#include <vector>

#ifdef __EMSCRIPTEN__
#include <emscripten/heap.h>
#else
#include <sys/resource.h>
#endif

#include "bench/bench.h"
#include "hunt/whatif/whatif.h"
#include "lab/scenario/changeable_rules.h"
#include "lab/scenario/settings.h"

namespace {

double most_bytes() {
#ifdef __EMSCRIPTEN__
  return static_cast<double>(emscripten_get_heap_size());  // it never shrinks
#else
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return static_cast<double>(usage.ru_maxrss) * 1024;
#endif
}

}  // namespace

int main(int argc, char** argv) {
  using namespace raftarium;         // NOLINT(google-build-using-namespace): this is the whole program
  using namespace raftarium::bench;  // NOLINT(google-build-using-namespace)
  const auto options = parse_options(argc, argv);
  if (!options) return 2;
  Report report("whatif", *options);
  // The first tempting change of each rule.
  std::vector<double> unsafe_s;
  double longest_s = 0;
  for (const lab::ChangeableRule& rule : lab::changeable_rules()) {
    sim::WorldConfig cluster = lab::paper_cluster();
    if (!lab::change_rule(rule, rule.tempting.front().expression, cluster)) return 2;
    const double began = cpu_seconds();
    const bool is_unsafe = hunt::what_if(cluster).kind == lab::RuleVerdict::Kind::Unsafe;
    const double took_s = cpu_seconds() - began;
    if (is_unsafe) unsafe_s.push_back(took_s);
    longest_s = std::max(longest_s, took_s);
  }
  if (unsafe_s.empty()) return 2;
  std::ranges::sort(unsafe_s);
  report.add({"verdict unsafe, median", "s", at_most(1), unsafe_s[unsafe_s.size() / 2]});
  report.add({"longest search", "s", at_most(15), longest_s});
  report.add({"most memory", "MB", count_at_most(500), most_bytes() / 1e6});
  return report.finish();
}
