#include "hunt/random_runs/fault_loop.h"

#include <algorithm>
#include <vector>

#include "hunt/random_runs/generators.h"

namespace raftarium::hunt {

namespace {

// Each run uses only some generators, a few of them often. That finds more than using all of them alike (Groce and
// others, "Swarm Testing", 2012). A generator is in the result once for each unit of its weight.
std::vector<const FaultGenerator*> choose_generators(FaultInjector& injector, unsigned areas) {
  std::vector<const FaultGenerator*> chosen;
  const auto consider = [&](const FaultGenerator& generator, bool always) {
    if ((generator.area & areas) == 0 || !injector.can(generator.needs)) return;
    if (generator.since_version > injector.cluster().version) return;
    injector.with_stream(generator.name, [&] {
      const std::uint32_t weight = injector.one_in(2) ? 0 : 1U << injector.below(4);
      chosen.insert(chosen.end(), weight + (always ? 1 : 0), &generator);
    });
  };
  for (const FaultGenerator& generator : fault_generators())
    consider(generator, generator.area == kClients || (generator.area == kMembers && areas < kAllAreas));
  if (injector.cluster().members < 2) return chosen;
  // A foreign program is slow and gets few runs, so each of them has all sequences.
  for (const FaultGenerator& sequence : fault_sequences()) consider(sequence, !injector.can(kInternals));
  return chosen;
}

}  // namespace

std::uint32_t run_faults(FaultInjector& injector, const FaultPlan& plan) {
  constexpr std::uint32_t kMaxIdle = 8;  // generators in a row that find nothing to do
  const FaultTarget& target = injector.target();
  const std::vector<const FaultGenerator*> chosen = choose_generators(injector, plan.areas);
  const sim::TimeUs pause_us = injector.timeout_us() / 3 << injector.below(4);
  std::uint32_t injected = 0;
  std::uint32_t idle = 0;
  while (!target.is_over() && target.now_us() < plan.end_us) {
    // Leaves enough time for the faults that are still owed.
    const std::uint32_t owed = plan.least_faults - std::min(injected, plan.least_faults);
    const sim::TimeUs share_us = std::max<sim::TimeUs>((plan.end_us - target.now_us()) / (owed + 1), 1000);
    injector.set_limit(std::min(plan.end_us, target.now_us() + share_us) / 1000 * 1000);
    injector.serve_clients(injector.about(pause_us));
    if (chosen.empty()) continue;
    const FaultGenerator& generator = *chosen[injector.below(chosen.size())];
    bool is_fault = false;
    injector.with_stream(generator.name,
                         [&] { is_fault = generator.inject(injector) && generator.area != kClients; });
    if (!is_fault && owed > 0 && ++idle >= kMaxIdle) {
      is_fault = injector.act({.kind = sim::Command::Kind::Isolate, .node = injector.any()},
                              {.kind = sim::Command::Kind::HealAll});
    }
    if (!is_fault) continue;
    ++injected;
    idle = 0;
  }
  return injected;
}

}  // namespace raftarium::hunt
