#pragma once
// Without a session, each attempt of a request has its own kv::Command::client. Its low bits number the request, the
// rest of its lower half the attempt, and its upper half the run.

#include <cstdint>

namespace raftarium::sim {

inline constexpr unsigned kRequestBits = 20;

inline bool are_attempts_of_one_request(std::uint64_t client, std::uint64_t other) {
  constexpr std::uint64_t kAttemptBits = (std::uint64_t{1} << 32U) - (std::uint64_t{1} << kRequestBits);
  return ((client ^ other) & ~kAttemptBits) == 0;
}

}  // namespace raftarium::sim
