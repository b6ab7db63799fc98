#pragma once
// TCP sockets, for members and for clients.

#include <chrono>
#include <string>

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>

#include "base/result.h"

namespace cluster {

namespace base = raftarium::base;

// Whether nothing listens at that IP address and port yet.
bool is_free(const asio::ip::address& ip, unsigned port);
// Listens at `address`. `whom` is for the error: "cannot listen for clients at ...".
base::Status open_at(asio::ip::tcp::acceptor& acceptor, const std::string& address, const char* whom);
// Returns the next connection. Waits while this process has as many files open as it may.
asio::awaitable<asio::ip::tcp::socket> next_at(asio::ip::tcp::acceptor& acceptor);
// Closes the connection once nothing gets through for that long, so that a new one can find another way. TCP itself
// would go on trying for minutes, and a side that only listens would wait for hours.
void give_up_after(asio::ip::tcp::socket& socket, std::chrono::seconds patience);

}  // namespace cluster
