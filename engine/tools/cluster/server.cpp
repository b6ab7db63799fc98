#include "cluster/server.h"

#include <algorithm>
#include <chrono>
#include <iostream>
#include <random>
#include <sstream>
#include <utility>

#include <asio/async_result.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>
#include <asio/use_awaitable.hpp>

namespace cluster {

namespace {

constexpr std::chrono::milliseconds kTick{50};
constexpr std::chrono::milliseconds kLateTick{60};  // after the previous one
constexpr int kElectionTicks = 10;
constexpr std::chrono::milliseconds kSlowSync{100};  // syncs that take longer are logged
constexpr int kLongTicks = 10 * kElectionTicks;      // after which a missing leader is a problem

raft::Config config_of(std::uint64_t id, std::uint32_t life, raft::Epoch incarnation) {
  raft::Config config = raft::Config::recommended(raft::NodeId(id));
  config.seed = id << 32U | life;
  config.election_ticks = kElectionTicks;
  config.heartbeat_ticks = 1;
  config.incarnation = incarnation;
  return config;
}

member::Options options_of(const Plan& plan, std::uint32_t life) {
  member::Options options;
  options.first = std::make_shared<const raft::Snapshot>(plan.first_snapshot());
  options.cluster = plan.cluster;
  options.must_exist = life > 0;
  options.life = life;
  options.request_timeout_ticks = 100;
  options.propose_again = true;
  options.tell_entries = false;
  options.snapshot.entries = 100'000;
  // With these limits, a member's log and memory follow the size of its store, not the number of writes. The disk has
  // two snapshots, and the log since the older one.
  options.snapshot.bytes = 16U << 20U;
  options.snapshot.whole_to = 256U << 20U;
  options.snapshot.keep_entries = 10'000;
  options.snapshot.keep_bytes = 8U << 20U;
  options.wal.segment_bytes = 32U << 20U;
  options.snapshot.beside = true;
  options.wal.syncs_beside = true;
  options.wal.waits_for_room = true;
  return options;
}

// The voter with the most complete log after `least`, or kNone.
raft::NodeId successor(const raft::Status& leader, raft::Index least) {
  raft::NodeId best = raft::kNone;
  for (const raft::ProgressView& peer : leader.progress) {
    const bool can_lead =
        peer.id != leader.id && !peer.is_learner && peer.state == raft::ProgressState::Replicate;
    if (!can_lead || peer.match <= least) continue;
    best = peer.id;
    least = peer.match;
  }
  return best;
}

// Prints what the member found on its disk. A new member prints only problems.
void report(raft::NodeId id, bool is_new, const raftarium::storage::PosixDisk& disk,
            const raftarium::storage::DurableStorage& storage) {
  if (!disk.warning().empty()) std::cerr << "member " << id << ": warning: " << disk.warning() << "\n";
  const raftarium::storage::OpenReport& found = storage.report();
  if (is_new && !found.torn && found.warnings.empty()) return;
  std::ostringstream text;  // written at once, because other members use the same stream
  text << "member " << id << " finds term " << storage.hard_state().term << ", log through index "
       << storage.last_index() << ", snapshot through index " << storage.snapshot().snapshot->index;
  if (found.torn) text << "; " << raftarium::storage::describe(*found.torn);
  for (const std::string& warning : found.warnings) text << "; " << warning;
  std::cerr << text.str() + "\n";
}

}  // namespace

base::Status force_alone(const Plan& plan, std::uint64_t id) {
  auto disk = raftarium::storage::PosixDisk::open_existing(plan.directory_of(id));
  if (!disk) return disk.error();
  const std::uint32_t life = starts_of(plan, id);
  member::Options options = options_of(plan, life);
  options.must_exist = true;
  auto member = member::Member::start(config_of(id, life, incarnation_of(plan, id).value_or(raft::Epoch())),
                                      **disk, options);
  return member ? member->force_alone() : base::Status(member.error());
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
                    member_->step(message);
                    wake();
                  },
              .reached =
                  [this](raft::NodeId peer) {
                    unreached_.erase(peer);
                    event_log_.peer_up(peer);
                    member_->report_reconnected(peer);
                    wake();
                  },
              .unreachable =
                  [this](raft::NodeId peer, const std::string& why) {
                    unreached_[peer] = why;
                    event_log_.peer_down(peer, why);
                    member_->report_unreachable(peer);
                    wake();
                  },
              .snapshot_sent =
                  [this](raft::NodeId peer, bool ok) {
                    member_->report_snapshot(peer, ok);
                    wake();
                  }}) {}

Server::~Server() {
  syncs_.join();
  snapshots_.join();
}

