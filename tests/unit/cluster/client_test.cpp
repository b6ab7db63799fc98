// Requests to a member, and what a client makes of the answers.

#include "cluster/client.h"

#include <chrono>
#include <string>
#include <thread>
#include <vector>

#include <asio/buffer.hpp>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/read_until.hpp>
#include <asio/write.hpp>

#include "cluster/http_text.h"
#include "support/skip.h"
#include "support/test.h"

namespace cluster {

namespace {

using asio::ip::tcp;
using std::chrono::milliseconds;

// Takes one request on this machine, and sends an answer in parts.
class Member {
 public:
  explicit Member(std::vector<std::string> parts, const char* ip = "127.0.0.1")
      : acceptor_(context_, tcp::endpoint(asio::ip::make_address(ip), 0)),
        thread_([this, parts = std::move(parts)] { answer(parts); }) {}
  ~Member() { thread_.join(); }
  Member(const Member&) = delete;
  Member& operator=(const Member&) = delete;

  std::string port() const { return std::to_string(acceptor_.local_endpoint().port()); }
  std::string request;  // complete once the answer is there

 private:
  void answer(const std::vector<std::string>& parts) {
    tcp::socket socket = acceptor_.accept();
    asio::read_until(socket, asio::dynamic_buffer(request), "\r\n\r\n");
    asio::error_code gone;  // the client, if it is out of patience
    for (const std::string& part : parts) {
      asio::write(socket, asio::buffer(part), gone);
      std::this_thread::sleep_for(milliseconds(20));
    }
  }

  asio::io_context context_;
  tcp::acceptor acceptor_;
  std::thread thread_;
};

}  // namespace

TEST_CASE("An answer is read whole, however it arrives") {
  Member member({"HTTP/1.1 412 Precond", "ition Failed\r\nContent-Len", "gth: 5\r\n\r\nhe", "llo"});
  const Answer answer =
      ask({"127.0.0.1:" + member.port(), "PUT /kv/a", "x=1", "secret"}, milliseconds(5000));
  EXPECT(answer.status == 412);
  EXPECT(answer.body == "hello");
  EXPECT(member.request.starts_with("PUT /kv/a HTTP/1.1\r\n"));
  EXPECT(member.request.contains("Authorization: Bearer secret\r\n"));
  EXPECT(member.request.contains("Content-Length: 3\r\n"));
}

TEST_CASE("A member can be asked by its IPv6 address") {
  asio::io_context context;
  asio::error_code none;
  tcp::socket probe(context);
  probe.open(tcp::v6(), none);
  if (!none) probe.bind(tcp::endpoint(asio::ip::address_v6::loopback(), 0), none);
  if (none) {
    raftarium::test::skip("this machine has no IPv6");
    return;
  }
  Member member({"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok"}, "::1");
  EXPECT(ask({"[::1]:" + member.port(), "GET /status"}, milliseconds(5000)).body == "ok");
}

TEST_CASE("No answer, half an answer and something else have the status 0") {
  using Parts = std::vector<std::string>;
  for (const Parts& parts :
       {Parts{}, Parts{"HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf"}, Parts{"SSH-2.0\r\n\r\n"},
        Parts{"HTTP/1.1 200 OK\r\nContent-Length: 99999999\r\n\r\n"}}) {
    Member member(parts);
    EXPECT(ask({"127.0.0.1:" + member.port(), "GET /status"}, milliseconds(5000)).status == 0);
  }
  EXPECT(ask({"localhost", "GET /status"}, milliseconds(5000)).status == 0);
}

TEST_CASE("Patience ends while a member is silent") {
  asio::io_context context;
  const tcp::acceptor silent(context, tcp::endpoint(asio::ip::address_v4::loopback(), 0));
  const auto begun = std::chrono::steady_clock::now();
  const std::string address = "127.0.0.1:" + std::to_string(silent.local_endpoint().port());
  EXPECT(ask({address, "GET /status"}, milliseconds(50)).status == 0);
  EXPECT(std::chrono::steady_clock::now() - begun >= milliseconds(50));
}

TEST_CASE("Only addresses of this machine are loopback") {
  for (const char* address : {"127.0.0.1:8101", "127.1.2.3:1", "[::1]:8101", "localhost:8101"})
    EXPECT(is_loopback(address));
  for (const char* address : {"10.0.0.1:8101", "[::2]:8101", "127.0.0.1", ""})
    EXPECT(!is_loopback(address));
}

TEST_CASE("A key with any bytes survives the way through a path") {
  std::string key;
  for (int byte = 0; byte < 256; ++byte) key += static_cast<char>(byte);
  EXPECT(decoded(encoded(key)) == key);
  EXPECT(encoded("a b/1") == "a%20b%2F1");
  EXPECT(!decoded("%4"));
}

}  // namespace cluster
