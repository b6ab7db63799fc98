#include "cluster/server.h"

#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <ctime>
#include <iostream>
#include <optional>
#include <random>
#include <sstream>
#include <utility>

#include <asio/async_result.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>

#include "cluster/backup.h"

namespace cluster {

namespace {

constexpr std::chrono::milliseconds kTick{kTickUs / 1000};
constexpr std::chrono::milliseconds kSlowSync{100};  // syncs that take longer are logged
constexpr std::uint64_t kSilentTicks = 60;           // a blank machine waits so long without saying so

// For leases. Unlike std::chrono::steady_clock, it counts the time while the machine is suspended.
std::int64_t now_us() {
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return std::int64_t{now.tv_sec} * 1'000'000 + now.tv_nsec / 1000;
}

Node::Start start_of(const Plan& plan, std::uint64_t id) {
  std::random_device device;
  std::uniform_int_distribution<std::uint64_t> random;
  return {plan, id, starts_of(plan, id), random(device), random(device), now_us};
}

// Returns 0 if the file is missing, and nullopt after any other error. A new segment has a temporary name until the
// thread for syncs renames it, which can happen between two of these calls.
std::optional<std::uint64_t> inode_of(const std::string& file) {
  for (const std::string& path : {file, file + ".tmp", file}) {
    struct stat found{};
    if (::stat(path.c_str(), &found) == 0) return found.st_ino;
    if (errno != ENOENT) return std::nullopt;
  }
  return 0;
}

// Prints what the member found on its disk. A new member prints only problems.
void report(raft::NodeId id, bool is_new, const storage::DurableStorage& log) {
  const storage::OpenReport& found = log.report();
  if (is_new && !found.torn && found.warnings.empty()) return;
  std::ostringstream text;  // written at once, because other members use the same stream
  text << "member " << id << " finds term " << log.hard_state().term << ", log through index "
       << log.last_index() << ", snapshot through index " << log.snapshot().snapshot->index;
  if (found.torn) text << "; " << storage::describe(*found.torn);
  for (const std::string& warning : found.warnings) text << "; " << warning;
  std::cerr << text.str() + "\n";
}

}  // namespace

base::Status force_alone(Plan& plan, std::uint64_t id) {
  auto disk = storage::PosixDisk::open_existing(plan.directory_of(id));
  if (!disk) return disk.error();
  if (auto status = (*disk)->lock(); !status) return status.error();
  const auto copy = back_up(plan, id);
  if (!copy) return copy.error();
  std::cerr << "member " << id << ": its files and the plan are kept as they were in " << *copy << "\n";
  const Node::Start start = start_of(plan, id);
  plan.forced = (start.token >> 2U) + 1;
  if (auto status = Node::force_alone(start, plan.forced, **disk); !status) return status;
  return keep_only(plan, id);
}

Server::Server(asio::io_context& context, const Plan& plan, std::uint64_t id)
    : context_(context),
      plan_(plan),
      id_(id),
      event_log_(plan, id),
      removals_(plan, id),
      links_(context, plan, id,
             {.receive =
                  [this](const raft::Message& message) {
                    node_->step(message);
                    wake();
                  },
              .reached =
                  [this](raft::NodeId peer) {
                    event_log_.peer_up(peer);
                    node_->connected(peer);
                    wake();
                  },
              .unreachable =
                  [this](raft::NodeId peer, const std::string& why) {
                    if (member().node().conf_state().has(peer)) event_log_.peer_down(peer, why);
                    node_->disconnected(peer, why);
                    wake();
                  },
              .overflowed = [this](raft::NodeId peer) { member().report_unreachable(peer); },
              .snapshot_sent =
                  [this](raft::NodeId peer, bool ok) {
                    member().report_snapshot(peer, ok);
                    wake();
                  },
              .takes_snapshots = [this] { return node_->admission().is_active(); },
              .introduced =
                  [this](const Introduction& request) {
                    wake();
                    return node_->admission().hear(request);
                  }}) {}

Server::~Server() {
  syncs_.join();
  snapshots_.join();
  roster_.join();
}

base::Result<std::unique_ptr<Server>> Server::start(asio::io_context& context, const Plan& plan,
                                                    std::uint64_t id) {
  std::unique_ptr<Server> server(new Server(context, plan, id));
  auto disk = storage::PosixDisk::open_directory(plan.directory_of(id));
  if (!disk) return disk.error();
  if (auto status = (*disk)->lock(); !status) return status.error();
  server->disk_ = std::move(*disk);
  auto node = Node::start(start_of(plan, id), *server->disk_);
  if (!node) return node.error();
  server->node_ = std::move(*node);
  const member::Member& member = server->member();
  const bool is_new = !server->node_->admission().is_admitted();
  report(server->id_, is_new, member.storage());
  server->event_log_.started(member.config(), kTick, is_new ? raft::Term() : member.node().term());
  if (auto status = server->links_.listen(); !status) return status.error();
  server->note_removals();
  server->wake();
  asio::co_spawn(context, server->keep_time(), asio::detached);
  return server;
}

// After a pause the member gets a single tick, not all missed ones, so that it can hear from the others before it
// campaigns.
asio::awaitable<void> Server::keep_time() {
  asio::steady_timer timer(context_);
  for (std::uint64_t tick = 1;; ++tick) {
    timer.expires_after(kTick);
    const bool led = member().node().role() == raft::Role::Leader;
    co_await timer.async_wait(asio::use_awaitable);
    const auto late = std::chrono::steady_clock::now() - timer.expiry();
    if (late > (led ? 2 : kElectionTicks) * kTick) {
      event_log_.late_heartbeat(std::chrono::duration_cast<std::chrono::microseconds>(late));
    }
    Admission& admission = node_->admission();
    if (!admission.is_admitted() && starts_of(plan_, id_.value()).count == 0U) admission.skip_wait();
    if (node_->tick()) wake();
    if (tick >= kSilentTicks || admission.is_admitted()) print_problem();
    if (tick % kElectionTicks == 0) note_removals();
    check_folder();
  }
}

// Open files take writes and syncs even after they are deleted or replaced, but no restart would find those.
void Server::check_folder() {
  if (!node_->admission().is_active()) return;
  std::vector<std::string> names{storage::kVoteFileName};
  const storage::Wal& wal = member().storage().wal();
  for (std::uint64_t sequence = wal.first_sequence(); sequence <= wal.sequence(); ++sequence)
    names.push_back(storage::segment_name(sequence));
  std::erase_if(inodes_, [&](const auto& known) { return !std::ranges::contains(names, known.first); });
  for (const std::string& name : names) {
    const std::string file = plan_.directory_of(id_.value()) + "/" + name;
    const auto inode = inode_of(file);
    if (!inode || (*inode != 0 && *inode == inodes_.try_emplace(name, *inode).first->second)) continue;
    node_->admission().stop(
        {file +
         " was deleted, moved or replaced while the member ran, so its writes would be lost. If you have "
         "only renamed it, rename it back. " +
         kKeepTheData});
    return wake();
  }
}

void Server::note_removals() {
  const raft::ConfState configuration = member().node().conf_state();
  removals_.update(configuration, member().node().commit(), member().applied());
  if (node_->is_long_without_leader()) removals_.recall_voters(configuration);
}

void Server::print_problem() {
  const std::string now = problem();
  if (now.empty() == problem_.empty()) return;
  problem_ = now;
  std::cerr << "member " + std::to_string(id_.value()) + ": " + (now.empty() ? "resumes" : now) + "\n";
}

asio::awaitable<void> Server::leave() {
  if (!node_->hand_over({})) co_return;
  wake();
  asio::steady_timer timer(context_);
  const auto until = std::chrono::steady_clock::now() + kElectionTicks * kTick;
  const auto is_done = [this] {
    const raft::NodeId leader = member().node().leader();
    return leader != raft::kNone && leader != id_;
  };
  while (!is_done() && std::chrono::steady_clock::now() < until) {
    timer.expires_after(std::chrono::milliseconds(2));
    co_await timer.async_wait(asio::use_awaitable);
  }
}

void Server::wake() {
  if (std::exchange(awake_, true)) return;
  asio::post(context_, [this] {
    awake_ = false;
    work();
  });
}

void Server::work() {
  if (!failure_.empty()) return;
  node_->pump(output_);
  if (!has_noted_start_ && node_->admission().is_admitted()) {
    has_noted_start_ = true;
    if (auto status = note_started(plan_, id_.value()); !status)
      std::cerr << "member " << id_ << ": warning: " << status.error().message << "\n";
  }
  for (const raft::Message& message : output_.messages) links_.send(message);
  for (Admission::Call& one : output_.calls) asio::co_spawn(context_, call(std::move(one)), asio::detached);
  for (Admission::Reply& one : output_.replies) links_.reply(one.number, std::move(one.introduction));
  for (const raft::Event& event : output_.events) tell(event);
  for (const std::string& why : output_.refused_snapshots)
    std::cerr << "member " << id_ << ": cannot take a snapshot: " << why << "\n";
  know_addresses();
  if (node_->failure() != nullptr) {
    failure_ = node_->failure()->message;
    event_log_.failed(failure_);
    context_.stop();
    return;
  }
  if (member().wants_sync()) sync();
  if (member().wants_snapshot()) write_snapshot();
  if (node_->admission().wants_store()) store_roster();
  hand_out(output_.finished, writes_);
  if (member().no_room()) refuse_stuck_reads();
  hand_out(output_.answers, reads_);
  output_.clear();
}

// A member with a full disk cannot catch up, so a read that needs a later entry would only time out. Other reads go on:
// if no disk has room, nothing more commits, and every member can still serve them.
void Server::refuse_stuck_reads() {
  for (const auto& [ticket, waiter] : reads_) {
    const auto index = member().requests().read_index(ticket);
    if (index && std::max(*index, member().node().commit()) > member().applied())
      output_.answers.push_back({.ticket = ticket, .end = member::RequestEnd::Refused});
  }
}

void Server::know_addresses() {
  if (linked_ == addresses()) return;
  linked_ = addresses();
  links_.know(linked_);
}

asio::awaitable<void> Server::call(Admission::Call call) {
  const auto reply = co_await links_.call(call.peer, call.address, std::move(call.introduction));
  node_->admission().hear_reply(call.number, reply);
  wake();
}

void Server::store_roster() {
  asio::post(roster_, [this, file = node_->admission().begin_store()] {
    auto disk = storage::PosixDisk::open_existing(plan_.directory_of(id_.value()));
    asio::post(context_, [this, result = disk ? file.store(**disk) : base::Status(disk.error())] {
      node_->admission().finish_store(result);
      wake();
    });
  });
}

// No sync may delay a heartbeat, so all of them run on threads of their own.
void Server::sync() {
  asio::post(syncs_, [this, ticket = member().begin_sync()] {
    const auto begun = std::chrono::steady_clock::now();
    base::Status result = ticket.run(*disk_);
    const auto took = std::chrono::steady_clock::now() - begun;
    asio::post(context_, [this, ticket, took, result = std::move(result)] {
      if (took > kSlowSync)
        event_log_.slow_sync(std::chrono::duration_cast<std::chrono::microseconds>(took));
      member().finish_sync(ticket, result);
      remove_unneeded();
      wake();
    });
  });
}

void Server::write_snapshot() {
  auto work = std::make_shared<const member::Member::SnapshotWork>(member().begin_snapshot());
  asio::post(snapshots_, [this, work] {
    auto disk = storage::PosixDisk::open_existing(plan_.directory_of(id_.value()));
    base::Result<std::uint64_t> written = disk ? work->write(**disk) : disk.error();
    asio::post(context_, [this, work, written = std::move(written)]() mutable {
      member().finish_snapshot(*work, written, output_);
      asio::post(snapshots_, [gone = std::move(work)] {});  // frees what only the snapshot still had
      wake();
    });
  });
}

// Removes files that the last snapshots have replaced.
void Server::remove_unneeded() {
  const storage::Needed needed = member().storage().needed();
  if (needed == needed_) return;
  needed_ = needed;
  asio::post(snapshots_, [this, needed] {
    auto disk = storage::PosixDisk::open_existing(plan_.directory_of(id_.value()));
    const base::Status removed =
        disk ? storage::remove_unneeded(**disk, needed) : base::Status(disk.error());
    if (!removed)
      std::cerr << "member " << id_ << ": cannot remove an old file: " << removed.error().message << "\n";
  });
}

void Server::tell(const raft::Event& event) {
  event_log_.note(event, member().node());
  using Kind = raft::Event::Kind;
  if (event.kind == Kind::ConfigurationChanged) note_removals();
  if (event.kind == Kind::BecameLeader)
    std::cerr << "member " << id_ << ": leads term " << event.term << "\n";
  if (event.kind == Kind::QuorumLost)
    std::cerr << "member " << id_ << ": has lost the majority and stepped down\n";
}

asio::awaitable<member::Finished> Server::write(kv::Command command) {
  const member::Ticket ticket = node_->write(command);
  wake();
  return end_of(ticket, writes_);
}

asio::awaitable<member::Answer> Server::read(member::ReadMode mode, const kv::Range& range) {
  const member::Ticket ticket = node_->read(mode, range);
  wake();
  return end_of(ticket, reads_);
}

template <class Result>
asio::awaitable<Result> Server::end_of(member::Ticket ticket, Waiting<Result>& waiting) {
  return asio::async_initiate<const asio::use_awaitable_t<>&, void(Result)>(
      [ticket, &waiting](auto handler) {
        class Asker : public Waiter<Result> {
         public:
          explicit Asker(decltype(handler) its_handler) : handler_(std::move(its_handler)) {}
          void end(Result result) override { handler_(std::move(result)); }

         private:
          decltype(handler) handler_;
        };
        waiting[ticket] = std::make_unique<Asker>(std::move(handler));
      },
      asio::use_awaitable);
}

// Passes the results to the waiting requests. Their next requests are handled in a later work().
template <class Result>
void Server::hand_out(std::vector<Result>& ended, Waiting<Result>& waiting) {
  for (Result& result : ended) {
    auto found = waiting.extract(result.ticket);
    if (found.empty()) continue;
    found.mapped()->end(std::move(result));
  }
}

}  // namespace cluster
