#pragma once
// Limits for the JSON files of users.

#include <cstddef>

namespace raftarium::json {

inline constexpr std::size_t kMaxJsonBytes = 1U << 20U;
inline constexpr std::size_t kMaxJsonDepth = 32;
inline constexpr std::size_t kMaxJsonValues = 200'000;

}  // namespace raftarium::json
