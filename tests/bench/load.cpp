#include "load.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <memory>
#include <string_view>
#include <system_error>
#include <thread>

namespace raftarium::bench {

namespace {

using Clock = Load::Clock;
constexpr int kLookAgainMs = 10;  // how often to check the time

// One connection's side of a protocol.
class Talk {
 public:
  virtual ~Talk() = default;
  virtual std::string opening() { return {}; }
  // Adds a request to `out`.
  virtual void write(const std::string& key, const std::string& value, std::string& out) = 0;
  enum class Heard { More, Done, Refused };
  // Removes the bytes that it has parsed from `bytes`. The caller sends `reply` back at once.
  virtual Heard hear(std::string& bytes, std::string& reply) = 0;
};

class HttpTalk : public Talk {
 public:
  void write(const std::string& key, const std::string& value, std::string& out) override {
    out.append("PUT /kv/").append(key).append(" HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: ");
    out.append(std::to_string(value.size())).append("\r\n\r\n").append(value);
  }
  Heard hear(std::string& bytes, std::string&) override {
    constexpr std::string_view kLength = "Content-Length: ";
    const std::size_t head = bytes.find("\r\n\r\n");
    if (head == std::string::npos) return Heard::More;
    std::size_t length = 0;
    std::from_chars(bytes.data() + bytes.find(kLength) + kLength.size(), bytes.data() + head, length);
    if (bytes.size() < head + 4 + length) return Heard::More;
    const bool ok = bytes.starts_with("HTTP/1.1 200");
    if (ok) bytes.erase(0, head + 4 + length);
    return ok ? Heard::Done : Heard::Refused;
  }
};

// The part of HTTP/2 (RFC 9113) that sequential calls need.
class GrpcTalk : public Talk {
 public:
  std::string opening() override {
    // Lets the server send 1 GiB without a window update, which is more than it will send.
    return "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(kSettings, 0, 0, {}) +
           frame(kWindowUpdate, 0, 0, big_endian(1U << 30U));
  }
  void write(const std::string& key, const std::string& value, std::string& out) override {
    stream_ += stream_ == 0 ? 1 : 2;
    done_ = false;
    const std::string put = field(1, key) + field(2, value);
    out += frame(kHeaders, kEndHeaders, stream_, call_) +
           frame(kData, kEndStream, stream_, std::string(1, '\0') + big_endian(put.size()) + put);
  }
  Heard hear(std::string& bytes, std::string& reply) override {
    std::string_view rest = bytes;
    bool ended = false;
    while (rest.size() >= kFrameHead) {
      const std::size_t size = number(rest.substr(0, 3));
      if (rest.size() < kFrameHead + size) break;
      const auto type = static_cast<std::uint8_t>(rest[3]);
      const auto flags = static_cast<std::uint8_t>(rest[4]);
      const std::string_view payload = rest.substr(kFrameHead, size);
      if (type == kGoAway) return Heard::Refused;
      if ((type == kSettings || type == kPing) && (flags & kAck) == 0) {
        reply += frame(type, kAck, 0, type == kPing ? payload : std::string_view());
      }
      done_ = done_ || (type == kData && size > 5);  // a refusal has only headers
      ended = ended || ((type == kData || type == kHeaders) && (flags & kEndStream) != 0);
      rest.remove_prefix(kFrameHead + size);
    }
    bytes.erase(0, bytes.size() - rest.size());
    return !ended ? Heard::More : done_ ? Heard::Done : Heard::Refused;
  }

 private:
  static constexpr std::size_t kFrameHead = 9;
  static constexpr std::uint8_t kData = 0, kHeaders = 1, kSettings = 4, kPing = 6, kGoAway = 7,
                                kWindowUpdate = 8;
  static constexpr std::uint8_t kEndStream = 1, kAck = 1, kEndHeaders = 4;

  static std::string big_endian(std::size_t value, std::size_t bytes = 4) {
    std::string out;
    for (std::size_t i = bytes; i-- > 0;) out += static_cast<char>(value >> (8 * i) & 0xffU);
    return out;
  }
  static std::size_t number(std::string_view bytes) {
    std::size_t value = 0;
    for (const char byte : bytes) value = value << 8U | static_cast<unsigned char>(byte);
    return value;
  }
  static std::string frame(std::uint8_t type, std::uint8_t flags, std::uint32_t stream,
                           std::string_view payload) {
    std::string out = big_endian(payload.size(), 3);
    out += static_cast<char>(type);
    out += static_cast<char>(flags);
    return out + big_endian(stream) + std::string(payload);
  }
  // Encodes a Protocol Buffers field that holds bytes.
  static std::string field(unsigned id, const std::string& value) {
    std::string out(1, static_cast<char>(id << 3U | 2U));
    std::size_t size = value.size();
    for (; size > 127; size >>= 7U) out += static_cast<char>(size | 128U);
    return out + static_cast<char>(size) + value;
  }
  // HPACK (RFC 7541) without a dynamic table or Huffman coding: POST and http are table indexes, all others literals.
  static std::string headers() {
    const auto text = [](std::string_view words) {
      return std::string(1, static_cast<char>(words.size())) + std::string(words);
    };
    return std::string("\x83\x86") + "\x04" + text("/etcdserverpb.KV/Put") + "\x01" + text("127.0.0.1") +
           "\x0f\x10" + text("application/grpc") + std::string(1, '\0') + text("te") + text("trailers");
  }

