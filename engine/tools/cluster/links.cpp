#include "cluster/links.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <sstream>
#include <stdexcept>
#include <utility>

#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/post.hpp>
#include <asio/read.hpp>
#include <asio/read_until.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>

#include "cluster/addresses.h"
#include "cluster/sockets.h"
#include "raft/message.h"
#include "storage/posix_disk.h"
#include "storage/snapshot_file.h"

namespace cluster {

namespace {

using asio::use_awaitable;
using asio::ip::tcp;
using namespace std::chrono_literals;
namespace storage = raftarium::storage;

constexpr const char* kMessages = "raftarium";
constexpr const char* kSnapshot = "raftarium-snapshot";
constexpr const char* kFrom = "raftarium-from";
constexpr std::size_t kMaxGreeting = 1024;
constexpr std::size_t kMaxFrame = 96U << 20U;  // more than the largest snapshot that fits into a message
constexpr std::size_t kReadAtOnce = 64U << 10U;
constexpr std::size_t kMaxKept = 4U << 20U;       // bytes of buffer kept for the next messages
constexpr std::size_t kMaxWaiting = 128U << 20U;  // bytes queued for a member that does not receive them

void add_frame(const raft::Message& message, std::string& out) {
  const std::size_t at = out.size();
  out.append(4, '\0');
  raft::encode(message, out);
  const std::size_t size = out.size() - at - 4;
  for (std::size_t i = 0; i < 4; ++i) out[at + i] = static_cast<char>(size >> (8 * i) & 0xffU);
}

// The length of the frame at the start of `bytes`. REQUIRES: bytes.size() >= 4.
std::size_t frame_size(std::string_view bytes) {
  std::size_t size = 0;
  for (std::size_t i = 0; i < 4; ++i) size |= std::size_t{static_cast<unsigned char>(bytes[i])} << (8 * i);
  return size;
}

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

Links::Links(asio::io_context& context, const Plan& plan, std::uint64_t id, Owner owner)
    : context_(context), plan_(plan), id_(id), owner_(std::move(owner)), acceptor_(context) {}

Links::~Links() { snapshots_.join(); }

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
    peer->left = std::none_of(addresses.begin(), addresses.end(),
                              [known = id](const raft::Address& address) { return address.node == known; });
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
    return send_snapshot(message, peer.place);
  if (peer.waiting.size() > kMaxWaiting) return owner_.unreachable(message.to, "too much waits for it");
  if (peer.waiting.empty()) peer.more.cancel();
  add_frame(message, peer.waiting);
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
    if (!peer->left) owner_.unreachable(peer->id, why);
    asio::steady_timer pause(context_, 100ms);
    co_await pause.async_wait(use_awaitable);
  } while (!peer->left);
  peers_.erase(peer->id);
}

