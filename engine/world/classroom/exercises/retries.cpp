#include "classroom/exercises/retries.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "classroom/game/level.h"

namespace raftarium::classroom {

std::vector<std::string> Retries::complaints() const {
  std::vector<std::string> all;
  if (!rules_always_do) all.emplace_back("a student who follows the rules does not always solve it");
  for (const Way& way : ways) {
    if (10 * way.solved >= kStudents)
      all.push_back(base::text(way.solved, " of ", kStudents, " students solve it by: ", way.name));
  }
  return all;
}

Retries::Way RetrySimulation::run(std::string name, bool guesses, const IsRight& is_right) const {
  Retries::Way way{std::move(name), guesses};
  base::Prng prng(1);
  for (std::uint32_t student = 0; student < Retries::kStudents; ++student) {
    std::size_t streak = 0;
    std::size_t which = 0;
    for (std::size_t given = 0; given < Retries::kMaxAnswers && streak < needed; ++given) {
      if (streak % answers_per_case == 0) which = prng.below(static_cast<std::uint32_t>(cases));
      streak = is_right(which, streak % answers_per_case, prng) ? streak + 1 : 0;
    }
    way.solved += streak == needed ? 1 : 0;
  }
  return way;
}

bool solution_always_solves(const Exercise& exercise) {
  constexpr int kStudents = 10;
  for (int student = 0; student < kStudents; ++student) {
    const Exercise own = exercise_for(exercise, base::text("pupil", student));
    const auto work = perform(own, own.samples.front());
    if (!work || !judge(own, *work).solved) return false;
  }
  return true;
}

Retries retries_of_level(const Exercise& level) {
  constexpr std::size_t kGames = 40;
  const Level& kind = level_named(level.level);
  std::vector<std::vector<DecisionPoint>> games;
  games.reserve(kGames);
  for (std::uint32_t round = 0; round < kGames; ++round)
    games.push_back(game_of(kind, seed_for(level, "student", round)).decisions);
  const RetrySimulation simulation{kGames, kDecisionsOfALevel, kDecisionsOfALevel};
  Retries retries{{}, solution_always_solves(level)};
  const auto guess = [&](const char* name, std::size_t (*pick)(std::size_t options, base::Prng&)) {
    retries.ways.push_back(
        simulation.run(name, true, [&](std::size_t game, std::size_t number, base::Prng& prng) {
          const DecisionPoint& point = games[game][number];
          sim::Choice choice;
          for (const Prompt& prompt : point.prompts)
            choice.*prompt.field = prompt.options[pick(prompt.options.size(), prng)].value;
          return first_mistake(point, choice) == nullptr;
        }));
  };
  guess("any option", [](std::size_t options, base::Prng& prng) -> std::size_t {
    return prng.below(static_cast<std::uint32_t>(options));
  });
  guess("always the first option", [](std::size_t, base::Prng&) -> std::size_t { return 0; });
  guess("always the last option", [](std::size_t options, base::Prng&) { return options - 1; });
  for (const Shortcut& shortcut : shortcuts()) {
    if ((shortcut.about & kind.asks) == 0) continue;
    retries.ways.push_back(
        simulation.run(shortcut.name, false, [&](std::size_t game, std::size_t number, base::Prng&) {
          return !shortcut.errs_in(games[game][number]);
        }));
  }
  return retries;
}

}  // namespace raftarium::classroom
