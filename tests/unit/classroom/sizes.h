#pragma once
// Chooses how much a slow test of the classroom does. Most of their time goes into making each student's variant.

#include <cstddef>
#include <cstdlib>

#include "support/seeds.h"

namespace raftarium::classroom::testing {

// `./raftarium test --long` sets RAFTARIUM_LONG for the release build.
inline std::size_t sized(std::size_t sanitized, std::size_t usual, std::size_t longest) {
  if (std::getenv("RAFTARIUM_LONG") != nullptr) return longest;
  return test::kSanitized ? sanitized : usual;
}

}  // namespace raftarium::classroom::testing
