// The one source of real randomness, for admission.h. Simulated members never use it.

#include <random>

#include "member/admission.h"

namespace raftarium::member {

std::uint64_t random_token() {
  std::random_device device;
  return std::uniform_int_distribution<std::uint64_t>(1)(device);
}

}  // namespace raftarium::member
