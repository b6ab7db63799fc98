#pragma once
// What a screen asks about moves by hand.

#include <cstdint>
#include <span>

#include "base/result.h"
#include "sim/world.h"

namespace raftarium::sim {

// What World::check() says of a retry. `in_flight` is World::client_messages(), which reads the whole agenda, so one
// list should serve all requests.
base::Status check_retry(const World& world, std::uint64_t request,
                         std::span<const ClientMessage> in_flight);

}  // namespace raftarium::sim
