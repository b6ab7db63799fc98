#pragma once
// Shortcuts: rules of thumb that students follow in a game instead of Raft's rules.

#include <span>

#include "classroom/game/decision_point.h"

namespace raftarium::classroom {

// A bit for each DecisionPoint::Kind.
using DecisionKinds = unsigned;
constexpr DecisionKinds only(DecisionPoint::Kind kind) { return 1U << static_cast<unsigned>(kind); }
inline constexpr DecisionKinds kEveryDecision = 0b1111;

struct Shortcut {
  const char* name;  // "the longest log wins"
  DecisionKinds about;
  // Changes the right answer as the shortcut would. Its follower knows all other rules.
  void (*apply)(const DecisionPoint& point, sim::Choice& choice);

  bool errs_in(const DecisionPoint& point) const;
};
std::span<const Shortcut> shortcuts();

}  // namespace raftarium::classroom
