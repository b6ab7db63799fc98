#pragma once
// Measures how often an exercise is solved without understanding it: by copying, or by chance. Teachers use the figures
// to choose what to mark. The same exercise always gives the same figures.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "classroom/exercises/exercise.h"

namespace raftarium::classroom {

// How many of 1,000 students solve an exercise with rounds within kMaxAnswers answers, if they begin again after each
// mistake.
struct Retries {
  static constexpr std::size_t kMaxAnswers = 30;
  static constexpr std::uint32_t kStudents = 1000;
  struct Way {
    std::string name;  // "always the first option"
    bool guesses = false;
    std::uint32_t solved = 0;
  };
  std::vector<Way> ways;
  bool rules_always_do = false;  // with one attempt, judged as in grading

  // One line for each reason why a grade for this exercise would mean little.
  std::vector<std::string> complaints() const;
};

struct Fairness {
  // How often another student's solution is right, after its servers and words were translated. Of 100 pairs.
  std::uint32_t neighbour_percent = 0;
  // With goals: how often random allowed actions reach them, of 200 tries. Without: the chance of a guess.
  std::uint32_t random_percent = 0;
  // With a generator, all figures are of 500 students. `random_percent` is then the best answer to give blindly, and
  // this is the best rule of thumb, such as "the length of the longest log".
  std::string shortcut{};
  std::uint32_t shortcut_percent = 0;
  std::optional<Retries> retries{};  // only if the exercise has rounds
};

// REQUIRES: check() has no complaints.
Fairness fairness_of(const Exercise& exercise);

}  // namespace raftarium::classroom
