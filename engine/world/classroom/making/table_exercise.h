#pragma once
// Turns a table of logs into an exercise file (assets/docs/teachers/exercise_format.md).

#include <cstddef>
#include <cstdint>
#include <string>

#include "base/result.h"
#include "lab/scenario/settings.h"
#include "tables/history.h"

namespace raftarium::classroom {

enum class TableQuestion : std::uint8_t { Occur, Elect, Safe, Repair };

struct ExerciseFile {
  std::string name;  // such as "who_wins_3f2a.json"; differs between tables
  std::string json;
};

// `leader` is the row that is elected, for TableQuestion::Repair. The error tells the teacher why the question makes
// no exercise for this table: for example, no cluster can hold it, or no history was found within the bounds.
// TableQuestion::Occur runs the search for a history to its end; pass `known` if its result is at hand. A new leader
// follows the dialect of `rules`.
base::Result<ExerciseFile> exercise_of(const tables::Table& table, TableQuestion question,
                                       std::size_t leader = 0, const tables::Occurrence* known = nullptr,
                                       const sim::WorldConfig& rules = lab::paper_cluster());

}  // namespace raftarium::classroom