asio::awaitable<void> Links::introduce(raft::NodeId to, tcp::endpoint place) {
  try {
    tcp::socket socket(context_);
    socket.open(place.protocol());
    give_up_after(socket, 3s);
    co_await socket.async_connect(place, use_awaitable);
    const std::string who =
        greeting(kFrom, to) + std::to_string(id_.value()) + " " + plan_.find(id_.value())->raft + "\n";
    co_await asio::async_write(socket, asio::buffer(who), use_awaitable);
  } catch (const std::exception&) {
    // The next connection repeats it.
  }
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
  asio::co_spawn(context_, introduce(peer.id, *place), asio::detached);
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

asio::awaitable<void> Links::accept() {
  for (;;) {
    tcp::socket socket = co_await next_at(acceptor_);
    asio::co_spawn(context_, receive(std::move(socket)), asio::detached);
  }
}

asio::awaitable<void> Links::receive(tcp::socket socket) {
  try {
    give_up_after(socket, 3s);
    std::string bytes;
    const std::size_t size = co_await asio::async_read_until(
        socket, asio::dynamic_buffer(bytes, kMaxGreeting), '\n', use_awaitable);
    const std::string line = bytes.substr(0, size);
    bytes.erase(0, size);
    if (is_for_us(line, kFrom)) {
      co_await asio::async_read_until(socket, asio::dynamic_buffer(bytes, kMaxGreeting), '\n',
                                      use_awaitable);
      std::uint64_t id = 0;
      std::string address;
      if (std::istringstream(bytes) >> id >> address && parse_address(address))
        introduced_[raft::NodeId(id)] = address;
      co_return;
    }
    if (is_for_us(line, kSnapshot)) {
      receive_snapshot(std::move(socket), std::move(bytes));
      co_return;
    }
    if (!is_for_us(line, kMessages)) co_return;
    std::size_t have = bytes.size();  // bytes received; `bytes` is larger
    for (;;) {
      std::string_view rest = std::string_view(bytes).substr(0, have);
      while (rest.size() >= 4 && rest.size() - 4 >= frame_size(rest)) {
        const std::size_t length = frame_size(rest);
        const auto message = raft::decode_message(base::Bytes(rest.substr(4, length)));
        if (!message || message->to != id_) co_return;  // not a member, or an unknown release
        meet(message->from);
        owner_.receive(*message);
        rest.remove_prefix(4 + length);
      }
      const std::size_t needed = rest.size() >= 4 ? frame_size(rest) : 0;
      if (needed > kMaxFrame) co_return;
      std::copy(rest.begin(), rest.end(), bytes.begin());
      have = rest.size();
      // Allocate at most twice what has arrived, whatever length is announced. Free the memory after a large message.
      const std::size_t room = std::max(have + kReadAtOnce, std::min(needed + 4, 2 * have + kReadAtOnce));
      const bool too_much = bytes.size() > kMaxKept && room <= kMaxKept;
      if (bytes.size() < room || too_much) bytes.resize(room);
      if (too_much) bytes.shrink_to_fit();
      have += co_await socket.async_read_some(asio::buffer(bytes.data() + have, bytes.size() - have),
                                              use_awaitable);
    }
  } catch (const std::exception&) {
    // The connection broke. The other side reconnects.
  }
}

// Runs on its own thread with its own Disk, so that neither the member nor its heartbeats wait.
void Links::send_snapshot(const raft::Message& message, const std::string& address) {
  asio::post(snapshots_, [this, message, address] {
    const auto send = [&] {
      const auto place = resolve(address);
      auto disk = storage::PosixDisk::open_existing(plan_.directory_of(id_.value()));
      if (!place || !disk) return false;
      const storage::Mark mark{message.snapshot->term, message.snapshot->index};
      auto file = storage::SnapshotFile::open(**disk, mark, std::nullopt);
      if (!file) return false;
      raft::Message without_data = message;
      without_data.snapshot = std::make_shared<const raft::Snapshot>(file->snapshot());
      asio::io_context context;
      tcp::socket socket(context);
      socket.open(place->protocol());
      give_up_after(socket, 60s);
      socket.connect(*place);
      std::string head = greeting(kSnapshot, message.to);
      add_frame(without_data, head);
      asio::write(socket, asio::buffer(head));
      for (;;) {
        const auto part = file->next();
        if (!part) return false;
        if (part->empty()) break;
        asio::write(socket, asio::buffer(*part));
      }
      // The receiver confirms once everything is on its disk.
      std::array<char, 1> done{};
      asio::read(socket, asio::buffer(done));
      return true;
    };
    bool ok = false;
    try {
      ok = send();
    } catch (const std::exception&) {
    }
    asio::post(context_, [this, to = message.to, ok] { owner_.snapshot_sent(to, ok); });
  });
}

void Links::receive_snapshot(tcp::socket socket, std::string begun) {
  // The socket is used in blocking mode from here on, independent of the io_context.
  auto shared = std::make_shared<tcp::socket>(std::move(socket));
  asio::post(snapshots_, [this, shared, bytes = std::move(begun)]() mutable {
    try {
      shared->non_blocking(false);
      give_up_after(*shared, 60s);
      const auto need = [&](std::size_t size) {
        const std::size_t have = bytes.size();
        if (have >= size) return;
        bytes.resize(size);
        asio::read(*shared, asio::buffer(bytes.data() + have, size - have));
      };
      need(4);
      const std::size_t length = frame_size(bytes);
      if (length > kMaxFrame) return;
      need(4 + length);
      const auto message = raft::decode_message(base::Bytes(std::string_view(bytes).substr(4, length)));
      if (!message || message->to != id_ || message->snapshot == nullptr) return;
      bytes.erase(0, 4 + length);

      auto disk = storage::PosixDisk::open_existing(plan_.directory_of(id_.value()));
      if (!disk) return;
      auto writer = storage::SnapshotWriter::begin(**disk, *message->snapshot, {plan_.cluster, id_});
      if (!writer || !writer->write(bytes)) return;
      for (std::uint64_t left = message->snapshot->stored_bytes - bytes.size(); left > 0;
           left -= bytes.size()) {
        bytes.resize(std::min<std::uint64_t>(left, raftarium::base::kPartBytes));
        asio::read(*shared, asio::buffer(bytes));
        if (!writer->write(bytes)) return;
      }
      if (!writer->finish() || !(*disk)->sync_directory()) return;
      asio::write(*shared, asio::buffer("k", 1));
      asio::post(context_, [this, told = *message] { owner_.receive(told); });
    } catch (const std::exception&) {
      // The connection broke. The incomplete file is ignored.
    }
  });
}

}  // namespace cluster