  std::string call_ = headers();
  std::uint32_t stream_ = 0;
  bool done_ = false;
};

struct Shared {
  const Load& load;
  Clock::time_point from;   // requests sent from then on count
  Clock::time_point until;  // if they are answered before this
  std::string value;
  std::uint64_t count = 0;
  std::vector<float> milliseconds{};
  std::string error{};
};

[[noreturn]] void fail(const char* what) { throw std::system_error(errno, std::generic_category(), what); }

class File {
 public:
  explicit File(int number) : number_(number) {
    if (number < 0) fail("no descriptor");
  }
  File(const File&) = delete;
  File& operator=(const File&) = delete;
  ~File() { ::close(number_); }
  int number() const { return number_; }

 private:
  int number_;
};

// Uses no library, so that a request costs one system call to send, one to receive, and a share of one to wait.
class Client {
 public:
  Client(const File& all, const Load& load, unsigned port, Shared& shared)
      : socket_(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)), shared_(shared) {
    if (load.dialect == Dialect::Grpc) {
      talk_ = std::make_unique<GrpcTalk>();
    } else {
      talk_ = std::make_unique<HttpTalk>();
    }
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(static_cast<std::uint16_t>(port));
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    const int fd = socket_.number();
    if (::connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) fail("connect");
    const int yes = 1;
    ::setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    epoll_event event{};
    event.events = EPOLLIN;
    event.data.ptr = this;
    if (::epoll_ctl(all.number(), EPOLL_CTL_ADD, fd, &event) != 0) fail("epoll_ctl");
    send(talk_->opening());
    ask();
  }

  // Handles data that has arrived.
  void hear() {
    const ssize_t size = ::recv(socket_.number(), part_.data(), part_.size(), MSG_DONTWAIT);
    if (size < 0 && (errno == EAGAIN || errno == EINTR)) return;
    if (size < 0) fail("recv");
    if (size == 0) {
      shared_.error = "the connection was closed";
      return;
    }
    bytes_.append(part_.data(), static_cast<std::size_t>(size));
    std::string reply;
    const auto heard = talk_->hear(bytes_, reply);
    send(reply);
    if (heard == Talk::Heard::More) return;
    if (heard == Talk::Heard::Refused) {
      shared_.error = "refused: " + bytes_;
      return;
    }
    const auto now = Clock::now();
    if (asked_ >= shared_.from && now <= shared_.until) {
      shared_.milliseconds.push_back(std::chrono::duration<float, std::milli>(now - asked_).count());
      if (shared_.load.told && !shared_.load.told(asked_, now)) shared_.until = now;
    }
    ask();
  }

 private:
  void send(std::string_view bytes) {
    while (!bytes.empty()) {
      const ssize_t size = ::send(socket_.number(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
      if (size < 0 && errno != EINTR) fail("send");
      if (size > 0) bytes.remove_prefix(static_cast<std::size_t>(size));
    }
  }
  void ask() {
    request_.clear();
    talk_->write("key" + std::to_string(++shared_.count % shared_.load.keys), shared_.value, request_);
    asked_ = Clock::now();
    send(request_);
  }

  File socket_;
  Shared& shared_;
  std::unique_ptr<Talk> talk_;
  Clock::time_point asked_;
  std::array<char, 4096> part_{};
  std::string bytes_;
  std::string request_;
};

Clock::duration duration(double seconds) {
  return std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(seconds));
}

}  // namespace

Service measure(const Load& load) {
  Shared shared{.load = load,
                .from = {},
                .until = Clock::time_point::max(),
                .value = std::string(load.value_bytes, 'v')};
  Service service;
  try {
    shared.from = Clock::time_point::max();
    const File all(::epoll_create1(EPOLL_CLOEXEC));
    std::vector<std::unique_ptr<Client>> clients;
    for (std::size_t i = 0; i < load.clients; ++i) {
      clients.push_back(std::make_unique<Client>(all, load, load.ports[i % load.ports.size()], shared));
    }
    shared.from = Clock::now() + duration(load.warm_up_seconds);
    shared.until = shared.from + duration(load.seconds);
    std::array<epoll_event, 256> events{};
    while (Clock::now() < shared.until && shared.error.empty()) {
      const int count = ::epoll_wait(all.number(), events.data(), events.size(), kLookAgainMs);
      for (int i = 0; i < count; ++i) {
        static_cast<Client*>(events.at(static_cast<std::size_t>(i)).data.ptr)->hear();
      }
    }
  } catch (const std::exception& error) {
    shared.error = error.what();
  }
  std::vector<float>& times = shared.milliseconds;
  std::ranges::sort(times);
  service.error = times.empty() && shared.error.empty() ? "no write was answered" : shared.error;
  if (times.empty()) return service;
  service.writes = static_cast<double>(times.size()) / load.seconds;
  service.median_ms = times[times.size() / 2];
  service.p99_ms = times[times.size() * 99 / 100];
  return service;
}

bool is_up(Load load) {
  load.clients = load.ports.size();
  load.warm_up_seconds = 0;
  load.seconds = 0.3;
  for (int i = 0; i < 100; ++i) {
    if (measure(load).error.empty()) return true;
    std::this_thread::sleep_for(std::chrono::milliseconds(300));
  }
  return false;
}

}  // namespace raftarium::bench
