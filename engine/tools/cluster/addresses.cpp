#include "cluster/addresses.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <string_view>

#include <asio/io_context.hpp>
#include <asio/redirect_error.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>

#include "base/text.h"
#include "cluster/http_text.h"

namespace cluster {

namespace {

using asio::ip::tcp;
using IpAddresses = std::vector<asio::ip::address>;

std::optional<asio::ip::address> ip_in(const std::string& host) {
  asio::error_code error;
  const asio::ip::address ip = asio::ip::make_address(host, error);
  return error ? std::nullopt : std::optional(ip);
}

// RFC 1123, section 2.1, and the underscores of container names. The last label is not a number, because resolvers
// would read a mistyped IP address such as 10.0.1 as 10.0.0.1. REQUIRES: `host` is in lower case.
bool is_host_name(std::string_view host) {
  constexpr std::size_t kLongestName = 253;
  if (host.ends_with('.')) host.remove_suffix(1);
  if (host.empty() || host.size() > kLongestName || host.starts_with('.') || host.ends_with('.'))
    return false;
  const std::string_view last = host.substr(host.rfind('.') + 1);
  return host.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.") == std::string_view::npos &&
         !host.contains("..") && last.find_first_not_of("0123456789") != std::string_view::npos;
}

base::Result<IpAddresses> ips_of(const tcp::resolver::results_type& results,
                                 const asio::error_code& error) {
  if (error) return base::Error{error.message()};
  IpAddresses ips;
  for (const auto& result : results) ips.push_back(result.endpoint().address());
  return ips;
}

base::Result<tcp::endpoint> choose_endpoint(const HostAndPort& address,
                                            const base::Result<IpAddresses>& ips) {
  if (!ips || ips->empty()) {
    return base::Error{base::text("cannot resolve the host name \"", address.host,
                                  "\": ", ips ? "it has no IP address" : ips.error().message)};
  }
  const auto v4 = std::ranges::find_if(*ips, [](const asio::ip::address& ip) { return ip.is_v4(); });
  return tcp::endpoint(v4 == ips->end() ? ips->front() : *v4, address.port);
}

}  // namespace

bool HostAndPort::is_loopback() const {
  const auto ip = ip_in(host);
  return ip ? ip->is_loopback() : host == "localhost";
}

bool HostAndPort::is_wildcard() const {
  const auto ip = ip_in(host);
  return ip && ip->is_unspecified();
}

base::Result<HostAndPort> parse_address(const std::string& address) {
  const auto refuse = [&](const char* expected) {
    return base::Error{base::text("expected ", expected, ", got \"", base::one_line(address), '"')};
  };
  if (address.contains("://")) return refuse("HOST:PORT without a scheme");
  const std::size_t colon = address.rfind(':');
  if (colon == std::string::npos || address.ends_with(']'))
    return refuse("HOST:PORT, such as 127.0.0.1:8201");
  HostAndPort parsed{address.substr(0, colon), 0};
  const char* const end = address.data() + address.size();
  const auto [stopped, error] = std::from_chars(address.data() + colon + 1, end, parsed.port);
  if (error != std::errc() || stopped != end || parsed.port == 0) return refuse("a port from 1 to 65535");
  const bool has_brackets = parsed.host.starts_with('[') && parsed.host.ends_with(']');
  if (const auto ip = ip_in(has_brackets ? parsed.host.substr(1, colon - 2) : parsed.host)) {
    parsed.host = ip->to_string();
    return parsed;
  }
  parsed.host = lower(parsed.host);
  if (!is_host_name(parsed.host)) return refuse("an IP address or a host name before the port");
  return parsed;
}

std::string address_of(const std::string& host, unsigned port) {
  const bool needs_brackets = host.contains(':') && !host.starts_with('[');
  return needs_brackets ? base::text('[', host, "]:", port) : base::text(host, ':', port);
}

base::Result<IpAddresses> system_resolver(const std::string& host) {
  asio::io_context context;
  asio::error_code error;
  const auto results = tcp::resolver(context).resolve(host, "", tcp::resolver::flags(), error);
  return ips_of(results, error);
}

base::Result<tcp::endpoint> resolve(const std::string& address, const Resolver& resolver) {
  const auto parsed = parse_address(address);
  if (!parsed) return parsed.error();
  if (const auto ip = ip_in(parsed->host)) return tcp::endpoint(*ip, parsed->port);
  return choose_endpoint(*parsed, resolver(parsed->host));
}

asio::awaitable<base::Result<tcp::endpoint>> async_resolve(std::string address) {
  const auto parsed = parse_address(address);
  if (!parsed || ip_in(parsed->host)) co_return resolve(address);
  tcp::resolver resolver(co_await asio::this_coro::executor);
  asio::error_code error;
  const auto results = co_await resolver.async_resolve(parsed->host, "", tcp::resolver::flags(),
                                                       asio::redirect_error(asio::use_awaitable, error));
  co_return choose_endpoint(*parsed, ips_of(results, error));
}

}  // namespace cluster
