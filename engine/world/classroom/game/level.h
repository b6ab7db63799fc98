#pragma once
// Level: a game of "Be the server" that is made from a seed. It is a run of a cluster, and the ten decisions in it that
// the student takes. Each shortcut that concerns the level fails in one of them.
//
// Submissions are graded by making the game again. A released level must therefore never change its games: add another
// one instead.

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "classroom/game/shortcuts.h"
#include "lab/scenario/scenario.h"

namespace raftarium::classroom {

inline constexpr std::size_t kDecisionsOfALevel = 10;

class EpisodeBuilder;
using Episode = void (*)(EpisodeBuilder&);

struct Level {
  const char* name;  // in an exercise's "level"
  std::size_t servers;
  DecisionKinds asks;
  bool crashes;                   // a server that is out of reach has crashed, if that will do
  std::vector<Episode> episodes;  // in any order
  std::vector<Episode> extras;    // one of them is added
};
std::span<const Level> levels();
// REQUIRES: there is one.
const Level& level_named(std::string_view name);

struct Game {
  lab::Scenario scenario;  // without a title
  raft::NodeId player;
  std::vector<DecisionPoint> decisions;
};
sim::WorldConfig cluster_of(const Level& level);
// REQUIRES: `seed` is one that a scenario can have.
Game game_of(const Level& level, std::uint64_t seed);

}  // namespace raftarium::classroom
