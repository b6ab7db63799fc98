#include "cluster/connections.h"

#include <algorithm>
#include <utility>

#include <asio/use_awaitable.hpp>

namespace cluster {

namespace {

constexpr std::chrono::milliseconds kSweepPeriod{500};

}  // namespace

Connection::Connection(ConnectionPool& pool, asio::ip::tcp::socket socket)
    : pool_(&pool),
      socket_(std::move(socket)),
      place_(pool.strangers_.insert(pool.strangers_.end(), this)),
      active_at_(pool.now_) {}

void Connection::set_deadline(std::chrono::milliseconds patience) {
  state_ = State::Expected;
  patience_ = patience;
  restart_clock();
}

void Connection::set_idle() {
  state_ = State::Idle;
  restart_clock();
}

void Connection::set_busy() { state_ = State::Busy; }

void Connection::note_progress(std::size_t bytes) {
  progress_bytes_ += bytes;
  if (progress_bytes_ >= kProgressBytes) restart_clock();
}

void Connection::restart_clock() {
  if (pool_ == nullptr) return;
  active_at_ = pool_->now_;
  progress_bytes_ = 0;
  ConnectionPool::List& list = pool_->list_of(*this);
  list.splice(list.end(), list, place_);
}

void Connection::trust() {
  if (pool_ == nullptr || is_trusted_) return;
  pool_->trusted_.splice(pool_->trusted_.end(), pool_->strangers_, place_);
  is_trusted_ = true;
}

bool Connection::reserve(std::size_t bytes) {
  if (pool_ == nullptr) return false;
  if (bytes <= kUncountedBytes) bytes = 0;
  if (bytes > reserved_bytes_ && !pool_->free_memory(bytes - reserved_bytes_, *this)) return false;
  pool_->reserved_bytes_ = pool_->reserved_bytes_ - reserved_bytes_ + bytes;
  reserved_bytes_ = bytes;
  return true;
}

asio::awaitable<void> Connection::read(asio::mutable_buffer bytes) {
  while (bytes.size() > 0) {
    const std::size_t count = co_await socket_.async_read_some(bytes, asio::use_awaitable);
    note_progress(count);
    bytes += count;
  }
}

asio::awaitable<void> Connection::write(std::string_view bytes) {
  while (!bytes.empty()) {
    const std::size_t count = co_await socket_.async_write_some(asio::buffer(bytes), asio::use_awaitable);
    note_progress(count);
    bytes.remove_prefix(count);
  }
}

void Connection::close() {
  if (pool_ == nullptr) return;
  pool_->list_of(*this).erase(place_);
  pool_->reserved_bytes_ -= reserved_bytes_;
  pool_ = nullptr;
  asio::error_code ignored;
  socket_.close(ignored);
}

ConnectionPool::ConnectionPool(asio::io_context& context, Options options)
    : options_(options), timer_(context) {
  schedule_sweep();
}

ConnectionPool::~ConnectionPool() {
  for (List* list : {&strangers_, &trusted_}) {
    while (!list->empty()) list->front()->close();
  }
}

std::unique_ptr<Connection> ConnectionPool::admit(asio::ip::tcp::socket& socket) {
  if (strangers_.size() + trusted_.size() >= options_.max_connections && !free_a_place()) return nullptr;
  return std::make_unique<Connection>(*this, std::move(socket));
}

bool ConnectionPool::is_stalled(const Connection& connection) const {
  return now_ - connection.active_at_ > kStalledAfter;
}

bool ConnectionPool::free_a_place() {
  const auto close_one = [this](const List& list) {
    const auto found = std::ranges::find_if(list, [this](const Connection* connection) {
      return connection->state_ != Connection::State::Busy &&
             (!options_.evicts_only_stalled || is_stalled(*connection));
    });
    if (found == list.end()) return false;
    (*found)->close();
    return true;
  };
  // Every client begins as a stranger. If strangers always went first, then in a pool full of idle trusted connections
  // each new client would close the previous one before it could send its request.
  const bool strangers_first = strangers_.size() > options_.max_connections / 4;
  return (strangers_first && close_one(strangers_)) || close_one(trusted_) || close_one(strangers_);
}

bool ConnectionPool::free_memory(std::size_t bytes, const Connection& asker) {
  if (bytes > options_.max_bytes) return false;
  const auto fits = [&] { return reserved_bytes_ <= options_.max_bytes - bytes; };
  for (List* list : {&strangers_, &trusted_}) {
    for (auto next = list->begin(); next != list->end() && !fits();) {
      Connection& other = **next++;
      const bool gives_way =
          other.state_ != Connection::State::Busy && (!other.is_trusted_ || is_stalled(other));
      if (&other != &asker && other.reserved_bytes_ > 0 && gives_way) other.close();
    }
  }
  return fits();
}

void ConnectionPool::sweep(std::chrono::milliseconds elapsed) {
  now_ += elapsed;
  for (List* list : {&strangers_, &trusted_}) {
    for (auto next = list->begin(); next != list->end();) {
      Connection& connection = **next++;
      const bool is_late = now_ - connection.active_at_ > connection.patience_;
      if (connection.state_ == Connection::State::Expected && is_late) connection.close();
    }
  }
}

void ConnectionPool::schedule_sweep() {
  timer_.expires_after(kSweepPeriod);
  timer_.async_wait([this](const asio::error_code& cancelled) {
    if (cancelled) return;
    sweep(kSweepPeriod);
    schedule_sweep();
  });
}

}  // namespace cluster
