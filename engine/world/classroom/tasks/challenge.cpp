#include "classroom/tasks/challenge.h"

#include <algorithm>

namespace raftarium::lab {

std::size_t Challenge::goals_reached(const sim::World& world, std::size_t before) const {
  std::size_t reached = before;
  while (reached < goals.size() && goals[reached].reached.holds(world)) ++reached;
  return reached;
}

std::uint32_t Challenge::limit_of(sim::Command::Kind kind) const {
  if (allowed.empty())
    return sim::is_operation(kind) || kind == sim::Command::Kind::Decide ? 0 : kUnlimited;
  const auto found = std::ranges::find(allowed, kind, &Allowance::kind);
  return found == allowed.end() ? 0 : found->times;
}

std::string Challenge::advice_for(const sim::World& world, std::string otherwise) const {
  const auto found =
      std::ranges::find_if(advice, [&](const Advice& one) { return one.holds.holds(world); });
  if (found != advice.end()) return found->says;
  return otherwise;
}

}  // namespace raftarium::lab
