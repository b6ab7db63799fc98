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

// Whether the message has the sender, the receiver and the type that the command names.
inline bool is_named_by(const raft::Message& message, const Command& command) {
  return message.from == command.node && message.to == command.peer &&
         (message.type == command.message_type || raft::apparent_type(message) == command.message_type);
}

}  // namespace raftarium::sim
