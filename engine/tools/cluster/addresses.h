#pragma once
// Addresses of members, as people write them, and the endpoints that they resolve to.

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>

#include "base/result.h"

namespace cluster {

namespace base = raftarium::base;

struct HostAndPort {
  std::string
      host;  // a host name in lower case, or an IP address in its canonical form and without brackets
  std::uint16_t port = 0;

  // Both are decided without a lookup, so "localhost" is the only name that counts as loopback.
  bool is_loopback() const;
  bool is_wildcard() const;  // 0.0.0.0 or ::
};

// Parses "127.0.0.1:8201", "[::1]:8201" or "node1.example.org:8201". Looks nothing up.
base::Result<HostAndPort> parse_address(const std::string& address);
// Joins a host and a port, with brackets around an IPv6 address.
std::string address_of(const std::string& host, unsigned port);

// Returns the IP addresses of a host name, or the reason why there are none.
using Resolver = std::function<base::Result<std::vector<asio::ip::address>>(const std::string& host)>;
base::Result<std::vector<asio::ip::address>> system_resolver(const std::string& host);

// Blocks while a host name is looked up. If it has several IP addresses, the first IPv4 address is preferred, so that
// the member that listens and those that connect agree even if only some of their machines have IPv6.
base::Result<asio::ip::tcp::endpoint> resolve(const std::string& address,
                                              const Resolver& resolver = system_resolver);
// The same with the system's resolver, without blocking the executor.
asio::awaitable<base::Result<asio::ip::tcp::endpoint>> async_resolve(std::string address);

}  // namespace cluster
