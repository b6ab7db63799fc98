#pragma once
// A small HTTP/1.1 server for curl, load generators and any other client. It answers the requests of a connection one
// after the other. Listens at the given address only, by default on this machine.

#include <cstddef>
#include <functional>
#include <string>

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>

#include "base/result.h"
#include "cluster/http_request.h"

namespace cluster {

struct Response {
  int status = 200;
  std::string body;
  const char* type = "application/json";
  Fields headers{};
};
// A response with the body {"error":"..."}.
Response refusal(int status, const std::string& why);
// Wraps a response that is ready.
asio::awaitable<Response> at_once(Response response);
// A JSON string with quotes. Invalid UTF-8 becomes U+FFFD.
std::string quoted(const std::string& text);

class HttpServer {
 public:
  // The request stays valid until the response is ready. The handler may move data out of it.
  using Handler = std::function<asio::awaitable<Response>(Request&)>;
  // `token`: required in every request; empty: none.
  HttpServer(asio::io_context& context, std::string token, Handler handler);
  // Without a token, refuses addresses that other machines can reach.
  raftarium::base::Status listen(const std::string& address);

 private:
  asio::awaitable<void> accept();
  asio::awaitable<void> serve(asio::ip::tcp::socket socket);
  asio::awaitable<Response> answer(Request& request);

  asio::io_context& context_;
  std::string token_;
  std::string host_;  // of the address that it listens at
  Handler handler_;
  asio::ip::tcp::acceptor acceptor_;
  std::size_t connections_ = 0;
  std::size_t most_;
};

}  // namespace cluster
