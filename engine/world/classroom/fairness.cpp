#include "classroom/fairness.h"

#include <algorithm>
#include <memory>

#include "base/prng.h"
#include "classroom/trial.h"

namespace raftarium::classroom {

namespace {

constexpr std::uint32_t kPairs = 100;
constexpr std::uint32_t kRandomTries = 200;
constexpr std::uint32_t kSpareActions = 2;  // beyond par
constexpr sim::TimeUs kLongestPauseUs = 1'500'000;

std::string invented_student(std::uint32_t number) { return "student" + std::to_string(number); }

bool copying_solves(const Exercise& exercise, std::uint32_t pair) {
  const auto own = with_solution_of(exercise, invented_student(pair), invented_student(pair + 1));
  if (!own) return false;
  const auto work = perform(*own, own->samples.front());
  return work && judge(*own, *work).solved;
}

// An action that is allowed three times is in the list three times.
std::vector<sim::Command::Kind> allowed_actions(const Exercise& exercise) {
  using Is = sim::Command::Kind;
  if (exercise.allowed.empty())
    return {Is::Crash,   Is::Restart, Is::Isolate, Is::Cut, Is::Partition,
            Is::HealAll, Is::Timeout, Is::Timeout, Is::Put};
  std::vector<Is> all;
  for (const Allowance& allowed : exercise.allowed) all.insert(all.end(), allowed.times, allowed.kind);
  return all;
}

// Does the action with random servers, as one press in the page would. Actions that make no sense change nothing.
void act_at_random(sim::Command::Kind kind, lab::Run& run, base::Prng& prng) {
  using Is = sim::Command::Kind;
  const std::vector<raft::NodeId> members = run.world().members();
  const auto count = static_cast<std::uint32_t>(members.size());
  const std::uint32_t first = prng.below(count);
  const raft::NodeId node = members[first];
  const raft::NodeId peer = members[(first + 1 + prng.below(std::max(count - 1, 1U))) % count];
  sim::Command command = act(kind, node);
  if (kind == Is::HealAll) command = act(kind);
  if (kind == Is::Put) command = put("x", "1", node);
  if (kind == Is::Cut || kind == Is::Heal) (void)run.act(act(kind, peer, node));
  if (kind == Is::Cut || kind == Is::Heal || kind == Is::Transfer) command.peer = peer;
  if (kind == Is::Partition) {
    command = act(kind);
    command.groups = {{node}, {peer}};
    for (const raft::NodeId other : members) {
      if (other != node && other != peer) command.groups[prng.below(2)].push_back(other);
    }
  }
  (void)run.act(command);
}

bool chance_solves(const Exercise& own, base::Prng& prng) {
  lab::Run run(std::make_shared<const lab::Scenario>(own.scenario));
  run.stop_telling();
  const sim::TimeUs end_us = own.scenario.end_us();
  std::size_t reached = 0;
  const auto is_solved = [&] {
    while (reached < own.goals.size() && own.goals[reached].reached.holds(run.world())) ++reached;
    return reached == own.goals.size();
  };
  const auto solves_until = [&](sim::TimeUs time_us) {
    while (run.has_due(time_us, {})) {
      run.step();
      if (!run.world().events().empty() && is_solved()) return true;
    }
    run.advance_to(time_us);
    return false;
  };
  std::vector<sim::Command::Kind> left = allowed_actions(own);
  for (std::uint32_t done = 0; done < own.par + kSpareActions && !left.empty(); ++done) {
    // Students also do several things while time stands still.
    const sim::TimeUs pause_us = prng.below(3) == 0 ? 0 : prng.between(1, kLongestPauseUs);
    if (solves_until(std::min(end_us, run.world().now_us() + pause_us))) return true;
    const auto chosen =
        left.begin() + static_cast<std::ptrdiff_t>(prng.below(static_cast<std::uint32_t>(left.size())));
    act_at_random(*chosen, run, prng);
    left.erase(chosen);
    if (is_solved()) return true;
  }
  return solves_until(end_us);
}

std::uint32_t percent_of(std::size_t part, std::size_t whole) {
  return static_cast<std::uint32_t>((100 * part + whole / 2) / whole);
}

}  // namespace

Fairness fairness_of(const Exercise& exercise) {
  std::uint32_t copied = 0;
  for (std::uint32_t pair = 0; pair < kPairs; ++pair) copied += copying_solves(exercise, pair) ? 1 : 0;
  if (exercise.goals.empty()) {
    const std::size_t guesses = exercise.answers.size() * std::max<std::size_t>(exercise.reasons.size(), 1);
    return {percent_of(copied, kPairs), percent_of(1, guesses)};
  }
  constexpr std::uint32_t kTriesEach = 5;
  std::uint32_t lucky = 0;
  base::Prng prng(1);
  for (std::uint32_t student = 0; student < kRandomTries / kTriesEach; ++student) {
    const Exercise own = exercise_for(exercise, invented_student(student));
    for (std::uint32_t i = 0; i < kTriesEach; ++i) lucky += chance_solves(own, prng) ? 1 : 0;
  }
  return {percent_of(copied, kPairs), percent_of(lucky, kRandomTries)};
}

}  // namespace raftarium::classroom
