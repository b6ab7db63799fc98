#include "cluster/sockets.h"

#include <netinet/tcp.h>

#include <asio/io_context.hpp>
#include <asio/redirect_error.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>

namespace cluster {

using asio::ip::tcp;

base::Result<tcp::endpoint> endpoint_of(const std::string& address) {
  const std::size_t colon = address.rfind(':');
  const std::string port = colon == std::string::npos ? "" : address.substr(colon + 1);
  std::string host = address.substr(0, colon);
  if (host.size() > 2 && host.front() == '[') host = host.substr(1, host.size() - 2);
  asio::error_code error;
  const auto ip = asio::ip::make_address(host, error);
  const bool is_port =
      !port.empty() && port.size() < 6 && port.find_first_not_of("0123456789") == std::string::npos;
  if (error || !is_port || std::stoul(port) > 65535) {
    return base::Error{"expected an address such as 127.0.0.1:8201, got \"" + address + "\""};
  }
  return tcp::endpoint(ip, static_cast<std::uint16_t>(std::stoul(port)));
}

bool is_free(const std::string& ip, unsigned port) {
  asio::io_context context;
  asio::error_code error;
  tcp::acceptor acceptor(context);
  const tcp::endpoint place(asio::ip::make_address(ip), static_cast<std::uint16_t>(port));
  acceptor.open(place.protocol(), error);
  if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
  if (!error) acceptor.bind(place, error);
  return !error;
}

base::Status open_at(tcp::acceptor& acceptor, const std::string& address, const char* whom) {
  const auto place = endpoint_of(address);
  if (!place) return place.error();
  asio::error_code error;
  acceptor.open(place->protocol(), error);
  if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
  if (!error) acceptor.bind(*place, error);
  if (!error) acceptor.listen(asio::socket_base::max_listen_connections, error);
  if (error)
    return base::Error{std::string("cannot listen for ") + whom + " at " + address + ": " +
                       error.message()};
  return {};
}

asio::awaitable<tcp::socket> next_at(tcp::acceptor& acceptor) {
  for (;;) {
    asio::error_code error;
    tcp::socket socket = co_await acceptor.async_accept(asio::redirect_error(asio::use_awaitable, error));
    if (!error) co_return socket;
    asio::steady_timer pause(acceptor.get_executor(), std::chrono::milliseconds(100));
    co_await pause.async_wait(asio::use_awaitable);
  }
}

void give_up_after(tcp::socket& socket, std::chrono::seconds patience) {
  using asio::detail::socket_option::integer;
  const auto seconds = static_cast<int>(patience.count());
  socket.set_option(integer<IPPROTO_TCP, TCP_USER_TIMEOUT>(1000 * seconds));
  socket.set_option(integer<IPPROTO_TCP, TCP_KEEPIDLE>(seconds));
  socket.set_option(integer<IPPROTO_TCP, TCP_KEEPINTVL>(1));
  socket.set_option(asio::socket_base::keep_alive(true));
  socket.set_option(tcp::no_delay(true));
}

}  // namespace cluster
