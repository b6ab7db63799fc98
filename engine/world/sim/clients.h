#pragma once
// Clients: their requests, and how they wait, time out and retry elsewhere. The world decides what a member does with
// a request.

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/result.h"
#include "member/member.h"
#include "sim/apply_queue.h"
#include "sim/command.h"
#include "sim/requests.h"
#include "sim/scene.h"

namespace raftarium::sim {

// kv::Command::since for a write that `member` is the first to accept.
std::uint64_t session_start(const member::Member& member, Fixes fixes);

class Clients {
 public:
  // `run`: as in RealDisks.
  explicit Clients(std::uint32_t run) : run_(run) {}

  const RequestList& requests() const { return requests_; }
  std::size_t requests_in(RequestState state) const;
  // Returns null if the member's store has never taken time to apply a write.
  const ApplyQueue* apply_queue(raft::NodeId node) const {
    const auto found = applying_.find(node);
    return found == applying_.end() ? nullptr : &found->second;
  }

  // Refuses a read, a swap or a load that cannot be sent.
  base::Status check(const Command& command, const Wording& wording) const;
  // Refuses more requests than a world may have. All requests of running loads count, sent or not.
  base::Status check_requests_left(std::size_t wanted, const Wording& wording) const;

  // Sends a single request, or starts a load.
  void open(Scene& scene, const Command& command, std::uint32_t load = 0, std::uint32_t client = 0);
  void begin_load(Scene& scene, const Command& command);

  // Handles what was due: the next request of a load, an answer, or a timeout.
  void on_load(Scene& scene, const Due& due);
  void on_answer(Scene& scene, const Due& due);
  void on_timeout(Scene& scene, const Due& due);

  // The message that `due` will deliver. Returns nullopt if it has not left yet, or nobody waits for it any more.
  std::optional<ClientMessage> in_flight(const Scene& scene, const Due& due) const;
  // The reply to this request will not arrive.
  void lose_reply(std::uint64_t id);
  // Ends the wait for a reply, or the pause before the next attempt. REQUIRES: the request is open.
  void retry_now(Scene& scene, std::uint64_t id);

  // The request that has reached its member. Returns null if the client no longer waits for that attempt.
  const Request* arrived(const Due& due) const;
  // Hands the request to the member. REQUIRES: arrived(due), at `replica`.
  void take(Scene& scene, const Due& due, Replica& replica);
  // Reads results from what the member has done since.
  void note_applied(Scene& scene, raft::NodeId node, const std::vector<member::Applied>& applied);
  void note_answers(Scene& scene, raft::NodeId node, const std::vector<member::Answer>& answers);
  // The process is gone, and with it the reads that it had not answered and the replies that had not left.
  void forget_work(raft::NodeId node, TimeUs now_us);

 private:
  // Each request has a session of its own, so the session's client id comes from the request's number.
  std::uint64_t client_of(std::uint64_t request) const {
    return (std::uint64_t{run_} << 32U) + kFirstClient + request;
  }
  void go_on_with_load(Scene& scene, const Request& request) const;
  static void ask(Scene& scene, Request& request, raft::NodeId node, TimeUs pause_us);
  void send_result(Scene& scene, const Request& request);
  static void note_timeout(Scene& scene, Request& request);
  void try_again(Scene& scene, Request& request, bool backs_off = true);
  void finish(Scene& scene, Request& request, RequestState state);

  static constexpr std::uint64_t kFirstClient = 1;

  std::uint32_t run_;
  RequestList requests_;
  std::array<std::size_t, 4> ended_requests_{};  // by final state
  struct LoadState {
    Command command;
    std::uint32_t asked = 0;
    std::vector<Stream> streams{};  // by client
  };
  std::vector<LoadState> loads_;
  // Reads that a member still has to answer, by member and ticket.
  std::map<std::pair<raft::NodeId, member::Ticket>, std::uint64_t> reading_;
  // Forwarded reads that have found their leader without its lease, by follower and context.
  std::set<std::pair<raft::NodeId, std::uint64_t>> without_lease_;
  // A member has one if its store takes time to apply a write.
  std::map<raft::NodeId, ApplyQueue> applying_;
  raft::NodeId leader_guess_{1};  // the member that clients believe to be the leader
};

}  // namespace raftarium::sim
