#pragma once
// Searches for moves by hand that reach goals. It plays random moves, and shrinks what succeeds. No time passes. The
// search is not complete, so its failure proves nothing.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "lab/scenario/scenario.h"
#include "lab/timeline/resumable.h"
#include "lab/timeline/run.h"

namespace raftarium::classroom {

// How many moves beyond a solution's own count as a try by chance.
inline constexpr std::uint32_t kSpareMoves = 2;

// A press counts as one move, however many messages it delivers.
std::uint32_t count_moves(const std::vector<lab::Action>& actions);

struct MoveSearch {
  std::optional<std::vector<lab::Action>> solution{};  // the shortest that was found
  std::uint32_t tries = 0;
  std::vector<std::uint32_t> lucky{};  // for each try that has reached the goal, after how many moves

  std::uint32_t percent_within(std::uint32_t moves) const;
};

struct SearchSize {
  std::uint32_t tries;
  std::uint32_t moves;  // of each
};
inline constexpr SearchSize kQuickSearch{200, 12};
inline constexpr SearchSize kLongSearch{1000, 30};

// One result for each goal. The same arguments always give the same results. REQUIRES: no goal holds yet.
lab::Resumable<std::vector<MoveSearch>> search_moves(lab::Run from, std::vector<lab::Predicate> goals,
                                                     SearchSize size);

}  // namespace raftarium::classroom
