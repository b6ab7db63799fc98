#pragma once
// Simulates students who try an exercise with rounds again and again. Private to classroom/.

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "base/prng.h"
#include "classroom/exercises/fairness.h"

namespace raftarium::classroom {

// Each attempt takes one of `cases`, drawn at random.
struct RetrySimulation {
  std::size_t cases = 0;
  std::size_t answers_per_case = 1;
  std::size_t needed = 1;  // right answers in a row

  using IsRight = std::function<bool(std::size_t which_case, std::size_t answer, base::Prng&)>;
  Retries::Way run(std::string name, bool guesses, const IsRight& is_right) const;
};

// For the first students of an invented class, whether the solution solves their variants.
bool solution_always_solves(const Exercise& exercise);

Retries retries_of_level(const Exercise& level);

}  // namespace raftarium::classroom
