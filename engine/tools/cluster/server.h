#pragma once
// Server: one member in a process: the library's member with a clock, a disk, a network and clients.
//
// Everything runs on one thread, except syncs and snapshots, which wait for the disk on threads of their own. Each
// input calls wake(). work() then handles all inputs at once, so that many requests share one sync and one message.

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include <asio/awaitable.hpp>
#include <asio/io_context.hpp>
#include <asio/thread_pool.hpp>

#include "cluster/event_log.h"
#include "cluster/links.h"
#include "cluster/plan.h"
#include "cluster/removals.h"
#include "member/member.h"
#include "storage/posix_disk.h"

namespace cluster {

namespace kv = raftarium::kv;
namespace member = raftarium::member;

// Smallest client number for sessions that servers create themselves.
inline constexpr std::uint64_t kOwnSessions = std::uint64_t{1} << 60U;

// Last resort after a majority is lost for good: makes this member the only one in its configuration. REQUIRES: it does
// not run.
base::Status force_alone(const Plan& plan, std::uint64_t id);

class Server {
 public:
  // Starts a member, or continues with its data.
  static base::Result<std::unique_ptr<Server>> start(asio::io_context& context, const Plan& plan,
                                                     std::uint64_t id, raft::Epoch incarnation);
  ~Server();

  // Complete when the write or read has ended. Any member accepts them.
  asio::awaitable<member::Finished> write(kv::Command command);
  asio::awaitable<member::Answer> read(member::ReadMode mode, const kv::Range& range);

  member::Member& member() { return *member_; }
  // Call after giving the member any input.
  void wake();
  // The members' addresses: those of the plan, if it has them, otherwise those of the configuration.
  const std::vector<raft::Address>& addresses() const { return addresses_; }
  // Says why the member or its cluster cannot write. Empty if it can.
  std::string problem() const;
  // Call before the process ends. If this member leads, it hands leadership over, and waits for the new leader for at
  // most one election timeout.
  asio::awaitable<void> leave();
  // Why the member stopped by itself. Empty if it did not.
  const std::string& failure() const { return failure_; }
  EventLog& event_log() { return event_log_; }

 private:
  Server(asio::io_context& context, const Plan& plan, std::uint64_t id);
  asio::awaitable<void> keep_time();
  void work();
  void know_addresses();
  void note_removals();
  void look_for_problems();
  // Hands leadership over to a voter whose log is longer than `least`. Returns false if there is none.
  bool hand_over(raft::Index least);
  void sync();
  void write_snapshot();
  void remove_unneeded();
  void tell(const raft::Event& event);

  // A forwarded write is recognized by its session alone.
  struct Session {
    std::uint64_t client = 0;
    std::uint64_t sequence = 0;
  };
  Session take_session();

  // Waits for the result of a request.
  template <class Result>
  struct Waiter {
    virtual ~Waiter() = default;
    virtual void end(Result result) = 0;
  };
  template <class Result>
  using Waiting = std::unordered_map<member::Ticket, std::unique_ptr<Waiter<Result>>>;
  // Completes with the result for `ticket`, after calling `before(result)`.
  template <class Result, class Before>
  asio::awaitable<Result> end_of(member::Ticket ticket, Waiting<Result>& waiting, Before before);
  template <class Result>
  void hand_out(std::vector<Result>& ended, Waiting<Result>& waiting);

  asio::io_context& context_;
  const Plan& plan_;
  raft::NodeId id_;
  std::uint64_t last_session_ = 0;
  // The member measures its lease in ticks, so the lease is too long after ticks were missed.
  std::chrono::steady_clock::time_point ticked_at_;
  std::uint64_t punctual_ticks_ = 0;  // since the last late one
  std::vector<Session> idle_;         // sessions without a write in progress
  std::unique_ptr<raftarium::storage::PosixDisk> disk_;
  std::unique_ptr<member::Member> member_;
  member::Output output_;
  EventLog event_log_;
  Removals removals_;
  Waiting<member::Finished> writes_;
  Waiting<member::Answer> reads_;
  bool awake_ = false;
  raftarium::storage::Needed needed_;  // older files are removed, or will be
  std::string failure_;
  Links links_;
  std::vector<raft::Address> configured_;          // by the member's configuration
  std::vector<raft::Address> addresses_;           // the addresses that links_ has
  std::map<raft::NodeId, std::string> unreached_;  // peers without a connection, and why
  int leaderless_ = 0;                             // ticks without a leader
  std::string problem_;                            // the last one that was printed
  asio::thread_pool syncs_{1};
  asio::thread_pool snapshots_{1};
};

}  // namespace cluster