base::Result<std::unique_ptr<Server>> Server::start(asio::io_context& context, const Plan& plan,
                                                    std::uint64_t id, raft::Epoch incarnation) {
  std::unique_ptr<Server> server(new Server(context, plan, id));
  auto disk = raftarium::storage::PosixDisk::open_directory(plan.directory_of(id));
  if (!disk) return disk.error();
  if (auto status = (*disk)->lock(); !status) return status.error();  // must come before counting the start
  server->disk_ = std::move(*disk);
  const std::uint32_t life = starts_of(plan, id);
  // A write in a session that any earlier process has used would be acknowledged as a repetition, and dropped. A random
  // start prevents that even if a folder was emptied or restored without the cluster's knowledge.
  std::random_device random;
  server->last_session_ = std::uniform_int_distribution<std::uint64_t>()(random);
  auto member =
      member::Member::start(config_of(id, life, incarnation), *server->disk_, options_of(plan, life));
  if (!member) return member.error();
  report(server->id_, life == 0, *server->disk_, member->storage());
  if (auto status = count_start(plan, id, incarnation); !status) return status.error();
  server->member_ = std::make_unique<member::Member>(std::move(*member));
  server->event_log_.started(server->member_->config(), kTick,
                             life > 0 ? server->member_->node().term() : raft::Term());
  if (auto status = server->links_.listen(); !status) return status.error();
  server->know_addresses();
  server->note_removals();
  asio::co_spawn(context, server->keep_time(), asio::detached);
  return server;
}

// After a pause the member gets a single tick, not all missed ones, so that it can hear from the others before it
// campaigns.
asio::awaitable<void> Server::keep_time() {
  asio::steady_timer timer(context_);
  for (std::uint64_t tick = 1;; ++tick) {
    timer.expires_after(kTick);
    const bool led = member_->node().role() == raft::Role::Leader;
    co_await timer.async_wait(asio::use_awaitable);
    const auto late = std::chrono::steady_clock::now() - timer.expiry();
    if (late > (led ? 2 : kElectionTicks) * kTick) {
      event_log_.late_heartbeat(std::chrono::duration_cast<std::chrono::microseconds>(late));
    }
    const auto now = std::chrono::steady_clock::now();
    punctual_ticks_ = now - std::exchange(ticked_at_, now) > kLateTick ? 0 : punctual_ticks_ + 1;
    if (member_->tick()) wake();
    look_for_problems();
    if (tick % kElectionTicks == 0) note_removals();
  }
}

void Server::note_removals() {
  const raft::ConfState configuration = member_->node().conf_state();
  removals_.update(configuration, member_->node().commit(), member_->applied());
  if (leaderless_ >= kLongTicks) removals_.recall_voters(configuration);
}

void Server::look_for_problems() {
  const raft::RawNode& node = member_->node();
  leaderless_ = node.leader() == raft::kNone ? leaderless_ + 1 : 0;
  // Another member may have room. It has it if its log is longer than this one.
  if (member_->no_room()) hand_over(member_->storage().last_index());
  const std::string now = problem();
  if (now.empty() == problem_.empty()) return;
  problem_ = now;
  std::cerr << "member " + std::to_string(id_.value()) + ": " + (now.empty() ? "resumes" : now) + "\n";
}

std::string Server::problem() const {
  if (member_->no_room())
    return "waits for disk space, and writes nothing until then: " + member_->no_room()->message;
  if (leaderless_ < kLongTicks) return {};
  std::string why = "there is no leader";
  for (const auto& [peer, error] : unreached_) {
    const auto known =
        std::find_if(addresses_.begin(), addresses_.end(),
                     [id = peer](const raft::Address& address) { return address.node == id; });
    if (known == addresses_.end()) continue;
    why += ", and member " + std::to_string(peer.value()) + " does not answer at " + known->text + " (" +
           error + ")";
  }
  return why + ". The members' addresses are in " + plan_.file();
}

bool Server::hand_over(raft::Index least) {
  if (member_->node().role() != raft::Role::Leader) return false;
  const raft::NodeId next = successor(member_->node().status(), least);
  if (next == raft::kNone) return false;
  member_->transfer_leadership(next);
  wake();
  return true;
}

