#pragma once
// Generates a table of logs for one student, with its question and answers. The logs result from a random history of
// elections and partial replication, so they can occur.
//
// Submissions are graded by generating the table again. A released generator must therefore never change its tables
// or its answers: add another one instead.

#include <array>
#include <cstdint>

#include <nlohmann/json.hpp>

namespace raftarium::classroom {

inline constexpr std::array<const char*, 3> kGenerators{"who_wins", "safe_through", "deleted_entries"};

// Replaces the exercise's "generator" by what it generates. The first entry of "wrong" is the answer of a student who
// has the misconception. REQUIRES: "generator" is one of kGenerators.
nlohmann::json with_generated_case(nlohmann::json exercise, std::uint64_t seed);

}  // namespace raftarium::classroom
