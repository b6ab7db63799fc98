#include "viz/frame/step_weight.h"

#include <algorithm>

#include "lab/telling/rulebook.h"
#include "lab/timeline/decisions.h"

namespace raftarium::viz {
namespace {

constexpr std::uint64_t kMaxRoutineEvents = 2048;

lab::RuleWeight weight_of_event(const sim::Event& event) {
  using Kind = sim::Event::Kind;
  switch (event.kind) {
    case Kind::Raft:
    case Kind::Sent:
    case Kind::Delivered:
    case Kind::Lost:
      return lab::RuleWeight::Routine;  // the core's decisions tell
    case Kind::Acted:
      return sim::stands_in_for_time(*event.command) ? lab::RuleWeight::Normal : lab::RuleWeight::Decisive;
    case Kind::StorageFailed:
      return lab::RuleWeight::Decisive;
    default:
      return lab::RuleWeight::Notable;
  }
}

}  // namespace

int weigh_next_step(lab::Run& run, const lab::Journal& journal) {
  constexpr int kOfMistake = static_cast<int>(lab::RuleWeight::Decisive) + 1;
  static_assert(kNotableStep == static_cast<int>(lab::RuleWeight::Notable) && kViolatingStep > kOfMistake);
  const sim::World& world = run.world();
  lab::DecisionLog log;
  log.observe_step(run, world, [&] { run.step(journal); });
  if (world.events().empty()) return 0;
  lab::RuleWeight most = lab::RuleWeight::Routine;
  for (const sim::Event& event : world.events()) {
    if (event.kind == sim::Event::Kind::Violated) return kViolatingStep;
    most = std::max(most, weight_of_event(event));
  }
  for (const lab::TimedDecision& one : log.decisions) {
    // These come again with every heartbeat for as long as a follower is away.
    const raft::Rule rule = one.decision.rule;
    const bool repeats =
        rule == raft::Rule::SendEntries || (rule == raft::Rule::Commit && !one.decision.taken) ||
        (rule == raft::Rule::ReadConfirm && !one.decision.taken) || rule == raft::Rule::JointQuorum;
    if (!one.decision.ruling && !repeats) most = std::max(most, lab::weight_of(one.decision));
  }
  // Of several restarts in one instant, the one with a repair says most.
  const bool repairs =
      std::ranges::contains(world.events(), sim::Event::Kind::Recovered, &sim::Event::kind);
  return world.mistakes().empty() && !repairs ? static_cast<int>(most) : kOfMistake;
}

// It plays a copy, so a failed search does not extend the branch.
std::optional<std::uint64_t> next_change(const lab::Timeline& timeline) {
  constexpr std::int64_t kMaxRoutineUs = 60'000'000;
  lab::Run run = timeline.run();
  run.stop_telling();
  const sim::World& world = run.world();
  while (world.moments() < timeline.event_count() + kMaxRoutineEvents &&
         world.now_us() < std::min(timeline.now_us() + kMaxRoutineUs, lab::kMaxDurationUs)) {
    if (weigh_next_step(run, timeline.journal()) > 0) return world.moments();
  }
  return std::nullopt;
}

std::optional<std::uint64_t> previous_change(const lab::Timeline& timeline) {
  // Between two events, the last one lies behind too.
  const std::uint64_t end = timeline.event_count() + (timeline.is_at_event() ? 0 : 1);
  for (std::uint64_t back = 32; back <= kMaxRoutineEvents; back *= 8) {
    lab::Run run = timeline.run_at(end - std::min(end, back));
    std::optional<std::uint64_t> found;
    while (run.world().moments() + 1 < end) {
      if (weigh_next_step(run, timeline.journal()) > 0) found = run.world().moments();
    }
    if (found || back >= end) return found.value_or(0);
  }
  return std::nullopt;
}

}  // namespace raftarium::viz
