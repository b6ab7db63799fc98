// Makes a game: lets the episodes happen, and chooses the decisions.

#include "classroom/game/level.h"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "base/check.h"
#include "base/shuffle.h"
#include "classroom/game/episode_builder.h"
#include "lab/scenario/scripted_cluster.h"
#include "lab/timeline/run.h"

namespace raftarium::classroom {

namespace {

std::vector<DecisionPoint> decisions_in(const Game& game, DecisionKinds kinds) {
  std::vector<DecisionPoint> decisions;
  lab::Run run(std::make_shared<const lab::Scenario>(game.scenario));
  run.stop_telling();
  for (; run.has_due(game.scenario.duration_us, {}); run.step()) {
    std::optional<DecisionPoint> point = decision_point_of(run.world(), game.player);
    if (!point || (kinds & only(point->kind)) == 0) continue;
    if (std::ranges::none_of(decisions,
                             [&](const DecisionPoint& earlier) { return repeats(*point, earlier); }))
      decisions.push_back(std::move(*point));
  }
  return decisions;
}

// Takes a decision against each shortcut, then always one of the rarest situation. Returns none if a shortcut never
// fails.
std::vector<DecisionPoint> chosen_decisions(std::vector<DecisionPoint> all, DecisionKinds kinds,
                                            base::Prng& prng) {
  base::shuffle(all, prng);
  std::vector<DecisionPoint> chosen;
  std::array<std::size_t, kSituationCount> seen{};
  const auto situation_of = [](const DecisionPoint& point) {
    return static_cast<std::size_t>(main_prompt(point).situation);
  };
  const auto take = [&](const auto& fits) {
    const auto found = std::ranges::find_if(all, fits);
    if (found == all.end() || chosen.size() == kDecisionsOfALevel) return false;
    ++seen.at(situation_of(*found));
    chosen.push_back(std::move(*found));
    all.erase(found);
    return true;
  };
  for (const Shortcut& shortcut : shortcuts()) {
    const auto errs = [&](const DecisionPoint& point) { return shortcut.errs_in(point); };
    if ((shortcut.about & kinds) != 0 && std::ranges::none_of(chosen, errs) && !take(errs)) return {};
  }
  for (std::size_t times = 0; times < kDecisionsOfALevel;) {
    if (!take([&](const DecisionPoint& point) { return seen.at(situation_of(point)) <= times; })) ++times;
  }
  return chosen;
}

}  // namespace

const Level& level_named(std::string_view name) {
  const auto found = std::ranges::find(levels(), name, &Level::name);
  CHECK(found != levels().end(), "no level is called ", name);
  return *found;
}

sim::WorldConfig cluster_of(const Level& level) {
  constexpr int kVersion = 8;  // a later engine must make the same games
  sim::WorldConfig cluster = lab::scripted_cluster(level.servers);
  cluster.version = kVersion;
  cluster.max_size_per_msg = 50;  // two entries, so that a follower may catch up in several steps
  return cluster;
}

Game game_of(const Level& level, std::uint64_t seed) {
  constexpr int kMaxTries = 200;
  constexpr sim::TimeUs kAfterwardsUs = 60'000;
  sim::WorldConfig cluster = cluster_of(level);
  cluster.seed = seed;
  base::Prng prng(seed, 3);
  for (int tries = 0;; ++tries) {
    CHECK(tries < kMaxTries, "the level ", level.name, " has no game for the seed ", seed);
    std::vector<Episode> episodes = level.episodes;
    episodes.push_back(level.extras[prng.below(static_cast<std::uint32_t>(level.extras.size()))]);
    base::shuffle(episodes, prng);
    EpisodeBuilder builder(cluster, level.crashes, prng);
    for (const Episode episode : episodes) episode(builder);
    Game game{builder.scenario(), builder.player(), {}};
    game.decisions = decisions_in(game, level.asks);
    const std::vector<DecisionPoint> chosen = chosen_decisions(game.decisions, level.asks, prng);
    if (chosen.size() < kDecisionsOfALevel) continue;
    std::erase_if(game.decisions, [&](const DecisionPoint& point) {
      return !std::ranges::contains(chosen, point.id, &DecisionPoint::id);
    });
    lab::Scenario& scenario = game.scenario;
    scenario.duration_us = game.decisions.back().arrives_us + kAfterwardsUs;
    std::erase_if(scenario.actions,
                  [&](const lab::Action& action) { return action.at_us >= scenario.duration_us; });
    return game;
  }
}

}  // namespace raftarium::classroom
