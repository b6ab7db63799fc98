#pragma once
// Shortcuts: rules of thumb that students follow in a game instead of Raft's rules.

#include <span>

#include "classroom/game/turn.h"

namespace raftarium::classroom {

// A bit for each Turn::Kind.
using TurnKinds = unsigned;
constexpr TurnKinds only(Turn::Kind kind) { return 1U << static_cast<unsigned>(kind); }
inline constexpr TurnKinds kEveryTurn = 0b1111;

struct Shortcut {
  const char* name;  // "the longest log wins"
  TurnKinds about;
  // Changes the right answer as the shortcut would. Its follower knows all other rules.
  void (*apply)(const Turn& turn, sim::Choice& choice);

  bool errs_in(const Turn& turn) const;
};
std::span<const Shortcut> shortcuts();

}  // namespace raftarium::classroom
