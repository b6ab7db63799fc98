#include "cluster/client.h"

#include <array>
#include <charconv>
#include <exception>
#include <optional>
#include <string_view>

#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/io_context.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>

#include "cluster/addresses.h"
#include "cluster/http_text.h"

namespace cluster {

namespace {

using asio::use_awaitable;
using asio::ip::tcp;

constexpr std::size_t kMostBytes = 64U << 10U;

std::string text_of(const Question& question) {
  std::string text =
      question.request + " HTTP/1.1\r\nHost: " + question.address + "\r\nConnection: close\r\n";
  if (!question.token.empty()) text += "Authorization: Bearer " + question.token + "\r\n";
  return text + "Content-Length: " + std::to_string(question.body.size()) + "\r\n\r\n" + question.body;
}

// Returns nullopt while `bytes` are incomplete.
std::optional<Answer> parse(std::string_view bytes) {
  const std::size_t head = head_size(bytes, 0);
  if (head == 0) return std::nullopt;
  std::string_view lines = bytes.substr(0, head);
  std::string_view first = until(lines, "\r\n");
  const auto size = body_size(read_headers(lines), kMostBytes);
  if (!size || !until(first, " ").starts_with("HTTP/1.")) return Answer();
  if (bytes.size() < head + *size) return std::nullopt;
  Answer answer;
  std::from_chars(first.data(), first.data() + first.size(), answer.status);
  answer.body = bytes.substr(head, *size);
  return answer;
}

asio::awaitable<Answer> exchange(tcp::socket& socket, tcp::endpoint place, std::string text) {
  co_await socket.async_connect(place, use_awaitable);
  co_await asio::async_write(socket, asio::buffer(text), use_awaitable);
  std::array<char, 4096> part;
  std::string bytes;
  std::optional<Answer> answer;
  while (!answer && bytes.size() < kMostBytes) {
    bytes.append(part.data(), co_await socket.async_read_some(asio::buffer(part), use_awaitable));
    answer = parse(bytes);
  }
  co_return answer.value_or(Answer());
}

}  // namespace

Answer ask(const Question& question, std::chrono::milliseconds patience) {
  const auto place = resolve(question.address);
  if (!place) return {};
  Answer answer;
  asio::io_context context(1);
  tcp::socket socket(context);
  asio::co_spawn(context, exchange(socket, *place, text_of(question)),
                 [&](const std::exception_ptr& failed, Answer received) {
                   if (!failed) answer = std::move(received);
                 });
  context.run_for(patience);
  return answer;
}

bool is_loopback(const std::string& address) {
  const auto place = parse_address(address);
  return place && place->is_loopback();
}

}  // namespace cluster
