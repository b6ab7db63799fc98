#include "cluster/links.h"

#include <algorithm>
#include <chrono>
#include <sstream>
#include <stdexcept>
#include <utility>

#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/read_until.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>

#include "base/text.h"
#include "cluster/addresses.h"
#include "cluster/frames.h"
#include "cluster/sockets.h"
#include "raft/message.h"

namespace cluster {

namespace {

using asio::use_awaitable;
using asio::ip::tcp;
using namespace std::chrono_literals;

constexpr const char* kMessages = "raftarium";
constexpr const char* kSnapshot = "raftarium-snapshot";
constexpr const char* kFrom = "raftarium-from";
constexpr std::size_t kReadAtOnce = 64U << 10U;
constexpr std::size_t kMaxKept = 4U << 20U;  // bytes of buffer kept for the next messages

}  // namespace

// A host name has no address. Not in the anonymous namespace, because g++ warns about such types in coroutine frames.
struct Unresolved : std::runtime_error {
  using std::runtime_error::runtime_error;
};

// The queue and the connection to another member.
struct Links::Peer {
  Peer(asio::io_context& context, raft::NodeId its_id) : id(its_id), more(context) {}
  raft::NodeId id;
  std::string address;       // in the plan or in the configuration
  std::string place;         // where the last attempt to connect went
  bool tries_other = false;  // the last attempt to connect failed
  std::string waiting;       // frames
  asio::steady_timer more;   // cancelled when `waiting` gets its first frame
  bool left = false;         // not in the configuration: do not reconnect
};

struct Links::Caller {
  asio::steady_timer deadline;  // cancelled by the reply
  std::optional<Introduction> reply{};
};

Links::Links(asio::io_context& context, const Plan& plan, std::uint64_t id, Owner owner)
    : context_(context),
      plan_(plan),
      id_(id),
      owner_(std::move(owner)),
      acceptor_(context),
      ungreeted_(context, {.max_connections = limits_.ungreeted}),
      greeted_(context, {.max_connections = limits_.greeted}),
      calls_(context, {.max_connections = (limits_.greeted + 1) / 2}),
      snapshots_(context, plan, id_, limits_.transfers) {}

base::Status Links::listen() {
  if (auto opened = open_at(acceptor_, plan_.find(id_.value())->raft, "members"); !opened) return opened;
  asio::co_spawn(context_, accept(), asio::detached);
  return {};
}

void Links::know(const std::vector<raft::Address>& addresses) {
  for (const raft::Address& address : addresses) {
    if (address.node != id_) add(address, true);
  }
  // A removed leader keeps leading until the others have answered it, so keep its connections.
  for (const auto& [id, peer] : peers_) {
    peer->left = std::ranges::none_of(
        addresses, [known = id](const raft::Address& address) { return address.node == known; });
  }
}

void Links::add(const raft::Address& address, bool is_member) {
  std::shared_ptr<Peer>& peer = peers_[address.node];
  const bool is_new = peer == nullptr;
  if (is_new) peer = std::make_shared<Peer>(context_, address.node);
  if (peer->address != address.text) peer->more.cancel();  // closes the connection to the old address
  peer->address = address.text;
  peer->left = !is_member;
  if (is_new) asio::co_spawn(context_, keep_sending(peer), asio::detached);
}

void Links::meet(raft::NodeId stranger) {
  if (stranger == id_ || peers_.contains(stranger)) return;
  const auto said = introduced_.find(stranger);
  if (said != introduced_.end()) add({stranger, said->second}, false);
}

void Links::send(const raft::Message& message) {
  const auto found = peers_.find(message.to);
  if (found == peers_.end()) return;
  Peer& peer = *found->second;
  if (message.snapshot != nullptr &&
      (message.snapshot->stored_bytes > 0 || !message.snapshot->data.empty()))
    return asio::co_spawn(context_, send_snapshot(message, peer.place), asio::detached);
  if (peer.waiting.size() > kMaxQueuedBytes) return owner_.overflowed(message.to);
  if (peer.waiting.empty()) peer.more.cancel();
  if (!add_frame(message, kMaxFrameBytes, peer.waiting)) return owner_.overflowed(message.to);
  // The first snapshot has no data, and therefore no connection of its own. The leader sends nothing else until it gets
  // this report. If the snapshot is lost, it is sent again.
  if (message.snapshot != nullptr) owner_.snapshot_sent(message.to, true);
}

std::string Links::greeting(const char* word, raft::NodeId to) const {
  return std::string(word) + " 1 " + std::to_string(plan_.cluster) + " " + plan_.secret + " " +
         std::to_string(to.value()) + "\n";
}

bool Links::is_for_us(const std::string& line, const char* word) const {
  return is_secret(line, greeting(word, id_));
}

asio::awaitable<void> Links::keep_sending(std::shared_ptr<Peer> peer) {
  do {
    const auto socket = std::make_shared<tcp::socket>(context_);
    std::string why = "EOF: it closed the connection";
    const auto said = introduced_.find(peer->id);
    peer->place = peer->tries_other && said != introduced_.end() ? said->second : peer->address;
    peer->tries_other = !peer->tries_other;
    try {
      co_await connect_and_send(*peer, socket);
    } catch (const Unresolved& error) {
      why = error.what();
    } catch (const std::exception& error) {
      if (socket->is_open()) why = error.what();
    }
    asio::error_code ignored;
    socket->close(ignored);
    peer->waiting.clear();
    owner_.unreachable(peer->id, why);
    asio::steady_timer pause(context_, 100ms);
    co_await pause.async_wait(use_awaitable);
  } while (!peer->left);
  peers_.erase(peer->id);
}

asio::awaitable<std::optional<Introduction>> Links::call(raft::NodeId to, std::string address,
                                                         Introduction introduction) {
  if (address.empty() && peers_.contains(to)) address = peers_.at(to)->place;
  const std::string lines = base::text(greeting(kFrom, to), id_, ' ', plan_.find(id_.value())->raft, '\n');
  return call_peer(calls_, std::move(address), lines, std::move(introduction));
}

void Links::reply(std::uint64_t number, Introduction introduction) {
  const auto caller = callers_.find(number);
  if (caller == callers_.end()) return;
  caller->second->reply = std::move(introduction);
  caller->second->deadline.cancel();
}

asio::awaitable<void> Links::connect_and_send(Peer& peer, std::shared_ptr<tcp::socket> socket) {
  const std::string address = peer.address;
  // Resolved for each connection, because a member may return with another IP address.
  const auto place = co_await async_resolve(peer.place);
  if (!place) throw Unresolved(place.error().message);
  socket->open(place->protocol());
  give_up_after(*socket, 3s);
  co_await socket->async_connect(*place, use_awaitable);
  const std::string who = greeting(kMessages, peer.id);
  co_await asio::async_write(*socket, asio::buffer(who), use_awaitable);
  peer.tries_other = peer.place != address;  // for the next connection, too
  owner_.reached(peer.id);
  // The other side never sends anything, so any input means that the connection has ended. Without this check, the
  // next message would be lost before the error shows.
  socket->async_wait(tcp::socket::wait_read, [socket, known = peers_.at(peer.id)](const asio::error_code&) {
    asio::error_code ignored;
    socket->close(ignored);
    known->more.cancel();
  });
  std::string frames;  // swapped with `waiting`, to reuse the memory of both
  while (socket->is_open() && peer.address == address) {
    if (peer.waiting.empty()) {
      peer.more.expires_after(1h);
      asio::error_code woken;
      co_await peer.more.async_wait(asio::redirect_error(use_awaitable, woken));
      continue;
    }
    frames.swap(peer.waiting);
    co_await asio::async_write(*socket, asio::buffer(frames), use_awaitable);
    if (frames.capacity() > kMaxKept) frames = std::string();
    frames.clear();
  }
}

asio::awaitable<void> Links::send_snapshot(raft::Message message, std::string address) {
  const raft::NodeId to = message.to;
  const bool ok = co_await snapshots_.send(std::move(message), std::move(address), greeting(kSnapshot, to));
  owner_.snapshot_sent(to, ok);
}

asio::awaitable<void> Links::accept() {
  for (;;) {
    tcp::socket socket = co_await next_at(acceptor_);
    if (auto connection = ungreeted_.admit(socket))
      asio::co_spawn(context_, receive(std::move(connection)), asio::detached);
  }
}

asio::awaitable<void> Links::receive(std::unique_ptr<Connection> connection) {
  try {
    connection->set_deadline(kGreetingDeadline);
    tcp::socket& socket = connection->socket();
    give_up_after(socket, 3s);
    std::string bytes;
    const std::size_t size = co_await asio::async_read_until(
        socket, asio::dynamic_buffer(bytes, kMaxGreetingBytes), '\n', use_awaitable);
    const std::string line = bytes.substr(0, size);
    bytes.erase(0, size);
    if (is_for_us(line, kFrom)) {
      co_await receive_introduction(*connection, std::move(bytes));
    } else if (is_for_us(line, kSnapshot) && owner_.takes_snapshots()) {
      tcp::socket greeted = std::move(socket);
      connection.reset();
      const auto message = co_await snapshots_.receive(std::move(greeted), std::move(bytes));
      if (message) owner_.receive(*message);
    } else if (is_for_us(line, kMessages)) {
      connection = greeted_.admit(socket);
      if (connection != nullptr) co_await receive_messages(*connection, std::move(bytes));
    }
  } catch (const std::exception&) {
    // The connection broke, missed its deadline or had to make room. A member reconnects.
  }
}

asio::awaitable<void> Links::receive_introduction(Connection& connection, std::string bytes) {
  connection.trust();
  co_await asio::async_read_until(connection.socket(), asio::dynamic_buffer(bytes, kMaxGreetingBytes), '\n',
                                  use_awaitable);
  std::istringstream line(bytes);
  std::uint64_t id = 0;
  std::string address;
  if (!(line >> id >> address) || !parse_address(address)) co_return;
  introduced_[raft::NodeId(id)] = address;
  const auto request = co_await read_request(connection);
  if (!request) co_return;
  Caller caller{asio::steady_timer(context_, kGreetingDeadline)};
  const std::uint64_t number = owner_.introduced(*request);
  callers_[number] = &caller;
  asio::error_code cancelled;
  co_await caller.deadline.async_wait(asio::redirect_error(use_awaitable, cancelled));
  callers_.erase(number);
  if (!caller.reply) co_return;
  co_await write_introduction(connection, std::move(*caller.reply));
}

asio::awaitable<void> Links::receive_messages(Connection& connection, std::string bytes) {
  connection.trust();
  std::size_t have = bytes.size();  // bytes received; `bytes` is larger
  for (bool is_new_frame = true;; is_new_frame = false) {
    std::string_view rest = std::string_view(bytes).substr(0, have);
    while (rest.size() >= kFrameHeaderBytes && rest.size() - kFrameHeaderBytes >= frame_size(rest)) {
      const std::size_t length = frame_size(rest);
      const auto message = raft::decode_message(base::Bytes(rest.substr(kFrameHeaderBytes, length)));
      if (!message || message->to != id_) co_return;  // not a member, or an unknown release
      if (message->snapshot != nullptr && message->snapshot->stored_bytes > 0)
        co_return;  // without its file
      meet(message->from);
      owner_.receive(*message);
      rest.remove_prefix(kFrameHeaderBytes + length);
      is_new_frame = true;
    }
    const std::size_t needed = rest.size() >= kFrameHeaderBytes ? frame_size(rest) : 0;
    if (needed > kMaxFrameBytes) co_return;
    if (rest.empty()) {
      connection.set_idle();  // followers have nothing to tell each other
    } else if (is_new_frame || connection.is_idle()) {
      connection.set_deadline(kProgressDeadline);
    }
    if (rest.size() < have) std::ranges::copy(rest, bytes.begin());
    have = rest.size();
    // Allocate at most twice what has arrived, whatever length is announced. Free the memory after a large message.
    const std::size_t room = std::max(std::min(needed + kFrameHeaderBytes, 2 * have), have) + kReadAtOnce;
    const bool is_too_small = bytes.size() < have + kReadAtOnce;
    if (is_too_small || (bytes.size() > kMaxKept && 2 * room < bytes.size())) {
      if (!connection.reserve(room)) co_return;
      std::string resized(room, '\0');  // resize() could allocate twice as much
      std::copy_n(bytes.begin(), have, resized.begin());
      bytes.swap(resized);
    }
    const std::size_t count =
        co_await connection.socket().async_read_some(asio::buffer(bytes) + have, use_awaitable);
    connection.note_progress(count);
    have += count;
  }
}

}  // namespace cluster
