#include "lab/timeline/failed_expectations.h"

#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "lab/timeline/play.h"

namespace raftarium::lab {

Scenario without_failed_expectations(Scenario scenario, const Scenario* before) {
  if (scenario.expectations.empty()) return scenario;
  std::set<std::string> failed_before;
  if (before != nullptr) {
    for (const Verdict& verdict : play(*before, {}).verdicts) {
      if (!verdict.met) failed_before.insert(verdict.expectation);
    }
  }
  // The first verdicts are those on the expectations, in their order.
  const std::vector<Verdict> verdicts = play(scenario, {}).verdicts;
  std::vector<Expectation> all = std::exchange(scenario.expectations, {});
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (verdicts.at(i).met || failed_before.contains(verdicts.at(i).expectation))
      scenario.expectations.push_back(std::move(all[i]));
  }
  return scenario;
}

}  // namespace raftarium::lab
