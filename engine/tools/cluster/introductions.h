#pragma once
// Carries introductions (roster.h) between members, each on a short connection of its own:
//
//   caller   "raftarium-from 1 ...\n", as in links.h, and "ID ADDRESS\n"
//   peer     "r"
//   caller   a frame (frames.h) with its introduction
//   peer     a frame with its reply, once it has recorded the introduction
//
// The address lets a member with an older configuration, which lacks the new leader, still answer it.

#include <optional>
#include <string>

#include <asio/awaitable.hpp>

#include "cluster/connections.h"
#include "cluster/roster.h"

namespace cluster {

// The caller's side. `lines`: its first two. Returns nullopt if there was no reply in time.
asio::awaitable<std::optional<Introduction>> call_peer(ConnectionPool& pool, std::string address,
                                                       std::string lines, Introduction introduction);
// The peer's side, after those lines. Both throw if the connection ends.
asio::awaitable<std::optional<Introduction>> read_request(Connection& connection);
asio::awaitable<void> write_introduction(Connection& connection, Introduction introduction);

}  // namespace cluster
