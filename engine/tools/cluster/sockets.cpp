#include "cluster/sockets.h"

#include <netinet/tcp.h>

#include <asio/io_context.hpp>
#include <asio/redirect_error.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>

#include "cluster/addresses.h"

namespace cluster {

using asio::ip::tcp;

bool is_free(const asio::ip::address& ip, unsigned port) {
  asio::io_context context;
  asio::error_code error;
  tcp::acceptor acceptor(context);
  const tcp::endpoint place(ip, static_cast<std::uint16_t>(port));
  acceptor.open(place.protocol(), error);
  if (!error) acceptor.set_option(tcp::acceptor::reuse_address(true), error);
  if (!error) acceptor.bind(place, error);
  return !error;
}

base::Status open_at(tcp::acceptor& acceptor, const std::string& address, const char* whom) {
  const auto place = resolve(address);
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