asio::awaitable<void> Server::leave() {
  if (!hand_over({})) co_return;
  asio::steady_timer timer(context_);
  const auto until = std::chrono::steady_clock::now() + kElectionTicks * kTick;
  const auto is_done = [this] {
    const raft::NodeId leader = member_->node().leader();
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
  member_->pump(output_);
  for (const raft::Message& message : output_.messages) links_.send(message);
  for (const raft::Event& event : output_.events) tell(event);
  for (const std::string& why : output_.refused_snapshots)
    std::cerr << "member " << id_ << ": cannot take a snapshot: " << why << "\n";
  know_addresses();
  if (member_->failure()) {
    failure_ = member_->failure()->message;
    event_log_.failed(failure_);
    context_.stop();
    return;
  }
  if (member_->wants_sync()) sync();
  if (member_->wants_snapshot()) write_snapshot();
  hand_out(output_.finished, writes_);
  hand_out(output_.answers, reads_);
  output_.clear();
}

// Addresses change with the configuration and with received snapshots. Those in the plan take precedence, because a
// stopped cluster may have been moved.
void Server::know_addresses() {
  if (configured_ == member_->addresses()) return;
  addresses_ = configured_ = member_->addresses();
  for (raft::Address& address : addresses_) {
    const Place* place = plan_.find(address.node.value());
    if (place != nullptr) address.text = place->raft;
  }
  links_.know(addresses_);
}

// No sync may delay a heartbeat, so all of them run on threads of their own.
void Server::sync() {
  asio::post(syncs_, [this, ticket = member_->begin_sync()] {
    const auto begun = std::chrono::steady_clock::now();
    base::Status result = ticket.run(*disk_);
    const auto took = std::chrono::steady_clock::now() - begun;
    asio::post(context_, [this, ticket, took, result = std::move(result)] {
      if (took > kSlowSync)
        event_log_.slow_sync(std::chrono::duration_cast<std::chrono::microseconds>(took));
      member_->finish_sync(ticket, result);
      remove_unneeded();
      wake();
    });
  });
}

void Server::write_snapshot() {
  auto work = std::make_shared<const member::Member::SnapshotWork>(member_->begin_snapshot());
  asio::post(snapshots_, [this, work] {
    auto disk = raftarium::storage::PosixDisk::open_existing(plan_.directory_of(id_.value()));
    base::Result<std::uint64_t> written = disk ? work->write(**disk) : disk.error();
    if (written) {
      if (auto status = (*disk)->sync_directory(); !status) written = status.error();
    }
    asio::post(context_, [this, work, written = std::move(written)]() mutable {
      member_->finish_snapshot(*work, written, output_);
      asio::post(snapshots_, [gone = std::move(work)] {});  // frees what only the snapshot still had
      wake();
    });
  });
}

// Removes files that the last snapshots have replaced.
void Server::remove_unneeded() {
  const raftarium::storage::Needed needed = member_->storage().needed();
  if (needed == needed_) return;
  needed_ = needed;
  asio::post(snapshots_, [this, needed] {
    auto disk = raftarium::storage::PosixDisk::open_existing(plan_.directory_of(id_.value()));
    const base::Status removed =
        disk ? raftarium::storage::remove_unneeded(**disk, needed) : base::Status(disk.error());
    if (!removed)
      std::cerr << "member " << id_ << ": cannot remove an old file: " << removed.error().message << "\n";
  });
}

void Server::tell(const raft::Event& event) {
  event_log_.note(event, member_->node());
  using Kind = raft::Event::Kind;
  if (event.kind == Kind::ConfigurationChanged) note_removals();
  if (event.kind == Kind::BecameLeader)
    std::cerr << "member " << id_ << ": leads term " << event.term << "\n";
  if (event.kind == Kind::QuorumLost)
    std::cerr << "member " << id_ << ": has lost the majority and stepped down\n";
}

// There are as many sessions as concurrent writes. That keeps them few, because the store remembers only the last
// 10,000 clients.
Server::Session Server::take_session() {
  if (idle_.empty()) idle_.push_back({id_.value() * kOwnSessions | ++last_session_ % kOwnSessions});
  Session session = idle_.back();
  idle_.pop_back();
  ++session.sequence;
  return session;
}

asio::awaitable<member::Finished> Server::write(kv::Command command) {
  Session session;
  if (command.client == 0 && member_->node().role() != raft::Role::Leader) {
    session = take_session();
    command.client = session.client;
    command.sequence = session.sequence;
    command.since = member_->applied().value();
  }
  const member::Ticket ticket = member_->submit(command);
  wake();
  return end_of(ticket, writes_, [this, session](const member::Finished& finished) {
    if (session.client != 0 && finished.end == member::RequestEnd::Committed) idle_.push_back(session);
  });
}

asio::awaitable<member::Answer> Server::read(member::ReadMode mode, const kv::Range& range) {
  if (mode == member::ReadMode::Lease &&
      (punctual_ticks_ < kElectionTicks || std::chrono::steady_clock::now() - ticked_at_ > kLateTick))
    mode = member::ReadMode::Linearizable;
  const member::Ticket ticket = member_->read(mode, range);
  wake();
  return end_of(ticket, reads_, [](const member::Answer&) {});
}

template <class Result, class Before>
asio::awaitable<Result> Server::end_of(member::Ticket ticket, Waiting<Result>& waiting, Before before) {
  return asio::async_initiate<const asio::use_awaitable_t<>&, void(Result)>(
      [ticket, &waiting, before](auto handler) {
        class Asker : public Waiter<Result> {
         public:
          Asker(decltype(handler) its_handler, Before its_before)
              : handler_(std::move(its_handler)), before_(its_before) {}
          void end(Result result) override {
            before_(result);
            handler_(std::move(result));
          }

         private:
          decltype(handler) handler_;
          Before before_;
        };
        waiting[ticket] = std::make_unique<Asker>(std::move(handler), before);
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
